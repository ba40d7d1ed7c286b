/** Grades Python and JavaScript programs with CS 3700's tests, in virtual time and in the sandbox. */
import { gatherFolder, type Candidate } from '../../runtimes/gather';
import type { Program } from '../../../src/engine/program';
import { programIn } from '../../../src/share/program-files';
import type { TestJudgement } from '../../core/pkg/raft_debugger.js';
import type { BadInput } from '../../../src/engine/protocol';
import { courseTests } from '../../../cli/course-tests';
import { canSandbox, newerNodeAdvice } from '../../../cli/node-version';
import { PROGRAM_NAME, quoted } from '../../../cli/shell';
import { Failure } from '../../../cli/status';
import { MAX_THREADS, startThreads } from '../../../cli/threads';
import { hashOf, type Outcome, type ProjectGrader } from './grader';
import { newBudget, type TreeFile } from './tree';

export function courseGrader(): ProjectGrader {
  if (!canSandbox()) {
    throw new Failure(
      `Node ${process.versions.node} is too old to grade Python and JavaScript safely. (For Go labs, pass --tests.)\n${newerNodeAdvice()}`,
    );
  }

  const pool = startThreads(MAX_THREADS);
  return {
    tests: courseTests.map(({ name }) => name),
    hash: hashOf(courseTests),
    jobs: pool.workers.length,
    close: () => pool.close(),

    async prepare(files) {
      const program = await programOf(files);

      async function run(names: readonly string[]): Promise<Outcome[]> {
        const tests = names.map((name) => courseTests.find((test) => test.name === name)!);
        const judgements = await pool.run((thread) => thread.call('judgeTests', [program, tests]));
        return judgements.map((judgement, nth) => outcomeOf(judgement, names[nth]!, program));
      }
      return { hash: hashOf(program), run };
    },
  };
}

async function programOf(files: ReadonlyMap<string, TreeFile>): Promise<Program> {
  const budget = newBudget();
  const candidates: Candidate[] = [];
  for (const [path, file] of files) {
    const content = await file.read(budget).catch((failure: unknown) => failure as Error);
    candidates.push({ path: `project/${path}`, content });
  }

  const refusal = ({ place, message }: BadInput): Error =>
    new Error(place === 'program' ? `it ${message}` : `${place}: ${message}`);

  const gathered = await gatherFolder(candidates);
  if ('place' in gathered) throw refusal(gathered);

  const program = programIn(gathered.texts, gathered.main);
  if ('place' in program) throw refusal(program);
  return program;
}

function outcomeOf({ verdict, reason, seed }: TestJudgement, test: string, { main }: Program): Outcome {
  if (verdict === 'solved') return { verdict, reason };

  const replay = `${PROGRAM_NAME} grade ${test} --first ${seed} --virtual ${quoted(`./${main}`)}`;
  return { verdict, reason, replay };
}
