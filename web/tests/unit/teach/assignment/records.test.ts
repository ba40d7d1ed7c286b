/** Records of students and assignments: what release 1.1 stored, what a submission carries, and the teacher's list. */
import { expect, test, vi } from 'vitest';
import { askExercise } from '../../../../src/engine/jobs/ask-exercise';
import type { ExerciseQuestion } from '../../../../src/engine/protocol/exercise-protocol';
import { readClassList, type ClassList } from '../../../../src/grading/class/class-list/class-list';
import { rowsOf, classTableOf } from '../../../../src/grading/class/class-table/class-table';
import { BLANK, unjudged, type Result } from '../../../../src/grading/results';
import { identityOf, type AssignmentName } from '../../../../src/share/assignment-id';
import { assignmentFileOf } from '../../../../src/share/assignment-link';
import { PUZZLES, StudentBrowser } from '../../student-browser';
import { dumpOf, QUIZ, STUDENT } from '../../dumps';
import { realCore } from '../../real-core';

await realCore();

vi.mock('../../../../src/lessons/exercise/examiner', () => {
  const examine = (question: ExerciseQuestion) => Promise.resolve(askExercise(question));
  const inquire = (question: ExerciseQuestion) => examine(question).then((answer) => ({ answer }));
  return { examine, inquire };
});

test('a released assignment keeps its record under a new title', async () => {
  const tab = await new StudentBrowser(STUDENT.localStorage).open();
  tab.openAssignment(QUIZ);
  await tab.changeResponse(tab.task('what-if-skip-term'), { verdict: 'stalls' });
  tab.openAssignmentFile(assignmentFileOf({ ...QUIZ, title: 'Quiz 1' }));
  expect(tab.submittedResponse(tab.task('what-if-skip-term'))).toEqual({ verdict: 'stalls' });
});

test('the newer answer is suggested for each puzzle', async () => {
  const clock = vi.spyOn(Date, 'now');
  const home = await new StudentBrowser().open();
  clock.mockReturnValue(2);
  home.pickWinners(0, [0]);
  home.pickWinners(1, [0]);
  const zip = (await home.save())!;

  const lab = await new StudentBrowser().open();
  clock.mockReturnValue(1);
  lab.pickWinners(0, [1]);
  clock.mockReturnValue(3);
  lab.pickWinners(1, [1]);

  expect(await lab.drop(zip)).toHaveLength(2);
  expect(lab.puzzleAnswersIn(lab.answerOf(lab.task(PUZZLES))?.text)).toMatchObject([
    { winners: [0] },
    { winners: [1] },
  ]);
  clock.mockRestore();
});

test('a teacher’s assignment from release 1.1 keeps its identity and salt beside a new one', async () => {
  await new StudentBrowser(dumpOf('teacher').localStorage).open();
  const { assignmentInForm, newAssignment, editAssignment, switchTo } =
    await import('../../../../src/teach/assignment/assignments');
  const quiz = assignmentInForm();
  expect(quiz.form.identity).toBe(identityOf(QUIZ));

  switchTo(newAssignment());
  expect(assignmentInForm().form.identity).not.toBe(quiz.form.identity);
  expect(assignmentInForm().salt).not.toBe(quiz.salt);

  editAssignment(identityOf(QUIZ));
  expect(assignmentInForm()).toEqual(quiz);
});

test.each([
  ['Status', 'Submitted for grading - 3 mins 31 secs late', 'Submitted for grading - 2 days early'],
  ['Lateness (H:M:S)', '00:10:00', '00:00:00'],
])('the class table shows the late mark in a gradebook’s column %s', (heading, late, onTime) => {
  const classList = readClassList(`Name,${heading}\nAnn Lee,${late}\nBo Wu,${onTime}`) as ClassList;
  const { students } = classTableOf([], { assignedTasks: [], titles: new Map(), classList: classList });
  expect(students.map(({ remarks }) => remarks.some(({ kind }) => kind === 'late'))).toEqual([true, false]);
});

const GRADED = { identity: 'six', title: 'Week 6', tasks: ['a', 'b'] };

test.each<[string, AssignmentName | undefined, number | null, string[]]>([
  ['a.json', undefined, 1, []],
  ['a.json', { ...GRADED, title: 'Retitled' }, 1, []],
  ['a.json', { ...GRADED, tasks: ['a'] }, null, ['other version']],
  ['a.json', { ...GRADED, identity: 'seven' }, null, ['other assignment']],
  ['foxdana_LATE_1_2_a.json', GRADED, 1, ['late']],
])('%s made for %j has the total %s and the remarks %j', (file, made_for, total, kinds) => {
  const result = {
    ...BLANK,
    file,
    exercise: 'a',
    studentName: 'Dana Fox',
    score: 1,
    reason: '',
    ...(made_for && { made_for }),
  };
  const gradingOptions = { assignedTasks: GRADED.tasks, titles: new Map(), assignments: [GRADED] };
  const [student] = classTableOf(rowsOf([{ ...result, verdict: 'solved' }]), gradingOptions).students;
  expect([student!.total, student!.remarks.map(({ kind }) => kind)]).toEqual([total, kinds]);
});

const answer = (file: string, exercise: string, more: Partial<Result> = {}): Result => ({
  ...BLANK,
  file,
  exercise,
  studentName: 'Dana Fox',
  verdict: 'solved',
  score: 1,
  reason: '',
  made_for: GRADED,
  ...more,
});

const NEXT_WEEK = { made_for: { identity: 'seven', title: 'Week 7', tasks: ['b', 'c'] } };

test.each<[string, Result[], number | null, string[]]>([
  ['has other tasks', [answer('7.zip/c.json', 'c', NEXT_WEEK)], 1, ['set aside']],
  ['shares a task', [answer('7.zip/b.json', 'b', NEXT_WEEK)], 1, ['set aside']],
  [
    'is partly damaged',
    [answer('7.zip/c.json', 'c', NEXT_WEEK), unjudged('7.zip/b.json', 'cut')],
    1,
    ['set aside'],
  ],
  ['fills a gap in this submission', [answer('6.zip/b.json', 'b', NEXT_WEEK)], null, ['other assignment']],
])('work for next week that %s', (_, others, total, kinds) => {
  const gradingOptions = { assignedTasks: GRADED.tasks, titles: new Map(), assignments: [GRADED] };
  const { students, columns, strays } = classTableOf(
    rowsOf([answer('6.zip/a.json', 'a'), ...others]),
    gradingOptions,
  );

  expect(students).toMatchObject([{ total, remarks: kinds.map((kind) => ({ kind })) }]);
  expect([columns.length, strays.length]).toEqual([2, 0]);
});

const inMoodle = (week: number, id: number): string =>
  `week-${week}.zip/Dana Fox_${id}_assignsubmission_file/hw.zip/answer.json`;

const inBlackboard = (week: number): string =>
  `Week ${week}_dfox_attempt_2026-10-0${week}-10-00-00_hw.zip/answer.json`;

function classTableOfTwoWeeks(own: string, other: string, classList?: ClassList) {
  const rows = rowsOf([answer(own, 'a'), answer(other, 'c', NEXT_WEEK)]);
  return classTableOf(rows, {
    assignedTasks: GRADED.tasks,
    titles: new Map(),
    assignments: [GRADED],
    classList: classList,
  });
}

test.each([
  [inMoodle(6, 601), inMoodle(7, 701)],
  [inBlackboard(6), inBlackboard(7)],
])('a student has one row, although %s and %s name her differently', (own, other) => {
  for (const classList of [undefined, readClassList('Name,ID\nDana Fox,dfox') as ClassList]) {
    expect(classTableOfTwoWeeks(own, other, classList)).toMatchObject({
      students: [{ total: 1, remarks: [{ kind: 'set aside' }] }],
      strays: [],
    });
  }
});

test('a namesake who has uploaded the wrong file keeps her blank row', () => {
  const { students } = classTableOfTwoWeeks(inMoodle(6, 601), inMoodle(6, 602));
  expect(students.map(({ total }) => total)).toEqual([1, null]);
});

test.each<[Result, number | null]>([
  [answer('right.json', 'a'), 1],
  [answer('half.json', 'a', { verdict: 'unsolved', score: 0.5 }), null],
  [answer('another-task.json', 'b'), null],
])('a file with a wrong seed blanks a total only if it might raise it (%#)', (other, total) => {
  const stray = answer('stray.json', 'a', { verdict: 'wrong-seed', score: 0 });
  const titles = new Map(GRADED.tasks.map((id) => [id, id]));
  const files = [stray, other].map((file) => ({ ...file, profile: 'dana' }));
  expect(classTableOf(rowsOf(files), { assignedTasks: null, titles }).students).toMatchObject([{ total }]);
});
