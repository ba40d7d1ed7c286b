/** Which links a stroke across the stage cuts. */

import { linkCurve, type Lane, type Layout, type Point, type Segment } from './geometry';
import { alongLane } from './lane-position';

/** A bent link counts as this many straight pieces. */
const CHORDS = 7;

/** The links between replicas that a stroke crosses, in both directions. */
export function linksCrossed(layout: Layout, stroke: readonly Point[]): [number, number][] {
  const crossed: [number, number][] = [];
  for (let a = 0; a < layout.replicas.length; a++) {
    for (let b = a + 1; b < layout.replicas.length; b++) {
      const chords = chordsOf(linkCurve(layout, a, b));
      if (chords.some((chord) => crosses(stroke, chord))) crossed.push([a, b], [b, a]);
    }
  }
  return crossed;
}

const chordsOf = (lane: Lane): Segment[] =>
  Array.from({ length: CHORDS }, (_, nth) => ({
    a: alongLane(lane, nth / CHORDS),
    b: alongLane(lane, (nth + 1) / CHORDS),
  }));

export function crosses(stroke: readonly Point[], link: Segment): boolean {
  for (let i = 1; i < stroke.length; i++) {
    const a = stroke[i - 1];
    const b = stroke[i];
    if (a && b && segmentsMeet({ a, b }, link)) return true;
  }
  return false;
}

export function segmentsMeet(p: Segment, q: Segment): boolean {
  const side = (s: Segment, t: Point) =>
    Math.sign((s.b.x - s.a.x) * (t.y - s.a.y) - (s.b.y - s.a.y) * (t.x - s.a.x));
  const within = (s: Segment, t: Point) =>
    Math.min(s.a.x, s.b.x) <= t.x &&
    t.x <= Math.max(s.a.x, s.b.x) &&
    Math.min(s.a.y, s.b.y) <= t.y &&
    t.y <= Math.max(s.a.y, s.b.y);
  const [qa, qb, pa, pb] = [side(p, q.a), side(p, q.b), side(q, p.a), side(q, p.b)];
  if (qa !== qb && pa !== pb) return true;
  return (
    (qa === 0 && within(p, q.a)) ||
    (qb === 0 && within(p, q.b)) ||
    (pa === 0 && within(q, p.a)) ||
    (pb === 0 && within(q, p.b))
  );
}
