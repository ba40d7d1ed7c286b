/**
 * The one layout of the stage's labels. No label covers another, a replica, a client or a control, leaves the stage,
 * or is nearer to someone else than to its owner. Where there is no room, the least important label is left out.
 */

import { controlBoxes, type Box, type Layout, type Point } from './geometry';
import { trayBox } from './trays';

export interface Label<Place extends Box = Box> {
  /** A label that finds no free place takes that of less important ones. */
  importance: number;
  /** The slots of the replicas or clients that it describes. A label on a link or a message has none. */
  owners?: readonly number[];
  /** Where it may be, the best place first. A place with `isReserved` is its owner's, whoever is nearer. */
  places(): Iterable<Place>;
  /** A further condition, which is checked last. */
  accepts?(place: Box): boolean;
}

/** A replica or a client: everything within `radius` of a box. */
export interface Outline extends Box {
  radius: number;
}

/** The free space around a label. */
export const SPACING = 2;

/** A label is at least this much nearer to its owner than to anyone else. */
const CLEARLY_NEARER = 3;

/** The place of each label, or undefined if it is left out. Earlier labels choose first, so they seldom move. */
export function layOutLabels<Place extends Box>(
  labels: readonly Label<Place>[],
  layout: Layout,
  obstacles: readonly Box[] = [],
): (Place | undefined)[] {
  const outlines = outlinesOf(layout);
  const trays = trayOutlines(layout);
  const fixed = [...controlBoxes(layout), ...trays, ...obstacles].map(boxOf);
  let placed: { label: Label<Place>; place: Place }[] = [];

  const waiting = [...labels];
  for (const label of waiting) {
    const { importance, owners } = label;
    let best: Place | undefined;
    let minLoss = Infinity;

    for (const place of label.places()) {
      let loss = 0;
      for (const other of placed) {
        if (!touches(place, other.place)) continue;
        loss += other.label.importance < importance ? 2 ** other.label.importance : Infinity;
      }
      if (loss >= minLoss || !isOnStage(place, layout)) continue;
      if (outlines.some((outline) => gapTo(place, outline) < 1)) continue;
      const isReserved = 'isReserved' in place && place.isReserved === true;
      if (owners && !isReserved && !belongsTo(place, owners, [outlines, trays], layout)) continue;
      if (fixed.some((box) => touches(place, box)) || label.accepts?.(place) === false) continue;

      best = place;
      minLoss = loss;
      if (loss === 0) break;
    }
    if (!best) continue;

    // This ends, because a label displaces only less important ones.
    const displaced = placed.filter(({ place }) => touches(best, place));
    waiting.push(...displaced.map((other) => other.label));
    placed = placed.filter((other) => !displaced.includes(other));
    placed.push({ label, place: best });
  }

  return labels.map((label) => placed.find((one) => one.label === label)?.place);
}

/** By slot. A replica's outline includes its timer. */
export function outlinesOf({ replicas, clients, timerRadius }: Layout): Outline[] {
  const circles = replicas.map(({ x, y }) => ({ x, y, width: 0, height: 0, radius: timerRadius }));
  const boxes = clients.map(({ x, y, halfWidth, halfHeight }) => ({
    x: x - halfWidth,
    y: y - halfHeight,
    width: 2 * halfWidth,
    height: 2 * halfHeight,
    radius: 0,
  }));
  return [...circles, ...boxes];
}

/** By replica; empty without trays. */
export function trayOutlines({ replicas, trays }: Layout): Outline[] {
  return trays ? replicas.map((spot) => ({ ...trayBox(spot, trays), radius: 0 })) : [];
}

/** Readers go by a label's nearest edge, by its center, and by the region that it lies in. */
function belongsTo(
  place: Box,
  owners: readonly number[],
  [outlines, trays]: [Outline[], Outline[]],
  layout: Layout,
): boolean {
  for (const region of layout.regions) {
    if (touches(place, region) && !owners.some((slot) => region.slots.includes(slot))) return false;
  }

  const center = pointBox(centerOf(place));

  // Trays leave a client little room, and its card points to it.
  const isOfClient = trays.length > 0 && owners[0]! >= trays.length;
  return (isOfClient ? [place] : [place, center]).every((from) => {
    const gap = (slot: number) =>
      Math.min(gapTo(from, outlines[slot]!), gapTo(from, trays[slot] ?? outlines[slot]!));
    const own = Math.min(...owners.map(gap));
    return outlines.every((_, slot) => owners.includes(slot) || gap(slot) >= own + CLEARLY_NEARER);
  });
}

/** Returns a function that finds the replica whose circle or tray is nearest to a point. */
export function nearestReplicaIn(layout: Layout): (point: Point) => number {
  const count = layout.replicas.length;
  const outlines = [...outlinesOf(layout).slice(0, count), ...trayOutlines(layout)];

  return (point) => {
    const from = pointBox(point);
    const gaps = outlines.map((outline) => gapTo(from, outline));
    return gaps.indexOf(Math.min(...gaps)) % count;
  };
}

function gapTo(box: Box, outline: Outline): number {
  const across = Math.max(0, box.x - outline.x - outline.width, outline.x - box.x - box.width);
  const down = Math.max(0, box.y - outline.y - outline.height, outline.y - box.y - box.height);
  return Math.sqrt(across * across + down * down) - outline.radius;
}

const isOnStage = ({ x, y, width, height }: Box, stage: Layout): boolean =>
  x >= 0 && y >= 0 && x + width <= stage.width && y + height <= stage.height;

export const touches = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width + SPACING &&
  b.x < a.x + a.width + SPACING &&
  a.y < b.y + b.height + SPACING &&
  b.y < a.y + a.height + SPACING;

export const centerOf = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 });

// Thousands of boxes are compared for one moment. That is many times slower if they are made by spreading.

export const boxOf = ({ x, y, width, height }: Box): Box => ({ x, y, width, height });

export const pointBox = ({ x, y }: Point): Box => ({ x, y, width: 0, height: 0 });
