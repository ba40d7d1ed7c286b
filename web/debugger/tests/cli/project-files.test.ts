/** What `verify --points` reads before it runs anything. `programs/projects.test.ts` runs projects. */
import { expect, test } from 'vitest';
import { aboutUntested, withTeachersTests } from '../../cli/project/go-files';
import { readPoints } from '../../cli/project/points';
import { filesOf, submissionsIn } from '../../cli/project/submissions';
import { isValidPoints } from '../../../src/share/assignment';
import { randomBelow, seeds } from '../../../tests/unit/random';
import { realCore } from '../../../tests/unit/real-core';
import { TYPED_NUMBERS } from '../../../tests/typed-numbers';
import { zipOf } from '../../../tests/zips';
import { inEmptyFolders, write } from '../../../tests/cli/scratch';

inEmptyFolders();
await realCore();

const TESTS = ['simple-1', 'crash-3'];

test.each([
  'simple-1,5\ncrash-3,2.5',
  'simple-1,5E+00\ncrash-3,2.5000',
  'simple-1   5\rcrash-3 2.5\r',
  '\ufeffProject 6;;\r\n\r\nNo;Points;Test\r\n1;5;Simple-1\r\n;;\r\n2;2,5;crash-3.json\r\nTotal;7,5;\r\n',
])('reads the points in %j', (text) => {
  expect(readPoints(text, TESTS)).toEqual({ points: { 'simple-1': 5, 'crash-3': 2.5 } });
});

test.each([
  ['simpel-1,5\ncrash-3,2', 'line 1', 'names no test'],
  ['simple-1;5\ncrash-3,2', 'line 1', 'names no test'],
  ['simple-1,5\nsimple-1,2', 'line 2', 'listed twice'],
  ['test,points\nsimple-1,2,5', 'line 2', 'one number'],
  ['simple-1,1.000', 'line 1', 'one number'],
  ['simple-1,', 'line 1', 'one number'],
])('refuses %j', (text, place, cause) => {
  expect(readPoints(text, TESTS)).toEqual({ place, message: expect.stringContaining(cause) as string });
});

test.each(seeds(2))('any text gives valid points or a message, seed %i', (seed) => {
  const below = randomBelow(seed);
  const pieces = [...TESTS, 'points', 'total', ',', ',', ';', '\n', '"', ' ', '#', '5', '-', '.', '\0'];

  for (let round = 0; round < 300; round++) {
    const text = Array.from({ length: below(10) }, () => pieces[below(pieces.length)]).join('');
    const read = readPoints(text, TESTS);
    const isValid = 'points' in read ? Object.values(read.points).every(isValidPoints) : read.message !== '';
    expect(isValid, JSON.stringify(text)).toBe(true);
  }
});

const CODE = zipOf({ 'raft.py': '', 'log.py': '', '../outside.py': '' });

test.each<[string, Record<string, string | Uint8Array>]>([
  [
    'Canvas',
    { 'leeann_1_8_raft-1.py': '', 'leeann_1_9_log.py': '', 'wubo_2_7_a.zip': CODE, 'wubo_2_6_a.pdf': '' },
  ],
  [
    'Canvas, after many uploads by teams',
    {
      'project61_101_9001_raft-7.py': '',
      'project61_101_9002_log-9b1deb4d-3b7d-4bad-9bdd-123456789012.py': '',
      'project62_102_9003_a.zip': CODE,
    },
  ],
  ['Moodle', { 'Ann Lee_1_assignsubmission_file/a.zip': CODE, 'Bo Wu_2_assignsubmission_file_a.zip': CODE }],
  [
    'Gradescope',
    { 'assignment_1_export/submission_1/a.zip': CODE, 'assignment_1_export/submission_2/a.zip': CODE },
  ],
  [
    'Blackboard',
    {
      'P6_alee_attempt_2026-12-04-10-00-00_raft.py': '',
      'P6_alee_attempt_2026-12-04-10-00-00_log.py': '',
      'P6_bwu_attempt_2026-12-04-10-00-00_a.zip': CODE,
      'P6_bwu_attempt_2026-12-04-10-00-00.txt': '',
    },
  ],
  [
    'Brightspace',
    {
      '101-9001 - Ann Lee - Dec 4, 2026 1005 PM/a.zip': CODE,
      '102-9001 - Bo Wu - Dec 4, 2026 1005 PM/a.zip': CODE,
    },
  ],
  ['a folder', { 'class/ann/raft.py': '', 'class/ann/log.py': '', 'class/bo.zip': CODE }],
])('finds two projects in a zip from %s', async (_, files) => {
  write({ 'all.zip': zipOf(files) });
  const projects = await Promise.all((await submissionsIn(['all.zip'], [])).map(filesOf));
  expect(projects.map((project) => [...project.keys()].sort().join())).toEqual([
    'log.py,raft.py',
    'log.py,raft.py',
  ]);
});

test('a lab gets the teacher’s tester, and none of the teacher’s solution', () => {
  const filesBy = (author: string, paths: string[]) =>
    new Map(paths.map((path) => [path, Buffer.from(`package ${path.split('/').at(-2)} // ${author}`)]));

  const tester = ['labrpc/labrpc.go', 'raft/config.go'];
  const files = filesBy('teacher', [...tester, 'raft/raft.go', 'raft/solution.go', 'raft/test_test.go']);
  const own = filesBy(
    'student',
    [...tester, 'raft/raft.go'].map((path) => `lab/src/${path}`),
  );

  const built = withTeachersTests(own, { files, folder: 'raft' });
  expect(Array.from(built, ([path, code]) => `${path} ${code.toString().split(' ').at(-1)}`).sort()).toEqual([
    'labrpc/labrpc.go teacher',
    'raft/config.go teacher',
    'raft/raft.go student',
    'raft/test_test.go teacher',
  ]);
});

test.each(TYPED_NUMBERS)('reads $text as every other reader does, unless it is unclear', (typed) => {
  const { text, value, isAmbiguous } = typed;
  const isRefused = !isValidPoints(value) || isAmbiguous === true;

  const read = readPoints(`simple-1;${text}`, TESTS);
  expect('points' in read ? read.points['simple-1'] : null).toBe(isRefused ? null : value);
});

const STARTER = 'package raft\n// Your code here.\nconst dot = "."\n';
const FINISHED = 'package raft\nfunc vote() {}\n';
const SERVICE = 'package kvraft\nimport "6.5840/raft"\n';

function untestedIn(submitted: Record<string, string>, folder = 'raft', otherPaths: string[] = []) {
  const filesOfTexts = (texts: Record<string, string>) =>
    new Map(Object.entries(texts).map(([path, text]) => [path, Buffer.from(text)]));
  const files = filesOfTexts({
    'go.mod': 'module 6.5840',
    'main/viewd.go': 'package main',
    'raft/raft.go': STARTER,
    'raft/test_test.go': 'package raft',
    'kvraft/test_test.go': 'package kvraft',
    'mr/worker.go': 'package mr',
  });
  const [own, teacher] = [filesOfTexts(submitted), { files, folder }];
  return aboutUntested(own, teacher, withTeachersTests(own, teacher), otherPaths);
}

const doubtAbout = (submitted: Record<string, string>, folder?: string) =>
  untestedIn(submitted, folder).doubt;

test.for([
  { 'src/raft/raft.go': FINISHED },
  { 'src/raft/raft.go': STARTER, 'src/raft/election.go': FINISHED },
])('beside the student’s own work, an older copy and an archive get only a note: %j', (work) => {
  const files = { ...work, 'backup/raft.go': `${FINISHED}// old` };
  expect(untestedIn(files, 'raft', ['test.log.gz'])).toEqual({
    untested: ['another version of package raft in backup', 'the archive test.log.gz'],
  });
});

test('a starter that Windows has saved again leaves a doubt about an archive', () => {
  const files = { 'src/raft/raft.go': `\ufeff${STARTER.replaceAll('\n', '\r\n')}` };
  expect(untestedIn(files, 'raft', ['final.tgz']).doubt).toContain('final.tgz was not opened');
  expect(untestedIn(files)).toEqual({});
});

test('a failure proves nothing if a starter that is built has another version elsewhere', () => {
  const files = { 'lab3/src/raft/raft.go': STARTER, 'final/raft.go': FINISHED };
  const doubt = 'we tested package raft in lab3/src/raft, and the student may have meant final';
  expect(doubtAbout(files)).toBe(doubt);
  expect(doubtAbout({ ...files, 'lab3/src/kvraft/server.go': SERVICE }, 'kvraft')).toBe(doubt);
});

test.for([
  ['raft/raft.go', 'raft.go', 'the top folder'],
  ['src/raft/raft.go', 'src/raft.go', 'src'],
  ['src/raft/raft.go', 'src/main/raft.go', 'src/main'],
  ['src/raft/raft.go', 'src/raft/final/raft.go', 'src/raft/final'],
] as const)('a starter in %s leaves a doubt about the work in %s', ([starter, work, name]) => {
  const doubt = doubtAbout({ [starter]: STARTER, [work]: FINISHED });
  expect(doubt?.split(' may have meant ')[1]).toBe(name);
});

test('copies, and versions of a package that is not built, leave no doubt', () => {
  const copy = FINISHED.replaceAll('\n', '\r\n');
  expect(doubtAbout({ 'src/raft/raft.go': FINISHED, 'final/raft.go': copy })).toBeUndefined();
  expect(doubtAbout({ 'a/raft/raft.go': FINISHED, 'b/raft/raft.go': copy })).toBeUndefined();

  const otherLab = { 'src/mr/worker.go': 'package mr', 'old/worker.go': 'package mr // old' };
  expect(doubtAbout({ 'src/raft/raft.go': FINISHED, ...otherLab })).toBeUndefined();
});

test('different versions that fit equally well are all named', () => {
  const files = {
    'a/raft/raft.go': STARTER,
    'b/raft/raft.go': `${FINISHED}// old`,
    'final/raft.go': FINISHED,
  };
  expect(() => doubtAbout(files)).toThrow(
    'different versions of package raft in a/raft and b/raft and final',
  );
});
