/** The span with which a failed test's history opens. The requests just before the panic usually show the bug. */
import { widthForLabel, type Drawn } from './marks';
import { within, type Span } from './span';

/** Shares of the span. It goes on a little after the last request, but leaves out a long time without requests. */
const MARGIN = 0.02;
const MAX_IDLE = 0.1;

/** The longest span at the history's end in which every label fits. Null if they all fit into the whole history. */
export function spanAtEnd(drawn: Drawn, limits: Span, width: number): Span | null {
  const { operations, rows } = drawn;
  if (rows.isShort) return null;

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
