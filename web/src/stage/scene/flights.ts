/**
 * Messages on their way. Tiles leave their slot in the sender's log, follow the link, and drop into the receiver's
 * slot. Positions depend only on a flight's progress, so going back in time shows the same picture.
 */

import { crossMark, faded, grouped, grown, type Box, type Shape } from '../draw/shapes';
import { textWidth } from '../draw/text';
import { clamp, laneBetween, type Layout, type Point } from '../geometry';
import { centerOf, touches } from '../label-layout';
import { alongLane } from '../lane-position';
import { bodyOf, type Body } from './cargo';
import { WORDS, type Flight, type Scene, type Words } from './scene';
import { centered, cornerOf } from './tile';
import { sizesOf, tileBox } from './trays';

/** Between these shares of their time, tiles are on the link. */
const ON_LINK = { from: 0.3, to: 0.58 };

/** Between these shares of their time, tiles in a table move to the receiver's row. */
const TO_ROW = { early: { from: 0.05, to: 0.38 }, late: { from: ON_LINK.to, to: 0.78 } };

function eased(value: number, from: number, to: number): number {
  const share = clamp((value - from) / (to - from), 0, 1);
  return share * share * (3 - 2 * share);
}

/** The slot of a flight's first tile in a replica's tray, if that is in view. */
function slotIn(row: number, { cargo }: Flight, scene: Scene, { trays, replicas }: Layout): Box | undefined {
  const replica = scene.replicas[row];
  if (cargo.kind !== 'entries' || cargo.first === undefined) return undefined;
  if (!trays || !replica?.log || replica.role === 'down') return undefined;
  // That tray shows an earlier entry instead of these slots.
  if (replica.log.lastTile && trays.head > 0) return undefined;

  const column = trays.hasStubs ? 0 : cargo.first - scene.first;
  if (column < 0 || column >= trays.columns) return undefined;
  return tileBox(replicas[row]!, trays, column, replica.role === 'leader');
}

export interface PlacedFlight extends Point {
  body: Body;
  scale: number;
  /** 1 on the link, and 0 in a slot. */
  height: number;
  /** The slot that it heads for. */
  target: Box | undefined;
  /** What it covers on the stage. */
  box: Box;
  /** Its way from the sender's circle on. */
  pointAt: (share: number) => Point;
  /** The same way, but ending at the receiver's circle. */
  linkAt: (share: number) => Point;
}

export function placeFlight(
  flight: Flight,
  scene: Scene,
  layout: Layout,
  words: Words = WORDS,
): PlacedFlight {
  const { from, to, progress } = flight;
  const sizes = sizesOf(layout);
  const body = bodyOf(flight, scene.replicas[from]?.name ?? '', sizes, words);
  const lane = laneBetween(layout, from, to);
  const source = slotIn(from, flight, scene, layout);
  const target = flight.isBlocked ? undefined : slotIn(to, flight, scene, layout);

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
  const landing = (share: number) => (target ? eased(share, ON_LINK.to, 1) : 0);
  const pointAt = (share: number) => toward(linkAt(share), target, linkAt(1), landing(share));

  const leaving = source ? 1 - eased(progress, 0, ON_LINK.from) : 0;
  const height = 1 - Math.max(leaving, landing(progress));
  const scale = flight.cargo.kind === 'entries' && !scene.reducedMotion ? 1 + 0.1 * height : 1;
  const point = toward(pointAt(progress), source, lane.a, leaving);

  // On the link, a row of tiles is centered.
  const { box } = body;
  const wanted = point.x - centerOf(box).x * height;
  const x = clamp(wanted, 2 - box.x * scale, layout.width - 2 - (box.x + box.width) * scale);
  const y = clamp(point.y, 2 - box.y * scale, layout.height - 2 + box.y * scale);
  const covered = {
    x: x + box.x * scale,
    y: y + box.y * scale,
    width: box.width * scale,
    height: box.height * scale,
  };
  return { x, y, body, scale, height, target, box: covered, pointAt, linkAt };
}

export const pathThrough = (points: Point[]): string =>
  `M${points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`;

const STEPS = 16;

const sampled = (pointAt: (share: number) => Point, from: number, to: number): Point[] =>
  Array.from({ length: STEPS + 1 }, (_, step) => pointAt(from + ((to - from) * step) / STEPS));

/** The wake widens from the sender to the message, so a still picture has a direction. */
function wakePath(points: Point[], width: number): string {
  const edge = (side: number) =>
    points.map(({ x, y }, step) => {
      const [a, b] = [points[Math.max(0, step - 1)]!, points[Math.min(STEPS, step + 1)]!];
      const half = 0.6 + (width / 2) * (step / STEPS) ** 1.7;
      const factor = (side * half) / (Math.hypot(b.x - a.x, b.y - a.y) || 1);
      return { x: x + (a.y - b.y) * factor, y: y + (b.x - a.x) * factor };
    });
  return `${pathThrough([...edge(1), ...edge(-1).reverse()])}Z`;
}

/** A dotted arrow to the receiver. It starts there, so that its dots stand still. */
function aheadShapes({ progress }: Flight, { body: { ink }, linkAt }: PlacedFlight): Shape[] {
  const points = sampled(linkAt, 1, progress);
  const [before, tip] = [linkAt(0.99), linkAt(1)];
  const turn = (Math.atan2(tip.y - before.y, tip.x - before.x) * 180) / Math.PI;
  return [
    { kind: 'path', d: pathThrough(points), stroke: ink, line: 2, dash: [0.1, 7] },
    { ...grouped([{ kind: 'path', d: 'M-7-5 0 0-7 5', stroke: ink, line: 2 }], points[0]), turn },
  ];
}

function trailShapes(flight: Flight, placed: PlacedFlight, scene: Scene, layout: Layout): Shape[] {
  const { progress, cargo } = flight;
  const { body, height, target, pointAt } = placed;
  if (flight.bounce !== undefined) return [];
  if (!body.wake) {
    const d = wakePath(sampled(pointAt, Math.max(0, progress - 0.12), progress), 4);
    return [{ kind: 'path', d, fill: body.ink, opacity: 0.2 }];
  }

  const { fill, width, opacity } = body.wake;
  // In a table, the wake of a landing tile passes over the receiver's name, so it fades sooner.
  const landingStrength = layout.trays?.view === 'table' ? height ** 3 : Math.sqrt(height);
  const strength = progress < ON_LINK.from ? height ** 6 : landingStrength;
  const tail = target ? 0.7 * eased(progress, ON_LINK.to, 1) : 0;
  const d = wakePath(sampled(pointAt, tail, progress), width * Math.min(1, 3 * progress));
  const shapes: Shape[] = [{ kind: 'path', d, fill, opacity: opacity * strength }];
  if (flight.loss !== undefined) return faded(shapes, 1 - flight.loss);

  // Tiles that are just leaving lie on top of each other, so only their arrows tell who will get one.
  const arrowOpacity = progress < ON_LINK.from ? 0.85 : 0.85 * height ** 6;
  if (progress < 0.9) shapes.push(...faded(aheadShapes(flight, placed), arrowOpacity));

  // The outline says where the entry belongs, and not whether the receiver will accept it.
  const column = cargo.kind === 'entries' ? (cargo.first ?? 0) - scene.first : 0;
  if (target && !layout.trays?.hasStubs && !scene.replicas[flight.to]?.log?.tiles[column]) {
    shapes.push({ kind: 'rect', ...grown(target, -1), radius: cornerOf(target), stroke: fill, line: 2 });
  }
  return shapes;
}

function messageShapes(
  flight: Flight,
  placed: PlacedFlight,
  messages: Box[],
  scene: Scene,
  layout: Layout,
): Shape[] {
  const { bounce = 0, loss, title } = flight;
  const { x, y, body, scale, height, box } = placed;
  const moves = flight.cargo.kind === 'entries' && !scene.reducedMotion;
  const tilt = (flight.to % 2 === 0 ? 5 : -4) * (body.box.height / body.box.width);
  const jump = moves ? 1 - (1 - bounce) ** 3 : 0;

  const place = { x: x - 14 * jump, y: y - box.height * jump };
  const opacity = (1 - bounce ** 3) * (1 - (loss ?? 0));
  const shapes: Shape[] = [
    { ...grouped(body.shapes, place), scale, turn: moves ? tilt * height - 7 * jump : 0, opacity },
  ];

  // Messages that leave together overlap at first, so the title waits until they have spread.
  const titleOpacity = flight.isPointedAt ? 1 : eased(flight.progress, 0.28, 0.42) * (2 * height - 1);
  if (loss !== undefined) {
    const cross = { kind: 'path', d: crossMark(x, y, body.wake ? 9 : 5.5), opacity: 1 - loss ** 3 } as const;
    shapes.push({ ...cross, stroke: 'bg', line: 6.5 }, { ...cross, stroke: 'bad', line: 3 });
  } else if (title && titleOpacity > 0) {
    const size = sizesOf(layout).font;
    const width = textWidth(title, { size, bold: true }) + 8;
    const middle = clamp(centerOf(box).x, width / 2, layout.width - width / 2);

    // Other messages follow close behind, so the title goes ahead of one that flies downward.
    const { a, b } = laneBetween(layout, flight.from, flight.to);
    const isAhead =
      b.y - a.y > Math.abs(b.x - a.x) &&
      layout.trays?.view !== 'table' &&
      box.y + box.height + 2 * size < layout.height;
    const top = box.y > 2 * size && !isAhead ? box.y - size - 9 : box.y + box.height + 5;
    const ground: Shape & Box = {
      kind: 'rect',
      x: middle - width / 2,
      y: top,
      width,
      height: size + 4,
      radius: 6,
      fill: 'bg',
      opacity: 0.85,
    };
    const coversAnother = messages.some((other) => other !== box && touches(ground, other));
    if (coversAnother && layout.trays?.view === 'table' && !flight.isPointedAt) return shapes;

    shapes.push({
      ...grouped([ground, centered(title, middle, top + size / 2 + 1, size, body.ink, true)]),
      opacity: titleOpacity,
    });
  }
  return shapes;
}

/** All wakes lie under all messages, and the message with a title is on top. */
export function flightShapes(scene: Scene, layout: Layout, words: Words = WORDS): Shape[] {
  const all = scene.flights.map((flight) => ({ flight, placed: placeFlight(flight, scene, layout, words) }));
  const rank = ({ flight, placed }: (typeof all)[number]) =>
    flight.title ? 2 : placed.body.wake && !flight.isBrief ? 1 : 0;
  all.sort((a, b) => rank(a) - rank(b));
  const messages = all.filter(({ placed }) => placed.body.wake).map(({ placed }) => placed.box);

  return [
    ...all.flatMap(({ flight, placed }) => trailShapes(flight, placed, scene, layout)),
    ...all.flatMap(({ flight, placed }) => messageShapes(flight, placed, messages, scene, layout)),
  ];
}
