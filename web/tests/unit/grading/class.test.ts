/** Who is who in an export, what counts, and the gradebook that goes back to the platform. */
import Papa from 'papaparse';
import { describe, expect, test } from 'vitest';
import { migratedResult } from '../../../cli/teach/earlier-results';
import { counted } from '../../../src/grading/class/class-table/counting';
import {
  columnFor,
  fillGradebook,
  newColumn,
  knownMaximum,
  type Answers,
} from '../../../src/grading/class/gradebook/gradebook';
import { readMetadata } from '../../../src/grading/class/submissions/gradescope-metadata';
import { readClassList, withClues, type ClassList } from '../../../src/grading/class/class-list/class-list';
import {
  rowsOf,
  classTableOf,
  skippedFile,
  type GradingOptions,
} from '../../../src/grading/class/class-table/class-table';
import { cluesOf } from '../../../src/grading/class/students/students';
import { unjudged, type Result } from '../../../src/grading/results';
import { isLocalAddress } from '../../../src/share/local-address';
import { randomBelow, seeds } from '../random';
import { realCore } from '../real-core';

await realCore();

/** Null is an unanswered puzzle. */
const puzzles = (file: string, studentName: string, ...scores: (number | null)[]): Result => ({
  ...unjudged(file, ''),
  studentName,
  exercise: 'set',
  kind: 'puzzles',
  verdict: scores.every((score) => score === 1) ? 'solved' : 'unsolved',
  score: scores.reduce((sum: number, score) => sum + (score ?? 0), 0) / scores.length,
  part_scores: scores,
  parts: scores.map((score) => ({
    says: '',
    met: score === 1,
    measured: score === null ? 'no answer' : `${Math.round(score * 100)} %`,
  })),
});

const classTable = (results: Result[], more: Partial<GradingOptions> = {}) =>
  classTableOf(rowsOf(results), { assignedTasks: ['set'], titles: new Map(), points: { set: 5 }, ...more });

const summary = (results: Result[], more: Partial<GradingOptions> = {}): string[] =>
  classTable(results, more).students.map(({ name, total, remarks }) =>
    [name, total ?? 'blank', ...remarks.map(({ kind }) => kind)].join(' | '),
  );

const classListOf = (text: string) => readClassList(text) as ClassList;

function filledIn(text: string, results: Result[], answers?: Partial<Answers>) {
  const classList = withClues(classListOf(text), cluesOf(rowsOf(results), 'Week 5'));
  const column = columnFor(classList, 'Week 5', 5)!;
  return fillGradebook(classList, classTable(results, { classList: classList }), column, {
    outOf: knownMaximum(classList, column, 5) ?? 5,
    ...answers,
  });
}

test('answers combine per puzzle, with exact partial credit, and the worse of two counts', () => {
  const laptop = puzzles('a', 'Ann', 1, null, null);
  expect(counted([laptop, puzzles('b', 'Ann', null, 1, 1)]).result).toMatchObject({
    score: 1,
    verdict: 'solved',
  });
  expect(counted([laptop, puzzles('b', 'Ann', null, 1 / 6, 1 / 3)]).result.score).toBeCloseTo(0.5, 10);
  expect(counted([puzzles('a', 'Ann', 1, 0), puzzles('b', 'Ann', 0, 1)]).result.score).toBe(0);
});

test('an edit does not pick the right one among several predictions', () => {
  const right: Result = { ...puzzles('a', 'Ann', 1), kind: 'predict', edited: true, profile: 'ann' };
  const wrong: Result = {
    ...puzzles('b', 'Ann', 0),
    kind: 'predict',
    verdict: 'other-version',
    profile: 'ann',
  };
  expect(summary([right, wrong])).toEqual(['Ann | blank | other version']);

  const rightIsLatest = (file: Result): number => Number(file === right);
  expect(counted([right, wrong], rightIsLatest).result).toBe(right);

  const answeredAgain = { ...right, edited: false };
  expect(summary([answeredAgain, wrong])).toEqual(['Ann | 5']);
});

describe('students', () => {
  test.each([
    ['stonebob_1_7_a.json', '王伟_LATE_2_8_a.json'],
    ['anon_aB3x9_7_a.json', 'LATE_anon_Qq1z0_8_a.json'],
    ['Bob S_1_assignsubmission_file_/a.json', 'Bob S_2_assignsubmission_file_/a.json'],
    ['Bob_1_assignsubmission_file_hw_1_2_a.json', 'Bob_2_assignsubmission_file_hw_1_2_a.json'],
    ['assignment_5_export\\submission_1\\a.json', 'assignment_5_export\\submission_2\\a.json'],
  ])('who type the same name stay apart in %s', (one, other) => {
    const { students } = classTable([puzzles(one, 'Bob', 1), puzzles(other, 'Bob', 0)]);
    expect(new Set(students.map(({ total }) => total))).toEqual(new Set([0, 5]));
  });

  test('are not affected by what another student uploads', () => {
    const results = [
      puzzles('leeann_1_7_a.json', 'Ann Lee', 1),
      puzzles('doecarl_2_8_a.zip/leeann_1_7_a.json', 'Ann Lee', 0),
    ];
    expect(summary(results)).toEqual(['Ann Lee (leeann) | 5', 'doecarl | blank | classmate’s name']);
  });

  test('are never matched on part of a name or a shared name', () => {
    const classList = classListOf('Name,ID\nBob Stone,s1\nWei Li,s2\nWei Li,s3');
    const results = [puzzles('a', 'Bob', 1), puzzles('b', 'Li Wei', 1), puzzles('c', 'Wei Li (S3)', 0.5)];
    expect(summary(results, { classList: classList })).toEqual([
      'Bob | 5 | unclear match',
      'Bob Stone | blank | no submission',
      'Li Wei | 5 | unclear match',
      'Wei Li | blank | no submission',
      'Wei Li | 2.5',
    ]);
  });

  test('with an unreadable upload get a blank, not a 0', () => {
    expect(summary([{ ...unjudged('leeann_1_7_a.zip', 'damaged'), verdict: 'unreadable' }])).toEqual([
      'leeann | blank | not graded',
    ]);
  });

  test('who renamed their zip are listed with that reason', () => {
    expect(skippedFile('leeann_1_8_hw5', new Map()).reason).toBe('its name does not end in .zip or .json');
  });

  test('who uploaded only a PDF are listed, and a PDF beside the work changes nothing', () => {
    const skipped = ['leeann_1_8_a.pdf', 'doecarl_2_9_a.pdf', 'notes.pdf'].map((path) =>
      skippedFile(path, new Map()),
    );
    expect(summary([puzzles('leeann_1_7_a.json', 'Ann', 1)], { skipped })).toEqual([
      'Ann (leeann) | 5',
      'doecarl | blank | not graded',
    ]);
  });

  test('get a blank if a damaged file in their zip may hold the missing answers', () => {
    expect(
      summary([puzzles('ann.zip/a.json', 'Ann', 1, null), unjudged('ann.zip/b.json', 'damaged')]),
    ).toEqual(['Ann | blank | not graded']);
  });

  test('never get another student’s row through a mistyped ID on Gradescope', () => {
    const upload = (nth: number, name: string, sid: string): Result => ({
      ...puzzles(`submission_${nth}/a.json`, name, 1),
      gradescope: { folder: `submission_${nth}`, submitters: [{ name, ids: [`${nth}@x.org`, sid] }] },
    });
    const classList = classListOf('Name,ID\nAnn Lee,1\nDana Lee,2');
    expect(summary([upload(1, 'Ann Lee', '2'), upload(2, 'Eve Kim', '2')], { classList: classList })).toEqual(
      [
        'Ann Lee | blank | no submission',
        'Ann Lee | 5 | unclear match',
        'Dana Lee | blank | no submission',
        'Eve Kim | 5 | unclear match',
      ],
    );
    const namesakes = [upload(1, 'Ann Lee', '1'), upload(2, 'Ann Lee', '1')];
    expect(summary(namesakes, { classList: classList })[0]).toBe('Ann Lee | blank | no submission');
  });

  test.each([
    ['leesonjoanna_1_7_a.json', true],
    ['Anna Lee_1_assignsubmission_file/a.json', true],
    ['leeannmarie_1_7_a.json', false],
    ['Ann Marie Lee_1_assignsubmission_file/a.json', false],
  ])('who upload Ann Lee’s file as %s are flagged: %s', (file, isFlagged) => {
    expect(summary([puzzles(file, 'Ann Lee', 1)])[0]!.includes('other name')).toBe(isFlagged);
  });

  test('who number their own files are not taken for Canvas users', () => {
    expect(summary([puzzles('hw_5_1_ann.json', 'Ann', 1)], { classList: classListOf('Ann') })).toEqual([
      'Ann | 5',
    ]);
  });

  test('who answered different puzzles under two names are flagged', () => {
    const results = ['Ann', 'Ann Lee'].map((studentName, nth) => ({
      ...puzzles(`leeann_1_${nth}_a.json`, studentName, nth),
      sequence: `puzzles ${nth}`,
    }));
    expect(summary(results)).toEqual(['Ann (leeann) | 0 | other name | conflict']);
  });

  test('of a Gradescope group each get the grade', async () => {
    const yaml =
      'submission_7:\n  :submitters:\n  - :name: Ann Lee\n    :sid: 007\n  - :name: "Bob M\\xFCller"\n    :email: B@x.org\n';
    const { submitters } = await readMetadata([
      { path: 'submission_metadata.yml', content: new Blob([yaml]) },
    ]);
    const gradescope = { folder: 'submission_7', submitters: submitters.get('submission_7')! };
    const classList = classListOf('Name,SID,Email\nA. Lee,007,\nRobert,,b@x.org');
    expect(
      summary([{ ...puzzles('submission_7/a.json', 'Ann', 1), gradescope }], { classList: classList }),
    ).toEqual(['A. Lee | 5', 'Robert | 5']);
  });
});

describe('the gradebook', () => {
  const canvas = (grade: string) =>
    [
      '\ufeffStudent,ID,Section,Week 4 (76),Week 5 (77),Final Score',
      ',,,,Manual Posting,',
      '    Points Possible,,,5.00,5.00,(read only)',
      `"Lee, Ann",1,A,-1.00,${grade},80`,
      '"Lee, Ann",2,A,,EX,',
      '"Roe, Dana",3,A,,4,\n',
    ].join('\n');
  const uploads = [puzzles('leeann_1_7_a.json', 'Ann', 0.5), puzzles('leeann_2_8_a.json', 'Ann', 1)];

  test('from Canvas changes only in the grades, and keeps excused students and earlier grades', () => {
    expect(filledIn(canvas(''), uploads)).toEqual({
      text: canvas('2.5'),
      needsDecimalMark: false,
      differing: [],
      filled: 1,
      warnings: ['Lee, Ann (2) keeps the earlier “EX”.', 'Roe, Dana keeps the earlier “4”.'],
    });
    expect(columnFor(classListOf(canvas('')), 'Raft', 5), 'the column is not guessed').toBeNull();
    expect(
      columnFor(classListOf(canvas('').replace('5.00,5.00', '5,9').replace('-1.00', '')), 'Raft', 5),
    ).toBeNull();
  });

  test.each([
    ['Identifier,Full name,Email address,Status,Grade,Maximum Grade,Last modified (grade)', 'Participant '],
    ['ID,Vollständiger Name,E-Mail-Adresse,Status,Bewertung,Bestwertung,Zuletzt geändert', 'Teilnehmer/in'],
  ])('from Moodle goes by the participant number: %s', (head, word) => {
    const worksheet = (grade: string) =>
      `${head}\r\n${word}8,Bob S,a@x.org,,,100.00,-\r\n${word}9,Bob S,b@x.org,,${grade},100.00,-\r\n`;
    const upload = puzzles('Bob S_9_assignsubmission_file/a.json', 'Bob', 0.7);
    expect(filledIn(worksheet(''), [upload]).text).toBe(worksheet('70'));
    expect(filledIn(worksheet(''), [upload], { outOf: 5 }).text).toBe(worksheet('3.5'));
  });

  test.each([
    ['Name,Week 5 (out of 100)\nAnn Lee,', 80],
    ['Name,Week 5 /100\nAnn Lee,', 80],
    ['Name,Week 5 (20 points)\nAnn Lee,', 16],
    ['Name,Week 5\nMax points,50\nAnn Lee,', 40],
    ['Name,Week 5 due 1/12\nAnn Lee,', 4],
  ])('proposes the maximum that it states, and has no row of maxima as a student: %j', (list, grade) => {
    expect(filledIn(list, [puzzles('a', 'Ann Lee', 0.8)]).text).toBe(`${list}${grade}\n`);
    expect(classListOf(list).entries).toHaveLength(1);
  });

  test('has no row of averages as a student, but has one who is called Max Marks', () => {
    const list = (grade: string) => `ID,Name,Week 5 (out of 10)\n4113,Max Marks,${grade}\n,Class average,7\n`;
    expect(filledIn(list(''), [puzzles('a', 'Max Marks', 0.8)])).toMatchObject({
      text: list('8'),
      warnings: [],
    });
  });

  test('from Moodle may have a maximum without decimals, names each 0, and takes no points for a scale', () => {
    const worksheet = (maximum: string, grade = '') =>
      `ID,Name,Status,Bewertung,Bestwertung,Änderbar,Geändert\nTeilnehmer/in9,Bob S,x,${grade},${maximum},Ja,-\n`;
    const upload = (score: number) => [puzzles('Bob S_9_assignsubmission_file/a.json', 'Bob', score)];

    expect(filledIn(worksheet('100'), upload(0.7))).toMatchObject({
      text: worksheet('100', '70'),
      warnings: [],
    });
    expect(filledIn(worksheet('100'), upload(0)).warnings).toEqual([
      expect.stringMatching(/grade of 0.*Bob S/),
    ]);
    expect(filledIn(worksheet('"Nein\nJa"'), upload(1)).text).toBeNull();
  });

  test('asks for the decimal mark only if a list with semicolons shows none, and a total needs one', () => {
    const list = (quiz: string, grade = '') => `Name;Quiz;Week 5\nAnn Lee;${quiz};${grade}\n`;
    const half = [puzzles('a', 'Ann Lee', 0.5)];

    expect(filledIn(list('7'), half)).toMatchObject({ text: null, needsDecimalMark: true });
    expect(filledIn(list('7'), half, { decimalMark: ',' }).text).toBe(list('7', '2,5'));
    expect(filledIn(list('7.5'), half, { decimalMark: ',' }).text).toBe(list('7.5', '2.5'));
    expect(filledIn(list('7'), [puzzles('a', 'Ann Lee', 1)]).text).toBe(list('7', '5'));
  });

  test('guards references to cells, and leaves numbers and remarks as they are', () => {
    const list = 'Name,A,B,C,D,E\nAnn Lee,+A1,-A1-B1,-2,+1.5,- good work';
    expect(filledIn(list, []).text).toContain("Ann Lee,'+A1,'-A1-B1,-2,+1.5,- good work,");
  });

  test.each([
    [
      'Class A\n\nNAME;Quiz\nLee, Ann;1,5\n=1+1;\n',
      "Class A\n\nNAME;Quiz;Week 5\nLee, Ann;1,5;2,5\n'=1+1;;\n",
    ],
    ['Surname\tFirst name\tGrade\nLee\tAnn\n', 'Surname\tFirst name\tGrade\nLee\tAnn\t2.5\n'],
    ['Learner,Email\nAnn Lee,a@x.org', 'Learner,Email,Week 5\nAnn Lee,a@x.org,2.5\n'],
    ['Ann Lee\nBob', 'Ann Lee,2.5\nBob,\n'],
  ])('can be any class list: %j', (before, after) => {
    expect(filledIn(before, [uploads[0]!]).text).toBe(after);
  });

  test.each(seeds(20))(
    'is refused, or written without a formula, whatever the file holds (seed %i)',
    (seed) => {
      const below = randomBelow(seed);
      const pieces = [
        ',',
        ',',
        ';',
        '\t',
        '\n',
        '\n',
        '\r',
        '"',
        'Name',
        'ID',
        'Ann Lee',
        '=A1',
        '1',
        'Participant 1',
        canvas(''),
        'Username',
        'A [Total Pts: 5 Score] |1',
        'Username,End-of-Line Indicator\n#a,#',
      ];
      for (let round = 0; round < 25; round++) {
        const classList = readClassList(
          Array.from({ length: below(20) }, () => pieces[below(pieces.length)]).join(''),
        );
        if ('place' in classList) continue;
        const { text } = fillGradebook(
          classList,
          classTable(uploads, { classList: classList }),
          columnFor(classList, '=x', 5) ?? newColumn(classList, '=x'),
          { outOf: 5, decimalMark: '.' },
        );
        const cells = Papa.parse<string[]>(text!, { delimiter: classList.delimiter }).data.flat();
        expect(cells.filter((cell) => cell.startsWith('='))).toEqual([]);
      }
    },
  );
});

describe('Blackboard', () => {
  const attempt = (user: string, title = 'Week 5') => `${title}_${user}_attempt_2026-12-04-10-00-00_a.json`;

  test('gets quoted cells, matched by username, and scaled to its maximum', () => {
    const head = [
      'Last Name',
      'First Name',
      'Username',
      'Total [Total Pts: up to 9 Score] |1',
      'Week 5 [Total Pts: 100 Score] |2',
    ];
    const rows = (grade: string) => [head, ['Lee', 'Ann', 'alee', '', grade], ['Lee', 'Ann', 'lee', '', '']];
    const exported = Papa.unparse(rows('Needs Grading'), { delimiter: '\t' });

    const { text } = filledIn(exported, [puzzles(attempt('ALee'), 'Ann', 1)]);
    expect(text).toBe(`${Papa.unparse(rows('100'), { quotes: true })}\r\n`);
  });

  test.each(['Week 5', 'Quiz_3_1'])('keeps usernames with underscores apart under the title %s', (title) => {
    const classList = classListOf('Name,Username,A |1\nAnn,ann_lee,\nBob,bob,\nCy,lee,');
    const results = [puzzles(attempt('ann_lee', title), 'Ann', 1), puzzles(attempt('bob', title), 'Bob', 0)];
    expect(summary(results, { classList: classList })).toEqual([
      'Ann | 5',
      'Bob | 0',
      'Cy | blank | no submission',
    ]);
  });

  test('adds a receipt, which is no damaged submission', () => {
    const receipt = unjudged(attempt('alee').replace('_a.json', '.txt'), 'invalid JSON');
    expect(summary([receipt, puzzles(attempt('alee'), 'Ann', 1, null)])).toEqual(['Ann (alee) | 2.5']);
  });

  test('is not read into a file name that a student chose on Canvas', () => {
    const results = [
      puzzles('leeann_1_7_a.json', 'Ann', 1),
      puzzles(`doecarl_2_8_${attempt('alee')}`, 'Carl', 0),
    ];
    expect(summary(results)).toEqual(['Ann (leeann) | 5', 'Carl (doecarl) | 0']);
  });
});

describe('Brightspace', () => {
  const upload = puzzles('101-77 - Ann Lee - Dec 4, 2026 1005 PM/a.json', 'Ann', 1);
  const gradebook = (heading: string, grade: string) =>
    `Username,Last Name,First Name,${heading}End-of-Line Indicator\n#alee,Lee,Ann,${grade}#\n`;

  test('gets a new column of points before the end of the line', () => {
    expect(filledIn(gradebook('', ''), [upload]).text).toBe(gradebook('Week 5 Points Grade,', '5,'));
  });

  test('gets its own column filled, and scaled to its maximum', () => {
    const heading = 'Week 5 Points Grade <Numeric MaxPoints:10 Weight:5>,';
    expect(filledIn(gradebook(heading, ','), [upload]).text).toBe(gradebook(heading, '10,'));
  });

  test('leaves namesakes to the teacher', () => {
    expect(filledIn(`${gradebook('', '')}#101,Lee,Ann,#\n`, [upload]).filled).toBe(0);
  });
});

test.each([
  ['W_alee_attempt_2026-11-30-23-00-00_z.json', 'W_alee_attempt_2026-12-01-08-00-00_a.json', 5],
  ['1-7 - Ann Lee - Dec 4, 2026 1205 PM/a.json', '1-7 - Ann Lee - Dec 4, 2026 105 PM/a.json', 5],
  ['1-7 - Ann Lee- 30 November 2026 2305 - a.json', '1-7 - Ann Lee- 1 December 2026 0805 - a.json', 5],
  ['leeann_1_99_a.json', 'leeann_LATE_1_100_a.json', 5],
  ['1-7 - Ann Lee - Dec 4, 2026 105 PM/a.json', '1-7 - Ann Lee - Dec 4, 2026 105 PM/b.json', 2.5],
  ['Ann Lee_1_assignsubmission_file/a.json', 'Ann Lee_1_assignsubmission_file/a (1).json', 2.5],
])(
  'a conflict is listed, and the latest counts on request if the order is known: %s',
  (draft, final, total) => {
    const results = [puzzles(final, 'Ann', 1, null), puzzles(draft, 'Ann', 0, 1)];
    const remarks = [...(final.includes('LATE') ? [{ kind: 'late' }] : []), { kind: 'conflict' }];
    expect(classTable(results).students).toMatchObject([{ total: 2.5, remarks }]);
    expect(classTable(results, { countsLatest: true }).students).toMatchObject([{ total, remarks }]);
  },
);

test('a changed task leaves the total blank until the teacher accepts it, but an ungraded one always does', () => {
  const assignedTasks = ['set', 'other'];
  const withOther = (verdict: Result['verdict']): Result[] => [
    puzzles('a', 'Ann', 1),
    { ...unjudged('b', 'why'), studentName: 'Ann', exercise: 'other', verdict },
  ];
  const accepting = { assignedTasks, acceptsOtherVersion: () => true };

  expect(summary(withOther('other-version'), { assignedTasks })).toEqual(['Ann | blank | other version']);
  expect(summary(withOther('other-version'), accepting)).toEqual(['Ann | 5 | other version']);
  expect(summary(withOther('unjudged'), accepting)).toEqual(['Ann | blank | not graded']);
  expect(summary(withOther('too-much-work'), { assignedTasks })).toEqual(['Ann | 5 | rejected']);
});

test.each(seeds(10))('a file’s own name never changes who uploaded it (seed %i)', (seed) => {
  const below = randomBelow(seed);
  const prefixes = [
    (id: number) => `lee_${id}_9_`,
    (id: number) => `Lee_${id}_assignsubmission_file_`,
    (id: number) => `A_${id}_attempt_2026-12-04-10-00-00_`,
    (id: number) => `${id}-9 - Lee - Dec 4, 2026 105 PM - `,
  ];
  const pieces = ['_', ' - ', '7', 'x', '.zip/', ...prefixes.map((prefix) => prefix(1))];

  for (const prefix of prefixes) {
    const chosen = Array.from({ length: below(6) }, () => pieces[below(pieces.length)]).join('');
    const rows = rowsOf([
      puzzles(`${prefix(1)}a.json`, 'Lee', 1),
      puzzles(`${prefix(2)}${chosen}.json`, 'Lee', 0),
    ]);
    expect(
      rows.map(({ uploaders }) => uploaders[0]?.id),
      chosen,
    ).toEqual(['1', '2']);
  }
});

test('only loopback addresses and files are local', () => {
  const local = ['http://localhost:8080', 'http://127.0.0.2', 'http://[::1]', 'file:///site/index.html'];
  expect([...local, 'https://localhost.example.org'].filter((url) => isLocalAddress(new URL(url)))).toEqual(
    local,
  );
});

test('a result of release 1.1.0 gets the scores that its texts state', () => {
  const stored = (kind: Result['kind'], ...texts: string[]): Result => ({
    ...unjudged('a.json', ''),
    kind,
    parts: texts.map((measured) => ({ says: '', met: false, measured })),
  });

  expect(migratedResult(stored('puzzles', '33 %', 'no answer', '0 %')).part_scores).toEqual([1 / 3, null, 0]);
  expect(migratedResult(stored('what-if', 'no answer')).part_scores).toEqual([null]);
  expect(migratedResult(stored('what-if', '')).part_scores).toEqual([0]);
  expect(migratedResult(stored('tune', '5')).part_scores).toBeUndefined();
});

describe('teams', () => {
  const worksheet = (heading: string, ...teams: string[]) => {
    const rows = teams.map(
      (team, nth) => `Participant ${5 + nth},${['Ann Lee', 'Bo Wu', 'Cy Ng'][nth]},,${team},,5.00`,
    );
    return classListOf([`Identifier,Full name,Status,${heading},Grade,Maximum grade`, ...rows].join('\n'));
  };
  const moodle = (one: string, other: string) => [
    puzzles(`${one}_assignsubmission_file/a.json`, 'Bo Wu', 1),
    puzzles(`${other}_assignsubmission_file/a.json`, 'Cy Ng', 0.5),
  ];
  const GRADES = ['Ann Lee | 5', 'Bo Wu | 5', 'Cy Ng | 2.5'];

  test.each([
    ['Group', 'Team 1.1', 'Team 11', 'Team 1.1_5', 'Team 11_6'],
    ['Ryhmä', 'R&D: a_b', 'Team Lee', 'RD a b_7', 'Team Lee_5'],
    ['Group', 'Ann & Bo', 'Blue', 'Ann amp; Bo_7', 'Blue_5'],
    ['Group', '第一组', 'Default group', '第一组_9', 'Default group'],
  ])('on Moodle share a grade: %s, %s', (heading, one, other, oneFolder, otherFolder) => {
    const classList = worksheet(heading, one, one, other);
    expect(summary(moodle(oneFolder, otherFolder), { classList: classList })).toEqual(GRADES);
  });

  test('that the worksheet lacks do not go to the participant with their number', () => {
    const classList = classListOf('Identifier,Status,Group,Grade,Maximum grade\nParticipant 5,,Blue,,5.00');
    const { students } = classTable([puzzles('Red_5_assignsubmission_file/a.json', 'Bo Wu', 1)], {
      classList: classList,
    });
    expect(students.find(({ entry }) => entry)!.total).toBeNull();
  });

  test('with the same name are not mixed up', () => {
    const { students } = classTable(moodle('A_1', 'A_2'), { classList: worksheet('Group', 'A', 'A', 'A') });
    expect(students.filter(({ entry }) => entry).map(({ total }) => total)).toEqual([null, null, null]);
  });

  test.each(['Project 6 Team', 'Project 6', 'Team'])('on Canvas may be called “%s 1”', (name) => {
    const prefix = name.toLowerCase().replaceAll(' ', '');
    const results = [
      puzzles(`${prefix}1_101_9001_a.json`, '', 1),
      puzzles(`${prefix}2_LATE_103_9002_a.json`, '', 0.5),
    ];
    const gradebook = (heading: string) =>
      classListOf(
        `Student,ID,SIS Login ID,Section,${heading}\nAnn Lee,101,a,A,${name} 1\nBo Wu,102,b,A,${name} 1\nCy Ng,103,c,A,${name} 2`,
      );
    expect(summary(results, { classList: gradebook('Group') })).toEqual(GRADES.with(2, 'Cy Ng | 2.5 | late'));

    const { students } = classTable(results, { classList: gradebook('Notes') });
    expect(students.map(({ total }) => total)).toEqual([5, null, 2.5]);
    expect(students[1]!.remarks[0]!.text).toContain('only one member of each team');
  });
});

test('a row whose name we cannot read takes the name of its uploader', () => {
  const classList = classListOf(
    'Identificador,Nome completo,Status,Nota,Nota máxima,Pode mudar,Envio,Comentários\n' +
      'Participante501,Ana Lima,Enviado,,"5,00",Sim,-,\n',
  );
  const upload = puzzles('Ana Lima_501_assignsubmission_file/a.json', 'Ana', 1);
  expect(summary([upload], { classList: classList })).toEqual(['Ana Lima | 5']);
});

describe('the teacher’s own numbers', () => {
  const results = ['Ann', 'Bo', 'Cy', 'Di', 'Ed'].map((name) => puzzles(`${name}.json`, name, 1));
  const listWith = (...cells: string[]): string =>
    `Name,Week 5\n${cells.map((cell, nth) => `${results[nth]!.studentName},${cell}\n`).join('')}`;
  const LIST = listWith('4', '0', '-', 'absent', '5.00');

  test('stay and are listed, but a dash is an empty cell', () => {
    const { text, differing } = filledIn(LIST, results);
    expect(text).toBe(listWith('4', '0', '5', 'absent', '5.00'));
    expect(differing.map(({ label, before, grade }) => `${label} ${before} ${grade}`)).toEqual([
      'Ann 4 5',
      'Bo 0 5',
      'Di absent 5',
    ]);
  });

  test('are replaced one by one', () => {
    const { text } = filledIn(LIST, results, { replaces: ({ label }) => label === 'Bo' });
    expect(text).toBe(listWith('4', '5', '5', 'absent', '5.00'));
  });

  test.each([
    ['HW3', null],
    ['Week 2 / 100', null],
    ['Week 2 (100)', null],
    ['Week 2 (%)', null],
    ['Week 2 [100]', null],
    ['Week 2 (0-100)', null],
    ['Week 2 - 100 pts', null],
    ['Week 2 (out of 100)', 100],
  ])('the column “%s” is known to be out of %s', (heading, maximum) => {
    const classList = classListOf(`Name,${heading}\nAnn,92`);
    expect(knownMaximum(classList, { index: 1, heading }, 5)).toBe(maximum);
    expect(knownMaximum(classList, newColumn(classList, 'Week 5'), 5)).toBe(5);
  });

  test.each([
    ['Assignment: Week 5 (Percentage)', null],
    ['Assignment: Week 5 (Real),Course total (Percentage)', expect.stringContaining('Ann,5')],
    ['Week 5 (Percentage),Last downloaded from this course', null],
    ['Week 5 (Percentage)', expect.stringContaining('Ann,100')],
  ])('only a percentage column of Moodle is refused: %s', (headings, text) => {
    expect(filledIn(`Name,${headings}\nAnn,-`, results).text).toEqual(text);
  });
});
