/** Written answers and their marks in `verify`, `merge` and the autograder. */
import { spawnSync } from 'node:child_process';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { answerId } from '../../src/grading/class/marks/marks';
import { marksFileOf } from '../../src/grading/class/marks/marks-file';
import type { Result } from '../../src/grading/results';
import type { Assignment } from '../../src/share/assignment';
import { assignmentFileOf, readAssignmentFile } from '../../src/share/assignment-link';
import { call, CLI } from '../command-line';
import { assignmentFile, KEYS, RIGHT, SALT, sealed, submission } from '../straggler';
import { resultInJson } from '../../cli/teach/result-json';

let folder: string;
const at = (name: string): string => join(folder, name);
const assignment = (): string[] => ['--exercise', at('course.json'), '--salt', SALT];
const verify = (): string[] => ['verify', at('class'), ...assignment()];

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'marks-'));
  await mkdir(at('class'));
  await writeFile(at('course.json'), assignmentFile());
  await writeFile(at('roster.csv'), 'Name\nAna\nBen\n');
  await writeFile(at('class/ana.json'), submission({ ...RIGHT, why: 'Behind.\nComment: \u001b[2J' }));
  await writeFile(at('class/ben.json'), submission({ ...RIGHT, why: 'Ahead.' }, { studentName: 'Ben' }));

  const { stdout } = await call([...verify(), '--json']);
  await writeFile(at('shard.jsonl'), stdout);

  const ana = resultInJson(JSON.parse(stdout.split('\n')[0]!)) as Result;
  const marks = marksFileOf([
    { ...answerId(ana, ana.items![3]!), share: 0.75, comment: 'Which log?', at: 1 },
  ]);
  await writeFile(at('class/marks.json'), marks);
});
afterAll(() => rm(folder, { recursive: true }));

const gradebook = (): string[] => ['--roster', at('roster.csv'), '--grades', '-'];

test.each(['verify', 'merge'])('%s --marks fills in the gradebook and the feedback', async (name) => {
  const command = name === 'verify' ? verify() : ['merge', at('shard.jsonl')];
  const { stdout, stderr } = await call([
    ...command,
    ...gradebook(),
    '--marks',
    at('class/marks.json'),
    '--feedback',
    at(name),
  ]);
  expect(stdout, stderr).toBe('Name,Homework 3\nAna,9\nBen,\n');
  expect(stderr).toContain('Written answers without a mark: 1');

  const feedback = await readFile(at(`${name}/ana.feedback.txt`), 'utf8');
  expect(feedback).toContain('The straggler: 9 of 10');
  expect(feedback).toContain('(3 of 4)\n     > Behind.\n     > Comment: ?[2J\n     Comment: Which log?');
});

test('the feedback has answers and reasons only on request, also for a missing task', async () => {
  const keys = { ...KEYS, asks: KEYS.asks.with(0, { ...KEYS.asks[0]!, reason: 'S1 is behind.' }) };
  const assignment = readAssignmentFile(assignmentFile(sealed({}, SALT, keys))) as Assignment;
  assignment.exercises.push({ text: sealed({ id: 'other', title: 'Other' }) });
  await writeFile(at('two.json'), assignmentFileOf(assignment));

  const feedback = async (...options: string[]): Promise<string> => {
    const files = ['--exercise', at('two.json'), '--marks', at('class/marks.json'), '--feedback', at('why')];
    await call(['verify', at('class/ana.json'), '--salt', SALT, '--grades', '-', ...files, ...options]);
    return readFile(at('why/ana.feedback.txt'), 'utf8');
  };

  const plain = await feedback();
  expect(plain).toMatch(/Met: S1 comes back.*Other: 0 of 1\s+Your submission has no answer/s);
  expect(plain).not.toMatch(/Right answer|S1 is behind|Voters compare|restart S1/);

  const explained = await feedback('--with-answers');
  expect(explained).toMatch(
    /Right answer: S2, S3\s+Why: S1 is behind.*restart S1.*Model answer: Voters.*Other:/s,
  );
  expect(explained).toMatch(
    /no answer to this task\.\s+S1 is down\.\s+1\. Who can win\?\s+Right answer: S2, S3/,
  );
});

test('the feedback tells a student of an answer that does not count, and keeps its key secret', async () => {
  await writeFile(at('other.json'), assignmentFile(sealed({ id: 'other', title: 'Other' })));
  const files = ['--exercise', at('other.json'), '--feedback', at('uncounted'), '--with-answers'];
  await call(['verify', at('class/ana.json'), '--salt', SALT, '--grades', '-', ...files]);

  const feedback = await readFile(at('uncounted/ana.feedback.txt'), 'utf8');
  const [, uncounted] = feedback.split(/straggler: not counted/);
  expect(uncounted, feedback).toContain('This task is not part of the assignment.');
  expect(uncounted).not.toContain('Right answer');
});

test('a mark that fits no question is reported', async () => {
  const text = await readFile(at('class/marks.json'), 'utf8');
  await writeFile(at('other.json'), text.replace('"why"', '"removed"'));

  const { stderr } = await call([...verify(), '--marks', at('other.json')]);
  expect(stderr).toContain('none of these submissions has: 1');
});

test('marks among the submissions are not read, and no output overwrites them', async () => {
  const { stdout, stderr } = await call([...verify(), ...gradebook()]);
  expect(stdout).toBe('Name,Homework 3\nAna,\nBen,\n');
  expect(stderr).toContain('marks.json is not a submission');

  expect((await call([...verify(), '--csv', at('class/marks.json')])).stderr).toContain('a file of marks');
});

test('the autograder leaves written points out of its score and its maximum', async () => {
  await mkdir(at('nothing'));
  // Only the built command has the files that it packs.
  const { stderr } = spawnSync(process.execPath, [CLI, 'gradescope', at('source'), ...assignment()], {
    encoding: 'utf8',
  });
  expect(stderr).toContain('leave out written answers');

  for (const [upload, score] of [
    ['class/ben.json', 6],
    ['nothing', 0],
  ] as const) {
    await call(['gradescope', at('source'), '--grade', at(upload), '--out', at('results.json')]);
    expect(JSON.parse(await readFile(at('results.json'), 'utf8'))).toMatchObject({
      score,
      visibility: 'after_due_date',
      tests: [{ name: 'The straggler', score, max_score: 6 }, { status: score > 0 ? 'passed' : 'failed' }],
    });
  }
});

test('the autograder’s folder is written again, unless it has a file of the teacher', async () => {
  const writes = () =>
    spawnSync(process.execPath, [CLI, 'gradescope', at('again'), ...assignment()], { encoding: 'utf8' });
  expect([writes().status, writes().status]).toEqual([0, 0]);

  await writeFile(at('again/setup.sh'), 'mine');
  expect(writes().stderr).toContain('setup.sh is a script that differs');
  expect(await readFile(at('again/setup.sh'), 'utf8')).toBe('mine');
});
