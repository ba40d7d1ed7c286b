/** Judges hand-ins of code on the page. The judge runs here, and each program in a sandbox of its own. */
import { fetchCompiled, firstOfCore, restOfCore } from '../engine/core-address';
import type { Result } from '../engine/results';
import { loadWasm } from '../engine/wasm';
import { Sandbox } from '../guests/sandbox';
import { bundledTests, loadTests } from '../state/grader';
import { bundledScenarios } from '../state/scenarios';
import { judgeCode } from '../steps/judge';

let ready: Promise<unknown> | undefined;

async function prepare(): Promise<void> {
  const [first, rest] = await Promise.all([
    fetchCompiled(firstOfCore()),
    fetchCompiled(restOfCore()),
    loadTests(bundledScenarios),
  ]);
  await loadWasm({ first, rest: () => rest });
}

export async function judgeOnPage(
  text: string,
  own: readonly string[],
  cancel: AbortSignal,
): Promise<Omit<Result, 'file'>> {
  await (ready ??= prepare()).catch((failure: unknown) => {
    ready = undefined;
    throw failure;
  });
  const enclose = (): Sandbox => {
    cancel.throwIfAborted();
    const sandbox = new Sandbox();
    cancel.addEventListener('abort', () => sandbox.close());
    return sandbox;
  };
  return judgeCode(text, { own, courseTests: bundledTests.peek(), enclose });
}
