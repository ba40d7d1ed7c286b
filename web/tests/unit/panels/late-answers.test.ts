/** A request that timed out stays marked, whatever answer comes later. */
import { expect, test } from 'vitest';
import type { RequestRow } from '../../../src/engine/protocol/mechanisms';
import type { PastOperation } from '../../../src/engine/protocol/protocol';
import { fullTexts } from '../../../src/panels/history/describe';
import { withTimeouts as markedInHistory } from '../../../src/panels/history/timeouts';
import { withTimeouts as markedInBubble } from '../../../src/stage/labels/bubble';

test.each<[RequestRow['outcome'], string, string]>([
  ['', 'waiting', 'timed out'],
  ['ok', 'ok', 'ok, too late'],
  ['fail', 'failed: x was already set', 'failed, too late'],
  ['redirect', 'not the leader, ask S4', 'redirected, too late'],
  ['expired', 'session expired', 'expired, too late'],
])('the bubble marks the outcome "%s"', (outcome, result, marked) => {
  const current = { number: 3, op: 'put x=1', outcome, result };
  expect(markedInBubble({ client: 0, current }, [3]).current.result).toBe(marked);
  expect(markedInBubble({ client: 0, current }, [2]).current.result).toBe(result);
});

test('the history marks a redirect that came too late', () => {
  const operation: PastOperation = {
    client: 'C1',
    op: 'put',
    key: 'x',
    value: '1',
    invoked: 10,
    returned: 900,
    outcome: 'fail',
    rejection: { outcome: 'redirect', result: 'not the leader, ask S4' },
  };
  const [marked] = markedInHistory([operation], [{ request: 0, client: 'C1', asked: 10, at: 500 }]);
  expect(fullTexts(marked!).at(-1)).toBe('put x=1 → redirected, too late');
});
