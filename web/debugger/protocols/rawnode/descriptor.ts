/** etcd's Raft and TinyKV's: a RawNode, around which we play the application. */
import type { AnyProtocol, RawNode } from '../../core/pkg/raft_debugger.js';
import { testOf, type Descriptor } from '../descriptor';

const play = (name: string, replicas: number, rawNode: RawNode) => ({
  name,
  text: testOf(replicas),
  rawNode: JSON.stringify(rawNode),
});

/** Only the core can tell whether the values are valid. */
const stored = (settings: RawNode) => ({
  amongOurs: false,
  checks: [],
  rawNode: Object.fromEntries(Object.entries(settings).filter(([key]) => key !== 'name')) as RawNode,
});

const FIRST_PLAY = play('3 nodes, 2 to add', 5, { spares: 2 });

export const RAW_NODE: Descriptor<AnyProtocol & { name: 'rawNode' }> = {
  name: 'rawNode',
  programName: 'etcd’s Raft or TinyKV’s',
  manual: 'rawnode',
  ...{ isEditable: false, canWalk: false, hasTests: false, mixesWithOurs: false },
  ...{ choosesVariables: false, choosesFaults: false },
  parts: [
    ['2A', 'Part 2A: elections and the log'],
    ['2C', 'Part 2C: snapshots'],
    ['3A', 'Part 3A: membership and transfers'],
  ],
  freePlays: [
    FIRST_PLAY,
    play('3 nodes', 3, {}),
    play('5 nodes', 5, {}),
    play('3 nodes, snapshots', 3, { compactEvery: 5 }),
    play('5 nodes, etcd’s PreVote and CheckQuorum', 5, { options: ['preVote', 'checkQuorum'] }),
  ],
  presentation: {
    startsCommands: true,
    takesOperatorRequests: true,
    reportsState: true,
    shortName: (nth) => `N${nth + 1}`,
  },
  invitation: 'The Raft is on the stage. Propose, cut links, transfer leadership or change members.',
  lineOfChange: 'changed it',
  cluster({ replicas, seed, rawNode: { spares = 0 } = {} }) {
    return `${replicas - spares} nodes${spares > 0 ? ` and ${spares} to add` : ''}, seed ${seed}.`;
  },
  claims: (subject) => ('main' in subject ? subject.go?.library : subject.rawNode) !== undefined,
  fromTest: ({ rawNode = FIRST_PLAY.rawNode }) => stored(JSON.parse(rawNode) as RawNode),
  toTest: ({ rawNode }) => ({ checks: '', rawNode: JSON.stringify(rawNode) }),
  toCore: ({ rawNode }) => ({ ...rawNode, name: 'rawNode' }),
  fromCore: stored,
  plan({ seeds, part, network }) {
    const own = (['2A', '2C', '3A'] as const).find((one) => one === part);
    return {
      protocol: { name: 'rawNode', ...(own && { part: own }), ...(network && { network }) },
      faults: [],
      seeds,
    };
  },
};
