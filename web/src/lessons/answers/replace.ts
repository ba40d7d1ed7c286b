/** Puts the answer that a student has chosen into the submission, and asks first if that could cost points. */
import { signal } from '@preact/signals';
import { objectIn } from '../../state/browser/saved-work';
import { readOnly } from '../../state/read-only';
import { answerOf, isWorse, replaceAnswer, type Answer } from './store';
import { answerKey, hidesRule, type Task } from './task';

interface Question {
  /** The task's `answerKey`. */
  key: string;
  text: string;
  reply(replaces: boolean): void;
}

const state = {
  /** `SubmittedAnswer` shows it. */
  replaceQuestion: signal<Question | null>(null),
};

export const { replaceQuestion } = readOnly(state);

/** Resolves with whether the answer is now in the submission. */
export async function chooseAnswer(task: Task, answer: Answer): Promise<boolean> {
  replaceQuestion.peek()?.reply(false);

  const risk = riskOf(task, answer);
  if (risk !== null && !(await confirm(task, risk))) return false;

  replaceAnswer(task, answer);
  return true;
}

/** Whether two complete answers to a bug hunt disagree. Only the teacher can tell which is better. */
export function namesOtherRule(task: Task, answer: Answer): boolean {
  const before = answerOf(task);
  if (!hidesRule(task) || before?.score !== 1 || answer.score !== 1) return false;
  return objectIn(before.text)['rule'] !== objectIn(answer.text)['rule'];
}

function riskOf(task: Task, answer: Answer): string | null {
  if (namesOtherRule(task, answer))
    return 'Your submission names a different rule. Replace it with this answer?';
  if (!isWorse(task, answer)) return null;

  if (task.kind === 'code') return 'Your latest code has not passed Check. Replace the code that did?';
  return 'The answer in your submission meets more of the goal than this one. Replace it anyway?';
}

function confirm(task: Task, text: string): Promise<boolean> {
  return new Promise((resolve) => {
    const reply = (replaces: boolean): void => {
      state.replaceQuestion.value = null;
      resolve(replaces);
    };
    state.replaceQuestion.value = { key: answerKey(task), text, reply };
  });
}
