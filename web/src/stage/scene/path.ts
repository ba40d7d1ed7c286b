/** The way of a message. Tiles leave their slot in the sender's log, follow the link, and drop into the receiver's slot. */

import { clamp, laneBetween, type Box, type Layout, type Point } from '../layout/geometry';
import { centerOf } from '../layout/label-layout';
import { alongLane } from '../layout/lane-position';
import type { Flight, Scene } from './scene';
import { tileBox } from '../layout/trays';

/** Between these shares of their time, tiles are on the link. */
export const ON_LINK = { from: 0.3, to: 0.58 };

/** Between these shares of their time, tiles in a table move to the receiver's row. */
export const TO_ROW = { early: { from: 0.05, to: 0.38 }, late: { from: ON_LINK.to, to: 0.78 } };

export interface Path {
  /** Where the message is after this share of its way. */
  placeAt: (share: number) => Point;
  /** 1 on the link, and 0 in a slot. */
  heightAt: (share: number) => number;
  /** Its way from the sender's circle on. */
  pointAt: (share: number) => Point;
  /** The same way, but ending at the receiver's circle. */
  linkAt: (share: number) => Point;
  /** The slot that it heads for. */
  target: Box | undefined;
}

export function eased(value: number, from: number, to: number): number {
  const share = clamp((value - from) / (to - from), 0, 1);
  return share * share * (3 - 2 * share);
}

/** The slot of an index in a replica's tray, if that is in view. */
export function slotIn(
  row: number,
  index: number,
  scene: Scene,
  { trays, replicas }: Layout,
): Box | undefined {
  const replica = scene.replicas[row];
  if (!trays || !replica?.log || replica.role === 'down') return undefined;
  // That tray shows an earlier entry instead of these slots.
  if (replica.log.lastTile && trays.head > 0) return undefined;

  const column = trays.hasStubs ? 0 : index - scene.first;
  if (column < 0 || column >= trays.columns) return undefined;
  return tileBox(replicas[row]!, trays, column, replica.role === 'leader');
}

export function pathOf(flight: Flight, scene: Scene, layout: Layout): Path {
  const { from, to, content, staysOnLink, isBlocked } = flight;
  if (content.kind !== 'entries' || content.first === undefined) return pathThroughSlots(flight, layout);

  const source = staysOnLink ? undefined : slotIn(from, content.first, scene, layout);
  const target = isBlocked ? undefined : slotIn(to, content.first, scene, layout);
  return pathThroughSlots(flight, layout, source, target);
}

export function pathThroughSlots(
  flight: Pick<Flight, 'from' | 'to' | 'fansOut' | 'staysOnLink'>,
  layout: Layout,
  source?: Box,
  target?: Box,
): Path {
  const lane = laneBetween(layout, flight.from, flight.to);
  const isTable = layout.trays?.view === 'table';
  const linkAt = (share: number): Point => {
    const { x, y } = alongLane(lane, share);
    if (!isTable || !target) return { x, y };

    const span = flight.fansOut ? TO_ROW.early : TO_ROW.late;
    return { x, y: y + (centerOf(target).y - y) * eased(share, span.from, span.to) };
  };

  /** Moves a point toward a slot, in an arc around the tiles in between. */
  const toward = (point: Point, slot: Box | undefined, end: Point, share: number): Point => {
    if (!slot) return point;
    const { x, y } = centerOf(slot);
    // In a table, a higher arc would run along another replica's log.
    const highest = (isTable ? 0.35 : 1.15) * slot.height;
    const lift = Math.min(highest, Math.abs(x - end.x) / 3) * Math.sin(Math.PI * share ** 1.5);
    const comesFromBelow = layout.trays?.view === 'ring' && end.y > y + slot.height / 2;
    return {
      x: point.x + (x - end.x) * share,
      y: point.y + (y - end.y) * share + (comesFromBelow ? 0.6 * lift : -lift),
    };
  };
  const landing = (share: number) => (target && !flight.staysOnLink ? eased(share, ON_LINK.to, 1) : 0);
  const pointAt = (share: number) => toward(linkAt(share), target, linkAt(1), landing(share));

  const leaving = (share: number) => (source ? 1 - eased(share, 0, ON_LINK.from) : 0);
  const placeAt = (share: number) => toward(pointAt(share), source, lane.a, leaving(share));
  const heightAt = (share: number) => 1 - Math.max(leaving(share), landing(share));
  return { placeAt, heightAt, pointAt, linkAt, target };
}
