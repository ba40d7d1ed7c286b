/** Judges submissions of code on the page. The judge runs here, and each program in a sandbox of its own. */
import { loadPlaygroundCoreOnPage } from '../../src/engine/core/on-page';
import { loadCoreOnPage } from '../core/on-page';
import { firstFailure, type FirstFailure } from './first-failure';
import type { Result } from '../../src/grading/results';
import type { FailedRun } from '../grading/failed-run';
import type { Program } from '../../src/files/program';
import { Sandbox } from '../runtimes/sandbox/sandbox';
import { bundledTests, loadTests } from '../../src/state/controls/grader';
import { bundledScenarios } from '../../src/state/run/scenarios';
import { judgeCode } from '../grading/judge-code';
import { CrashRetryQueue } from '../../src/teach/submissions/judges';

const turns = new CrashRetryQueue();

export async function judgeOnPage(
  text: string,
  { salt, own, cancel }: { salt: string; own: readonly string[]; cancel: AbortSignal },
): Promise<Omit<Result, 'file'>> {
  await Promise.all([loadCoreOnPage(), loadPlaygroundCoreOnPage(), loadTests(bundledScenarios)]);
  return turns.judge(async () => {
    let sandbox: Sandbox | undefined;
    const failed: Pick<Result, 'failedRun'> = {};
    const startSandbox = (): Sandbox => {
      cancel.throwIfAborted();
      cancel.addEventListener('abort', () => sandbox?.close());
      return (sandbox = new Sandbox());
    };
    const result = await judgeCode(text, {
      salt,
      own,
      cs3700Tests: bundledTests.peek(),
      startSandbox,
      onFailure: (run) => (failed.failedRun = run),
    });
    return { result: { ...result, ...failed }, hasCrashed: sandbox?.hasCrashed ?? false };
  });
}

const failures = new WeakMap<FailedRun, FirstFailure>();

/** Runs a failed program again. Null if that shows no failure, or the sandbox stops the program. */
export async function failureOnPage(
  program: Program,
  run: FailedRun,
  reason: string,
  cancel: AbortSignal,
): Promise<FirstFailure | null> {
  const known = failures.get(run);
  if (known) return known;
  const sandbox = new Sandbox();
  cancel.addEventListener('abort', () => sandbox.close());
  const failure = await firstFailure(sandbox, program, run, reason).catch(() => null);
  sandbox.close();
  if (failure && !cancel.aborted) failures.set(run, failure);
  return failure;
}
