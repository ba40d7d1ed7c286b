/** A message that the user is dragging. */

import { FLIGHT, type Frame } from '../../engine/protocol/protocol';
import { laneBetween, type Layout, type Point } from '../layout/geometry';
import { projectOnLane, slotOf } from '../layout/lane-position';

export interface Held {
  id: number;
  /** The fraction of its path at which it would be released. */
  place: number;
  /** How much later it would arrive, in µs. */
  by: number;
  /** It is over its receiver: releasing it delivers it at once. */
  home: boolean;
}

/** Where the pointer holds the message at offset `at` on its lane, and what releasing it there would do. */
export function heldAt(layout: Layout, frame: Frame, at: number, point: Point): Held {
  const { flights, now } = frame;
  const n = layout.replicas.length;
  const lane = laneBetween(
    layout,
    slotOf(flights[at + FLIGHT.FROM]!, n),
    slotOf(flights[at + FLIGHT.TO]!, n),
  );
  const place = projectOnLane(lane, point);
  const by = delayFor(place, flights[at + FLIGHT.SENT]!, flights[at + FLIGHT.ARRIVES]!, now);
  return { id: flights[at + FLIGHT.ID]!, place, by, home: place > 0.99 };
}

/** The delay in µs of a message released at fraction `place` of its path. It covers the rest at its old speed. */
export function delayFor(place: number, sent: number, arrives: number, now: number): number {
  return now + (1 - place) * (arrives - sent) - arrives;
}
