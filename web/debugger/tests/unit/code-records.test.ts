/** Code in students' records: what release 1.1 stored, and what a submission carries. */
import { openDB } from 'idb';
import { expect, test, vi } from 'vitest';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import type { ExerciseQuestion } from '../../../src/engine/protocol/exercise-protocol';
import { StudentBrowser, textsIn } from '../../../tests/unit/student-browser';
import { QUIZ, STUDENT, type Dump } from '../../../tests/unit/dumps';
import { openWithEditor } from './editor-tab';

vi.mock('../../../src/lessons/exercise/examiner', () => {
  const examine = (question: ExerciseQuestion) => Promise.resolve(askExercise(question));
  const inquire = (question: ExerciseQuestion) => examine(question).then((answer) => ({ answer }));
  return { examine, inquire };
});

async function openQuiz({ localStorage, programs }: Dump = STUDENT) {
  const browser = new StudentBrowser(localStorage);
  browser.use();
  const database = await openDB('raft-playground', 1, {
    upgrade: (created) => void created.createObjectStore('programs', { keyPath: 'id' }),
  });
  for (const program of programs) await database.put('programs', program);

  const tab = await openWithEditor(browser);
  tab.openAssignment(QUIZ);
  return { browser, tab };
}

test('work from release 1.1 reaches each released assignment, and no new assignment or student', async () => {
  const { browser, tab } = await openQuiz();
  const files = textsIn((await tab.save())!);
  expect(files).toHaveLength(6);
  expect(Object.fromEntries(browser.storage)).toMatchObject({
    ...STUDENT.localStorage,
    'raft-playground.open-program': expect.any(String) as string,
  });

  tab.openAssignment({ ...QUIZ, title: 'Another quiz' });
  expect(textsIn((await tab.save())!)).toHaveLength(6);
  await tab.changeResponse(tab.task('what-if-skip-term'), { verdict: 'stalls' });

  tab.openAssignment({ ...QUIZ, identity: 'new' });
  expect(await tab.save()).toBeNull();

  tab.openAssignment(QUIZ);
  tab.addStudent('Omar Diaz');
  expect([await tab.save(), tab.editor.draft.value]).toEqual([null, null]);
  await tab.removeStudent();

  tab.acceptName('Inés Roy');
  expect(textsIn((await tab.save())!)).toEqual(files);

  await tab.removeStudent();
  expect(JSON.stringify([...browser.storage])).not.toMatch(/inés|task-answer|task-draft/i);
  expect(tab.editor.works.value).toEqual([]);
});

test('each student has their own programs and list of assignments, and can remove them', async () => {
  const { browser, tab } = await openQuiz();
  const titles = (): string[] => tab.listedAssignments().map(({ title }) => title);
  const write = (code: string): void => tab.editor.replace({ main: 'a.js', files: { 'a.js': code } }, true);

  write('// by Inés');
  tab.openAssignment({ ...QUIZ, identity: 'two', title: 'Week 2' });
  tab.addStudent('Omar Diaz');
  expect([titles(), tab.editor.draft.value]).toEqual([['Week 2'], null]);

  write('// by Omar');
  browser.storage.set('raft-playground.program-results', '// by Omar');
  const left = tab.currentAssignment.value!;
  tab.leaveAssignment();
  tab.forgetAssignment(left);
  await tab.removeStudent();

  const stored = [...browser.storage, ...tab.editor.works.value.map(({ record }) => record.file)];
  expect(stored.join()).not.toContain('Omar');
  expect(stored.join()).toContain('// by Inés');

  write('// by someone without a name');
  tab.enterName('Inés Roy');
  expect(tab.pendingName.value).toBe('Inés Roy');
  tab.acceptName('Inés Roy');
  expect(titles()).toEqual(['Quiz', 'Week 2']);

  const { allStudents } = await import('../../../src/lessons/answers/stored-work');
  const { nameOfStudent } = await import('../../../src/state/learner/student');
  expect(allStudents().map(nameOfStudent).sort()).toEqual(['', 'Inés Roy']);
});

test('a submission carries drafts and unchecked edits to another browser', async () => {
  const { tab: home } = await openQuiz();
  const zip = (await home.save())!;
  await home.editor.sync();

  const { tab } = await openQuiz({ localStorage: {}, programs: [] });
  expect([await tab.drop(zip), await tab.drop(zip)]).toEqual([[], []]);
  expect(textsIn((await tab.save())!)).toEqual(textsIn(zip));

  const { draft } = await tab.codeOf(tab.codeTaskOf(QUIZ.steps!.find((step) => 'text' in step)!));
  expect(draft!.files[draft!.main]).toMatch(/^\/\/ edited later/);
  await tab.enter('stop-the-cluster');
  expect(tab.page.run.actions.value).toHaveLength(1);
});
