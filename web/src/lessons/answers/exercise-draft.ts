/**
 * Stores and reads an exercise's draft: the student's work in progress, which may differ from the submitted answer.
 * A draft has the same JSON keys as an answer's file, so the page can open either one in the same way.
 * A draft never holds the scenario, because that would reveal the missing rule of a bug hunt.
 */
import type { TimedAction, Tuned } from '../../engine/protocol/exercise-protocol';
import { readStorage } from '../../state/browser/storage';
import { objectIn, writeWork } from '../../state/browser/saved-work';
import { canonicalJson } from './same-json';
import { answerOf, dateOfDraft, readDraft } from './store';
import { draftKey, type Answerable } from './task';

export interface ExerciseDraft {
  /** The student's actions, or those that are left of a run to shrink. */
  actions?: TimedAction[];
  rule?: string;
  answers?: { question: string; answer: string }[];
  settings?: Tuned;
  /** Chooses the run of a prediction. */
  draw?: string;
  /** Whether the student has seen how that run ends, which locks the answers. */
  revealed?: boolean;
  until_ms?: number;
  hints?: number;
  /** Whether the student has done nothing but look. */
  blank?: boolean;
}

type Fields = Partial<Record<string, unknown>> | null;

const isListOf = (value: unknown, fits: (item: Fields) => boolean): boolean =>
  Array.isArray(value) && (value as Fields[]).every(fits);

const VALIDATORS: Record<keyof ExerciseDraft, (value: unknown) => boolean> = {
  actions: (value) => isListOf(value, (action) => typeof action?.['at_ms'] === 'number'),
  rule: (value) => typeof value === 'string',
  answers: (value) => isListOf(value, (given) => typeof given?.['answer'] === 'string'),
  settings: (value) => Array.isArray((value as Fields)?.['election_timeout_ms']),
  draw: (value) => typeof value === 'string',
  revealed: (value) => typeof value === 'boolean',
  until_ms: (value) => typeof value === 'number' && value >= 0,
  hints: (value) => typeof value === 'number' && value >= 0,
  blank: (value) => typeof value === 'boolean',
};

/** Leaves out damaged fields. Null if none is left. */
export function draftIn(text: string | null | undefined): ExerciseDraft | null {
  const stored = objectIn(text);
  const draft: Record<string, unknown> = {};
  for (const [name, isValid] of Object.entries(VALIDATORS)) {
    if (isValid(stored[name])) draft[name] = stored[name];
  }
  return Object.keys(draft).length === 0 ? null : draft;
}

export const storedDraft = (task: Answerable): ExerciseDraft | null => draftIn(readDraft(task));

/** A submitted prediction opens locked, because its run has been seen. */
export function submittedDraft(task: Answerable): ExerciseDraft | null {
  const draft = draftIn(answerOf(task)?.text);
  // The answers to a teacher's own questions have no draft: see `questions.ts`.
  if (task.kind === 'schedule') delete draft?.answers;

  return draft && { ...draft, revealed: task.kind === 'predict' };
}

/** Equal for two drafts that hold the same work, wherever their runs are paused. */
export function workIn(draft: ExerciseDraft | null): string {
  if (draft === null) return '';
  const { actions, rule, answers, settings, draw, revealed = false } = draft;
  return canonicalJson({ actions, rule, answers, settings, draw, revealed });
}

/** The work that a reload will find, which is older if the storage is full. */
export const workOnDisk = (task: Answerable): string => workIn(draftIn(readDraft(task, readStorage)));

export function storeDraft(task: Answerable, draft: ExerciseDraft, changedAt = Date.now()): void {
  const key = draftKey(task);
  const at = workIn(storedDraft(task)) === workIn(draft) ? dateOfDraft(task) : changedAt;
  const text = JSON.stringify({ ...draft, at });

  const isKnown = [storedDraft(task), submittedDraft(task)].map(workIn).includes(workIn(draft));
  const options = { asksBeforeClosing: !isKnown && !draft.blank };
  const isStored = writeWork(key, text, options);

  // If the storage is full, the old draft would let the student answer a prediction after seeing its run. So remove
  // that draft, which always works, and try again.
  if (!isStored && draft.revealed) {
    writeWork(key, null);
    writeWork(key, text, options);
  }
}
