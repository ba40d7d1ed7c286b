/** Writes the current exercise's submission, and has the core judge it. */
import type { AttemptProgress, Judgement } from '../../engine/protocol/exercise-protocol';
import { actions, frame } from '../../state/run/run';
import { playOutViolation } from './after-violation';
import { migrate } from '../answers/migrate';
import { judgeAnswer, scored } from '../answers/score';
import { storeRunIfBetter } from '../answers/questions';
import { storeChecked } from '../answers/store';
import { exercise, notifyAboutExercise, studentName, type CurrentExercise } from '../state/current';
import { examine } from './examiner';
import { solve } from '../state/progress';
import { timed } from './watch-progress';
import { actsOnRun, isPersonal, kindOf } from './kinds/all';
import { attempted } from './kinds/schedule';
import { allowsPractice, canJudgeLocally, taskOf } from './owner';
import { hasQuestions } from './scenario';
import { solvedMoment } from './solved-moment';
import { isOnStage } from './stage';
import { expectVerdict, meetsGoal, showCheck } from './verdict';

export async function check(at: CurrentExercise): Promise<void> {
  const isWanted = expectVerdict();
  const isPractice = await isPastLimit(at);

  let judged: Judgement | null = null;
  if (!isPractice) {
    const text = await submissionOf(at);
    if (text === null) return;
    judged = await judge(at, text);
  }

  const now = frame.peek()?.now ?? 0;
  const needsAdvice = isPractice || (actsOnRun(at) && judged?.verdict === 'unsolved' && !meetsGoal(judged));
  const explained = needsAdvice ? await explainRun(at) : null;
  if (exercise.peek() !== at || !isWanted()) return;

  let text = explained?.missing?.text;
  if (!isPractice && explained?.deadEnd) text = `${explained.deadEnd} Undo, or start over.`;
  if (isPractice && explained) text ??= 'This run reaches the goal. Now try it within the limit on actions.';

  showCheck(judged, text ? { text, at: now } : null);
}

/** The progress of the run on the stage, with what it still lacks. */
export function explainRun(at: CurrentExercise): Promise<AttemptProgress | null> {
  const { actions: taken, until_ms } = attempted();
  return examine({ ask: 'progress', ...at.of, actions: taken, now_ms: until_ms, explains: true });
}

/** Whether the run on the stage is a practice run, which the judge would reject. */
async function isPastLimit(at: CurrentExercise): Promise<boolean> {
  if (!allowsPractice(at) || !isOnStage.peek()) return false;

  const taken = timed(actions.peek(), frame.peek()?.now ?? 0);
  const refusal = await examine({ ask: 'permit', ...at.of, actions: taken });
  return refusal?.overBudget === true;
}

/** Judges a submission, and keeps it if it is the best so far. Show the result only if `canJudgeLocally`. */
export async function judge(at: CurrentExercise, submission: string): Promise<Judgement | null> {
  const task = taskOf(at);
  const judged = await judgeAnswer(task, submission);
  await migrate(task);

  const answer = scored(task, submission, judged);
  if (answer && hasQuestions(at)) storeRunIfBetter(task, answer);
  else if (answer) storeChecked(task, answer);
  if (judged?.verdict === 'solved' && canJudgeLocally(at)) solve(task);
  return judged;
}

/** The text of the submission file. On failure, shows an error and returns null. */
export async function submissionOf(at: CurrentExercise): Promise<string | null> {
  if (await isPastLimit(at)) {
    notifyAboutExercise(
      'A practice run cannot be submitted. Undo the actions that are past the limit.',
      'bad',
    );
    return null;
  }

  if (actsOnRun(at) && isOnStage.peek()) await playOutViolation(at.of, { endMs: at.budget?.timeMs });
  if (actsOnRun(at) && !isOnStage.peek()) {
    notifyAboutExercise(`Another run is on the stage. Return to the run for “${at.title}” first.`, 'bad');
    return null;
  }

  const named = isPersonal(at) ? {} : { studentName: studentName.peek() };
  const solvedAt = solvedMoment(at);
  const work = { ...kindOf(at).workOf(at), ...(solvedAt !== undefined && { until_ms: solvedAt }) };
  return examine({ ask: 'submission', ...at.of, ...named, ...work });
}
