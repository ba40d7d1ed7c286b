/** Which files are set aside before the students are formed. */
import { expect, test } from 'vitest';
import { forChosenAssignment, misplacedIn } from '../../../src/grading/class/submissions/chosen-assignment';
import { unjudged, type Result } from '../../../src/grading/results';
import { realCore } from '../real-core';

await realCore();

const nameOfWeek = (week: number) => ({ identity: `w${week}`, title: `Week ${week}`, tasks: ['quiz'] });
const GRADED = [nameOfWeek(2)];

const answer = (week: number, studentName: string, folder: string): Result => ({
  ...unjudged(`${folder}/quiz.json`, ''),
  exercise: 'quiz',
  studentName,
  made_for: nameOfWeek(week),
});

const NAMES = ['Ann Lee', 'Bo Ng', 'Cy Wu'];

/** The zip of each student in the download of a week. */
const LAYOUTS: Record<string, (week: number, name: string, nth: number) => string> = {
  Moodle: (week, name, nth) => `week-${week}.zip/${name}_${week}0${nth}_assignsubmission_file/hw.zip`,
  Canvas: (week, name, nth) =>
    `week-${week}/${name.replace(' ', '').toLowerCase()}_7${nth}_${week}00${nth}_hw.zip`,
  'Blackboard, unpacked together': (week, _, nth) =>
    `Week ${week}_s10${nth}_attempt_2026-10-01-10-00-00_hw.zip`,
  'an unknown platform': (week, name) => `week-${week}.zip/${name}/hw.zip`,
};

test.for(Object.entries(LAYOUTS))('a download of %s stays or goes as a whole', ([, zipOf]) => {
  // In each download, the last student has uploaded the other week's file.
  const downloadOf = (week: number): Result[] =>
    NAMES.map((name, nth) => answer(nth < 2 ? week : 3 - week, name, zipOf(week, name, nth)));
  const [first, second] = [downloadOf(1), downloadOf(2)];

  const chosen = forChosenAssignment([...first, ...second], [], GRADED);
  expect(chosen).toEqual({ results: second, skipped: [], aside: first });
  expect(misplacedIn(chosen, GRADED)).toEqual([zipOf(1, 'Cy Wu', 2)]);

  expect(forChosenAssignment(first, [], GRADED).aside).toEqual([]);
});

test.for(['Moodle', 'Canvas'])('two downloads of %s in one folder are two downloads', (platform) => {
  const zipOf = (week: number, nth: number): string =>
    LAYOUTS[platform]!(week, NAMES[nth]!, nth).replace(/^[^/]+/, 'class');
  const uploadsIn = (week: number, students: number[]): Result[] =>
    students.map((nth) => answer(week, NAMES[nth]!, zipOf(week, nth)));

  // The last student has skipped week 2.
  const [first, second] = [uploadsIn(1, [0, 1, 2]), uploadsIn(2, [0, 1])];
  expect(forChosenAssignment([...first, ...second], [], GRADED)).toMatchObject({
    results: second,
    aside: first,
  });
});

test('a student who sent only a PDF goes with her download', () => {
  const results = [1, 2].map((week) => answer(week, 'Ann Lee', LAYOUTS['Moodle']!(week, 'Ann Lee', 0)));
  const skipped = [1, 2].map((week) =>
    unjudged(`week-${week}.zip/Bo Ng_${week}01_assignsubmission_file/a.pdf`, ''),
  );
  expect(forChosenAssignment(results, skipped, GRADED).skipped).toEqual([skipped[1]]);
});

test('two downloads with the same name are told apart by their drops', () => {
  const results = [
    answer(1, 'Ann', 'submissions.zip/ann_1_11_a.zip'),
    answer(2, 'Bo', 'submissions.zip/bo_2_22_a.zip'),
  ];
  expect(forChosenAssignment(results, [], GRADED).aside).toEqual([]);
  expect(forChosenAssignment(results, [], GRADED, (file) => results.indexOf(file)).aside).toEqual([
    results[0],
  ]);
});

test('loose files go one by one, and a damaged file goes with its zip', () => {
  const own = [answer(2, 'Ann', 'class/ann.zip'), unjudged('class/cut.json', '')];
  const others = [
    answer(1, 'Bo', 'class/bo.zip'),
    unjudged('class/bo.zip/cut.json', ''),
    answer(1, 'Ann', 'class'),
  ];
  expect(forChosenAssignment([...own, ...others], [], GRADED)).toMatchObject({ results: own, aside: others });
});

test.for([[], [2, 3]])('nothing is set aside while the weeks %j are graded', (weeks) => {
  expect(forChosenAssignment([answer(1, 'Bo', 'bo.zip')], [], weeks.map(nameOfWeek)).aside).toEqual([]);
});
