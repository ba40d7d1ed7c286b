/** The span with which a failed test's history opens. The requests just before the panic usually show the bug. */
import type { PastOperation } from '../../engine/protocol/protocol';
import { widthForLabel, type Drawn } from './marks';
import { within, type Span } from './span';

/** Shares of the span. It goes on a little after the last request, but leaves out a long time without requests. */
const MARGIN = 0.02;
const MAX_IDLE = 0.1;

/** If this share of the span passes before its first request, the requests in it stand alone. */
const MIN_PAUSE = 0.3;

/** The longest span at the history's end in which every label fits. Null if they all fit into the whole history. */
export function spanAtEnd(drawn: Drawn, limits: Span, width: number): Span | null {
  if (drawn.rows.isShort) return null;

  const span = spanOfLast(drawn, limits, width);
  if (!span) return null;

  // A test often lets the cluster settle, and then reads the result. The race came before that pause.
  const isBefore = ({ invoked, returned }: PastOperation) => (returned ?? invoked) < span.from;
  const before = drawn.operations.filter(isBefore);
  const last = drawn.operations.filter((operation) => !isBefore(operation));

  const hasOneReader = last.every(({ op, client }) => op === 'get' && client === last[0]!.client);
  const isAfterPause = last.every(({ invoked }) => invoked - span.from >= MIN_PAUSE * (span.to - span.from));
  if (before.length === 0 || !hasOneReader || !isAfterPause) return span;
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
