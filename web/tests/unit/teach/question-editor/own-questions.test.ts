/** A teacher's own questions in the core: the start, scoring, sealed keys and "Ready". */
import { beforeAll, describe, expect, test } from 'vitest';
import { askExercise } from '../../../../src/engine/jobs/ask-exercise';
import { isBadInput } from '../../../../src/engine/core/core';
import { kindOf } from '../../../../src/share/format';
import { KEYS, RIGHT, SALT, sealed, SOLUTION, STRAGGLER, submission } from '../../../straggler';
import { randomBelow, seeds } from '../../random';
import { realCore } from '../../real-core';

beforeAll(async () => void (await realCore())());

const NO_GOAL = { goal: undefined, allowed: undefined, budget: undefined };
const NO_RUN = { ...NO_GOAL, scenario: undefined, start_ms: undefined };

const graded = (submitted: string, exercise = sealed(), salt = SALT) =>
  askExercise({ ask: 'judge', submission: submitted, salt, own: [exercise] });

const unsealed = (exercise: string, ...salts: string[]) => askExercise({ ask: 'unseal', exercise, salts });

const fieldOf = (text: string, name: string): string => (JSON.parse(text) as Record<string, string>)[name]!;

describe('scoring', () => {
  test('each item earns its points, and a written answer waits for its mark', () => {
    const { items, score } = graded(submission({ ...RIGHT, why: 'Its log is behind.' }));
    expect(items!.map(({ answer, share }) => [answer, share])).toEqual([
      ['S2, S3', 1],
      ['1165 ms', 1],
      ['', 1],
      ['Its log is behind.', undefined],
    ]);
    expect(score).toBe(0.6);
  });

  test('doing nothing earns nothing, although S1 was up before the start', () => {
    const { items } = graded(submission({ why: ' \n' }, { run: {} }));
    expect(items!.map(({ share }) => share)).toEqual([0, 0, 0, 0]);
  });

  test.each(['s2', 's1 s2 s3'])('the ticks "%s" earn nothing', (who) => {
    expect(graded(submission({ who })).items![0]!.share).toBe(0);
  });

  test('numbers are read as people type them', () => {
    const isRight = (when: string): boolean => graded(submission({ when })).items![1]!.share === 1;
    const right = ['1,165', '1 165 ms', '1170', '1160MS', '1165,5', '1,165.25', '１１６５', '+1165'];
    expect(right.filter(isRight)).toEqual(right);
    expect(['1170.01', '-1165', '11,65', 'NaN', 'inf', '1165 s', '1165 or 3'].filter(isRight)).toEqual([]);
  });

  test('an answer may have 5,000 characters, and no more', () => {
    expect(graded(submission({ why: '😀'.repeat(5000) })).verdict).toBe('unsolved');
    expect(() => submission({ why: 'a'.repeat(5001) })).toThrow(/at most 5000/);
  });

  test('an action before the start is refused on the page and by the grader', () => {
    const actions = [{ at_ms: 999, do: 'restart', replica: 'S1' }];
    expect(askExercise({ ask: 'permit', exercise: sealed(), actions })?.allowed).toContain('from 1,000 ms');
    expect(graded(submission(RIGHT).replace('"at_ms":1100', '"at_ms":999')).verdict).toBe('not-allowed');
  });

  test('steps count only in their order', () => {
    const goal = [
      { says: 'All are up.', holds: 'up = 3' },
      { says: 'S2 is down.', holds: 'not S2.up', then: true },
    ];
    const exercise = sealed({ goal });
    const metWithCrashAt = (at_ms: number) => {
      const run = { ...SOLUTION, actions: [...SOLUTION.actions, { at_ms, do: 'crash', replica: 'S2' }] };
      return graded(submission({}, { exercise, run }), exercise).parts.map(({ met }) => met);
    };
    expect(metWithCrashAt(1150)).toEqual([true, true]);
    expect(metWithCrashAt(1050)).toEqual([false, false]);
  });

  test('the goal sees the cluster before an action at the very start', () => {
    const exercise = sealed({ goal: [{ says: 'S1 comes back.', holds: 'not S1.up then S1.up' }] });
    const run = { actions: [{ at_ms: 1000, do: 'restart', replica: 'S1' }], until_ms: 1000 };
    expect(graded(submission({}, { exercise, run }), exercise).parts).toMatchObject([{ met: true }]);
  });

  test.each([NO_GOAL, NO_RUN])('questions need neither a goal nor a run', (changes) => {
    const exercise = sealed({ ...changes, asks: STRAGGLER.asks.slice(0, 2) });
    expect(kindOf(exercise)).toBe('exercise');
    expect(graded(submission(RIGHT, { exercise }), exercise)).toMatchObject({ verdict: 'solved', score: 1 });
  });

  test('answers survive rewording, and a new question or option concerns only itself', () => {
    const [who, ...others] = STRAGGLER.asks;
    const after = (...asks: unknown[]) => graded(submission(RIGHT), sealed({ asks: [...others, ...asks] }));

    expect(after({ ...who, says: 'Who wins?' })).toMatchObject({ edited: true, score: 0.6 });
    expect(after(who, { ...others[1], id: 'new' }).verdict).toBe('other-version');
    const choices = [...who!.choices!, { id: 'none', says: 'Nobody' }];
    expect(after({ ...who, choices })).toMatchObject({
      verdict: 'other-version',
      items: [{ share: 1 }, { share: 0 }, { share: 1 }, { changed: true, automatic_share: 1 }],
    });
  });
});

describe('keys', () => {
  const OTHER_KEYS = {
    ...KEYS,
    asks: [
      { id: 'who', choices: ['s1'] },
      { id: 'when', value: -1 / 3e200, tolerance: 1 / 3e200 },
      KEYS.asks[2]!,
    ],
  };

  test('only the salt opens them, and only in their own exercise', () => {
    expect(unsealed(sealed(), 'other', SALT)).toEqual(KEYS);
    expect(unsealed(sealed(), askExercise({ ask: 'key', salt: SALT }))).toBeNull();
    expect(unsealed(sealed().replace('"straggler"', '"other"'), SALT)).toBeNull();
  });

  test('keys that were sealed in the first format still open', () => {
    const stored =
      'v1.IjAKrylIaAvgJYpGvaR5f5x0wgdNXjscoyFcho3VdgAnsT+cXUNkUaT1XoOQ5pBJU0Az8VVBHnCWwMn6KcJG4ygvzkF31+C1bOrdUmh+VjLBwtqrZj5hapCoL/WlpCtumWut7PiqVlXFGIxJJ2muagRkP+EXreJemV4Sfm+YchzZnQALf5/skhFfVtF/LS0I/JhOAAxmd2m9CQUmRCfffv4vqHqiMtlp5YZm1/9PYeV97v+rl/0Tarr2NnVxg/ZZTPlEmWb/mTl6JMOXhvzgEwQJBKeSqTKqz6XYZNNQvChpZB2cxRAfhl6v8dT6P53/JZsqhIAKcUB9WIM44qA+3oDX/6zxSiU1M619Vevh5LeRM4WZhKj1HxTbipbaIpy+a7llar+uBDA=';
    expect(unsealed(JSON.stringify({ ...STRAGGLER, sealed: stored }), SALT)).toEqual({
      asks: [KEYS.asks[2]],
    });
  });

  test('other keys get another nonce and the same length', () => {
    for (let length = 0; length < 256; length += 8) {
      const [one, other] = [KEYS, OTHER_KEYS].map((keys) =>
        fieldOf(sealed({}, SALT, { ...keys, editor: 'x'.repeat(length) }), 'sealed'),
      );
      expect(one!.length).toBe(other!.length);
      expect(one!.slice(0, 32)).not.toBe(other!.slice(0, 32));
    }
  });

  test('nothing that a student’s page computes depends on them', () => {
    for (const key of [askExercise({ ask: 'key', salt: SALT }), '']) {
      const [one, other] = [KEYS, OTHER_KEYS].map((keys) => {
        const exercise = sealed({}, SALT, keys);
        const submitted = submission(RIGHT, { exercise });
        const judged = askExercise({ ask: 'judge', submission: submitted, key, own: [exercise] });
        return [askExercise({ ask: 'open', exercise, key }), submitted, judged];
      });
      expect(one).toEqual(other);
    }
  });

  test('a practice link checks answers', () => {
    const exercise = sealed({}, '');
    expect(askExercise({ ask: 'open', exercise }).questions?.isPractice).toBe(true);
    expect(askExercise({ ask: 'judge', submission: submission(RIGHT), key: '', own: [exercise] }).score).toBe(
      0.6,
    );
  });

  test('a wrong salt or a missing key gives no grade', () => {
    expect(graded(submission(RIGHT), sealed(), 'other').verdict).toBe('wrong-seed');
    expect(graded(submission(RIGHT), sealed({}, SALT, { asks: [] })).verdict).toBe('unknown-exercise');
  });
});

describe('"Ready"', () => {
  function readiness(changes: object, keys = KEYS) {
    const hash = fieldOf(submission({}, { run: {} }), 'trace');
    return askExercise({ ask: 'ready', exercise: sealed(changes, '', keys), hash });
  }
  const problems = (changes: object, keys = KEYS) =>
    readiness(changes, keys).problems.map(({ kind }) => kind);

  test('holds with and without a goal, a run and questions', () => {
    expect(readiness({})).toEqual({ problems: [], automatic: 6, written: 4, earned: 6, idle: 0 });
    for (const changes of [NO_GOAL, NO_RUN, { asks: [], goal_position: 0 }]) {
      expect(readiness(changes)).toMatchObject({ problems: [], automatic: 3, earned: 3, idle: 0 });
    }
  });

  test('names what is wrong', () => {
    expect(problems({ scenario: { ...STRAGGLER.scenario, seed: 2 } })).toEqual(['run']);
    expect(problems({}, { ...KEYS, asks: KEYS.asks.slice(1) })).toEqual(['key']);
    expect(problems({ allowed: [] })).toEqual(['solution']);
    expect(problems({ goal: [{ says: 'All are down.', holds: 'up = 0' }] })).toEqual(['solution']);
  });

  test('notices a goal that holds by itself only for a while', () => {
    const goal = [{ says: 'S1 is up.', holds: 'S1.up or (time > 2000 and time < 2200)' }];
    expect(readiness({ goal })).toMatchObject({ problems: [{ kind: 'idle' }], idle: 3 });
    expect(askExercise({ ask: 'holds_by_itself', exercise: sealed({ goal }) })).toBeGreaterThan(2000);
    expect(askExercise({ ask: 'holds_by_itself', exercise: sealed() })).toBeNull();
  });
});

test.each(seeds(2))('damaged exercises and answers never crash the core (seed %i)', (seed) => {
  const below = randomBelow(seed);
  const damaged = (text: string): string => {
    const at = below(text.length);
    return text.slice(0, at) + ['', '0', '-', ',', 'é', '−', ' '][below(7)]! + text.slice(at + below(3));
  };

  for (let round = 0; round < 40; round++) {
    const file = submission({ ...RIGHT, when: damaged(damaged('-1,165.5 ms')) });
    try {
      const { score } = round % 2 === 0 ? graded(damaged(file)) : graded(file, damaged(sealed()));
      expect(score).toBeLessThanOrEqual(1);
    } catch (thrown) {
      if (!isBadInput(thrown)) throw thrown;
    }
  }
});
