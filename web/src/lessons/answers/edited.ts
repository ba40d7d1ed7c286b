/**
 * Carries a student's answers over when the teacher edits a task.
 *
 * Each version of a task has its own record in the browser's storage, so the new version starts without an answer.
 * The core grades each earlier answer against the new version. If it accepts the answer, the new record gets a copy.
 * If not, the answer is stored as outdated. The old records stay, because the student may open the old link again.
 */
import { idsOfTasks, nameOf } from '../../share/assignment';
import { digest } from '../../share/digest';
import { currentAssignment } from '../../site/assignment';
import { generatedSetOf } from '../../share/generated-set';
import { objectIn, readWork, workKeys, writeWork } from '../../state/browser/saved-work';
import type { LearnerKey } from '../../state/browser/stored-keys';
import { solve } from '../state/progress';
import { assignmentOf, keyOfOwner } from './owner';
import { judgeAnswer, scored } from './score';
import { questionIdsOf, storeGiven, withGivenFrom, withLatestGiven, type Typed } from './questions';
import { answerIn, answerOf, nameIn, recordOf, replaceAnswer, updateRecord, type Answer } from './store';
import { answerKey, answerPrefix, hidesRule, isSameTypedName, needsName, type Answerable } from './task';

const idOf = ({ exercise }: Answerable): string | undefined =>
  exercise.startsWith('{') ? nameOf(exercise)?.id : exercise;

/** Whether a file answers some version of this task. */
export function isAnswerTo(task: Answerable, text: string): boolean {
  const id = String(objectIn(text)['exercise']);
  if (id === idOf(task)) return true;

  // The ID of a generated set of puzzles changes with its size and difficulty. So a set on the same subject counts as
  // an earlier version, unless the assignment still has it as a task of its own.
  const set = generatedSetOf(id);
  const assignment = currentAssignment.peek();
  if (!set || !assignment || idsOfTasks(assignment).includes(id)) return false;
  return set.subject === generatedSetOf(task.exercise)?.subject;
}

/** The higher score wins. With equal scores, the later answer does. */
function isBetter(one: Answer, other: Answer | null): boolean {
  if (other === null) return true;
  if (one.score !== other.score) return one.score > other.score;
  return (one.at ?? 0) > (other.at ?? 0);
}

export function storeOutdated(task: Answerable, answer: Answer): void {
  if (isBetter(answer, recordOf(task).outdated)) updateRecord(task, { outdated: answer });
}

/** Stores a dropped answer to a version that this browser may never have had. A record holds only one outdated answer. */
export function storeEarlierFile({ owner }: Answerable, answer: Answer): void {
  const key = keyOfOwner(owner, `task-answer earlier-${digest(answer.text)} `);
  if (readWork(key) === null) writeWork(key, JSON.stringify({ outdated: answer }));
}

/** Stores a typed answer. It replaces the answer to that question in every version of the task, so only one is left. */
export function answerQuestion(task: Answerable, typed: Typed): void {
  if (!storeGiven(task, typed)) return;

  const latest = answerOf(task)!.text;
  const keys = new Set([answerKey(task), ...Array.from(earlierRecords(task), ({ key }) => key)]);
  for (const key of keys) {
    const record = objectIn(readWork(key));
    for (const field of ['answer', 'outdated']) {
      const answer = answerIn(record[field]);
      if (answer) record[field] = { ...answer, text: withGivenFrom(answer.text, latest, typed.id) };
    }
    writeWork(key as LearnerKey, JSON.stringify(record));
  }
}

/** The answers to the task's other versions, with the keys of their records. */
function* earlierRecords(task: Answerable): Generator<{ earlier: Answer; key: string }> {
  // Outside an assignment, two exercises with one ID may have nothing in common.
  if (assignmentOf(task.owner) === '') return;

  const ownKey = answerKey(task);
  const keys = workKeys().filter((key) => key.startsWith(answerPrefix(task.owner)) && key !== ownKey);
  for (const key of keys) {
    const record = objectIn(readWork(key));
    for (const earlier of [answerIn(record['answer']), answerIn(record['outdated'])]) {
      if (earlier === null || !isAnswerTo(task, earlier.text)) continue;
      if (needsName(task) && !isSameTypedName(nameIn(earlier), task.studentName ?? '')) continue;
      yield { earlier, key };
    }
  }
}

export const earlierAnswers = (task: Answerable): Answer[] =>
  Array.from(earlierRecords(task), ({ earlier }) => earlier);

export async function adoptEarlierAnswers(task: Answerable): Promise<void> {
  for (const { earlier, key } of earlierRecords(task)) await adopt(task, earlier, key);
}

/** Grades one earlier answer against this version of the task. `key` is the key of the record that it comes from. */
async function adopt(task: Answerable, earlier: Answer, key: string): Promise<void> {
  const answerDigest = digest(earlier.text);
  const wasReplayed = (): boolean => recordOf(task).replayed.includes(answerDigest);
  if (wasReplayed()) return;

  const judged = await judgeAnswer(task, earlier.text);
  // Meanwhile, another tab may have done the same, or removed the student.
  if (wasReplayed() || readWork(key) === null) return;

  const before = answerOf(task);
  const replayed = scored(task, earlier.text, judged);
  if (replayed && judged?.exercise === idOf(task)) {
    const answer = { ...earlier, score: replayed.score };
    if (isBetter(answer, before)) replaceAnswer(task, answer);
    if (answer.score === 1 && !hidesRule(task)) solve(task);
  } else {
    storeOutdated(task, earlier);
  }

  // The best run may come from one version, and the latest answer to a question from another.
  const best = answerOf(task);
  if (best && questionIdsOf(task).length > 0) {
    updateRecord(task, { answer: withLatestGiven(best, [...earlierAnswers(task), before ?? best]) });
  }

  // If the core has failed, the next call tries again.
  if (judged !== null) updateRecord(task, { replayed: [...recordOf(task).replayed, answerDigest] });
}
