import { describe, expect, test } from 'vitest';
import { readClassList, type ClassList } from '../../../src/grading/class/class-list/class-list';
import { unjudged, type Result } from '../../../src/grading/results';
import { codeSubmissionFile } from '../../../src/share/shared-program';
import { answerIn } from '../../../src/grading/answer';
import {
  rowsOf,
  classTableOf,
  type GradingOptions,
} from '../../../src/grading/class/class-table/class-table';
import { tableAsCsv } from '../../../src/grading/class/class-table/table-csv';
import { randomBelow, seeds } from '../random';
import { realCore } from '../real-core';

await realCore();

const result = (
  studentName: string,
  exercise: string,
  score: number,
  more: Partial<Result> = {},
): Result => ({
  ...unjudged(`${exercise}-${studentName}.json`, ''),
  verdict: score === 1 ? 'solved' : 'unsolved',
  studentName,
  profile: studentName.normalize().toLowerCase().replaceAll(' ', ''),
  exercise,
  score,
  ...more,
});

const titles = new Map(Object.entries({ vote: 'Vote', split: 'Split', extra: 'Extra' }));

const lines = (results: Result[], more: Partial<GradingOptions> = {}): string[] =>
  tableAsCsv(classTableOf(rowsOf(results), { assignedTasks: ['split', 'vote'], titles, ...more }))
    .trimEnd()
    .split('\r\n');

describe('the class table', () => {
  test('has the assignment’s tasks in order, totals, and what is missing', () => {
    const results = [result('bob', 'vote', 1), result('ada', 'vote', 0.5), result('ada', 'split', 1)];
    expect(lines([...results, result('bob', 'extra', 1)])).toEqual([
      'Student,Split,Vote,Extra (not counted),Total,Out of,Missing,Notes',
      'ada,1,0.5,,1.5,2,,',
      expect.stringMatching(/^bob,missing,1,1,,2,Split,.*another version.*“Extra”/),
    ]);
  });

  test('weights each task by its points, and counts a task without points as one', () => {
    const results = [result('ada', 'vote', 0.5), result('ada', 'split', 1), result('bob', 'split', 1)];
    expect(lines(results, { points: { vote: 5 } }).slice(1)).toEqual([
      'ada,1,2.5,3.5,6,,',
      'bob,1,missing,1,6,Vote,',
    ]);
  });

  test('counts the worst of several answers to puzzles, so that guessing does not pay', () => {
    const guess = (score: number) =>
      result('ada', 'vote', score, {
        file: `${score}.json`,
        kind: 'puzzles',
        parts: [{ says: '', met: false }],
        part_scores: [score],
      });
    const tampered = result('ada', 'vote', 0, { verdict: 'tampered' });
    expect(lines([guess(1), tampered, guess(0.5)])[1]).toMatch(
      /^ada,missing,0.5,0.5,2,Split,.*Vote: combination of 3 files/,
    );
  });

  test('without an assignment counts every known task that was submitted', () => {
    const results = [result('ada', 'split', 1), result('bob', 'vote', 1)];
    expect(
      lines([...results, result('bob', 'made-up', 0, { verdict: 'unknown-exercise' })], {
        assignedTasks: null,
      }),
    ).toEqual([
      'Student,Vote,Split,made-up (not counted),Total,Out of,Missing,Notes',
      'ada,missing,1,,1,2,Vote,',
      'bob,1,missing,unknown-exercise,1,2,Split,',
    ]);
  });

  test('tells tasks of the same title apart by their ids', () => {
    const [head] = lines([], { titles: new Map([...titles, ['split', 'Vote']]) });
    expect(head).toMatch(/^Student,Vote \(split\),Vote \(vote\),Total/);
  });

  test('joins spellings of a name, counts the best of several files, and says so', () => {
    const results = [result('José  Ruiz', 'vote', 0.5), result('jose\u0301 ruiz ', 'vote', 1)];
    expect(lines(results).slice(1)).toEqual([
      expect.stringMatching(/^José Ruiz,missing,1,1,2,Split,Vote: best of 2 files/),
    ]);
  });

  test('goes by the uploader where Canvas names one, and marks a friend’s file', () => {
    const from = (file: string, exercise: string) => result('ada', exercise, 1, { file, sequence: 'heal' });
    const results = [
      from('ada_1_10_a.json', 'vote'),
      from('ada_LATE_1_11_b.json', 'split'),
      from('bob_2_12_a.json', 'vote'),
    ];
    expect(lines(results).slice(1)).toEqual([
      'ada (ada),1,1,2,2,,"Canvas marked the upload as late. No points were deducted.; Vote: alike, group 1",1',
      'bob,missing,1,,2,Split,"Uploaded work made under another student’s name, “ada”. The total stays blank until you confirm it.; Vote: alike, group 1",2',
    ]);
  });

  test('gives no score where the judge could not tell, and keeps files that fit no cell', () => {
    const results = [result('ada', 'vote', 0, { verdict: 'wrong-seed' }), unjudged('lost.json', 'gone')];
    expect(lines(results).slice(1)).toEqual([
      'ada,missing,wrong-seed,,2,Split,Could not grade Vote (wrong-seed).',
      'lost.json,,,,,,names no student or no exercise: unjudged',
    ]);
  });

  test('has a row for each name of the class list, and no formula', () => {
    expect(
      lines([result('Ada', 'vote', 1)], { classList: readClassList('ada\r\n\n=bob') as ClassList }).slice(1),
    ).toEqual([
      `'=bob,missing,missing,,2,"Split; Vote",No submission was found.`,
      'ada,missing,1,1,2,Split,',
    ]);
  });
});

describe('the answer in a submission', () => {
  const submission = JSON.stringify({
    answers: [{ question: 'who', answer: 'S2' }],
    settings: { heartbeat_ms: 70 },
    rule: 'ApplyOnce',
    actions: [{ at_ms: 5, do: 'crash', replica: 'S1' }],
  });

  test('words a request alike in any order of its fields', () => {
    const put = { at_ms: 5, do: 'request', client: 'C1', to: 'leader', key: 'x', op: 'put', value: '1' };
    const actions = [put, Object.fromEntries(Object.entries(put).toReversed())];
    const line = ['5 ms', 'C1 sends “put x=1”'];
    expect(answerIn(JSON.stringify({ actions })).lines).toEqual([line, line]);
  });

  test('has questions in the exercise’s words, settings, the rule and the actions', () => {
    expect(answerIn(submission, '{"questions":[{"id":"who","says":"Who leads?"}]}').lines).toEqual([
      ['Who leads?', 'S2'],
      ['heartbeat_ms', '70'],
      ['The missing rule', 'ApplyOnce'],
      ['5 ms', 'crash S1'],
    ]);
  });

  test('has the code of a step', () => {
    const code = codeSubmissionFile({
      step: 'vote',
      studentName: 'ada',
      main: 'a.py',
      files: { 'a.py': 'pass' },
    });
    expect(answerIn(code).program?.files).toEqual({ 'a.py': 'pass' });
  });

  test.each(seeds(50))('is text, whatever the file holds (seed %i)', (seed) => {
    const below = randomBelow(seed);
    const odd = (depth: number): unknown =>
      [
        () => null,
        () => below(9),
        () => 'x',
        () => [odd(depth - 1)],
        () =>
          Object.fromEntries(
            ['answers', 'question', 'settings', 'rule', 'actions'].map((key) => [key, odd(depth - 1)]),
          ),
      ][depth === 4 ? 4 : below(depth > 0 ? 5 : 3)]!();
    const { lines } = answerIn(JSON.stringify(odd(4)), JSON.stringify(odd(4)));
    expect(lines.flat().filter((part) => typeof part !== 'string')).toEqual([]);
  });
});
