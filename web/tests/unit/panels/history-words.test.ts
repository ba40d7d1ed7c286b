import { describe, expect, test } from 'vitest';
import { brief, outcomeText, requestText } from '../../../src/engine/playback/words';
import type { HistoryOperation, KeyReport } from '../../../src/engine/protocol/protocol';
import { documentOf } from '../../../src/panels/history/file';
import { operationText, sentence, verdictOf } from '../../../src/panels/history/describe';

const read: HistoryOperation = {
  client: 'C2',
  op: 'get',
  key: 'x',
  invoked: 1000,
  returned: 5200,
  outcome: 'ok',
  result: '3',
};

const keyOf = (verdict: KeyReport['verdict'], of: Partial<KeyReport> = {}): KeyReport => ({
  key: 'x',
  verdict,
  points: [],
  prefix: [],
  misplaced: [],
  steps: 1,
  ...of,
});

describe('an operation in words', () => {
  test('has the request and the value read', () => {
    const put = { ...read, op: 'put', value: '3' } as const;
    expect(operationText(read)).toBe('get x → 3');
    expect(operationText({ ...read, result: null })).toBe('get x → not set');
    expect(operationText({ ...read, result: '' })).toBe('get x → not set');
    expect(operationText({ ...read, outcome: 'unknown', returned: null })).toBe('get x');
    expect(operationText(put)).toBe('put x=3');
    expect(operationText({ ...put, op: 'append' })).toBe('append x+=3');
    expect(operationText({ ...put, op: 'delete' })).toBe('delete x');
    expect(operationText({ ...put, op: 'compare_and_set', expected: null })).toBe('cas x=3 if not set');
  });

  test.each([
    [null, 'me', 'cas x=me if not set', 'failed: x was already set'],
    ['me', '', 'delete x if it is me', 'failed: x was not "me"'],
    ['not set', ' a', 'cas x=" a" if it is "not set"', 'failed: x was not "not set"'],
  ])('spells a cas from %s as the core does, also in a playback', (expected, value, request, failure) => {
    const cas = { op: 'compare_and_set', key: 'x', expected, value } as const;
    const failed = { ...read, ...cas, outcome: 'fail' } as const;
    const outcome = failure.replace('failed', 'failed after 4.20 ms');
    expect(sentence(failed, false)).toBe(`C2 ${request}, sent at 1.0 ms, ${outcome}.`);
    expect(requestText(cas)).toBe(request);
    expect(outcomeText(cas, { type: 'answer', at: 0, id: 0, outcome: 'fail' }, brief)).toBe(failure);
  });

  test('shortens the CS 3700 keys to their prefixes', () => {
    expect(operationText({ ...read, key: 'a'.repeat(32) })).toBe('get aaaaaa… → 3');
  });

  test('has its times and its outcome', () => {
    expect(sentence(read, false)).toBe('C2 get x → 3, sent at 1.0 ms, ok after 4.20 ms.');
    expect(sentence({ ...read, outcome: 'unknown', returned: null }, false)).toContain('no answer');
    expect(sentence(read, true)).toContain('fits no valid order');
  });
});

describe('the verdict in words', () => {
  test('linearizable gives the size of the history', () => {
    const said = verdictOf({ verdict: 'linearizable', keys: [keyOf('linearizable')] }, [read]);
    expect(said).toMatchObject({ tone: 'good', title: 'Linearizable', misplaced: [] });
    expect(said.text).toContain('1 operation on 1 key');
  });

  test('is not green beside a broken invariant', () => {
    const said = verdictOf({ verdict: 'linearizable', keys: [keyOf('linearizable')] }, [read], true);
    expect(said).toMatchObject({ tone: 'open', title: 'Linearizable' });
    expect(said.text).toContain('An invariant is violated');
  });

  test('an empty history says so', () => {
    expect(verdictOf({ verdict: 'linearizable', keys: [] }, []).text).toContain('No client');
  });

  test('says of only those operations that they took effect which did', () => {
    const rejected = { ...read, op: 'put', outcome: 'fail' } as const;
    const unanswered = { ...read, op: 'put', outcome: 'unknown', returned: null } as const;
    const report = { verdict: 'linearizable' as const, keys: [keyOf('linearizable')] };

    expect(verdictOf(report, [read, rejected, unanswered]).text).toBe(
      '3 operations on 1 key: 1 appears to take effect at one instant between request and answer; 1 had no effect; 1 without an answer may or may not have taken effect.',
    );
  });

  test('not linearizable names the key, the longest prefix and the operations', () => {
    const report = keyOf('not linearizable', { prefix: [0], misplaced: [1] });
    const said = verdictOf({ verdict: 'not linearizable', keys: [report] }, [read, read, read]);
    expect(said).toMatchObject({ tone: 'bad', title: 'Not linearizable', misplaced: [1] });
    expect(said.text).toContain('Key x');
    expect(said.text).toContain('1 of 3 operations');
    expect(said.text).toContain('C2 get x → 3 fits nowhere');
  });

  test('unknown does not guess, and names the keys', () => {
    const said = verdictOf({ verdict: 'unknown', keys: [keyOf('unknown'), keyOf('linearizable')] }, [read]);
    expect(said).toMatchObject({ tone: 'open', title: 'Undecided' });
    expect(said.text).toContain('gave up on key x');
  });
});

describe('the file', () => {
  const { text } = documentOf(
    {
      title: 'A run of "x" & <y>',
      width: 400,
      axis: '<text>0 ms</text>',
      axisHeight: 40,
      rows: '<path class="h-bar" d="M0 0"/>',
      rowsHeight: 100,
      css: '.h-bar{fill:var(--bad)}',
    },
    (token) => (token === '--bad' ? '#b3261e' : 'white'),
  );

  test('is self-contained: it has its colours inline, and no URLs', () => {
    expect(text).toContain('.h-bar{fill:#b3261e}');
    expect(text).not.toContain('var(');
    expect(text).not.toMatch(/url\(|href/);
  });

  test('has its title and both parts, one above the other', () => {
    expect(text).toContain('viewBox="0 0 432 196"');
    expect(text).toContain('y="40" width="400" height="40"');
    expect(text).toContain('y="80" width="400" height="100"');
    expect(text).toContain('A run of &quot;x&quot; &amp; &lt;y&gt;');
  });
});
