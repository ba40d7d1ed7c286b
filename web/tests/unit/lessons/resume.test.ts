/** Reopening a lesson or an exercise resumes it. */
import { beforeEach, describe, expect, test, vi } from 'vitest';
import type { ExerciseQuestion } from '../../../src/engine/protocol/exercise-protocol';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import type * as asLeft from '../../../src/lessons/state/resume';
import type * as currentModule from '../../../src/lessons/state/current';
import type * as exerciseModule from '../exercise-modules';
import { realPage, type RealPage } from '../real-page';

vi.mock('../../../src/lessons/exercise/examiner', () => {
  const examine = (question: ExerciseQuestion) => Promise.resolve(askExercise(question));
  const inquire = (question: ExerciseQuestion) => examine(question).then((answer) => ({ answer }));
  return { examine, inquire };
});

let page: RealPage;
let list: typeof asLeft;
let hash: string | undefined;

beforeEach(async () => {
  page = await realPage();
  list = await import('../../../src/lessons/state/resume');
});

describe('an exercise', () => {
  let at: typeof exerciseModule;

  beforeEach(async () => {
    at = await import('../exercise-modules');
    await list.goToExercise({ exercise: 'two-leaders' });
    await page.run.ask({ type: 'advance', to: 200_000 });
    await page.run.act({ do: 'isolate', replica: 'S1' });
    at.showWork({ hintsShown: 1 });
    hash = page.hash();
  });

  const isAsSheLeftIt = (): void => {
    expect(at.stage.value).toBe(page.run.scenarioText.value);
    expect(page.hash()).toBe(hash);
    expect(page.run.actions.value).toHaveLength(1);
    expect(at.hintsShown.value).toBe(1);
  };

  test('stays open when chosen again, without reopening its run', async () => {
    const runs = page.run.runsSeen.value;
    await list.goToExercise({ exercise: 'two-leaders' });
    isAsSheLeftIt();
    expect(page.run.runsSeen.value).toBe(runs);
  });

  test('resumes after switching to another one, and so does the other', async () => {
    await list.goToExercise({ exercise: 'shrink-it' });
    at.showWork({ left: at.remainingActions.value.with(2, false) });
    await list.goToExercise({ exercise: 'two-leaders' });
    isAsSheLeftIt();
    await list.goToExercise({ exercise: 'shrink-it' });
    expect(at.remainingActions.value[2]).toBe(false);
  });

  test('ignores actions on its run while it was closed', async () => {
    at.leaveExercise();
    await page.run.act({ do: 'crash', replica: 'S2' });
    await list.goToExercise({ exercise: 'two-leaders' });
    isAsSheLeftIt();
  });

  test('starts over on request', async () => {
    const { exercise } = await import('../../../src/lessons/state/current');
    expect(at.hasBegun(exercise.value!)).toBe(true);
    await at.beginExercise(exercise.value!.of);
    expect(page.run.actions.value).toEqual([]);
    expect(at.hintsShown.value).toBe(0);
    expect(at.hasBegun(exercise.value!)).toBe(false);
  });

  test('starts a different run under another student name', async () => {
    const { renameStudent } = await import('../../../src/state/learner/student');
    const bug = { exercise: 'find-the-bug' };
    renameStudent('ada');
    await list.goToExercise(bug);
    at.nameRule('VoteOncePerTerm');
    await list.goToExercise({ exercise: 'two-leaders' });
    await list.goToExercise(bug);
    expect(at.namedRule.value).toBe('VoteOncePerTerm');
    await list.goToExercise({ exercise: 'two-leaders' });
    renameStudent('grace');
    await list.goToExercise(bug);
    expect(at.namedRule.value).toBe('');
    at.nameRule('CandidateLogUpToDate');
    renameStudent('ada');
    await list.goToExercise(bug);
    expect(at.namedRule.value, 'hers is still there').toBe('VoteOncePerTerm');
  });
});

describe('a lesson', () => {
  const [MINE, OTHER] = ['02-first-election', '01-one-server'];
  let at: typeof currentModule;

  beforeEach(async () => {
    at = await import('../../../src/lessons/state/current');
    await list.goToLesson(MINE);
    expect(at.lesson.value?.id).toBe(MINE);
    await page.run.ask({ type: 'advance', to: 100_000 });
    await page.run.act({ do: 'crash', replica: 'S1' });
    at.showStep(2);
    hash = page.hash();
  });

  const isWhereSheWas = (): void => {
    expect(at.lesson.value?.id).toBe(MINE);
    expect(at.step.value).toBe(2);
    expect(page.hash()).toBe(hash);
    expect(page.run.actions.value).toHaveLength(1);
  };

  test('stays open when chosen again, without reopening its run', async () => {
    const runs = page.run.runsSeen.value;
    await list.goToLesson(MINE);
    isWhereSheWas();
    expect(page.run.runsSeen.value).toBe(runs);
  });

  test('restores its run if another one is on the stage', async () => {
    await page.run.open('{ "replicas": 3 }');
    await list.goToLesson(MINE);
    isWhereSheWas();
  });

  test('resumes after being closed, or left for another lesson or an exercise', async () => {
    await list.goToLesson(OTHER);
    expect([at.lesson.value?.id, at.step.value]).toEqual([OTHER, 0]);
    await list.goToLesson(MINE);
    isWhereSheWas();
    await list.goToExercise({ exercise: 'two-leaders' });
    await list.goToLesson(MINE);
    isWhereSheWas();
    expect(at.exercise.value).toBeNull();
    at.leaveLesson();
    await page.run.act({ do: 'crash', replica: 'S2' });
    await list.goToLesson(MINE);
    isWhereSheWas();
  });

  test('starts over on request, or when it is complete', async () => {
    const { finish } = await import('../../../src/lessons/state/progress');
    await at.beginLesson(MINE, true);
    expect([at.step.value, page.run.actions.value]).toEqual([0, []]);
    const { steps } = at.lesson.value!;
    steps.forEach((_, nth) => finish(MINE, nth));
    at.showStep(steps.length - 1);
    await list.goToLesson(OTHER);
    await list.goToLesson(MINE);
    expect(at.step.value).toBe(0);
  });

  test('resumes at the current step when repeated after an earlier visit', async () => {
    const { finish } = await import('../../../src/lessons/state/progress');
    at.lesson.value!.steps.forEach((_, nth) => finish(MINE, nth));
    await list.goToLesson(OTHER);
    await list.goToLesson(MINE);
    isWhereSheWas();
  });
});
