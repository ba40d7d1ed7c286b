import { signal } from '@preact/signals';
import { expect, test, vi } from 'vitest';
import type { AttemptProgress, ExerciseQuestion } from '../../../src/engine/protocol/exercise-protocol';
import { realPage } from '../real-page';

/** The latest requests, and how to answer them. */
const asked = vi.hoisted((): { answers: (progress: unknown) => void }[] => []);

vi.mock('../../../src/lessons/exercise/examiner', () => ({
  examine: ({ ask }: ExerciseQuestion) =>
    new Promise((answers) => {
      if (ask === 'progress') asked.push({ answers });
    }),
}));

test('progress does not carry over when a run starts over', async () => {
  const { run } = await realPage();
  const { watchProgress } = await import('../../../src/lessons/exercise/watch-progress');
  const done: AttemptProgress = { met: [true], used: 1, refused: null } as unknown as AttemptProgress;
  const reported: unknown[] = [];
  const text = run.scenarioText.value!;
  const end = watchProgress({
    of: () => ({ exercise: 'x' }),
    stage: signal(text),
    done: (actions) => actions,
    onProgress: (progress) => reported.push(progress),
  });
  await run.open(text);
  run.pause();
  asked.at(-1)!.answers(done);
  await new Promise((resolve) => setImmediate(resolve));
  expect(reported).toEqual([]);

  asked.at(-1)!.answers(done);
  await new Promise((resolve) => setImmediate(resolve));
  expect(reported).toEqual([done]);
  end();
});
