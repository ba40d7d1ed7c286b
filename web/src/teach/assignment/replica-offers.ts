/** The sets of "You are the replica" that a teacher can assign. */
import type { ReplicaTopic } from '../../share/replica-set';
import type { ChapterId } from '../../state/learner/essay';

/** A topic is listed under the last chapter that it needs. A smaller count leaves out the rarer branches. */
export const REPLICA_OFFERS: { chapter: ChapterId; topic: ReplicaTopic; count: number; about: string }[] = [
  { chapter: 'elections', topic: 'votes', count: 6, about: 'Without logs · §5.2' },
  { chapter: 'log', topic: 'log', count: 8, about: 'AppendEntries · §5.3' },
  { chapter: 'election-restriction', topic: 'elections', count: 10, about: 'Votes and logs · §5.2, §5.4.1' },
  { chapter: 'figure-8', topic: 'commit', count: 8, about: 'commitIndex and matchIndex · §5.3, §5.4.2' },
  { chapter: 'figure-8', topic: 'all', count: 12, about: 'Figure 2' },
];
