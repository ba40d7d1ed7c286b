/** Keeps a solution that the student has not checked, for exercises whose goal only a full check can judge. */
import type { Done, Judgement } from '../../engine/protocol/exercise-protocol';
import { inquire } from '../exercise/examiner';
import { solve } from '../state/progress';
import { judgeAnswer, scored } from './score';
import { answerOf, storeUnchecked } from './store';
import type { Answerable } from './task';

let queue: Promise<unknown> = Promise.resolve();

/**
 * Judges one attempt at a time, so that a press of "Check" never waits behind many. Returns the verdict of a solution.
 * Once a solution is stored, an attempt is judged only if `wantsVerdict` still holds when its turn comes.
 */
export function storeIfSolved(
  task: Answerable,
  work: Done,
  wantsVerdict: () => boolean,
): Promise<Judgement | null> {
  const isNeeded = () => answerOf(task)?.score !== 1 || wantsVerdict();
  const judged = queue.then(() => (isNeeded() ? judgeAttempt(task, work) : null));
  queue = judged;
  return judged;
}

export const attemptsJudged = (): Promise<unknown> => queue;

async function judgeAttempt(task: Answerable, work: Done): Promise<Judgement | null> {
  // The student has asked for nothing, so a refusal is not shown.
  const submission = await inquire({ ask: 'submission', ...task, ...work });
  if (submission === null || 'refused' in submission) return null;

  const judged = await judgeAnswer(task, submission.answer);
  const answer = scored(task, submission.answer, judged);
  if (answer?.score !== 1) return null;

  storeUnchecked(task, answer);
  solve(task);
  return judged;
}
