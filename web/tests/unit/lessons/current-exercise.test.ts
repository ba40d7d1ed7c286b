import { expect, test, vi } from 'vitest';
import type { ExerciseQuestion, Judgement } from '../../../src/engine/protocol/exercise-protocol';
import type { Settings } from '../../../src/engine/protocol/protocol';
import type { Reply, Request } from '../../../src/engine/protocol/requests';
import type { CurrentExercise } from '../../../src/lessons/state/current';
import { frameOf } from '../frames';
import { realCore } from '../real-core';

/** Resolves the page's latest request for a verdict. */
const judging = vi.hoisted((): { ends: (verdict: unknown) => void } => ({ ends: () => undefined }));

vi.mock('../../../src/lessons/exercise/examiner', () => ({
  examine: ({ ask }: ExerciseQuestion) =>
    ask === 'judge' ? new Promise((ends) => (judging.ends = ends)) : Promise.resolve('{}'),
}));

test('a verdict is shown only if nothing else was chosen since', async () => {
  vi.stubGlobal('requestAnimationFrame', () => 0);
  vi.stubGlobal('matchMedia', () => ({ matches: false, addEventListener: () => undefined }));
  const { check, showWork, judgement, watchExercise } = await import('../exercise-modules');
  const { showExercise } = await import('../../../src/lessons/state/current');
  const tuned = { id: 'tuned', title: 'Tuned', kind: 'tune', scenario: '{}', of: { exercise: 'tuned' } };
  const at = tuned as unknown as CurrentExercise;
  const verdict = { verdict: 'unsolved', parts: [] } as unknown as Judgement;
  showExercise(at);
  const end = watchExercise(at);
  for (const changes of [false, true]) {
    const checked = check(at);
    await new Promise((resolve) => setImmediate(resolve));
    if (changes) showWork({ chosen: { election_timeout_ms: [300, 600], heartbeat_ms: 50 } });
    judging.ends(verdict);
    await checked;
    expect(judgement.value).toEqual(changes ? null : verdict);
  }
  end();
});

test('saving a submission reports the unmet parts, from the file or else from the page', async () => {
  const { clearVerdict, nameRule, showProgress } = await import('../exercise-modules');
  const { countUnmet } = await import('../../../src/lessons/exercise/submit-exercise');
  const at = { goal: ['one', 'two', 'three'] } as CurrentExercise;
  clearVerdict();
  expect(countUnmet(at, '{ "claim": [true, false, false] }')).toBe(2);
  expect(countUnmet(at, '{}'), 'nothing is known').toBe(0);
  showProgress({ met: [true, false], idle: [false, false], used: 0, refused: null, complete: true });
  expect(countUnmet(at, '{}'), 'the third is for the teacher to tell').toBe(1);
  const bug = { ...at, kind: 'bug' } as CurrentExercise;
  expect(countUnmet(bug, '{}'), 'but that no rule is named is known').toBe(2);
  nameRule('VoteOncePerTerm');
  expect(countUnmet(bug, '{}')).toBe(1);
});

test('a numeric question needs a number as its answer', async () => {
  await realCore();
  const exercise = await import('../exercise-modules');
  const term = { id: 'term', kind: 'a number' };
  const open = (said: string): boolean => {
    exercise.showWork({ answers: { term: said } });
    return !exercise.isAnswered(term);
  };
  expect(['', 'term 3', 'three', '3', '0', 'none'].map(open)).toEqual([
    true,
    true,
    true,
    false,
    false,
    false,
  ]);
  exercise.showWork({ answers: { term: 'term 3' } });
  expect(exercise.answerError(term)).toMatch(/^Enter a number/);
});

/** An engine that opens any text, and does nothing else. */
function replyTo({ type }: Request): Reply {
  const settings = { seed: 1, warnings: [] } as unknown as Settings;
  return type === 'open'
    ? { type: 'opened', settings, actions: [], frame: frameOf({}) }
    : { type: 'seed', seed: 1 };
}

/** An exercise whose run is on the stage. */
async function begins(id: string, given: object): Promise<CurrentExercise> {
  const { stage } = await import('../exercise-modules');
  const { exercise, showExercise } = await import('../../../src/lessons/state/current');
  const run = await import('../../../src/state/run/run');
  const at = {
    id,
    title: id,
    kind: 'schedule',
    scenario: '{}',
    of: { exercise: id, studentName: 'ada' },
    ...given,
  };
  showExercise(at as unknown as CurrentExercise);
  await run.start(stage.value, { request: (request) => Promise.resolve(replyTo(request)) });
  return exercise.value!;
}

test('a secret rule is hidden in its run, but not in the next exercise’s', async () => {
  const run = await import('../../../src/state/run/run');
  await begins('bug', { kind: 'bug' });
  expect(run.hidesRules.value).toBe(true);
  await begins('next', {});
  expect(run.hidesRules.value).toBe(false);
});

test('a solved submission marks its exercise, unless only the teacher can judge it', async () => {
  const { judge, canJudgeLocally } = await import('../exercise-modules');
  const { isSolved } = await import('../../../src/lessons/state/progress');
  const at = await begins('submitted', {});
  const mark = () => isSolved({ exercise: 'submitted', kind: 'schedule' });
  for (const verdict of ['unsolved', 'solved']) {
    const judged = judge(at, '{}');
    judging.ends({ verdict, parts: [] });
    await judged;
    expect(mark()).toBe(verdict === 'solved');
  }
  expect(canJudgeLocally(await begins('bug', { kind: 'bug' }))).toBe(true);
  const ofAssignment = await begins('bug', { kind: 'bug', of: { exercise: 'bug', key: 'a' } });
  expect(canJudgeLocally(ofAssignment)).toBe(false);
});
