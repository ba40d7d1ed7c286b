/** A set of puzzles in the store. The latest answer to each puzzle counts, and the draft is the puzzle on screen. */
import type { PuzzleAnswer } from '../../engine/pkg/raft_playground';
import { objectIn, readWork, writeWork } from '../../state/saved-work';
import { answerOf, updateRecord, type Answer } from './store';
import { draftKey, type Answerable } from './task';

/** The answers in the file for a set of puzzles, with null for each unanswered puzzle. */
export function puzzleAnswersIn(text?: string): (PuzzleAnswer | null)[] {
  const { answers } = objectIn(text);
  return Array.isArray(answers) ? (answers as (PuzzleAnswer | null)[]) : [];
}

export function withPuzzleAnswers(file: string, answers: readonly (PuzzleAnswer | null)[]): Answer {
  return { text: `${JSON.stringify({ ...objectIn(file), answers })}\n`, score: 0 };
}

/** `blank` is the set's file without answers. Waiting for the core here would let another tab write in between. */
export function answerPuzzle(task: Answerable, blank: string, index: number, answer: PuzzleAnswer): void {
  const stored = puzzleAnswersIn(answerOf(task)?.text);
  const answers = puzzleAnswersIn(blank).map((_, nth) => (nth === index ? answer : (stored[nth] ?? null)));
  updateRecord(task, { answer: withPuzzleAnswers(blank, answers) });
}

export function lastShownPuzzle(task: Answerable): number {
  const { shown } = objectIn(readWork(draftKey(task)));
  return typeof shown === 'number' ? shown : 0;
}

export function storeShownPuzzle(task: Answerable, shown: number): void {
  writeWork(draftKey(task), JSON.stringify({ shown }), { asksBeforeClosing: false });
}
