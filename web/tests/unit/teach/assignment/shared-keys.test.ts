/** Answer keys in an assignment that is shared, copied, or given another salt. */
import { beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { askExercise } from '../../../../src/engine/jobs/ask-exercise';
import type { ExerciseQuestion } from '../../../../src/engine/protocol/exercise-protocol';
import { ownTexts, type Assignment } from '../../../../src/share/assignment';
import { withoutKeys } from '../../../../src/share/assignment-link';
import { taskChanges } from '../../../../src/teach/assignment/task-changes';
import {
  assignmentFile,
  KEYS,
  RIGHT,
  SALT,
  sealed,
  SOLUTION,
  STRAGGLER,
  submission,
} from '../../../straggler';
import { realCore } from '../../real-core';
import { stubStorage } from '../../stored';

vi.mock('../../../../src/lessons/exercise/examiner', () => {
  const examine = (question: ExerciseQuestion) => Promise.resolve(askExercise(question));
  const inquire = (question: ExerciseQuestion) => examine(question).then((answer) => ({ answer }));
  return { examine, inquire };
});

beforeAll(async () => void (await realCore())());

beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', () => 0);
  vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener: () => undefined }));
  stubStorage('localStorage');
});

async function newTeacher() {
  vi.resetModules();
  return {
    ...(await import('../../../../src/teach/assignment/form')),
    ...(await import('../../../../src/teach/assignment/task-edits')),
    ...(await import('../../../../src/teach/assignment/form-message')),
    ...(await import('../../../../src/teach/assignment/set-up')),
    ...(await import('../../../../src/teach/assignment/read-files')),
    ...(await import('../../../../src/teach/assignment/share')),
    ...(await import('../../../../src/teach/salts/salts')),
    ...(await import('../../../../src/teach/assignment/assignments')),
    ...(await import('../../../../src/teach/salts/shared-version')),
    ...(await import('../../../../src/teach/assignment/keys')),
  };
}

const keysIn = (assignment: Pick<Assignment, 'exercises'> | null, ...salts: string[]) =>
  askExercise({ ask: 'unseal', exercise: ownTexts(assignment!)[0]!, salts });

test('sharing seals the keys with the salt, and a duplicate seals them with its own', async () => {
  const teacher = await newTeacher();
  teacher.changeFormSalt(SALT);
  await teacher.addOwn('task', sealed({}, ''));

  const shared = await teacher.assignmentFromForm();
  expect([keysIn(shared), keysIn(shared, SALT)]).toEqual([null, KEYS]);
  expect(shared!.points).toEqual({ straggler: 10 });
  expect(await teacher.assignmentFromForm()).toEqual(shared);

  teacher.switchTo(teacher.copyOfAssignment());
  const copy = await teacher.assignmentFromForm();
  expect([keysIn(copy, SALT), keysIn(copy, teacher.formSalt.value)]).toEqual([null, KEYS]);
});

test('in another browser, a new salt is refused until the old one is known', async () => {
  const teacher = await newTeacher();
  await teacher.addFiles([new File([assignmentFile()], 'homework.course.json')]);
  teacher.changeFormSalt('new');
  expect(await teacher.assignmentFromForm()).toBeNull();
  expect(teacher.feedback.value!.text).toContain('encrypted with another salt');

  teacher.changeFormSalt(SALT);
  await teacher.assignmentFromForm();
  teacher.changeFormSalt('new');
  expect(keysIn(await teacher.assignmentFromForm(), 'new')).toEqual(KEYS);
  expect(keysIn(teacher.tasksInForm([]), 'new'), 'the page grades from the form').toEqual(KEYS);
});

test('a shared assignment gets a salt only if the teacher agrees', async () => {
  const teacher = await newTeacher();
  teacher.fillIn(teacher.parseForm({ identity: 'shared-earlier' }));
  teacher.rememberShared(await teacher.assignmentFromForm());
  await teacher.addOwn('task', sealed({}, ''));

  expect(await teacher.assignmentFromForm()).toBeNull();
  expect(teacher.formSalt.value).toBe('');
  expect(teacher.feedback.value!.text).toContain('A salt changes its puzzles');

  teacher.feedback.value!.remedy!.press();
  expect(keysIn(await teacher.assignmentFromForm(), teacher.formSalt.value)).toEqual(KEYS);
});

test('using a task for practice and for grades gives a warning, in either order', async () => {
  const teacher = await newTeacher();
  const task = sealed({}, '');
  expect(teacher.sharedForPractice(task)).toBeNull();

  teacher.editForm({ title: 'Week 5' });
  expect((await teacher.addOwn('task', task))!.warning).toContain('for practice');
  teacher.switchTo(teacher.newAssignment());
  expect(teacher.sharedForPractice(task)).toContain('also in “Week 5”');
});

test('a copy of a task gives the same warning, and an unrelated task gives none', async () => {
  const teacher = await newTeacher();
  await teacher.addOwn('task', sealed({}, ''));

  const other = { id: 'other', asks: [], goal_position: 0, goal: [{ says: 'S1 is up.', holds: 'S1.up' }] };
  expect(teacher.sharedForPractice(sealed(other, ''))).toBeNull();
  expect(teacher.sharedForPractice(sealed({ id: 'copy' }, ''))).toContain('also in your assignment');
  expect(teacher.practiceWarning(teacher.ownTasks.value)).toContain('The straggler');
});

test('an assignment whose salt is missing is not shared again without one', async () => {
  const teacher = await newTeacher();
  await teacher.addFiles([new File([assignmentFile()], 'homework.course.json')]);
  teacher.removeOwn('straggler');

  expect(await teacher.assignmentFromForm()).toBeNull();
  expect(teacher.feedback.value!.text).toBe('Enter the salt of “Homework 3” first.');
});

test.each([{}, { asks: [], goal_position: 0 }])(
  'without its keys, a task is the same for students (%#)',
  (changes) => {
    const key = askExercise({ ask: 'key', salt: SALT });
    const exercise = sealed(changes);
    const assignment = { title: 'Homework 3', key, lessons: [], exercises: [{ text: exercise }] };
    const linked = ownTexts(withoutKeys(assignment))[0]!;

    expect(JSON.parse(linked)).toMatchObject({ sealed: '' });
    expect(askExercise({ ask: 'open', exercise: linked, key })).toEqual(
      askExercise({ ask: 'open', exercise, key }),
    );
    expect(submission(RIGHT, { exercise: linked })).toBe(submission(RIGHT, { exercise }));
  },
);

test('neither a reason nor the order of the questions changes a grade', () => {
  const keys = {
    ...KEYS,
    asks: KEYS.asks.map((key) => ({ ...key, reason: 'Voters compare logs (§5.4.1).' })),
  };
  const withReasons = sealed({}, SALT, keys);
  const reordered = sealed({ asks: STRAGGLER.asks.toReversed(), goal_position: 0 }, SALT, keys);
  expect(withReasons).not.toContain('§5.4.1');
  expect(askExercise({ ask: 'unseal', exercise: withReasons, salts: [SALT] })).toEqual(keys);

  function graded(submission: string, exercise: string) {
    const {
      verdict,
      score,
      items = [],
    } = askExercise({ ask: 'judge', submission, salt: SALT, own: [exercise] });
    return { verdict, score, shares: Object.fromEntries(items.map(({ id, share }) => [id, share])) };
  }

  const answers = [RIGHT, { who: 's1', when: '1165', why: 'Logs.' }, {}];
  for (const edited of [withReasons, reordered]) {
    expect(taskChanges({ exercises: [{ text: sealed() }] }, { exercises: [{ text: edited }] }, [])).toEqual(
      [],
    );

    for (const run of [SOLUTION, { actions: [] }]) {
      for (const file of answers.map((given) => submission(given, { run })))
        expect(graded(file, edited)).toEqual(graded(file, sealed()));
    }
  }
});
