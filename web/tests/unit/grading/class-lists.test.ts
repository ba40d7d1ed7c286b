/** A class list is matched by its content, whatever the language of its headings. */
import { describe, expect, test } from 'vitest';
import { columnFor, fillGradebook } from '../../../src/grading/class/gradebook/gradebook';
import { readClassList, withClues, type ClassList } from '../../../src/grading/class/class-list/class-list';
import type { ColumnChoice } from '../../../src/grading/class/class-list/layout';
import { rowsOf, classTableOf } from '../../../src/grading/class/class-table/class-table';
import { cluesOf } from '../../../src/grading/class/students/students';
import { unjudged, type Result } from '../../../src/grading/results';
import { realCore } from '../real-core';

await realCore();

const submission = (file: string, studentName: string, points: number): Result => ({
  ...unjudged(file, ''),
  studentName,
  exercise: 'task',
  verdict: 'unsolved',
  score: points / 10,
});

const CLASS = [submission('a', 'Ann Lee', 1), submission('b', 'Bo Ng', 2), submission('c', 'Cy Müller', 3)];

function graded(list: string, results = CLASS, choice?: ColumnChoice) {
  const rows = rowsOf(results);
  const classList = withClues(readClassList(list) as ClassList, cluesOf(rows, 'Week 3'), choice);
  const gradingOptions = {
    assignedTasks: ['task'],
    titles: new Map(),
    points: { task: 10 },
    countsLatest: true,
  };
  const classTable = classTableOf(rows, { ...gradingOptions, classList: classList });

  const totals = classList.entries.map(
    (own) => classTable.students.find(({ entry }) => entry === own)!.total,
  );
  return {
    ...fillGradebook(classList, classTable, columnFor(classList, 'Week 3', 10)!, { outOf: 10 }),
    classList,
    classTable,
    totals,
  };
}

const PEOPLE = [
  ['Ann', 'Lee'],
  ['Bo', 'Ng'],
  ['Cy', 'Müller'],
] as const;

/** A column's heading, and its cell in the row of the student with this index. */
const COLUMNS: Record<string, (nth: number) => string> = {
  Etunimi: (nth) => PEOPLE[nth % 3]![0],
  Sukunimi: (nth) => PEOPLE[nth % 3]![1],
  Aluno: (nth) => PEOPLE[nth % 3]!.join(' '),
  Revisor: (nth) => PEOPLE[(nth + 1) % 3]!.join(' '),
  Prima: (nth) => PEOPLE[(nth + 1) % 3]![0],
  Seconda: (nth) => PEOPLE[(nth + 1) % 3]![1],
  Tutor: (nth) => ['Tim Roe', 'Sue Poe', 'Vic Doe'][nth]!,
  Correo: (nth) => `s${nth}@example.edu`,
  Email: (nth) => `s${nth}@example.edu`,
};

function listWith(headings: readonly string[], separator = ','): string {
  const rows = [0, 1, 2].map((nth) => headings.map((heading) => COLUMNS[heading]!(nth)));
  return [headings, ...rows].map((row) => `${row.join(separator)}\n`).join('');
}

function ordersOf(all: readonly string[]): string[][] {
  if (all.length === 0) return [[]];
  return all.flatMap((first) => ordersOf(all.filter((one) => one !== first)).map((rest) => [first, ...rest]));
}

/** Every order of these columns. The separators and the letter cases take turns. */
const listsWith = (headings: string): string[] =>
  ordersOf(headings.split(' ')).map((order, nth) => {
    const list = listWith(order, [',', ';', '\t', '|'][nth % 4]);
    return [list, list.toUpperCase(), list.toLowerCase()][nth % 3]!;
  });

test.each([
  'Etunimi Sukunimi Email',
  'Etunimi Sukunimi Correo',
  'Aluno Tutor Correo',
  'Aluno Etunimi Sukunimi Correo',
  'Etunimi Sukunimi Tutor Email',
])('the names and the header are found under “%s”', (headings) => {
  for (const list of listsWith(headings)) {
    const { totals, text, classList } = graded(list);
    expect(totals, list).toEqual([1, 2, 3]);
    expect(text!.split('\n')[0], list).toMatch(/Week 3$/);
    expect(classList.doubts, list).toEqual([]);
  }
});

describe('a column of reviewers', () => {
  test.each([
    'Revisor Aluno',
    'Revisor Aluno Email',
    'Revisor Aluno Correo',
    'Revisor Etunimi Sukunimi Email',
    'Prima Seconda Etunimi Sukunimi',
  ])('makes “%s” match nobody, however few have submitted', (headings) => {
    for (const list of listsWith(headings)) {
      for (const results of [CLASS, CLASS.slice(0, 1)]) {
        const { filled, classList } = graded(list, results);
        expect(filled, list).toBe(0);
        expect(classList.doubts[0], list).toContain('The columns disagree');
      }
    }
  });

  const reviewers = listWith(['Revisor', 'Aluno', 'Email']);

  test.each([
    ['without a header', reviewers.replace(/.*\n/, '')],
    ['below a title', `Students,,\n${listWith(['Revisor', 'Aluno', 'Correo'])}`],
    ['if only the students have middle names', reviewers.replace(/,(\S+) /g, ',$1 Maria ')],
    [
      'if the students have two surnames',
      listWith(['Etunimi', 'Sukunimi', 'Revisor']).replace(/\n(\w+),/g, '\n$1,Souza '),
    ],
    ['if both headings mean a name', reviewers.replace('Revisor,Aluno', 'Student,Name')],
  ])('is noticed %s', (_, list) => {
    expect(graded(list).filled).toBe(0);
  });

  test('is named, and the teacher’s choice settles it', () => {
    expect(graded(reviewers).classList.doubts).toEqual([
      'The columns disagree: “Ann Lee” is row 4 by “Revisor”, but row 2 by “Aluno”.',
    ]);
    expect(graded(reviewers, CLASS, { header: 0, columns: [1] }).totals).toEqual([1, 2, 3]);
  });

  test('loses against a heading that we know, with a doubt', () => {
    const { totals, classList } = graded(reviewers.replace('Aluno', 'Name'));
    expect([totals, classList.doubts.length]).toEqual([[1, 2, 3], 1]);
  });

  test('is doubted if nobody fits the names under a heading that we know', () => {
    expect(graded('Name,Revisor\nАнна Ли,Bo Ng\nБо Нг,Ann Lee').classList.doubts).toEqual([
      'Some submissions fit “Revisor”, but not “Name”.',
    ]);
  });

  test('is doubted if it only decides between two namesakes', () => {
    const list = 'Revisor,Aluno,ID\nBo Ng,Ann Lee,701\nAnn Lee,Ann Lee,702\nDee Fox,Bo Ng,703';
    expect(graded(list, CLASS.slice(0, 1)).classList.doubts).toEqual([
      'The columns disagree: “Ann Lee” is row 3 by “Revisor”, but row 2 by “Aluno”.',
    ]);
  });

  test('still lets an email address match', () => {
    const results = [...CLASS.slice(1), submission('a', 's0@example.edu', 1)];
    expect(graded(reviewers, results).totals).toEqual([1, null, null]);
  });
});

test('a part of a name matches nobody, and neither do namesakes', () => {
  const list = listWith(['Etunimi', 'Sukunimi', 'Correo']);
  expect(graded(list, [submission('a', 'Ann', 1), submission('b', 'Bo', 2)]).filled).toBe(0);

  const { totals, classTable } = graded(`${list}Bo,Ng,other@example.edu\n`);
  expect(totals).toEqual([1, null, 3, null]);
  expect(classTable.students.find(({ entry }) => !entry)!.remarks[0]!.text).toContain(
    '(row 3) or Bo Ng (row 5)',
  );
});

test.each([
  'Dee Fox\nAnn Lee\nBo Ng',
  'Dee,Fox\nAnn,Lee\nBo,Ng',
  'Cher\nAnn Lee\nBo Ng',
  'Dee Fox,Absent\nAnn Lee,5\nBo Ng,7',
  'Dee Fox,Pending\nAnn Lee,a@x.org\nBo Ng,b@x.org',
  'Dee,Fox,pending\nAnn,Lee,a@x.org\nBo,Ng,b@x.org',
  'Dee,Fox,N/A\nAnn,Lee,10001\nBo,Ng,10002',
  'Dee,Fox,Erasmus\nAnn,Lee,10001\nBo,Ng,10002',
  'Name,Email,Quiz\nSuharto,,8\nAnn Lee,a@x.org,9\nBo Ng,b@x.org,7',
  'Dee,Fox,Student\nAnn,Lee,Student\nBo,Ng,Student',
])('a doubtful first row stays a student: %j', (list) => {
  expect(graded(list).totals).toEqual([null, 1, 2]);
});

test.each([
  [
    'Фамилия;Имя;Отчество;Почта\nИванов;Иван;Ильич;a@x.org\nПетрова;Анна;Олеговна;b@x.org',
    'Иван Ильич Иванов',
    'Петрова Анна Олеговна',
  ],
  [
    'Voornaam;Tussenvoegsel;Achternaam;Email\nJan;de;Vries;a@x.org\nEva;;Smit;b@x.org',
    'Jan de Vries',
    'Eva Smit',
  ],
  ['Aluno,Email\nAnn Lee,a@x.org\nBo Ng,b@x.org', 'Ann Lee', 'b@x.org'],
  ['Студент,Логин,Email\nАнна Ли,anna.li,a@x.org\nБо Нг,bo.ng,b@x.org', 'Анна Ли', 'Бо Нг'],
  ['Aluno,Факультет,ID\nAnn Lee,Высшая школа,101\nBo Ng,Высшая школа,102', 'Ann Lee', 'Bo Ng'],
  ['ФИО,Тема,ID\nАнна Ли,Leader election,101\nБо Нг,Log compaction,102', 'Анна Ли', 'Бо Нг'],
  ['ФИО,Login,GitHub\nАнна Ли,ali,Anna-Li\nБо Нг,bng,Bo-Ng', 'Анна Ли', 'Бо Нг'],
  ['姓名,Name\n李安,Ann Lee\n吴波,Bo Ng', 'Ann Lee', 'Bo Ng'],
  ['Студент,Name\nАнна Ли,Ann Lee\nБо Нг,Bo Ng', 'Ann Lee', 'Bo Ng'],
  ['Aluno,Email\nAnn Lee,alee@x.org\nAl Lee,alee2@x.org', 'Ann Lee', 'Al Lee'],
])('%j matches %s and %s', (list, first, second) => {
  expect(graded(list, [submission('a', first, 1), submission('b', second, 2)]).totals).toEqual([1, 2]);
});

test('a second surname does not take the grade of a student who has it as her first', () => {
  const list =
    'Nombre,Primer apellido,Segundo apellido,Email\nAna,García,López,a@x.org\nAna Belén,López,Ruiz,b@x.org';
  expect(graded(list, [submission('a', 'Ana López', 1)]).filled).toBe(0);
});

test.each([
  ['mtknr;nachname;vorname\n7001;Lee;Ann\n7002;Ng;Bo\nend;;', '7001', '7002'],
  ['Student Name,ID\n"Lee, Ann M.",B7001\n"Ng, Bo",B7002', 'M. Ann Lee', 'Bo K. Ng b7002'],
  ['序号,学号,姓名\n1,7001,张伟\n2,7002,王芳', '7001张伟', '王芳_7002'],
  ['Nr,Navn\ns7001,Ann Lee\ns7002,Bo Ng', 'Ann Lee-s7001', 's7002+Bo Ng'],
  [
    '学籍番号,学生氏名,カナ,学年\n7001,佐藤　翔,サトウ ショウ,3\n7002,鈴木　愛,スズキ アイ,3',
    '佐藤翔',
    '鈴木愛',
  ],
  ['Etunimi,Sukunimi,Tutor,Email\nAnn,Lee,Tim Roe,a@x.org\nAnn,Ng,Sue Lee,b@x.org', 'Ann Lee', 'Ann Ng'],
  ['Ann Lee\nNg, Bo', 'Ann Lee', 'Bo Ng'],
  ['ID;Adı;Soyadı\n7001;IŞIL;YILMAZ\n7002;ALİ;ÇELİK', 'Işıl Yılmaz', 'Ali Çelik'],
])('%j matches %s and %s without a doubt', (list, first, second) => {
  const { totals, classList } = graded(list, [submission('a', first, 1), submission('b', second, 2)]);
  expect([totals, classList.doubts]).toEqual([[1, 2], []]);
});

test.each([
  ['a tutor from the class', 'Student,Tutor\nAnn Lee,Ann Lee\nBo Ng,Bo Ng\nCy Roy,Ann Lee\nDee Fox,Bo Ng'],
  ['a tutor, without headings', 'Ann Lee,Ann Lee\nAnn Lee,Bo Ng\nAnn Lee,Cy Roy\nAnn Lee,Dee Fox'],
  [
    'partners in the last rows',
    'Aluno,Partner,ID\nAnn Lee,,701\nBo Ng,,702\nCy Roy,Dee Fox,703\nDee Fox,Cy Roy,704\nEd Kim,,705',
  ],
  [
    'fathers who share a name with a student',
    'Aluno,Father,ID\nAnn Lee,Al Lee,701\nBo Ng,Bo Ng,702\nCy Roy,Sam Roy,703\nDee Fox,Cy Roy,704',
  ],
])('the proposal loses no total to %s', (_, list) => {
  const names = ['Ann Lee', 'Bo Ng', 'Cy Roy', 'Dee Fox'];
  const results = names.map((name, nth) => submission(`file-${nth}`, name, nth + 1));
  expect(graded(list, results).totals.slice(0, 4)).toEqual([1, 2, 3, 4]);
});

test('the teacher says whether the first row is headings', () => {
  const list = 'FAMILY,GIVEN\nLee,Ann\n';
  expect(graded(list, CLASS, { header: -1, columns: [0, 1] }).totals).toEqual([null, 1]);
  expect(graded(list, CLASS, { header: 0, columns: [0, 1] }).text).toBe('FAMILY,GIVEN,Week 3\nLee,Ann,1\n');
});

test('a row says that no submission was found only if all work has a row', () => {
  const remarkOnDee = (list: string) =>
    graded(list).classTable.students.find(({ name }) => name === 'Dee Fox')!.remarks[0]!.text;
  expect(remarkOnDee('Ann Lee\nBo Ng\nCy Müller\nDee Fox')).toBe('No submission was found.');
  expect(remarkOnDee('Ann Lee\nBo Ng\nDee Fox')).toContain('some work has no row yet');
});

test('a name without spaces is not taken for a heading', () => {
  const results = [submission('a', '王伟', 1), submission('b', '李娜', 2)];
  expect(graded('赵强,缺考\n王伟,85\n李娜,90', results).totals).toEqual([null, 1, 2]);
});

test('an assignment’s title shows the header, and its column takes the grades', () => {
  const list = (grade: string) => `Turma A\n\nNome;Cognome;Week 3\nAnn;Lee;${grade}\nDee;Fox;\n`;
  expect(graded(list('')).text).toBe(list('1'));
});

test.each(['Last Name,First Name,Email Address', 'Sobrenome,Nome,Correio'])(
  'rows of dates and points below “%s” are no students, and stay as they are',
  (headings) => {
    const list = (grade: string) =>
      `${headings},Week 3\nDate,,,4-Dec-26\nPoints,,,10\nFox,Dee,d@x.org,\nLee,Ann,a@x.org,${grade}\n`;
    expect(graded(list(''))).toMatchObject({ text: list('1'), totals: [null, 1] });
  },
);

test('Brightspace’s uploads keep their order if underscores separate the ID, the name and the date', () => {
  const upload = (day: number) => submission(`712-654 - A007_Bo_Ng_Dec ${day}, 2026 905 AM_a.json`, 'Bo', 2);
  const list = 'OrgDefinedId,Last Name,First Name,End-of-Line Indicator\n#A007,Ng,Bo,#\n#A008,Ng,Bo,#';

  const { totals, classTable } = graded(list, [upload(4), upload(3)]);
  expect(totals).toEqual([2, null]);
  expect(classTable.students[0]!.files.map(({ uploaders }) => uploaders[0]?.order)).toEqual(
    [4, 3].map((day) => Number(`2026120${day}0905`)),
  );
});

test.each([
  'First name,Last name,Username\nAnn,Lee,z7000001\nAnn,Lee,z7000002',
  'Identifier,Full name,Grade,Maximum grade\nParticipant 5,Ann Lee,,10.00\nParticipant 6,Bo Ng,,10.00',
])('Moodle’s folders may begin with a student’s ID: %j', (list) => {
  const upload = submission('z7000001_Ann Lee_assignsubmission_file_/a.json', 'Ann Lee', 1);
  const { totals, classTable } = graded(list, [upload]);

  expect(totals).toEqual([1, null]);
  expect(classTable.students[0]!.remarks).toEqual([]);
});
