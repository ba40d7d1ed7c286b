/**
 * Where everything on the stage is: pure functions from counts, sizes and times to points.
 *
 * The unit is the CSS pixel of the stage's own box. Both ends of a message are *slots*: replica i is slot i,
 * client k is slot `replicas + k`.
 */

import type { Box, Point, Size } from './box';
import { trayBox, type Trays, type TraySide } from './trays';

export type { Box, Point, Size };

export interface StageSize extends Size {
  /** Whether the toolbar lies over the stage's upper corners. By default it does, unless the stage is narrow. */
  hasToolbar?: boolean | undefined;
}

/** A region's box, and the slots of its members. */
export interface RegionSpot extends Box {
  name: string;
  slots: number[];
}

/** A replica's circle, and the usual place of its role. */
export interface ReplicaSpot extends Point {
  label: Point & { anchor: 'start' | 'middle' | 'end' };
  /** Where its log is, if the layout has trays. */
  side?: TraySide;
}

/** A client's box around its centre. */
export interface ClientSpot extends Point {
  halfWidth: number;
  halfHeight: number;
}

export interface Layout extends StageSize {
  /** The radius of every replica's circle. */
  radius: number;
  /** The radius of the election timer's arc around it. */
  timerRadius: number;
  replicas: ReplicaSpot[];
  /** The replicas clockwise from the top. A partition may change it, so that each side sits together. */
  order: number[];
  clients: ClientSpot[];
  /** Left out if there are no logs, or no room for them. */
  trays?: Trays | undefined;
  /** There is no room for trays, so each circle has a chip with its last index. */
  hasChips?: boolean;
  /** Empty for a ring. */
  regions: RegionSpot[];
  /** Whether the ring leaves room for long labels at its sides. */
  roomy: boolean;
  /**
   * For each directed pair of slots, x and y of the start at the sender, the curve's control
   * point, and the end at the receiver.
   */
  lanes: Float64Array;
}

/**
 * The free space at the top and bottom of the stage. The toolbar may lie over its upper corners.
 */
interface Overlay {
  top: number;
  bottom: number;
}

/** The outline of a crown whose base is centred on (0, 0). */
export const CROWN = 'M-12 0 L-14 -11.5 L-6 -5.5 L0 -14 L6 -5.5 L14 -11.5 L12 0 Z';

const NARROW = 560;
const SHORT = 340;
const TALL = 440;
const BIGGEST_CIRCLE = 38;
/** The size of each upper corner that the toolbar takes (`.toolbar` in menu.css). */
const TOOLS_HEIGHT = 56;
const toolsWidth = (width: number): number => (width < NARROW ? 112 : width < 800 ? 206 : 310);
/** The buttons for requests and the network need more than a narrow stage's corner. */
const REQUEST_TOOLS_WIDTH = 240;
/** Between the edge of a circle and the arc of its timer. */
const TIMER_GAP = 6;
/** Between that arc and the start of lines and messages. */
const LANE_GAP = 5;

/**
 * How much CSS `zoom` enlarges an element, as in presentation mode. Divide pointer positions by this. The ratio of
 * the element's two sizes gives the factor in every browser with standard `zoom`, even without `currentCSSZoom`. It
 * is rounded, since one of the sizes is.
 */
export const zoomOf = (element: HTMLElement): number =>
  Math.round((100 * element.getBoundingClientRect().width) / element.offsetWidth) / 100 || 1;

/** Five replicas keep this radius, even if that leaves no room for some labels. */
export const wantedRadius = ({ width, height }: Size): number => (width > 400 || height > 380 ? 28.5 : 21);

const isUnderToolbar = ({ width, hasToolbar = width >= NARROW }: StageSize): boolean => hasToolbar;

export function overlayOf(stage: StageSize): Overlay {
  const { width, height } = stage;
  if (width < NARROW) return { top: 6, bottom: 6 };

  return {
    top: isUnderToolbar(stage) ? TOOLS_HEIGHT : 6,
    bottom: height > TALL ? 32 : height > SHORT ? 24 : 6,
  };
}

/** Where the page's toolbar lies over the stage. */
export function controlBoxes(stage: StageSize): Box[] {
  const { width } = stage;
  const corner = { y: 0, width: toolsWidth(width), height: TOOLS_HEIGHT - 10 };
  const boxes: Box[] = [];

  if (isUnderToolbar(stage)) {
    boxes.push({ ...corner, x: width - corner.width });
    if (width >= NARROW) boxes.push({ ...corner, x: 0, width: Math.max(corner.width, REQUEST_TOOLS_WIDTH) });
  }
  return boxes;
}

export const timerAround = (radius: number): number =>
  radius + Math.max(Math.min(3.5, radius * 0.25), TIMER_GAP * (radius / BIGGEST_CIRCLE) ** 0.5);

/**
 * Each direction of a link has its own lane, on the right-hand side, so that requests and answers pass each other.
 * Lanes within a ring are straight, unless `controlOf` curves them. All others bend around replicas in their way.
 */
export function lanesOf(
  layout: Layout,
  controlOf?: (a: number, b: number) => Point | undefined,
): Float64Array {
  const n = layout.replicas.length;
  const slots = n + layout.clients.length;
  const lanes = new Float64Array(slots * slots * LANE);
  for (let a = 0; a < slots; a++) {
    for (let b = a + 1; b < slots; b++) {
      const mayBend = a < n && (b >= n || layout.regions.length > 0);
      const control = controlOf?.(a, b) ?? (mayBend ? bendBetween(layout, a, b) : undefined);
      lanes.set(laneFrom(layout, a, b, control), (a * slots + b) * LANE);
      lanes.set(laneFrom(layout, b, a, control), (b * slots + a) * LANE);
    }
  }
  return lanes;
}

/** Numbers per lane in `Layout.lanes`. */
const LANE = 6;

/** Without a control point in its `middle`, a lane is straight. */
function laneFrom(layout: Layout, from: number, to: number, middle?: Point): number[] {
  const a = spotOf(layout, from);
  const b = spotOf(layout, to);
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const ux = (b.x - a.x) / length;
  const uy = (b.y - a.y) / length;
  const start = rim(layout, from, a, middle ?? b, length);
  const end = rim(layout, to, b, middle ?? a, length);
  const aside = laneOffset(layout);
  const x = -uy * aside;
  const y = ux * aside;
  const control = middle ?? between(start, end, 0.5);
  return [start.x + x, start.y + y, control.x + x, control.y + y, end.x + x, end.y + y];
}

/** Where a lane from a slot towards a point begins. */
function rim(layout: Layout, slot: number, centre: Point, towards: Point, length: number): Point {
  const away = Math.hypot(towards.x - centre.x, towards.y - centre.y) || 1;
  const ux = (towards.x - centre.x) / away;
  const uy = (towards.y - centre.y) / away;
  const distance = Math.min(edge(layout, slot, ux, uy), length / 2);
  return { x: centre.x + ux * distance, y: centre.y + uy * distance };
}

/** The control point of the smallest bend that stays on the stage and avoids trays and other replicas, as far as possible. */
function bendBetween(layout: Layout, from: number, to: number): Point | undefined {
  const a = spotOf(layout, from);
  const b = spotOf(layout, to);
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const clear = layout.timerRadius + 7;
  const trays = layout.replicas.flatMap((spot) => (layout.trays ? trayBox(spot, layout.trays, true) : []));
  // A lone replica's links must pass its log, and could swing into the row of clients.
  const obstacles = layout.replicas.length === 1 ? layout.clients : layout.replicas;
  let best: Point | undefined;
  let min = Infinity;
  for (let step = 0; step <= 12; step++) {
    const bend = Math.ceil(step / 2) * (step % 2 === 0 ? 1 : -1) * Math.min(length * 0.11, 60);
    const control = {
      x: (a.x + b.x) / 2 - ((b.y - a.y) / length) * bend,
      y: (a.y + b.y) / 2 + ((b.x - a.x) / length) * bend,
    };
    let cost = Math.abs(bend) / 1000;
    if (cost >= min) break;
    if (bend !== 0 && leavesStage(layout, laneFrom(layout, from, to, control))) continue;

    for (let share = 0.06; share < 1; share += 0.08) {
      const x = curve(a.x, control.x, b.x, share);
      const y = curve(a.y, control.y, b.y, share);
      for (const tray of trays) {
        if (x > tray.x && x < tray.x + tray.width && y > tray.y - 24 && y < tray.y + tray.height + 12)
          cost += 5;
      }
      for (const spot of obstacles) {
        if (spot === a || spot === b) continue;
        cost += Math.max(0, clear - Math.sqrt((spot.x - x) ** 2 + (spot.y - y) ** 2));
      }
    }
    if (cost < min) {
      min = cost;
      best = bend === 0 ? undefined : control;
    }
  }
  return best;
}

/** Room at the stage's edge for the opposite lane and the messages on it. */
const LANE_MARGIN = 16;

function leavesStage({ width, height }: Size, lane: number[]): boolean {
  for (let share = 0; share <= 1; share += 0.125) {
    const x = curve(lane[0]!, lane[2]!, lane[4]!, share);
    const y = curve(lane[1]!, lane[3]!, lane[5]!, share);
    if (Math.min(x, y, width - x, height - y) < LANE_MARGIN) return true;
  }
  return false;
}

/** One coordinate of a quadratic Bézier curve. With the control point in the middle, it is a straight line. */
export const curve = (a: number, control: number, b: number, share: number): number =>
  (1 - share) * ((1 - share) * a + 2 * share * control) + share * share * b;

const laneOffset = (layout: Layout): number => clamp(layout.radius * 0.16, 3, 6);

function spotOf(layout: Layout, slot: number): Point {
  const n = layout.replicas.length;
  const spot = slot < n ? layout.replicas[slot] : layout.clients[slot - n];
  return spot ?? { x: layout.width / 2, y: layout.height / 2 };
}

/** How far from a slot's centre its lanes begin, in the given direction. */
function edge(layout: Layout, slot: number, ux: number, uy: number): number {
  const client = layout.clients[slot - layout.replicas.length];
  if (!client) return layout.timerRadius + LANE_GAP;
  const byWidth = client.halfWidth / Math.max(1e-9, Math.abs(ux));
  const byHeight = client.halfHeight / Math.max(1e-9, Math.abs(uy));
  return Math.min(byWidth, byHeight) + LANE_GAP;
}

/** The index in `layout.lanes` at which the lane from one slot to another begins. */
export const laneAt = (layout: Layout, from: number, to: number): number =>
  (from * (layout.replicas.length + layout.clients.length) + to) * LANE;

export interface Segment {
  a: Point;
  b: Point;
}

export interface Lane extends Segment {
  control: Point;
}

export function laneBetween(layout: Layout, from: number, to: number): Lane {
  const at = laneAt(layout, from, to);
  const [ax = 0, ay = 0, cx = 0, cy = 0, bx = 0, by = 0] = layout.lanes.subarray(at, at + LANE);
  return { a: { x: ax, y: ay }, control: { x: cx, y: cy }, b: { x: bx, y: by } };
}

/** The middle of a link, between its two lanes, from edge to edge. */
export function linkCurve(layout: Layout, from: number, to: number): Lane {
  const there = laneBetween(layout, from, to);
  const back = laneBetween(layout, to, from);
  return {
    a: between(there.a, back.b, 0.5),
    control: between(there.control, back.control, 0.5),
    b: between(there.b, back.a, 0.5),
  };
}

export const between = (a: Point, b: Point, share: number): Point => ({
  x: a.x + (b.x - a.x) * share,
  y: a.y + (b.y - a.y) * share,
});

export const clamp = (value: number, low: number, high: number): number =>
  Math.max(low, Math.min(high, value));
