/** The logs of a game. An entry is dashed until its holder knows that it is committed, and each marker has its name. */
import { cellBox, drawLogs, indexShapes, markShapes, nameShapes, rowShapes } from './log-rows';
import type { Grid, LogRow } from './log-rows';
import { faded, grown, type Drawing, type Shape } from '../../stage/draw/shapes';
import { textWidth } from '../../stage/draw/text';
import { tileShapes } from '../../stage/scene/tile';

/** Between two rows, with room for the markers. */
const ROW_GAP = 24;

const MARKER_TYPE = { size: 13 };

/** From a marker's tip to its name. */
const MARKER_GAP = 8;

export function drawGameLogs(rows: LogRow[], columns: number): Drawing & { grid: Grid } {
  const plain = drawLogs(rows, columns);
  const grid = { ...plain.grid, pitch: { ...plain.grid.pitch, y: plain.grid.cell.height + ROW_GAP } };
  const slots = rows.map(({ name, cells }) => ({ name, cells: cells && [] }));

  const shapes: Shape[] = [
    { kind: 'text', x: 2, y: 12, text: 'index', size: 13, fill: 'ink-3' },
    ...indexShapes(grid, 12),
    ...nameShapes(rows, grid, 14),
    ...rowShapes(slots, grid),
    ...rows.flatMap((row, at) => [...entryShapes(row, at, grid), ...markerShapes(row, at, grid)]),
  ];

  const last = cellBox(grid, 0, grid.columns);
  const width = Math.ceil(last.x + 2 * MARKER_GAP + textWidth('nextIndex', MARKER_TYPE) + 4);
  return { width, height: grid.y + rows.length * grid.pitch.y, shapes, grid };
}

function entryShapes({ cells, commitIndex = 0, down, marks = [] }: LogRow, row: number, grid: Grid): Shape[] {
  const tiles = (cells ?? []).flatMap(({ term }, offset) => {
    const state = offset < commitIndex ? 'committed' : 'pending';
    return tileShapes({ term, state }, cellBox(grid, row, offset + 1));
  });

  const rings = marks.flatMap(({ index, last = index, kind }) => {
    const first = cellBox(grid, row, index);
    return markShapes(kind, grown({ ...first, width: first.width + (last - index) * grid.pitch.x }, 1.5));
  });
  return [...(down ? faded(tiles, 0.6) : tiles), ...rings];
}

/** matchIndex is before nextIndex, so their names lead away from each other. */
function markerShapes(
  { leader, commitIndex, matchIndex, nextIndex }: LogRow,
  row: number,
  grid: Grid,
): Shape[] {
  const marker = (text: string, index: number | undefined, side: -1 | 1): Shape[] => {
    if (!index) return [];

    const cell = cellBox(grid, row, index);
    const x = side < 0 ? cell.x + cell.width - MARKER_GAP : cell.x + MARKER_GAP;
    const y = cell.y + cell.height + 10;
    const anchor = side < 0 ? 'end' : 'start';
    return [
      { kind: 'path', d: `M${x} ${y - 6}l5 8h-10z`, fill: 'accent' },
      { kind: 'text', x: x + side * MARKER_GAP, y, text, anchor, ...MARKER_TYPE, fill: 'accent' },
    ];
  };

  if (leader) return marker('commitIndex', commitIndex, 1);
  return [...marker('matchIndex', matchIndex, -1), ...marker('nextIndex', nextIndex, 1)];
}
