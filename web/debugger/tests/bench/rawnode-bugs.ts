/**
 * Measures `search` on the tests' Raft with a RawNode, and prints a line for each figure: a name and a number. It needs
 * Go, a Node that runs TypeScript, and `rawnode-speed.ts` bundled as `cargo xtask bench search` does it.
 *
 * Usage: node rawnode-bugs.ts SCHEDULES [PATTERN]
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { BUGS, writeRawNode, type Edit, type Library } from '../programs/rawnode-folders.ts';

interface Result {
  found: boolean;
  name?: string;
  places?: { function?: string }[];
  also?: { function?: string };
}

const [schedules = '2000', pattern = ''] = process.argv.slice(2);
const cli = fileURLToPath(new URL('../../../dist/cli.mjs', import.meta.url));
const speed = fileURLToPath(new URL('../../../node_modules/.bench/rawnode-speed.mjs', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'raft-rawnode-bugs-'));

function search(seeds: string, library: Library, ...edits: Edit[]): Result & { seconds: number } {
  writeRawNode(join(folder, library), library, ...edits);
  const args = [cli, 'search', '--first', '--json', '--seeds', seeds, '--', join(folder, library)];
  const began = performance.now();
  const { stdout } = spawnSync(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  return { ...(JSON.parse(String(stdout)) as Result), seconds: (performance.now() - began) / 1000 };
}

for (const library of ['etcd', 'tinykv'] as const) {
  console.log(`accused-${library} ${Number(search(schedules, library).found)}`);
  spawnSync(process.execPath, [speed, join(folder, library)], { stdio: 'inherit' });
}
for (const [bug, { library, title, inFunction, edit }] of Object.entries(BUGS)) {
  if (!new RegExp(pattern).test(bug)) continue;
  const { name, places = [], also, seconds } = search('300', library, edit);
  const isNamed = name === title && [...places, also].some((place) => place?.function === inFunction);
  console.log(`${isNamed ? 'named' : 'missed'}-${bug} ${seconds}`);
}
rmSync(folder, { recursive: true });
