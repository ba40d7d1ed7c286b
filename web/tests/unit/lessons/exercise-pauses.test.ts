/** A solution counts at the moment when the page pauses by itself. */
import { globSync, readdirSync, readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import type { ExerciseQuestion } from '../../../src/engine/protocol/exercise-protocol';
import type { Action } from '../../../src/engine/protocol/protocol';
import { realPage } from '../real-page';

vi.mock('../../../src/lessons/exercise/examiner', () => ({
  examine: (question: ExerciseQuestion) => Promise.resolve(askExercise(question)),
  inquire: (question: ExerciseQuestion) => Promise.resolve({ answer: askExercise(question) }),
}));

interface Solution {
  actions: (Action & { at_ms: number })[];
  until_ms: number;
  studentName?: string;
  rule?: string;
}

const EXERCISES = new URL('../../../../crate/exercises/', import.meta.url);
const read = (path: string): unknown => JSON.parse(readFileSync(new URL(path, EXERCISES), 'utf8'));
const exerciseIn = (folder: string) => read(`${folder}/exercise.json`) as { id: string; kind: string };

/** The other kinds are graded without the run on the stage. */
const SOLUTIONS = globSync('*', { cwd: EXERCISES })
  .filter((folder) => ['schedule', 'bug'].includes(exerciseIn(folder).kind))
  .flatMap((folder) =>
    readdirSync(new URL(folder, EXERCISES))
      .filter((name) => name.startsWith('solution'))
      .map((name) => [folder, name] as const),
  );

const { run, moment } = await realPage();
const { exercise } = await import('../../../src/lessons/state/current');
const { renameStudent } = await import('../../../src/state/learner/student');
const work = await import('../exercise-modules');

/** These break a lesser invariant halfway, while the student still has to act. Check follows their last action. */
const BREAKS_EARLY = /figure-8|forgotten-vote/;

/** Presses Check at the first violation, or at the end of a run without one. */
async function checkAtPause(folder: string, solution: Solution) {
  renameStudent(solution.studentName ?? 'ada');
  await work.beginExercise({ exercise: exerciseIn(folder).id });
  work.nameRule(solution.rule ?? '');
  const actions = solution.actions.map(({ at_ms, ...action }) => ({ at: Math.round(at_ms * 1000), action }));
  const end = solution.until_ms * 1000;
  await run.open(work.stage.value, { actions, to: end });
  const violation = run.frame.value!.violation?.at ?? end;
  const pause = BREAKS_EARLY.test(folder) ? actions.at(-1)!.at : violation;
  await moment.goTo(pause);
  const stop = work.watchExercise(exercise.value!);
  await work.check(exercise.value!);
  stop();
  return { verdict: work.judgement.value?.verdict, waitedMs: (run.frame.value!.now - pause) / 1000 };
}

test.each(SOLUTIONS)('%s/%s is solved where the page pauses', async (folder, name) => {
  const { verdict, waitedMs } = await checkAtPause(folder, read(`${folder}/${name}`) as Solution);
  expect(verdict).toBe('solved');
  expect(waitedMs > 0).toBe(folder.endsWith('stale-read') || BREAKS_EARLY.test(folder));
});

test('Check does not play on into an action that the student has gone back before', async () => {
  const solution = read('11-stale-read/solution.json') as Solution;
  solution.actions.push({ at_ms: 815, do: 'heal' });
  expect(await checkAtPause('11-stale-read', solution)).toEqual({ verdict: 'unsolved', waitedMs: 0 });
});
