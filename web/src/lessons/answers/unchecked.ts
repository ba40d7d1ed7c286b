/** Keeps a solution that the student has not checked, for exercises whose goal only a full check can judge. */
import type { Done } from '../../engine/exercise-protocol';
import { inquire } from '../examiner';
import { solve } from '../progress';
import { judgeAnswer, scored } from './score';
import { answerOf, keepUnchecked } from './store';
import type { Answerable } from './task';

let queue = Promise.resolve();

/** Judges one attempt at a time, so that a press of "Check" never waits behind many. */
export function keepIfSolved(task: Answerable, work: Done): void {
  queue = queue.then(() => judgeAttempt(task, work));
}

export const attemptsJudged = (): Promise<void> => queue;

async function judgeAttempt(task: Answerable, work: Done): Promise<void> {
  if (answerOf(task)?.score === 1) return;

  // The student has asked for nothing, so a refusal is not shown.
  const handIn = await inquire({ ask: 'hand_in', ...task, ...work });
  if (handIn === null || 'refused' in handIn) return;

  const answer = scored(task, handIn.answer, await judgeAnswer(task, handIn.answer));
  if (answer?.score !== 1) return;

  keepUnchecked(task, answer);
  solve(task);
}
