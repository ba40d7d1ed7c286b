/** `search` and `test` ask before they run a class's code, but not for one's own. */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { call } from '../../../tests/command-line';
import { refuseClass } from '../../cli/class-code';

/** Returns a function that gives a path in the new folder. Each Go file is in the package of its own name. */
async function folderWith(...files: string[]): Promise<(path: string) => string> {
  const folder = await mkdtemp(join(tmpdir(), 'class-code-'));
  onTestFinished(() => rm(folder, { recursive: true }));

  for (const file of files) {
    const name = /(\w+)_test\.go$/.exec(file)?.[1];
    await mkdir(dirname(join(folder, file)), { recursive: true });
    await writeFile(join(folder, file), name ? `package ${name}\n\nfunc TestOne(t *testing.T) {}\n` : '');
  }
  return (path) => join(folder, path);
}

test.each([
  ['search', ['ann.js', 'bo.js'], ['ann.js', 'bo.js']],
  ['test', ['go.mod', 'ann/raft_test.go', 'bo/raft_test.go'], ['ann', 'bo']],
  ['test', ['go.mod', 'class/ann/raft_test.go', 'class/bo/raft_test.go'], ['class/...']],
  ['test', ['ann/go.mod', 'ann/one_test.go', 'bo/go.mod', 'bo/other_test.go'], ['...']],
])('%s refuses the class %j', async (command, files, paths) => {
  const at = await folderWith(...files);
  const { status, stdout, stderr } = await call([command, ...paths.map(at)]);

  expect([status, stdout]).toEqual([2, '']);
  expect(stderr).toContain('add --unsandboxed');
});

test('one program, and the packages of one module, need no option', async () => {
  const at = await folderWith('go.mod', 'raft/raft_test.go', 'kv/kv_test.go', 'mine.js');

  await expect(refuseClass('test', [at('raft'), at('kv')])).resolves.toBeUndefined();
  await expect(refuseClass('search', [at('mine.js'), at('mine.js')])).resolves.toBeUndefined();
});
