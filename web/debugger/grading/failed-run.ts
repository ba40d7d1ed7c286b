import type { TrialJob } from '../core/pkg/raft_debugger.js';
import type { CodingStep } from '../../src/grading/steps';

/** The run in which the judge failed a program. */
export interface FailedRun {
  step: CodingStep;
  job: TrialJob;
  /** Whether it is one of the schedules that the student's own Check runs. */
  isInCheck: boolean;
}

declare module '../../src/grading/results' {
  interface Result {
    /** Only the page keeps it, to find the failing line of a submission of code. */
    failedRun?: FailedRun;
  }
}
