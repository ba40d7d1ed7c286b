/** The sides of a partition: who is on them, where they sit in the ring, and the walls between them. */

import { between, type Layout, type Point } from './geometry';
import { trayBox, trayReach, type Trays } from './trays';

export const isBlocked = (cuts: ArrayLike<number>, from: number, to: number): boolean =>
  ((cuts[from]! >>> to) & 1) === 1;

/** The groups between which nothing passes in either direction. A connected cluster is one group. */
export function sidesOf(cuts: ArrayLike<number>): number[][] {
  const unseen = new Set(Array.from(cuts, (_, row) => row));
  const sides: number[][] = [];
  for (const first of unseen) {
    unseen.delete(first);
    const side = [first];
    for (const member of side) {
      for (const other of unseen) {
        if (isBlocked(cuts, member, other) && isBlocked(cuts, other, member)) continue;
        unseen.delete(other);
        side.push(other);
      }
    }
    sides.push(side.sort((a, b) => a - b));
  }
  return sides;
}

/**
 * The replicas in clockwise order, such that each side sits together. Otherwise no wall could separate
 * them. Of the possible rotations, it takes the one that moves the fewest.
 */
export function ringOrder(cuts: ArrayLike<number>): number[] {
  const sides = sidesOf(cuts);
  const rows = Array.from(cuts, (_, row) => row);
  const sideOf = (row: number) => sides.find((side) => side.includes(row))!;
  const moved = (order: number[]) => order.filter((row, position) => row !== position).length;
  const orders = rows.map((start) => {
    const clockwise = rows.map((nth) => (start + nth) % rows.length);
    const owners = [...new Set(clockwise.map(sideOf))].flatMap((side) => side.map(() => side));
    const ownerOf = (position: number) => owners[clockwise.indexOf(position)];
    const movers = rows.filter((row) => sideOf(row) !== ownerOf(row));
    return rows.map((position) => {
      if (sideOf(position) === ownerOf(position)) return position;
      const mover = movers.findIndex((row) => sideOf(row) === ownerOf(position));
      return movers.splice(mover, 1)[0]!;
    });
  });
  return orders.sort((one, other) => moved(one) - moved(other))[0] ?? [];
}

/** Each wall as a line of points, from outside the ring through a gap between two sides. */
export function wallsOf(layout: Layout, sides: number[][]): Point[][] {
  const { replicas, order, trays } = layout;
  if (trays?.view === 'table') return wallsInTable(replicas, trays, sides);

  const mean = (axis: 'x' | 'y') => replicas.reduce((sum, spot) => sum + spot[axis], 0) / replicas.length;
  const center = { x: mean('x'), y: mean('y') };
  const gaps = order.flatMap((row, position) => {
    const next = order[(position + 1) % order.length]!;
    if (sides.some((side) => side.includes(row) && side.includes(next))) return [];
    return [gapBetween(layout, replicas[row]!, replicas[next]!, center)];
  });
  const [one, other] = gaps;
  if (!one || !other || gaps.length > 2) return gaps.map(({ end, middle }) => [end, middle, center]);
  const bend = Array.from({ length: BEND_POINTS + 1 }, (_, nth) => {
    const share = nth / BEND_POINTS;
    return between(between(one.middle, center, share), between(center, other.middle, share), share);
  });
  return [[one.end, ...bend, other.end]];
}

const BEND_POINTS = 16;

/** Where a wall may pass on the way from a replica to its neighbor, the best place first. */
const GAP_SHARES = [0.5, 0.6, 0.4, 0.7, 0.3];

/** Halfway between two neighbors, unless a tray is in the way and another place is free. */
function gapBetween(layout: Layout, a: Point, b: Point, center: Point): { middle: Point; end: Point } {
  const reach = (layout.timerRadius + 8) / Math.hypot(b.x - a.x, b.y - a.y);
  const gaps = GAP_SHARES.map((share) => {
    const middle = between(a, b, share);
    return { middle, end: { x: middle.x + (b.y - a.y) * reach, y: middle.y - (b.x - a.x) * reach } };
  });

  const isTaken = takenBy(layout);
  const free = gaps.find(
    ({ end, middle }) => !pointsAlong([end, middle, between(middle, center, 0.5)]).some(isTaken),
  );
  return free ?? gaps[0]!;
}

/** Between a wall and a replica, and at most between two points of a wall that are checked. */
const CLEARANCE = 3;

/** Tells the points on a replica with a tray. It ignores who leads, so that an election moves no wall. */
function takenBy({ replicas, trays }: Layout): (point: Point) => boolean {
  if (!trays) return () => false;

  const boxes = replicas.flatMap((spot) => [trayBox(spot, trays), trayBox(spot, trays, true)]);
  const isWithin = (offset: number, length: number) => offset > -CLEARANCE && offset < length + CLEARANCE;
  return ({ x, y }) =>
    boxes.some((box) => isWithin(x - box.x, box.width) && isWithin(y - box.y, box.height)) ||
    replicas.some((spot) => (spot.x - x) ** 2 + (spot.y - y) ** 2 < trays.leaderRadius ** 2);
}

export function pointsAlong(wall: Point[], spacing = CLEARANCE): Point[] {
  return wall.slice(1).flatMap((to, nth) => {
    const from = wall[nth]!;
    const steps = Math.ceil(Math.hypot(to.x - from.x, to.y - from.y) / spacing) || 1;
    return Array.from({ length: steps + 1 }, (_, step) => between(from, to, step / steps));
  });
}

/** The walls as they are drawn. Where one cannot avoid a tray, it stops short of it. */
export function visibleWalls(layout: Layout, sides: number[][]): Point[][] {
  const walls = wallsOf(layout, sides);
  if (layout.trays?.view !== 'ring') return walls;

  const isTaken = takenBy(layout);
  return walls.flatMap((wall) => {
    const parts: Point[][] = [[]];
    for (const point of pointsAlong(wall)) {
      if (isTaken(point)) parts.push([]);
      else parts.at(-1)!.push(point);
    }
    return parts.length === 1 ? [wall] : parts.filter((part) => part.length > 1);
  });
}

/** Whether the rows of each side are neighbors in a table. */
export const sitTogether = (sides: number[][]): boolean =>
  sides.flat().every((row, position) => row === position);

/** How far a wall reaches to the left of a table's circles, and how near it comes to the stage's edge. */
const ROW_WALL = { reach: 200, margin: 20 };

/** A wall around a circle has this many corners, and this distance from it. */
const RING_WALL = { corners: 24, gap: 5 };

/** If the sides are mixed, a wall between two rows would separate connected replicas. Then only loners get one. */
function wallsInTable(replicas: Point[], trays: Trays, sides: number[][]): Point[][] {
  if (!sitTogether(sides)) {
    const loners = sides.flatMap((side) => (side.length === 1 ? side : []));
    return loners.map((row) => wallAround(replicas[row]!, trays.radius + RING_WALL.gap));
  }

  return sides.slice(1).map(([first = 0]) => {
    const { x, y } = between(replicas[first - 1]!, replicas[first]!, 0.5);
    return [Math.max(ROW_WALL.margin, x - ROW_WALL.reach), x + trayReach(trays)].map((end) => ({
      x: end,
      y,
    }));
  });
}

/** It is open toward the log, at the right. */
function wallAround({ x, y }: Point, radius: number): Point[] {
  return Array.from({ length: RING_WALL.corners + 1 }, (_, nth) => {
    const angle = (Math.PI * nth) / RING_WALL.corners;
    return { x: x - radius * Math.sin(angle), y: y - radius * Math.cos(angle) };
  });
}

export const pathThrough = (points: Point[]): string =>
  `M${points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`;
