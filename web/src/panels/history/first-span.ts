/** The span with which a failed test's history opens: at its first fault, or else on its last writes. */
import { widthForLabel, type Drawn } from './marks';
import { endOf } from './rows';
import { within, type Span } from './span';
import { isWrite, type Takeover } from './takeover';

/** Shares of the span. It goes on a little after the last request, but leaves out a long time without requests. */
const MARGIN = 0.02;
const MAX_IDLE = 0.1;

/** The share of the span before a fault, which shows what led to it. */
const BEFORE_FAULT = 0.25;

/** In µs. A shorter bar, such as that of a request which was never sent, would zoom in too far. */
const MIN_DURATION = 20_000;

/** When a test without `faults()` first crashed a task. At its end, a test only stops tasks that never return. */
export function firstCrash({ programBands, operations }: Drawn): number | undefined {
  const at = programBands[0]?.at ?? Infinity;
  return operations.some((operation) => operation.invoked > at && isWrite(operation)) ? at : undefined;
}

/** The longest span around a fault in which the labels of the requests near it fit. Null if they fit without a zoom. */
export function spanAtFault(
  { operations, rows }: Drawn,
  at: number,
  limits: Span,
  width: number,
): Span | null {
  if (rows.isShort) return null;

  const spanOf = (length: number): Span =>
    within({ from: at - BEFORE_FAULT * length, to: at + (1 - BEFORE_FAULT) * length }, limits);

  const wholeLength = limits.to - limits.from;
  let length = wholeLength;
  for (const operation of operations.toSorted(
    (a, b) => Math.abs(a.invoked - at) - Math.abs(b.invoked - at),
  )) {
    const { from, to } = spanOf(length);
    const duration = (endOf(operation) ?? 0) - operation.invoked;
    if (operation.invoked < from || operation.invoked > to || duration < MIN_DURATION) continue;

    length = Math.min(length, (duration * width) / (widthForLabel(operation, rows.size) + 1));
  }
  return length < wholeLength ? spanOf(length) : null;
}

/** The whole fault, with a little of what comes before and after it. */
export function spanOfTakeover({ span: { from, to } }: Takeover, limits: Span): Span {
  const margin = MAX_IDLE * (to - from);
  return within({ from: from - margin, to: to + margin }, limits);
}

/** The longest span at the last writes in which every label fits. Null if they all fit into the whole history. */
export function spanAtEnd(drawn: Drawn, limits: Span, width: number): Span | null {
  if (drawn.rows.isShort) return null;

  const span = spanOfLast(drawn, limits, width);
  const writes = drawn.operations.filter(isWrite);
  const lastWrite = writes.toSorted((a, b) => a.invoked - b.invoked).at(-1);
  if (!span || !lastWrite || lastWrite.invoked >= span.from) return span;

  // A program may poll for seconds after its bug, and a test often lets the cluster settle before it reads.
  const until = endOf(lastWrite) ?? lastWrite.invoked;
  const before = drawn.operations.filter(({ invoked }) => invoked <= until);
  return spanOfLast({ ...drawn, operations: before }, limits, width);
}

function spanOfLast({ operations, rows }: Drawn, limits: Span, width: number): Span | null {
  const end = operations.reduce((last, { invoked, returned }) => Math.max(last, returned ?? invoked), 0);
  const spanOf = (length: number): Span => {
    const after = Math.min(Math.max(limits.to - end, MARGIN * length), MAX_IDLE * length);
    return within({ from: end + after - length, to: end + after }, limits);
  };

  const wholeLength = limits.to - limits.from;
  let length = wholeLength;
  for (const operation of operations.toSorted((a, b) => b.invoked - a.invoked)) {
    const { invoked, returned, rejection } = operation;
    if (invoked < spanOf(length).from) break;

    // A redirect changes nothing, and its short bar would zoom in much further than all others need.
    if (returned === null || returned === invoked || rejection) continue;

    // Rounding must not cost a label its last pixel.
    const fitting = ((returned - invoked) * width) / (widthForLabel(operation, rows.size) + 1);
    if (fitting >= length) continue;

    // It may be enough to leave this request out.
    const startingAfterIt = (end - invoked) / (1 - MARGIN);
    length = Math.max(fitting, Math.min(startingAfterIt - 1, length));
  }
  return length < wholeLength ? spanOf(length) : null;
}
