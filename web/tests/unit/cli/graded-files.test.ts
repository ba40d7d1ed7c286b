/** How the command line handles folders of submissions and their results. */
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { titlesOf } from '../../../cli/teach/exercises';
import { assignmentWarnings, uploadCheck } from '../../../cli/teach/upload-check';
import { filesIn, textOf, skippedNote } from '../../../cli/teach/submissions';
import { merge } from '../../../cli/teach/merge';
import { asGradescope, checkFiles, outputResults } from '../../../cli/teach/results';
import { NoText } from '../../../src/files/decoded';
import { unjudged, unread, type Result } from '../../../src/grading/results';
import { isJudged } from '../../../src/share/submission-files';
import { skipWithout } from '../../system';
import { realCore } from '../real-core';

vi.mock('../../../cli/core', () => ({ loadCore: () => Promise.resolve() }));
await realCore();

const result = (file: string, more: Partial<Result> = {}): Result => ({
  ...unjudged(file, ''),
  verdict: 'solved',
  exercise: 'find-the-bug',
  kind: 'bug',
  studentName: 'ada',
  score: 1,
  ...more,
});

let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'graded-'));
});
afterAll(() => rm(folder, { recursive: true }));

/** Standard output and standard error. */
let printed = '';
let stderr = '';
beforeEach(() => {
  [printed, stderr] = ['', ''];
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => Boolean((printed += String(text))));
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => Boolean((stderr += String(text))));
});

describe('in a folder', () => {
  test('an unreadable subfolder is reported, and does not block the rest', async ({ skip }) => {
    skipWithout('file names that are not UTF-8', skip);
    const week = join(folder, 'week');
    await mkdir(week);
    // A name that is not UTF-8, as in old archives: Node decodes it to a path that does not exist.
    await mkdir(Buffer.concat([Buffer.from(`${week}/jos`), Buffer.from([0xe9])]));
    await writeFile(join(week, 'ada.json'), '{}');
    const { files } = await filesIn([week]);
    expect(files.map((file) => file.slice(week.length + 1))).toEqual(['ada.json', 'jos\ufffd']);
    expect(await textOf(files[1]!)).toBeNull();
  });

  test('a file in an old encoding gets a result that says so, and no student’s name', async () => {
    const file = join(folder, 'jose.json');
    await writeFile(file, Buffer.from('{\n"hand_in": 1, "tag": "José"}', 'latin1'));
    const why = await textOf(file);
    expect(why).toBeInstanceOf(NoText);
    const read = unread(file, why as NoText);
    expect([read.verdict, read.studentName]).toEqual(['unreadable', '']);
    expect(read.reason).toBe('this is not in UTF-8. Save it again as UTF-8');
  });

  test('system files are neither judged nor counted as skipped', async () => {
    const mac = join(folder, 'mac');
    await mkdir(join(mac, '__MACOSX'), { recursive: true });
    const names = ['ada.json', '__MACOSX/._ada.json', '.DS_Store', 'notes.txt'];
    for (const name of names) await writeFile(join(mac, name), '{}');
    const found = await filesIn([mac]);
    expect(found.files).toEqual([join(mac, 'ada.json')]);
    expect(skippedNote(found)).toMatch(/^1 file was skipped/);
  });
});

test('a submission with extra keys is still judged as a submission', () => {
  const exercise = { id: 'two-leaders', title: 'Easy', kind: 'schedule', scenario: {} };
  expect(isJudged(JSON.stringify(exercise))).toBe(false);
  expect(isJudged(JSON.stringify({ hand_in: 1, ...exercise }))).toBe(true);
  expect(isJudged(JSON.stringify({ ...exercise, hand_in: 1 })), 'in any order').toBe(true);
});

describe('of several submissions for an exercise', () => {
  const scores = (...results: Result[]) =>
    (asGradescope(results) as { tests: { score: number }[] }).tests.map(({ score }) => score);
  const [right, wrong] = [result('a.json'), result('b.json', { verdict: 'unsolved', score: 0.5 })];
  const spoilt = result('c.json', { verdict: 'tampered', score: 0 });

  test('the worst guess counts, so that submitting every answer does not pay', () => {
    expect(scores(right, wrong)).toEqual([5]);
    expect(scores(spoilt, wrong, right), 'in any order').toEqual([5]);
    expect(scores(spoilt, right), 'what could not be judged is no guess').toEqual([10]);
  });

  test('the best counts where there is nothing to guess', () => {
    const acted = (of: Result): Result => ({ ...of, kind: 'schedule', exercise: 'two-leaders' });
    expect(scores(acted(wrong), acted(right), acted(wrong))).toEqual([10]);
  });
});

describe('a task with a random ID', () => {
  const id = '0123456789abcdef';
  const titles = titlesOf([id, 'chosen'].map((one) => JSON.stringify({ id: one, title: 'Who leads?' })));

  test('is printed by its title, and any other task by its ID', async () => {
    const results = [result('a.json', { exercise: id }), result('b.json', { exercise: 'chosen' })];
    await outputResults(results, {}, undefined, { titles });
    expect(printed).toContain('a.json: solved, Who leads? of ada\nb.json: solved, chosen of ada');
  });

  test("has its title in Gradescope's notes", () => {
    const right = result('a.json', { exercise: id });
    const earlier = { identity: 'week-1', title: 'Week 1', tasks: [] };
    const reports = [
      asGradescope([right, { ...right, file: 'b.json', verdict: 'unsolved', score: 0 }], { titles }),
      asGradescope([{ ...right, verdict: 'other-version', score: 0 }], { titles }),
      uploadCheck([right], ['chosen'], [], titles),
      assignmentWarnings([result('a.json', { made_for: earlier })], [{ ...earlier, tasks: [id] }], titles),
    ];
    for (const report of reports) {
      expect(JSON.stringify(report)).toContain('Who leads?');
      expect(JSON.stringify(report)).not.toContain(id);
    }
  });
});

describe('results', () => {
  const results = [result('a.json', { studentName: 'José' })];

  test('are printed as a table for "-", with nothing else', async () => {
    await outputResults(results, { csv: '-' });
    expect(printed).toMatch(/^file,tag,.*\r\na\.json,José,/);
    expect(printed).not.toContain('1 submission');
    await expect(checkFiles({ csv: '-', json: true })).rejects.toThrow(
      'only one of --json, --csv - and --gradescope - can be printed',
    );
  });

  test('are written with a byte order mark, so that spreadsheets read UTF-8', async () => {
    const table = join(folder, 'table.csv');
    await outputResults(results, { csv: table });
    expect([...(await readFile(table))].slice(0, 4)).toEqual([0xef, 0xbb, 0xbf, 'f'.charCodeAt(0)]);
    expect(printed).toContain('1 submission: 1 solved');
  });

  test('that differ for one file are reported when merged', async () => {
    const shards = [result('a.json'), result('a.json'), result('a.json', { score: 0, verdict: 'unsolved' })];
    const names = shards.map((_, nth) => join(folder, `${nth}.ndjson`));
    for (const [nth, shard] of shards.entries()) await writeFile(names[nth]!, JSON.stringify(shard));
    await merge().run(names.slice(0, 2));
    expect(stderr).toBe('');
    await merge().run(names);
    expect(stderr).toBe('a.json has conflicting results: the last one counts\n');
    expect(printed).toContain('1 submission: 1 unsolved');
  });
});
