/** An exercise's run waits while the student reads the task. */
import { expect, test, vi } from 'vitest';
import type { ExerciseQuestion } from '../../../src/engine/protocol/exercise-protocol';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import { realPage } from '../real-page';

vi.mock('../../../src/lessons/exercise/examiner', () => ({
  examine: (question: ExerciseQuestion) => Promise.resolve(askExercise(question)),
  inquire: (question: ExerciseQuestion) => Promise.resolve({ answer: askExercise(question) }),
}));

test('the run pauses at its start, or at the point of prediction, until it is played', async () => {
  const { run } = await realPage();
  const { beginExercise, openStage, playStage } = await import('../exercise-modules');
  for (const [exercise, at] of [
    ['split-vote', 0],
    ['stop-the-cluster', 0],
    ['shrink-it', 0],
    ['tune-timeouts', 0],
    ['who-wins', 300_000],
  ] as const) {
    run.play();
    await beginExercise({ exercise, studentName: 'ada' });
    expect([run.playing.value, run.frame.value?.now], exercise).toEqual([false, at]);
  }
  await beginExercise({ exercise: 'split-vote' });
  expect(await run.act({ do: 'time_out', replica: 'S1' }), 'she may act first').toBeNull();
  expect(run.playing.value, 'and again, at the same moment').toBe(false);
  await openStage();
  expect(run.playing.value).toBe(false);
  await playStage();
  expect(run.playing.value).toBe(true);
  run.pause();
});

test('the run keeps its speed, while another run slows down even with the exercise open', async () => {
  const { run } = await realPage();
  await import('../../../src/lessons/state/opening-speed');
  const { beginExercise } = await import('../exercise-modules');
  const { OPENING_SPEED, SETTLED_SPEED } = await import('../../../src/state/run/play-controls');
  const text = run.scenarioText.value!;
  await beginExercise({ exercise: 'two-leaders' });
  await run.ask({ type: 'advance', to: 3_500_000 });
  expect(run.speed.value).toBe(OPENING_SPEED);
  await run.open(text);
  await run.ask({ type: 'advance', to: 3_500_000 });
  expect(run.speed.value).toBe(SETTLED_SPEED);
  run.pause();
});

test('the run keeps its speed after the exercise closes, until another run opens', async () => {
  const { run } = await realPage();
  await import('../../../src/lessons/state/opening-speed');
  const { beginExercise, leaveExercise } = await import('../exercise-modules');
  const { OPENING_SPEED, SETTLED_SPEED } = await import('../../../src/state/run/play-controls');
  const { leaderRow } = await import('../../../src/engine/protocol/packed');
  const elects = async (): Promise<void> => {
    await run.ask({ type: 'advance', to: (run.frame.value?.now ?? 0) + 3_500_000 });
    expect(leaderRow(run.frame.value!)).not.toBe(-1);
  };
  await beginExercise({ exercise: 'two-leaders' });
  await elects();
  expect(run.speed.value).toBe(OPENING_SPEED);
  leaveExercise();
  await elects();
  expect(run.speed.value).toBe(OPENING_SPEED);
  await run.restart();
  await elects();
  expect(run.speed.value).toBe(SETTLED_SPEED);
  run.pause();
});
