/** Exercises whose run depends on the student's name. */
import { expect, test, vi } from 'vitest';
import type { ExerciseQuestion } from '../../../src/engine/protocol/exercise-protocol';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import { realPage } from '../real-page';

vi.mock('../../../src/lessons/exercise/examiner', () => ({
  examine: (question: ExerciseQuestion) => Promise.resolve(askExercise(question)),
}));

test('the name is asked for first, and changing it after answering needs confirmation', async () => {
  await realPage();
  const exercise = await import('../exercise-modules');
  await exercise.beginExercise({ exercise: 'who-wins', key: '0'.repeat(64) });
  const { exercise: at } = await import('../../../src/lessons/state/current');
  const { studentName } = await import('../../../src/lessons/state/current');
  const { answers, awaitsName, setName, showWork } = exercise;
  const { pendingName } = await import('../../../src/lessons/answers/people');
  expect(awaitsName(at.value!)).toBe(true);
  await setName('ada');
  expect(awaitsName(at.value!)).toBe(false);
  await setName('bob');
  expect([at.value!.of.studentName, pendingName.value], 'this may be another person').toEqual(['ada', 'bob']);
  await setName('bob', true);

  const hers = at.value;
  showWork({ answers: { term: '3' } });
  await setName('ada');
  expect([at.value, studentName.value, pendingName.value]).toEqual([hers, 'bob', 'ada']);
  await setName('bob');
  expect([at.value, answers.value, pendingName.value]).toEqual([hers, { term: '3' }, null]);
  await setName('ada', true);
  expect([at.value!.of.studentName, answers.value, pendingName.value]).toEqual(['ada', {}, null]);
});
