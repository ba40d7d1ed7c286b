/** The sides of a partition: who is on them, where they sit in the ring, and the walls between them. */

import { between, type Layout, type Point } from './geometry';
import { trayReach, type Trays } from './scene/trays';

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
export function wallsOf({ replicas, order, timerRadius, trays }: Layout, sides: number[][]): Point[][] {
  if (trays?.view === 'table') return wallsBetweenRows(replicas, trays, sides);

  const mean = (axis: 'x' | 'y') => replicas.reduce((sum, spot) => sum + spot[axis], 0) / replicas.length;
  const center = { x: mean('x'), y: mean('y') };
  const gaps = order.flatMap((row, position) => {
    const next = order[(position + 1) % order.length]!;
    if (sides.some((side) => side.includes(row) && side.includes(next))) return [];
    const [a, b] = [replicas[row]!, replicas[next]!];
    const middle = between(a, b, 0.5);
    const reach = (timerRadius + 8) / Math.hypot(b.x - a.x, b.y - a.y);
    return [{ middle, end: { x: middle.x + (b.y - a.y) * reach, y: middle.y - (b.x - a.x) * reach } }];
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

function wallsBetweenRows(replicas: Point[], trays: Trays, sides: number[][]): Point[][] {
  return replicas.slice(1).flatMap((spot, above) => {
    if (sides.some((side) => side.includes(above) && side.includes(above + 1))) return [];

    const y = (replicas[above]!.y + spot.y) / 2;
    return [[Math.max(20, spot.x - 200), spot.x + trayReach(trays)].map((x) => ({ x, y }))];
  });
}
