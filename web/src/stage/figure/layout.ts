/**
 * Places a scene within a text. The stage drops detail until a cluster fits its room. A figure's caption may refer to
 * any entry or label, so a figure takes the height that it needs instead. With logs it is a table, and otherwise a ring.
 */
import { clamp, lanesOf, type Box, type ClientSpot, type Layout, type Point, type Size } from '../geometry';
import { spotAt } from '../scene/layout';
import { rowSizes, trayBox, trayReach, type Trays } from '../scene/trays';

export interface FigureCast {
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
}

export const FIGURE_WIDTH = { wide: 820, narrow: 340 };

/** In less room, in px, the smallest text of a wide figure would be under 11 px. */
export const LEAST_WIDE_ROOM = 694;

/** No text of a narrow figure is smaller, so at this scale it still has 11 px. That fits a phone of 320 px. */
export const LEAST_NARROW_FONT = 12;
export const LEAST_NARROW_SCALE = 0.92;

const STRIP_HEIGHT = 46;

export function layOutFigure(cast: FigureCast, isNarrow: boolean): FigureLayout {
  if (cast.columns === 0) return ringOf(cast, isNarrow);
  return isNarrow ? narrowTable(cast) : wideTable(cast);
}

function emptyLayout(size: Size, count: number, radius: number, isNarrow: boolean): FigureLayout {
  return {
    ...size,
    hasToolbar: false,
    radius: radius - 3,
    timerRadius: radius,
    order: [...Array(count).keys()],
    replicas: [],
    clients: [],
    labels: [],
    regions: [],
    lanes: new Float64Array(0),
    roomy: !isNarrow,
    isNarrow,
  };
}

function clientsAt(centers: Point[], places: number[] | undefined, isNarrow: boolean): ClientSpot[] {
  const size = isNarrow ? { halfWidth: 48, halfHeight: 21 } : { halfWidth: 56, halfHeight: 26 };
  return (places ?? []).map((place) => ({ ...centers[place]!, ...size }));
}

/** Replicas go clockwise from the bottom left, so C1 on the left is near S1, and C2 on the right is near the last one. */
function ringOf({ replicas: count, clients }: FigureCast, isNarrow: boolean): FigureLayout {
  const size = isNarrow
    ? { width: FIGURE_WIDTH.narrow, height: 380 }
    : { width: FIGURE_WIDTH.wide, height: 380 };
  const { radius, top, bottom, reach } = isNarrow
    ? { radius: 36, top: 112, bottom: 268, reach: 120 }
    : { radius: 46, top: 68, bottom: 258, reach: 170 };
  const middle = size.width / 2;
  const layout = emptyLayout(size, count, radius, isNarrow);

  for (let nth = 0; nth < count; nth++) {
    const angle = (Math.PI * (2 * nth + 1)) / count;
    const depth = count === 1 ? 0.6 : (1 + Math.cos(angle)) / (1 + Math.cos(Math.PI / count));
    const [x, y] = [middle - reach * Math.sin(angle), top + depth * (bottom - top)];
    layout.replicas.push({ x, y, label: { x, y, anchor: 'middle' } });

    if (depth > 0.5) layout.labels.push({ side: 'below', x, y: y + radius + 7, width: isNarrow ? 160 : 280 });
    else if (isNarrow) layout.labels.push({ side: 'above', x, y: y - 1.5 * radius, width: 300 });
    else layout.labels.push({ side: 'right', x: x + radius + 16, y: y - 10, width: 300 });
  }

  const first = isNarrow ? { x: 50, y: 96 } : { x: 62, y: 128 };
  layout.clients = clientsAt([first, { ...first, x: size.width - first.x }], clients, isNarrow);
  layout.lanes = lanesOf(layout, () => undefined);
  return layout;
}

/** The clients are in the corners that the arcs leave free, and the labels follow the rows. */
function wideTable({ replicas: count, clients, columns }: FigureCast): FigureLayout {
  const hasClients = clients !== undefined;
  const trays: Trays = { ...rowSizes(80), view: 'table', columns, font: 16 };
  const pitch = count > 4 ? 82 : hasClients && count < 4 ? 108 : 92;

  // Clients need room at the left, and so do a game's held messages.
  let x = hasClients ? 170 : 205;
  if (clients?.length) x = columns > 2 ? 250 : 285;
  const left = x + trayReach(trays) + 14;
  const width = Math.max(FIGURE_WIDTH.wide, left + (hasClients ? 225 : 320));
  const height = 22 + count * pitch;

  const layout = { ...emptyLayout({ width, height }, count, trays.radius, false), trays };
  layout.replicas = layout.order.map((row) => spotAt(x, 22 + (row + 0.5) * pitch, 'right', trays));
  layout.labels = layout.replicas.map(({ y }) => ({ side: 'right', x: left, y, width: width - left }));
  layout.clients = clientsAt(
    [32, height - 30].map((y) => ({ x: 58, y })),
    clients,
    false,
  );
  layout.lanes = lanesOf(layout, (a, b) => arcControl(layout, a, b));
  return layout;
}

/** The clients are above the rows, beside the room for a comparison. The labels are between the rows. */
function narrowTable({ replicas: count, clients, columns }: FigureCast): FigureLayout {
  const hasClients = clients !== undefined;
  const trays: Trays = { ...rowSizes(60), view: 'table', columns, font: 13 };
  const pitch = 90;
  const top = hasClients ? 146 : 48;
  const x = hasClients ? clamp(FIGURE_WIDTH.narrow - 4 - trayReach(trays), 88, 140) : 93;
  const width = Math.max(FIGURE_WIDTH.narrow, Math.floor(x + trayReach(trays)) + 2);
  const bottom = top + count * pitch - 26;
  const height = hasClients ? bottom : bottom + STRIP_HEIGHT + 1;

  const layout = { ...emptyLayout({ width, height }, count, trays.radius, true), trays };
  if (!hasClients) layout.strip = { x: 8, y: bottom, width: FIGURE_WIDTH.narrow - 16, height: STRIP_HEIGHT };
  layout.replicas = layout.order.map((row) => spotAt(x, top + row * pitch, 'right', trays));
  layout.labels = layout.replicas.map((spot) => {
    const tray = trayBox(spot, trays);
    const left = x + trays.radius + 1;
    return { side: 'row', x: left, y: tray.y + tray.height + 2, width: width - left };
  });
  layout.clients = clientsAt(
    [26, 74].map((y) => ({ x: 50, y })),
    clients,
    true,
  );
  layout.lanes = lanesOf(layout, (a, b) => arcControl(layout, a, b));
  return layout;
}

/** In a table, messages arc at the left of the circles. The more rows an arc spans, the wider it is. */
function arcControl({ replicas, clients, timerRadius }: Layout, a: number, b: number): Point | undefined {
  const [one, other] = [replicas[a], replicas[b]];
  if (!one) return undefined;
  if (!other) return { x: (2 * clients[0]!.x + one.x) / 3, y: one.y };

  const edge = one.x - timerRadius;
  const share = 0.65 + (0.75 * (b - a)) / (replicas.length - 1);
  return { x: edge - share * edge, y: (one.y + other.y) / 2 };
}
