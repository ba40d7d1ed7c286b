/**
 * Places a scene within a text. The stage drops detail until a cluster fits its room. A figure's caption may refer to
 * any entry or label, so a figure takes the height that it needs instead. With logs it is a table, and otherwise a ring.
 */
import { clamp, lanesOf, type Box, type ClientSpot, type Layout, type Point } from '../layout/geometry';
import { layoutOf, ringPlaces, spotAt, tableLanes } from '../layout/layout';
import { rowSizes, sizesOf, trayBox, trayReach, type Trays } from '../layout/trays';

export interface FigureInput {
  replicas: number;
  /**
   * Which of the two places each client takes: 0 is near the first replica, and 1 is near the last. Without this list,
   * no room is left for clients.
   */
  clients?: number[];
  /** How many entries of each log are drawn; 0 without logs. */
  columns: number;
}

/** Where a replica's role, store and note are written. */
export interface LabelPlace extends Point {
  /** The side of the point that they are on. `row` is below a tray, with the role and the store on one line. */
  side: 'above' | 'below' | 'right' | 'row';
  width: number;
}

export interface FigureLayout extends Layout {
  labels: LabelPlace[];
  isNarrow: boolean;
  /** Kept free for a comparison, where there is no room beside or above the rows. */
  strip?: Box;
  /** Smaller texts grow to this size. */
  minFont?: number;
}

export const FIGURE_WIDTH = { wide: 820, narrow: 340 };

/** In less room, in px, the smallest text of a wide figure would be under 11 px. */
export const MIN_WIDE_ROOM = 694;

/** No text of a narrow figure is smaller, so at this scale it still has 11 px. That fits a phone of 320 px. */
const MIN_NARROW_FONT = 12;
export const MIN_NARROW_SCALE = 0.92;

/** On a slide of 1366×768, this makes 20 px, as in Present. */
export const MIN_SLIDE_FONT = 16.5;

const STRIP_HEIGHT = 46;

export function layOutFigure(input: FigureInput, isNarrow: boolean): FigureLayout {
  if (!isNarrow) return input.columns === 0 ? ringOf(input, false) : wideTable(input);

  const layout = input.columns === 0 ? ringOf(input, true) : narrowTable(input);
  return { ...layout, minFont: MIN_NARROW_FONT };
}

function clientsAt(centers: Point[], places: number[] | undefined, isNarrow: boolean): ClientSpot[] {
  const size = isNarrow ? { halfWidth: 48, halfHeight: 21 } : { halfWidth: 56, halfHeight: 26 };
  return (places ?? []).map((place) => ({ ...centers[place]!, ...size }));
}

/** Replicas go clockwise from the bottom left, so C1 on the left is near S1, and C2 on the right is near the last one. */
function ringOf({ replicas: count, clients }: FigureInput, isNarrow: boolean): FigureLayout {
  const width = isNarrow ? FIGURE_WIDTH.narrow : FIGURE_WIDTH.wide;
  const { radius, top, bottom, reach } = isNarrow
    ? { radius: 36, top: 112, bottom: 268, reach: 104 }
    : { radius: 46, top: 68, bottom: 258, reach: 147 };
  const trays: Trays = { ...sizesOf({ timerRadius: radius }), view: 'ring', columns: 0 };

  const places = ringPlaces(count);
  const replicas = places.map((_, nth) => {
    const { row, across } = places[(nth + Math.ceil(count / 2)) % count]!;
    const depth = count < 3 ? 0.6 : row / Math.floor(count / 2);
    return spotAt(width / 2 + reach * across, top + depth * (bottom - top), 'below', trays);
  });

  const labels = replicas.map(({ x, y }): LabelPlace => {
    if (y > top) return { side: 'below', x, y: y + radius + 7, width: isNarrow ? 160 : 280 };
    if (isNarrow) return { side: 'above', x, y: y - 1.5 * radius, width: 300 };
    return { side: 'right', x: x + radius + 16, y: y - 10, width: 300 };
  });

  const first = isNarrow ? { x: 50, y: 96 } : { x: 62, y: 128 };
  const spots = clientsAt([first, { ...first, x: width - first.x }], clients, isNarrow);
  const layout = layoutOf({ width, height: 380, hasToolbar: false }, trays, replicas, spots, [
    ...replicas.keys(),
  ]);
  delete layout.trays;
  return { ...layout, lanes: lanesOf(layout), labels, isNarrow };
}

function tableOf(width: number, height: number, trays: Trays, rows: Point[], clients: ClientSpot[]): Layout {
  const replicas = rows.map(({ x, y }) => spotAt(x, y, 'right', trays));
  const layout = layoutOf({ width, height, hasToolbar: false }, trays, replicas, clients, [...rows.keys()]);
  return { ...layout, lanes: tableLanes(layout) };
}

/** The clients are in the corners that the arcs leave free, and the labels follow the rows. */
function wideTable({ replicas: count, clients, columns }: FigureInput): FigureLayout {
  const hasClients = clients !== undefined;
  const trays: Trays = { ...rowSizes(80), view: 'table', columns, font: 16 };
  const pitch = count > 4 ? 82 : hasClients && count < 4 ? 108 : 92;

  // Clients need room at the left, and so do a game's held messages.
  let x = hasClients ? 190 : 205;
  if (clients?.length) x = columns > 2 ? 250 : 285;
  const left = x + trayReach(trays) + 14;
  const width = Math.max(FIGURE_WIDTH.wide, left + (hasClients ? 225 : 320));
  const height = 22 + count * pitch;

  const rows = Array.from({ length: count }, (_, row) => ({ x, y: 22 + (row + 0.5) * pitch }));
  const corners = [32, height - 30].map((y) => ({ x: 58, y }));
  return {
    ...tableOf(width, height, trays, rows, clientsAt(corners, clients, false)),
    labels: rows.map(({ y }) => ({ side: 'right', x: left, y, width: width - left })),
    isNarrow: false,
  };
}

/** The clients are above the rows, beside the room for a comparison. The labels are between the rows. */
function narrowTable({ replicas: count, clients, columns }: FigureInput): FigureLayout {
  const hasClients = clients !== undefined;
  const trays: Trays = { ...rowSizes(60), view: 'table', columns, font: 13 };
  const pitch = 90;
  const top = hasClients ? 146 : 48;
  const x = hasClients ? clamp(FIGURE_WIDTH.narrow - 4 - trayReach(trays), 88, 140) : 93;
  const width = Math.max(FIGURE_WIDTH.narrow, Math.floor(x + trayReach(trays)) + 2);
  const bottom = top + count * pitch - 26;
  const height = hasClients ? bottom : bottom + STRIP_HEIGHT + 1;

  const rows = Array.from({ length: count }, (_, row) => ({ x, y: top + row * pitch }));
  const corners = [26, 74].map((y) => ({ x: 50, y }));
  const table = tableOf(width, height, trays, rows, clientsAt(corners, clients, true));

  const labels = table.replicas.map((spot): LabelPlace => {
    const tray = trayBox(spot, trays);
    const left = x + trays.radius + 1;
    return { side: 'row', x: left, y: tray.y + tray.height + 2, width: width - left };
  });

  const layout: FigureLayout = { ...table, labels, isNarrow: true };
  if (!hasClients) layout.strip = { x: 8, y: bottom, width: FIGURE_WIDTH.narrow - 16, height: STRIP_HEIGHT };
  return layout;
}
