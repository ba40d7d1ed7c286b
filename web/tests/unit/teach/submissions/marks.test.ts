/** Marks for written answers, from the real grader's results to the class table. */
import { beforeAll, expect, test, vi } from 'vitest';
import { askExercise } from '../../../../src/engine/jobs/ask-exercise';
import {
  answerId,
  latestMarks,
  withMarks,
  type AnswerId,
  type Mark,
} from '../../../../src/grading/class/marks/marks';
import { marksFileOf, readMarksFile } from '../../../../src/grading/class/marks/marks-file';
import { rowsOf, classTableOf } from '../../../../src/grading/class/class-table/class-table';
import { tableAsCsv } from '../../../../src/grading/class/class-table/table-csv';
import { type Result } from '../../../../src/grading/results';
import { asCsv } from '../../../../src/grading/compare-results';
import { RIGHT, SALT, sealed, STRAGGLER, submission } from '../../../straggler';
import { randomBelow, seeds } from '../../random';
import { realCore } from '../../real-core';
import { stubStorage } from '../../stored';

beforeAll(async () => void (await realCore())());

const ANSWERS = { ...RIGHT, why: 'Its log is behind.' };

const graded = (submitted = submission(ANSWERS), exercise = sealed()): Result => ({
  file: 'ana.json',
  ...askExercise({ ask: 'judge', submission: submitted, salt: SALT, own: [exercise] }),
});

const markFor = (result: Result, share: number | null, at = 1): Mark & AnswerId => ({
  ...answerId(result, result.items!.at(-1)!),
  share,
  comment: '',
  at,
});

function classTableWith(results: Result[], ...marks: Mark[]) {
  const rows = rowsOf(results.map((result, nth) => ({ ...result, file: `${nth}.json`, profile: 'ana' })));
  const titles = new Map([['straggler', 'The straggler']]);
  return classTableOf(rows, { assignedTasks: null, titles, marks: latestMarks(marks) });
}

const total = (results: Result[], ...marks: Mark[]) => classTableWith(results, ...marks).students[0]!.total;

test('an unmarked answer leaves blanks, while an empty one and a mark of 0 count', () => {
  expect(tableAsCsv(classTableWith([graded()]))).toContain('Ana,not marked,,10,');
  expect(asCsv([withMarks({ ...graded(), max_points: 10 }, new Map())])).toMatch(/,unjudged,,.*,,10\r\n$/);

  expect(total([graded(submission(RIGHT))])).toBe(6);
  expect(total([graded()], markFor(graded(), 0))).toBe(6);
  expect(total([graded()], markFor(graded(), null, 2), markFor(graded(), 1))).toBeNull();
});

test('a mark survives an edit and an unchanged text, and applies to nothing else', () => {
  const mark = markFor(graded(), 0.5);
  const asks = STRAGGLER.asks.map((ask) => (ask.written ? { ...ask, says: 'Why?', points: 8 } : ask));

  expect(total([graded(submission(ANSWERS), sealed({ asks }))], mark)).toBe(10);
  expect(total([graded(submission({ why: `${ANSWERS.why}\n` }, { studentName: 'ANA' }))], mark)).toBe(5);

  expect(total([graded(submission({ why: 'Its log is ahead.' }))], mark)).toBeNull();
  expect(total([graded(submission(ANSWERS, { studentName: 'Ben' }))], mark)).toBeNull();
  expect(total([{ ...graded(), made_for: { identity: 'other', title: '', tasks: [] } }], mark)).toBeNull();
});

test('across uploads, the worse choice counts, and the best goal and text', () => {
  const first = graded(submission({ who: 's1', why: 'No idea.' }));
  const second = graded(submission(ANSWERS, { run: {} }));

  for (const uploads of [
    [first, second],
    [second, first],
  ]) {
    expect(total(uploads, markFor(first, 0.25))).toBeNull();
    expect(total(uploads, markFor(first, 0.25), markFor(second, 0.75))).toBe(0 + 1 + 3 + 3);
  }
});

test('the class table names an answer that is not a number, and keeps it as text', () => {
  const csv = tableAsCsv(classTableWith([graded(submission({ when: '1;=2+3' }))]));
  expect(csv).toContain("“1;'=2+3” is not a number");
});

test.each(seeds(2))('a damaged file of marks is refused, or has valid marks (seed %i)', (seed) => {
  const below = randomBelow(seed);
  const marks: Mark[] = [{ ...markFor(graded(), 0.25), comment: '“Größe” <b> 盐' }];

  const given = { assignment: 'a', task: 't', share: 1, comment: '', at: 2 };
  marks.push(
    {
      ...given,
      kind: 'item',
      name: 'Ana',
      question: 'q',
      digest: '0a',
      uploader: 'Canvas 101 ana',
      kept: '1f',
    },
    {
      ...given,
      kind: 'task',
      name: 'Ana',
      digest: '0b',
      upload: 'work 1',
      profile: '0c',
      givenTo: 'work 2',
      notFor: ['work 3'],
    },
    { ...given, kind: 'missing', name: 'Ana' },
    { ...given, kind: 'accepted', question: 'q', digest: '0a' },
  );

  const to = { name: 'Ana Lima', ids: ['s1001'], place: '0a 1' };
  marks.push({ ...given, task: '', kind: 'match', submitter: 'typed ana', to });

  const text = marksFileOf(marks);
  expect(text).toContain('"raft_playground_marks":5');
  expect(readMarksFile(text)).toEqual(marks);

  for (let round = 0; round < 500; round++) {
    const at = below(text.length);
    const read = readMarksFile(text.slice(0, at) + '9-"[,'.charAt(below(6)) + text.slice(at + below(3)));
    if ('place' in read) continue;
    for (const { share } of read) expect(share! >= 0 && share! <= 1).toBe(true);
  }
});

test('two tabs keep each other’s marks, and an older file replaces none', async () => {
  stubStorage('localStorage');
  const [ana, ben] = [markFor(graded(), 0), markFor(graded(submission(ANSWERS, { studentName: 'Ben' })), 0)];
  const openTab = () => {
    vi.resetModules();
    return import('../../../../src/teach/submissions/stored-marks');
  };
  const [one, other] = [await openTab(), await openTab()];

  one.setMark(ana, 1, '');
  other.setMark(ben, 0.5, '');
  one.storeFromFile([ana, ben]);

  const stored = [...(await openTab()).marks.value.values()].filter((mark) => mark.kind === 'written');
  expect(Object.fromEntries(stored.map(({ name, share }) => [name, share]))).toEqual({ Ana: 1, Ben: 0.5 });
});
