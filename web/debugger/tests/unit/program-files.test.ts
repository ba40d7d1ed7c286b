/** Which files make a program, on the command line and of a folder that is dropped on the page. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { programAt } from '../../cli/programs/read-program';
import { gatherFolder } from '../../runtimes/gather';
import { decodedSource } from '../../runtimes/python/source';
import { zipOf } from '../../../tests/zips';
import { skipWithout } from '../../../tests/system';

type Files = Record<string, string | Buffer<ArrayBuffer>>;

const scratch = mkdtempSync(join(tmpdir(), 'programs-'));
afterAll(() => rmSync(scratch, { recursive: true }));

function folderOf(files: Files, links: Record<string, string> = {}): string {
  const root = join(mkdtempSync(join(scratch, 'of-')), 'kv');
  for (const path of Object.keys({ ...files, ...links }))
    mkdirSync(dirname(join(root, path)), { recursive: true });
  for (const [path, content] of Object.entries(files)) writeFileSync(join(root, path), content);
  for (const [path, target] of Object.entries(links)) symlinkSync(target, join(root, path));
  return root;
}

/** The main file, all files, and the notes. */
async function read(root: string, path = '') {
  const { program, notes } = await programAt(join(root, path));
  return [program.main, Object.keys(program.files), notes.filter((note) => !note.startsWith('Starting'))];
}

const dropped = (files: Files) =>
  gatherFolder(Object.entries(files).map(([path, content]) => ({ path, content: new Blob([content]) })));

const latin1 = (text: string) => Buffer.from(text, 'latin1');
const ODD = latin1('name = "Zoë"\n');

test('a folder that the program adds to sys.path is read, and other folders are not', async () => {
  const main = 'import sys\nCODE = HERE / "my-src"\nsys.path.append(CODE)\nimport log\nopen("data/a.json")';
  const root = folderOf({
    'a.py': main,
    'my-src/log.py': '',
    'other/log.py': '',
    'data/a.json': '',
    'b.py': '',
  });
  expect(await read(root, 'a.py')).toEqual(['a.py', ['a.py', 'my-src/log.py'], []]);
});

test('a program in bin imports from the folder above', async () => {
  const main = 'import sys\nsys.path.append(Path(__file__).parent.parent / "src")\nimport log';
  const files = { 'bin/kvstore': main, 'src/log.py': '' };
  expect(await read(folderOf(files), 'bin/kvstore')).toEqual(['bin/kvstore', Object.keys(files), []]);
});

test('env is a package unless it is a virtual environment', async () => {
  const own = { 'env/__init__.py': '', 'main.py': 'import env, venv' };
  const files = { ...own, 'venv/pyvenv.cfg': '', 'venv/bin/activate_this.py': '' };
  const root = folderOf({ ...files, 'kv.zip': zipOf(files) });
  for (const path of ['main.py', '', 'kv.zip']) {
    const note = `Left out: ${path === 'kv.zip' ? 'kv.zip/' : ''}venv (a virtual environment).`;
    expect(await read(root, path), path).toEqual(['main.py', Object.keys(own), [note]]);
  }
});

test('a linked main file imports from beside its target', async ({ skip }) => {
  skipWithout('symbolic links', skip);
  const files = { 'src/node.py': 'import log', 'src/log.py': '', 'src/raft.js': '' };
  const root = folderOf(files, { kvstore: 'src/node.py', js: 'src/raft.js', 'src/up': '..' });
  expect(await read(root, 'kvstore')).toEqual(['kvstore', ['kvstore', 'log.py'], []]);
  expect(await read(root, 'js')).toEqual(['raft.js', ['raft.js'], []]);
  expect(await dropped({ ...files, kvstore: 'import log' })).toMatchObject({ main: 'src/node.py' });
  expect((await read(root))[0]).toBe('src/node.py');
});

test('an odd file blocks the program only if it is imported', async ({ skip }) => {
  skipWithout('symbolic links', skip);
  const files = (imports: string) => ({
    'main.py': `from raft import (\n  ${imports},\n)  # not old`,
    'raft/log.py': '',
    'raft/old.py': ODD,
    'raft/table.py': '#'.repeat(1_000_001),
  });
  const root = folderOf(files('log'), { 'raft/gone.py': 'nowhere' });
  for (const path of ['main.py', '']) {
    expect(await read(root, path)).toEqual([
      'main.py',
      ['main.py', 'raft/log.py'],
      [
        expect.stringMatching(
          /gone\.py \(no such file.*old\.py \(this is not in UTF-8.*table\.py \(it is larger/,
        ),
      ],
    ]);
    await expect(read(folderOf(files('old')), path)).rejects.toThrow(/raft\/old\.py: this is not in UTF-8/);
  }
});

test('no other file is started instead of an odd main file', async () => {
  expect(await dropped({ 'main.py': ODD, 'log.py': '' })).toHaveProperty('place', 'main.py');
});

test('past the limits, files that nothing imports are left out', async () => {
  const tests = Array.from({ length: 200 }, (_, nth) => [`tests/${nth}.py`, ''] as const);
  const gathered = await dropped({ ...Object.fromEntries(tests), 'main.py': 'import z', 'z.py': 'term = 0' });
  expect(gathered).toMatchObject({ main: 'main.py', leftOut: { length: 2 } });
  expect('texts' in gathered && [gathered.texts.size, gathered.texts.has('z.py')]).toEqual([200, true]);
});

test('a zip’s single top folder is stripped', async () => {
  const root = folderOf({
    'a.zip': zipOf({ 'kv-main/kvstore': 'import log', 'kv-main/log.py': '' }),
    'b.zip': '',
  });
  expect(await read(root, 'a.zip')).toEqual(['kvstore', ['kvstore', 'log.py'], []]);
  await expect(read(root, 'b.zip')).rejects.toThrow('this is not a zip file');
});

test.each([
  ['# -*- coding: latin-1 -*-\n"\xe9\x80"', '# -*- coding: utf-8 -*-\n"é\x80"'],
  ['#!/bin/python\r\n# coding=cp1252\r\n"\x80"', '#!/bin/python\r\n# coding=utf-8\r\n"€"'],
  ['\n# vim: set fileencoding=ISO_8859_15 :\n"\xa4"', '\n# vim: set fileencoding=utf-8 :\n"€"'],
  ['# coding: gbk\n"\xd6\xd0"', '# coding: utf-8\n"中"'],
  ['# coding: latin-1\n"\xc3\xa9"', '# coding: latin-1\n"é"'],
])('a coding line is followed: %j', (saved, text) => {
  expect(decodedSource(latin1(saved))).toBe(text);
});

test.each([
  ['x = 1\n# coding: latin-1\n"\xe9"', 'not in UTF-8'],
  ['#\n#\n# coding: latin-1\n"\xe9"', 'not in UTF-8'],
  ['# coding: utf-8\n"\xe9"', 'not in UTF-8'],
  ['# coding: klingon\n"\xe9"', 'is not valid klingon'],
])('as in Python, this is refused: %j', (saved, why) => {
  expect(() => decodedSource(latin1(saved))).toThrow(why);
});
