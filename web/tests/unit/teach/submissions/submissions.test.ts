import { readFileSync } from 'node:fs';
import { describe, expect, test, vi } from 'vitest';
import type { Judgement } from '../../../../src/engine/protocol/exercise-protocol';
import type { ExerciseReply } from '../../../../src/engine/jobs/core-client';
import { unjudged, type Result } from '../../../../src/grading/results';
import { rowsOf } from '../../../../src/grading/class/class-table/class-table';
import { asCsv } from '../../../../src/grading/compare-results';
import { setDebuggerLoader, type DebuggerParts } from '../../../../src/panels/programs';
import { sortedBy } from '../../../../src/teach/class-table/table';
import { judgeAll, CrashRetryQueue, type Submission } from '../../../../src/teach/submissions/judges';
import { realCore } from '../../real-core';

await realCore();

const result = (file: string, more: Partial<Result> = {}): Result => ({
  ...unjudged(file, ''),
  verdict: 'solved',
  exercise: 'two-leaders',
  studentName: file,
  score: 1,
  ...more,
});

const sixTimes = (action: string): string => Array<string>(6).fill(action).join(', ');

describe('similar submissions', () => {
  test('share a number, whatever lies between them', () => {
    const actions = ['crash S1', 'restart S1', 'crash S1', 'heal', 'restart S1'];
    const rows = rowsOf(actions.map((action, nth) => result(`s${nth}`, { sequence: sixTimes(action) })));
    expect(rows.map(({ group }) => group)).toEqual([1, 2, 1, 0, 2]);
    expect(rows.map(({ alike }) => alike)).toEqual([1, 1, 1, 0, 1]);
  });

  test('exclude the same student twice, other exercises, and submissions without actions', () => {
    const rows = rowsOf([
      result('a', { sequence: sixTimes('crash S1'), studentName: 'ada' }),
      result('b', { sequence: sixTimes('crash S1'), studentName: 'ada' }),
      result('c', { sequence: sixTimes('crash S1'), exercise: 'figure-8' }),
      result('d', { sequence: '' }),
      result('e', { sequence: '' }),
    ]);
    expect(rows.map(({ group }) => group)).toEqual([0, 0, 0, 0, 0]);
  });

  test('exclude two students who find the same short solution', () => {
    const sequence = 'crash S3, crash S4, crash S5, request S1, restart S4';
    expect(rowsOf([result('a', { sequence }), result('b', { sequence })])).toMatchObject([
      { alike: 0 },
      { alike: 0 },
    ]);
  });

  test('include an unchanged copy of another student’s file', () => {
    const copied = (...files: string[]) =>
      rowsOf(files.map((file) => result(file, { sequence: 'crash S1', studentName: 'ada' }))).map(
        ({ alike }) => alike,
      );
    expect(copied('Ada_12/two-leaders-ada.json', 'Bob_34/two-leaders-ada.json')).toEqual([1, 1]);
    expect(copied('ada_12_345_two-leaders-ada.json', 'bob_34_567_two-leaders-ada.json')).toEqual([1, 1]);
    expect(copied('ada_12_345_two-leaders-ada.json', 'ada_12_567_two-leaders-ada-1.json')).toEqual([0, 0]);
  });

  test('from six actions on, may differ in replica names or in one action', () => {
    const long = 'crash S1, restart S1, crash S2, isolate S3, heal, time_out S2';
    const others = [
      long.replaceAll('S1', 'S5').replaceAll('S2', 'S1'),
      long.replace('heal', 'request S4'),
      `${long}, heal`,
      long.replace('crash S2', 'time_out S4').replace('heal', 'restart S2'),
    ];
    const rows = rowsOf([long, ...others].map((sequence, nth) => result(`s${nth}`, { sequence })));
    expect(rows.map(({ group }) => group)).toEqual([1, 1, 1, 1, 0]);
    expect(rows[0]!.alike).toBe(3);
    const short = ['crash S1, crash S2', 'crash S2, crash S1'];
    expect(rowsOf(short.map((sequence, nth) => result(`s${nth}`, { sequence })))[0]!.group).toBe(0);
  });
});

describe('the table is sorted', () => {
  const rows = rowsOf([
    result('s10', { actions: 2, sequence: sixTimes('a') }),
    result('s9', { actions: 10, sequence: sixTimes('b') }),
    result('S2', { actions: 10, sequence: sixTimes('a'), verdict: 'unsolved' }),
  ]);
  const files = (by: Parameters<typeof sortedBy>[1], down = false) =>
    sortedBy(rows, by, down).map(({ file }) => file);

  test('by numbers as numbers, also within names', () => {
    expect(files('actions')).toEqual(['s10', 's9', 'S2']);
    expect(files('actions', true)).toEqual(['s9', 'S2', 's10']);
    expect(files('who')).toEqual(['S2', 's9', 's10']);
  });

  test('by similarity group, with unique submissions last', () => {
    expect(files('group')).toEqual(['s10', 'S2', 's9']);
    expect(files('verdict')).toEqual(['s10', 's9', 'S2']);
  });
});

test('the CSV quotes what students wrote, and never turns it into a formula', () => {
  const csv = asCsv([
    result('x.json', {
      studentName: '=HYPERLINK("http://x")',
      reason: 'one, "two"\nthree',
      score: 1 / 3,
      verdict: 'unsolved',
    }),
    result('y;z.json'),
  ]);
  expect(csv).toBe(
    'file,tag,exercise,verdict,score,actions,rank,alike,sequence,reason\r\n' +
      'x.json,"\'=HYPERLINK(""http://x"")",two-leaders,unsolved,0.3333,0,,0,,"one, ""two""\nthree"\r\n' +
      '"y;z.json","y;z.json",two-leaders,solved,1,0,,0,,\r\n',
  );
});

type SpawnJudge = Parameters<typeof judgeAll>[2];

/** Fake workers that do what the submission says: "die", "hang", or a verdict. */
function fakeJudges() {
  const counts = { spawned: 0, ended: 0, max: 0, now: 0 };
  const spawn = (() => {
    counts.spawned += 1;
    const judge = {
      isOpen: true,
      ask: async ({ submission }: { submission: string }): Promise<ExerciseReply<'judge'>> => {
        if (!judge.isOpen) throw new Error('it is closed');
        counts.max = Math.max(counts.max, ++counts.now);
        await Promise.resolve();
        if (submission === 'hang') return new Promise(() => undefined);
        counts.now -= 1;
        if (submission === 'die') {
          judge.close();
          throw new Error('out of memory');
        }
        return { answer: result('', { studentName: submission }) as Judgement };
      },
      close() {
        counts.ended += Number(judge.isOpen);
        judge.isOpen = false;
      },
    };
    return judge;
  }) as unknown as SpawnJudge;
  return { counts, spawn };
}

const submissions = (...texts: (string | null)[]): Submission[] =>
  texts.map((text, nth) => ({ name: `${nth}.json`, text: () => Promise.resolve(text) }));

async function judged(all: Submission[], spawn: SpawnJudge, workers: number, cancel = new AbortController()) {
  vi.stubGlobal('navigator', { hardwareConcurrency: workers });
  const found: string[] = [];
  await judgeAll(
    all,
    {
      salts: ['s'],
      own: [],
      cancel: cancel.signal,
      judged: (index, { verdict, studentName, reason }) => {
        found[index] = `${verdict} ${studentName || reason}`;
        if (found.filter(Boolean).length === 2 && all.length > 50) cancel.abort();
      },
    },
    spawn,
  );
  return found;
}

describe('submissions are judged in parallel', () => {
  test('once each and in order, by no more workers than there are submissions', async () => {
    const { counts, spawn } = fakeJudges();
    expect(await judged(submissions('a', 'b', 'c', 'd', 'e'), spawn, 3)).toEqual(
      ['a', 'b', 'c', 'd', 'e'].map((studentName) => `solved ${studentName}`),
    );
    expect(counts).toMatchObject({ spawned: 3, ended: 3, max: 3 });
    const few = fakeJudges();
    await judged(submissions('a'), few.spawn, 4);
    expect(few.counts.spawned).toBe(1);
  });

  test('an unreadable one, or one that kills its worker, gets a row, and the others are still judged', async () => {
    const { counts, spawn } = fakeJudges();
    expect(await judged(submissions('a', null, 'die', 'b'), spawn, 1)).toEqual([
      'solved a',
      'unjudged it cannot be read',
      'unjudged the grader failed: out of memory',
      'solved b',
    ]);
    expect(counts).toMatchObject({ spawned: 2, ended: 2 });
  });

  test('judging gives up if no worker answers at all', async () => {
    const { counts, spawn } = fakeJudges();
    const found = await judged(submissions(...Array<string>(40).fill('die')), spawn, 1);
    expect(found).toHaveLength(40);
    expect(found.at(-1)).toBe('unjudged the grader failed: it is closed');
    expect(counts.spawned).toBeLessThan(6);
  });

  test('cancelling stops it and every worker, even one that hangs', async () => {
    const { counts, spawn } = fakeJudges();
    const found = await judged(submissions('hang', ...Array<string>(99).fill('a')), spawn, 2);
    expect(found.filter(Boolean)).toHaveLength(2);
    expect(counts.ended).toBe(counts.spawned);
  });
});

test.for([
  { name: 'Zoë Müller 4711', expected: { verdict: 'solved', score: 1, generated_for: 'Zoë Müller' } },
  { name: 'Bo Marlin', expected: { verdict: 'wrong-seed', score: 0 } },
])('a name in a file of code that is corrected to “$name” is checked', async ({ name, expected }) => {
  // The debugger's judge knows only the name in `tag`.
  const judgeOnPage = () => Promise.resolve(result('0.json', { studentName: 'Zoë Müller' }));
  const parts: Partial<DebuggerParts> = { codeJudge: () => Promise.resolve({ judgeOnPage }) };
  setDebuggerLoader(() => Promise.resolve({ parts: parts as DebuggerParts }));
  vi.stubGlobal('navigator', { hardwareConcurrency: 1 });

  const code = readFileSync(new URL('../../../stored/programs/submission-js.json', import.meta.url), 'utf8');
  const corrected = JSON.stringify({ ...(JSON.parse(code) as object), corrected_name: name });
  const onJudged = vi.fn<(index: number, result: Result) => void>();
  const judging = { salts: ['s'] as const, own: [], cancel: new AbortController().signal, judged: onJudged };
  await judgeAll(submissions(corrected), judging, fakeJudges().spawn);

  expect(onJudged.mock.calls).toMatchObject([[0, { ...expected, studentName: name }]]);
});

test('after a crash of the sandboxes each submission of code runs again alone, and only the culprit fails', async () => {
  const [turns, running] = [new CrashRetryQueue(), new Set<string>()];
  const runs: string[] = [];
  const judge = (name: string) =>
    turns.judge(async () => {
      running.add(name);
      for (let turn = 0; turn < 20; turn++) await Promise.resolve();
      const hasCrashed = running.has('hog');
      runs.push([...running].join('+'));
      await Promise.resolve();
      running.delete(name);
      return { result: hasCrashed ? 'crashed' : 'solved', hasCrashed };
    });
  const results = await Promise.all([judge('hog'), judge('ada')]);
  expect([...results, await judge('bob')]).toEqual(['crashed', 'solved', 'solved']);
  expect(runs).toEqual(['hog+ada', 'hog+ada', 'hog', 'ada', 'bob']);
});
