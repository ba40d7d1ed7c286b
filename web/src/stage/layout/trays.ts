/** The levels of detail, and where a replica's tray and its tiles are. */

import type { Box, Point, Size } from './box';

export type View = 'ring' | 'table';
export type TraySide = 'left' | 'right' | 'above' | 'below';

export interface Sizes {
  tile: Size;
  /** Between two tiles, and between a tile and the edge of its tray. */
  gap: number;
  padding: number;
  /** Of a circle with its timer. */
  radius: number;
  leaderRadius: number;
  /** The heights of a tray's line of indexes, and of the line in which a leader says what is committed. */
  head: number;
  foot: number;
  /** The font size of labels and messages. */
  font: number;
  /** The circles are too close for an upright crown, so it leans away from the tray. */
  hasLeaningCrown?: boolean;
}

function sizes(width: number, height: number, radius: number, font: number): Sizes {
  const line = Math.round(1.15 * font);
  return {
    tile: { width, height },
    gap: Math.round(width / 10),
    padding: Math.round(height / 5.5),
    radius,
    leaderRadius: Math.round(1.22 * radius),
    head: line,
    foot: line + 2,
    font,
  };
}

export const FULL = sizes(66, 54, 46, 17);
export const MEDIUM = sizes(56, 46, 39, 15);
export const COMPACT = sizes(48, 40, 34, 14);
/** A leader is no larger than the others. */
export const SMALL: Sizes = { ...sizes(46, 36, 32, 12.5), leaderRadius: 32, foot: 0 };

/** The lowest tray that has a line of indexes, and tiles with two lines. */
export const LOW: Sizes = {
  ...SMALL,
  tile: { width: 46, height: 32 },
  padding: 3,
  radius: 31,
  leaderRadius: 31,
  hasLeaningCrown: true,
};

/** A stub has its index inside. */
export function stubSizes(radius: number): Sizes {
  return { ...sizes(58, 36, radius, 12.5), leaderRadius: radius, head: 0, foot: 0, padding: 3 };
}

/** From this height on, a tile has its term in a band below its command. */
export const TWO_LINES = 30;

/** A lower tile says "term 1: no-op" on one line. */
const ONE_LINE = { width: 70, height: 22 };

/** The least room between the tiles of two rows. */
const ROW_GAP = 5;

/** The rows of a table share one line of indexes. */
export function rowSizes(rowHeight: number): Sizes {
  const room = rowHeight - ROW_GAP;
  const min = room >= TWO_LINES ? TWO_LINES : Math.min(room, ONE_LINE.height);
  const height = Math.round(Math.min(52, Math.max(0.64 * rowHeight, min)));
  const radius = Math.min(40, 0.46 * rowHeight);
  const width = height < TWO_LINES ? ONE_LINE.width : Math.max(46, Math.round(1.27 * height));
  const font = Math.max(11.5, Math.min(17, Math.round(height / 3)));
  const padding = Math.min(8, (rowHeight - height) / 4);
  return { ...sizes(width, height, radius, font), leaderRadius: radius, head: 0, foot: 0, padding };
}

export const widened = (usual: Sizes): Sizes => ({
  ...usual,
  tile: { ...usual.tile, width: Math.round(1.36 * usual.tile.width) },
});

export interface Trays extends Sizes {
  view: View;
  columns: number;
  /** Each tray shows only the index and term of its last entry. */
  hasStubs?: boolean;
  /** A table's rows are too low for the names of its markers, so a line above it has them. */
  hasMarkerKey?: boolean;
  /** Room for a row's letter, between its circle and its first tile. */
  indent?: number;
}

type Spot = Point & { side?: TraySide };

export const isBeside = ({ side }: Spot): boolean => side === 'left' || side === 'right';

const tilesWidth = ({ columns, tile, gap }: Trays): number => columns * (tile.width + gap) - gap;

/** From a circle's center to the nearest tile beside it. */
const tilesStart = ({ leaderRadius, gap, indent = 0 }: Trays): number => leaderRadius + gap + indent;

/** From a circle's center to the far edge of a tray beside it. */
export const trayReach = (trays: Trays): number => tilesStart(trays) + tilesWidth(trays) + trays.padding;

export function trayBox(spot: Spot, trays: Trays, leads = false): Box {
  const height = trays.head + trays.tile.height + 2 * trays.padding + (leads ? trays.foot : 0);
  if (isBeside(spot)) {
    const width = trayReach(trays);
    return { x: spot.side === 'left' ? spot.x - width : spot.x, y: spot.y - height / 2, width, height };
  }

  const width = tilesWidth(trays) + 2 * trays.padding;
  const below = spot.y + (leads ? trays.leaderRadius : trays.radius);
  const above = spot.y - (leads ? crownReach(trays) : trays.radius) - height;
  return { x: spot.x - width / 2, y: spot.side === 'below' ? below : above, width, height };
}

export function tileBox(spot: Spot, trays: Trays, column: number, leads = false): Box {
  const tray = trayBox(spot, trays, leads);
  const left = tray.x + (spot.side === 'right' ? tilesStart(trays) : trays.padding);
  const { width, height } = trays.tile;
  return { x: left + column * (width + trays.gap), y: tray.y + trays.padding + trays.head, width, height };
}

/** The line of indexes above a table's first row. */
export function indexLineBox(spot: Spot, trays: Trays): Box {
  const { x, y } = tileBox(spot, trays, 0);
  const height = labelHeight(trays);
  return { x, y: y - trays.padding - height - 2, width: tilesWidth(trays), height };
}

/** From a leader's center to the top of its crown. */
export const crownReach = ({ leaderRadius, hasLeaningCrown }: Sizes): number =>
  (hasLeaningCrown ? 1 : 1.5) * leaderRadius;

/** In degrees. In a table, an upright crown would cover the circle above. */
export function crownTurn({ side }: Spot, sizes: Sizes | Trays): number {
  if (sizes.hasLeaningCrown) return side === 'left' ? 55 : -55;
  return 'view' in sizes && sizes.view === 'table' ? -48 : 0;
}

/** Around the crown on a circle with this radius. */
export function crownBox(spot: Spot, sizes: Sizes | Trays, radius: number): Box {
  const angle = (crownTurn(spot, sizes) * Math.PI) / 180;
  const [toMiddle, half] = [1.2 * radius, 0.36 * radius];
  const [x, y] = [spot.x + toMiddle * Math.sin(angle), spot.y - toMiddle * Math.cos(angle)];
  return { x: x - half, y: y - half, width: 2 * half, height: 2 * half };
}

/** The height of a line of labels above or below a tray. */
export const labelHeight = ({ font }: Sizes): number => Math.round(1.25 * font);

/** Without trays, the size of the circles chooses that of messages and labels. */
export function sizesOf(layout: {
  trays?: Trays | undefined;
  timerRadius: number;
  hasChips?: boolean;
}): Sizes {
  const { trays, timerRadius, hasChips } = layout;
  if (trays) return trays;

  const usual = timerRadius > 36 ? MEDIUM : SMALL;
  const tile = hasChips ? ONE_LINE : usual.tile;
  return { ...usual, tile, radius: timerRadius, leaderRadius: timerRadius };
}

interface ChipRoom {
  timerRadius: number;
  height: number;
  clients: (Point & { halfWidth: number; halfHeight: number })[];
}

/** With room for "index 10". */
const CHIP = { halfWidth: 23, halfHeight: 7 };

/** On the lower rim of a circle. It moves aside for a client. */
export function chipBox(spot: Point, { timerRadius, height, clients }: ChipRoom): Box {
  const { halfWidth, halfHeight } = CHIP;
  const y = Math.min(spot.y + timerRadius + 4, height - halfHeight);
  let { x } = spot;

  for (const client of clients) {
    const clearance = client.halfWidth + halfWidth + 1;
    if (Math.abs(client.y - y) < client.halfHeight + halfHeight && Math.abs(client.x - x) < clearance)
      x = client.x + (x < client.x ? -clearance : clearance);
  }
  return { x: x - halfWidth, y: y - halfHeight, width: 2 * halfWidth, height: 2 * halfHeight };
}

export type LabelKind = 'role' | 'store' | 'note';

/** The role and the store are below a tray, and a note is above it. In a table, all three follow the row. */
export function labelBox(spot: Spot, trays: Trays, kind: LabelKind, size: Size, leads = false): Box {
  const { width, height } = size;
  const tray = trayBox(spot, trays, leads);

  if (trays.view === 'table') {
    const hasTwoLines = trays.tile.height >= TWO_LINES;
    const indent = { role: 0, store: 5.2, note: hasTwoLines ? 0 : 11 }[kind] * trays.font;
    const stacked = spot.y - 0.7 * labelHeight(trays) + (kind === 'note' ? labelHeight(trays) + 3 : 0);
    return {
      x: tray.x + tray.width + 12 + indent,
      y: hasTwoLines ? stacked : spot.y - height / 2,
      width,
      height,
    };
  }

  const below = tray.y + tray.height + 3;
  if (!isBeside(spot)) {
    const x = kind === 'store' ? tray.x + tray.width - width : tray.x;
    return { x, y: kind === 'note' ? below + labelHeight(trays) + 2 : below, width, height };
  }

  const left = tileBox(spot, trays, 0).x;
  const isAtLeft = (spot.side === 'right') !== (kind === 'store');
  const x = isAtLeft ? left : left + tilesWidth(trays) - width;
  return { x, y: kind === 'note' ? tray.y - height - 5 : below, width, height };
}
