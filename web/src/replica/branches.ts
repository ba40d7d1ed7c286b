/** What each chapter asks: its ideas, and their branches of Figure 2. Stored progress refers to these numbers and names. */
import type { ReplicaBranch } from '../engine/pkg/raft_playground';

const IDEAS_BY_CHAPTER: Record<number, number[]> = {
  4: [1, 2, 3],
  5: [4, 5, 6],
  6: [7, 8, 9],
  7: [10, 11],
  8: [12],
};

/** Learn needs this list without the core, so it repeats `v2/branch.rs`. A test compares the two. */
const IDEA_BY_BRANCH: Record<ReplicaBranch, number> = {
  'voted-for-other': 1,
  'same-candidate': 1,
  'rival-candidate': 1,
  'stale-candidate': 2,
  'higher-term-request': 2,
  'higher-term-refusal': 2,
  'higher-term-rejection': 2,
  'rival-has-won': 3,
  'winning-vote': 3,
  'too-few-votes': 3,
  'duplicate-vote': 3,
  'stale-vote': 3,
  'refused-vote': 3,
  'stale-leader': 4,
  'stale-leader-at-follower': 4,
  'new-entries': 4,
  'previous-missing': 5,
  'previous-differs': 5,
  conflict: 6,
  'late-heartbeat': 6,
  'late-entries': 6,
  'commit-new-entries': 7,
  'commit-by-heartbeat': 7,
  'commit-only-covered': 7,
  'lower-leader-commit': 7,
  'rejected-commit': 7,
  rejection: 8,
  'late-success': 8,
  'stale-success': 8,
  success: 9,
  'equal-and-shorter': 10,
  'equal-and-as-long': 10,
  'equal-and-longer': 10,
  'voted-for-other-with-logs': 10,
  'lower-and-shorter': 11,
  'lower-and-as-long': 11,
  'lower-and-longer': 11,
  'higher-and-shorter': 11,
  'higher-and-as-long': 11,
  'higher-and-longer': 11,
  'old-entry-on-majority': 12,
  'own-entry-on-majority': 12,
};

const BRANCHES = Object.keys(IDEA_BY_BRANCH) as ReplicaBranch[];

export const CHAPTERS_WITH_IDEAS = Object.keys(IDEAS_BY_CHAPTER).map(Number);

export const ideasOf = (chapter: number): number[] => IDEAS_BY_CHAPTER[chapter] ?? [];

export const ideasUpTo = (chapter: number): number[] =>
  CHAPTERS_WITH_IDEAS.filter((other) => other <= chapter).flatMap(ideasOf);

export const ideaOf = (branch: ReplicaBranch): number => IDEA_BY_BRANCH[branch];

export const branchesOf = (ideas: number[]): ReplicaBranch[] =>
  BRANCHES.filter((branch) => ideas.includes(ideaOf(branch)));
