import type { PastOperation } from '../../engine/protocol/protocol';
import type { Timeout } from '../../state/run/linked-run';

/** Marks the operations for which a link's program stopped waiting. */
export function withTimeouts(operations: PastOperation[], timeouts: readonly Timeout[]): PastOperation[] {
  if (timeouts.length === 0) return operations;

  return operations.map((operation) => {
    const isIt = ({ client, asked }: Timeout) => client === operation.client && asked === operation.invoked;
    return timeouts.some(isIt) ? { ...operation, hasTimedOut: true } : operation;
  });
}
