/** Which program `verify --points` takes from a project, and whose project a folder is. Nothing runs here. */
import { symlinkSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { inEmptyFolders, write } from '../../../tests/cli/scratch';
import { randomBelow, seeds } from '../../../tests/unit/random';
import { zipOf } from '../../../tests/zips';
import { programAt } from '../../cli/programs/read-program';
import { gatherFolder } from '../../runtimes/gather';
import { mainFileOf } from '../../runtimes/project/main-file';
import { basename, dirname, join } from '../../runtimes/project/paths';
import { submittedProgram } from '../../cli/project/program';
import { filesOf, submissionsIn } from '../../cli/project/submissions';
import { skipWithout } from '../../../tests/system';

inEmptyFolders();

type Files = Record<string, string>;

const HANDOUT = 'import socket, sys\nsend("FFFF", "hello", sys.argv)\n';
const RAFT = `${HANDOUT}vote("DEBUG")\n`;
const OLD = `${RAFT}# old\n`;
const TWO = { 'src/node.py': RAFT, 'src/main_old.py': OLD };

async function firstProgram(names?: string[]) {
  const [submission] = await submissionsIn(['class'], []);
  return submittedProgram(await filesOf(submission!), names);
}

function programOf(files: Files, names?: string[]) {
  write({ 'class/ann.zip': zipOf(files), 'class/bo.zip': 'damaged' });
  return firstProgram(names);
}

let folders = 0;

/** The code that `check` and `search` start in a folder and in a zip, and that the page starts. */
async function otherChoices(files: Files): Promise<string[]> {
  const folder = `test${folders++}`;
  const inFolder = Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text] as const);
  write({ ...Object.fromEntries(inFolder), 'own.zip': zipOf(files) });

  const read = [await programAt(folder), await programAt('own.zip')];
  const dropped = await gatherFolder(inFolder.map(([path, text]) => ({ path, content: new Blob([text]) })));
  const onPage = 'main' in dropped ? dropped.texts.get(dropped.main)! : dropped.message;
  return [...read.map(({ program }) => program.files[program.main]!), onPage];
}

test.each<Files>([
  { '3700kvstore': '#!/bin/bash\r\n# python3 src/main_old.py "$@"\r\nexec python3 -u src/node.py "$@"\r\n' },
  { '3700kvstore': 'python3 "$(dirname "$0")/src/node.py" $* 2> log' },
  { '3700kvstore': 'DIR="$(cd "$(dirname "$0")" && pwd)"\nMAIN=src/node.py\npython3 "${DIR}/$MAIN" "$@"' },
  { '3700kvstore': 'cd "$(dirname "$0")/src" && python3 node.py "$@"' },
  { '3700kvstore': 'python3 -m src.node "$@"' },
  { '3700kvstore': 'src/node.py' },
  { '3700kvstore': 'source venv/bin/activate\npython3 -O src/node.py $1 $2 "${@:3}"' },
  { Makefile: 'SRC = src/node.py\n3700kvstore: $(SRC)\n\tcp $< $@\n\tchmod +x $@' },
  { Makefile: 'all:\n\tln -sf src/node.py 3700kvstore', '3700kvstore': HANDOUT },
  { Makefile: `all:\n\t@echo 'python3 src/node.py "$$@"' >> 3700kvstore` },
  { Makefile: 'run:\n\tpython3 src/node.py $(ARGS)\nclean:\n\trm src/main_old.py 3700kvstore' },
])('follows %j', async (scripts) => {
  const files = { ...TWO, ...scripts };
  expect(await programOf(files)).toMatchObject({ ran: ['src/node.py'], doubt: undefined });
  expect(await otherChoices(files)).toEqual([RAFT, RAFT, RAFT]);
});

test.each([
  ['demo.js', 'console.log("put x 1");', 'replica.js', 'class Replica extends Server { vote() {} }'],
  ['demo.js', 'console.log("put x 1");', 'replica.js', 'class Replica extends Server {}'],
  ['demo.py', 'print("Watch them vote")', 'node.py', RAFT],
  ['client.py', `${HANDOUT}follow("redirect")`, 'node.py', RAFT],
])('a Makefile that runs %s with %j does not hide the replica', async (helper, text, replica, code) => {
  const Makefile = `run:\n\t${helper.endsWith('.js') ? 'node' : 'python3'} ${helper}`;
  expect(await otherChoices({ Makefile, [helper]: text, [replica]: code })).toEqual([code, code, code]);
});

test('a launcher that loads its Raft by name is started', async () => {
  const launcher = '#!/usr/bin/env python3\nimport importlib\nimportlib.import_module("node").main()';
  expect(await otherChoices({ '3700kvstore': launcher, 'node.py': RAFT })).toEqual(Array(3).fill(launcher));
});

test.each(seeds(2))(
  'check, search and the page start the file that the grader starts, seed %i',
  async (seed) => {
    const below = randomBelow(seed);
    const pick = <Item>(items: Item[]): Item => items[below(items.length)]!;
    const paths = ['main_old.py', 'backup.py', 'server.py', 'src/node.py', 'old/replica.py', 'test_raft.py'];

    let compared = 0;
    for (let round = 0; round < 25; round++) {
      const sources = [pick(paths), pick(paths), pick(paths)];
      const files: Files = Object.fromEntries(
        sources.map((path) => [path, `${pick([HANDOUT, RAFT])}# ${path}`]),
      );
      if (below(2)) files['3700kvstore'] = pick([HANDOUT, `#!/bin/sh\npython3 ${pick(sources)} "$@"`]);
      if (below(2)) files['Makefile'] = `all:\n\tcp ${pick(sources)} 3700kvstore`;

      const graded = await programOf(files).catch(() => undefined);
      const choices = await otherChoices(files);

      // The grader leaves such a total blank, and the others start the Raft.
      const hasOwnRaft = sources.some((path) => !path.startsWith('test') && files[path]!.startsWith(RAFT));
      if (graded && hasOwnRaft && !files[graded.program.main]!.startsWith(RAFT)) {
        expect(graded.doubt).toContain('may have meant');
        expect(choices, JSON.stringify(files)).toEqual(Array(3).fill(expect.stringContaining(RAFT)));
        continue;
      }

      expect(choices, JSON.stringify(files)).toEqual(
        Array(3).fill(graded ? files[graded.program.main] : choices[0]),
      );
      if (graded) compared += 1;
    }
    expect(compared).toBeGreaterThan(10);
  },
);

test('paths in a project behave as in Node', () => {
  for (const folder of ['.', 'a', 'a/b', '..']) {
    for (const path of ['x.py', './x', '../x', '../../x', 'c//d', '/x', '.', '..']) {
      const joined = posix.join(folder, path);
      expect([join(folder, path), dirname(joined), basename(joined)]).toEqual([
        joined,
        posix.dirname(joined),
        posix.basename(joined),
      ]);
    }
  }
});

test('follows a launcher that is a link', async ({ skip }) => {
  skipWithout('symbolic links', skip);
  write({ 'class/ann/src/node.py': RAFT, 'class/ann/main.py': OLD });
  symlinkSync('src/node.py', 'class/ann/3700kvstore');
  expect((await firstProgram()).ran).toEqual(['src/node.py']);
});

test('the handout, tests and libraries are no rivals', async () => {
  const files = {
    'starter/3700kvstore': HANDOUT,
    'test_raft.py': OLD,
    'raft.py': RAFT,
    'go.py': 'import raft',
  };
  expect(await programOf(files)).toMatchObject({ ran: ['go.py', 'raft.py'], doubt: undefined });
});

test('several programs are named, until the teacher chooses', async () => {
  await expect(programOf({ 'node.py': RAFT, 'old/3700kvstore': OLD })).rejects.toThrow(
    'node.py, old/3700kvstore',
  );
  expect((await programOf(TWO, ['main_old.py', 'ann.zip\\src\\node.py'])).ran).toEqual(['src/node.py']);
});

test.each([
  [HANDOUT, 'may have meant node.py'],
  ['python3 node.py --fast "$@"', 'passes “--fast”'],
  ['DEBUG=0 python3 node.py "$@"', 'sets DEBUG'],
  ['python3 node.py $2 $1 "${@:3}"', 'reorders the arguments'],
  ['./start.sh "$@"', 'unclear whether'],
])('a failure proves nothing with the launcher %j', async (launcher, doubt) => {
  expect((await programOf({ 'node.py': RAFT, '3700kvstore': launcher })).doubt).toContain(doubt);
});

test.each<[string, Files]>([
  ['final.zip was not opened', { '3700kvstore': HANDOUT, 'final.zip': '' }],
  ['may have meant node.py', { '3700kvstore.py': OLD, 'node.py': RAFT }],
  ['turns off assertions', { '3700kvstore': 'python3 -uO a.py "$@"', 'a.py': `${RAFT}assert x` }],
  ['variables from .env', { '3700kvstore': '. .env\npython3 a.py "$@"', 'a.py': `${RAFT}os.getenv(x)` }],
  ['joins a.py', { Makefile: 'all:\n\tcat head a.py > 3700kvstore', 'a.py': RAFT }],
  ['writes a.ini', { Makefile: 'a.ini: sample\n\tcp $< $@', '3700kvstore': `${RAFT}read("a.ini")` }],
  ['writes conf.py', { Makefile: 'all:\n\techo A=1 >conf.py', '3700kvstore': `${RAFT}import conf` }],
  [
    'may generate a.ini',
    {
      Makefile: 'all:\n\tpython3 tools/gen.py',
      'tools/gen.py': 'open("a.ini", "w")',
      '3700kvstore': `${RAFT}read("a.ini")`,
    },
  ],
  ['belongs to a package', { 'raft/__main__.py': `from . import log\n${RAFT}` }],
])('a failure proves nothing: %s', async (doubt, files) => {
  expect((await programOf(files)).doubt).toContain(doubt);
});

test.each(seeds(2))('any launcher and Makefile lead to files of the project, seed %i', (seed) => {
  const below = randomBelow(seed);
  const pieces = [
    ...Object.keys(TWO),
    ...'3700kvstore cd -m .. / $@ $( ) " ` A= $A run: ; # \\ \n \n\t'.split(' '),
    ' ',
    ' ',
  ];
  const text = () => Array.from({ length: below(20) }, () => pieces[below(pieces.length)]).join('');

  for (let round = 0; round < 500; round++) {
    const scripts = new Map(['Makefile', '3700kvstore'].map((path) => [path, text()]));
    const chosen = mainFileOf({ sources: new Map(Object.entries(TWO)), scripts });
    const paths = 'main' in chosen ? [chosen.main] : chosen.candidates;
    expect(paths.length > 0 && paths.every((path) => path in TWO), JSON.stringify([...scripts])).toBe(true);
  }
});

test.each<[string, Files]>([
  ['ann,bo', { Makefile: 'grade:', 'ann/a.py': RAFT, 'bo/a.py': OLD }],
  ['ann,bo', { '3700kvstore': HANDOUT, 'ann.py': RAFT, 'bo.py': OLD }],
  ['ann,bo', { 'go.mod': '', 'ann/raft.go': 'package raft', 'bo/src/raft/raft.go': 'package raft' }],
  ['ann,bo', { 'notes.txt': '', 'class/ann/a.py': RAFT, 'class/bo/a.py': OLD }],
  ['all', { 'go.mod': '', 'raft/raft.go': 'package raft', 'labrpc/labrpc.go': 'package labrpc' }],
  ['all', { '3700kvstore': 'python3 second/a.py "$@"', 'first/a.py': OLD, 'second/a.py': RAFT }],
  ['all', { Makefile: '', ...TWO }],
])('finds %s in %j', async (students, files) => {
  write({ 'all.zip': zipOf(files) });
  expect((await submissionsIn(['all.zip'], [])).map(({ studentName }) => studentName).join()).toBe(students);
});
