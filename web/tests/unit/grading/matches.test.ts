/**
 * Matches to the rows of many kinds of list, against a model that knows who wrote what. Without a confirmation, no total is in a wrong row.
 * And if every student typed the ID or the whole name that only they have, no total waits.
 */
import { readFileSync } from 'node:fs';
import Papa from 'papaparse';
import { describe, expect, test } from 'vitest';
import { columnDoubts } from '../../../src/grading/class/class-list/column-doubts';
import { handMatches } from '../../../src/grading/class/students/hand-matches';
import { latestMarks, taskId, type Mark, type Marks } from '../../../src/grading/class/marks/marks';
import { marksFileOf, readMarksFile } from '../../../src/grading/class/marks/marks-file';
import { readClassList, withClues, type ClassList } from '../../../src/grading/class/class-list/class-list';
import type { ColumnChoice } from '../../../src/grading/class/class-list/layout';
import { rowsOf, classTableOf } from '../../../src/grading/class/class-table/class-table';
import { cluesOf } from '../../../src/grading/class/students/students';
import { matchedWorkIn } from '../../../src/grading/class/class-table/suggestions';
import { unjudged, type Result } from '../../../src/grading/results';
import { sampleSize, seeds } from '../random';
import { realCore } from '../real-core';
import { classOf, type Upload } from './generated-class';

await realCore();

const resultOf = ({ path, typed, points }: Upload): Result => ({
  ...unjudged(path, ''),
  studentName: typed,
  exercise: 'task',
  verdict: 'unsolved',
  score: points / 100,
  digest: `answer ${points}`,
});

function graded(list: string, uploads: readonly Upload[], choice?: ColumnChoice, marks?: Marks) {
  const rows = rowsOf(uploads.map(resultOf));
  const classList = withClues(readClassList(list) as ClassList, cluesOf(rows, 'Week 3'), choice);
  const classTable = classTableOf(rows, {
    assignedTasks: ['task'],
    titles: new Map(),
    points: { task: 100 },
    classList: classList,
    marks,
  });

  const totals = classList.entries.map(
    (own) => classTable.students.find(({ entry }) => entry === own)!.total,
  );
  return { classList, totals, work: matchedWorkIn(classTable, true) };
}

/** As they come back from "Save marks". */
function savedMarks(...call: Parameters<typeof handMatches>): Marks {
  const marks = handMatches(...call).map((decision) => ({ ...decision, at: 1 }));
  return latestMarks(readMarksFile(marksFileOf(marks)) as Mark[]);
}

const ONCE_FAILED = [16838, 666196, 1481853, 6985558];
const SEEDS = [...ONCE_FAILED, ...seeds(sampleSize(Number(process.env['SEEDS'] ?? 400), 100))];

function generated(seed: number, isCareful: boolean) {
  const { table, ownColumns, uploads, earned } = classOf(seed, isCareful);
  const list = Papa.unparse(table);
  const choice = ownColumns && { header: 0, columns: ownColumns };
  const story = [`seed ${seed}`, list, ...uploads.map((one) => JSON.stringify(one))].join('\n');
  return { list, choice, uploads, earned, story };
}

const withBlanksFrom = (totals: (number | null)[], earned: (number | null)[]) =>
  earned.map((points, row) => (totals[row] === null ? null : points));

test('without a confirmation, no total is in a wrong row', () => {
  for (const seed of SEEDS) {
    const { list, choice, uploads, earned, story } = generated(seed, false);
    const { totals } = graded(list, uploads, choice);
    expect(totals, story).toEqual(withBlanksFrom(totals, earned));
  }
});

test('nor is it if nobody chose the columns, unless they are in doubt', () => {
  let trusted = 0;
  for (const seed of SEEDS) {
    const { list, uploads, earned, story } = generated(seed, false);
    const { classList, totals } = graded(list, uploads);
    if (columnDoubts(classList).length > 0 || classList.header < 0) continue;

    trusted += 1;
    expect(totals, story).toEqual(withBlanksFrom(totals, earned));
  }
  expect(trusted).toBeGreaterThan(SEEDS.length / 2);
});

test('if every student typed the ID or a whole name that only they have, no total waits', () => {
  for (const seed of SEEDS) {
    const { list, choice, uploads, earned, story } = generated(seed, true);
    expect(graded(list, uploads, choice).totals, story).toEqual(earned);
  }
});

test('once the teacher has confirmed what waits, every total is in its row', () => {
  for (const seed of SEEDS) {
    const { list, choice, uploads, earned, story } = generated(seed, false);
    const { classList, work } = graded(list, uploads, choice);

    const waiting = work.filter(({ waits }) => waits);
    const choices = waiting.map(({ submitter }): Parameters<typeof handMatches>[0][number] => {
      const { points } = uploads.find(({ path }) => path === submitter.files[0]!.file)!;
      const entries = classList.entries.filter((_, row) => earned[row] === points);
      if (entries.length === 0) return [submitter, 'nobody'];
      return [submitter, entries.length > 1 ? { entries, team: entries[0]!.team! } : { entries }];
    });
    expect(graded(list, uploads, choice, savedMarks(choices, classList)).totals, story).toEqual(earned);
  }
});

describe('two zips with one typed name', () => {
  const COHENS = 'Name,ID\nSam Cohen,1001\nSamantha Cohen,1002';
  const zip = (points: number, typed: string): Upload => ({ path: `${points}.zip/a.json`, typed, points });

  test('wait while a student who may shorten her name to it has no work', () => {
    const { totals, work } = graded(COHENS, [zip(5, 'Sam Cohen 1001'), zip(7, 'Sam Cohen')]);
    expect(totals).toEqual([5, null]);
    expect(work.filter(({ waits }) => waits).map(({ candidates }) => candidates.length)).toEqual([2]);

    expect(graded(COHENS, [zip(5, 'Sam Cohen'), zip(7, 'Sam Cohen')]).totals).toEqual([null, null]);
  });

  test('are one student’s if nobody else is left, and a single zip needs no confirmation', () => {
    const all = [zip(5, 'Sam Cohen'), zip(7, 'Sam Cohen'), zip(9, 'Samantha Cohen')];
    expect(graded(COHENS, all).totals).toEqual([7, 9]);
    expect(graded(COHENS, [zip(5, 'Sam Cohen')]).totals).toEqual([5, null]);

    const earlier = { ...zip(3, 'Sam Cohen'), path: '5.zip/a.earlier.json' };
    expect(graded(COHENS, [zip(5, 'Sam Cohen'), earlier]).totals).toEqual([5, null]);
  });

  /** Each zip has the tasks in its name, and each task earns 1 point. */
  function totalsOf(zips: string[], typed: string, list?: string) {
    const made_for = { identity: 'week-3', title: 'Week 3', tasks: ['a', 'b'] };
    const results = zips.flatMap((name) =>
      name.split('').map((exercise) => {
        const result = resultOf({ path: `class/${name}.zip/${exercise}.json`, typed, points: 100 });
        return { ...result, exercise, made_for };
      }),
    );
    const rows = rowsOf(results);
    const classList = list ? withClues(readClassList(list) as ClassList, cluesOf(rows, 'Week 3')) : null;

    const { students } = classTableOf(rows, {
      assignedTasks: ['a', 'b'],
      titles: new Map(),
      classList: classList,
    });
    return students.filter(({ entry }) => entry || !list).map(({ total }) => total);
  }

  test('wait if each lacks a task of the other, unless an ID or a row joins them', () => {
    const LIST = 'Name,ID\nBo Ng,1001\nCy Wu,1002';
    expect(totalsOf(['a', 'b'], 'Bo Ng')).toEqual([null, null]);
    expect(totalsOf(['a', 'b'], 'Bo Ng', LIST)).toEqual([2, null]);
    expect(totalsOf(['a', 'b'], 'Bo Ng 1001')).toEqual([2]);

    expect(totalsOf(['a', 'b'], 'Bo Ng 1001', LIST)).toEqual([2, null]);
    expect(totalsOf(['a', 'ab'], 'Bo Ng', LIST)).toEqual([2, null]);
    expect(totalsOf(['a', 'ab'], 'Bo Ng')).toEqual([2]);
  });
});

test.each([
  ['6423', '0006423', [5, null]],
  ['0006423', '6423', [5, null]],
  ['6423.0', '6423', [5, null]],
  ['6423\nAl Roy,06423', '0006423', [null, null, null]],
  ['6423\nAl Roy,06423', '06423', [null, 5, null]],
])(
  'zeros that a program adds or drops count only if the list has both forms: %j and %s',
  (ids, typed, totals) => {
    const list = `Name,ID\nBo Ng,${ids}\nCy Wu,7000`;
    expect(graded(list, [{ path: 'a.json', typed, points: 5 }]).totals).toEqual(totals);
  },
);

describe('a match by hand', () => {
  const listOf = (...ids: string[]) =>
    ['No.,Name,ID', ...ids.map((id, nth) => `${nth + 1},Bo Ng,${id}`)].join('\n');
  const LIST = listOf('s1001', 's1002');
  const upload = (path: string, points = 5, typed = 'Bo Ng'): Upload => ({ path, typed, points });

  function marksFor(uploads: Upload[], row: number): Marks {
    const { classList, work } = graded(LIST, uploads);
    const { submitter } = work.find((one) => one.submitter.files[0]!.file === uploads[0]!.path)!;
    return savedMarks([[submitter, { entries: [classList.entries[row]!] }]], classList);
  }

  test('follows its row through a reordered list, but goes to no namesake', () => {
    const uploads = [upload('a.json')];
    const totalsIn = (list: string) => graded(list, uploads, undefined, marksFor(uploads, 1)).totals;

    expect(totalsIn(LIST)).toEqual([null, 5]);
    expect(totalsIn(listOf('s1002', 's1001'))).toEqual([5, null]);
    expect(totalsIn(listOf('s1001', 's1003'))).toEqual([null, null]);
  });

  test('belongs to the work, wherever its download lies, and not to the typed name', () => {
    const marks = marksFor([upload('section-1.zip/bo.zip/a.json')], 0);
    const totalsOf = (...uploads: Upload[]) => graded(LIST, uploads, undefined, marks).totals;

    expect(totalsOf(upload('downloads/section-1/bo/a.json'))).toEqual([5, null]);
    expect(totalsOf(upload('section-2.zip/bo.zip/a.json', 7))).toEqual([null, null]);
    expect(totalsOf(upload('section-2.zip/other.zip/a.json'))).toEqual([null, null]);
  });

  test('of version 2.0 still finds its work', () => {
    const text = readFileSync(new URL('../../stored/matches-2.0.marks.json', import.meta.url), 'utf8');
    const marks = latestMarks(readMarksFile(text) as Mark[]);
    expect(graded(LIST, [upload('class/bo.zip/a.json')], undefined, marks).totals).toEqual([null, 5]);
  });

  test('tells equal answers apart', () => {
    const uploads = [upload('section-1.zip/bo.zip/a.json'), upload('section-2.zip/bo.zip/a.json')];
    const { work } = graded(LIST, uploads, undefined, marksFor(uploads, 0));
    expect(work.filter(({ waits }) => waits)).toMatchObject([
      { submitter: { path: 'section-2.zip/bo.zip' } },
    ]);
  });

  const ROLL = 'Roll no,Name,HW\n101,Bo Ng,\n102,Bo Ng,';
  test.each([
    [ROLL, 'Roll no,Name,HW\n101,Bo Ng,50\n102,Bo Ng,30', [null, 5]],
    [ROLL, 'Roll no,Name,HW,Next\n102,Bo Ng,30,\n7,Al Roy,1,\n101,Bo Ng,50,', [5, null, null]],
    ['Name,Day,HW\nBo Ng,Mon,5\nBo Ng,Fri,3', 'Name,Day,HW\nBo Ng,Fri,5\nBo Ng,Mon,3', [5, null]],
    ['Name,HW\nBo Ng,\nBo Ng,', 'Name,HW\nBo Ng,50\nBo Ng,30', [null, 5]],
    ['Name,HW\nBo Ng,50%\nBo Ng,30%', 'Name,HW\nBo Ng,30%\nBo Ng,20%', [null, 5]],
    // The teacher may have sorted the rows, or corrected the grades.
    ['Name,HW\nBo Ng,50\nBo Ng,30', 'Name,HW\nBo Ng,30\nBo Ng,50', [null, null]],
    ['No.,Name,HW\n1,Bo Ng,50\n2,Bo Ng,30', 'No.,Name,HW\n1,Bo Ng,30\n2,Bo Ng,50', [null, null]],
    ['Name,HW\nBo Ng,\nBo Ng,', 'Name,HW\nAl Roy,\nBo Ng,\nBo Ng,', [null, null, null]],
  ])('to the second namesake in %j goes by her own columns in %j', (before, after, totals) => {
    const uploads = [upload('a.json')];
    const { classList, work } = graded(before, uploads);
    const marks = savedMarks([[work[0]!.submitter, { entries: [classList.entries[1]!] }]], classList);
    expect(graded(after, uploads, undefined, marks).totals).toEqual(totals);
  });

  test('in another list keeps the marks that the work got in a download', () => {
    function matched(path: string, list: string, earlier: readonly Mark[]) {
      const rows = rowsOf([{ ...resultOf(upload(path)), profile: 'bo' }]);
      const classList = withClues(readClassList(list) as ClassList, cluesOf(rows, 'Week 3'));
      const tableWith = (marks: readonly Mark[]) =>
        classTableOf(rows, {
          assignedTasks: ['task'],
          titles: new Map(),
          classList,
          marks: latestMarks(marks),
        });

      const { submitter } = matchedWorkIn(tableWith(earlier), true)[0]!;
      const match = savedMarks([[submitter, { entries: [classList.entries[0]!] }]], classList);
      const marks = [...earlier, ...match.values()];
      return { marks, student: tableWith(marks).students[0]! };
    }

    const first = matched('all.zip/Bo Ng_501_assignsubmission_file/bo.zip/a.json', LIST, []);
    const mark: Mark = { ...taskId(first.student.files[0]!), share: 1, comment: '', at: 2 };
    const later = matched('bo.zip/a.json', 'Name,Day\nBo Ng,Mon\nBo Ng,Fri', [...first.marks, mark]);
    expect(later.student.total).toBe(1);
  });

  test('changes an automatic match', () => {
    const uploads = [upload('a.json', 5, 'Bo Ng s1001')];
    expect(graded(LIST, uploads).totals).toEqual([5, null]);
    expect(graded(LIST, uploads, undefined, marksFor(uploads, 1)).totals).toEqual([null, 5]);
  });
});
