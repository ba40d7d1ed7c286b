/** On a client's row: a band while its program is paused, cut off or dead, and a cross where it died. */
import { labelWidth } from './bar-size';
import type { Drawn, Marks } from './marks';
import { xOf, type Span } from './span';

/** Half of a cross's width. */
const ARM = 5;
const LABEL_GAP = 4;

interface Props {
  drawn: Drawn;
  marks: Marks;
  span: Span;
  width: number;
}

export function ProgramBands({ drawn, marks, span, width }: Props) {
  return (
    <>
      {drawn.programBands.map(({ client, state, at, until }) => {
        const row = drawn.rows.rows.find((one) => one.client === client);

        // A test that has crashed a task may go on with that client.
        const next = drawn.operations.find((one) => one.client === client && one.invoked > at);
        const end = until === Infinity ? (next?.invoked ?? Infinity) : until;
        if (!row || at > span.to || end < span.from) return null;

        const x = xOf(span, width, at);
        const [left, right] = [Math.max(x, 0), Math.min(xOf(span, width, end), width)];
        const lastLine = row.y + row.height - drawn.rows.laneHeight;
        const middle = lastLine + drawn.rows.laneHeight / 2 - 1;
        const textX = freeX(marks, [left + ARM + LABEL_GAP, right], [lastLine, row.y + row.height], state);

        return (
          <g key={`${client}${at}`} class="h-program" data-state={state}>
            <rect x={left} y={row.y + 1} width={Math.max(right - left, 1)} height={row.height - 1} />
            {state === 'dead' && x >= -ARM && <path d={crossAt(x, middle)} />}
            {textX !== undefined && (
              <text x={textX} y={middle + 3.5}>
                {state}
              </text>
            )}
          </g>
        );
      })}
    </>
  );
}

const crossAt = (x: number, y: number): string =>
  `M${x - ARM} ${y - ARM}l${2 * ARM} ${2 * ARM}m0 ${-2 * ARM}l${-2 * ARM} ${2 * ARM}`;

type Range = [from: number, to: number];

/** The first place in a band where its word covers no bar and no label. */
function freeX(
  { bars, size }: Marks,
  [left, right]: Range,
  [top, bottom]: Range,
  word: string,
): number | undefined {
  const needed = labelWidth(word);
  const taken = bars
    .filter(({ y, height, textY = y }) => y < bottom && Math.max(y, textY) + height > top)
    .map(({ x, width, text, textX }): Range => {
      if (textX === undefined) return [x, x + width];
      return [Math.min(x, textX), Math.max(x + width, textX + labelWidth(text, size))];
    });

  let x = left;
  for (const [from, to] of taken.toSorted((a, b) => a[0] - b[0])) {
    if (from < x + needed) x = Math.max(x, to + LABEL_GAP);
  }
  return x + needed <= right ? x : undefined;
}
