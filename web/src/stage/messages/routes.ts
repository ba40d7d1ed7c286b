/**
 * Where a message is on the stage. That follows from its record and the time, and never from how it is drawn. So it
 * has one path: whole or as a sign, moving or held.
 */

import { FLIGHT, KIND } from '../../engine/protocol/protocol';
import { grown } from '../draw/shapes';
import { clamp, laneAt, laneBetween, type Layout, type Point, type Size } from '../layout/geometry';
import { pointBox, touches } from '../layout/label-layout';
import { alongLane, fractionGone, slotOf } from '../layout/lane-position';
import { isBlocked, sidesOf, wallsOf } from '../layout/partition';
import type { StageMoment } from './picture';
import { boxAround, CIRCLE_SHARE, clientBoxes } from '../scene/free-places';
import { pathThroughSlots, slotIn, type Path } from '../scene/path';
import { crownBox, sizesOf, trayBox } from '../layout/trays';
import { SIGN_SIZE } from './signs';
import { crosses } from '../layout/stroke';

export interface Position {
  path: Path;
  /** How much of its path lies behind it. */
  share: number;
}

/** A message waits at the `first` free place of its path, and stops at the `last`. */
interface Route {
  path: Path;
  first: number;
  last: number;
}

/** What a kind of message needs room for. Most confirmations are signs, so they may come close to the leader. */
const ROOMS = ['sign', 'word', 'confirmation'] as const;
type Room = (typeof ROOMS)[number];

/** A reply with its word, in font sizes. */
const WORD = { width: 6.4, height: 2 };

/** Paths are searched in steps of this share. A message waits for no more than `LONGEST_WAIT` of its time. */
const STEP = 0.02;
const LONGEST_WAIT = 0.42;

/** The core ends a message that is sent on a cut link after this share of its time. */
const HALFWAY = 0.5;

/** Thousands of messages share a few routes. */
const routesByLayout = new WeakMap<Layout, Map<number, Route>>();
const wallsByPath = new WeakMap<Path, { cuts: ArrayLike<number>; share: number }>();

/** A kept message stays near enough to its receiver to show its direction, and leaves room for what that one sends. */
const KEPT_SHARE = 0.6;

/** Of the message whose record begins at `at`. A dropped message has its own `records` and time. */
export function positionOf(
  moment: StageMoment,
  at: number,
  records = moment.picture.flights,
  now = moment.picture.now,
): Position {
  const { layout, scene, picture } = moment;
  const { cuts, lastCut } = picture;
  const from = slotOf(records[at + FLIGHT.FROM]!, layout.replicas.length);
  const to = slotOf(records[at + FLIGHT.TO]!, layout.replicas.length);
  const sent = records[at + FLIGHT.SENT]!;
  const due = records[at + FLIGHT.DUE]!;
  const arrives = records[at + FLIGHT.ARRIVES]!;

  if (records[at + FLIGHT.ID] === picture.kept) {
    return { path: routeOn(layout, from, to, 'word').path, share: KEPT_SHARE };
  }

  // A message that was sent on a cut link ends at the wall, even if the link has healed since.
  const cutsThen = isCut(cuts, from, to) || !lastCut || sent > lastCut.at ? cuts : lastCut.before;
  if (cutsThen && due < arrives && isCut(cutsThen, from, to)) {
    const { path, first } = routeOn(layout, from, to, 'sign');
    const wall = wallOn(path, cutsThen, layout);
    const start = Math.min(first, wall);
    return { path, share: start + (wall - start) * fractionGone(sent, due, now) };
  }

  const kind = records[at + FLIGHT.KIND]!;
  let route = routeOn(layout, from, to, roomOf(kind, records[at + FLIGHT.NOTE]!));
  if (kind === KIND.APPEND) {
    const source = slotIn(from, records[at + FLIGHT.INDEX]!, scene, layout);
    const target = slotIn(to, records[at + FLIGHT.INDEX]!, scene, layout);
    if (source || target) {
      const path = pathThroughSlots({ from, to, fansOut: true }, layout, source, target);
      route = { path, first: source ? 0 : route.first, last: target ? 1 : route.last };
    }
  }

  let gone = fractionGone(sent, arrives, now);
  if (cuts && isCut(cuts, from, to)) {
    // The link was cut under it. It goes on to the wall, or stays where it was if it had passed that place.
    const goneAtCut = lastCut ? fractionGone(sent, arrives, lastCut.at) : 0;
    gone = Math.min(gone, Math.max(goneAtCut, wallOn(route.path, cuts, layout)));
  }
  return { path: route.path, share: clamp(gone, route.first, route.last) };
}

export const pointOf = ({ path, share }: Position): Point => path.placeAt(share);

const isCut = (cuts: ArrayLike<number> | undefined, from: number, to: number): boolean =>
  cuts !== undefined && from < cuts.length && to < cuts.length && isBlocked(cuts, from, to);

function roomOf(kind: number, note: number): Room {
  if (kind === KIND.HEARTBEAT || kind === KIND.APPEND) return 'sign';
  return kind === KIND.APPEND_ANSWER && note ? 'confirmation' : 'word';
}

function routeOn(layout: Layout, from: number, to: number, room: Room): Route {
  let routes = routesByLayout.get(layout);
  if (!routes) routesByLayout.set(layout, (routes = new Map<number, Route>()));

  const key = laneAt(layout, from, to) * ROOMS.length + ROOMS.indexOf(room);
  let route = routes.get(key);
  if (!route) routes.set(key, (route = findRoute(layout, from, to, room)));
  return route;
}

function findRoute(layout: Layout, from: number, to: number, room: Room): Route {
  const { replicas, trays } = layout;
  const { font, leaderRadius } = sizesOf(layout);
  const word = { width: WORD.width * font, height: WORD.height * font };
  const mark = { width: word.height, height: word.height };
  const sizes = room === 'sign' ? [SIGN_SIZE] : [word, mark, SIGN_SIZE];
  const path = linkPath(layout, from, to, sizes);

  // Every replica counts as a leader, so that an election moves no message.
  const boxes = [
    ...clientBoxes(layout),
    ...replicas.flatMap((spot) => (trays ? trayBox(spot, trays, true) : [])),
  ];
  const circles = replicas.map((spot) => grown(pointBox(spot), CIRCLE_SHARE * leaderRadius));
  const crowns = replicas.map((spot) => crownBox(spot, sizesOf(layout), leaderRadius));
  const taken = [...boxes, ...circles, ...(trays?.view === 'table' ? [] : crowns)];

  /** How far from one end the largest size that fits anywhere is free. */
  const waitFrom = (end: 0 | 1, wanted: Size[]): number => {
    for (const size of wanted) {
      for (let wait = 0; wait <= LONGEST_WAIT; wait += STEP) {
        const box = boxAround(path.placeAt(Math.abs(end - wait)), size);
        if (!taken.some((other) => touches(box, other))) return wait;
      }
    }
    return 0;
  };
  const sizesAtEnd = room === 'confirmation' ? [mark, SIGN_SIZE] : sizes;
  return { path, first: waitFrom(0, sizes), last: 1 - waitFrom(1, sizesAtEnd) };
}

/** Between a table's circles and a message beside them. */
const ROW_GAP = 4;

/** A table's links run close along its circles. A message keeps to the left of them, and so starts level with its row. */
function linkPath(layout: Layout, from: number, to: number, sizes: Size[]): Path {
  const lane = laneBetween(layout, from, to);
  let rightmost = Infinity;
  if (layout.trays?.view === 'table') {
    const edge = layout.replicas[0]!.x - layout.trays.leaderRadius - ROW_GAP;
    rightmost = edge - (sizes.find(({ width }) => width < edge) ?? SIGN_SIZE).width / 2;
  }

  const linkAt = (share: number): Point => alongLane(lane, share);
  const placeAt = (share: number): Point => {
    const { x, y } = linkAt(share);
    return { x: Math.min(x, rightmost), y };
  };
  return { placeAt, heightAt: () => 1, pointAt: linkAt, linkAt, target: undefined };
}

/** The last share of a path before a partition's wall. A link that is cut alone has its mark halfway. */
function wallOn(path: Path, cuts: ArrayLike<number>, layout: Layout): number {
  const known = wallsByPath.get(path);
  if (known && layout.replicas.every((_, row) => known.cuts[row] === cuts[row])) return known.share;

  const hasWalls = layout.regions.length === 0 && cuts.length === layout.replicas.length;
  const share = firstCrossing(path, hasWalls ? wallsOf(layout, sidesOf(cuts)) : []) ?? HALFWAY;
  wallsByPath.set(path, { cuts, share });
  return share;
}

function firstCrossing({ placeAt }: Path, walls: Point[][]): number | undefined {
  for (let share = 0; share < 1; share += STEP) {
    const step = { a: placeAt(share), b: placeAt(share + STEP) };
    if (walls.some((wall) => crosses(wall, step))) return share;
  }
  return undefined;
}
