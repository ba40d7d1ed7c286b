/** How the core's exports read their arguments. The casts stand for values that were stored by another version. */
import { beforeAll, expect, test } from 'vitest';
import type { Instance } from '../../../../src/engine/core/core';
import * as core from '../../../../src/engine/pkg/raft_playground.js';
import { realCore } from '../../real-core';

let instance: Instance;
beforeAll(async () => {
  instance = (await realCore())();
});

function refusal(call: () => unknown): string {
  try {
    call();
  } catch (thrown) {
    const { place, message } = thrown as core.InputError;
    return `${place}: ${message}`;
  }
  throw new Error('it was not refused');
}

test('an unknown name is refused, and does not stand for another one', () => {
  const run = instance.open('{}', 1);
  expect(refusal(() => run.keep_journal('csv' as never))).toBe(
    'format: "csv" is not allowed: expected ndjson, text or shiviz',
  );
  expect(refusal(() => run.last_landmark('crash' as never, 0))).toBe(
    'landmark: "crash" is not allowed: expected election, commit or violation',
  );
});

test('a key that is undefined counts as absent, as it would in a file', () => {
  const run = instance.open('{}', 1);
  run.enqueue({ do: 'crash', replica: 'S2', later: undefined } as never, 5000);
  expect(JSON.parse(run.export())).toMatchObject({ actions: [{ at_ms: 5, do: 'crash', replica: 'S2' }] });
});

test('a wrong argument is refused with its place', () => {
  const whom = { exercise: 'two-leaders' };
  expect(refusal(() => core.open_exercise({ ...whom, studentName: 7 as never }))).toBe(
    'question.studentName: 7 is not allowed: expected a string',
  );
  expect(refusal(() => core.attempt_progress(whom, { actions: [], now_ms: -1 }))).toBe(
    'question.now_ms: -1 is not allowed: expected 0 to 600000 ms',
  );
  expect(refusal(() => core.refuse_actions(whom, [{ at_ms: 1, do: 'crash', replica: 'S9' }]))).toMatch(
    /^question\.actions\[0\]\.replica: "S9" is not a replica/,
  );
});

test('a damaged submission is unreadable, and the reason names the place', () => {
  const submission = core.write_submission(
    { exercise: 'two-leaders', studentName: 'Ada' },
    { actions: [], until_ms: 10 },
  );
  const judged = (change: object) =>
    core.judge_submission({
      submission: JSON.stringify({ ...(JSON.parse(submission) as object), ...change }),
    });
  expect(judged({ added_later: 1 }).verdict).toBe('unsolved');
  expect(judged({ claim: [true, 5] })).toMatchObject({
    verdict: 'unreadable',
    reason: 'submission.claim[1]: 5 is not allowed: expected true or false',
  });
  expect(judged({ tag: 'x'.repeat(201) }).reason).toBe(
    'submission.tag: 201 characters are not allowed: at most 200',
  );
  expect(judged({ seed: undefined }).reason).toBe('submission: the key "seed" is missing');
});
