/**
 * Prints the processor seconds of `check` on each Python starter, and of a default search on the complete one.
 * `cargo xtask bench check` bundles it, and runs it in `web`.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { starter, type Starter } from '../../runtimes/starters';

/** Threads load this too, but the main thread ends last, and its time includes theirs. */
const PRINT_TIME = `data:text/javascript,process.on('exit', () => { const { user, system } = process.cpuUsage(); console.error((user + system) / 1e6); })`;

const folder = mkdtempSync(join(tmpdir(), 'raft-check-'));
const env = { ...process.env, HOME: folder, XDG_CACHE_HOME: folder, LOCALAPPDATA: folder };

function secondsOf(command: string, which: Starter): string {
  const { main, files } = starter('python', which);
  const file = join(folder, `${which}.py`);
  writeFileSync(file, files[main]!);

  const call = ['--import', PRINT_TIME, 'dist/cli.mjs', command, file];
  const { status, stdout, stderr } = spawnSync(process.execPath, call, { env, encoding: 'utf8' });
  if (status !== (which === 'complete' ? 0 : 1)) throw new Error(stdout + stderr);
  return stderr.trim().split('\n').at(-1)!;
}

for (const which of ['store', 'elections', 'replication'] as const)
  console.log(`failing-${which} ${secondsOf('check', which)}`);
console.log(`check-complete ${secondsOf('check', 'complete')}`);
console.log(`search-complete ${secondsOf('search', 'complete')}`);
rmSync(folder, { recursive: true });
