/** What grading a class needs from a kind of project. */
import { createHash } from 'node:crypto';
import type { Result } from '../../../src/grading/results';
import type { TreeFile } from './tree';

export type ProjectOutcome = Pick<Result, 'verdict' | 'reason' | 'replay' | 'details' | 'ran' | 'untested'>;

export interface Prepared {
  /** The same for two submissions with the same code. */
  hash: string;
  /** The student's files that run. */
  ran: string[];
  /** Why a failure might not be the student's fault. A failed test then gets no verdict. */
  doubt?: string | undefined;
  /** Other versions and archives that leave no such doubt. */
  untested?: string[];
  /** An outcome for each test. */
  run(tests: readonly string[]): Promise<ProjectOutcome[]>;
}

export interface ProjectGrader {
  /** The names that the points file may use. */
  tests: readonly string[];
  /** Stands for the tests' content and their seeds. */
  hash: string;
  /** How many submissions may be graded at once. */
  jobs: number;
  /** Throws with the reason if the files hold nothing to grade. */
  prepare(files: ReadonlyMap<string, TreeFile>): Promise<Prepared>;
  close?(): void;
}

export const hashOf = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 32);
