/** Draws what cuts a network: on the stage, in figures and in thumbnails. `partition.ts` says where the walls stand. */

import type { Shape } from '../draw/shapes';
import { clamp, type Lane, type Layout, type Point } from '../layout/geometry';
import { pathThrough, sidesOf, sitTogether, visibleWalls } from '../layout/partition';

/** A wall's thickness follows the radius of the circles. Its dashes and gaps are multiples of the thickness. */
const WALL = { perRadius: 0.1, thinnest: 2, thickest: 3, dash: 3 };

export function wallShape(walls: Point[][], { timerRadius }: Layout) {
  const line = clamp(WALL.perRadius * timerRadius, WALL.thinnest, WALL.thickest);
  const d = walls.map(pathThrough).join('');
  return { kind: 'path', d, stroke: 'bad', line, dash: [WALL.dash * line] } satisfies Shape;
}

export function linkShape({ a, control, b }: Pick<Lane, 'a' | 'control' | 'b'>, isCut: boolean): Shape {
  const link = {
    kind: 'path',
    d: `M${a.x} ${a.y}Q${control.x} ${control.y} ${b.x} ${b.y}`,
    line: 1.5,
  } as const;
  return isCut ? { ...link, stroke: 'bad', dash: [4, 5] } : { ...link, stroke: 'line' };
}

/** The walls of a picture, and the pairs of replicas that no wall separates. Mixed rows get no walls. */
export function wallsAndLinks(layout: Layout, cuts: ArrayLike<number>) {
  const sides = sidesOf(cuts);
  const groups = !layout.trays || sitTogether(sides) ? sides : [layout.order];
  const links = groups.flatMap((rows) =>
    rows.flatMap((a, nth) => rows.slice(nth + 1).map((b) => [a, b] as const)),
  );
  return { walls: visibleWalls(layout, groups), links };
}
