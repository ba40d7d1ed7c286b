import type { PastOperation } from '../../engine/protocol/protocol';
import type { Timeout } from '../../state/run/linked-run';

/** Marks the operations for which a link's program stopped waiting. */
export function withTimeouts(operations: PastOperation[], timeouts: readonly Timeout[]): PastOperation[] {
  if (timeouts.length === 0) return operations;

  return operations.map((operation) => {
    const isIt = ({ client, asked }: Timeout) => client === operation.client && asked === operation.invoked;

    // If a fault has ended the wait, the bar names that fault instead.
    return timeouts.some(isIt) && operation.fault?.ended === undefined
      ? { ...operation, hasTimedOut: true }
      : operation;
  });
}
