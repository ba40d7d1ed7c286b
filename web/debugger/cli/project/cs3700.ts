/** Grades Python and JavaScript programs with CS 3700's tests, in virtual time and in the sandbox. */
import { posix } from 'node:path';
import type { TestJudgement } from '../../core/pkg/raft_debugger.js';
import { cs3700Tests } from '../../../cli/cs3700-tests';
import { PROGRAM_NAME, quoted } from '../../../cli/shell';
import { MAX_THREADS, startThreads } from '../../../cli/threads';
import { hashOf, type ProjectOutcome, type ProjectGrader } from './grader';
import { submittedProgram, type Submitted } from './program';

export function cs3700Grader(mainNames: readonly string[]): ProjectGrader {
  const pool = startThreads(MAX_THREADS);
  return {
    tests: cs3700Tests.map(({ name }) => name),
    hash: hashOf(cs3700Tests),
    jobs: pool.workers.length,
    close: () => pool.close(),

    async prepare(files) {
      const submitted = await submittedProgram(files, mainNames);
      const { program, ran, doubt } = submitted;

      async function run(names: readonly string[]): Promise<ProjectOutcome[]> {
        const tests = names.map((name) => cs3700Tests.find((test) => test.name === name)!);
        const judgements = await pool.run((thread) => thread.call('judgeTests', [program, tests]));
        return judgements.map((judgement, nth) => outcomeOf(judgement, names[nth]!, submitted));
      }
      return { hash: hashOf(program), ran, doubt, run };
    },
  };
}

function outcomeOf(
  { verdict, reason, seed }: TestJudgement,
  test: string,
  { program, neededFolder }: Submitted,
): ProjectOutcome {
  if (verdict === 'solved') return { verdict, reason };

  const command = `${PROGRAM_NAME} grade ${test} --first ${seed}`;
  const file = quoted(`./${posix.relative(neededFolder ?? '.', program.main)}`);
  if (neededFolder === undefined) return { verdict, reason, replay: `${command} --virtual ${file}` };

  const details = neededFolder === '.' ? [] : [`Run this command in the folder “${neededFolder}”.`];
  // The student may paste this into PowerShell, which drops a bare `--`.
  return { verdict, reason, details, replay: `${command} "--" python3 ${file}` };
}
