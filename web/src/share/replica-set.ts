/** "You are the replica" in an assignment. A set's id says all about it; `exercise/replica_set.rs` reads the same ids. */

export const REPLICA_TOPICS = {
  all: 'all rules',
  votes: 'terms and votes',
  elections: 'elections',
  log: 'the log',
  commit: 'commits',
} as const;

export type ReplicaTopic = keyof typeof REPLICA_TOPICS;

export interface ReplicaSet {
  generator: number;
  topic: ReplicaTopic;
  /** Even, because half of version 1's cases are traps. */
  count: number;
}

/** The generator's version in new assignments. Stored assignments keep theirs. */
export const REPLICA_GENERATOR = 2;

export const MAX_CASES = 24;

export const idOfReplicaSet = ({ generator, topic, count }: ReplicaSet): string =>
  `replica-v${generator}-${topic}-${count}`;

/** Null for the id of anything else. */
export function replicaSetOf(id: string): ReplicaSet | null {
  const [, generator, topic = '', digits] = /^replica-v([1-9]\d?)-([a-z]+)-([1-9]\d?)$/.exec(id) ?? [];
  const count = Number(digits);
  if (!Object.hasOwn(REPLICA_TOPICS, topic) || count % 2 === 1 || count > MAX_CASES) return null;
  return { generator: Number(generator), topic: topic as ReplicaTopic, count };
}

/** The same set from the generator of new assignments. Any other id stays. */
export function withNewestCases(id: string): string {
  const set = replicaSetOf(id);
  return set ? idOfReplicaSet({ ...set, generator: REPLICA_GENERATOR }) : id;
}

/** Such as "You are the replica: elections (10 cases)". */
export const titleOfReplicaSet = ({ topic, count }: ReplicaSet): string =>
  `You are the replica: ${REPLICA_TOPICS[topic]} (${count} cases)`;
