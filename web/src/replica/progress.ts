/** Which ideas of "You are the replica" the learner has shown that she can apply. It is stored only in the browser. */
import type { ReplicaBranch } from '../engine/pkg/raft_playground';
import { objectIn } from '../state/browser/saved-work';
import { noteProgress, readProgress, writeProgress } from '../state/learner/progress';
import { branchesOf, ideaOf, ideasOf } from './branches';

interface BranchProgress {
  /** How many cases must still be answered right, without a miss in between. */
  needed: number;
  misses: number;
}

const AT_FIRST: BranchProgress = { needed: 1, misses: 0 };

/** Each miss asks for one more right answer in a row, up to this many. So a slip costs little, and guessing a lot. */
const MAX_NEEDED = 4;

/** Holds an object such as `{"branch conflict": {"needed": 2, "misses": 1}, "taught RequestVote": true}`. */
const STORED_AS = 'replica';

const stored = (): Record<string, unknown> => objectIn(readProgress(STORED_AS));

function store(field: string, value: unknown): void {
  writeProgress(STORED_AS, JSON.stringify({ ...stored(), [field]: value }));
}

const fieldsOf = (name: string) => (stored()[name] ?? {}) as Record<string, unknown>;

const isCount = (value: unknown): value is number =>
  Number.isInteger(value) && Number(value) >= 0 && Number(value) <= MAX_NEEDED;

/** The branches that version 1.5 lacked, with their chapters. */
const ADDED_BRANCHES = new Map<ReplicaBranch, number>([
  ['stale-leader-at-follower', 5],
  ['voted-for-other-with-logs', 7],
]);

function progressIn(branch: ReplicaBranch): BranchProgress {
  const { needed, misses } = fieldsOf(`branch ${branch}`);
  if (isCount(needed) && isCount(misses)) return { needed, misses };

  const chapter = ADDED_BRANCHES.get(branch);
  if (chapter === undefined) return AT_FIRST;

  // Cases that were finished in version 1.5 stay finished.
  const others = branchesOf(ideasOf(chapter)).filter((other) => other !== branch);
  return others.every((other) => neededFor(other) === 0) ? { needed: 0, misses: 0 } : AT_FIRST;
}

/** Version 1.4 stored how many traps and twins of each idea were left. What it counted as learned stays so. */
export function hadLearnedEarlier(idea: number): boolean {
  const { traps, twins } = fieldsOf(`idea ${idea}`);
  return traps === 0 && twins === 0;
}

export const neededFor = (branch: ReplicaBranch): number =>
  hadLearnedEarlier(ideaOf(branch)) ? 0 : progressIn(branch).needed;

/** How many more right answers these ideas need. */
export const casesLeftIn = (ideas: number[]): number =>
  branchesOf(ideas).reduce((sum, branch) => sum + neededFor(branch), 0);

export const hasTriedCases = (ideas: number[]): boolean =>
  branchesOf(ideas).some((branch) => neededFor(branch) === 0 || progressIn(branch).misses > 0);

export const hasLearned = (idea: number): boolean =>
  branchesOf([idea]).every((branch) => neededFor(branch) === 0);

/** `broken` is the branch whose rule she broke, if she made a mistake. */
export function recordCase(branch: ReplicaBranch, broken?: ReplicaBranch): void {
  // More practice must never cost a mark that was earned.
  if (neededFor(branch) === 0) return;

  // Otherwise, answers from now on could look like cases that were finished in version 1.5.
  for (const added of ADDED_BRANCHES.keys()) {
    if (!(`branch ${added}` in stored())) store(`branch ${added}`, progressIn(added));
  }

  const before = progressIn(branch);
  if (!broken) {
    store(`branch ${branch}`, { ...before, needed: before.needed - 1 });
    return;
  }

  // If she broke another branch's rule, the extra case is from that branch. This one is still not passed, because a
  // wrong rule may show only here.
  const misses = Math.min(MAX_NEEDED, before.misses + 1);
  const needed = Math.min(MAX_NEEDED, broken === branch ? misses + 1 : misses);
  store(`branch ${branch}`, { needed, misses });
}

/** Whether she has answered a case with these controls before. */
export const wasTaught = (controls: string): boolean => stored()[`taught ${controls}`] === true;

export const markTaught = (controls: string): void => store(`taught ${controls}`, true);

export const resetIdeas = (): void => noteProgress(STORED_AS, null);
