/**
 * Judges a submission of code by running it again, on the page and on the command line. The core must be loaded.
 *
 * The grader tries a new sandbox once if one run takes 2 minutes, or a whole submission 10 minutes.
 *
 * Code gets `not-allowed` if it fails while trying to access other files, modules or the network, and `tampered`
 * if it modifies the sandbox so that its run can't be reproduced. Code that release 1.0.0 saved does not record
 * its step's version, so it gets `unsolved` where a newer file gets `other-version`.
 */
import { hidden_seed } from '../../src/engine/pkg/raft_playground.js';
import {
  CodeJudge,
  ProjectJudge,
  type CodeJudgement,
  type TestJudgement,
} from '../core/pkg/raft_debugger.js';
import { ownSeed } from '../../src/files/test-file';
import type { Program } from '../../src/files/program';
import type { Runner } from '../runtimes/service';
import { readCodeSubmission } from '../../src/share/shared-program';
import { startWatchdog } from '../../src/workers/watchdog';
import { BLANK, type Result } from '../../src/grading/results';
import type { FailedRun } from './failed-run';
import { readStepFile, STEPS, stepVersionOf, type CodingStep } from '../../src/grading/steps';

/** Where one program runs, and no other. A call fails once it is closed. */
export interface JudgeSandbox extends Pick<Runner, 'transcribe'> {
  close(why?: string): void;
}

export interface JudgeOptions {
  /** The assignment's salt, which decides the hidden schedules. */
  salt: string;
  /** The texts of the teacher's own files. Those of steps count. */
  own: readonly string[];
  cs3700Tests: readonly { name: string; text: string }[];
  /** Makes a new place for a program. Throws if there is no safe one. */
  startSandbox(): JudgeSandbox;
  onFailure?(run: FailedRun): void;
}

/** Work is counted in steps. This only ends a program whose single steps take very long, in real ms for a submission. */
const JUDGE_TIME_LIMIT = 600_000;

const MAX_ATTEMPTS = 2;

/** The only reason to close a sandbox that is counted, and so does not depend on the computer. */
export class TooMuchOutput extends Error {
  constructor() {
    super('it produces too much output: more than 80 MB in one run');
  }
}

export async function judgeCode(text: string, options: JudgeOptions): Promise<Omit<Result, 'file'>> {
  const submission = readCodeSubmission(text);
  if ('place' in submission)
    return { ...BLANK, verdict: 'unreadable', reason: `${submission.place}: ${submission.message}` };
  const known = { ...BLANK, exercise: submission.step, studentName: submission.studentName };
  const steps = [...options.own.map(readStepFile).filter((one) => 'id' in one), ...STEPS];
  const step = steps.find(({ id }) => id === submission.step);
  if (!step)
    return {
      ...known,
      verdict: 'unknown-exercise',
      reason: 'its step is not bundled, and its file was not given',
    };

  try {
    const outcome = await judgementOf({ main: submission.main, files: submission.files }, step, options);
    const met = outcome.verdict === 'solved';

    // Code that passes the changed step has lost nothing by the change.
    const isOutdated = submission.version !== undefined && submission.version !== stepVersionOf(step).version;
    if (isOutdated && !met) {
      return {
        ...known,
        verdict: 'other-version',
        reason: 'it was written for other checks, faults or schedules',
      };
    }
    return { ...known, ...outcome, score: Number(met), parts: [{ says: step.title, met }] };
  } catch (failure) {
    return { ...known, verdict: 'unjudged', reason: (failure as Error).message };
  }
}

function judgeFor(step: CodingStep, options: JudgeOptions): CodeJudge {
  const hiddenSeed = hidden_seed({ salt: options.salt, id: step.id }) % 2 ** 31;
  const tests = (step.courseTests ? options.cs3700Tests : []).map(({ name, text }) => ({
    name,
    text,
    seed: ownSeed(text),
  }));
  const { checks, faults, schedules, aim } = step;
  return new CodeJudge({ checks, faults, schedules, hiddenSeed, tests, ...(aim && { aim }) });
}

/** Throws if the program could not be run to the end. */
async function judgementOf(
  program: Program,
  step: CodingStep,
  options: JudgeOptions,
): Promise<CodeJudgement> {
  const judge = judgeFor(step, options);
  let last = undefined as FailedRun | undefined;
  let finished = 0;

  try {
    // A second attempt continues with the run that was interrupted.
    await inSandbox(program, options, async (sandbox) => {
      for (let job = judge.job(); job; job = judge.job()) {
        last = { step, job, isInCheck: finished < step.schedules };
        judge.take(await sandbox.transcribe(program, job));
        finished += 1;
      }
    });

    const judgement = judge.judgement();
    if (last && !['solved', 'tampered'].includes(judgement.verdict)) options.onFailure?.(last);
    return judgement;
  } catch (failure) {
    if (!(failure instanceof TooMuchOutput)) throw failure;
    return { verdict: 'too-much-work', reason: failure.message };
  } finally {
    judge.free();
  }
}

/** Grades a whole program on each of the tests. Those that its sandbox does not finish get no verdict. */
export async function judgeTests(
  program: Program,
  options: Pick<JudgeOptions, 'cs3700Tests' | 'startSandbox'>,
): Promise<TestJudgement[]> {
  const tests = options.cs3700Tests.map(({ name, text }) => ({ name, text, seed: ownSeed(text) }));
  const judges = tests.map((test) => new ProjectJudge(test));
  let reason = '';

  try {
    await inSandbox(program, options, async (sandbox) => {
      for (const judge of judges) {
        for (let job = judge.job(); job; job = judge.job())
          judge.take(await sandbox.transcribe(program, job));
      }
    });
  } catch (failure) {
    reason = (failure as Error).message;
  }

  return judges.map((judge, nth) => {
    const judgement = judge.judgement();
    judge.free();
    return judgement ?? { verdict: 'unjudged', reason, seed: tests[nth]!.seed };
  });
}

/** Tries again if the sandbox times out or dies: a busy computer does that to correct programs too. */
async function inSandbox(
  program: Program,
  options: Pick<JudgeOptions, 'startSandbox'>,
  work: (sandbox: JudgeSandbox) => Promise<void>,
): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    const sandbox = options.startSandbox();
    const stopWatchdog = startWatchdog(JUDGE_TIME_LIMIT, () =>
      sandbox.close(`it took more than ${JUDGE_TIME_LIMIT / 1000} s`),
    );
    let hasStarted = false;

    try {
      // This only loads the interpreter.
      await sandbox.transcribe(program, null);
      hasStarted = true;
      await work(sandbox);
      return;
    } catch (failure) {
      const { message } = failure as Error;
      if (failure instanceof TooMuchOutput) throw failure;
      if (attempt < MAX_ATTEMPTS) continue;
      if (!hasStarted) throw failure;

      const doubt = 'A second try did not finish either. The cause may be the program or a busy computer';
      throw new Error(`${message.replace(/\.$/, '')}. ${doubt}`, { cause: failure });
    } finally {
      stopWatchdog();
      sandbox.close();
    }
  }
}
