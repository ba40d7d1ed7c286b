/** What the commands do to files and to the terminal: outputs, patterns, shards and control characters. */
import { existsSync, linkSync, readdirSync, readFileSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { resolve } from 'node:path';
import { zipSync } from 'fflate';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { writeOutput } from '../../cli/files';
import { expanded } from '../../cli/globs';
import { harmless } from '../../cli/output';
import { checkOutputs, type OutputKind } from '../../cli/overwrite';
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

  test('replaces what the same option wrote before', async () => {
    write({ 'a.jsonl': solved('a') + solved('b'), 'scenario.json': '{"replicas": 1, "end_ms": 1}' });
    for (const line of [
      'merge a.jsonl --csv class.txt',
      'explore --rule MajorityOfVoters --out found.json',
    ]) {
      const first = await cli(line);
      expect([first.stderr, await cli(line)]).toEqual(['', first]);
    }
    const check = (path: string, kind: OutputKind) => checkOutputs([{ name: '--out', path, kind }], []);
    writeOutput('played', (await cli('trace scenario.json --format playback')).stdout);
    writeOutput('results', '{"score": 0}');
    writeOutput('grader.zip', zipSync({ run_autograder: new Uint8Array(1), 'cli.mjs': new Uint8Array(1) }));
    await check('grader.zip', 'autograder');
    await check('played', 'playback');
    await check('results', 'grades');
    await expect(check('played', 'table')).rejects.toThrow('a playback');
  });

  test.each([
    'merge a.jsonl --csv mine',
    'merge a.jsonl --gradescope mine',
    'merge a.jsonl --grades mine',
    'merge a.jsonl --junit mine',
    'explore --rule MajorityOfVoters --out mine',
  ])('leaves a file of the user in "%s"', async (line) => {
    const mine = 'Student,Midterm\nAda,97\n';
    write({ 'a.jsonl': solved('a'), mine });

    expect(await cli(line)).toEqual({
      status: 2,
      stdout: '',
      stderr: expect.stringContaining('will not overwrite mine') as string,
    });
    expect(readFileSync('mine', 'utf8')).toBe(mine);
  });

  test('of feedback is written again, unless the teacher has edited a file', async () => {
    const line = 'merge a.jsonl --grades grades.csv --feedback notes';
    write({ 'a.jsonl': solvedBy('Ada'), 'notes/plan.txt': 'mine' });
    await cli(line);
    expect((await cli(line)).stderr).not.toContain('overwrite');

    const name = readdirSync('notes').find((file) => file.endsWith('.feedback.txt'))!;
    write({ [`notes/${name}`]: 'Well done!' });
    rmSync('grades.csv');
    expect(await cli(line)).toMatchObject({ status: 2, stderr: expect.stringContaining(name) as string });
    expect([readFileSync(`notes/${name}`, 'utf8'), existsSync('grades.csv')]).toEqual(['Well done!', false]);
  });

  test('of feedback does not stay under a student’s name after the work has gone to another', async () => {
    const line = 'merge a.jsonl --roster list.csv --grades grades.csv --feedback notes --match Al.json=';
    write({ 'a.jsonl': solvedBy('Al'), 'list.csv': 'Name\nAlan\nAlex\n' });
    await cli(`${line}Alan`);
    expect((await cli(`${line}Alex`)).stderr).toContain('not from this run: 1');

    expect(readdirSync('notes').sort()).toEqual(['alex.feedback.txt', 'earlier']);
    expect(readdirSync('notes/earlier')).toEqual(['alan.feedback.txt']);
  });

  test('replaces an earlier one that was moved, but not one that was edited', async () => {
    write({ 'a.jsonl': solved('a'), 'b.jsonl': solved('b'), 'empty.csv': '' });
    await cli('merge a.jsonl --csv empty.csv');
    renameSync('empty.csv', 'class.csv');
    expect((await cli('merge b.jsonl --csv class.csv')).status).toBe(0);

    const edited = `${readFileSync('class.csv', 'utf8')}Ada,handed in on paper\n`;
    write({ 'class.csv': edited });
    expect((await cli('merge a.jsonl --csv class.csv')).status).toBe(2);

    // The file may also change while a command runs.
    expect(() => writeOutput('class.csv', 'new')).toThrow('will not overwrite');
    expect(readFileSync('class.csv', 'utf8')).toBe(edited);
  });

  test('that could not be remembered is kept, and the refusal names the folder', () => {
    write({ state: 'a file, so no folder can be made in it' });
    vi.stubEnv('XDG_STATE_HOME', resolve('state'));
    onTestFinished(() => void vi.unstubAllEnvs());

    writeOutput('class.csv', 'first');
    expect(() => writeOutput('class.csv', 'second')).toThrow(`cannot write to ${resolve('state')}`);
    expect(readFileSync('class.csv', 'utf8')).toBe('first');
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
