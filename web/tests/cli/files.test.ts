/** What the commands do to files and to the terminal: outputs, patterns, shards and control characters. */
import { appendFileSync, linkSync, readFileSync, symlinkSync } from 'node:fs';
import { resolve } from 'node:path';
import { zipSync } from 'fflate';
import { globSync } from 'tinyglobby';
import { describe, expect, test } from 'vitest';
import { expanded } from '../../cli/globs';
import { harmless } from '../../cli/output';
import { checkOutputs } from '../../cli/overwrite';
import { unjudged } from '../../src/grading/results';
import { randomBelow, seeds } from '../unit/random';
import { inEmptyFolders, write } from './scratch';
import { cli, CONTROL, expectRefusal } from './outputs';
import { skipWithout } from '../system';
import { resultAsJson } from '../../cli/teach/result-json';

inEmptyFolders();

const solved = (file: string, more: object = {}): string =>
  `${resultAsJson({ ...unjudged(file, ''), verdict: 'solved', ...more })}\n`;

const solvedBy = (studentName: string): string =>
  solved(`${studentName}.json`, { studentName, exercise: 'two-leaders', score: 1 });

describe('an output', () => {
  test.each([
    ['merge --csv a.jsonl b.jsonl', 'a shard'],
    ['merge --csv empty.jsonl b.jsonl', 'a shard'],
    ['merge --csv utf16.out b.jsonl', 'a shard'],
    ['merge --gradescope a.jsonl b.jsonl', 'a shard'],
    ['merge b.jsonl --csv ./b.jsonl', 'an input'],
    ['explore --out scenario.json', 'a scenario'],
    ['verify --csv ada.json export.zip', 'a submission'],
    ['verify ada.json --salt-file salt.txt --csv salt.txt', 'an input'],
    ['gradescope export.zip', 'a zip file'],
  ])('is refused in "%s"', expectRefusal);

  test('is refused under another name of an input, and if two options name it', async ({ skip }) => {
    skipWithout('symbolic links', skip);
    write({ 'salt.txt': 'pepper', 'ada.json': '{}' });
    linkSync('salt.txt', 'hard.csv');
    symlinkSync('salt.txt', 'soft.csv');
    for (const name of ['hard.csv', 'soft.csv'])
      expect((await cli(`verify ada.json --salt-file salt.txt --csv ${name}`)).stderr).toContain('an input');
    expect((await cli('verify ada.json --csv out --gradescope ./out')).stderr).toContain('both name');
  });

  test('replaces an earlier one, and keeps no backup of an equal table', async () => {
    write({ 'a.jsonl': solved('a') + solved('b'), 'scenario.json': '{"replicas": 1, "end_ms": 1}' });
    for (const line of [
      'merge a.jsonl --csv class.txt',
      'explore --rule MajorityOfVoters --out found.json',
    ]) {
      const first = await cli(line);
      expect([first.stderr, await cli(line)]).toEqual(['', first]);
    }

    write({
      'class.txt': readFileSync('class.txt', 'utf8').replaceAll('\r\n', '\n'),
      played: (await cli('trace scenario.json --format playback')).stdout,
      'grader.zip': zipSync({ run_autograder: new Uint8Array(1) }),
      'from-mktemp.jsonl': '',
    });
    expect((await cli('merge a.jsonl --csv class.txt')).stderr).toBe('');
    for (const path of ['played', 'grader.zip', 'from-mktemp.jsonl'])
      await checkOutputs([{ name: '--out', path }], []);
  });

  test.each(['--csv', '--grades'])(
    'of %s keeps each table that differs under a new number',
    async (option) => {
      const mine = 'Student,Midterm\nAda,97\n';
      write({
        'a.jsonl': solvedBy('Ada'),
        'b.jsonl': solvedBy('Bo'),
        'week.csv': mine,
        'week.9.csv': 'older',
      });

      expect((await cli(`merge a.jsonl ${option} week.csv`)).stderr).toContain('now in week.10.csv');
      await cli(`merge b.jsonl ${option} week.csv`);

      const tables = ['week.9.csv', 'week.10.csv', 'week.11.csv', 'week.csv'].map((name) =>
        readFileSync(name, 'utf8'),
      );
      expect(tables).toEqual(['older', mine, expect.stringContaining('Ada'), expect.stringContaining('Bo')]);
    },
  );

  test('to /dev/stdout is printed', async () => {
    write({ 'a.jsonl': solvedBy('Ada') });
    expect(await cli('merge a.jsonl --grades /dev/stdout')).toEqual(await cli('merge a.jsonl --grades -'));
  });
});

describe('a folder of feedback', () => {
  const grade = (shard: string, more = '') => cli(`merge ${shard} --grades - --feedback notes${more}`);
  const files = () => globSync('**/*.txt', { cwd: 'notes' }).sort();

  test('keeps a file that the teacher has edited, and the classmates of a late student', async () => {
    write({ class: solvedBy('Ada') + solvedBy('Bo'), late: solvedBy('Cy'), 'notes/plan.txt': 'mine' });
    await grade('class');
    appendFileSync('notes/ada.feedback.txt', 'Well done!');
    await grade('late');
    expect(files()).toEqual(['ada.feedback.txt', 'bo.feedback.txt', 'cy.feedback.txt', 'plan.txt']);

    expect((await grade('class')).stderr).toContain('ada.feedback.1.txt');
    expect(files().filter((name) => name.startsWith('earlier'))).toEqual(['earlier/ada.feedback.1.txt']);
    expect(readFileSync('notes/earlier/ada.feedback.1.txt', 'utf8')).toContain('Well done!');
  });

  test('has no files for another assignment, even if the title is the same', async () => {
    const points = { 'two-leaders': 10 };
    const week = (identity: string, studentName: string) =>
      solved(`${studentName}.json`, {
        studentName,
        exercise: 'two-leaders',
        assignment: {
          title: 'Homework',
          points,
          names: [{ identity, title: 'Homework', tasks: ['two-leaders'] }],
        },
      });
    write({
      first: week('a'.repeat(16), 'Ada'),
      second: week('b'.repeat(16), 'Bo'),
      'notes/old.feedback.txt': 'Old: 3 of 10 points\nQuiz\n',
      'notes/same.feedback.txt': 'Same: 3 of 10 points\r\nHomework\r\n',
    });
    await grade('first');
    await grade('second');

    expect(files()).toEqual([
      'bo.feedback.txt',
      'earlier/ada.feedback.1.txt',
      'earlier/old.feedback.1.txt',
      'same.feedback.txt',
    ]);
  });

  test('has no work under a student’s name after it has gone to another', async () => {
    write({ al: solvedBy('Al'), bo: solvedBy('Bo'), 'list.csv': 'Name\nAlan\nAlex\nBo\n' });
    await grade('al bo', ' --roster list.csv --match Al.json=Alan');
    await grade('al', ' --roster list.csv --match Al.json=Alex');

    expect(files()).toEqual(['alex.feedback.txt', 'bo.feedback.txt', 'earlier/alan.feedback.1.txt']);
  });

  test('tells by the graded work whose upload a file of release 3.0 is for', async () => {
    const failedBy = (studentName: string, reason: string) =>
      solved(`${studentName}.json`, { studentName, exercise: 'two-leaders', verdict: 'not solved', reason });
    write({
      al: failedBy('Al', 'S2 never leads.'),
      others: failedBy('Bo', 'S3 never leads.') + solvedBy('Cy') + solvedBy('Di'),
      late: solvedBy('Ed'),
      'list.csv': 'Name\nAlan\nAlex\nBo\nCy\nDi\nEd\n',
    });
    await grade('al others', ' --roster list.csv --match Al.json=Alan');
    for (const path of files().map((name) => `notes/${name}`)) {
      const annotated = readFileSync(path, 'utf8').replace(/^Reference: .*/m, 'See me on Monday.');
      write({ [path]: annotated.replaceAll('\n', '\r\n') });
    }

    await grade('al late', ' --roster list.csv --match Al.json=Alex');
    expect(files()).toEqual([
      ...['alex', 'bo', 'cy', 'di'].map((name) => `${name}.feedback.txt`),
      'earlier/alan.feedback.1.txt',
      'ed.feedback.txt',
    ]);
  });
});

describe('merge', () => {
  test('does not call a class solved if a result of verify was cut off', async () => {
    write({ cut: solved('ada.json') + solved('bob.json').slice(0, 30), again: solved('./bob.json') });
    expect(await cli('merge cut')).toMatchObject({
      stdout: expect.stringContaining('ada.json') as string,
      status: 2,
    });
    expect((await cli('merge cut again')).status).toBe(0);
  });
});

test('patterns are expanded as a Unix shell does, also with the backslashes of Windows', async () => {
  write({
    'class (2)/ada/raft.go': '',
    'class (2)/bob[1].py': '',
    'class (2)/.hidden': '',
    'a-1.jsonl': solved('a'),
    'a-2.jsonl': solved('b'),
  });
  const both = ['class (2)/ada', 'class (2)/bob[1].py'];
  expect(await expanded(['class (2)/*'])).toEqual(both);
  expect(await expanded(['.\\class (2)\\*'], 'win32')).toEqual(both.map((path) => `./${path}`));
  expect(await expanded(['*/*/', '*/BOB[1].*', 'none*'], 'win32')).toEqual([...both, 'none*']);
  expect(await expanded([resolve('a-?.jsonl')])).toEqual([resolve('a-1.jsonl'), resolve('a-2.jsonl')]);
  expect(await cli('merge a-*.jsonl')).toMatchObject({ status: 0, stderr: '' });
  process.chdir('class (2)');
  expect(await expanded(['../a-1.*', '../*/ada'])).toEqual(['../a-1.jsonl', '../class (2)/ada']);
});

test.each(seeds(3))(
  'the filter leaves no control character, and keeps the value of JSON (seed %i)',
  (seed) => {
    const below = randomBelow(seed);
    const text = Array.from({ length: 2000 }, () => String.fromCharCode(below(0xb0))).join('');
    expect(harmless(text)).not.toMatch(CONTROL);
    expect(JSON.parse(harmless(JSON.stringify(text)))).toBe(text);
  },
);
