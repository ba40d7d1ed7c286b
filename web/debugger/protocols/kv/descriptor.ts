/** The key-value service of MIT's lab: servers above a Raft, and clerks that call them. */
import type { AnyProtocol, Kv } from '../../core/pkg/raft_debugger.js';
import { testOf, type Descriptor } from '../descriptor';
import { LAB } from '../lab/descriptor';

const play = (name: string, servers: number, kv: Kv) => ({
  name,
  text: testOf(servers),
  kv: JSON.stringify(kv),
});

/** Only the core can tell whether the values are valid. */
const stored = ({ maxRaftState, calm, speed }: Kv) => ({
  amongOurs: false,
  checks: [],
  kv: {
    ...(maxRaftState !== undefined && { maxRaftState }),
    ...(calm !== undefined && { calm }),
    ...(speed && { speed }),
  },
});

/** Without "Test". A test checks that the core knows the same. */
const TESTS = `Basic Speed Concurrent Unreliable UnreliableOneKey OnePartition ManyPartitionsOneClient
  ManyPartitionsManyClients PersistOneClient PersistConcurrent PersistConcurrentUnreliable
  PersistPartition PersistPartitionUnreliable PersistPartitionUnreliableLinearizable SnapshotRPC
  SnapshotSize SnapshotRecover SnapshotRecoverManyClients SnapshotUnreliable SnapshotUnreliableRecover
  SnapshotUnreliableRecoverConcurrentPartition SnapshotUnreliableRecoverConcurrentPartitionLinearizable
  LeaderFailure LeaderPartition RestartReplay Shutdown RestartSubmit Snapshot`;

const FIRST_PLAY = play('3 servers', 3, {});

export const KV: Descriptor<AnyProtocol & { name: 'kv' }> = {
  ...LAB,
  name: 'kv',
  programName: 'a key-value service in Go',
  manual: 'kv',
  parts: [],
  likeTests: TESTS.split(/\s+/).map((name) => `Test${name}`),
  freePlays: [
    FIRST_PLAY,
    play('5 servers', 5, {}),
    play('3 servers, snapshots', 3, { maxRaftState: 1000 }),
    play('5 servers, snapshots', 5, { maxRaftState: 1000 }),
  ],
  presentation: { reportsState: true, shortName: (nth) => `S${nth}` },
  invitation: 'Your service is on the stage. Send a clerk request, crash a server or cut links.',
  cluster: ({ replicas, seed, kv }) =>
    `${replicas} servers, seed ${seed}, maxraftstate ${kv?.maxRaftState ?? -1}.`,
  claims: (subject) => ('main' in subject ? subject.go?.service : subject.kv) !== undefined,
  fromTest: ({ kv = FIRST_PLAY.kv }) => stored(JSON.parse(kv) as Kv),
  toTest: ({ kv }) => ({ checks: '', kv: JSON.stringify(kv) }),
  toCore: ({ kv }) => ({ ...kv, name: 'kv' }),
  fromCore: stored,
  plan: ({ seeds }) => ({ protocol: { name: 'kv' }, faults: [], seeds }),
};
