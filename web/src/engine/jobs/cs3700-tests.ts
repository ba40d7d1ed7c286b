import { cs3700_scenario, grade_test, type GradeReport } from '../pkg/raft_playground.js';

export type { GradeReport };

/**
 * The settings of the replicas in a test: tuned for the CS 3700 tests, the usual ones, or
 * those of a scenario (its text).
 */
export type Profile = 'course' | 'default' | (string & {});

/**
 * Runs a test file of CS 3700 (its text) to its end and judges it. Throws a BadInput. `loadWasm` must
 * have returned an instance before.
 */
export const gradeTest = (text: string, seed: number, profile: Profile = 'course'): GradeReport =>
  grade_test(text, seed, profile);

/** The run that `gradeTest` judges, as the text of a scenario for the stage. Throws a BadInput. */
export const cs3700Scenario = (text: string, seed: number, profile: Profile = 'course'): string =>
  cs3700_scenario(text, seed, profile);
