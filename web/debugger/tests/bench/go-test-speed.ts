/**
 * Measures `test` against plain `go test` on our own lab, and prints a line for each figure: a name and a number. Both
 * sides run one test at a time, and neither pays for its build. It needs Go, sh, and a Node that runs TypeScript.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { writeTestedLab } from '../programs/tested-lab.ts';
import { costOf } from '../../../tests/bench/cost.ts';

const PARTS = [
  { name: 'suite', pattern: 'Election|Agree|Persist|Figure8|Snapshot', seeds: 40 },
  { name: 'busy', pattern: 'BusyClients', seeds: 5 },
];
const PLAIN_RUNS = 2;

const cli = fileURLToPath(new URL('../../../dist/cli.mjs', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'raft-go-test-'));
const cwd = writeTestedLab(folder);

const ours = (pattern: string, count: number) =>
  costOf(cwd, process.execPath, cli, 'test', '--run', pattern, '--count', String(count), '--jobs', '1');

try {
  const plainBinary = join(folder, 'plain.test');
  costOf(cwd, 'go', 'test', '-c', '-o', plainBinary);
  // The first build may have to compile Go's library.
  ours('Election', 1);
  for (const { name, pattern, seeds } of PARTS) {
    const plain = costOf(cwd, plainBinary, '-test.run', pattern, '-test.count', String(PLAIN_RUNS));
    const withBuild = ours(pattern, 1);
    const withMoreSeeds = ours(pattern, 1 + seeds);
    for (const kind of ['clock', 'processor'] as const) {
      console.log(`plain-${kind}-${name} ${plain[kind] / PLAIN_RUNS}`);
      console.log(`ours-${kind}-${name} ${(withMoreSeeds[kind] - withBuild[kind]) / seeds}`);
    }
    console.log(`first-clock-${name} ${withBuild.clock}`);
  }
} finally {
  rmSync(folder, { recursive: true });
}
