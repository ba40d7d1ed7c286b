/** After any edits, drops and marks, the page's class table equals what `verify` gives for the same files, and what a separate model gives. */
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Papa from 'papaparse';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { askExercise } from '../../src/engine/jobs/ask-exercise';
import type { ExerciseQuestion } from '../../src/engine/protocol/exercise-protocol';
import { marksFileOf } from '../../src/grading/class/marks/marks-file';
import { missingResult } from '../../src/grading/class/class-table/class-table';
import { tableAsCsv } from '../../src/grading/class/class-table/table-csv';
import { ownTexts, type Assignment } from '../../src/share/assignment';
import { assignmentFileOf, readAssignmentFile, readAssignmentLink } from '../../src/share/assignment-link';
import { logsBlock } from '../../src/share/text-blocks';
import { workKeys, writeWork } from '../../src/state/browser/saved-work';
import { newTask, type Task } from '../../src/teach/own-task/task';
import { fileOf, keysOfTask } from '../../src/teach/own-task/task-file';
import { editAssignment, switchTo } from '../../src/teach/assignment/assignments';
import * as form from '../../src/teach/assignment/form';
import {
  correctEarlierKey,
  earlierQuestions,
  questionsInDoubt,
  removeTask,
} from '../../src/teach/assignment/earlier-tasks';
import { choices, choose } from '../../src/teach/assignment/grading-choices';
import * as submissions from '../../src/teach/submissions/submissions';
import * as overrule from '../../src/teach/marking/overrule';
import { queue } from '../../src/teach/marking/queue';
import * as store from '../../src/teach/submissions/stored-marks';
import { changeFormSalt, formSalt } from '../../src/teach/salts/salts';
import { addFiles, addOwn } from '../../src/teach/assignment/read-files';
import { isPrivateName } from '../../src/share/salt-spellings';
import { copyLink, saveAssignmentFile } from '../../src/teach/assignment/share';
import { assignmentFromForm } from '../../src/teach/assignment/set-up';
import { rememberShared } from '../../src/teach/salts/shared-version';
import { confirmColumns, editColumns, setClassList } from '../../src/teach/submissions/class-list-state';
import {
  awaitsColumns,
  canExport,
  exportGradebook,
  gradeColumn,
  outOfText,
  typeOutOf,
  classList,
  classTable,
} from '../../src/teach/submissions/class-table-state';
import { answer as answerQuestion, versionQuestions } from '../../src/teach/assignment/versions';
import { call } from '../command-line';
import { KEYS, SALT, sealed, SOLUTION, STRAGGLER, submission } from '../straggler';
import { randomBelow, seeds } from '../unit/random';
import { realCore } from '../unit/real-core';
import { Homework, type Sender } from './class-model';

/** The page grades all its files again after each drop. Remembering the verdicts keeps long sequences quick. */
const verdicts = new Map<string, unknown>();

function answerTo(question: ExerciseQuestion): unknown {
  const key = JSON.stringify(question);
  if (!verdicts.has(key)) verdicts.set(key, askExercise(question));
  return structuredClone(verdicts.get(key));
}

// The test loads the core itself.
vi.mock('../../src/engine/core/on-page', () => ({ loadPlaygroundCoreOnPage: () => Promise.resolve() }));

vi.mock('../../src/engine/jobs/core-client', () => ({
  CoreWorker: class {
    isOpen = true;
    ask = (question: ExerciseQuestion) => Promise.resolve({ answer: answerTo(question) });
    close = () => undefined;
  },
}));

/** The files that the page has saved, and the links that it has copied. */
const outputs = vi.hoisted((): string[] => []);

vi.mock('../../src/ui/download', async (original) => ({
  ...(await original<object>()),
  download: (name: string, _type: string, text: string) => isPrivateName(name) || outputs.push(text),
}));
vi.mock('../../src/ui/clipboard', () => ({
  copied: async (text: Promise<string>) => outputs.push(await text) > 0,
}));

vi.hoisted(() => {
  vi.stubGlobal('location', new URL('https://example.org/'));
  vi.stubGlobal('navigator', { hardwareConcurrency: 1 });
  vi.stubGlobal('requestAnimationFrame', () => 0);
  vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener: () => undefined }));
});

let folder: string;
const at = (name: string): string => join(folder, name);

beforeAll(async () => {
  (await realCore())();
  folder = await mkdtemp(join(tmpdir(), 'class-table-'));
});
afterAll(async () => {
  vi.unstubAllGlobals();
  await rm(folder, { recursive: true });
});

let attachment = 9000;

async function clearTable(): Promise<void> {
  submissions.clear();
  await rm(at('class'), { recursive: true, force: true });
  await mkdir(at('class'));
}

beforeEach(async () => {
  verdicts.clear();
  await clearTable();
  store.deleteMarksForQuestions([...store.marks.value.values()]);
  for (const [, name] of workKeys().map((key) => key.split('grade-column ')))
    if (name) writeWork(`raft-playground.grade-column ${name}`, null);
  form.fillIn(form.parseForm({ ...form.NEW_FORM, identity: `homework-${attachment}`, title: 'Homework' }));
  changeFormSalt(SALT);
  rememberShared(null);
  await edit();
});

async function edit({ when = 7, points = 1, hasNewOption = false } = {}): Promise<void> {
  const [who, number, why] = STRAGGLER.asks;
  const choices = [...who!.choices!, ...(hasNewOption ? [{ id: 'none', says: 'Nobody' }] : [])];
  const asks = [{ ...who, choices }, { ...number, points }, why];
  const keys = { ...KEYS, asks: KEYS.asks.with(1, { id: 'when', value: when }) };
  await addOwn('task', sealed({ asks }, '', keys));
}

const drop = (name: string, text: string): Promise<void> =>
  submissions.addDroppedFiles({ files: [{ name, file: new File([text], name) }], skipped: [], unread: [] });

const NAMES = ['Ana', 'Ben', 'Cy'];

const profileOf = (person: number): string => String(person).padStart(16, '0');

/** The student has the assignment as it is now. The file is named as in an export from Canvas. 201 is a second Ana. */
async function upload(
  studentName: string,
  given: Record<string, string>,
  run: object = SOLUTION,
  account = `${101 + NAMES.indexOf(studentName)}`,
): Promise<void> {
  const made_for = { identity: form.identity.value, title: 'Homework', tasks: ['straggler'] };
  const file = submission(given, { studentName, run, exercise: form.ownTasks.value[0]!.text });
  const profile = profileOf(account === '201' ? NAMES.length : NAMES.indexOf(studentName));
  await deliver(
    { name: studentName, account },
    JSON.stringify({ ...(JSON.parse(file) as object), made_for, profile }),
  );
}

/** Without an account, the file comes by itself. */
async function deliver({ name: studentName, account }: Omit<Sender, 'person'>, text: string): Promise<void> {
  attachment += 1;
  const name =
    account === ''
      ? `mail${attachment}.json`
      : `${studentName.toLowerCase()}_${account}_${attachment}_answer.json`;
  await writeFile(at(`class/${name}`), text);
  await drop(name, text);
}

/** Opens Submissions, and waits until the table can be exported. */
async function showTable(): Promise<void> {
  const stop = submissions.regradeAfterEdits();
  await expect.poll(() => canExport.value, { interval: 1 }).toBe(true);
  stop();
}

async function verifyCommand(): Promise<string[]> {
  await writeFile(at('course.json'), assignmentFileOf((await assignmentFromForm())!));
  await writeFile(at('marks.json'), marksFileOf([...store.marks.value.values()]));

  return ['verify', at('class'), '--exercise', at('course.json'), '--salt', SALT];
}

async function gradesOf(command: string[]): Promise<string> {
  const { stdout, stderr } = await call([...command, '--marks', at('marks.json'), '--grades', '-']);
  expect(stdout, stderr).not.toBe('');
  return stdout;
}

const verified = async (): Promise<string> => gradesOf(await verifyCommand());

/** The results are from before any mark. */
async function merged(): Promise<string> {
  await writeFile(at('shard.jsonl'), (await call([...(await verifyCommand()), '--json'])).stdout);
  return gradesOf(['merge', at('shard.jsonl')]);
}

const cellOf = (nth: number) => classTable.value.students[nth]!.cells[0]!;

const remarksOf = (nth: number, kind: string): string[] =>
  classTable.value.students[nth]!.remarks.flatMap((remark) => (remark.kind === kind ? remark.text : []));

const groupsOf = (id: string) => overrule.classQuestions.value.find(({ item }) => item.id === id)!.groups;

const totals = () => classTable.value.students.map(({ total }) => total);

test('a corrected key blocks every export, and then regrades the table', async () => {
  await upload('Ana', { when: '8' }, {});
  expect(totals()).toEqual([0]);

  await edit({ when: 8 });
  expect(canExport.value).toBe(false);
  await showTable();
  expect(totals()).toEqual([1]);
});

test('an edit replaces a file of the same assignment that was dropped before', async () => {
  await drop('homework.course.json', assignmentFileOf((await assignmentFromForm())!));
  await upload('Ana', { when: '8' }, {});

  await edit({ when: 8, points: 5 });
  await showTable();
  expect(totals()).toEqual([5]);
});

test('an override beats an accepted answer, which beats the key', async () => {
  await upload('Ana', { when: '8' }, {});
  await upload('Ben', { when: '8.0 ms' }, {});
  await upload('Cy', { when: '7' }, {});
  expect(groupsOf('when').map(({ names }) => names.length)).toEqual([2, 1]);

  overrule.overrideItem(cellOf(0), 'when', 0.5, 'Almost.');
  overrule.setAnswerAccepted(groupsOf('when')[0]!, true);
  expect(totals()).toEqual([0.5, 1, 1]);
  expect(remarksOf(0, 'your decision')).toEqual([
    'You gave 0.5 of 1 for question 2 of “The straggler”: “Almost.”',
  ]);

  await call([
    ...(await verifyCommand()),
    '--marks',
    at('marks.json'),
    '--grades',
    '-',
    '--feedback',
    at('out'),
  ]);
  expect(await readFile(at('out/ana-ana-101.feedback.txt'), 'utf8')).toMatch(
    /0\.5 of 1\)\s+> 8 ms\s+Your teacher set these points\.\s+Comment: Almost/,
  );

  overrule.overrideItem(cellOf(0), 'when', null, '');
  expect(totals()).toEqual([1, 1, 1]);
  overrule.setAnswerAccepted(groupsOf('when')[0]!, false);
  expect(totals()).toEqual([0, 0, 1]);
});

test('an override lasts while its answer does, and then is listed', async () => {
  await upload('Ana', { who: 's1', when: 'term 7' }, {});
  await upload('Ben', { why: 'Unmarked' }, {});
  overrule.overrideItem(cellOf(0), 'when', 1, '');
  overrule.overrideTask(cellOf(1).files, 0.8, '');

  await edit({ when: 9 });
  await upload('Ana', { who: 's2', when: 'term 7' }, {});
  await upload('Ben', { why: 'Unmarked' }, {});
  expect(totals()).toEqual([1, 8]);

  await upload('Ana', { when: '6' }, {});
  await upload('Ben', { why: 'Unmarked', when: '9' }, {});
  expect(totals()).toEqual([0, null]);
  expect([0, 1].flatMap((nth) => remarksOf(nth, 'lapsed'))).toEqual([
    expect.stringContaining('1 of 1 that you gave for question 2'),
    expect.stringContaining('8 of 10 that you gave for “The straggler”'),
  ]);
});

test('an override does not reach a namesake with the same answer', async () => {
  await upload('Ana', { when: '8' }, {}, '101');
  await upload('Ana', { when: '8' }, {}, '201');
  overrule.overrideItem(cellOf(0), 'when', 1, '');

  expect(totals()).toEqual([1, 0]);
  expect(remarksOf(1, 'lapsed')).toEqual([]);
});

test.for(['Ben', 'Ana'])(
  'shards apply Ana’s override as the page does, with %s in another shard',
  async (classmate) => {
    await upload('Ana', { when: '8' }, {}, '');
    overrule.overrideItem(cellOf(0), 'when', 1, '');
    await clearTable();
    await upload('Ana', { when: '8' }, {}, '101');
    await upload(classmate, { when: '8' }, {}, '201');

    const command = [...(await verifyCommand()), '--marks', at('marks.json'), '--json'];
    for (const part of [1, 2])
      await writeFile(at(`${part}.jsonl`), (await call([...command, '--shard', `${part}/2`])).stdout);

    const { stdout } = await call(['merge', at('1.jsonl'), at('2.jsonl'), '--grades', '-']);
    expect(totals()).toEqual([1, 0]);

    const { data } = Papa.parse<{ Total: string }>(stdout, { header: true, skipEmptyLines: true });
    expect(data.map(({ Total }) => Total)).toEqual(['1', '0']);
  },
);

test('the later override counts, whether the answer comes in an export or by itself', async () => {
  const dropsOnly = async (...accounts: string[]): Promise<void> => {
    await clearTable();
    for (const account of accounts) await upload('Ana', { when: '8' }, {}, account);
  };

  await dropsOnly('101');
  overrule.overrideItem(cellOf(0), 'when', 0.25, '');
  await dropsOnly('');
  expect([totals(), remarksOf(0, 'lapsed')]).toEqual([[0.25], []]);

  overrule.overrideItem(cellOf(0), 'when', 1, 'After the appeal');
  await dropsOnly('101');
  expect(totals()).toEqual([1]);
  expect(await verified()).toBe(tableAsCsv(classTable.value));

  await dropsOnly('101', '201');
  expect(totals()).toEqual([1, 0]);
});

test('a mark does not reach the same answer to a question’s new version', async () => {
  await upload('Ana', { when: '8' }, {});
  overrule.setAnswerAccepted(groupsOf('when')[0]!, true);
  overrule.overrideTask(cellOf(0).files, 1, '');

  const asks = STRAGGLER.asks.map((ask) => (ask.number ? { ...ask, version: 'b' } : ask));
  await addOwn('task', sealed({ asks }, ''));
  await upload('Ana', { when: '8' }, {});
  expect(totals()).toEqual([0]);
});

test('an accepted answer does not reach another assignment with the same task', async () => {
  const first = form.identity.value;
  await upload('Ana', { when: '8' }, {});
  form.editForm({ identity: 'next-week' });
  await upload('Ben', { when: '8' }, {});

  overrule.setAnswerAccepted(groupsOf('when')[0]!, true);
  expect(totals()).toEqual([1]);
  form.editForm({ identity: first });
  expect(totals()).toEqual([0]);
});

test('a task without an answer can have points too', async () => {
  await addOwn('other', sealed({ id: 'other', title: 'Other' }, ''));
  await upload('Ana', { when: '7' }, {});
  expect(totals()).toEqual([null]);

  overrule.overrideTask([missingResult(classTable.value.students[0]!, 'other')!], 0.5, 'Excused');
  expect(totals()).toEqual([6]);
  expect(await merged()).toBe(tableAsCsv(classTable.value));
});

test('points for a missing task reach every export, until the task is submitted', async () => {
  await addOwn('other', sealed({ id: 'other', title: 'Other' }, ''));
  await upload('Ana', { when: '7' }, {});
  overrule.overrideTask([missingResult(classTable.value.students[0]!, 'other')!], 0.5, 'Excused');

  const command = [...(await verifyCommand()), '--marks', at('marks.json')];
  const printed = async (...options: string[]) => (await call([...command, ...options])).stdout;
  expect(await printed('--csv', '-')).toMatch(/,Ana,other,.*,5,10\s/);
  expect(JSON.parse(await printed('--gradescope', '-'))).toMatchObject({ score: 6, output: '1 submission' });

  await writeFile(at('marked.jsonl'), await printed('--json'));
  expect((await call(['merge', at('marked.jsonl'), '--grades', '-'])).stdout).toBe(
    tableAsCsv(classTable.value),
  );

  const other = submission({}, { exercise: form.ownTasks.value[1]!.text, run: {} });
  await writeFile(at(`class/ana_101_${++attachment}_other.json`), other);
  await writeFile(at('later.jsonl'), await printed('--json'));
  const { stdout } = await call(['merge', at('marked.jsonl'), at('later.jsonl'), '--grades', '-']);
  expect(stdout).toContain('\nAna (ana),1,0,');
});

test('after a new option, the total waits until the teacher keeps or marks that answer', async () => {
  for (const name of NAMES) await upload(name, { who: 's2 s3', when: '7' });
  await edit({ hasNewOption: true });
  await showTable();
  expect(totals()).toEqual([null, null, null]);
  expect(classTable.value.students[0]!.earned).toBe(4);

  overrule.setKept([cellOf(0)], 'who', true);
  overrule.overrideItem(cellOf(1), 'who', 0.5, '');
  expect(totals()).toEqual([6, 5, null]);
  expect(await gradesOf([...(await verifyCommand()), '--accept-other-versions'])).toMatch(/\nCy \(cy\),6,6,/);
});

test('a kept answer needs a new decision once its question changes again', async () => {
  await upload('Ana', { who: 's2 s3' }, {});
  await edit({ hasNewOption: true });
  await showTable();
  overrule.setKept([cellOf(0)], 'who', true);

  await edit({ hasNewOption: true, when: 8, points: 2 });
  await showTable();
  expect(totals()).toEqual([2]);

  const [who, ...others] = STRAGGLER.asks;
  const choices = [...who!.choices!, { id: 'all', says: 'Everybody' }];
  await addOwn('task', sealed({ asks: [{ ...who, choices }, ...others] }, ''));
  await showTable();
  expect(totals()).toEqual([null]);
  expect(await verified()).toBe(tableAsCsv(classTable.value));

  overrule.setKept([cellOf(0)], 'who', true);
  expect(totals()).toEqual([2]);
});

test('after a harder goal, the questions still count', async () => {
  await upload('Ana', { who: 's2 s3' });
  await addOwn('task', sealed({ goal: [{ says: 'All are down.', holds: 'up = 0' }] }, ''));
  await showTable();
  expect(classTable.value.students[0]).toMatchObject({ total: null, earned: 2 });

  overrule.overrideItem(cellOf(0), 'goal', 1, '');
  expect(totals()).toEqual([5]);
});

test('the latest answer counts only in a new assignment, and a late change is flagged', async () => {
  await upload('Ana', { when: '4' }, {});
  await upload('Ana', { when: '7' }, {}, 'LATE_101');
  expect(totals()).toEqual([1]);
  expect(remarksOf(0, 'late change')).toEqual([
    'A late upload changes question 2 of “The straggler” from “4 ms” to “7 ms”. The late answer counts.',
  ]);

  form.editForm({ counts: undefined });
  expect(totals()).toEqual([0]);
  expect(await verified()).toBe(tableAsCsv(classTable.value));
});

test.each(seeds(3))('the table equals the result of verify after every step (seed %i)', async (seed) => {
  const below = randomBelow(seed);
  const oneOf = <One>(all: readonly One[]): One => all[below(all.length)]!;

  const uploadAny = () =>
    upload(
      oneOf(NAMES),
      {
        who: oneOf(['s1', 's2 s3', '']),
        when: oneOf(['7', '8', '8.0', 'term 7']),
        why: oneOf(['', 'A', 'B']),
      },
      oneOf([SOLUTION, {}]),
    );

  const anyCell = () => cellOf(below(classTable.value.students.length));
  const anyShare = () => oneOf([0, 0.5, 1, null]);

  const steps: (() => unknown)[] = [
    uploadAny,
    () => edit({ when: 7 + below(2), points: 1 + below(2), hasNewOption: below(3) === 0 }),
    () => form.editForm({ points: { straggler: 5 + below(20) } }),
    async () => drop('homework.course.json', assignmentFileOf((await assignmentFromForm())!)),
    () => queue.value.length > 0 && store.setMark(oneOf(queue.value).id, below(5) / 4, 'Why?'),
    () => overrule.overrideItem(anyCell(), oneOf(['who', 'when', 'goal', 'why']), anyShare(), 'Fine.'),
    () => overrule.overrideTask(anyCell().files, anyShare(), ''),
    () => overrule.setAnswerAccepted(oneOf(groupsOf(oneOf(['who', 'when']))), below(3) > 0),
    () => overrule.setKept([anyCell()], 'who', below(3) > 0),
    uploadAny,
  ];

  await uploadAny();
  for (let round = 0; round < 20; round++) {
    await oneOf(steps)();
    await showTable();
    expect(tableAsCsv(classTable.value), `round ${round}`).toBe(await verified());
  }
  expect(await merged()).toBe(tableAsCsv(classTable.value));
});

test('an answer to an earlier version is graded and explained by that version', async () => {
  await upload('Ana', { who: 's2 s3', when: '7' });
  await saveAssignmentFile();

  // The questions, the text, the run and the keys all change.
  const asks = STRAGGLER.asks.with(1, { ...STRAGGLER.asks[1]!, says: 'When is x=2 committed?' });
  const scenario = { ...STRAGGLER.scenario, seed: 2 };
  await addOwn('task', sealed({ asks, scenario, text: 'S1 has crashed.' }, ''));
  await upload('Ben', { when: '7' }, {});
  await showTable();
  expect(totals()).toEqual([6, 0]);
  expect(await merged()).toBe(tableAsCsv(classTable.value));

  await gradesOf([...(await verifyCommand()), '--feedback', at('earlier'), '--with-answers']);
  const feedback = await readFile(at('earlier/ana-ana-101.feedback.txt'), 'utf8');
  expect(feedback).toMatch(/S1 is down.*When is x=1 committed.*changed later.*Right answer: 7 ms/s);
  expect(feedback).not.toMatch(/x=2|has crashed/);

  const assignment = (await assignmentFromForm())!;
  expect(askExercise({ ask: 'unseal', exercise: assignment.earlier![0]!, salts: [] })).toBeNull();

  const settings = {
    salts: [SALT],
    own: ownTexts(assignment),
    earlier: assignment.earlier,
    expected: [],
    points: 10,
    minutes: 40,
  };
  await mkdir(at('autograder'));
  await writeFile(at('autograder/course.json'), JSON.stringify(settings));
  const { stdout } = await call([
    'gradescope',
    at('autograder'),
    '--grade',
    at(`class/ana_101_${attachment - 1}_answer.json`),
    '--out',
    '-',
  ]);
  expect(JSON.parse(stdout)).toMatchObject({ score: 6 });
});

/** Like the editor, whose draft may have any version. Every changed question is new. */
function askWhen(says: string, value: number, version?: string, isFile = false) {
  const asks = STRAGGLER.asks.map((ask) => (ask.number ? { ...ask, says, version } : ask));
  const keys = { ...KEYS, asks: KEYS.asks.with(1, { id: 'when', value }) };
  return addOwn('task', sealed({ asks }, '', keys), isFile ? undefined : new Set());
}

test.for(['question', 'task'])('a %s that is removed and comes back keeps its versions', async (removed) => {
  async function removeAndSave(): Promise<void> {
    const asks = STRAGGLER.asks.toSpliced(1, 1);
    const keys = { ...KEYS, asks: KEYS.asks.toSpliced(1, 1) };
    if (removed === 'task') removeTask('straggler');
    else await addOwn('task', sealed({ asks }, '', keys), new Set());
    await saveAssignmentFile();
  }

  await saveAssignmentFile();
  await upload('Ana', { when: '7' }, {});
  await removeAndSave();
  await askWhen('When is x=2 committed?', 8);
  await saveAssignmentFile();
  await upload('Ben', { when: '8' }, {});
  expect(totals()).toEqual([1, 1]);

  await removeAndSave();
  await askWhen('When is x=2 committed?', 8);
  await askWhen('When is x=3 committed?', 9);
  await upload('Cy', { when: '9' }, {});
  expect(totals()).toEqual([1, 1, 1]);
  expect(await verified()).toBe(tableAsCsv(classTable.value));
});

test('a file cannot give other words to a version that students have answered', async () => {
  await askWhen('When is x=2 committed?', 8, 'b', true);
  await saveAssignmentFile();
  await upload('Ana', { when: '8' }, {});

  await askWhen('When is x=3 committed?', 9);
  await askWhen('When is x=3 committed?', 9, 'b', true);
  await showTable();
  expect(totals()).toEqual([1]);
});

test('without the salt of an earlier version, the total stays blank', async () => {
  await upload('Ana', { when: '7' }, {});
  await saveAssignmentFile();
  await edit({ hasNewOption: true });
  await showTable();
  expect(totals()).toEqual([1]);

  form.editForm({ earlier: [sealed({}, 'a lost salt')] });
  await showTable();
  expect(totals()).toEqual([null]);
  expect(await verified()).toBe(tableAsCsv(classTable.value));
});

test('a goal that was added later is not met by an earlier version', async () => {
  const noGoal = {
    goal: undefined,
    goal_points: undefined,
    goal_position: undefined,
    allowed: undefined,
    budget: undefined,
  };
  await addOwn('task', sealed(noGoal, ''));
  await upload('Ana', { when: '7' }, {});
  await saveAssignmentFile();
  await edit();
  await showTable();
  expect(classTable.value.students[0]).toMatchObject({ total: null, earned: 1 });
});

function confirmFirstColumns(): void {
  editColumns({ header: 0, columns: [0, 1] });
  confirmColumns(classList.value!);
}

test('pasted cells are saved with commas and a byte order mark', async () => {
  await upload('Ana', { when: '7' }, {});
  setClassList('ID\tName\tGrade\n101\tAna\t\n102\tWu, Bo\t');
  confirmFirstColumns();
  typeOutOf('10');
  exportGradebook();
  expect(outputs.splice(0).at(-1)).toBe('\ufeffID,Name,Grade\r\n101,Ana,1\r\n102,"Wu, Bo",\r\n');
});

test('remembered columns are used without a question, unless the list raises a doubt', async () => {
  await upload('Ana', { when: '7' }, {});
  await drop('one.csv', 'ID,Name,Partner\n101,Ana,Di\n102,Bo,Ed\n');
  confirmFirstColumns();

  await drop('two.csv', 'ID,Name,Partner\n201,Ana,Flo\n202,Cy,Gus\n');
  expect(awaitsColumns.value).toBe(false);

  await drop('three.csv', 'ID,Name,Partner\n301,Ana,Bo\n302,Bo,Ana\n');
  expect(awaitsColumns.value).toBe(true);
  confirmColumns(classList.value!);
  expect(awaitsColumns.value).toBe(false);
});

test('a column that has one assignment’s grades is not suggested for another', async () => {
  await drop('grades.csv', 'ID,Name,Grade\n101,Ana,\n');
  await upload('Ana', { when: '7' }, {});
  confirmFirstColumns();
  typeOutOf('10');
  exportGradebook();
  expect(outputs.splice(0).at(-1)).toContain('101,Ana,1');

  form.editForm({ identity: 'next-week' });
  await upload('Ana', { when: '8' }, {});
  expect(gradeColumn.value).toBeNull();
});

test('a column’s maximum is asked for once, and again for another class', async () => {
  await upload('Ana', { when: '7' }, {});
  await drop('grades.csv', 'ID,Name,Grade\n101,Ana,\n');
  confirmFirstColumns();
  outputs.length = 0;
  exportGradebook();
  expect([outOfText.value, outputs]).toEqual(['', []]);

  typeOutOf('100');
  exportGradebook();
  const saved = outputs.pop()!;
  await clearTable();
  await upload('Ana', { when: '7' }, {});
  await drop('saved.csv', saved);
  exportGradebook();
  expect([saved, outputs.pop()]).toEqual(['ID,Name,Grade\n101,Ana,10\n', saved]);

  await drop('other.csv', 'ID,Name,Grade\n301,Di,\n');
  expect(outOfText.value).toBe('');
});

test('credit for a wrong answer lapses once the key accepts it, but later points hold', async () => {
  await upload('Ana', { when: '8' }, {});
  overrule.overrideItem(cellOf(0), 'when', 0.5, 'Almost.');

  await edit({ when: 8 });
  await showTable();
  expect(totals()).toEqual([1]);
  expect(remarksOf(0, 'lapsed')).toEqual([expect.stringContaining('your corrected key accepts the answer')]);
  expect(await verified()).toBe(tableAsCsv(classTable.value));

  overrule.overrideItem(cellOf(0), 'when', 0.5, 'Copied.');
  expect(totals()).toEqual([0.5]);
});

test('credit for a whole task lapses once the key accepts all its answers, but a penalty holds', async () => {
  async function setKey(value: number): Promise<void> {
    const asks = STRAGGLER.asks.slice(0, 2);
    await addOwn('task', sealed({ asks }, '', { ...KEYS, asks: [KEYS.asks[0]!, { id: 'when', value }] }));
  }

  await setKey(7);
  for (const name of ['Ana', 'Ben']) await upload(name, { who: 's2 s3', when: '8' });
  overrule.overrideTask(cellOf(0).files, 0.9, '');
  overrule.overrideTask(cellOf(1).files, 0.5, 'Late.');

  await setKey(8);
  await showTable();
  expect(totals()).toEqual([6, 3]);
});

test.for([['salt', 'course'], ['course', 'salt'], ['course salt']])(
  'the form takes the salt’s file in the drops %s',
  async (drops) => {
    const secret = `secret of ${drops.join()}`;
    const key = askExercise({ ask: 'key', salt: secret });
    const assignment = new File(
      [assignmentFileOf({ title: 'Week 4', key, lessons: [], exercises: [] })],
      'week.course.json',
    );
    const saltFile = new File([`${secret}\r\n`], 'week.salt (1).txt');

    for (const names of drops)
      await addFiles(names.split(' ').map((name) => (name === 'salt' ? saltFile : assignment)));
    expect(formSalt.value).toBe(secret);
  },
);

const SENDERS: Sender[] = [
  { person: 0, name: 'Ana', account: '101' },
  { person: 1, name: 'Ana', account: '201' },
  { person: 2, name: 'Ben', account: '102' },
  { person: 3, name: 'Cy', account: '' },
];

interface Draft {
  logs: string;
  questions: { says: string; key: number }[];
}

const FIRST_DRAFT: Draft = {
  logs: 'S1: 1',
  questions: [
    { says: 'How many?', key: 1 },
    { says: 'Which term?', key: 2 },
  ],
};

const inModel = ({ logs, questions }: Draft) =>
  questions.map(({ says, key }) => ({ words: `${logs} ${says}`, key }));

const inEditor = (id: string, { logs, questions }: Draft): Task => ({
  ...newTask(),
  id,
  title: id,
  text: logsBlock(logs),
  noRun: true,
  items: questions.map(({ says, key }, nth) => ({
    kind: 'number',
    id: `q${nth}`,
    says,
    points: 1,
    value: key,
    tolerance: 0,
    unit: '',
  })),
});

const textOf = (task: Task): string =>
  askExercise({ ask: 'seal', exercise: JSON.stringify(fileOf(task)), keys: keysOfTask(task), salt: '' });

/** What students got when the teacher saved or shared the assignment. */
interface Handout {
  text: string;
  meanings: number[];
}

async function newWeek(identity: string, task: string) {
  switchTo({
    form: form.parseForm({ ...form.NEW_FORM, identity, title: identity }),
    salt: SALT,
    shared: null,
  });
  await addOwn('task', textOf(inEditor(task, FIRST_DRAFT)));

  const week = {
    identity,
    task,
    model: new Homework(inModel(FIRST_DRAFT)),
    draft: FIRST_DRAFT,
    handouts: [] as Handout[],
  };
  await saveFile(week);
  return week;
}

interface Week {
  identity: string;
  task: string;
  model: Homework;
  draft: Draft;
  handouts: Handout[];
}

function handOut({ handouts, model }: Week, assignment: Assignment): void {
  handouts.push({ text: ownTexts(assignment)[0]!, meanings: model.share() });
}

async function saveFile(week: Week): Promise<string> {
  await saveAssignmentFile();
  const file = outputs.pop()!;
  handOut(week, readAssignmentFile(file) as Assignment);
  return file;
}

async function shareLink(week: Week): Promise<void> {
  await copyLink();
  const assignment = (await readAssignmentLink(new URL(outputs.pop()!).hash)) as Assignment;
  expect(assignment.earlier).toBeUndefined();
  handOut(week, assignment);
}

const ACCOUNTS = ['101', '102', '201'];
const COLUMNS = ['HW 1 (501)', 'HW 2 (502)'];

/** No typed name fits these students, so a single file keeps its own row. */
const GRADEBOOK = [
  `Student,ID,SIS User ID,SIS Login ID,Section,${COLUMNS.join()}`,
  '    Points Possible,,,,,2,2',
  ...ACCOUNTS.map((account) => `"Student, Some",${account},s${account},u${account},A,,`),
].join('\n');

const rowsIn = (csv: string) => Papa.parse<Record<string, string>>(csv.trim(), { header: true }).data;

/** By the account, or else the name. Leaves out the blanks. */
function totalsIn(csv: string, column = 'Total'): Record<string, number> {
  const rows = rowsIn(csv).filter(
    (row) => row[column] !== '' && !row['Student']!.includes('Points Possible'),
  );
  return Object.fromEntries(
    rows.map((row) => [row['ID'] || row['Student']!.split(' ')[0]!, Number(row[column])]),
  );
}

const gradesIn = (gradebook: string) => COLUMNS.map((column) => totalsIn(gradebook, column));

const SEQUENCES = Number(process.env['SEQUENCES'] ?? 20);

test.each(seeds(SEQUENCES))('the table and verify give the model’s totals (seed %i)', async (seed) => {
  const below = randomBelow(seed);
  const oneOf = <One>(all: readonly One[]): One => all[below(all.length)]!;

  // A duplicated assignment has the same task.
  const weeks = [await newWeek('week-1', 'votes'), await newWeek('week-2', oneOf(['votes', 'terms']))];
  let graded = weeks[1]!;
  const files: {
    week: Week;
    sender: Sender;
    text: string;
    answers: { question: number; meaning: number; value: number }[];
  }[] = [];

  async function send({ week, sender, text, answers }: (typeof files)[number]): Promise<void> {
    week.model.answers.push(...answers.map((answer) => ({ ...sender, ...answer })));
    await deliver(sender, text);
  }

  function answer(week: Week): Promise<void> {
    const sender = oneOf(SENDERS);
    // A student may still have an old link.
    const handout = oneOf([week.handouts.at(-1)!, oneOf(week.handouts)]);
    const answers = handout.meanings.map((meaning, question) => ({
      question,
      meaning,
      value: 1 + below(2),
    }));
    const given = Object.fromEntries(answers.map(({ question, value }) => [`q${question}`, String(value)]));
    const file = JSON.parse(
      submission(given, { studentName: sender.name, exercise: handout.text, run: {} }),
    ) as object;
    const made_for = { identity: week.identity, title: week.identity, tasks: [week.task] };

    const profile = profileOf(sender.person);
    files.push({ week, sender, answers, text: JSON.stringify({ ...file, made_for, profile }) });
    return send(files.at(-1)!);
  }

  async function editTask(): Promise<void> {
    const { logs, questions } = graded.draft;
    graded.draft = {
      logs: oneOf([logs, logs, `S1: 1 ${1 + below(3)}`]),
      questions: questions.map(({ says }) => ({
        says: oneOf([says, says, `Index ${below(3)}?`]),
        key: 1 + below(2),
      })),
    };
    const text = textOf(inEditor(graded.task, graded.draft));
    const isNew = questions.map(() => below(3) > 0);

    const asked = graded.model.edit(inModel(graded.draft), isNew);
    expect(questionsInDoubt(text)).toEqual(asked.map((nth) => `q${nth}`));
    await addOwn('task', text, new Set(asked.filter((nth) => !isNew[nth]).map((nth) => `q${nth}`)));

    await oneOf<() => unknown>([() => saveFile(graded), () => shareLink(graded), () => undefined])();
  }

  async function correctKey(): Promise<void> {
    const question = below(2);
    const versions = graded.model.earlierVersions(question);
    const offered = earlierQuestions(graded.task).filter((one) => one.question.id === `q${question}`);
    expect(offered).toHaveLength(versions.length);
    if (versions.length === 0) return;

    const nth = below(versions.length);
    expect(versions[nth]!.words).toContain(offered[nth]!.question.says);
    versions[nth]!.key = 1 + below(2);
    await correctEarlierKey(offered[nth]!, { value: versions[nth]!.key });
  }

  async function reopenFile(): Promise<void> {
    const assignment = readAssignmentFile(await saveFile(graded)) as Assignment;
    const isFromEarlierRelease = below(2) === 0;
    if (isFromEarlierRelease) {
      delete assignment.earlier;
      graded.model.loseEarlierVersions();
    }
    await addFiles([new File([assignmentFileOf(assignment)], 'week.course.json')]);
    for (const question of versionQuestions.value) await answerQuestion(question, true);
  }

  function chooseColumn(): void {
    const heading = oneOf(COLUMNS);
    Object.assign(graded.model, { column: heading, hasChosen: true });
    choose({
      column: { heading, index: 5 + COLUMNS.indexOf(heading) },
      showsAnswers: true,
      countsLatest: true,
    });
  }

  function mark(): void {
    const { model } = graded;
    if (model.answers.length === 0) return;

    const { question, ...sender } = oneOf(model.answers);
    const cell = cellOf(
      classTable.value.students.findIndex(
        ({ name, id }) => id === sender.account && (id !== '' || name.startsWith(sender.name)),
      ),
    );
    const decision = oneOf([0, 0.25, 0.5, 1, null, 'keep', 'keep', 'accept'] as const);

    if (decision === 'keep') {
      model.keep(sender, question);
      overrule.setKept([cell], `q${question}`, true);
    } else if (decision === 'accept') {
      const { answer_digest } = cell.files.at(-1)!.items![question]!;
      const group = overrule.classQuestions.value
        .flatMap(({ groups }) => groups)
        .find(({ item }) => item.id === `q${question}` && item.answer_digest === answer_digest);
      if (!group) return;

      model.acceptLatest(sender, question);
      overrule.setAnswerAccepted(group, true);
    } else {
      model.override(sender, question, decision);
      overrule.overrideItem(cell, `q${question}`, decision, '');
    }
  }

  async function clearAndSendAgain(): Promise<void> {
    await clearTable();
    for (const { model } of weeks) Object.assign(model, { answers: [], column: null, hasChosen: false });
    await drop('gradebook.csv', GRADEBOOK);

    // The first submission on an empty table chooses the assignment.
    const first = oneOf(files);
    graded = first.week;
    await send(first);
  }

  async function switchWeek(): Promise<void> {
    graded = oneOf(weeks);
    editAssignment(graded.identity);

    // Without any answer to its task, the page would not grade this assignment.
    if (graded.model.answers.length === 0) await answer(graded);
  }

  function expected(senders: Sender[] = SENDERS): Record<string, number> {
    const totals = senders.map((one) => [one.account || one.name, graded.model.totalOf(one)] as const);
    return Object.fromEntries(totals.filter(([, total]) => total !== null)) as Record<string, number>;
  }

  const expectedGrades = (chosen: string) =>
    COLUMNS.map((column) =>
      column === chosen ? expected(SENDERS.filter(({ account }) => account !== '')) : {},
    );

  const uploads = [
    () => answer(graded),
    () => answer(oneOf(weeks)),
    () => send(oneOf(files)),
    clearAndSendAgain,
  ];
  const edits = [editTask, editTask, editTask, correctKey, reopenFile];
  const steps: (() => unknown)[] = [
    ...uploads,
    ...edits,
    mark,
    mark,
    mark,
    chooseColumn,
    switchWeek,
    switchWeek,
  ];

  await drop('gradebook.csv', GRADEBOOK);
  await answer(graded);
  for (let round = 0; round < 20; round++) {
    await oneOf(steps)();
    await showTable();
    expect(totalsIn(tableAsCsv(classTable.value)), `totals in round ${round}`).toEqual(expected());

    // The page returns to the column that has this week's grades, unless the other week has taken it.
    const { model } = graded;
    const [saved, ...others] = model.savedColumns;
    if (saved && others.length === 0 && weeks.every((week) => week.model.column !== saved))
      model.column ??= saved;

    const { column } = model;
    if (column) model.savedColumns.add(column);
    outputs.length = 0;
    // The page asks if only single files have arrived.
    if (awaitsColumns.value) confirmFirstColumns();
    exportGradebook();
    expect(outputs.map(gradesIn), `gradebook in round ${round}`).toEqual(
      column ? [expectedGrades(column)] : [],
    );
    expect(choices.value).toMatchObject({ showsAnswers: model.hasChosen, countsLatest: model.hasChosen });
  }

  await writeFile(at('gradebook.csv'), GRADEBOOK);
  const classList = ['--roster', at('gradebook.csv'), '--column', COLUMNS[0]!];
  expect(totalsIn(await verified())).toEqual(expected());
  expect(gradesIn(await gradesOf([...(await verifyCommand()), ...classList]))).toEqual(
    expectedGrades(COLUMNS[0]!),
  );
});
