import { expect, test, vi } from 'vitest';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import type { ExerciseQuestion } from '../../../src/engine/protocol/exercise-protocol';
import type { Action, Stamped } from '../../../src/engine/protocol/protocol';
import { LESSONS, loadLesson } from '../../../src/lessons/lesson/lesson';
import { realPage } from '../real-page';

vi.mock('../../../src/lessons/exercise/examiner', () => ({
  inquire: (question: ExerciseQuestion) => Promise.resolve({ answer: askExercise(question) }),
}));

test.for(LESSONS)('the button can do every task of “$title”', async ({ id }) => {
  await realPage();
  const { demonstrate, isDoneAt } = await import('../../../src/lessons/lesson/demonstration');
  const { taskIndices } = await import('../../../src/lessons/lesson/lesson-tasks');
  const lesson = await loadLesson(id);
  let from: Parameters<typeof demonstrate>[2] = { actions: [], now: lesson.start };
  for (const index of taskIndices(lesson)) {
    const wasDone = await isDoneAt(lesson, index, from);
    const shown = await demonstrate(lesson, index, from);
    expect([wasDone, shown !== null], `step ${index + 1}`).toEqual([false, true]);
    from = { actions: shown!.actions, now: shown!.stop };
  }
});

test('a scripted task counts when the student stops the script and makes its moves by hand', async () => {
  await realPage();
  const { isDoneAt } = await import('../../../src/lessons/lesson/demonstration');
  const lesson = await loadLesson('08-earlier-terms');
  const now = 1_000_000;

  const stop: Stamped = { at: 1000, action: { do: 'heal' }, endsScript: true };
  const isDoneWithoutMoves = await isDoneAt(lesson, 0, { actions: [stop], now });

  const script = (JSON.parse(lesson.scenario) as { actions: (Action & { at_ms: number })[] }).actions;
  const moves = script.map(({ at_ms, ...action }) => ({ at: at_ms * 1000, action }));
  const isDoneByHand = await isDoneAt(lesson, 0, { actions: [stop, ...moves], now });

  expect([isDoneWithoutMoves, isDoneByHand]).toEqual([false, true]);
});
