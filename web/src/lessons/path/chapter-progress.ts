/** What a chapter asks for before it is marked "Got it right". The essay's contents and Learn both show that mark. */
import { CLOSING_PUZZLES, puzzlesLeftIn, resetClosingPuzzles } from '../../puzzles/closing';
import { ideasOf } from '../../replica/branches';
import { hasLearned, resetIdeas } from '../../replica/progress';
import { wasAnswered, wasAssisted } from '../../site/position';
import { chapterNumber, chaptersRead, isAnsweredRight, resetEssay } from '../../state/essay';
import { objectIn, readWork, writeWork } from '../../state/saved-work';
import { resetEarlierMarks, wasEarnedEarlier } from './earlier-marks';

export interface ChapterTasks {
  id: string;
  /** Without the optional ones. */
  levels?: { id: string }[];
  questions?: string[];
}

export interface Requirement {
  kind: 'questions' | 'level' | 'cases' | 'puzzle';
  /** The level's ID, or else the chapter's. */
  id: string;
  /** The cases are counted in ideas. */
  done: number;
  total: number;
}

export const isMet = ({ done, total }: Requirement): boolean => done === total;

/** Holds an object such as `{"copies": true, "log": false}`. */
const STORAGE_KEY = 'raft-playground.chapter-marks';

const storedMarks = (): Record<string, unknown> => objectIn(readWork(STORAGE_KEY));

function wasEarned(id: string): boolean {
  const mark = storedMarks()[id];
  return typeof mark === 'boolean' ? mark : wasEarnedEarlier(id);
}

/** All that the mark needs, apart from reading. An earned chapter counts as full, whatever it asks today. */
export function requirementsOf({ id: chapter, levels = [], questions = [] }: ChapterTasks): Requirement[] {
  const isFull = wasEarned(chapter);
  const counted = (kind: Requirement['kind'], results: boolean[], id = chapter): Requirement => ({
    kind,
    id,
    done: results.filter((isDone) => isDone || isFull).length,
    total: results.length,
  });

  const all = [
    counted('questions', questions.map(isAnsweredRight)),
    ...levels.map(({ id }) => counted('level', [wasAnswered(id) && !wasAssisted(id)], id)),
    counted('cases', ideasOf(chapterNumber(chapter)).map(hasLearned)),
    counted('puzzle', chapter in CLOSING_PUZZLES ? [puzzlesLeftIn(chapter) === 0] : []),
  ];
  return all.filter(({ total }) => total > 0);
}

export const hasMark = (tasks: ChapterTasks): boolean =>
  wasEarned(tasks.id) || (chaptersRead().includes(tasks.id) && requirementsOf(tasks).every(isMet));

/**
 * Call this before an answer is stored. A wrong one could otherwise take the mark away, and a right one could earn it
 * under an earlier release's rule.
 */
export function storeMark(tasks: ChapterTasks): void {
  const marks = storedMarks();
  const isEarned = hasMark(tasks);
  if (marks[tasks.id] === isEarned) return;

  writeWork(STORAGE_KEY, JSON.stringify({ ...marks, [tasks.id]: isEarned }), { asksBeforeClosing: false });
}

export function resetChapters(): void {
  resetEssay();
  resetIdeas();
  resetClosingPuzzles();
  resetEarlierMarks();
  writeWork(STORAGE_KEY, null);
}
