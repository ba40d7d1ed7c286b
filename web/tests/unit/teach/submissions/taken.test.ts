/** How the teachers' page handles files dropped on "Submissions". */
import { readFileSync } from 'node:fs';
import { beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import type { ExerciseQuestion, TimedAction } from '../../../../src/engine/protocol/exercise-protocol';
import type { ExerciseReply } from '../../../../src/engine/jobs/core-client';
import { askExercise } from '../../../../src/engine/jobs/ask-exercise';
import { assignmentFileOf } from '../../../../src/share/assignment-link';
import { filesOfDrop, filesOfInput, type Dropped } from '../../../../src/panels/files/dropped';
import * as assignmentForm from '../../../../src/teach/assignment/form';
import { answer, versionQuestions } from '../../../../src/teach/assignment/versions';
import * as graded from '../../../../src/teach/assignment/graded-assignment';
import * as submissions from '../../../../src/teach/submissions/submissions';
import { gradingSalt, typeSalt } from '../../../../src/teach/submissions/grading-salt';
import {
  lacksSalt,
  allUseAnotherSalt,
  gradeAll,
  cancel,
  notJudged,
  wrongSalt,
} from '../../../../src/teach/submissions/grade-all';
import * as salts from '../../../../src/teach/salts/salts';
import { zipOf } from '../../../zips';
import { realCore } from '../../real-core';

const judging = vi.hoisted(() => ({ onJudge: (): void => undefined }));

// The test loads the core itself.
vi.mock('../../../../src/engine/core/on-page', () => ({ loadPlaygroundCoreOnPage: () => Promise.resolve() }));

vi.mock('../../../../src/engine/jobs/core-client', () => ({
  CoreWorker: class {
    isOpen = true;
    ask(question: ExerciseQuestion): Promise<ExerciseReply<ExerciseQuestion['ask']>> {
      if (question.ask === 'judge') judging.onJudge();
      return Promise.resolve({ answer: askExercise(question) });
    }
    close(): void {
      // There is no worker.
    }
  },
}));
vi.stubGlobal('navigator', { hardwareConcurrency: 1 });
vi.stubGlobal('requestAnimationFrame', () => 0);
vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener: () => undefined }));

beforeAll(async () => {
  (await realCore())();
});
beforeEach(() => {
  judging.onJudge = () => undefined;
  submissions.clear();
  typeSalt('between us');
  assignmentForm.editForm({ own: [] });
});

const folder = new URL('../../../../../crate/exercises/04-two-leaders/', import.meta.url);
const read = (name: string): string => readFileSync(new URL(name, folder), 'utf8');

/** A teacher's variant of the exercise: another budget makes it another exercise. */
const exercise = (actions: number): string => {
  const given = JSON.parse(read('exercise.json')) as { scenario: object };
  // With its own seed, no version accepts the answers to another.
  const scenario = { ...given.scenario, seed: actions };
  return JSON.stringify({ ...given, scenario, budget: { actions, time_ms: 60_000 } });
};
const assignment = (text: string, ...history: string[]): string =>
  assignmentFileOf({
    ...(history.length > 0 && { history }),
    title: 'Week 5',
    key: askExercise({ ask: 'key', salt: 'between us' }),
    lessons: [],
    exercises: [{ text }],
  });
const submission = (of: string, studentName = 'ada'): string => {
  const done = JSON.parse(read('solution.json')) as { actions: TimedAction[]; until_ms: number };
  return askExercise({ ask: 'submission', exercise: of, studentName, ...done });
};

const dropped = (files: Record<string, string>): Dropped[] =>
  Object.entries(files).map(([name, text]) => ({ name, file: new File([text], name) }));
const take = (files: Record<string, string>): Promise<void> =>
  submissions.addDroppedFiles({ files: dropped(files), skipped: [], unread: [] });
const verdicts = (): string[] => graded.results.value.map(({ file, verdict }) => `${file}: ${verdict}`);

describe('submissions are judged', () => {
  test('by the dropped assignment, not by the one being set up', async () => {
    assignmentForm.editForm({ own: [{ id: 'two-leaders', title: 'Next week', text: exercise(4) }] });
    await take({ 'week-5.course.json': assignment(exercise(5)) });
    await take({ 'ada.json': submission(exercise(5)) });
    expect(verdicts()).toEqual(['ada.json: solved']);
    await take({ 'bob.json': submission(exercise(4), 'bob') });
    expect(verdicts()).toEqual(['ada.json: solved', 'bob.json: other-version']);
  });

  test('only with their assignment’s salt if they depend on it, and a wrong salt is reported', async () => {
    const key = askExercise({ ask: 'key', salt: 'between us' });
    const [exercise, studentName] = ['tune-timeouts', 'ada'];
    const settings = { election_timeout_ms: [200, 600] as [number, number], heartbeat_ms: 70 };
    const files = {
      'tuned.json': askExercise({ ask: 'submission', exercise, studentName, key, settings }),
      'acted.json': submission('two-leaders'),
    };
    await take({ 'week-5.course.json': assignment(read('exercise.json')) });
    const without =
      ' Without it, your own questions, puzzles, predictions, bug hunts and timeouts cannot be graded.';
    for (const [salt, expected] of [
      ['', `Enter the salt for “Week 5”.${without}`],
      ['another', `This is not the salt for “Week 5”.${without}`],
    ] as const) {
      typeSalt(salt);
      await take(files);
      expect(wrongSalt.value).toBe(expected);
      expect(lacksSalt.value, 'it is said once').toBe(false);
      expect(verdicts()).toEqual(['tuned.json: unjudged', 'acted.json: solved']);
    }
    typeSalt('between us');
    await gradeAll();
    expect(wrongSalt.value).toBeNull();
    expect(verdicts()).toEqual(['tuned.json: solved', 'acted.json: solved']);
  });

  test('with the salt stored with their assignment, whatever was typed since', async () => {
    const key = askExercise({ ask: 'key', salt: 'between us' });
    salts.storeSalt('Week 5', key, 'between us');
    typeSalt('last week');
    salts.changeFormSalt('next week');
    await take({ 'week-5.course.json': assignment(read('exercise.json')) });
    expect(gradingSalt.value).toBe('between us');
    expect(salts.formSalt.value, 'the assignment that is being set up keeps its own').toBe('next week');
    expect(wrongSalt.value).toBeNull();
    salts.forgetSalts();
  });

  test('without a salt if their assignment has none', async () => {
    const answers = [{ question: 'leader', answer: 'S3' }];
    const handed = askExercise({
      ask: 'submission',
      exercise: 'who-wins',
      studentName: 'ada',
      draw: '1',
      answers,
    });
    const unsalted = { title: 'Week 5', lessons: [], exercises: [{ text: read('exercise.json') }] };
    await take({ 'week-5.course.json': assignmentFileOf(unsalted) });
    await take({ 'predicted.json': handed });
    expect(verdicts()).toEqual(['predicted.json: unjudged']);
    expect(wrongSalt.value).toMatch(/^“Week 5” has no salt\. Leave the field empty/);
    typeSalt('');
    await gradeAll();
    expect(verdicts()).toEqual(['predicted.json: unsolved']);
    expect([wrongSalt.value, lacksSalt.value]).toEqual([null, false]);
  });

  test('with a salt in either spelling, whichever their assignment was made with', async () => {
    const answers = [{ question: 'leader', answer: 'S3' }];
    const spellings = ['caf\u00e9', 'cafe\u0301'];
    for (const [made, typed] of [spellings, spellings.toReversed()] as [string, string][]) {
      const key = askExercise({ ask: 'key', salt: made });
      submissions.clear();
      typeSalt(typed);
      await take({
        'a.json': askExercise({
          ask: 'submission',
          exercise: 'who-wins',
          studentName: 'ada',
          key,
          draw: '1',
          answers,
        }),
      });
      expect(verdicts()).toEqual([expect.stringMatching(/: (un)?solved$/)]);
      await take({
        'c.course.json': assignmentFileOf({
          title: 'Week 5',
          key,
          lessons: [],
          exercises: [{ text: exercise(5) }],
        }),
      });
      expect([graded.droppedAssignment.value?.key, wrongSalt.value]).toEqual([key, null]);
    }
  });

  test('in a zip as in a folder', async () => {
    const zips = {
      'export.zip': zipOf({ 'submission_7/a.json': submission('two-leaders'), 'easy.json': exercise(5) }),
      'cut.zip': 'PK',
    };
    const files = Object.entries(zips).map(([name, bytes]) => ({ name, file: new File([bytes], name) }));
    await submissions.addDroppedFiles({ files, skipped: [], unread: [] });
    expect(verdicts()).toEqual(['export.zip/submission_7/a.json: solved', 'cut.zip: unreadable']);
    expect(submissions.dropErrors.value).toEqual([
      expect.stringMatching(/^export.zip\/easy.json is not a submission/),
    ]);
  });

  test('with a question if the salt matches none of them', async () => {
    const answers = [{ question: 'leader', answer: 'S3' }];
    const handed = askExercise({
      ask: 'submission',
      exercise: 'who-wins',
      studentName: 'ada',
      draw: '1',
      answers,
    });
    await take({ 'predicted.json': handed, 'acted.json': submission('two-leaders') });
    expect(verdicts()).toEqual(['predicted.json: wrong-seed', 'acted.json: solved']);
    expect(allUseAnotherSalt.value).toBe(true);
    typeSalt('');
    await gradeAll();
    expect(allUseAnotherSalt.value).toBe(false);
  });

  test('as for an assignment without a salt if none is given, with a note where that matters', async () => {
    typeSalt(' ');
    await take({ 'acted.json': submission('two-leaders') });
    expect(lacksSalt.value).toBe(false);
    const answers = [{ question: 'leader', answer: 'S3' }];
    const handed = askExercise({
      ask: 'submission',
      exercise: 'who-wins',
      studentName: 'ada',
      draw: '1',
      answers,
    });
    await take({ 'predicted.json': handed });
    expect(verdicts()).toEqual(['acted.json: solved', 'predicted.json: unsolved']);
    expect(lacksSalt.value).toBe(true);
  });

  test('never by an exercise among them, since a student may have made it easy', async () => {
    await take({ 'ada.json': submission(exercise(5)), 'easy.json': exercise(5) });
    expect(verdicts()).toEqual(['ada.json: other-version']);
    expect(submissions.dropErrors.value).toEqual([
      'easy.json is not a submission, and may come from a student. To use it, drop it by itself.',
    ]);
    await take({ 'mine.json': exercise(5) });
    expect(verdicts()).toEqual(['ada.json: solved']);
  });

  test('by an assignment among them if its key matches the salt', async () => {
    const files = { 'ada.json': submission(exercise(5)), 'week-5.course.json': assignment(exercise(5)) };
    typeSalt('another');
    await take(files);
    expect(verdicts()).toEqual(['ada.json: other-version']);
    typeSalt('between us');
    await take(files);
    expect(verdicts()).toEqual(['ada.json: solved']);
    expect(submissions.dropErrors.value).toEqual([]);
    const easier = assignment(exercise(4)).replace('Week 5', 'Mine');
    await take({ ...files, 'bob.json': easier });
    expect(submissions.dropErrors.value, 'which of two is the teacher’s nobody knows').toHaveLength(2);
  });

  test('separately if two files share a name, and once if they are identical', async () => {
    const [ada, bob] = [submission('two-leaders'), submission('two-leaders', 'bob')];
    for (const text of [ada, bob, ada, bob]) await take({ 'two-leaders.json': text });
    expect(graded.results.value.map(({ file, studentName }) => [file, studentName])).toEqual([
      ['two-leaders.json', 'ada'],
      ['two-leaders.json (2)', 'bob'],
    ]);
  });

  test('as two uploads if two zips share a name, and once if they are identical', async () => {
    const [first, second] = ['ada', 'Ada'].map((studentName) =>
      zipOf({ 'a.json': submission('two-leaders', studentName) }),
    );
    for (const bytes of [first!, second!, first!, second!])
      await submissions.addDroppedFiles({
        files: [{ name: 'ada.zip', file: new File([bytes], 'ada.zip') }],
        skipped: [],
        unread: [],
      });
    expect(verdicts()).toEqual(['ada.zip/a.json: solved', 'ada (2).zip/a.json: solved']);
  });

  test('until cancelled, and the unjudged ones are counted', async () => {
    let judged = 0;
    judging.onJudge = () => {
      if (++judged === 3) cancel();
    };
    const text = submission('two-leaders');
    await take(Object.fromEntries([1, 2, 3, 4, 5].map((nth) => [`${nth}.json`, text])));
    expect(graded.results.value.length + notJudged.value).toBe(5);
    expect(notJudged.value).toBeGreaterThan(1);
    judging.onJudge = () => undefined;
    await gradeAll();
    expect(notJudged.value).toBe(0);
  });
});

const askedAbout = (): string[] => versionQuestions.value.map(({ file }) => file.file);

describe('of two versions of an assignment', () => {
  test('the descendant grades, in any order of one drop', async () => {
    const files = Object.entries({
      'a.json': assignment(exercise(4), 'x'),
      'b.json': assignment(exercise(5), 'x', 'y'),
    });
    for (const order of [files, files.toReversed()]) {
      submissions.clear();
      await take(Object.fromEntries(order));
      await take({ 'ada.json': submission(exercise(5)) });
      expect([verdicts(), askedAbout()]).toEqual([['ada.json: solved'], []]);
    }
  });

  test.each([[['x']], [['x', 'z']], [[]]])(
    'one with the history %j replaces nothing unasked',
    async (history) => {
      await take({ 'a.json': assignment(exercise(5), 'x', 'y') });
      await take({ 'b.json': assignment(exercise(4), ...history) });
      await take({ 'ada.json': submission(exercise(5)) });
      expect([verdicts(), askedAbout()]).toEqual([['ada.json: solved'], ['b.json']]);

      await answer(versionQuestions.value[0]!, true);
      expect([verdicts(), askedAbout()]).toEqual([['ada.json: other-version'], []]);
    },
  );

  test('nothing is asked if only their wording differs', async () => {
    const reworded = JSON.stringify({ ...(JSON.parse(exercise(4)) as object), title: 'Another title' });
    await take({ 'a.json': assignment(exercise(4), 'x'), 'b.json': assignment(reworded, 'y') });
    expect(askedAbout()).toEqual([]);
    expect(graded.droppedAssignment.value?.history?.toSorted()).toEqual(['x', 'y']);
  });
});

test('a task’s file is an edit of the dropped assignment, and two at once are refused', async () => {
  await take({ 'week.json': assignment(exercise(5), 'x') });
  await take({ 'a.json': exercise(3), 'b.json': exercise(4) });
  expect(submissions.dropErrors.value).toHaveLength(2);

  await take({ 'task.json': exercise(4) });
  await take({ 'ada.json': submission(exercise(4)) });
  await take({ 'week.json': assignment(exercise(5), 'x') });
  expect([verdicts(), askedAbout()]).toEqual([['ada.json: solved'], ['week.json']]);
});

/** File system entries, as a drop provides them. */
const fileEntry = (name: string) => ({
  isFile: true,
  name,
  fullPath: `/week/${name}`,
  file: (resolve: (file: File) => void) => resolve(new File([''], name)),
});
function folderEntry(name: string, inside: object[], fails = false) {
  const parts = [inside, []];
  const readEntries = (resolve: (some: object[]) => void, fail: () => void) =>
    fails && parts.length === 1 ? fail() : resolve(parts.shift()!);
  return { isDirectory: true, name, fullPath: `/${name}`, createReader: () => ({ readEntries }) };
}

describe('skipped parts of a folder are reported', () => {
  test('for other file names, and for a folder that could not be read to its end', async () => {
    const inside = ['a.json', 'b.json.txt', 'c.pdf', '._a.json'].map(fileEntry);
    const entry = folderEntry('week', [...inside, folderEntry('odd', [fileEntry('d.json')], true)]);
    const found = await filesOfDrop({
      items: [{ webkitGetAsEntry: () => entry, getAsFile: () => null }],
    } as unknown as DataTransfer);
    expect(found.files.map(({ name }) => name)).toEqual(['week/a.json', 'week/d.json']);
    expect([found.skipped.length, found.unread]).toEqual([2, ['odd']]);
    await submissions.addDroppedFiles(found);
    expect(submissions.dropErrors.value).toEqual([
      '2 files were skipped: submissions must end in .zip or .json.',
      'odd: some of its files could not be read.',
    ]);
  });

  test('for a picked folder too', () => {
    const files = ['b.JSON', 'a.json', 'note.txt', '._a.json'].map((name) => ({
      name,
      webkitRelativePath: `class/${name}`,
    }));
    const found = filesOfInput({ files } as unknown as HTMLInputElement);
    expect(found.files.map(({ name }) => name)).toEqual(['class/a.json', 'class/b.JSON']);
    expect(found.skipped).toHaveLength(1);
  });
});

test('the salt’s file fills in the salt, unless a student uploaded it', async () => {
  for (const name of ['week-5.salt.txt', 'week-5.salt (1).txt']) {
    await take({ [name]: `salt of ${name}\n` });
    expect([gradingSalt.value, verdicts()]).toEqual([`salt of ${name}`, []]);
  }

  await take({ 'ada_12_345_week-5.salt.txt': 'hers' });
  expect(gradingSalt.value).not.toBe('hers');
});
