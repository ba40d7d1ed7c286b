/** An edit changes only what was edited, and the teacher hears of each one that changes the grading. */
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { askExercise } from '../../../../src/engine/jobs/ask-exercise';
import type { AnswerKey, ExerciseQuestion } from '../../../../src/engine/protocol/exercise-protocol';
import { STEPS } from '../../../../src/grading/steps';
import { isSameJson } from '../../../../src/share/same-json';
import { randomId } from '../../../../src/share/assignment-id';
import { ownTexts } from '../../../../src/share/assignment';
import { objectIn } from '../../../../src/state/browser/saved-work';
import { newAssignment, switchTo } from '../../../../src/teach/assignment/assignments';
import * as form from '../../../../src/teach/assignment/form';
import { toggleStep } from '../../../../src/teach/assignment/steps';
import { answer, versionQuestions } from '../../../../src/teach/assignment/versions';
import {
  correctEarlierKey,
  earlierQuestions,
  removeTask,
} from '../../../../src/teach/assignment/earlier-tasks';
import * as submissions from '../../../../src/teach/submissions/submissions';
import { keysOf } from '../../../../src/teach/assignment/keys';
import { changeFormSalt } from '../../../../src/teach/salts/salts';
import { addFiles, addOwn, saveReminder } from '../../../../src/teach/assignment/read-files';
import { isPrivateName } from '../../../../src/share/salt-spellings';
import { copyLink, saveAssignmentFile } from '../../../../src/teach/assignment/share';
import { assignmentFromForm } from '../../../../src/teach/assignment/set-up';
import { feedback } from '../../../../src/teach/assignment/form-message';
import { givePoints, toggleLesson, toggleExercise } from '../../../../src/teach/assignment/task-edits';
import { rememberShared } from '../../../../src/teach/salts/shared-version';
import { KEYS, SALT, sealed, STRAGGLER } from '../../../straggler';
import { realCore } from '../../real-core';

// The test loads the core itself.
vi.mock('../../../../src/engine/core/on-page', () => ({ loadPlaygroundCoreOnPage: () => Promise.resolve() }));

vi.mock('../../../../src/engine/jobs/core-client', () => ({
  CoreWorker: class {
    isOpen = true;
    ask = (question: ExerciseQuestion) => Promise.resolve({ answer: askExercise(question) });
    close = () => undefined;
  },
}));

const savedFiles = vi.hoisted((): string[] => []);

vi.mock('../../../../src/ui/download', async (original) => ({
  ...(await original<object>()),
  download: (name: string, _type: string, text: string) => isPrivateName(name) || savedFiles.push(text),
}));
vi.mock('../../../../src/ui/clipboard', () => ({
  copied: async (link: Promise<string>) => (await link) !== '',
}));

vi.hoisted(() => {
  vi.stubGlobal('location', new URL('https://example.org/'));
  vi.stubGlobal('navigator', { hardwareConcurrency: 1 });
  vi.stubGlobal('requestAnimationFrame', () => 0);
  vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener: () => undefined }));
});

beforeAll(async () => void (await realCore())());
afterAll(() => void vi.unstubAllGlobals());

const weigh = (weight: number) => givePoints('straggler', weight);

/** The teacher says that new words are only better wording. */
const editTask = (changes: object, keys = KEYS) =>
  addOwn('task', sealed(changes, '', keys), new Set(['who', 'when', 'why']));

const editQuestion = (nth: number, changes: object) =>
  editTask({ asks: STRAGGLER.asks.with(nth, { ...STRAGGLER.asks[nth]!, ...changes }) });

const editKey = (nth: number, changes: Partial<AnswerKey>) =>
  editTask({}, { ...KEYS, asks: KEYS.asks.with(nth, { ...KEYS.asks[nth]!, ...changes }) });

const removeQuestion = () =>
  editTask({ asks: STRAGGLER.asks.slice(0, 2) }, { ...KEYS, asks: KEYS.asks.slice(0, 2) });

async function removeAndAddAgain(): Promise<void> {
  removeTask('straggler');
  await editTask({});
}

const drop = (file: File) =>
  submissions.addDroppedFiles({ files: [{ name: file.name, file }], skipped: [], unread: [] });

let saved: File;

beforeEach(async () => {
  submissions.clear();
  rememberShared(null);
  form.fillIn(
    form.parseForm({
      ...form.NEW_FORM,
      identity: randomId(),
      title: 'Homework',
      due: 'Friday',
      lessons: ['06-a-cut-network'],
      exercises: ['two-leaders'],
      budgets: { 'two-leaders': { actions: 9, time_ms: 9000 } },
      steps: [{ id: STEPS[0]!.id }],
      points: { 'two-leaders': 5 },
    }),
  );
  changeFormSalt(SALT);
  await editTask({});
  weigh(50);

  await saveAssignmentFile();
  saved = new File([savedFiles.at(-1)!], 'old.course.json');
});

/** Every field of the assignment, of its task, and of the task's questions and keys, as they would be saved. */
async function allFields(): Promise<Map<string, unknown>> {
  const assignment = (await assignmentFromForm())!;
  const text = ownTexts(assignment).at(-1)!;
  const { exercises, points, history: _history, ...rest } = assignment;
  const { asks, sealed: _, ...task } = objectIn(text) as typeof STRAGGLER & { sealed: string };
  const { asks: keys, ...otherKeys } = (await keysOf(text))!;

  const named = (prefix: string, fields: object) =>
    Object.entries(fields).map(([name, value]): [string, unknown] => [prefix + name, value]);
  return new Map([
    ...named('', { ...rest, bundled: exercises.slice(0, -1) }),
    ...named('points.', points!),
    ...named('task.', { ...task, ...otherKeys, order: asks.map(({ id }) => id) }),
    ...asks.flatMap((ask) => named(`${ask.id}.`, ask)),
    ...keys.flatMap((key) => named(`${key.id}.key.`, key)),
  ]);
}

const OPTIONS = STRAGGLER.asks[0]!.choices!;
const SECOND_STEP = STEPS[1]!.id;

/** The fields that an edit changes, and what it does to the grading. `earlier` keeps what students have seen. */
const EDITS: [fields: string, grading: 'keeps' | 'changes', edit: () => unknown][] = [
  ['title', 'keeps', () => form.editForm({ title: 'Week 2' })],
  ['due', 'keeps', () => form.editForm({ due: 'Monday' })],
  ['lessons', 'keeps', () => toggleLesson('06-a-cut-network')],
  ['key', 'changes', () => changeFormSalt('another salt')],
  ['counts', 'changes', () => form.editForm({ counts: undefined })],
  ['bundled', 'changes', () => form.editForm({ budgets: {} })],
  ['bundled points.split-vote', 'changes', () => toggleExercise('split-vote')],
  [`steps points.${SECOND_STEP}`, 'changes', () => toggleStep(SECOND_STEP)],
  ['points.straggler', 'changes', () => weigh(40)],
  ['earlier', 'keeps', removeAndAddAgain],
  ['task.title', 'keeps', () => editTask({ title: 'The late one' })],
  ['task.text', 'keeps', () => editTask({ text: 'S1 has crashed.' })],
  ['task.order', 'keeps', () => editTask({ asks: STRAGGLER.asks.toReversed() })],
  ['task.goal_position', 'keeps', () => editTask({ goal_position: 0 })],
  ['task.goal_points', 'changes', () => editTask({ goal_points: 6 })],
  [
    'task.solution',
    'keeps',
    () => editTask({}, { ...KEYS, solution: { ...KEYS.solution!, until_ms: 1300 } }),
  ],
  ['task.scenario earlier', 'changes', () => editTask({ scenario: { ...STRAGGLER.scenario, seed: 2 } })],
  ['task.start_ms earlier', 'changes', () => editTask({ start_ms: 900 })],
  ['task.allowed earlier', 'changes', () => editTask({ allowed: [{ do: 'restart' }] })],
  ['task.budget earlier', 'changes', () => editTask({ budget: { actions: 2, time_ms: 3000 } })],
  ['task.goal earlier', 'changes', () => editTask({ goal: [{ says: 'S1 is up.', holds: 'S1.up' }] })],
  ['who.says', 'keeps', () => editQuestion(0, { says: 'Who may win?' })],
  ['who.points', 'changes', () => editQuestion(0, { points: 5 })],
  [
    'who.choices',
    'keeps',
    () => editQuestion(0, { choices: OPTIONS.with(0, { id: 's1', says: 'Replica S1' }) }),
  ],
  ['who.choices who.version earlier', 'changes', () => editQuestion(0, { choices: OPTIONS.slice(1) })],
  ['when.unit when.version earlier', 'changes', () => editQuestion(1, { unit: 's' })],
  ['who.key.choices', 'changes', () => editKey(0, { choices: ['s2'] })],
  ['when.key.value', 'changes', () => editKey(1, { value: 40 })],
  ['when.key.tolerance', 'changes', () => editKey(1, { tolerance: 1 })],
  ['when.key.reason', 'keeps', () => editKey(1, { reason: 'A majority has it then.' })],
  ['why.key.notes', 'keeps', () => editKey(2, { notes: 'See section 5.4.' })],
  [
    'task.order earlier why.id why.says why.points why.written why.key.id why.key.notes',
    'changes',
    removeQuestion,
  ],
];

test.for(EDITS)(
  'an edit of %s leaves the other fields alone, and %s the grading',
  async ([fields, grading, edit]) => {
    const before = await allFields();
    await edit();
    const after = await allFields();

    const names = [...new Set([...before.keys(), ...after.keys()])];
    const changed = names.filter((name) => !isSameJson(before.get(name), after.get(name)));
    expect(changed.sort()).toEqual(fields.split(' ').sort());

    const reminder = await saveReminder();
    await drop(saved);
    const [withSubmissions] = versionQuestions.value;
    expect(await allFields()).toEqual(after);

    submissions.clear();
    await addFiles([saved]);
    const [inForm] = versionQuestions.value;
    expect([reminder, withSubmissions, inForm].filter(Boolean)).toHaveLength(grading === 'changes' ? 3 : 0);

    if (inForm) await answer(inForm, true);
    expect(await allFields()).toEqual(before);
  },
);

test('a weight that was the sum of the questions follows them, and the teacher is told', async () => {
  weigh(10);
  expect((await removeQuestion())?.warning).toBe('The task is now worth 6 points instead of 10.');
  expect(form.points.value.get('straggler')).toBe(6);
});

test('the reminder ends once the assignment is handed out, and returns for an earlier key', async () => {
  await editQuestion(1, { unit: 's' });
  expect(await saveReminder()).toContain('save the file again');

  await copyLink();
  expect(await saveReminder()).toBeNull();

  await correctEarlierKey(earlierQuestions('straggler')[0]!, { value: 40 });
  expect(await saveReminder()).not.toBeNull();
});

const keyInForm = async () => (await allFields()).get('when.key.value');

test('an outdated file is noticed while another assignment is open, and is asked about only once', async () => {
  await editKey(1, { value: 40 });
  switchTo(newAssignment());

  await drop(saved);
  expect(versionQuestions.value).toMatchObject([{ isOlder: true }]);
  await answer(versionQuestions.value[0]!, false);

  form.fillIn(form.parseForm(objectIn(JSON.stringify(form.formNow()))));
  await drop(saved);
  expect([versionQuestions.value, await keyInForm()]).toEqual([[], 40]);
});

test('a key that was corrected in another browser replaces the stored one, unless that was edited too', async () => {
  const here = form.formNow();
  await editKey(1, { value: 40 });
  await saveAssignmentFile();
  const corrected = new File([savedFiles.at(-1)!], 'new.course.json');

  form.fillIn(here);
  await drop(corrected);
  expect([versionQuestions.value, await keyInForm()]).toEqual([[], 40]);

  form.fillIn(here);
  await editKey(1, { value: 50 });
  await drop(corrected);
  expect([versionQuestions.value.length, await keyInForm()]).toEqual([1, 50]);
});

test('a task’s file is an edit, which can be undone', async () => {
  await editKey(1, { value: 40 });
  await drop(new File([sealed({}, '')], 'old.exercise.json'));
  expect(submissions.editNote.value?.warning).toContain('changes how this task is graded');
  expect(await keyInForm()).toBe(KEYS.asks[1]!.value);

  submissions.editNote.value!.remedy!.press();
  expect(await keyInForm()).toBe(40);
});

test('Undo after an outdated file does not ask to save what was saved already', async () => {
  await editKey(1, { value: 40 });
  await saveAssignmentFile();

  await addFiles([saved]);
  await answer(versionQuestions.value[0]!, true);
  feedback.value!.remedy!.press();
  expect(await saveReminder()).toBeNull();
});
