/**
 * Measures `search` on the tests' Raft in Go, and prints a line for each figure: a name and a number. It needs Go, a
 * Node that runs TypeScript, and `go-speed.ts` bundled as `cargo xtask bench search` does it.
 *
 * Usage: node go-bugs.ts SCHEDULES [PATTERN]
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { BUGS, writeLab, type Edit } from '../programs/lab-folders.ts';

interface Place {
  function?: string;
  callers?: Place[];
}

interface Result {
  found: boolean;
  notes: string[];
  places?: Place[];
  also?: Place;
}

const [schedules = '2000', pattern = ''] = process.argv.slice(2);
const cli = fileURLToPath(new URL('../../../dist/cli.mjs', import.meta.url));
const speed = fileURLToPath(new URL('../../../node_modules/.bench/go-speed.mjs', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'raft-go-bugs-'));

/** Go's cache has never seen the Raft, as after an edit. */
function search(seeds: string | null, ...edits: Edit[]): Result & { seconds: number } {
  writeLab(folder, 2025, ...edits, ['func Make(', `var edited = "${crypto.randomUUID()}"\n\nfunc Make(`]);
  const began = performance.now();
  const { stdout } = spawnSync(
    process.execPath,
    [cli, 'search', '--first', '--json', ...(seeds === null ? [] : ['--seeds', seeds]), '--', folder],
    {
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  return { ...(JSON.parse(String(stdout)) as Result), seconds: (performance.now() - began) / 1000 };
}

// The first build may have to compile Go's library.
search('1');
spawnSync(process.execPath, [speed, folder], { stdio: 'inherit' });
for (const [name, { inFunction, edit }] of Object.entries(BUGS)) {
  if (!new RegExp(pattern).test(name)) continue;
  const { notes, places = [], also, seconds } = search(null, edit);
  const isNamed = [...places, also, ...(also?.callers ?? [])].some((place) => place?.function === inFunction);
  const isShrunk = !notes.some((note) => note.startsWith('Shrinking reached'));
  console.log(`${isNamed && isShrunk ? 'named' : 'missed'}-${name} ${seconds}`);
}
console.log(`ratio-default ${search(null).seconds / search('100').seconds}`);
console.log(`accused-go ${Number(search(schedules).found)}`);
rmSync(folder, { recursive: true });
