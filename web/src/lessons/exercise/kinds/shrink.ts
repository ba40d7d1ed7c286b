/** The student removes actions from a long run, until every remaining one is needed. */
import type { OpenExercise, TimedAction } from '../../../engine/protocol/exercise-protocol';
import { isSameJson } from '../../answers/same-json';
import { fixedActionsOf, scriptOf } from '../scenario';
import { remainingActions, showWork } from '../student-work';
import type { ExerciseKind } from './kind';

/** Which actions of a script are left. They keep their order. */
function remainingIn(script: readonly TimedAction[], left: readonly TimedAction[]): boolean[] {
  let next = 0;
  return script.map((action) => {
    const remains = isSameJson(action, left[next]);
    if (remains) next += 1;
    return remains;
  });
}

export const remainingOf = (of: OpenExercise): TimedAction[] =>
  scriptOf(of).filter((_, nth) => remainingActions.value[nth]);

export const SHRINK: ExerciseKind = {
  showDraft(of, draft) {
    showWork({ left: remainingIn(scriptOf(of), draft.actions ?? scriptOf(of)) });
  },

  draftOf: (at) => ({ actions: remainingOf(at) }),
  hasBegun: () => remainingActions.peek().includes(false),

  onStage(of) {
    // As for the judge, fixed actions come last among those of their moment.
    const script = [...remainingOf(of), ...fixedActionsOf(of)];
    return { actions: script.sort((one, other) => one.at_ms - other.at_ms) };
  },

  workOf: (of) => ({ actions: remainingOf(of) }),
  edited: remainingActions,
};
