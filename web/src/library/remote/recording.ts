/** Records a `RemoteClient`'s calls as a history for `checkLinearizable`. */
import type { History, HistoryOperation } from '../../engine/pkg/raft_playground.js';
import { Unavailable, type Call, type CallResult } from '../client';
import { Refused } from '../refused';

/** All clients share this counter. A clock could give two events the same time, which would hide their order. */
let time = 0;

/** Makes sure that new operations come after those that the history already has. */
export function continueAfter({ operations }: History): void {
  for (const { invoked, returned } of operations) time = Math.max(time, invoked, returned ?? 0);
}

/** Serves a call. Until it has an answer, it is in the history as an operation that may take effect. */
export async function recorded(
  { operations }: History,
  client: string,
  { op }: Call,
  serve: () => Promise<CallResult>,
): Promise<CallResult> {
  const operation: HistoryOperation = {
    client,
    op: op.op,
    key: op.key,
    ...('expect' in op && { expected: op.expect }),
    ...('value' in op && { value: op.value }),
    invoked: ++time,
    returned: null,
    outcome: 'unknown',
  };
  operations.push(operation);

  // In a history, "fail" is a compare-and-set's mismatch. So a call that never takes effect has no place in it.
  const leaveOut = (): void => {
    const position = operations.lastIndexOf(operation);
    if (position >= 0) operations.splice(position, 1);
  };

  try {
    const result = await serve();
    if (result.outcome === 'redirect') leaveOut();

    if (result.outcome === 'ok' || result.outcome === 'fail') {
      operation.outcome = result.outcome;
      operation.returned = ++time;
      if (op.op === 'get') operation.result = result.value || null;
    }
    return result;
  } catch (thrown) {
    if (thrown instanceof Refused || (thrown instanceof Unavailable && thrown.outcome === 'fail')) leaveOut();
    throw thrown;
  }
}
