/**
 * Runs `search` on each classic bug and each correct variant of the two test Rafts, and prints a line for each: a name
 * and a number. It needs a Node that runs Python and TypeScript.
 *
 * Usage: node classic-bugs.ts SCHEDULES [PATTERN]
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { BUGS, CORRECT, type Variant } from '../programs/rafts/rafts.ts';

interface Found {
  found: boolean;
  places?: { function?: string }[];
  also?: { function?: string; callers?: { function?: string }[] };
}

const [schedules = '2000', pattern = ''] = process.argv.slice(2);
const cli = fileURLToPath(new URL('../../../dist/cli.mjs', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'raft-bugs-'));
const isWanted = ({ name }: Variant): boolean => new RegExp(pattern).test(name);

function search({ program: { main, files } }: Variant, seeds?: string): Found & { seconds: number } {
  writeFileSync(join(folder, main), files[main]!);
  const began = performance.now();
  const { stdout } = spawnSync(process.execPath, [
    cli,
    'search',
    '--first',
    '--json',
    ...(seeds === undefined ? [] : ['--seeds', seeds]),
    '--',
    join(folder, main),
  ]);
  return { ...(JSON.parse(String(stdout)) as Found), seconds: (performance.now() - began) / 1000 };
}

for (const bug of BUGS.filter(isWanted)) {
  const { found, places = [], also, seconds } = search(bug);
  const isNamed = [...places, also, ...(also?.callers ?? [])].some(
    (place) => place?.function === bug.inFunction,
  );
  console.log(`${found && isNamed ? 'named' : 'missed'}-${bug.name} ${seconds}`);
}
const [plain] = CORRECT;
if (plain && isWanted(plain))
  console.log(`ratio-default ${search(plain).seconds / search(plain, '100').seconds}`);
for (const variant of CORRECT.filter(isWanted))
  console.log(`accused-${variant.name} ${Number(search(variant, schedules).found)}`);
rmSync(folder, { recursive: true });
