/** A small correction of a student's name keeps her generated tasks, from her browser to the teacher's table. */
import { expect, test, vi } from 'vitest';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import type { ExerciseQuestion } from '../../../src/engine/protocol/exercise-protocol';
import { classTableOf, rowsOf } from '../../../src/grading/class/class-table/class-table';
import { isSmallCorrection, withCorrectedName } from '../../../src/grading/corrected-name';
import { HUNT, NAME, PUZZLES, SALT, StudentBrowser, textsIn, type Tab } from '../student-browser';
import { verify } from '../verified';

vi.mock('../../../src/lessons/exercise/examiner', () => {
  const examine = (question: ExerciseQuestion) => Promise.resolve(askExercise(question));
  const inquire = (question: ExerciseQuestion) => examine(question).then((answer) => ({ answer }));
  return { examine, inquire };
});

test.for([
  ['Dnaa Fox', 'Dana Fox'],
  ['Ann Le', 'ANN  LEE'],
  ['Jose Nunez', 'José Núnez'],
  ['Ann Lee', 'Ann Lee 20260011'],
  ['Ann Lee', 'Ann Lee, ID s123'],
  ['Ann Lee', 'Ann Lee (ann@example.edu)'],
  ['Ann Le', 'Ann Lee 123'],
  ['Ann Le 123', 'Ann Lee 123'],
  ['张伟', '张伟2041180'],
])('from “%s” to “%s” is a small correction', ([earlier, corrected]) => {
  expect(isSmallCorrection(earlier!, corrected!)).toBe(true);
});

test.for([
  ['Mira', 'Mira Voss'],
  ['Mira', 'Mira Voss 123'],
  ['Ann', 'Annabelle1'],
  ['Ann Lee', 'Jan Lea 1 2'],
  ['Ann Lee', 'Jan Lea'],
  ['Ann 123', 'Ann 124'],
  ['Ann 123', 'Ann 1234'],
  ['Ann 123', 'Ann 12'],
  ['20260011', '20260012'],
  ['Ann 1', 'Ann'],
  ['', 'Al'],
])('from “%s” to “%s” is no small correction', ([earlier, corrected]) => {
  expect(isSmallCorrection(earlier!, corrected!)).toBe(false);
});

async function studentWithAnswers(): Promise<Tab> {
  const tab = await new StudentBrowser().open();
  await tab.enter('find-the-bug');
  await tab.perform(HUNT);
  tab.nameRule(HUNT.rule);
  await tab.add();

  for (const [nth, { answer }] of askExercise({ ask: 'puzzles', ...tab.task(PUZZLES) }).entries())
    tab.pickWinners(nth, 'winners' in answer ? answer.winners : []);
  return tab;
}

function classOf(...uploads: string[][]) {
  const results = uploads.flatMap((texts, upload) =>
    texts.map((submission, nth) => ({
      ...withCorrectedName(askExercise({ ask: 'judge', submission, salt: SALT, own: [] }), submission),
      file: `${upload}.zip/${nth}.json`,
    })),
  );
  const options = { assignedTasks: ['find-the-bug', PUZZLES], titles: new Map() };
  return classTableOf(rowsOf(results), options).students.map(({ name, total }) => [name, total]);
}

test('her answers count after a typo and an ID, also on another computer, but not after a larger change', async () => {
  const tab = await studentWithAnswers();
  const first = (await tab.save())!;
  const [[, total]] = classOf(textsIn(first)) as [[string, number]];
  expect(total).toBeGreaterThan(0);

  const name = `${NAME}e 4711`;
  for (const typed of [`${NAME}e`, name]) await tab.setName(typed, true);
  await tab.enter('find-the-bug');
  expect(tab.exercise.value!.of.studentName).toBe(NAME);

  const corrected = (await tab.save())!;
  expect(classOf(textsIn(corrected))).toEqual([[name, total]]);
  expect([...verify(textsIn(corrected)).values()].map(({ verdict }) => verdict)).toEqual([
    'solved',
    'solved',
  ]);

  await tab.setName('Quite Another', true);
  expect([tab.label('find-the-bug'), tab.label(PUZZLES)]).toEqual(['', '']);

  // Her older file does not bring back the typo.
  const elsewhere = await new StudentBrowser({}).open();
  for (const zip of [corrected, first]) await elsewhere.drop(zip);
  expect(classOf(textsIn((await elsewhere.save())!))).toEqual([[name, total]]);
});

test('a classmate’s file earns no total under a corrected name', async () => {
  const own = textsIn((await (await studentWithAnswers()).save())!);
  const copiedAs = (name: string): string[] =>
    own.map((text) => JSON.stringify({ ...(JSON.parse(text) as object), corrected_name: name }));

  expect(classOf(own, copiedAs(`${NAME}y`))).toEqual([...classOf(own), [`${NAME}y`, null]]);
  expect(classOf(copiedAs(`${NAME}a`), copiedAs(`${NAME}y`))).toEqual([
    [`${NAME}a`, null],
    [`${NAME}y`, null],
  ]);
  expect(classOf(copiedAs('Quite Another'))).toEqual([['Quite Another', null]]);
  expect([...verify(copiedAs('Quite Another')).values()].map(({ verdict }) => verdict)).toEqual([
    'wrong-seed',
    'wrong-seed',
  ]);
});
