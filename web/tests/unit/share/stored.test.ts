/**
 * Data stored by earlier releases (`tests/stored`): links, files and browser storage. All of it must open, and
 * keep fields that a later version may have added.
 */
import { globSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { opened, readScenario, runTowards } from '../../../cli/scenario';
import type { ExerciseQuestion } from '../../../src/engine/protocol/exercise-protocol';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import type { BadInput } from '../../../src/engine/protocol/protocol';
import { Queue } from '../../../src/engine/run/queue';
import { readMarksFile } from '../../../src/grading/class/marks/marks-file';
import { ownTexts, type Assignment } from '../../../src/share/assignment';
import {
  assignmentFileOf,
  assignmentFragment,
  readAssignmentAndSalt,
  readAssignmentFile,
  readAssignmentLink,
} from '../../../src/share/assignment-link';
import { fragmentOf, readLink } from '../../../src/share/link';
import { readRunFile, runFileOf, type SharedRun } from '../../../src/share/shared-run';
import { realCore } from '../real-core';
import { realPage, type RealPage } from '../real-page';
import { stubStorage } from '../stored';

vi.mock('../../../src/lessons/exercise/examiner', () => ({
  examine: (question: ExerciseQuestion) => Promise.resolve(askExercise(question)),
}));

const folder = new URL('../../stored/', import.meta.url);
/** One core for all tests: a re-imported module would have its own. */
const load = await realCore();
load();

const stored = (name: string): string => readFileSync(new URL(name, folder), 'utf8');
const names = (ending: string): string[] => globSync(`*${ending}`, { cwd: folder });

function good<T extends object>(read: T | BadInput): T {
  expect(read).not.toHaveProperty('message');
  return read as T;
}

describe('a run', () => {
  let page: RealPage;

  beforeEach(async () => {
    page = await realPage();
  });

  /** Opens the run, and returns the hash that it reaches. */
  async function leadsTo(run: SharedRun): Promise<string | undefined> {
    expect(await page.opening.openShared(run)).toBe(true);
    // Some of CS 3700's own tests come with this remark.
    expect(page.noticeText().replace(/^test\.maximum_.* applies$/, '')).toBe('');
    return page.hash();
  }

  const links = stored('links.txt').trim().split('\n');

  test.each(links.map((line) => line.split(' ') as [string, string, string]))(
    'by the link to %s',
    async (_, hash, fragment) => expect(await leadsTo(good(await readLink(fragment)))).toBe(hash),
  );

  test('of a CS 3700 test goes on as it did, even beyond the moment of its link', async () => {
    const [early, late] = links
      .filter((line) => line.startsWith('partition-4-'))
      .map((line) => line.split(' '));
    const [then, later] = [good(await readLink(early![2]!)), good(await readLink(late![2]!))];
    await leadsTo(then);
    await page.moment.goTo(later.moment.now);
    expect(page.hash()).toBe(later.moment.hash);
    // Sharing it again gives the same run.
    const again = good(await readLink(await fragmentOf((await page.onScreen.runOnScreen())!)));
    page = await realPage();
    expect(await leadsTo(again)).toBe(later.moment.hash);
  });

  test('of a newly opened CS 3700 test has the current grader, here and through its link', async () => {
    const { bundled } = await import('../../../cli/scenario');
    await page.run.open(bundled.find(({ id }) => id === 'crash-3')!.text);
    await page.moment.goTo(20_000_000);
    const shared = (await page.onScreen.runOnScreen())!;
    expect(shared).toMatchObject({ scenario: 'crash-3', grader: 2 });
    const before = good(await readLink(await fragmentOf({ ...shared, grader: 1 })));
    page = await realPage();
    expect(await leadsTo(good(await readLink(await fragmentOf(shared))))).toBe(shared.moment.hash);
    await page.opening.openShared(before);
    expect(page.hash()).not.toBe(shared.moment.hash);
  });

  test.each(names('.raft.json'))('in the file %s', async (name) => {
    const run = good(readRunFile(stored(name)));
    expect(await leadsTo(run)).toBe(run.moment.hash);
  });

  test.each(names('.raft.json'))('in the file %s, on the command line', async (name) => {
    const instance = load();
    const scenario = await readScenario(instance, fileURLToPath(new URL(name, folder)));
    const core = opened(instance, scenario);
    const queue = new Queue(core, instance.memory);
    while (!runTowards(queue, scenario.saved!.moment, 100));
    expect(core.hash()).toBe(scenario.saved!.moment.hash);
  });

  test('as a scenario with all its actions', async () => {
    const { moment } = good(readRunFile(stored('first-election.raft.json')));
    await page.run.open(stored('first-election.json'));
    await page.moment.goTo(moment.now);
    expect(page.hash()).toBe(moment.hash);
  });

  test('keeps fields from a later version when it is shared or saved again', async () => {
    const run = good(readRunFile(stored('own.raft.json')));
    const added = { later: { version: [2, { of: null }] } };
    const later = {
      ...run,
      ...added,
      scenario: { ...(run.scenario as object), ...added },
      actions: run.actions.map((stamped) => ({ ...stamped, ...added })),
      moment: { ...run.moment, ...added },
      view: { ...run.view, ...added, selected: 'S2', panel: 'of-later' },
    } as unknown as SharedRun;
    const file = JSON.stringify({ ...added, run: later, raft_playground_run: 1 });
    await leadsTo(good(readRunFile(file)));
    const again = (await page.onScreen.runOnScreen())!;

    // The file is of version 1, so its run has the first revision.
    const { text } = run.scenario as { text: string };
    const scenario = { ...(later.scenario as object), text: text.replace('{', '{"revision": 1, ') };
    const expected = { ...later, scenario, revision: 1, view: { ...run.view, ...added, selected: 'S2' } };
    expect(JSON.parse(runFileOf(again))).toEqual({ ...added, raft_playground_run: 3, run: expected });
    expect(good(await readLink(await fragmentOf(again)))).toEqual(again);
    await page.run.open(stored('first-election.json'));
    expect(JSON.stringify(await page.onScreen.runOnScreen()), 'another run has none of it').not.toContain(
      'later',
    );
  });
});

describe('an assignment', () => {
  const file = stored('week-5.course.json');

  test('is the same in its link and in its file', async () => {
    const assignment = good(readAssignmentFile(file));
    expect(assignment.title).toBe('Systems, week 5');
    expect(assignment.exercises).toHaveLength(3);
    expect(good(await readAssignmentLink(stored('assignment-link.txt').trim()))).toEqual(assignment);
    expect(JSON.parse(assignmentFileOf(assignment))).toEqual(JSON.parse(file));
  });

  test('keeps fields from a later version when it is set up again', async () => {
    const added = { later: ['é'] };
    const { course: assignment } = JSON.parse(file) as { course: Assignment };
    const exercises = assignment.exercises.map((exercise) => ({ ...exercise, ...added }));
    const later = { ...added, course: { ...assignment, ...added, exercises }, raft_playground_course: 1 };
    const browser = stubStorage('localStorage');
    for (const [name, text] of storedBy('teacher')) browser.set(name, text);
    const { files } = await pageOfTeacher();
    await files.addFiles([new File([JSON.stringify(later)], 'week-5.course.json')]);

    // The form has today's wording of the goal in the exercise with a custom budget.
    const { answer, versionQuestions } = await import('../../../src/teach/assignment/versions');
    await answer(versionQuestions.value[0]!, true);
    const again = (await (await pageOfTeacher()).setUp.assignmentFromForm())!;
    expect(JSON.parse(assignmentFileOf(again))).toEqual(later);
    expect(good(await readAssignmentLink(await assignmentFragment(again)))).toEqual(again);
  });
});

describe('a submission', () => {
  const judge = (submission: string, salt = '', own: string[] = []) =>
    askExercise({ ask: 'judge', submission, salt, own });

  test.each(globSync('*', { cwd: new URL('submissions/', folder) }))('%s is solved', (name) => {
    expect(judge(stored(`submissions/${name}`)).verdict).toBe('solved');
  });

  test('for an assignment counts with its file and its salt', () => {
    const { exercises } = good(readAssignmentFile(stored('week-5.course.json')));
    const own = exercises.flatMap((exercise) => ('text' in exercise ? [exercise.text] : []));
    const judged = judge(stored('two-leaders-of-assignment.json'), stored('week-5.salt.txt').trim(), own);
    expect(judged).toMatchObject({ verdict: 'solved', studentName: 'José Müller' });
  });

  test('for a question that was replaced is graded by the earlier key', () => {
    const assignment = good(readAssignmentFile(stored('edited-1.6.course.json')));
    const submission = stored('answer-before-edit-1.6.json');
    const verdictWith = (earlier: string[]) =>
      askExercise({ ask: 'judge', submission, salt: 'between us', own: ownTexts(assignment), earlier })
        .verdict;

    expect(verdictWith(assignment.earlier!)).toBe('solved');
    expect(verdictWith([])).toBe('other-version');
  });
});

test('a private file has the assignment and its salt', () => {
  const assignment = good(readAssignmentFile(stored('week-5.course.json')));
  expect(readAssignmentAndSalt(stored('week-5-2.0.private.json'))).toEqual({
    assignment,
    salt: 'between us',
  });
});

type Owner =
  | 'student'
  | 'teacher'
  | 'learner-1.6'
  | 'teacher-columns-1.10'
  | 'teacher-grade-column'
  | 'teacher-history';

/** That person's localStorage. */
const storedBy = (whose: Owner): [string, string][] =>
  Object.entries(JSON.parse(stored(`browser-of-${whose}.json`)) as Record<string, string>);

async function pageOfTeacher() {
  vi.resetModules();
  return {
    setUp: await import('../../../src/teach/assignment/set-up'),
    files: await import('../../../src/teach/assignment/read-files'),
    salts: await import('../../../src/teach/salts/salts'),
  };
}

describe('browser storage', () => {
  let browser: Map<string, string>;

  beforeEach(() => {
    vi.resetModules();
    browser = stubStorage('localStorage');
  });

  const comesBack = (whose: Owner) => {
    for (const [name, text] of storedBy(whose)) browser.set(name, text);
  };

  test('restores a student’s assignment, name and solved exercises', async () => {
    comesBack('student');
    const { currentAssignment } = await import('../../../src/panels/tasks/assignment');
    const { isSolved } = await import('../../../src/lessons/state/progress');
    const { studentName } = await import('../../../src/lessons/state/current');
    const { key, exercises } = currentAssignment.value!;
    const solved = exercises.flatMap((one) =>
      'text' in one && isSolved({ exercise: one.text, kind: 'schedule', key: key! }) ? [one.text] : [],
    );
    expect(studentName.value).toBe('José Müller');
    expect(solved).toHaveLength(1);
    expect(solved[0]).toContain('"two-leaders"');
  });

  test('restores a teacher’s draft assignment and its salt', async () => {
    comesBack('teacher');
    const { setUp, salts } = await pageOfTeacher();
    expect(salts.saltOf(good(readAssignmentFile(stored('week-5.course.json'))))).toBe('between us');
    // An exercise with a custom budget is copied with today's wording. Its version, which submissions name, must stay.
    const withVersions = (file: string): unknown =>
      JSON.parse(file, (key, value: unknown) => {
        if (key !== 'text') return value;
        const answer = JSON.stringify(
          askExercise({ ask: 'open', exercise: value as string, studentName: 'Ada' }),
        );
        return /"version":"(\w{16})"/.exec(answer)![1];
      });
    expect(withVersions(assignmentFileOf((await setUp.assignmentFromForm())!))).toEqual(
      withVersions(stored('week-5.course.json')),
    );
  });

  test('restores an assignment’s history, the teacher’s choice of a version, and her marks', async () => {
    comesBack('teacher-history');
    const file = (name: string) => good(readAssignmentAndSalt(stored(`classes/marks-5/${name}`))).assignment;
    const { relationOf } = await import('../../../src/teach/assignment/versions');
    expect(await relationOf({ ...file('older.json'), file: 'older.json' })).toBe('declined');

    const { setUp } = await pageOfTeacher();
    expect((await setUp.assignmentFromForm())!.history).toEqual(file('assignment.json').history);

    const { marks } = await import('../../../src/teach/submissions/stored-marks');
    const inFile = good(readMarksFile(stored('classes/marks-5/marks.json')));
    const expected = inFile.map((mark) => ({ ...mark, isInFile: true }));
    expect(new Set(marks.value.values())).toEqual(new Set(expected));
  });

  test('restores what is left after a missed question, puzzle and case', async () => {
    comesBack('learner-1.6');
    const { answersLeftFor, choicesToShow } = await import('../../../src/state/learner/essay');
    const { puzzlesLeftIn } = await import('../../../src/puzzles/practice/closing');
    const { neededFor } = await import('../../../src/replica/progress');

    expect(answersLeftFor('copies.1')).toBe(1);
    expect(choicesToShow('copies.1', ['a', 'b', 'c'])).toEqual(['c', 'a', 'b']);
    expect(puzzlesLeftIn('figure-8')).toBe(4);
    expect(neededFor('stale-leader-at-follower')).toBe(2);
  });

  test('restores the columns that a teacher chose for a list with these headings', async () => {
    comesBack('teacher-columns-1.10');
    const { candidates, confirmedColumnsOf, setClassList } =
      await import('../../../src/teach/submissions/class-list-state');

    setClassList(
      "Another class\nS.No,Roll No,Name of the Student,Father's Name,Batch\n1,7001,Ann Lee,Al Lee,A1",
    );
    expect(confirmedColumnsOf(candidates.value[0]!)).toEqual({ header: 1, columns: [1, 2] });

    setClassList('S.No,Name of the Student,Roll No\n1,Ann Lee,7001');
    expect(confirmedColumnsOf(candidates.value[0]!)).toBeUndefined();
  });

  test('restores the column that has an assignment’s grades, and its maximum', async () => {
    comesBack('teacher-grade-column');
    // The re-imported modules need a core of their own, which reads the list's numbers.
    const loadAgain = await (await import('../real-core')).realCore();
    loadAgain();

    const { setClassList } = await import('../../../src/teach/submissions/class-list-state');
    const { gradeColumn, outOfText } = await import('../../../src/teach/submissions/class-table-state');

    // The list itself says neither, and the assignment has 13 points.
    setClassList(stored('classes/corrections/list-graded.csv'));
    expect(gradeColumn.value).toEqual({ index: 2, heading: 'Grade' });
    expect(outOfText.value).toBe('26');
  });

  test('restores the credit and the matches among a teacher’s marks', async () => {
    comesBack('teacher-grade-column');
    const { marks } = await import('../../../src/teach/submissions/stored-marks');

    const inFile = good(readMarksFile(stored('classes/corrections/marks.json')));
    const expected = inFile.map((mark) => ({ ...mark, isInFile: false }));
    expect(new Set(marks.value.values())).toEqual(new Set(expected));
  });

  test('restores test files', async () => {
    browser.set(
      ...(Object.entries(JSON.parse(stored('browser-with-tests.json')) as object)[0] as [string, string]),
    );
    const { ownTests } = await import('../../../src/state/learner/own-tests');
    expect(ownTests.value.map(({ name }) => name)).toEqual(['my-test']);
  });

  test('keeps fields from a later version', async () => {
    comesBack('student');
    const STORAGE_KEY = 'raft-playground.lessons';
    browser.set(
      STORAGE_KEY,
      JSON.stringify({ ...(JSON.parse(browser.get(STORAGE_KEY)!) as object), later: { at: 5 } }),
    );
    const salts = [{ title: 'Week 5', key: 'k', salt: 'between us', later: 1 }];
    browser.set('raft-playground.salts', JSON.stringify(salts));
    const { finish } = await import('../../../src/lessons/state/progress');
    finish('01-one-server', 0);
    expect(JSON.parse(browser.get(STORAGE_KEY)!)).toMatchObject({ later: { at: 5 }, '01-one-server': [0] });
    const { storeSalt } = await import('../../../src/teach/salts/salts');
    storeSalt('Week 6', 'k', 'between us');
    expect(JSON.parse(browser.get('raft-playground.salts')!)).toEqual([{ ...salts[0], title: 'Week 6' }]);
  });

  test('from a newer version is left untouched', async () => {
    comesBack('student');
    browser.set('raft-playground.version', '2');
    const before = new Map(browser);
    const { isStoredByNewerVersion, writeStorage } = await import('../../../src/state/browser/storage');
    const { doneIn, finish } = await import('../../../src/lessons/state/progress');
    const { studentName } = await import('../../../src/lessons/state/current');
    expect([isStoredByNewerVersion(), studentName.value]).toEqual([true, '']);
    finish('01-one-server', 0);
    (await import('../../../src/state/learner/student')).renameStudent('ada');
    writeStorage('raft-playground.salts', null);
    expect(doneIn('01-one-server'), 'it is known as long as the page is open').toEqual([0]);
    expect(browser).toEqual(before);
  });
});
