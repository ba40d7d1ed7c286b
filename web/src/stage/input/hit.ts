/** Finds what is under the pointer. Messages are on a canvas, so the document cannot tell. */

import { replicaName } from '../../engine/protocol/packed';
import { FLIGHT, KIND } from '../../engine/protocol/protocol';
import { arrange, boxOfMessage, type StagedMessage } from '../messages/arrangement';
import { pointBox, touches } from '../layout/label-layout';
import type { StageMoment } from '../messages/picture';
import { overlaps } from '../scene/covers';
import type { Scene } from '../scene/scene';
import { crownBox, sizesOf, tileBox } from '../layout/trays';
import { linkCurve, type Layout, type Point } from '../layout/geometry';
import { distanceToLane } from '../layout/lane-position';
import type { LinkTest } from '../network/network';
import { pathBetween } from '../layout/region-geometry';
import type { RegionEditorTarget } from '../../state/places/settings-sheet';
import type { Hover, Pick } from '../../state/run/selection';

/** How close a pointer must come, in pixels. A finger is less precise than a mouse. */
export const REACH = { mouse: 11, touch: 22, link: 7 };

/** The ID of the message under a point, or else of the nearest one within reach; null if there is none. */
export function messageAt(moment: StageMoment, point: Point, reach: number): number | null {
  const { messages, covers } = arrange(moment);
  const isCovered = covers.some((cover) => overlaps(cover, pointBox(point)));
  const isOnTop = ({ isMarked, whole }: StagedMessage) =>
    isMarked || (whole && moment.picture.pose === 'resting');
  const visible = isCovered ? messages.filter(isOnTop) : messages;

  const distanceTo = (message: StagedMessage) =>
    Math.hypot(message.point.x - point.x, message.point.y - point.y);
  const under = visible.filter((message) => touches(boxOfMessage(message), pointBox(point)));
  const near = under.length > 0 ? under : visible.filter((message) => distanceTo(message) <= reach);
  return near.sort((a, b) => distanceTo(a) - distanceTo(b))[0]?.id ?? null;
}

/** The leader whose crown is under a point; −1 if there is none. */
export function crownAt(layout: Layout, scene: Scene, point: Point): number {
  return layout.replicas.findIndex((spot, row) => {
    const role = scene.replicas[row]?.role;
    if (role !== 'leader' && role !== 'deposed') return false;

    const sizes = sizesOf(layout);
    return touches(
      crownBox(spot, sizes, role === 'leader' ? sizes.leaderRadius : sizes.radius),
      pointBox(point),
    );
  });
}

/** The entry whose tile or stub is under a point. */
export function entryAt({ trays, replicas }: Layout, scene: Scene, point: Point): Pick {
  for (const [row, spot] of replicas.entries()) {
    const { log, role } = scene.replicas[row] ?? {};
    if (!trays || !log?.last) continue;

    for (let column = 0; column < trays.columns; column++) {
      const showsLast = trays.hasStubs === true || (column === 0 && trays.head > 0 && Boolean(log.lastTile));
      const index = showsLast ? log.last.index : scene.first + column;
      const isOnTile = touches(tileBox(spot, trays, column, role === 'leader'), pointBox(point));
      if (isOnTile && index <= log.last.index) return { kind: 'entry', replica: replicaName(row), index };
    }
  }
  return null;
}

/** The replica whose circle, including its timer, contains the point; −1 if there is none. */
export function replicaAt(layout: Layout, point: Point): number {
  return layout.replicas.findIndex(
    (spot) => Math.hypot(spot.x - point.x, spot.y - point.y) <= layout.timerRadius,
  );
}

/** The nearest link between two replicas within reach, lower number first; null if there is none. */
export function linkAt(
  layout: Layout,
  point: Point,
  reach = REACH.link,
  isDrawn: LinkTest = () => true,
): [number, number] | null {
  let best = reach;
  let found: [number, number] | null = null;
  for (let a = 0; a < layout.replicas.length; a++) {
    for (let b = a + 1; b < layout.replicas.length; b++) {
      const distance = distanceToLane(linkCurve(layout, a, b), point);
      if (distance <= best && isDrawn(a, b)) {
        best = distance;
        found = [a, b];
      }
    }
  }
  return found;
}

/** The region that contains the point, or else a link between two regions within reach. */
export function regionPartAt(layout: Layout, point: Point): RegionEditorTarget | undefined {
  const { regions } = layout;
  const region = regions.find(
    ({ x, y, width, height }) =>
      point.x >= x && point.x <= x + width && point.y >= y && point.y <= y + height,
  );
  if (region) return { region: region.name };

  for (const [nth, one] of regions.entries()) {
    for (const other of regions.slice(nth + 1)) {
      const link = [one.name, other.name] as const;
      const path = pathBetween(layout, link);
      if (path && distanceToLane(path, point) <= REACH.mouse) return { link };
    }
  }
  return undefined;
}

/**
 * The message whose record begins at `at`, with the entries that it carries, in the logs
 * of its sender and its receiver.
 */
export function pointedMessage(flights: Float64Array, at: number): Hover {
  const of = (field: number): number => flights[at + field]!;
  const message = { kind: 'message', id: of(FLIGHT.ID) } as const;
  if (of(FLIGHT.KIND) !== KIND.APPEND) return message;
  const [first, count] = [of(FLIGHT.INDEX), of(FLIGHT.NOTE)];
  const logs = [of(FLIGHT.FROM), of(FLIGHT.TO)].map(replicaName);
  return { ...message, entries: { logs, first, last: first + count - 1 } };
}
