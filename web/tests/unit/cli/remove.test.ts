import { existsSync, mkdirSync, mkdtempSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { removeSync } from '../../../cli/remove';

// On Windows, `rmSync` fails this test in some versions of Node: https://github.com/nodejs/node/issues/61067
test('a folder is removed with all that it holds, but not what its links point to', () => {
  const top = mkdtempSync(join(tmpdir(), '测试员1-'));
  for (const folder of ['go', 'work/深']) {
    mkdirSync(join(top, folder), { recursive: true });
    writeFileSync(join(top, folder, 'file'), '', { mode: 0o444 });
  }
  symlinkSync(join(top, 'go'), join(top, 'work/link'), 'junction');
  removeSync(join(top, 'work'));
  removeSync(join(top, 'missing'));
  expect(readdirSync(top, { recursive: true })).toEqual(['go', join('go', 'file')]);
  removeSync(top);
  expect(existsSync(top)).toBe(false);
});
