/** An assignment's exercise with a different run per student, before the student has given a name. */
import { expect, test, vi } from 'vitest';
import type { ExerciseQuestion } from '../../../src/engine/protocol/exercise-protocol';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import { FIRST_SCENARIO } from '../../../src/state/run/scenarios';
import { realPage } from '../real-page';

vi.mock('../../../src/lessons/exercise/examiner', () => ({
  examine: (question: ExerciseQuestion) => Promise.resolve(askExercise(question)),
}));

test('"Find the bug" waits for the student’s name whatever is pressed, and starts on play after that', async () => {
  const { run, noticeText } = await realPage();
  const exercise = await import('../exercise-modules');
  const { exercise: at } = await import('../../../src/lessons/state/current');
  const stands = () => [run.playing.value, run.frame.value?.now];
  const settles = async () => {
    do await new Promise((resolve) => setImmediate(resolve));
    while (!run.still.value);
  };
  await exercise.beginExercise({ exercise: 'find-the-bug', key: '0'.repeat(64) });
  const end = exercise.watchExercise(at.value!);
  expect([...stands(), noticeText()]).toEqual([false, 0, '']);
  run.play();
  await run.ask({ type: 'advance', to: 1000 });
  await settles();
  expect(stands()).toEqual([false, 0]);
  expect(noticeText()).toMatch(/Type your name or ID first/);
  await run.open(FIRST_SCENARIO, { to: 1000 });
  await settles();
  expect(run.frame.value?.now, 'another run is not held back').toBe(1000);
  end();

  await exercise.setName('ada');
  const endOfHers = exercise.watchExercise(at.value!);
  expect(stands()).toEqual([false, 0]);
  run.play();
  await run.ask({ type: 'advance', to: 1000 });
  expect(stands()).toEqual([true, 1000]);
  run.pause();
  endOfHers();
});
