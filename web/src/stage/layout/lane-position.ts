/** Positions along a lane: where a message is, and which point is nearest to the pointer. */

import { CLIENT_BASE } from '../../engine/protocol/protocol';
import { between, clamp, curve, type Lane, type Point, type Segment } from './geometry';

export const slotOf = (address: number, replicas: number): number =>
  address >= CLIENT_BASE ? replicas + address - CLIENT_BASE : address;

/** The direction of travel on a lane, in radians. */
export function laneAngle(lanes: Float64Array, at: number, share: number): number {
  const slope = (k: number) =>
    (1 - share) * (lanes[at + 2 + k]! - lanes[at + k]!) + share * (lanes[at + 4 + k]! - lanes[at + 2 + k]!);
  return Math.atan2(slope(1), slope(0));
}

export const alongLane = ({ a, control, b }: Lane, share: number): Point => ({
  x: curve(a.x, control.x, b.x, share),
  y: curve(a.y, control.y, b.y, share),
});

/** The fraction of its path that a message has covered, from 0 to 1. */
export function fractionGone(sent: number, arrives: number, now: number): number {
  if (arrives <= sent) return now >= arrives ? 1 : 0;
  return clamp((now - sent) / (arrives - sent), 0, 1);
}

/** The fraction of a segment at which it is nearest to a point. */
function project({ a, b }: Segment, point: Point): number {
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const square = dx * dx + dy * dy;
  return square === 0 ? 0 : clamp(((point.x - a.x) * dx + (point.y - a.y) * dy) / square, 0, 1);
}

/** The fraction of a lane at which it is nearest to a point. The curve is approximated by chords. */
export function projectOnLane(lane: Lane, point: Point): number {
  const chords = 16;
  let nearest = Infinity;
  let found = 0;
  for (let i = 0; i < chords; i++) {
    const chord = { a: alongLane(lane, i / chords), b: alongLane(lane, (i + 1) / chords) };
    const share = project(chord, point);
    const on = between(chord.a, chord.b, share);
    const distance = Math.hypot(on.x - point.x, on.y - point.y);
    if (distance < nearest) {
      nearest = distance;
      found = (i + share) / chords;
    }
  }
  return found;
}

export function distanceToLane(lane: Lane, point: Point): number {
  const nearest = alongLane(lane, projectOnLane(lane, point));
  return Math.hypot(point.x - nearest.x, point.y - nearest.y);
}
