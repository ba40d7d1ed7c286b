/** Runs the built command line. No report that it prints or saves may contradict its own evidence. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { foundIn } from '../../grading/found-schedule';
import { readProgramFile } from '../../../src/share/shared-program';
import { realCore } from '../real-core';
import { expectConsistentBug, expectConsistentOutput } from './contradictions';
import { CLI } from './open-lab';

await realCore();

const ONE_PROCESSOR = "process.getBuiltinModule('os').availableParallelism = () => 1";

/**
 * These runs are too short to gain from optimized WebAssembly or from a second thread, which compiles everything again.
 * `cli.test.ts`, `go-test.test.ts` and the tests of Ctrl+C start the command line with its defaults, in each language.
 */
const SHORT_RUN_FLAGS = [
  '--no-wasm-inlining',
  '--wasm-tiering-budget=200000000',
  `--import=data:text/javascript,${ONE_PROCESSOR}`,
];

/** `check` prints only the top of some reports, and `search --json` prints no evidence. The saved run has all of it. */
function expectConsistentFile(path: string): void {
  if (!existsSync(path)) return;

  const program = readProgramFile(readFileSync(path, 'utf8'));
  if ('files' in program) expectConsistentBug(program, foundIn(program));
}

export function runCli(args: string[], cwd: string, env: NodeJS.ProcessEnv = process.env) {
  const ended = spawnSync(process.execPath, [...SHORT_RUN_FLAGS, CLI, ...args], {
    cwd,
    env,
    encoding: 'utf8',
  });
  expectConsistentOutput(ended.stdout);

  const out = args.includes('--out') ? args[args.indexOf('--out') + 1] : undefined;
  const saved = out ?? /on the page:\n.* serve\n {2}(.*)/.exec(ended.stdout)?.[1];
  if (saved !== undefined) expectConsistentFile(resolve(cwd, saved));
  return ended;
}
