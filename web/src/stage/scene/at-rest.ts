/**
 * The resting pose of a frame with a caption. Runs stop on events, when messages lie on slots and circles. At rest,
 * each message waits at the nearest free place of its link, and rejected or deleted entries lie outside the log.
 */

import { grouped, grown, type Box, type Shape } from '../draw/shapes';
import type { Layout, Point } from '../layout/geometry';
import { centerOf, nearestReplicaIn, pointBox, touches } from '../layout/label-layout';
import { discardedBody } from './message-content';
import {
  briefFlight,
  isProbe,
  placeFlight,
  placeTitles,
  stackedFlight,
  type PlacedFlight,
  type ShownFlight,
} from './flights';
import { fixedBoxes, isFree, stepToFree } from './free-places';
import type { RemovedTile } from './removed';
import { filled, WORDS, type Flight, type Scene, type Stub, type Tile, type Words } from './scene';
import { sizesOf, tileBox, trayBox } from '../layout/trays';

export interface Pose {
  /** In the order of `Scene.flights`. A message that finds no room even as a dot has opacity 0, and only its trail shows. */
  flights: ShownFlight[];
  /** The rejected and deleted entries, beside their logs. */
  discarded: Shape[];
}

/** What a replica has not taken into its log, or has taken out of it. */
interface Discarded {
  replica: number;
  slot: Box;
  entry: Tile | Stub;
  word: string;
}

/** How far a message may slide along its link, as a share of the link, and how far it may step aside, in pixels. */
const LEEWAY = {
  usual: { slide: 0.45, step: { x: 96, y: 96 } },
  /** A message whose link is cut must not seem to pass the wall. */
  blocked: { slide: 0.1, step: { x: 32, y: 32 } },
  /** In a table, a reply beside another row would seem to come from there. */
  replyInTable: { slide: 0.075, step: { x: 96, y: 16 } },
};

const SLIDE_STEP = 0.025;

/** Copies that were just sent lie on top of each other. From this share of their links on, they are apart. */
const FANNED_OUT = { table: 0.45, ring: 0.6 };

/** Up to this share of its link, a reply is still beside its sender. */
const JUST_SENT = 0.25;

/** In a table, a reply starts between a circle and what lies beside it. */
const REPLY_ROOM = 40;
const REPLY_GAP = 3;

export const isQuiet = ({ content }: Flight): boolean =>
  content.kind === 'heartbeat' || content.kind === 'heartbeat-reply';

const isBesideItsRow = ({ content, progress }: Flight, { trays }: Layout): boolean =>
  content.kind === 'reply' && trays?.view === 'table' && progress < JUST_SENT;

/** `labels` are the boxes of the stage's labels, which are kept free where there is room. */
export function restingPose(
  scene: Scene,
  layout: Layout,
  labels: readonly Box[] = [],
  removed: readonly RemovedTile[] = [],
  words: Words = WORDS,
): Pose {
  // What lies beside a log must stay there, so it chooses before the messages.
  const { shapes: discarded, boxes } = placeDiscarded(scene, layout, labels, removed, words);
  const taken = [...fixedBoxes(scene, layout), ...boxes];

  const flights = restingFlights(scene, layout, taken, labels, words);
  const obstacles = trailObstacles(layout, labels);
  for (const shown of flights) shown.obstacles = obstacles;
  shareArrows(flights, layout);
  placeTitles(flights, layout, [...taken, ...labels]);
  return { flights, discarded };
}

/** The rejected entries among a scene's flights, and the `removed` ones, beside their logs. */
export function placeDiscarded(
  scene: Scene,
  layout: Layout,
  labels: readonly Box[],
  removed: readonly RemovedTile[],
  words: Words = WORDS,
): { shapes: Shape[]; boxes: Box[] } {
  const fixed = fixedBoxes(scene, layout);
  const shapes: Shape[] = [];
  const boxes: Box[] = [];

  for (const one of discardedIn(scene, layout, removed, words)) {
    const taken = [...fixed, ...boxes];
    const placeWith = (word: string) => {
      const { box, shapes: body } = discardedBody(one.entry, word, sizesOf(layout), words);
      const step =
        stepBesideLog(one, box, [...taken, ...labels], layout) ?? stepBesideLog(one, box, taken, layout);
      return step && { shape: grouped(body, step), box: { ...box, x: box.x + step.x, y: box.y + step.y } };
    };

    let placed = placeWith(one.word);
    if (!placed) continue;

    // Nearer to another replica, the entry would seem to be that one's.
    if (nearestReplicaIn(layout)(centerOf(placed.box)) !== one.replica)
      placed = placeWith(`${scene.replicas[one.replica]!.name}: ${one.word}`) ?? placed;
    shapes.push(placed.shape);
    boxes.push(placed.box);
  }
  return { shapes, boxes };
}

/** Without a free place, a message covers a label, or shrinks to a dot. It never covers a log, a name or a message. */
function restingFlights(
  scene: Scene,
  layout: Layout,
  fixed: Box[],
  labels: readonly Box[],
  words: Words,
): ShownFlight[] {
  const taken = [...fixed];
  const flights = scene.flights.map((flight): ShownFlight => {
    return { flight, placed: placeFlight(flight, scene, layout, words), opacity: 0 };
  });

  const turnOf = ({ flight }: ShownFlight) => (isQuiet(flight) ? 2 : Number(!!flight.isBrief));
  const travelling = flights.filter(({ flight }) => flight.bounce === undefined);

  for (const shown of travelling.sort((a, b) => turnOf(a) - turnOf(b))) {
    const { flight } = shown;
    const find = (form: Flight, boxes: Box[]) => onItsLink(form, boxes, scene, layout, words);
    const dot = { ...flight, isDot: true, title: undefined };
    const everything = [...taken, ...labels];

    // A label matters more than a message that will never arrive, or than one more copy beside a table.
    const givesWay = flight.isBlocked || (flight.isBrief && layout.trays?.view === 'table');
    let found = find(flight, everything);
    if (!givesWay) found ??= find(flight, taken);
    found ??= find(dot, everything);
    if (!flight.isBlocked) found ??= find(dot, taken);
    if (!found) continue;

    Object.assign(shown, found);
    if (!isQuiet(flight)) taken.push(roomOf(found));
  }
  return flights;
}

/** A replica's name and term lie within this share of its radius. */
const NAME_SHARE = 0.65;

/** The names, a table's logs, and the labels. A box around a leader's circle is left out, since arrows must reach it. */
export function trailObstacles({ replicas, radius, trays }: Layout, labels: readonly Box[]): Box[] {
  const centers = replicas.map(pointBox);
  const names = centers.map((center) => grown(center, NAME_SHARE * radius));
  const logs = trays?.view === 'table' ? replicas.map((spot) => trayBox(spot, trays)) : [];
  return [...names, ...logs, ...labels.filter((box) => !centers.some((center) => touches(box, center)))];
}

/** In a table, the arrows of replies to one replica would tangle. Only the nearest reply keeps its arrow. */
function shareArrows(flights: ShownFlight[], layout: Layout): void {
  const replies = flights.filter(({ flight, opacity }) => opacity > 0 && isBesideItsRow(flight, layout));

  for (const shown of replies) {
    const { from, to, isPointedAt } = shown.flight;
    const isBetween = (row: number) => row > Math.min(from, to) && row < Math.max(from, to);
    shown.sharesArrow =
      !isPointedAt && replies.some(({ flight }) => flight.to === to && isBetween(flight.from));
  }
}

/** The first entry stands for all that a replica has rejected or deleted. */
function discardedIn(
  scene: Scene,
  layout: Layout,
  removed: readonly RemovedTile[],
  words: Words,
): Discarded[] {
  const all: Discarded[] = [];

  const rejected = scene.flights.filter(({ bounce }) => bounce !== undefined);
  // A table marks the compared slots, and its replies say "rejected". A stub beside each row would repeat that.
  const repeatsStubs = layout.trays?.view === 'table' && rejected.filter(isProbe).length > 1;

  for (const flight of rejected) {
    const { content, to } = flight;
    if (content.kind !== 'entries' || (repeatsStubs && isProbe(flight))) continue;

    const entry: Tile | Stub = content.tiles[0] ?? content.previous ?? { state: 'committed' };
    all.push({
      replica: to,
      slot: placeFlight(flight, scene, layout, words).box,
      entry,
      word: words.rejected,
    });
  }

  for (const { replica, index, tile, count = 1 } of removed) {
    if (all.some((other) => other.replica === replica)) continue;

    const text = count > 1 ? filled(words.deletedMany, count) : words.deleted;
    const slot = tileBox(layout.replicas[replica]!, layout.trays!, index - scene.first);
    all.push({ replica, slot, entry: { ...tile, state: 'pending' }, word: text });
  }
  return all;
}

/** With the frame around tiles, the count below a stack, and the tag of a cut link. */
export function roomOf({ placed: { x, y, body } }: ShownFlight): Box {
  return enclosing([{ ...body.box, x: x + body.box.x, y: y + body.box.y }, ...rectsIn(body.shapes, x, y)]);
}

function rectsIn(shapes: Shape[], left: number, top: number): Box[] {
  return shapes.flatMap((shape) => {
    if (shape.kind === 'group') return rectsIn(shape.shapes, left + shape.x, top + shape.y);
    if (shape.kind !== 'rect' || shape.fill === 'shade') return [];
    return { x: left + shape.x, y: top + shape.y, width: shape.width, height: shape.height };
  });
}

function enclosing(boxes: Box[]): Box {
  const [x, y] = [Math.min(...boxes.map((box) => box.x)), Math.min(...boxes.map((box) => box.y))];
  const right = Math.max(...boxes.map((box) => box.x + box.width));
  const bottom = Math.max(...boxes.map((box) => box.y + box.height));
  return { x, y, width: right - x, height: bottom - y };
}

/** From the most detail to the least. */
export function formsOf(flight: Flight): Flight[] {
  const stacked = stackedFlight(flight);
  return [...new Set([flight, stacked, briefFlight(stacked)])];
}

function onItsLink(
  original: Flight,
  taken: Box[],
  scene: Scene,
  layout: Layout,
  words: Words,
): ShownFlight | undefined {
  // Beside its own row, each reply has room for its word.
  const isAtRow = isBesideItsRow(original, layout);
  const forms = formsOf({ ...original, staysOnLink: true, isBrief: original.isBrief && !isAtRow });
  const at = (form: Flight, progress: number): ShownFlight => {
    const flight = { ...form, progress };
    return { flight, placed: placeFlight(flight, scene, layout, words), opacity: 1 };
  };

  const { content, isBlocked, progress } = original;
  const isCopy = content.kind === 'entries' || content.kind === 'vote-request';
  const start =
    isCopy && !isBlocked ? Math.max(FANNED_OUT[layout.trays?.view ?? 'ring'], progress) : progress;

  // Replies that arrive together need more than one row's height.
  const keepsLevel = !original.isDot && (isAtRow || !original.isBrief);
  let leeway = LEEWAY.usual;
  if (isBlocked) leeway = LEEWAY.blocked;
  else if (content.kind === 'reply' && layout.trays?.view === 'table' && keepsLevel)
    leeway = LEEWAY.replyInTable;

  const shares = [start];
  for (let slide = SLIDE_STEP; slide <= leeway.slide; slide += SLIDE_STEP)
    shares.push(start + slide, start - slide);

  for (const form of forms) {
    const level = isAtRow && levelWithSender(at(form, start), layout);
    if (level && isFree(roomOf(level), taken, layout)) return level;
    if (level && form !== forms.at(-1)) continue;

    for (const share of shares.filter((one) => one >= 0 && one <= 1)) {
      const shown = at(form, share);
      if (isFree(roomOf(shown), taken, layout)) return shown;
    }

    const shown = at(form, start);
    const step = stepToFree(roomOf(shown), taken, layout, leeway.step);
    if (step) return { ...shown, placed: shifted(shown.placed, step) };
  }
  return undefined;
}

/** Just left of its sender's circle, so that the replies of several rows line up. */
function levelWithSender(shown: ShownFlight, { replicas, timerRadius }: Layout): ShownFlight | undefined {
  const { flight, placed } = shown;
  const sender = replicas[flight.from];
  if (!sender) return undefined;

  const x = sender.x - timerRadius - REPLY_GAP - placed.box.width;
  return { ...shown, placed: shifted(placed, { x: x - placed.box.x, y: sender.y - placed.y }) };
}

/** The step that takes a body to a free place near its slot. In a table, that is level with the slot's row. */
function stepBesideLog(
  { replica, slot }: Discarded,
  box: Box,
  taken: Box[],
  layout: Layout,
): Point | undefined {
  const { trays, replicas } = layout;
  const isTable = trays?.view === 'table';
  const { x, y } = replicas[replica]!;
  const wanted = isTable
    ? { x: Math.max(0, x - trays.radius - REPLY_ROOM - box.width) + box.width / 2, y }
    : centerOf(slot);

  const way = { x: wanted.x - centerOf(box).x, y: wanted.y - centerOf(box).y };
  const reach = isTable ? { x: layout.width, y: trays.radius / 2 } : LEEWAY.usual.step;
  const step = stepToFree({ ...box, x: box.x + way.x, y: box.y + way.y }, taken, layout, reach);
  return step && { x: way.x + step.x, y: way.y + step.y };
}

export function shifted(placed: PlacedFlight, { x, y }: Point): PlacedFlight {
  const box = { ...placed.box, x: placed.box.x + x, y: placed.box.y + y };
  return { ...placed, x: placed.x + x, y: placed.y + y, box };
}
