/**
 * A task is an exercise or a coding step, together with its owner: one student in one assignment. This file builds the
 * storage keys of a task's answer and draft.
 *
 * An exercise's field `exercise` is a bundled exercise's ID, or the JSON of a teacher's own, which starts with "{".
 * Its field `key` is the assignment's salt.
 */
import type { ForWhom, Judgement } from '../../engine/protocol/exercise-protocol';
import type { LearnerKey } from '../../state/browser/stored-keys';
import { firstTitleOf } from '../../state/learner/step-titles';
import { solvedKey } from '../state/progress';
import { keyOfOwner, type Owner } from './owner';

export type TaskKind = Exclude<Judgement['kind'], ''>;

/** An exercise as one student gets it. */
export interface Answerable extends ForWhom {
  kind: TaskKind;
  owner: Owner;
}

/** A bundled coding step by its ID, or a teacher's by its ID and first title, as the editor tells them apart. */
export interface CodeTask {
  kind: 'code';
  owner: Owner;
  id: string;
  title?: string;
  /** The graded parts of a teacher's step. Its versions share one record, so an edit loses no code. */
  version?: string;
}

export type Task = Answerable | CodeTask;

export const PERSONAL_KINDS = ['predict', 'bug', 'puzzles'] as const;

/** Whether each student gets a different task, which depends on their name. */
export const variesByStudent = (kind: string): boolean => PERSONAL_KINDS.some((one) => one === kind);

const isDrawing = ({ kind, exercise }: Answerable): boolean => kind === 'puzzles' && exercise.startsWith('{');

/** A teacher's drawing is a puzzle too, but everyone gets the same one. */
export const needsName = (task: Answerable): boolean => variesByStudent(task.kind) && !isDrawing(task);

/** Whether the page must not say if the student named a bug hunt's missing rule. She could try each rule otherwise. */
export const hidesRule = (task: Task): boolean => task.kind === 'bug' && task.key !== undefined;

export const normalizeName = (name = ''): string => name.trim().toLowerCase();

/** Whether two names get the same tasks. */
export const isSameTypedName = (one: string, other: string): boolean =>
  normalizeName(one) === normalizeName(other);

const nameInKey = (task: Answerable): string => (needsName(task) ? normalizeName(task.studentName) : '');

const puzzlesKey = ({ key = '', exercise }: Answerable): string => `${key} ${exercise}`;

/** Names the task in its keys. An edit that might affect an answer changes this, and `edited.ts` then regrades. */
function identityOf(task: Task): string {
  if (task.kind === 'code') {
    const { id, title } = task;
    return `step ${id} ${title === undefined ? '' : firstTitleOf({ id, title })}`;
  }

  const isGenerated = task.kind === 'puzzles' && !isDrawing(task);
  return `${isGenerated ? puzzlesKey(task) : solvedKey(task)} ${nameInKey(task)}`;
}

export const answerPrefix = (owner: Owner): string => keyOfOwner(owner, 'task-answer ');

export const answerKey = (task: Task): LearnerKey =>
  keyOfOwner(task.owner, `task-answer ${identityOf(task)}`);

/** Drafts change often. With a key of their own, no such write can race with another tab's answer. */
export const draftKey = (task: Task): LearnerKey => keyOfOwner(task.owner, `task-draft ${identityOf(task)}`);

/** Where release 1.0 keeps the answer. */
export function legacyKey(task: Answerable): string {
  const exercise = task.kind === 'puzzles' ? puzzlesKey(task) : solvedKey(task);
  return `raft-playground.answer ${exercise} ${nameInKey(task)}`;
}
