/** From a platform's export to its grades, with real zips and the real judge. */
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { askExercise } from '../../src/engine/jobs/ask-exercise';
import type { ReplicaAnswer } from '../../src/engine/pkg/raft_playground';
import { assignmentFileOf } from '../../src/share/assignment-link';
import { call } from '../command-line';
import { randomBelow, seeds } from '../unit/random';
import { workbookOf } from '../workbooks';
import { zipOf } from '../zips';

const SET = 'puzzles-v1-winners-easy-3';
const NAMES = ['Ann Lee', 'Bob Müller', 'Bob Stone', 'Carl Doe'];
const CLASS_LIST = `Name\n${NAMES.join('\n')}\nDana Roe\n`;

let folder: string;
let assignment: string;

async function write(name: string, content: string | Uint8Array): Promise<string> {
  const path = join(folder, name);
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, content);
  return path;
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'grades-'));
  assignment = await write(
    'course.json',
    assignmentFileOf({ title: 'Week 5', lessons: [], exercises: [{ id: SET }], points: { [SET]: 3 } }),
  );
});
afterAll(() => rm(folder, { recursive: true }));

/** For each puzzle: a right answer, a wrong one, or none. */
function answered(studentName: string, rights: (boolean | null)[]): string {
  const answers = askExercise({ ask: 'puzzles', exercise: SET, studentName }).map(({ answer }, nth) => {
    if (rights[nth] === null) return null;
    return rights[nth] ? answer : { question: 'winners' as const, winners: [] };
  });
  return askExercise({ ask: 'submission', exercise: SET, studentName, answers });
}

/** What each platform puts before the name of a student's file. */
const PREFIXES: Record<string, (name: string, id: number) => string> = {
  Canvas: (name, id) => `${name.toLowerCase().split(' ').reverse().join('')}_${id}_900${id}_`,
  Moodle: (name, id) => `${name}_${id}_assignsubmission_file/`,
  Brightspace: (name, id) => `10${id}-77 - ${name} - Dec 4, 2026 105 PM/`,
  Gradescope: (_, id) => `submission_${id}/`,
  email: (name) => `${name} `,
};

const METADATA = NAMES.map((name, id) => `submission_${id}:\n  :submitters:\n  - :name: ${name}\n`).join('');
const WRAPPERS = ['submissions_2026_12_28', 'ds_3700_5_all', 'submission_2026', 'week 5 (1)'];

const cases = seeds(Number(process.env['SEEDS'] ?? 2)).flatMap((seed) =>
  Object.keys(PREFIXES).map((platform, nth) => ({ platform, seed: seed + nth })),
);

test.each(cases)(
  'renaming, nesting, reordering, repeating, splitting and sharding change no grade ($platform, seed $seed)',
  async ({ platform, seed }) => {
    const below = randomBelow(seed);
    const pick = <T>(items: readonly T[]): T => items[below(items.length)]!;
    const parts = Array.from({ length: 1 + below(3) }, (): Record<string, string | Uint8Array> => ({}));
    const expected = NAMES.map((name, id) => {
      const rights = [0, 1, 2].map(() => below(3) > 0);
      const computers = rights.map(() => below(2));
      const studentName = platform === 'email' ? name : name.split(' ')[0]!;
      for (const computer of [0, 1]) {
        const text = answered(
          studentName,
          rights.map((right, nth) => (computers[nth] === computer ? right : null)),
        );
        const upload = `${PREFIXES[platform]!(name, id)}${computer}.zip`;
        for (let copies = 1 + below(2); copies > 0; copies--)
          pick(parts)[upload] = zipOf({ [`${pick(WRAPPERS)}.json`]: text });
      }
      return `${name},${rights.filter(Boolean).length}\n`;
    });
    if (platform === 'Gradescope') pick(parts)['submission_metadata.yml'] = METADATA;
    const paths: string[] = [];
    for (const [nth, part] of parts.entries()) {
      let zip = zipOf(part);
      for (let depth = below(3); depth > 0; depth--) zip = zipOf({ [`${pick(WRAPPERS)}.zip`]: zip });
      paths.splice(below(nth + 1), 0, await write(`${seed}/${nth}/${pick(WRAPPERS)}.zip`, zip));
    }

    const verify = ['verify', ...paths, '--exercise', assignment];
    const grades = ['--roster', await write('roster.csv', CLASS_LIST), '--grades', '-'];
    const shards: string[] = [];
    for (const part of [2, 1]) {
      const { stdout } = await call([...verify, '--json', '--shard', `${part}/2`]);
      shards.push(await write(`${seed}/${part}.jsonl`, stdout));
    }
    for (const command of [verify, ['merge', ...shards, shards[0]!]]) {
      const { stdout, stderr } = await call([...command, ...grades]);
      expect(stdout, stderr).toBe(`Name,Week 5\n${expected.join('')}Dana Roe,\n`);
      expect(stderr).toMatch(/^Dana Roe: No submission/m);
    }
    const partial = await call(['merge', shards[0]!, ...grades]);
    expect([partial.status, partial.stdout]).toEqual([2, '']);
    expect(partial.stderr).toContain('shard 1 has no results');
  },
);

test('a row of unknown headings is pointed out, and --student-column settles it', async () => {
  const upload = await write('headings/a.json', answered('Ann Lee', [true, true, true]));
  const list = await write('headings/list.csv', 'FAMILY,GIVEN\nLee,Ann\n');
  const verify = ['verify', upload, '--exercise', assignment, '--roster', list, '--grades', '-'];

  expect((await call(verify)).stderr).toContain('“FAMILY GIVEN” counts as a student');

  const { stdout, stderr } = await call([
    ...verify,
    '--student-column',
    'FAMILY',
    '--student-column',
    'GIVEN',
  ]);
  expect(stdout).toMatch(/^FAMILY,GIVEN,.+\nLee,Ann,3\n$/);
  expect(stderr).toContain('1 of 1 students');
  expect(stderr).not.toContain('counts as a student');
});

test('a workbook comes back as a CSV file, and another encoding is refused', async () => {
  const upload = await write('workbook/a.json', answered('Bob Müller', [true, true, false]));
  const verify = ['verify', upload, '--exercise', assignment, '--roster'];
  const list = await write(
    'workbook/list.xlsx',
    workbookOf({
      Notes: [],
      'Class A': [
        ['Name', 'ID'],
        ['Müller, Bob', '007'],
      ],
    }),
  );
  const filled = join(folder, 'workbook/filled.csv');

  expect((await call([...verify, list, '--grades', filled])).stderr).toContain('the sheet “Class A”');
  expect(await readFile(filled, 'utf8')).toBe('\ufeffName,ID,Week 5\r\n"Müller, Bob",007,2\r\n');
  expect((await call([...verify, list, '--grades', `${filled}.xlsx`])).stderr).toContain('ends in .csv');

  const old = await write('workbook/old.csv', Buffer.from('Name\nBob Müller\n', 'latin1'));
  expect((await call([...verify, old, '--grades', '-'])).stderr).toContain('not in UTF-8');
});

test('the sheet that fits the submissions is read, unless --sheet names another', async () => {
  const upload = await write('sheets/a.json', answered('Bo Ng', [true, true, false]));
  const sheets = {
    Summary: [['Exported from Numbers']],
    A: [['Name'], ['Ann Lee']],
    B: [['Name'], ['Bo Ng']],
  };
  const list = await write('sheets/list.xlsx', workbookOf(sheets));
  const verify = ['verify', upload, '--exercise', assignment, '--roster', list, '--grades', '-'];

  expect((await call(verify)).stdout).toContain('Bo Ng,2');
  expect((await call([...verify, '--sheet', 'a'])).stdout).toContain('Ann Lee,\r\n');
  expect((await call([...verify, '--sheet', 'C'])).stderr).toContain('one of these: "Summary", "A", "B"');
});

test('of a workbook, only the students, teams and grades are saved, in the same rows', async () => {
  const upload = await write('columns/a.json', answered('Red', [true, true, false]));
  const rows = [
    [],
    ['Spring'],
    ['Group', 'Born', 'Name', 'Week 5', 'Sum'],
    ['Red', { stored: '36266', style: 1 }, 'Ann Lee', '', { stored: '9' }],
    ['', '', 'Bo Ng'],
    [],
    ['', '', 'Cy Wu', { stored: '1.5' }],
  ];
  const afterRows = '<mergeCells><mergeCell ref="A2:E2"/><mergeCell ref="A4:A5"/></mergeCells>';
  const list = await write('columns/list.xlsx', workbookOf({ Class: rows }, { afterRows }));

  const { stdout, stderr } = await call([
    'verify',
    upload,
    '--exercise',
    assignment,
    '--roster',
    list,
    '--scale',
    'no',
    '--grades',
    '-',
  ]);
  expect(stdout).toBe(
    '\ufeff,,\r\nSpring,,\r\nGroup,Name,Week 5\r\nRed,Ann Lee,2\r\n,Bo Ng,2\r\n,,\r\n,Cy Wu,1.5\r\n',
  );
  expect(stderr).toContain('copy the cells C3 to C5, and paste their values into cell D3');
});

test('a platform’s workbook also keeps the columns that its import needs', async () => {
  const upload = await write('platform/ngbo_7_70_a.json', answered('Bo Ng', [true, true, false]));
  const rows = [
    ['Student', 'ID', 'SIS Login ID', 'Section', 'Quiz (1)', 'Week 5 (2)', 'Final Score'],
    ['Ng, Bo', '7', 'bng', 'A', '4', '', '80'],
  ];
  const list = await write('platform/list.xlsx', workbookOf({ Class: rows }));

  const verify = ['verify', upload, '--exercise', assignment, '--roster', list, '--grades', '-'];
  const unknown = await call(verify);
  expect([unknown.stdout, unknown.stderr]).toEqual([
    '',
    expect.stringMatching(/states no maximum.*--out-of/),
  ]);

  const { stdout } = await call([...verify, '--out-of', '30']);
  expect(stdout).toBe('\ufeffStudent,ID,SIS Login ID,Section,Week 5 (2)\r\n"Ng, Bo",7,bng,A,20\r\n');
});

test('--student-column chooses among columns that disagree, and a match by hand counts', async () => {
  const uploads = zipOf({
    'a.json': answered('Ann Lee', [true, true, true]),
    'b.json': answered('Bob Stone', [true, false, false]),
    'c.json': answered('Charlie', [true, true, false]),
  });
  const list = 'Aluno,Name\nAnn Lee,Bob Stone\nBob Stone,Carl Doe\nCarl Doe,Ann Lee\n';
  const verify = ['verify', await write('columns/all.zip', uploads), '--exercise', assignment];
  const shard = await write('columns/all.jsonl', (await call([...verify, '--json'])).stdout);
  const grades = ['--roster', await write('columns/list.csv', list), '--grades', '-'];
  const marks = fileURLToPath(new URL('../stored/matches-1.10.marks.json', import.meta.url));

  for (const command of [verify, ['merge', shard]]) {
    const proposed = await call([...command, ...grades]);
    expect(proposed).toMatchObject({ status: 2, stdout: '' });
    expect(proposed.stderr).toMatch(/“Name”.*“Aluno”[^]*--student-column .*: 1 "Aluno", 2 "Name"\n$/);

    for (const column of ['aluno', '1']) {
      const { stdout, stderr } = await call([
        ...command,
        ...grades,
        '--student-column',
        column,
        '--marks',
        marks,
      ]);
      expect(stdout.match(/\d$/gm)?.slice(-3), stderr).toEqual(['3', '1', '2']);
      expect(stderr).not.toContain('wait for you');
    }
  }

  const unknown = await call([...verify, ...grades, '--student-column', 'Nome']);
  expect(unknown).toMatchObject({ status: 2, stdout: '' });
  expect(unknown.stderr).toContain('there is no column "Nome"');
});

test('a suggested match waits, and the printed option confirms it', async () => {
  const uploads = zipOf({
    'a.json': answered('Bob', [true, true, true]),
    'b.json': answered('Annie Lee', [true, false, false]),
    'c.json': answered('Carl Doe', [true, true, false]),
  });
  const zip = await write('suggested/all.zip', uploads);
  const verify = [
    'verify',
    zip,
    '--exercise',
    assignment,
    '--roster',
    await write('suggested/list.csv', CLASS_LIST),
  ];
  const graded = (...options: string[]) => call([...verify, '--grades', '-', ...options]);
  const totalsIn = ({ stdout }: { stdout: string }) => stdout.match(/(?<=,)\d?$/gm);

  const waiting = await graded();
  expect(totalsIn(waiting)).toEqual(['', '', '', '2', '']);
  expect(waiting.stderr).toContain('Totals that wait for you: 2');
  expect(waiting.stderr).toMatch(/--match "\S+a\.json=Bob Stone"/);

  const confirmed = await graded('--confirm-suggestions', '--match', `${zip}/a.json=Bob Stone`);
  expect(totalsIn(confirmed)).toEqual(['1', '', '3', '2', '']);
  expect(totalsIn(await graded('--match', `${zip}/c.json=row 6`))).toEqual(['', '', '', '', '2']);
  expect(totalsIn(await graded('--match', `${zip}/c.json=nobody`))).toEqual(['', '', '', '', '']);
  expect((await graded('--match', `${zip}=Bob Stone`)).stderr).toContain('has 3 submissions');
});

test('without a list, the options say whether two uploads with one name are one student’s', async () => {
  const zip = await write(
    'same-name/all.zip',
    zipOf({
      'a.json': answered('Bo Ng', [true, true, true]),
      'b.json': answered('Bo Ng', [true, false, false]),
    }),
  );
  async function totalsWith(...options: string[]) {
    const { stdout } = await call(['verify', zip, '--exercise', assignment, '--grades', '-', ...options]);
    return stdout.match(/^Bo Ng.*/gm)!.map((row) => row.split(',')[2]);
  }

  expect(await totalsWith()).toEqual(['', '']);
  expect(await totalsWith('--same-name', 'one')).toEqual(['1']);
  expect(await totalsWith('--same-name', 'several')).toEqual(['3', '1']);
  expect(await totalsWith('--match', `${zip}/a.json=x`, '--match', `${zip}/b.json=y`)).toEqual(['3', '1']);
});

test('a private file is enough to grade an assignment with a salt, with its keys in any order', async () => {
  const [salt, studentName] = ['between us', 'Ann Lee'];
  const key = askExercise({ ask: 'key', salt });
  const answers = askExercise({ ask: 'puzzles', exercise: SET, studentName, key }).map(
    ({ answer }) => answer,
  );
  const upload = await write(
    'private/a.json',
    askExercise({ ask: 'submission', exercise: SET, studentName, key, answers }),
  );

  const assignment = { title: 'Week 5', key, lessons: [], exercises: [{ id: SET }], points: { [SET]: 3 } };
  const file = await write(
    'private/week-5.private.json',
    JSON.stringify({ private: { course: assignment, salt }, raft_playground_private: 1 }),
  );
  expect((await call(['verify', upload, '--exercise', file, '--grades', '-'])).stdout).toContain(
    'Ann Lee,3,3,3',
  );
});

test('no total is written whose meaning is unknown', async () => {
  const made_for = { identity: '0123456789abcdef', title: 'Week 5', tasks: [SET] };
  const named = JSON.stringify({ ...(JSON.parse(answered('Ann Lee', [true])) as object), made_for });
  for (const output of ['--grades', '--gradescope']) {
    const unknown = await call(['verify', await write('meaning/named.json', named), output, '-']);
    expect(unknown).toMatchObject({ status: 2, stdout: '' });
    expect(unknown.stderr).toContain('--exercise');
  }

  const upload = await write('meaning/a.json', answered('Ann Lee', [true, false, false]));
  const list = await write('meaning/list.csv', 'Name;Week 5\nPoints Possible;10\nAnn Lee;\n');
  const verify = ['verify', upload, '--exercise', assignment, '--roster', list, '--grades', '-'];

  expect((await call(verify)).stderr).toContain('--scale yes');
  expect((await call([...verify, '--scale', 'no'])).stdout).toContain('Ann Lee;1\n');
  expect(await call([...verify, '--scale', 'yes'])).toMatchObject({ status: 2, stdout: '' });
  expect((await call([...verify, '--scale', 'yes', '--decimal-mark', 'comma'])).stdout).toContain(
    'Ann Lee;3,33\n',
  );
});

test('students who upload the assignment itself or an empty zip are listed, with no total', async () => {
  const uploads = zipOf({
    'leeann_1_7_a.json': answered('Ann Lee', [true, true, true]),
    'doecarl_2_8_a.json': await readFile(assignment, 'utf8'),
    'roedana_3_9_a.zip': zipOf({}),
  });
  const { stdout } = await call([
    'verify',
    await write('careless.zip', uploads),
    '--exercise',
    assignment,
    '--grades',
    '-',
  ]);
  expect(stdout).toMatch(/^doecarl,missing,,3,.*Could not grade/m);
  expect(stdout).toMatch(/^roedana,missing,,3,.*Could not grade/m);
});

test('the autograder combines files, flags another name, and reports an unreadable upload at once', async () => {
  await write('autograder/submission/laptop.json', answered('Ann Lee', [true, null, null]));
  await write('autograder/submission/lab.json', answered('Ann Lee', [null, true, true]));
  await write('autograder/submission/cut.zip', 'PK');
  await write('autograder/submission_metadata.json', '{"users":[{"name":"Carl Doe","email":"c@x.org"}]}');
  const reportWith = async (more: object) => {
    const settings = { salts: [''], expected: [SET], points: 10, own: [], minutes: 40, ...more };
    const source = dirname(await write('autograder/source/course.json', JSON.stringify(settings)));
    const out = join(folder, 'results.json');
    await call(['gradescope', source, '--grade', join(folder, 'autograder/submission'), '--out', out]);
    return JSON.parse(await readFile(out, 'utf8')) as {
      score: number;
      output: string;
      tests: { visibility?: string; output: string }[];
    };
  };
  const plain = await reportWith({});
  expect(plain.score).toBe(10);
  expect(plain.output).toContain('Carl Doe uploaded work made under the name "Ann Lee"');
  expect(JSON.stringify(plain)).not.toContain('visibility');

  const delayed = await reportWith({ visibility: 'after_due_date' });
  expect(delayed).toMatchObject({ score: 10, visibility: 'after_due_date' });
  const visible = delayed.tests.filter(({ visibility }) => visibility === 'visible');
  expect(visible.map(({ output }) => output)).toEqual([
    expect.stringContaining('cut.zip could not be graded'),
  ]);
});

test('verify, merge and the autograder give the reasons for a conflict and a removed task', async () => {
  const removed = 'puzzles-v1-safe-easy-1';
  const uploads = await write(
    'edited/submission/all.zip',
    zipOf({
      'W_alee_attempt_2026-12-04-10-00-00_a.json': answered('Ann Lee', [true, false, false]),
      'W_alee_attempt_2026-12-04-11-00-00_a.json': answered('Ann Lee', [true, true, true]),
      'W_alee_attempt_2026-12-04-11-00-00_b.json': askExercise({
        ask: 'submission',
        exercise: removed,
        studentName: 'Ann Lee',
        answers: [{ question: 'safe', index: 1 }],
      }),
    }),
  );
  const verify = ['verify', uploads, '--exercise', assignment];
  const shard = await write('edited/all.jsonl', (await call([...verify, '--json'])).stdout);
  const grades = ['--roster', await write('edited/roster.csv', 'Username\nalee'), '--grades', '-'];

  const reports: string[] = [];
  const totals = { '': [], 1: ['--accept-other-versions'], 3: ['--accept-other-versions', '--latest'] };
  for (const command of [verify, ['merge', shard]]) {
    for (const [total, flags] of Object.entries(totals)) {
      const { stdout, stderr } = await call([...command, ...grades, ...flags]);
      expect(stdout, stderr).toBe(`Username,Week 5\nalee,${total}\n`);
      reports.push(stderr);
    }
  }

  const settings = { salts: [''], expected: [SET], points: 3, own: [], minutes: 40 };
  const source = dirname(await write('edited/source/course.json', JSON.stringify(settings)));
  const { stdout } = await call(['gradescope', source, '--grade', dirname(uploads), '--out', '-']);
  const { score, output } = JSON.parse(stdout) as { score: number; output: string };
  expect(score).toBe(1);

  // Students may read the summary while the tests are hidden, so it must not compare their guesses.
  expect(output).toContain(removed);
  expect(output).not.toContain(SET);

  for (const report of [...reports, stdout]) {
    expect(report).toContain(`another version of the assignment: it answers “${removed}”`);
    expect(report).toContain(`“${SET}” has conflicting answers`);
  }
});

test('verify and the autograder count only the cases of “You are the replica” that were assigned', async () => {
  const [assigned, easier] = ['replica-v1-all-12', 'replica-v1-log-6'];
  const pinned = await readFile(
    new URL('../../../crate/what-if/src/replica/pinned.txt', import.meta.url),
    'utf8',
  );
  const lines = pinned
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as [string, string, unknown, ReplicaAnswer]);
  const solved = (exercise: string, count: number): string => {
    const answers = lines
      .filter(([id]) => id === exercise)
      .map((line, nth) => (nth < count ? line[3] : null));
    return askExercise({ ask: 'submission', exercise, studentName: 'Ann', answers });
  };

  const file = await write(
    'cases/course.json',
    assignmentFileOf({ title: 'Week 6', lessons: [], exercises: [{ id: assigned }] }),
  );
  const uploads = dirname(await write('cases/submission/nine.json', solved(assigned, 9)));
  await write('cases/submission/easier.json', solved(easier, 6));

  const grades = [
    '--roster',
    await write('cases/roster.csv', 'Name\nAnn'),
    '--grades',
    '-',
    '--accept-other-versions',
  ];
  const verified = await call(['verify', uploads, '--exercise', file, ...grades]);
  expect(verified.stdout, verified.stderr).toBe('Name,Week 6\nAnn,0.75\n');

  const settings = { salts: [''], expected: [assigned], points: 4, own: [], minutes: 40 };
  const source = dirname(await write('cases/source/course.json', JSON.stringify(settings)));
  const { stdout } = await call(['gradescope', source, '--grade', uploads, '--out', '-']);
  expect((JSON.parse(stdout) as { score: number }).score).toBe(3);
});
