/** The packages have the debugger's commands and its core. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { IS_WINDOWS } from '../../../tests/scripts';
import { folder, install, run, unzipSite } from '../../../tests/install/installed';

test('the zip grades a CS 3700 test', async () => {
  unzipSite();
  expect(await run('node', ['raft-playground/cli.mjs', 'grade', 'simple-1'])).toMatch(/pass/i);
});

test('the npm package grades a CS 3700 test, and lists that command', async () => {
  await install('--global');
  const program = join(folder, IS_WINDOWS ? 'raft-playground.cmd' : 'bin/raft-playground');
  expect(await run(program, ['grade', 'simple-1', '--seeds', '2'])).toMatch(/pass/i);
  expect(await run(program, ['help'])).toMatch(/\n {2}serve .*\n {2}grade /s);
});
