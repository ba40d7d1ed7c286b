import { cpSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { folder, install, run } from './installed';

const OPTIONS = ['--strict', '--noEmit', '--skipDefaultLibCheck', '--module', 'nodenext'];

test('a program that uses what the manual shows compiles with the package’s types', async () => {
  await install();
  cpSync('tests/install/documented-calls.mts.txt', join(folder, 'documented-calls.mts'));

  expect(await run(resolve('node_modules/.bin/tsc'), [...OPTIONS, 'documented-calls.mts'])).toBe('');
});
