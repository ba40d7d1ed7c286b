/**
 * Keeps the earlier versions of a teacher's tasks, so that each answer is graded by the question that the student saw.
 *
 * If an edit replaces or removes a question or run that students already have, the task's old JSON text goes into the
 * form's `earlier` list, with its sealed (encrypted) answer keys. Each edit is compared with the one before, so saving
 * in between changes nothing.
 */
import type { AnswerKey } from '../../engine/protocol/exercise-protocol';
import { isSameJson } from '../../share/same-json';
import { examine } from '../../lessons/exercise/examiner';
import { nameOf, ownTexts } from '../../share/assignment';
import {
  inDoubt,
  removesQuestion,
  replacesQuestion,
  replacesRun,
  withVersions,
  type Edit,
  type TaskFile,
} from '../own-task/changed-questions';
import type { StoredQuestion } from '../own-task/task-file';
import { earlier, editForm, identity, ownTasks } from './form';
import { keysOf, resealed } from './keys';
import { removeOwn } from './task-edits';
import { isFilesOnly, noteStorable } from '../salts/secret-storage';
import { isBlank } from '../salts/salts';
import { lastSharedVersion } from '../salts/shared-version';

const fileIn = (text: string): TaskFile => JSON.parse(text) as TaskFile;

function sharedText(id: string): string | undefined {
  const shared = lastSharedVersion(identity.peek());
  return shared ? ownTexts(shared).find((text) => nameOf(text)?.id === id) : undefined;
}

/** Newest first. Leaves out what is damaged, because an assignment's file may be. */
function earlierVersions(id: string): { file: TaskFile; text: string; position: number }[] {
  const all = (earlier.value ?? []).map((text, position) => ({ file: fileIn(text), text, position }));
  const isWhole = ({ asks }: TaskFile): boolean =>
    Array.isArray(asks) &&
    asks.every((question: StoredQuestion | null) => typeof question?.says === 'string');

  return all.filter(({ file }) => file.id === id && isWhole(file)).toReversed();
}

/** The task's text in the form. If the teacher has removed the task, its last earlier or shared text. */
export const textBeforeEdit = (id: string): string | undefined =>
  ownTasks.peek().find((one) => one.id === id)?.text ?? earlierVersions(id)[0]?.text ?? sharedText(id);

/** Null for a new task. */
function editTo(text: string): Edit | null {
  const after = fileIn(text);
  const before = textBeforeEdit(after.id);
  if (!before) return null;

  const shared = fileIn(sharedText(after.id) ?? '{}');
  return {
    after,
    before: fileIn(before),
    shared,
    earlier: earlierVersions(after.id).map(({ file }) => file),
  };
}

/** Keeps the questions that students may have answered, in case the task comes back with other words. */
export function removeTask(id: string): void {
  const text = textBeforeEdit(id)!;
  const wasShared = sharedText(id) !== undefined || earlierVersions(id).length > 0;
  if (wasShared && fileIn(text).asks) editForm({ earlier: [...(earlier.peek() ?? []), text] });
  removeOwn(id);
}

/** Takes a valid task. Returns the IDs of the questions that may be new ones, or only have better wording. */
export function questionsInDoubt(text: string): string[] {
  const edit = editTo(text);
  return edit ? inDoubt(edit) : [];
}

/** Takes a valid, edited task. Returns its text with the questions' versions, and the new list of earlier tasks. */
export function replaceVersion(text: string, reworded?: ReadonlySet<string>) {
  const edit = editTo(text);
  if (!edit) return { text, earlier: earlier.peek(), hasNewQuestion: false };

  const versioned = { ...edit, after: withVersions(edit, reworded) };
  const hasNewQuestion = replacesQuestion(versioned);
  const isKept = hasNewQuestion || removesQuestion(versioned) || replacesRun(versioned);
  return {
    text: isSameJson(versioned.after, edit.after) ? text : JSON.stringify(versioned.after),
    earlier: isKept ? [...(earlier.peek() ?? []), textBeforeEdit(edit.after.id)!] : earlier.peek(),
    hasNewQuestion,
  };
}

export interface EarlierQuestion {
  question: StoredQuestion;
  /** The task whose key grades this version, and its position among the earlier tasks. */
  text: string;
  position: number;
}

/** The replaced versions of a task's questions, newest first. As in the grader, the last text with a version counts. */
export function earlierQuestions(task: string): EarlierQuestion[] {
  const { asks = [] } = fileIn(ownTasks.value.find(({ id }) => id === task)?.text ?? '{}');
  const seen = [...asks];
  const found: EarlierQuestion[] = [];

  for (const { file, text, position } of earlierVersions(task)) {
    for (const question of file.asks!) {
      const versions = seen.filter(({ id }) => id === question.id);
      if (versions.length === 0 || versions.some(({ version }) => version === question.version)) continue;
      seen.push(question);
      found.push({ question, text, position });
    }
  }
  return found;
}

let corrections = Promise.resolve();

/** Corrects an earlier question's key. Calls run one at a time, because each rewrites all of a task's keys. */
export function correctEarlierKey(
  { question, position }: EarlierQuestion,
  change: Partial<AnswerKey>,
): Promise<void> {
  corrections = corrections.then(async () => {
    const text = earlier.peek()?.[position];
    const keys = text && (await keysOf(text));
    if (!keys) return;

    const asks = keys.asks.map((key) => (key.id === question.id ? { ...key, ...change } : key));
    const corrected = await examine({ ask: 'seal', exercise: text, keys: { ...keys, asks }, salt: '' });
    if (corrected !== null) replaceEarlier(text, corrected);
  });
  return corrections;
}

function replaceEarlier(text: string, changed: string): void {
  if (text !== changed) editForm({ earlier: earlier.peek()?.map((one) => (one === text ? changed : one)) });
}

/** Seals the earlier tasks' keys with this salt. If a task's old salt is missing, its answers get no total. */
export async function sealEarlier(secret: string): Promise<string[]> {
  const all: string[] = [];
  for (const text of earlier.peek() ?? []) {
    const sealed = isBlank(secret) ? text : ((await resealed(text, secret)) ?? text);
    all.push(sealed);
    if (!isBlank(secret)) noteStorable([sealed]);

    // As in `sealOne`, the form takes the new text if secrets must not be stored, or if the old keys had a salt.
    if (isFilesOnly.peek() || (await keysOf(text, [])) === null) replaceEarlier(text, sealed);
  }
  return all;
}
