/**
 * Decides whether a learner finished a chapter in an earlier release. Today, the page stores a mark for each finished
 * chapter. Releases up to 1.4 derived it from the questions answered and the "What if?" levels won. These are their
 * rules. They must never change, or learners would lose chapters that they have finished.
 */
import { ideasOf } from '../../replica/branches';
import { hadLearnedEarlier } from '../../replica/progress';
import { wasAnswered, wasAssisted } from '../../site/position';
import { chapterNumber, chaptersRead, isAnsweredRight } from '../../state/learner/essay';
import { objectIn } from '../../state/browser/saved-work';
import { noteProgress, readProgress } from '../../state/learner/progress';

/** Version 1.4 kept the marks of its predecessors here, as in `{"chapters": ["copies"]}`. */
const STORED_AS = 'earlier-marks';

const LEVELS_IN_1_4: Record<string, string[]> = {
  log: ['vote-twice'],
  'election-restriction': ['stale-leader'],
  'figure-8': ['figure-8'],
  clients: ['write-twice', 'read-the-past'],
  assumptions: ['forgetful-disk'],
};

const LEVELS_BEFORE_1_4: Record<string, string[]> = {
  ...LEVELS_IN_1_4,
  elections: ['two-leaders'],
  commit: ['commit-alone'],
};

const areWon = (levels: string[] = []): boolean =>
  levels.every((level) => wasAnswered(level) && !wasAssisted(level));

function wasEarnedBefore14(id: string): boolean {
  const { chapters } = objectIn(readProgress(STORED_AS));
  if (Array.isArray(chapters)) return chapters.includes(id);

  return isAnsweredRight(`${id}.1`) && areWon(LEVELS_BEFORE_1_4[id]);
}

function wasEarnedIn14(id: string): boolean {
  if (!areWon(LEVELS_IN_1_4[id])) return false;

  const ideas = ideasOf(chapterNumber(id));
  return ideas.length > 0 ? ideas.every(hadLearnedEarlier) : [`${id}.1`, `${id}.2`].every(isAnsweredRight);
}

export const wasEarnedEarlier = (id: string): boolean =>
  chaptersRead().includes(id) && (wasEarnedBefore14(id) || wasEarnedIn14(id));

/** An empty list, so that an essay that is open in another tab earns nothing by the oldest rule. */
export function resetEarlierMarks(): void {
  noteProgress(STORED_AS, JSON.stringify({ chapters: [] }));
}
