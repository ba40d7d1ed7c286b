/**
 * Chooses the answers to a task's other versions that go into the submission. The grader combines a task's files for
 * each question, and grades every answer by the version that the student saw.
 */
import { earlierAnswers } from './edited';
import { givenIn, questionIdsOf, withOnlyGiven } from './questions';
import { answerOf, outdatedAnswerOf, type Answer } from './store';
import type { Answerable } from './task';

const answeredIn = (file: string | undefined): string[] =>
  Object.entries(givenIn(file)).flatMap(([id, text]) => (text.trim() === '' ? [] : id));

/**
 * The outdated answer comes first, if there is one. All files together, with the present answer, have only the latest
 * answer to each question: of two, the grader would count the worse.
 */
export function earlierFilesOf(task: Answerable): Answer[] {
  const outdated = outdatedAnswerOf(task);
  if (questionIdsOf(task).length === 0) return outdated ? [outdated] : [];

  const all = [outdated ?? [], earlierAnswers(task)].flat();
  const answered = new Set(answeredIn(answerOf(task)?.text));
  const files: Answer[] = [];

  for (const answer of all.toSorted((one, other) => (other.at ?? 0) - (one.at ?? 0))) {
    const ids = answeredIn(answer.text).filter((id) => !answered.has(id));
    for (const id of ids) answered.add(id);

    const file = { ...answer, text: withOnlyGiven(answer.text, ids) };
    if (answer === outdated) files.unshift(file);
    else if (ids.length > 0) files.push(file);
  }
  return files;
}

/** Whether the submission has earlier work for something that the task now asks anew. */
export function hasVoidedWork(task: Answerable): boolean {
  const ids = questionIdsOf(task);
  const hasQuestion = ({ text }: Answer): boolean => answeredIn(text).some((id) => ids.includes(id));
  return outdatedAnswerOf(task) !== null || earlierFilesOf(task).some(hasQuestion);
}
