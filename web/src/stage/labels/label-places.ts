/** The places that a label may take: around a replica or a client, or along a link. */

import {
  clamp,
  linkCurve,
  type Box,
  type Lane,
  type Layout,
  type Point,
  type ReplicaSpot,
  type Size,
} from '../layout/geometry';
import { centerOf, pointBox, SPACING, touches, type Outline } from '../layout/label-layout';
import { alongLane } from '../layout/lane-position';

export const ROLE_HEIGHT = 16;

/** How far a label may slide along a side of its owner. At 1, only their corners meet. */
const SLIDES = [0, 0.25, -0.25, 0.5, -0.5, 0.75, -0.75, 1, -1];

/** Places on all sides of an outline, at each of these distances. */
export function placesAround(outline: Outline, size: Size, gaps: number[], stage: Size): Box[] {
  const center = centerOf(outline);
  const half = { x: (outline.width + size.width) / 2, y: (outline.height + size.height) / 2 };
  const places: Box[] = [];

  for (const gap of gaps) {
    const reach = outline.radius + gap;

    /** The offsets along a side and away from it, which follow a circle's curve. */
    const offsets = (slide: number, along: number, away: number): [number, number] => {
      const shift = slide * (along + 0.7 * outline.radius);
      const beyond = Math.max(0, Math.abs(shift) - along);
      return [shift, away + Math.sqrt(reach * reach - beyond * beyond)];
    };

    for (const slide of SLIDES) {
      const [down, beside] = offsets(slide, half.y, half.x);
      const [across, below] = offsets(slide, half.x, half.y);
      for (const side of [1, -1]) {
        places.push(
          centeredAt({ x: center.x + side * beside, y: center.y + down }, size, stage),
          centeredAt({ x: center.x + across, y: center.y + side * below }, size, stage),
        );
      }
    }
  }
  return places;
}

/** A box around a point, moved onto the stage if necessary. */
export const centeredAt = ({ x, y }: Point, { width, height }: Size, stage: Size): Box => ({
  x: Math.round(clamp(x - width / 2, SPACING, stage.width - width - SPACING)),
  y: Math.round(clamp(y - height / 2, SPACING, stage.height - height - SPACING)),
  width,
  height,
});

/** The usual place of a role. Other labels line up with it, `lines` above or below. */
export function byRole({ label }: ReplicaSpot, size: Size, stage: Size, lines = 0): Box {
  const x = label.x + { start: 0.5, middle: 0, end: -0.5 }[label.anchor] * size.width;
  const y = label.y - 4 + lines * ((ROLE_HEIGHT + size.height) / 2 + SPACING + 1);
  return centeredAt({ x, y }, size, stage);
}

export const nearestFirst = (places: Box[], wanted: Point): Box[] =>
  cheapestFirst(places, ({ x, y }) => (x - wanted.x) ** 2 + (y - wanted.y) ** 2);

export function cheapestFirst(places: Box[], costOf: (place: Box) => number): Box[] {
  const rated = places.map((place) => ({ place, cost: costOf(place) }));
  return rated.sort((a, b) => a.cost - b.cost).map(({ place }) => place);
}

/** Whether a box reaches into the polygon of the replicas, where their links are. */
export function isInsideRing(box: Box, { replicas, order, regions }: Layout): boolean {
  if (regions.length > 0 || replicas.length < 3) return false;

  // The ring goes clockwise, so its inside is to the right of every edge.
  const isWithinEdges = order.every((row, position) => {
    const a = replicas[row]!;
    const b = replicas[order[(position + 1) % order.length]!]!;
    const innermost = { x: box.x + (b.y < a.y ? box.width : 0), y: box.y + (b.x > a.x ? box.height : 0) };
    return (b.x - a.x) * (innermost.y - a.y) > (b.y - a.y) * (innermost.x - a.x);
  });
  if (!isWithinEdges) return false;

  const isBeyond = [
    ({ x }: Point) => x < box.x,
    ({ x }: Point) => x > box.x + box.width,
    ({ y }: Point) => y < box.y,
    ({ y }: Point) => y > box.y + box.height,
  ];
  return !isBeyond.some((test) => replicas.every(test));
}

/** Whether a box reaches past the circles of a table, to where its links are. */
export function isLeftOfTable(box: Box, { trays, replicas, timerRadius }: Layout): boolean {
  if (trays?.view !== 'table') return false;

  const first = replicas[0]!;
  return box.x < first.x - timerRadius - OVERHANG && box.y + box.height > first.y - timerRadius;
}

/** Links leave the middle of a circle, so between two rows a label may reach this far past the circles. */
const OVERHANG = 8;

/** Whether a box lies on one of the links that a ring shows. */
export function isOnLink(box: Box, layout: Layout): boolean {
  if (!isInsideRing(box, layout)) return false;

  const shares = Array.from({ length: 21 }, (_, nth) => nth / 20);
  const links = layout.replicas.flatMap((_, a) =>
    layout.replicas.slice(0, a).map((_, b) => linkCurve(layout, a, b)),
  );
  return links.some((link) => shares.some((share) => touches(box, pointBox(alongLane(link, share)))));
}

export const placesAlong = (lane: Lane, shares: number[], size: Size, stage: Size): Box[] =>
  shares.map((share) => centeredAt(alongLane(lane, share), size, stage));

/** Beside a link, but still touching it. */
export function placesBeside(lane: Lane, shares: number[], size: Size, stage: Size): Box[] {
  return shares.flatMap((share) =>
    placesAround({ ...pointBox(alongLane(lane, share)), radius: 0 }, size, [0], stage),
  );
}

/** Sorting the places takes most of a layout's time, and labels keep their sizes from moment to moment. */
const known = new WeakMap<Layout, Map<string, Box[]>>();
const MAX_KNOWN = 500;

export function cachedPlaces(layout: Layout, key: string, find: () => Box[]): Box[] {
  const cache = known.get(layout) ?? new Map<string, Box[]>();
  known.set(layout, cache);
  if (cache.size > MAX_KNOWN) cache.clear();

  if (!cache.has(key)) cache.set(key, find());
  return cache.get(key)!;
}
