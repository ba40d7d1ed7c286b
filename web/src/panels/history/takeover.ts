/** Finds the writes that show why a lasting fault does harm: another client takes over, and the first one comes back. */
import type { PastOperation } from '../../engine/protocol/protocol';
import type { ProgramBand } from './bands';
import { endOf } from './rows';
import type { Span } from './span';

export interface Takeover {
  /** The whole fault, and the writes. */
  span: Span;
  /** Another client's first write during the fault, and the first one after it of the client that was hit. */
  writes: PastOperation[];
}

/** In µs. After a shorter fault, the requests around it fit on the screen with their labels. */
const MIN_DURATION = 1_000_000;

export const isWrite = ({ op, outcome }: PastOperation): boolean => op !== 'get' && outcome !== 'fail';

/** Null unless the fault that starts with the request at this time lasts, and another client writes meanwhile. */
export function takeoverAfter(
  at: number,
  operations: readonly PastOperation[],
  programBands: readonly ProgramBand[],
): Takeover | null {
  const hit = operations.find(({ invoked }) => invoked === at);
  if (!hit) return null;

  // A request that is slow or late has no band, and lasts until its answer.
  const band = programBands.find(({ client, until }) => client === hit.client && until > at);
  const until = band?.until ?? hit.returned ?? Infinity;
  if (until === Infinity || until - at < MIN_DURATION) return null;

  const writes = operations.filter((operation) => isWrite(operation) && operation.outcome !== 'unknown');
  const ofOther = writes.find(
    ({ client, invoked }) => client !== hit.client && at < invoked && invoked < until,
  );
  if (!ofOther) return null;

  const own = band && writes.find(({ client, invoked }) => client === hit.client && invoked >= until);
  return {
    span: { from: at, to: Math.max(until, (own && endOf(own)) ?? 0) },
    writes: own ? [ofOther, own] : [ofOther],
  };
}

/** Gives these writes a lane of their own, in which their labels have room at any zoom. */
export function withTakeover(operations: PastOperation[], takeover: Takeover | null): PastOperation[] {
  if (!takeover) return operations;
  return operations.map((operation) =>
    takeover.writes.includes(operation) ? { ...operation, standsOut: true } : operation,
  );
}
