/** Notices about an exercise or its run do not carry over to the next one. */
import { beforeEach, expect, test, vi } from 'vitest';
import type { ExerciseQuestion } from '../../../src/engine/protocol/exercise-protocol';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import { realPage, type RealPage } from '../real-page';

vi.mock('../../../src/lessons/exercise/examiner', () => {
  const examine = vi.fn((question: ExerciseQuestion) => Promise.resolve(askExercise(question)));
  const inquire = (question: ExerciseQuestion) => examine(question).then((answer) => ({ answer }));
  return { examine, inquire };
});

let page: RealPage;

const opens = async (exercise: string): Promise<void> =>
  (await import('../../../src/lessons/state/resume')).goToExercise({ exercise });

beforeEach(async () => {
  page = await realPage();
  await opens('two-leaders');
});

test('the next exercise dismisses "nothing to undo"', async () => {
  await page.moment.undo();
  expect(page.noticeText()).toBe('There is nothing to undo before this moment.');
  await opens('figure-8');
  expect(page.noticeText()).toBe('');
});

test('the next exercise dismisses "nothing to jump to"', async () => {
  const { jumpTo } = await import('../../../src/state/run/moment');
  await jumpTo(true);
  expect(page.noticeText()).toBe('There is no election before this moment.');
  await opens('figure-8');
  expect(page.noticeText()).toBe('');
});

test('"not allowed" is dismissed, also when the exercise is closed', async () => {
  await page.run.act({ do: 'crash', replica: 'S1' });
  expect(page.noticeText()).toMatch(/^"Two leaders at once" does not allow this/);
  (await import('../exercise-modules')).leaveExercise();
  expect(page.noticeText()).toBe('');
});

test('the next exercise dismisses the notice about whose run it is', async () => {
  const { setName } = await import('../exercise-modules');
  await opens('find-the-bug');
  await setName('ada');
  expect(page.noticeText()).toMatch(/^“ada” gets a different run/);
  await opens('figure-8');
  expect(page.noticeText()).toBe('');
});

test('the next exercise’s run is not checked against this one, which might refuse its actions', async () => {
  const { watchExercise } = await import('../exercise-modules');
  const { exercise } = await import('../../../src/lessons/state/current');
  const { examine } = await import('../../../src/lessons/exercise/examiner');
  const stop = watchExercise(exercise.value!);
  vi.mocked(examine).mockClear();

  await opens('stale-read');
  stop();
  expect(vi.mocked(examine).mock.calls.map(([{ ask }]) => ask)).not.toContain('progress');
});
