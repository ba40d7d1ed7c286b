/** The Raft of MIT's lab: peers that call each other, and a service that starts commands. */
import type { AnyProtocol, Lab, LabPart } from '../../core/pkg/raft_debugger.js';
import { testOf, type Descriptor } from '../descriptor';

const play = (name: string, replicas: number, snapshotEvery: number) => ({
  name,
  text: testOf(replicas),
  lab: JSON.stringify({ part: 'D', snapshotEvery }),
});

/** Only the core can tell whether the values are valid. */
const settingsIn = ({
  part,
  snapshotEvery = 0,
  unevenSnapshots,
  serviceDelayMs,
  slowPeer,
  waitsForApplies,
  awaitsHeldReplies,
  network,
  limit,
  calm,
}: Lab) => ({
  ...(part !== undefined && { part }),
  snapshotEvery,
  ...(unevenSnapshots !== undefined && { unevenSnapshots }),
  ...(serviceDelayMs !== undefined && { serviceDelayMs }),
  ...(slowPeer !== undefined && { slowPeer }),
  ...(waitsForApplies !== undefined && { waitsForApplies }),
  ...(awaitsHeldReplies !== undefined && { awaitsHeldReplies }),
  ...(calm !== undefined && { calm }),
  ...(network !== undefined && { network }),
  ...(limit !== undefined && { limit }),
});

const stored = (settings: Lab) => ({ amongOurs: false, checks: [], lab: settingsIn(settings) });

const NETWORKS = {
  lossy: ' One message in ten is lost, as in the lab’s unreliable tests.',
  reordering: ' One message in ten is lost and most replies are late, as in TestFigure8Unreliable.',
};

const TESTS = `InitialElection ReElection ManyElections
  BasicAgree RPCBytes FollowerFailure LeaderFailure FailAgree FailNoAgree ConcurrentStarts Rejoin Backup Count
  Persist1 Persist2 Persist3 Figure8 ReliableChurn UnreliableAgree Figure8Unreliable UnreliableChurn
  SnapshotBasic SnapshotInstall SnapshotInstallCrash SnapshotInstallUnreliable SnapshotInstallUnCrash SnapshotAllCrash SnapshotInit`;

const FIRST_PLAY = play('3 peers', 3, 0);

export const LAB: Descriptor<AnyProtocol & { name: 'lab' }> = {
  name: 'lab',
  programName: 'a Raft in Go',
  manual: 'go',
  ...{ isEditable: false, canWalk: false, hasTests: false, mixesWithOurs: false },
  ...{ choosesVariables: false, choosesFaults: false },
  parts: [
    ['A', 'Part A: elections'],
    ['B', 'Part B: the log'],
    ['C', 'Part C: restarts'],
    ['D', 'Part D: snapshots'],
  ],
  likeTests: TESTS.split(/\s+/).map((name) => `Test${name}`),
  freePlays: [
    FIRST_PLAY,
    play('5 peers', 5, 0),
    play('3 peers, snapshots', 3, 5),
    play('5 peers, snapshots', 5, 5),
  ],
  presentation: { startsCommands: true, reportsState: true, shortName: (nth) => `P${nth}` },
  invitation: 'Your Raft is on the stage. Start a command, crash a peer or cut links.',
  lineOfChange: 'released the lock after the change',
  cluster({ replicas, seed, lab: { network, snapshotEvery = 0 } = {} }) {
    const snapshots = snapshotEvery > 0 ? `, a snapshot every ${snapshotEvery} commands` : '';
    return `${replicas} peers, seed ${seed}${snapshots}.${network ? NETWORKS[network] : ''}`;
  },
  claims: (subject) => ('main' in subject ? subject.go : subject.lab) !== undefined,
  fromTest: ({ lab = FIRST_PLAY.lab }) => stored(JSON.parse(lab) as Lab),
  toTest: ({ lab }) => ({ checks: '', lab: JSON.stringify(lab) }),
  toCore: ({ lab }) => ({ ...lab, name: 'lab' }),
  fromCore: stored,
  // Without a part, the search tries all that are implemented.
  plan: ({ seeds, part }) => ({
    protocol: { name: 'lab', ...(part && { part: part as LabPart }) },
    faults: [],
    seeds,
  }),
};
