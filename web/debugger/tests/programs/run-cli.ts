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

/** `check` prints only the top of some reports, and `search --json` prints no evidence. The saved run has all of it. */
function expectConsistentFile(path: string): void {
  if (!existsSync(path)) return;

  const program = readProgramFile(readFileSync(path, 'utf8'));
  if ('files' in program) expectConsistentBug(program, foundIn(program));
}

export function runCli(args: string[], cwd: string, env: NodeJS.ProcessEnv = process.env) {
  const ended = spawnSync(process.execPath, [CLI, ...args], { cwd, env, encoding: 'utf8' });
  expectConsistentOutput(ended.stdout);

  const out = args.includes('--out') ? args[args.indexOf('--out') + 1] : undefined;
  const saved = out ?? /on the page:\n.* serve\n {2}(.*)/.exec(ended.stdout)?.[1];
  if (saved !== undefined) expectConsistentFile(resolve(cwd, saved));
  return ended;
}
