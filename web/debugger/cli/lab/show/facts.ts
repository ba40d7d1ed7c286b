/** Gives the facts from a search's many processes the form that a test's one process reports. No I/O. */
import type { ReplayWatch, When } from '../../../core/pkg/raft_debugger.js';
import { ownName, type OwnFolder } from '../../../runtimes/go/stacks';
import type { GoFacts } from '../../go-test/show/facts';

type Tally = NonNullable<GoFacts['tallies']>[number];
type State = NonNullable<GoFacts['states']>[number];
type Thread = NonNullable<State['threads']>[number];

/** What a goroutine is doing if it waits in one of the harness's files. */
const HARNESS_WAITS = new Map([
  ['rpc.go', 'RPC call'],
  ['scheduling.go', 'a pause that the search added'],
  ['loops.go', 'a busy loop that the search stopped'],
]);

const inOrder = <T extends { when: When }>(facts: T[]): T[] =>
  facts.toSorted((one, other) => one.when.at - other.when.at);

export function joinFacts(all: GoFacts[], { keep }: ReplayWatch): GoFacts {
  const passes = inOrder(all.flatMap((one) => one.passes ?? []));
  const extraPasses = Math.max(0, passes.length - keep);

  return {
    replicas: [],
    tallies: joinTallies(all.flatMap((one) => one.tallies ?? [])),
    passes: passes.slice(extraPasses),
    sightings: inOrder(all.flatMap((one) => one.sightings ?? [])),
    states: null,
    dropped: all.reduce((sum, one) => sum + one.dropped, extraPasses),
    droppedThreads: all.reduce((sum, one) => sum + one.droppedThreads, 0),
  };
}

/** Adds up a replica's counts across its restarts. The last pass stays last. */
function joinTallies(tallies: Tally[]): Tally[] {
  const joined = new Map<string, Tally>();

  for (const tally of inOrder(tallies)) {
    const key = `${tally.site} ${tally.outcome} ${tally.when.replica}`;
    const earlier = joined.get(key)?.count ?? 0;
    joined.delete(key);
    joined.set(key, { ...tally, count: earlier + tally.count });
  }
  return [...joined.values()];
}

/** A replica without a state is down. Clerks come last, and only during an operation. */
export function statesIn(states: State[], replicas: string[], folder: OwnFolder): State[] {
  const ofReplicas = replicas.map(
    (replica): State => states.find((one) => one.replica === replica) ?? { replica, isDown: true },
  );
  const ofClerks = states.filter(
    ({ replica, threads }) => !replicas.includes(replica) && (threads !== undefined || replicas.length === 0),
  );

  return [...ofReplicas, ...ofClerks].map(({ threads = [], ...state }) => ({
    ...state,
    threads: threads.map((thread) => withOwnNames(thread, folder)),
  }));
}

function withOwnNames({ state, since, frames }: Thread, folder: OwnFolder): Thread {
  const firstOwn = frames.findIndex(({ file }) => ownName(file, folder) !== undefined);
  const inHarness = frames.slice(0, firstOwn).flatMap(({ file }) => ownName(file, 'playground') ?? []);
  const wait = state === 'running' ? undefined : HARNESS_WAITS.get(inHarness[0] ?? '');

  return {
    state: wait ?? state,
    since,
    frames: frames.map(({ file, line }) => ({ file: ownName(file, folder) ?? file, line })),
  };
}
