/** What `check` does for Python and JavaScript programs of CS 3700. */
import { dirname } from 'node:path';
import type { CheckRecord } from '../../grading/check/record';
import { cs3700Parts, type Cs3700Check } from '../../grading/check/cs3700';
import type { Program } from '../../../src/files/program';
import type { Pool } from '../../../src/workers/pool';
import { cs3700Tests } from '../../../cli/cs3700-tests';
import { programAt, readProgram } from '../programs/read-program';
import type { Checker } from '../protocol';
import { ProgramRecord } from '../record/programs';
import { foldersAround, pathOf } from '../../../cli/paths';
import type { Thread } from '../../../cli/threads';
import { rememberCs3700Failure } from './show';

export const limit = {
  ms: 300_000,
  why: 'the check was stopped: one run took more than 300 seconds. Look for an infinite loop',
};

function inThreads(program: Program, pool: Pool<Thread>, record: CheckRecord): Cs3700Check<Thread> {
  return {
    program,
    pool,
    record,
    variables: {},
    tests: cs3700Tests,
    milestones: (thread, ...args) => thread.call('milestones', args, { limit }),
    test: (thread, ...args) => thread.call('runTest', args, { limit }),
    annotate: (thread, ...args) => thread.call('annotate', args, { limit }),
    trial: (thread, job) => thread.call('trial', [program, job], { limit }),
  };
}

export const CS3700_CHECK: Checker = {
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
      remember: (replay) => rememberCs3700Failure(path, replay),
      parts: cs3700Parts(inThreads(program, pool, stored.record)),
    });
  },
};
