/** The student acts on a run until its goal is met, or answers a teacher's questions about it. */
import type { OpenExercise } from '../../../engine/protocol/exercise-protocol';
import { actions, frame } from '../../../state/run/run';
import { timed } from '../watch-progress';
import { startOf } from '../scenario';
import type { ExerciseKind } from './kind';

/** The actions up to the moment on the stage, or up to `earliest` if that is later. */
export function attempted(earliest = 0) {
  const now = Math.max(frame.peek()?.now ?? 0, earliest);
  return { actions: timed(actions.peek(), now), until_ms: now / 1000 };
}

const hasGoal = ({ goal }: OpenExercise): boolean => goal.length > 0;

export const SCHEDULE: ExerciseKind = {
  actsOnRun: hasGoal,
  draftOf: (_, taken) => ({ actions: timed(taken, Infinity), blank: taken.length === 0 }),
  hasBegun: (_, isOnStage) => actions.peek().length > 0 || !isOnStage,
  opensAtMs: (of) => (of.questions && !hasGoal(of) ? (of.startMs ?? 0) : undefined),
  workOf: (of) => (hasGoal(of) ? attempted(startOf(of)) : { answers: [] }),
};
