/** The current exercise's modules, for tests that load them anew. */
export * from '../../src/lessons/exercise/check';
export * from '../../src/lessons/exercise/draft';
export * from '../../src/lessons/exercise/guard';
export * from '../../src/lessons/exercise/kinds/all';
export * from '../../src/lessons/exercise/kinds/bug';
export * from '../../src/lessons/exercise/kinds/predict';
export * from '../../src/lessons/exercise/kinds/schedule';
export * from '../../src/lessons/exercise/kinds/shrink';
export * from '../../src/lessons/exercise/kinds/tune';
export * from '../../src/lessons/exercise/open';
export * from '../../src/lessons/exercise/owner';
export * from '../../src/lessons/exercise/scenario';
export * from '../../src/lessons/exercise/stage';
export * from '../../src/lessons/exercise/student-work';
export * from '../../src/lessons/exercise/verdict';
export * from '../../src/lessons/exercise/watch';
export { leaveExercise } from '../../src/lessons/state/current';
