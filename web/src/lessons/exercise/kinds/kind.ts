/** What differs between the kinds of exercise. `exercise-work.tsx` has each kind's controls. */
import type { ReadonlySignal } from '@preact/signals';
import type { Done, OpenExercise } from '../../../engine/protocol/exercise-protocol';
import type { Stamped } from '../../../engine/protocol/protocol';
import type { ExerciseDraft } from '../../answers/exercise-draft';
import type { CurrentExercise } from '../../state/current';
import type { Scenario } from '../scenario';

export interface ExerciseKind {
  /** Whether each student gets a different run. */
  isPersonal?: true;
  /** Whether the run on the stage is only an example of those that are judged. */
  isJudgedOnOtherRuns?: true;
  /** Whether the run's end shows the result, so that the card needs no Check. */
  isCheckedByRun?: true;
  /** Whether the scenario would give the answer away. */
  hasSecretScenario?: true;
  /** Whether the student solves it by acting on the run. */
  actsOnRun?(of: OpenExercise): boolean;

  /** Shows a draft's work in the card. Without such work, it resets the kind's signals. */
  showDraft?(of: OpenExercise, draft: ExerciseDraft): void;
  /** The work in the card, with the actions taken on the run. */
  draftOf(at: CurrentExercise, taken: readonly Stamped[]): ExerciseDraft;
  /** Whether starting over would lose work. */
  hasBegun(of: OpenExercise, isOnStage: boolean): boolean;

  /** The fields that the student's work replaces in the scenario on the stage. */
  onStage?(of: OpenExercise): Scenario;
  /** Where a draft's run opens, if that is not where the student left it. */
  opensAtMs?(of: OpenExercise, draft: ExerciseDraft): number | undefined;

  /** The student's work so far, as a submission has it. */
  workOf(of: OpenExercise): Done;
  /** Work that is judged after every edit. */
  edited?: ReadonlySignal<unknown>;
}
