/**
 * Measures `search` on the tests' key-value services, and prints a line for each figure: a name and a number. It needs
 * Go, a Node that runs TypeScript, and `kv-speed.ts` bundled as `cargo xtask bench search` does it.
 *
 * Usage: node kv-bugs.ts SCHEDULES [PATTERN]
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { SERVICE_BUGS, writeService, type Design, type ServiceBug } from '../programs/kv-folders.ts';
import type { Edit } from '../programs/lab-folders.ts';

interface Result {
  result: string;
  name?: string;
  layer?: string;
  places?: { function?: string }[];
}

const [schedules = '2000', pattern = ''] = process.argv.slice(2);
const cli = fileURLToPath(new URL('../../../dist/cli.mjs', import.meta.url));
const speed = fileURLToPath(new URL('../../../node_modules/.bench/kv-speed.mjs', import.meta.url));
const root = mkdtempSync(join(tmpdir(), 'raft-kv-bugs-'));

/** Go's cache has never seen the service, as after an edit. */
function search(design: Design, seeds: string, ...edits: Edit[]): Result & { seconds: number } {
  const edited: Edit = ['func StartKVServer(', `var edited = "${crypto.randomUUID()}"\n\n$&`];
  const folder = writeService(join(root, design), design, { service: [...edits, edited] });
  const began = performance.now();
  const { stdout } = spawnSync(
    process.execPath,
    [cli, 'search', '--first', '--json', '--seeds', seeds, '--', folder],
    {
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  return { ...(JSON.parse(String(stdout)) as Result), seconds: (performance.now() - began) / 1000 };
}

for (const design of ['appends', 'versions'] as const) {
  // The first build may have to compile Go's library.
  search(design, '1');
  spawnSync(process.execPath, [speed, writeService(join(root, design), design), design], {
    stdio: 'inherit',
  });
  for (const [bug, { found, edit }] of Object.entries<ServiceBug>(SERVICE_BUGS[design])) {
    if (!new RegExp(pattern).test(`${design}-${bug}`)) continue;
    const { name, layer, places, seconds } = search(design, '300', edit);
    const isNamed = name === found.name && layer === found.layer && places?.[0]?.function === found.function;
    console.log(`${isNamed ? 'named' : 'missed'}-${design}-${bug} ${seconds}`);
  }
  console.log(`accused-${design} ${Number(search(design, schedules).result !== 'nothing broke')}`);
}
rmSync(root, { recursive: true });
