/** A goal may hold only for a moment. The run that reached it is still a solution when it plays on. */
import { submittedDraft } from '../answers/exercise-draft';
import { canonicalJson } from '../answers/same-json';
import { answerOf } from '../answers/store';
import type { CurrentExercise } from '../state/current';
import { attempted } from './kinds/schedule';
import { taskOf } from './owner';

/** The time of the stored solution in ms, if the run on the stage has the same actions and has passed that time. */
export function solvedMoment(at: CurrentExercise): number | undefined {
  const task = taskOf(at);
  if (at.kind !== 'schedule' || at.goal.length === 0 || answerOf(task)?.score !== 1) return undefined;

  const { actions, until_ms = Infinity } = submittedDraft(task) ?? {};
  const shown = attempted();
  const isSameRun = canonicalJson(actions ?? []) === canonicalJson(shown.actions);
  return isSameRun && until_ms <= shown.until_ms ? until_ms : undefined;
}
