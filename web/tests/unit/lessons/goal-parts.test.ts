/** A goal that holds without any action is a condition, not an achievement. */
import { beforeEach, expect, test, vi } from 'vitest';
import type { ExerciseQuestion } from '../../../src/engine/protocol/exercise-protocol';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import type { PartStatus } from '../exercise-modules';
import { realPage, type RealPage } from '../real-page';

vi.mock('../../../src/lessons/exercise/examiner', () => {
  const examine = (question: ExerciseQuestion) => Promise.resolve(askExercise(question));
  const inquire = (question: ExerciseQuestion) => examine(question).then((answer) => ({ answer }));
  return { examine, inquire };
});

let page: RealPage;

beforeEach(async () => {
  page = await realPage();
});

/** The state of the goal's parts at a time of the current run, after these actions. */
async function standAt(now_ms: number, actions: { at_ms: number; do: string }[]): Promise<PartStatus[]> {
  const { exercise } = await import('../../../src/lessons/state/current');
  const { partsOf, showProgress } = await import('../exercise-modules');
  const at = exercise.value!;
  showProgress(askExercise({ ask: 'progress', ...at.of, actions, now_ms }));
  return partsOf(at);
}

async function opens(id: string): Promise<void> {
  const { beginExercise } = await import('../exercise-modules');
  const { renameStudent } = await import('../../../src/state/learner/student');
  renameStudent('student-0');
  await beginExercise({ exercise: id });
  expect(page.run.actions.value).toEqual([]);
}

const cut = { at_ms: 0, do: 'cut', links: [['S1', 'S3'], ['S3', 'S1']] }; // oxfmt-ignore
const timesOut = (at_ms: number, replica: string) => ({ at_ms, do: 'time_out', replica });

test('an unbroken correct Raft is a condition until the student’s run breaks it', async () => {
  await opens('find-the-bug');
  expect(await standAt(0, [])).toEqual(['unmet', 'holds', undefined]);
  expect(await standAt(300, [cut, timesOut(50, 'S1')])).toEqual(['unmet', 'holds', undefined]);
  const breaks = [cut, timesOut(50, 'S1'), timesOut(60, 'S3')];
  expect(await standAt(300, breaks)).toEqual(['met', 'met', undefined]);
});

test('a condition that the student’s actions break has to hold again', async () => {
  await opens('two-leaders');
  expect(await standAt(290, [])).toEqual(['unmet', 'unmet', 'holds', 'holds']);
  expect(await standAt(290, [{ at_ms: 280, do: 'crash', replica: 'S1' } as never])).toContain('fails');
});

test('a long run’s failure is a condition until an action is left out', async () => {
  await opens('shrink-it');
  const { scriptOf } = await import('../exercise-modules');
  const { exercise } = await import('../../../src/lessons/state/current');
  const script = scriptOf(exercise.value!);
  expect(await standAt(1000, script)).toEqual(['holds', undefined]);
  expect(await standAt(1000, script.toSpliced(2, 1))).toEqual(['met', undefined]);
  expect(await standAt(1000, [])).toEqual(['unmet', undefined]);
});
