/** Lists what a learner must still do to finish a chapter, and so earn its mark. The map and the essay both use it. */
import {
  CLOSING_PUZZLES,
  hasTriedPuzzle,
  puzzlesLeftIn,
  resetClosingPuzzles,
} from '../../puzzles/practice/closing';
import { ideasOf } from '../../replica/branches';
import { casesLeftIn, hasTriedCases, resetIdeas } from '../../replica/progress';
import type { Activity } from '../../site/activity';
import { wasAnswered, wasAssisted } from '../../site/position';
import {
  answersLeftFor,
  chapterNumber,
  isAnsweredRight,
  resetEssay,
  wasMissed,
} from '../../state/learner/essay';
import { objectIn } from '../../state/browser/saved-work';
import { noteProgress, readProgress } from '../../state/learner/progress';
import { resetEarlierMarks, wasEarnedEarlier } from './earlier-marks';

export type ChapterTasks = Pick<Activity, 'id' | 'tasks'>;

export interface Requirement {
  kind: 'question' | 'level' | 'cases' | 'puzzle';
  /** The question's or the level's ID, or else the chapter's. */
  id: string;
  /** How many more right answers or wins it needs. */
  left: number;
}

/** Its place in the essay. */
export const anchorOf = ({ kind, id }: Requirement): string =>
  `${kind === 'level' ? 'challenge' : kind}-${id}`;

/** Holds an object such as `{"copies": true, "log": false}`. */
const STORED_AS = 'chapter-marks';

const storedMarks = (): Record<string, unknown> => objectIn(readProgress(STORED_AS));

function wasEarned(id: string): boolean {
  const mark = storedMarks()[id];
  return typeof mark === 'boolean' ? mark : wasEarnedEarlier(id);
}

const winsLeftIn = (level: string): number => (wasAnswered(level) && !wasAssisted(level) ? 0 : 1);

/** All that the mark needs, in reading order. A finished chapter stays finished, even if it now has more tasks. */
export function requirementsOf({ id: chapter, tasks = [] }: ChapterTasks): Requirement[] {
  const all: Requirement[] = tasks.map(({ kind, id }) => ({
    kind,
    id,
    left: kind === 'level' ? winsLeftIn(id) : answersLeftFor(id),
  }));

  const ideas = ideasOf(chapterNumber(chapter));
  if (ideas.length > 0) all.push({ kind: 'cases', id: chapter, left: casesLeftIn(ideas) });
  if (chapter in CLOSING_PUZZLES) all.push({ kind: 'puzzle', id: chapter, left: puzzlesLeftIn(chapter) });

  return wasEarned(chapter) ? all.map((requirement) => ({ ...requirement, left: 0 })) : all;
}

export const unmetIn = (chapter: ChapterTasks): Requirement[] =>
  requirementsOf(chapter).filter(({ left }) => left > 0);

/** Whether the learner has answered anything in it, right or wrong. */
export function hasBegunChapter({ id: chapter, tasks = [] }: ChapterTasks): boolean {
  const hasTriedTask = tasks.some(({ kind, id }) =>
    kind === 'level' ? wasAnswered(id) : isAnsweredRight(id) || wasMissed(id),
  );
  return hasTriedTask || hasTriedCases(ideasOf(chapterNumber(chapter))) || hasTriedPuzzle(chapter);
}

export const hasMark = (chapter: ChapterTasks): boolean => unmetIn(chapter).length === 0;

/**
 * Call this before an answer is stored. A wrong one could otherwise take the mark away, and a right one could earn it
 * under an earlier release's rule.
 */
export function storeMark(tasks: ChapterTasks): void {
  const marks = storedMarks();
  const isEarned = hasMark(tasks);
  if (marks[tasks.id] === isEarned) return;

  noteProgress(STORED_AS, JSON.stringify({ ...marks, [tasks.id]: isEarned }));
}

export function resetChapters(): void {
  resetEssay();
  resetIdeas();
  resetClosingPuzzles();
  resetEarlierMarks();
  noteProgress(STORED_AS, null);
}
