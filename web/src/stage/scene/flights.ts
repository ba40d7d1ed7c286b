/** Messages on their way. Positions depend only on a flight's progress, so going back in time shows the same picture. */

import { crossMark, faded, grouped, grown, type Box, type Shape } from '../draw/shapes';
import { textWidth } from '../draw/text';
import { clamp, laneBetween, type Layout, type Point } from '../layout/geometry';
import { centerOf, pointBox } from '../layout/label-layout';
import { pathThrough } from '../layout/partition';
import { bodyOf, type Body } from './message-content';
import { eased, ON_LINK, pathOf, TO_ROW, type Path } from './path';
import { WORDS, type Flight, type Scene, type Words } from './scene';
import { centered, cornerOf } from './tile';
import { sizesOf } from '../layout/trays';

/** For the frame around tilted tiles. */
const FRAME_ROOM = 7;

/** On a narrower stage, rows of tiles to several followers would hide the cluster. */
export const NARROW = 560;

/** An AppendEntries that only asks for a consistency check. */
export const isProbe = ({ content }: Flight): boolean => content.kind === 'entries' && content.count === 0;

/** With its tiles as a counted stack. */
export function stackedFlight(flight: Flight): Flight {
  const { content } = flight;
  if (content.kind !== 'entries' || content.tiles.length < 2) return flight;

  const count = content.count ?? content.tiles.length;
  return { ...flight, content: { ...content, tiles: content.tiles.slice(0, 1), count } };
}

/** In its narrowest form. */
export function briefFlight(flight: Flight): Flight {
  const { content } = flight;
  if (content.kind === 'reply') return { ...flight, content: { ...content, word: '' } };
  if (content.kind !== 'entries') return { ...flight, isBrief: true };

  // Without entries, the stub is all that the message carries.
  return isProbe(flight) ? flight : { ...flight, content: { ...content, previous: undefined } };
}

/** Tiles in motion are a little larger, and tilted. */
const isLifted = ({ content, staysOnLink }: Flight, { reducedMotion }: Scene): boolean =>
  content.kind === 'entries' && !reducedMotion && !staysOnLink;

export interface PlacedFlight extends Point, Pick<Path, 'pointAt' | 'linkAt' | 'target'> {
  body: Body;
  scale: number;
  /** 1 on the link, and 0 in a slot. */
  height: number;
  /** What it covers on the stage. */
  box: Box;
}

export function placeFlight(
  flight: Flight,
  scene: Scene,
  layout: Layout,
  words: Words = WORDS,
  path = pathOf(flight, scene, layout),
): PlacedFlight {
  const { from, progress } = flight;
  const { target, pointAt, linkAt } = path;
  const sizes = sizesOf(layout);
  const form = layout.width < NARROW && flight.fansOut ? stackedFlight(flight) : flight;
  const body = bodyOf(form, scene.replicas[from]?.name ?? '', sizes, words);

  const height = path.heightAt(progress);
  const scale = isLifted(flight, scene) ? 1 + 0.1 * height : 1;
  const point = path.placeAt(progress);

  // On the link, a row of tiles is centered.
  const { box } = body;
  const wanted = point.x - centerOf(box).x * height;
  const margin = flight.fansOut ? 2 + FRAME_ROOM * height : 2;
  const x = clamp(wanted, margin - box.x * scale, layout.width - margin - (box.x + box.width) * scale);
  const y = clamp(point.y, 2 - box.y * scale, layout.height - 2 + box.y * scale);
  const covered = {
    x: x + box.x * scale,
    y: y + box.y * scale,
    width: box.width * scale,
    height: box.height * scale,
  };
  return { x, y, body, scale, height, target, box: covered, pointAt, linkAt };
}

const STEPS = 16;

type Stretch = [from: number, to: number];

const sampled = (pointAt: (share: number) => Point, from: number, to: number): Point[] =>
  Array.from({ length: STEPS + 1 }, (_, step) => pointAt(from + ((to - from) * step) / STEPS));

/** A trail that has obstacles is checked at this many points, so that none fits between two of them. */
const FINE_STEPS = 96;

/** The stretches of a way, as pairs of shares, that stay `margin` away from all obstacles. */
function freeStretches(
  pointAt: (share: number) => Point,
  [from, to]: Stretch,
  obstacles: Box[] | undefined,
  margin: number,
): Stretch[] {
  if (!obstacles) return [[from, to]];

  const stretches: Stretch[] = [];
  let open: Stretch | undefined;
  for (let step = 0; step <= FINE_STEPS; step++) {
    const share = from + ((to - from) * step) / FINE_STEPS;
    const point = pointBox(pointAt(share));

    if (obstacles.some((box) => gapBetween(box, point) < margin)) open = undefined;
    else if (open) open[1] = share;
    else stretches.push((open = [share, share]));
  }
  return stretches;
}

/** The wake widens from the sender to the message, so a still picture has a direction. */
function wakePath({ placed: { pointAt }, obstacles }: ShownFlight, whole: Stretch, width: number): string {
  const [tail, head] = whole;

  const parts = freeStretches(pointAt, whole, obstacles, width / 4).map(([from, to]) => {
    const points = sampled(pointAt, from, to);
    const edge = (side: number) =>
      points.map(({ x, y }, step) => {
        const [a, b] = [points[Math.max(0, step - 1)]!, points[Math.min(STEPS, step + 1)]!];
        const along = (from - tail + ((to - from) * step) / STEPS) / (head - tail || 1);
        const half = 0.6 + (width / 2) * along ** 1.7;
        const factor = (side * half) / (Math.hypot(b.x - a.x, b.y - a.y) || 1);
        return { x: x + (a.y - b.y) * factor, y: y + (b.x - a.x) * factor };
      });
    return `${pathThrough([...edge(1), ...edge(-1).reverse()])}Z`;
  });
  return parts.join('');
}

/** A dotted arrow to the receiver. It starts there, so that its dots stand still. */
function aheadShapes({ flight, placed, obstacles }: ShownFlight): Shape[] {
  const { body, linkAt } = placed;
  const stretches = freeStretches(linkAt, [1, flight.progress], obstacles, 2);
  if (!stretches[0]) return [];

  const [end] = stretches[0];
  const [before, tip] = [linkAt(end - 0.01), linkAt(end)];
  const turn = (Math.atan2(tip.y - before.y, tip.x - before.x) * 180) / Math.PI;
  const d = stretches.map((stretch) => pathThrough(sampled(linkAt, ...stretch))).join('');
  return [
    { kind: 'path', d, stroke: body.ink, line: 2, dash: [0.1, 7] },
    { ...grouped([{ kind: 'path', d: 'M-7-5 0 0-7 5', stroke: body.ink, line: 2 }], tip), turn },
  ];
}

export function trailShapes(shown: ShownFlight, layout: Layout): Shape[] {
  const { flight, placed } = shown;
  const { progress } = flight;
  const { body, height, target } = placed;
  if (flight.bounce !== undefined) return [];
  if (!body.wake) {
    const d = wakePath(shown, [Math.max(0, progress - 0.12), progress], 4);
    return [{ kind: 'path', d, fill: body.ink, opacity: 0.2 }];
  }

  const { fill, width, opacity } = body.wake;
  // In a table, the wake of a landing tile passes over the receiver's name, so it fades sooner.
  const landingStrength = layout.trays?.view === 'table' ? height ** 3 : Math.sqrt(height);
  const strength = progress < ON_LINK.from ? height ** 6 : landingStrength;
  const tail = target && !flight.staysOnLink ? 0.7 * eased(progress, ON_LINK.to, 1) : 0;
  const d = wakePath(shown, [tail, progress], width * Math.min(1, 3 * progress));
  const shapes: Shape[] = [{ kind: 'path', d, fill, opacity: opacity * strength }];
  if (flight.loss !== undefined) return faded(shapes, 1 - flight.loss);

  // Tiles that are just leaving lie on top of each other, so only their arrows tell who will get one.
  const arrowOpacity = progress < ON_LINK.from ? 0.85 : 0.85 * height ** 6;
  if (progress < 0.9 && !flight.isBlocked && !shown.sharesArrow)
    shapes.push(...faded(aheadShapes(shown), arrowOpacity));
  return shapes;
}

/** The outline says where the entry belongs, and not whether the receiver will accept it. */
export function slotShapes({ flight, placed }: ShownFlight, scene: Scene, layout: Layout): Shape[] {
  const { content, to, bounce, loss } = flight;
  const { target, body } = placed;
  if (!target || !body.wake || content.kind !== 'entries' || isProbe(flight)) return [];
  if (bounce !== undefined || loss !== undefined || layout.trays?.hasStubs) return [];
  if (scene.replicas[to]?.log?.tiles[(content.first ?? 0) - scene.first]) return [];

  return [{ kind: 'rect', ...grown(target, -1), radius: cornerOf(target), stroke: body.wake.fill, line: 2 }];
}

export function messageShapes(flight: Flight, placed: PlacedFlight, scene: Scene, layout: Layout): Shape[] {
  const { bounce = 0, loss } = flight;
  const { x, y, body, scale, height, box } = placed;
  const moves = isLifted(flight, scene);
  const tilt = (flight.to % 2 === 0 ? 5 : -4) * (body.box.height / body.box.width);
  const jump = moves ? 1 - (1 - bounce) ** 3 : 0;

  // In a table, a whole tile's height would put the rejected tiles into the log above.
  const rise = Math.min((layout.trays?.view === 'table' ? 0.8 : 1) * box.height, box.y);
  const place = { x: x - 14 * jump, y: y - rise * jump };
  const opacity = (1 - bounce ** 3) * (1 - (loss ?? 0));
  const turn = moves ? tilt * height - 2.5 * Math.abs(tilt) * jump : 0;
  const drawn = flight.bounce === undefined ? body.shapes : [...body.shapes, rejectionMark(body.box)];
  const shapes: Shape[] = [{ ...grouped(drawn, place), scale, turn, opacity }];

  if (loss !== undefined) {
    const cross = { kind: 'path', d: crossMark(x, y, body.wake ? 9 : 5.5), opacity: 1 - loss ** 3 } as const;
    shapes.push({ ...cross, stroke: 'bg', line: 6.5 }, { ...cross, stroke: 'bad', line: 3 });
  }
  return shapes;
}

/** A bounce starts in the slots, where the tiles would otherwise look accepted. */
function rejectionMark(tiles: Box): Shape {
  const frame = grown(tiles, 5);
  const corner = { x: frame.x + frame.width - 2, y: frame.y + 2 };
  return grouped([
    { kind: 'rect', ...frame, radius: cornerOf(tiles) + 5, stroke: 'bad', line: 3 },
    { kind: 'rect', ...grown(pointBox(corner), 9), radius: 4, fill: 'bad' },
    { kind: 'path', d: crossMark(corner.x, corner.y, 4), stroke: 'bg', line: 2.2 },
  ]);
}

/** Negative if the boxes overlap. */
const gapBetween = (a: Box, b: Box): number =>
  Math.max(a.x - b.x - b.width, b.x - a.x - a.width, a.y - b.y - b.height, b.y - a.y - a.height);

export interface ShownFlight {
  flight: Flight;
  placed: PlacedFlight;
  opacity: number;
  title?: Box & { opacity: number };
  /** At rest, its trail passes behind these. */
  obstacles?: Box[] | undefined;
  /** The arrow of another reply shows the way. */
  sharesArrow?: boolean;
}

/** From back to front: the message with a title is on top. */
export function showFlights(scene: Scene, layout: Layout, words: Words = WORDS): ShownFlight[] {
  const all = scene.flights.map((flight): ShownFlight => ({
    flight,
    placed: placeFlight(flight, scene, layout, words),
    opacity: 1,
  }));
  shortenCoveredBallots(all, scene, layout, words);

  const rank = ({ flight, placed }: ShownFlight) =>
    flight.title ? 2 : placed.body.wake && !flight.isBrief ? 1 : 0;
  all.sort((a, b) => rank(a) - rank(b));

  if (layout.trays?.view === 'table') hideCoveredCopies(all);
  if (all.at(-1)?.flight.title) placeTitles(all, layout);
  return all;
}

/** The full ballots of several candidates meet in the middle, where only one can be read. */
function shortenCoveredBallots(all: ShownFlight[], scene: Scene, layout: Layout, words: Words): void {
  const full: Box[] = [];
  for (const shown of all) {
    const { flight, placed } = shown;
    if (flight.content.kind !== 'vote-request' || flight.isBrief || !flight.fansOut) continue;

    if (flight.isPointedAt || full.every((box) => gapBetween(box, placed.box) > 0)) {
      full.push(placed.box);
      continue;
    }
    shown.flight = { ...flight, isBrief: true, title: undefined };
    shown.placed = placeFlight(shown.flight, scene, layout, words);
  }
}

/** In a table, all copies of an entry start on the same path. So one tile leaves, and the others split off from it. */
function hideCoveredCopies(all: ShownFlight[]): void {
  const leaving = all.filter(
    ({ flight }) => flight.fansOut && flight.content.kind === 'entries' && flight.bounce === undefined,
  );
  const front: ShownFlight[] = [];

  for (const shown of leaving.reverse()) {
    const { flight, placed } = shown;
    const others = front.filter(
      (other) => other.flight.from === flight.from && other.flight.to !== flight.to,
    );
    const gap = Math.min(...others.map((other) => gapBetween(placed.box, other.placed.box)));

    if (flight.progress < TO_ROW.early.to && !flight.isPointedAt) shown.opacity = eased(gap, 0, 3);
    if (shown.opacity > 0) front.push(shown);
  }
}

/** A title keeps its side of the message, and fades before it would cover a message, a name or another title. */
export function placeTitles(all: ShownFlight[], layout: Layout, obstacles: Box[] = []): void {
  const taken = [
    ...obstacles,
    ...all.filter(({ placed, opacity }) => placed.body.wake && opacity > 0).map(({ placed }) => placed.box),
    ...layout.replicas.map((spot) => grown(pointBox(spot), 0.6 * layout.radius)),
  ];

  for (const shown of all) {
    const { flight, placed } = shown;
    if (!flight.title || flight.loss !== undefined) continue;

    const box = titleBox(flight, placed.box, layout);
    const gap = Math.min(...taken.map((other) => (other === placed.box ? Infinity : gapBetween(box, other))));
    const onLink = eased(flight.progress, 0.3, 0.33) * eased(placed.height, 0.6, 0.7);
    let opacity = flight.staysOnLink ? Number(gap > 0) : onLink * eased(gap, 0, 3);
    if (flight.isPointedAt) opacity = 1;
    if (opacity <= 0) continue;

    shown.title = { ...box, opacity };
    taken.push(box);
  }
}

function titleBox({ title = '', from, to }: Flight, message: Box, layout: Layout): Box {
  const size = sizesOf(layout).font;
  const width = textWidth(title, { size, bold: true }) + 8;
  const x = clamp(centerOf(message).x - width / 2, 0, layout.width - width);

  // Other messages follow close behind, so the title goes ahead of one that flies downward.
  const { a, b } = laneBetween(layout, from, to);
  const bottom = message.y + message.height;
  const isAhead =
    b.y - a.y > Math.abs(b.x - a.x) && layout.trays?.view !== 'table' && bottom + 2 * size < layout.height;
  const y = message.y > 2 * size && !isAhead ? message.y - size - 9 : bottom + 5;
  return { x, y, width, height: size + 4 };
}

export function titleShapes({ flight, placed, title }: ShownFlight, layout: Layout): Shape[] {
  if (!title) return [];

  const { x, y } = centerOf(title);
  const ground: Shape = { kind: 'rect', ...title, radius: 6, fill: 'bg', opacity: 0.85 };
  const text = centered(flight.title!, x, y - 1, sizesOf(layout).font, placed.body.ink, true);
  return [{ ...grouped([ground, text]), opacity: title.opacity }];
}

export function flightShapes(scene: Scene, layout: Layout, words: Words = WORDS): Shape[] {
  return shownShapes(showFlights(scene, layout, words), scene, layout);
}

/** All wakes lie under all messages. */
export function shownShapes(all: ShownFlight[], scene: Scene, layout: Layout): Shape[] {
  const visible = all.filter(({ opacity }) => opacity > 0);

  return [
    ...all.flatMap((shown) => [...trailShapes(shown, layout), ...slotShapes(shown, scene, layout)]),
    ...visible.flatMap(({ flight, placed, opacity }) =>
      faded(messageShapes(flight, placed, scene, layout), opacity),
    ),
    ...visible.flatMap((shown) => titleShapes(shown, layout)),
  ];
}
