/** What can be read from an exercise's own file, whatever the student has done. */
import type { OpenExercise, TimedAction, Tuned } from '../../engine/protocol/exercise-protocol';

/** Whether it has a teacher's own questions, whose answers go into the submission as they are typed. */
export const hasQuestions = ({ questions }: OpenExercise): boolean => Boolean(questions?.list.length);

/** The moment at which the student takes over, in µs. */
export const startOf = ({ startMs = 0 }: OpenExercise): number => Math.round(startMs * 1000);

export interface Scenario {
  replicas?: number;
  actions?: TimedAction[];
  raft?: Tuned;
  [key: string]: unknown;
}

export const scenarioOf = ({ scenario }: OpenExercise): Scenario => JSON.parse(scenario) as Scenario;

export const scriptOf = (of: OpenExercise): TimedAction[] =>
  (scenarioOf(of).actions ?? []).filter((_, nth) => !of.fixedActions?.includes(nth));

/** The actions of a run to shrink that the student cannot remove. `scriptOf` leaves them out. */
export const fixedActionsOf = (of: OpenExercise): TimedAction[] =>
  (scenarioOf(of).actions ?? []).filter((_, nth) => of.fixedActions?.includes(nth));
