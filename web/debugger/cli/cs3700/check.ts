/** What `check` does for Python and JavaScript programs of the course. */
import { dirname } from 'node:path';
import type { CheckRecord } from '../../grading/check/record';
import { courseParts, type CourseCheck } from '../../grading/check/course';
import type { Program } from '../../../src/files/program';
import type { Pool } from '../../../src/workers/pool';
import { courseTests } from '../../../cli/course-tests';
import { programAt, readProgram } from '../programs/read-program';
import type { Checker } from '../protocol';
import { ProgramRecord } from '../record/programs';
import { foldersAround, pathOf } from '../../../cli/paths';
import type { Thread } from '../../../cli/threads';
import { rememberCourseFailure } from './show';

export const limit = {
  ms: 300_000,
  why: 'the check was stopped: one run took more than 300 seconds. Look for an infinite loop',
};

function inThreads(program: Program, pool: Pool<Thread>, record: CheckRecord): CourseCheck<Thread> {
  return {
    program,
    pool,
    record,
    variables: {},
    tests: courseTests,
    milestones: (thread, ...args) => thread.call('milestones', args, { limit }),
    test: (thread, ...args) => thread.call('runTest', args, { limit }),
    annotate: (thread, ...args) => thread.call('annotate', args, { limit }),
    trial: (thread, job) => thread.call('trial', [program, job], { limit }),
  };
}

export const COURSE_CHECK: Checker = {
  options: [],
  stateOf: (path) => programAt(path, 'check').then(({ program }) => JSON.stringify(program), String),

  async prepare(path, { pool }, use) {
    const program = await readProgram([path], 'check');
    const folders = foldersAround(path, program.main);
    const main = pathOf(program.main, folders, path);
    const stored = new ProgramRecord(dirname(main), main, JSON.stringify(program));

    return use({
      main,
      stored,
      pathOf: (file) => pathOf(file, folders),
      remember: (replay) => rememberCourseFailure(path, replay),
      parts: courseParts(inThreads(program, pool, stored.record)),
    });
  },
};
