/** Work on an exercise is not lost. */
import { beforeAll, beforeEach, expect, test, vi } from 'vitest';
import type { ExerciseQuestion } from '../../../../src/engine/protocol/exercise-protocol';
import { askExercise } from '../../../../src/engine/jobs/ask-exercise';
import type * as drafting from '../../../../src/teach/write/draft';
import { realCore } from '../../real-core';
import { stubStorage } from '../../stored';

vi.mock('../../../../src/engine/core/on-page', () => ({ loadPlaygroundCoreOnPage: () => Promise.resolve() }));

vi.mock('../../../../src/engine/jobs/core-client', () => ({
  CoreWorker: class {
    isOpen = true;
    ask = (question: ExerciseQuestion) => Promise.resolve({ answer: askExercise(question) });
  },
}));

const storage = stubStorage('localStorage');
vi.stubGlobal('requestAnimationFrame', () => 0);
vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener: () => undefined }));

/** Simulates a reload. */
const loaded = async (): Promise<typeof drafting> => {
  vi.resetModules();
  return import('../../../../src/teach/write/draft');
};

beforeAll(async () => {
  (await realCore())();
});
beforeEach(() => storage.clear());

test('replaced drafts can be restored one by one', async () => {
  const { draft, replace, replaced, typeDraft, undoReplace } = await loaded();
  typeDraft('hours of work');
  replace('from the stage');
  replace('the example');
  undoReplace();
  expect(draft.value).toBe('from the stage');
  undoReplace();
  expect([draft.value, replaced.value]).toEqual(['hours of work', []]);
  undoReplace();
  expect(draft.value, 'there is nothing before it').toBe('hours of work');
});

test('the last keystroke is stored, however soon the page is closed', async () => {
  (await loaded()).typeDraft('one letter more');
  expect((await loaded()).draft.value).toBe('one letter more');
});

test('an exercise that replaces another in the assignment names it', async () => {
  const { EXAMPLE } = await loaded();
  const { addFiles } = await import('../../../../src/teach/assignment/read-files');
  const { feedback } = await import('../../../../src/teach/assignment/form-message');
  const { ownTasks } = await import('../../../../src/teach/assignment/form');
  const other = EXAMPLE.replace(/"title": "[^"]*"/, '"title": "Another"');
  const files = [EXAMPLE, other].map((text, nth) => new File([text], `${nth}.json`));
  await addFiles(files);
  expect(ownTasks.value.map(({ title }) => title)).toEqual(['Another']);
  expect(feedback.value).toEqual({
    text:
      '“A put survives its leader” is now in your assignment. ' +
      '“Another” is now in your assignment. It replaces “A put survives its leader”, which had the same id.',
    good: true,
  });
});
