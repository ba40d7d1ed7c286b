import { beforeAll, describe, expect, test } from 'vitest';
import type { askExercise } from '../../../src/engine/jobs/ask-exercise';
import type {} from '../../../src/engine/protocol/exercise-protocol';
import { realCore } from '../real-core';

let ask: typeof askExercise;
beforeAll(async () => {
  (await realCore())();
  ({ askExercise: ask } = await import('../../../src/engine/jobs/ask-exercise'));
});

const split = {
  at_ms: 300,
  do: 'partition',
  groups: [
    ['S1', 'S2'],
    ['S3', 'S4', 'S5'],
  ],
} as const;
const solution = [
  { ...split, groups: split.groups.map((group) => [...group]) },
  { at_ms: 320, do: 'time_out', replica: 'S3' },
  { at_ms: 500, do: 'request', client: 'C1', to: 'S1', op: 'put', key: 'x', value: '1' },
  { at_ms: 800, do: 'heal' },
];

describe('a page', () => {
  test('lists the fifteen exercises and opens one with all that it needs', () => {
    expect(ask({ ask: 'list' }).map(({ kind }) => kind)).toEqual([
      'predict',
      ...Array<string>(3).fill('schedule'),
      'tune',
      ...Array<string>(7).fill('schedule'),
      'bug',
      'shrink',
      'schedule',
    ]);
    const opened = ask({ ask: 'open', exercise: 'two-leaders' });
    expect(opened).toMatchObject({
      title: 'Two leaders at once',
      seed: 1,
      budget: { actions: 8, timeMs: 60_000 },
    });
    expect(opened.allowed).toContainEqual({ do: 'isolate' });
    expect(opened.goal).toHaveLength(4);
    expect(JSON.parse(opened.scenario)).toMatchObject({ replicas: 5, end_ms: 60_000 });
    expect(ask({ ask: 'open', exercise: 'who-wins' }).predict?.questions[0]).toMatchObject({
      id: 'leader',
      kind: 'a replica',
    });
  });

  test('learns which parts of the goal are met as the run goes on', () => {
    const met = (now_ms: number) =>
      ask({ ask: 'progress', exercise: 'two-leaders', actions: solution, now_ms }).met;
    expect(met(310)).toEqual([false, false, true, true]);
    expect(met(450)).toEqual([true, false, true, false]);
    expect(met(600)).toEqual([true, true, true, false]);
    expect(met(2500)).toEqual([true, true, true, true]);
    expect(met(310), 'also when it goes back').toEqual([false, false, true, true]);
  });

  test('learns why an action is not allowed', () => {
    const actions = [{ at_ms: 10, do: 'crash', replica: 'S1' }];
    const { refused } = ask({ ask: 'progress', exercise: 'two-leaders', actions, now_ms: 20 });
    expect(refused).toBe(
      'action 1 (crash at 10 ms) is not allowed: isolate, partition, cut, heal, time_out, request',
    );
  });

  test('makes a submission that is judged as it claims, and tampering is detected', () => {
    const text = ask({
      ask: 'submission',
      exercise: 'two-leaders',
      studentName: 'ada',
      actions: solution,
      until_ms: 2500,
    });
    const judged = (submission: string) => ask({ ask: 'judge', submission });
    expect(judged(text)).toMatchObject({
      verdict: 'solved',
      reason: '',
      score: 1,
      studentName: 'ada',
      actions: 4,
    });
    expect(judged(text.replace('"at_ms":320', '"at_ms":321')).verdict).toBe('tampered');
    expect(judged(text.slice(0, -9)).verdict).toBe('truncated');
  });

  test('gets an assignment’s key, which gives each student a different run', () => {
    const key = ask({ ask: 'key', salt: 'autumn' });
    expect(key).toMatch(/^[0-9a-f]{64}$/);
    const seed = (studentName: string) => ask({ ask: 'open', exercise: 'who-wins', key, studentName }).seed;
    expect(seed('ada')).not.toBe(seed('bob'));
    expect(seed('ada')).toBe(seed(' Ada'));
  });

  test('gets an exercise’s errors with their place', () => {
    const wrong = () => ask({ ask: 'open', exercise: '{ "id": "x" }' });
    expect(wrong).toThrow(
      expect.objectContaining({
        place: 'exercise',
        message: 'the key "title" is missing',
        missingKey: 'title',
      }),
    );
  });
});
