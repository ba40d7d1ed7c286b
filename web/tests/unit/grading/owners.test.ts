/** No row gets another student's total, unless the teacher chose that column or match, or was warned of it. */
import Papa from 'papaparse';
import { expect, test } from 'vitest';
import { handMatch } from '../../../src/grading/class/hand-matches';
import { latestMarks, type Mark } from '../../../src/grading/class/marks';
import { marksFileOf, readMarksFile } from '../../../src/grading/class/marks-file';
import { readRoster, withClues, type Roster } from '../../../src/grading/class/roster';
import type { ColumnChoice } from '../../../src/grading/class/roster-layout';
import { rowsOf, sheetOf } from '../../../src/grading/class/sheet';
import { cluesOf, type Matching } from '../../../src/grading/class/students';
import { unjudged, type Result } from '../../../src/grading/results';
import { randomBelow, sampleSize, seeds } from '../random';

const FIRST = ['Ann', 'Bo', 'Chloé', 'Dara', 'Eli', 'Femi', 'Gus', 'Hana'];
const LAST = ['Lee', 'Ng', 'Okafor', 'Reyes', 'Silva', 'Weber', 'Novak'];

const inCyrillic = (name: string): string =>
  Array.from(name.toLowerCase(), (letter) =>
    letter === ' ' ? ' ' : String.fromCharCode(0x430 + (letter.charCodeAt(0) % 32)),
  ).join('');

interface Person {
  first: string;
  last: string;
  initial: string;
  id: string;
  roll: number;
  /** Nobody else has these points, so a total shows whose it is. */
  points: number;
}

const nameOf = ({ first, last }: Person): string => `${first} ${last}`;
const listedName = ({ first, last, initial }: Person): string => `${last}, ${first} ${initial}`.trim();

interface Column {
  heading: string;
  isOwn: boolean;
  cell: (person: Person, row: number) => string;
}

const submission = (file: string, tag: string, points: number): Result => ({
  ...unjudged(file, ''),
  tag,
  exercise: 'task',
  verdict: 'unsolved',
  score: points / 100,
});

function classOf(seed: number) {
  const below = randomBelow(seed);
  const pick = <One>(all: readonly One[]): One => all[below(all.length)]!;
  const shuffled = <One>(all: readonly One[]): One[] => {
    const left = [...all];
    return all.map(() => left.splice(below(left.length), 1)[0]!);
  };

  // So few names give many classes a pair of namesakes.
  const people = shuffled(
    Array.from({ length: 4 + 2 * below(7) }, (_, nth): Person => ({
      first: pick(FIRST),
      last: pick(LAST),
      initial: pick(['', '', 'K.', 'T.']),
      id: String(2041180 + 7 * nth),
      roll: nth + 1,
      points: nth + 1,
    })),
  );

  const own = (headings: string[], cell: Column['cell']): Column => ({
    heading: pick(headings),
    isOwn: true,
    cell,
  });
  const other = (headings: string[], cell: Column['cell']): Column => ({
    ...own(headings, cell),
    isOwn: false,
  });
  const names = pick([
    [own(['Name', 'Aluno'], listedName)],
    [own(['Student', 'Navn'], nameOf)],
    [
      own(['First name', 'Etunimi'], ({ first }) => first),
      own(['Last name', 'Sukunimi'], ({ last }) => last),
    ],
  ]);
  const ids = [
    own(['Student number', 'Mtknr'], ({ id }) => id),
    own(['Roll No'], ({ roll }) => String(roll)),
  ];
  const extras = [
    own(['ФИО'], (person) => inCyrillic(nameOf(person))),
    other(['Revisor', 'Full name'], (_, row) => nameOf(people[(row + 1) % people.length]!)),
    other(['Partner'], (_, row) => (row % 6 < 2 ? nameOf(people[row ^ 1]!) : '')),
    other(['Partner no.', 'User ID'], (_, row) => people[row ^ 1]!.id),
    other(['ID', 'No.'], (_, row) => String(row + 1)),
  ];
  const columns = shuffled([...names, ...ids, ...extras.filter(() => below(3) === 0)]);

  const ways: ((person: Person) => string)[] = [
    nameOf,
    listedName,
    ({ id }) => id,
    ({ roll }) => String(roll),
    (person) => `${person.id}${pick(['', '-', '_', ' '])}${nameOf(person)}`,
  ];
  if (columns.some(({ heading }) => heading === 'ФИО')) ways.push((person) => inCyrillic(nameOf(person)));

  const [usual, hasFolders] = [pick(ways), below(3) === 0];
  const submitters = people.filter((_, nth) => nth === 0 || below(4) > 0);
  const results = submitters.map((person) => {
    // After sharing a computer, a file has somebody else's name.
    const typist = hasFolders && below(8) === 0 ? pick(people) : person;
    const folder = hasFolders ? `${listedName(person)}(${person.id})` : `upload-${person.roll}`;
    return submission(`class/${folder}/a.json`, (below(5) === 0 ? pick(ways) : usual)(typist), person.points);
  });

  const rows = people.map((person, row) => columns.map(({ cell }) => cell(person, row)));
  const list = Papa.unparse([columns.map(({ heading }) => heading), ...rows]);
  const choice = { header: 0, columns: [...columns.keys()].filter((nth) => columns[nth]!.isOwn) };
  return { people, submitters, results, list, choice };
}

function graded(list: string, results: Result[], choice?: ColumnChoice, matching: Matching = {}) {
  const rows = rowsOf(results);
  const roster = withClues(readRoster(list) as Roster, cluesOf(rows, 'Week 3'), choice);
  const syllabus = { set: ['task'], titles: new Map(), points: { task: 100 } };
  const { students } = sheetOf(rows, { ...syllabus, ...matching, roster });
  return { roster, students, inRow: (row: number) => students.find(({ entry }) => entry?.row === row) };
}

const SEEDS = seeds(sampleSize(Number(process.env['SEEDS'] ?? 200), 40));

test('without a choice, every wrong total comes with a warning', () => {
  let right = 0;
  for (const seed of SEEDS) {
    const { people, results, list } = classOf(seed);
    const { roster, inRow } = graded(list, results);

    for (const [nth, { points }] of people.entries()) {
      const { total = null, remarks = [] } = inRow(nth + 1) ?? {};
      if (total === points) right += 1;
      if (total === null || total === points) continue;

      const isWarned = roster.doubts.length > 0 || remarks.some(({ kind }) => kind === 'unclear match');
      expect(isWarned, `seed ${seed}, row ${nth + 2}\n${list}`).toBe(true);
    }
  }
  expect(right).toBeGreaterThan(3 * SEEDS.length);
});

test('with the students’ own columns, the page gives no wrong total, and asks only about namesakes and folders', () => {
  for (const seed of SEEDS) {
    const { people, submitters, results, list, choice } = classOf(seed);
    const { inRow } = graded(list, results, choice, { canAsk: true });

    for (const [nth, person] of people.entries()) {
      const own = results[submitters.indexOf(person)];
      const hasNamesake = people.some((other) => other !== person && nameOf(other) === nameOf(person));
      const mayAsk = !own || hasNamesake || own.file.includes('(');
      expect(
        mayAsk ? [null, person.points] : [person.points],
        `seed ${seed}, row ${nth + 2}\n${list}`,
      ).toContain(inRow(nth + 1)!.total);
    }
  }
});

const NAMESAKES = ['"Ng, Bo",s1001', '"Ng, Bo T.",s1002', '"Lee, Ann",s1003'];

test.each([
  ['a name that fits two rows', submission('a.json', 'Bo Ng', 5), 1],
  ['a folder that names another row', submission('Ng, Bo T.(s1002)/a.json', 'Ann Lee', 5), 3],
])('%s waits for the teacher, or else counts with a warning', (_, result, exactRow) => {
  const list = ['Name,ID', ...NAMESAKES].join('\n');

  const warned = graded(list, [result]).inRow(exactRow)!;
  expect(warned.total).toBe(5);
  expect(warned.remarks[0]!.text).toMatch(new RegExp(`row ${exactRow + 1}.*Ng, Bo T. \\(row 3\\)`));

  const { students } = graded(list, [result], undefined, { canAsk: true });
  expect(students.filter(({ total }) => total !== null)).toMatchObject([{ entry: null }]);
});

test('a match by hand follows its row through a file and a reordered list, but goes to no namesake', () => {
  const listOf = (...ids: string[]) =>
    ['No.,Name,Mtknr', ...ids.map((id, nth) => `${nth + 1},Bo Ng,${id}`)].join('\n');
  const results = [submission('a.json', 'Bo Ng', 5)];
  const { roster } = graded(listOf('s1001', 's1002'), results);

  const given = handMatch('typed bo ng', results, roster, roster.entries[1]!).map((mark) => ({
    ...mark,
    at: 1,
  }));
  const marks = latestMarks(readMarksFile(marksFileOf(given)) as Mark[]);
  const rowWithTotal = (list: string, files = results) =>
    graded(list, files, undefined, { marks }).students.find(({ total }) => total !== null)!.entry?.row;

  expect(rowWithTotal(listOf('s1001', 's1002'))).toBe(2);
  expect(rowWithTotal(listOf('s1002', 's1001'))).toBe(1);
  expect(rowWithTotal(listOf('s1001', 's1003'))).toBeUndefined();

  const nextWeek = [{ ...results[0]!, made_for: { identity: 'next', title: '', tasks: ['task'] } }];
  expect(rowWithTotal(listOf('s1001', 's1002'), nextWeek)).toBeUndefined();
});
