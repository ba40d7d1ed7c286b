/** One descriptor for each kind of exercise. */
import type { OpenExercise } from '../../../engine/protocol/exercise-protocol';
import { BUG } from './bug';
import type { ExerciseKind } from './kind';
import { PREDICT } from './predict';
import { SCHEDULE } from './schedule';
import { SHRINK } from './shrink';
import { TUNE } from './tune';

export const KINDS: Record<OpenExercise['kind'], ExerciseKind> = {
  schedule: SCHEDULE,
  bug: BUG,
  predict: PREDICT,
  tune: TUNE,
  shrink: SHRINK,
};

export const kindOf = ({ kind }: OpenExercise): ExerciseKind => KINDS[kind];

export const isPersonal = (of: OpenExercise): boolean => kindOf(of).isPersonal ?? false;

export const actsOnRun = (of: OpenExercise): boolean => kindOf(of).actsOnRun?.(of) ?? false;
