/**
 * Stores the answers to a set of puzzles, or to a set of cases of "You are the replica". The latest answer to each one
 * counts. The set's draft says which one is on screen, and holds the student's unsubmitted changes to each case.
 */
import type { PuzzleAnswer, ReplicaAnswer } from '../../engine/pkg/raft_playground';
import { objectIn, writeWork } from '../../state/browser/saved-work';
import { answerOf, readDraft, updateRecord, type Answer } from './store';
import { draftKey, type Answerable } from './task';

type AnyAnswer = PuzzleAnswer | ReplicaAnswer;

/** The answers in the file for a set of puzzles, with null for each unanswered puzzle. */
export function puzzleAnswersIn<Given extends AnyAnswer = PuzzleAnswer>(text?: string): (Given | null)[] {
  const { answers } = objectIn(text);
  return Array.isArray(answers) ? (answers as (Given | null)[]) : [];
}

export function withPuzzleAnswers(file: string, answers: readonly (AnyAnswer | null)[]): Answer {
  return { text: `${JSON.stringify({ ...objectIn(file), answers })}\n`, score: 0 };
}

/** `blank` is the set's file without answers. Awaiting it here would let another tab write after our read. */
export function answerPuzzle(
  task: Answerable,
  blank: string,
  index: number,
  answer: AnyAnswer,
  at: number | null = Date.now(),
): void {
  const before = answerOf(task);
  const stored = puzzleAnswersIn(before?.text);
  const length = Math.max(stored.length, puzzleAnswersIn(blank).length);

  const answers = Array.from({ length }, (_, nth) => (nth === index ? answer : (stored[nth] ?? null)));
  const dates = answers.map((_, nth) => (nth === index ? at : (before?.dates?.[nth] ?? null)));
  updateRecord(task, { answer: { ...withPuzzleAnswers(blank, answers), dates } });
}

export function lastShownPuzzle(task: Answerable): number {
  const { shown } = objectIn(readDraft(task));
  return typeof shown === 'number' ? shown : 0;
}

function updateDraft(task: Answerable, fields: Record<string, unknown>): void {
  const draft = { ...objectIn(readDraft(task)), ...fields };
  writeWork(draftKey(task), JSON.stringify(draft), { asksBeforeClosing: false });
}

export const storeShownPuzzle = (task: Answerable, shown: number): void => updateDraft(task, { shown });

export const draftOfCase = (task: Answerable, nth: number): unknown =>
  objectIn(readDraft(task))[`case ${nth}`];

export function storeDraftOfCase(task: Answerable, nth: number, draft: ReplicaAnswer | undefined): void {
  updateDraft(task, { [`case ${nth}`]: draft });
}
