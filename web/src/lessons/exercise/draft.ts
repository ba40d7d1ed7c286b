/** Shows a stored draft in the open exercise, and builds a draft from the student's work on the screen. */
import { signal } from '@preact/signals';
import { storedDraft, workIn, type ExerciseDraft } from '../answers/exercise-draft';
import { pendingName } from '../answers/people';
import { exercise, lesson, type CurrentExercise } from '../state/current';
import { kindOf, KINDS } from './kinds/all';
import { awaitsName, taskOf } from './owner';
import { isOnStage, positionOf } from './stage';
import { advice, goalProgress, judgement } from './verdict';

export const hintsShown = signal(0);

/** For each exercise: the work in its stored draft when this tab last read or wrote that. */
export const seenWork = new WeakMap<CurrentExercise, string>();

/** Whether another tab, or a dropped submission, has changed the draft. */
export function isDraftStale(at: CurrentExercise): boolean {
  if (at.back) return false;
  const stored = storedDraft(taskOf(at));

  // If the browser's data was cleared, keep the work on the screen. A prediction is the exception: its draft is removed
  // when another tab reveals the run while the storage is full.
  if (stored === null && at.kind !== 'predict') return false;
  return workIn(stored) !== (seenWork.get(at) ?? '');
}

export function showDraft(at: CurrentExercise, draft: ExerciseDraft): void {
  // The other kinds still hold the work on an earlier exercise.
  for (const kind of Object.values(KINDS)) kind.showDraft?.(at, kind === kindOf(at) ? draft : {});
  hintsShown.value = draft.hints ?? 0;

  pendingName.value = null;
  goalProgress.value = null;
  judgement.value = null;
  advice.value = null;
  lesson.value = null;
  exercise.value = at;
}

/** Everything that is needed to open the exercise again as it is. */
export function currentDraft(at: CurrentExercise): ExerciseDraft {
  const position = positionOf(at);
  const work = kindOf(at).draftOf(at, position?.actions ?? []);

  return {
    until_ms: (position?.to ?? 0) / 1000,
    hints: hintsShown.value,
    ...work,
    blank: work.blank ?? !hasBegun(at),
  };
}

/** Whether starting over would lose work. */
export const hasBegun = (at: CurrentExercise): boolean =>
  !awaitsName(at) && kindOf(at).hasBegun(at, isOnStage.peek());
