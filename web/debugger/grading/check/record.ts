/** What earlier checks have found out about a program. The page keeps it in memory, and the command line in its cache. */
import type { CheckStage, ProblemReport } from '../../core/pkg/raft_debugger.js';
import type { SharedProgram } from '../../../src/share/shared-program';
import { keyOfProblem } from './problem';

/** A failed milestone, test or schedule that no check has seen pass since. */
export interface KnownFailure {
  /** The ID of the stage that has failed. */
  stage: string;
  /** Tells it from the other failures, such as "the test crash-2". */
  title: string;
  message: string;
  /** From `keyOfProblem`, or empty if the error is not known. */
  key: string;
  /** A hash of the code that has failed. */
  code: string;
  /** For one of the CS 3700 tests. */
  seed?: number | undefined;
  /** A run in real time has none. */
  replay?: SharedProgram | undefined;
}

export interface CheckRecord {
  /** A hash of the code that is checked now. The two counts are about that code. */
  code: string;
  /** How many schedules of the search it has survived. */
  schedules: number;
  /** How often it has passed all of the CS 3700 tests. */
  rounds: number;
  /** The newest first. */
  failures: KnownFailure[];
}

/** After an edit, only the failures remain. */
export function recordFor(code: string, earlier?: CheckRecord): CheckRecord {
  if (earlier?.code === code) return earlier;
  return { code, schedules: 0, rounds: 0, failures: earlier?.failures ?? [] };
}

export const titleOfTest = (name: string): string => `the test ${name}`;
export const titleOfBug = (name: string): string => `the bug “${name}”`;

/** The failure in a saved run, whose file also has its report. */
export function failureIn(replay: SharedProgram, stage: CheckStage, problem: ProblemReport): KnownFailure {
  const { name = '', code = '' } = replay.test ?? {};
  const title = stage.id === 'tests' ? titleOfTest(name) : stage.title;
  return {
    stage: stage.id,
    title,
    message: problem.text,
    key: keyOfProblem(problem),
    code,
    seed: replay.seed,
    replay,
  };
}
