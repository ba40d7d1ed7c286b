import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { BUILT } from '../built-files';

test('a run that exhausts memory says to shorten it', () => {
  const command = ['--wasm-max-mem-pages=256', fileURLToPath(new URL('cli.mjs', BUILT)), 'run', '-'];
  const input = JSON.stringify({ workload: { rate: 100 }, end_ms: 4e6 });
  const { status, stderr } = spawnSync(process.execPath, command, { input, encoding: 'utf8' });

  expect(stderr).toMatch(/^the run is too long: memory ran out after [\d,]+ ms\. Shorten the run.*\n$/);
  expect(status).toBe(2);
});
