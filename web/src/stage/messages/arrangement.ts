/**
 * The form and the place of every message on the stage. The painter, the pointer and a message's buttons all read
 * this, so they agree.
 */

import { FLIGHT, isClients, MAX_NAMED, MAX_WHOLE } from '../../engine/protocol/protocol';
import { grown, type Shape } from '../draw/shapes';
import { arrivingIn, flightsOf, followedIn, isCrowded, offsetsIn, type FrameFlight } from './frame-flights';
import type { Box, Layout, Point } from '../layout/geometry';
import { centerOf, pointBox, touches } from '../layout/label-layout';
import { signedMilliseconds } from './message-names';
import type { Picture, StageMoment, Traffic } from './picture';
import { discardedBy, replyOf } from './discarded';
import { pointOf, positionOf, type Position } from './routes';
import { formsOf, isQuiet, placeDiscarded, restingPose, roomOf } from '../scene/at-rest';
import { coversOf, crownsOf, overlaps, type Cover } from '../scene/covers';
import { briefFlight, NARROW, placeFlight, placeTitles, type ShownFlight } from '../scene/flights';
import { boxAround, fixedBoxes, isFree, stepToFree } from '../scene/free-places';
import { pathThroughSlots } from '../scene/path';
import { WORDS, type Flight } from '../scene/scene';
import { SIGN_SIZE } from './signs';

export interface StagedMessage extends Position {
  id: number;
  /** The offset of its record. */
  at: number;
  point: Point;
  /** Undefined for a sign. */
  whole: ShownFlight | undefined;
  /** It is pointed at or selected, and so lies on top of everything. */
  isMarked: boolean;
}

export interface Arrangement {
  /** In the order of their records. */
  messages: StagedMessage[];
  /** The rejected and deleted entries, beside their logs. */
  discarded: Shape[];
  covers: Cover[];
}

/** More messages than this have no room to step out. */
const MAX_STEPPING_OUT = 2 * MAX_WHOLE;

/** A hidden message tries its path in steps of this share. Then it steps aside, by up to so many pixels. */
const STEP_OUT = { share: 0.025, farthest: 0.5, aside: { x: 160, y: 160 } };

export function arrange(
  moment: StageMoment,
  isCrowd = isCrowded(moment.picture, moment.layout),
): Arrangement {
  const { picture, scene, layout, labels } = moment;
  const messages: StagedMessage[] = [];
  for (let at = 0; at < picture.flights.length; at += FLIGHT.STRIDE) {
    const { path, share } = positionOf(moment, at);
    const id = picture.flights[at + FLIGHT.ID]!;
    messages.push({ id, at, path, share, point: path.placeAt(share), whole: undefined, isMarked: false });
  }

  const discarded = discardedAt(moment, isCrowd);
  // A message may fly over a client's bubble, but must not stay on it.
  const bubbles = picture.pose === 'moving' ? [] : (labels.ofClients ?? []);
  const covers = coversOf(scene, layout, [...labels.inFront, ...bubbles, ...discarded.boxes]);
  const arrangement = { messages, discarded: discarded.shapes, covers };

  const copies = surplusCopies(picture);
  const wanted = wholeIn(picture, isCrowd).filter((id) => !copies.has(id));
  const flights = flightsOf(picture, [], wanted).filter((flight) => !isQuiet(flight));
  if (picture.pose === 'resting') rest(flights, arrangement, moment, discarded.boxes);
  else enlarge(flights, arrangement, moment);

  const drawn = (): StagedMessage[] => messages.filter(({ id, isMarked }) => isMarked || !copies.has(id));
  if (picture.pose !== 'moving' && messages.length <= MAX_STEPPING_OUT) stepOut(drawn(), covers, moment);
  // Last, so that pointing at a message moves none.
  if (picture.marked.length > 0) raiseMarked(arrangement, moment);
  return copies.size > 0 ? { ...arrangement, messages: drawn() } : arrangement;
}

export const boxOfMessage = ({ whole, point }: StagedMessage): Box =>
  whole?.placed.box ?? boxAround(point, SIGN_SIZE);

/** Tiles on a link are a little larger than at rest. */
export function liftedRoomOf(whole: ShownFlight): Box {
  const { x, y, scale } = whole.placed;
  const room = roomOf(whole);
  return {
    x: x + (room.x - x) * scale,
    y: y + (room.y - y) * scale,
    width: room.width * scale,
    height: room.height * scale,
  };
}

/** The IDs of the messages that are whole where they have room. */
export function wholeIn(
  picture: Traffic & Pick<Picture, 'focus' | 'told' | 'pose'>,
  isCrowd: boolean,
): number[] {
  const { flights, focus, told, pose, kept } = picture;
  const idOf = (at: number) => flights[at + FLIGHT.ID]!;

  if (kept !== undefined) {
    const isOfThisMoment = (at: number) => idOf(at) === kept || flights[at + FLIGHT.SENT] === picture.now;
    return offsetsIn(flights).filter(isOfThisMoment).map(idOf).slice(0, MAX_NAMED);
  }
  if (focus !== undefined) {
    const isOwn = (at: number) => flights[at + FLIGHT.FROM] === focus || flights[at + FLIGHT.TO] === focus;
    return offsetsIn(flights).filter(isOwn).map(idOf).slice(-MAX_NAMED);
  }
  if (isCrowd && !told) return followedIn(picture);

  // A caption may speak of a message that a cut link stops.
  const arriving = arrivingIn(pose === 'resting' ? { ...picture, cuts: undefined } : picture);
  return told ? arriving.filter((id) => told.messages.includes(id)) : arriving;
}

/** The room that a follower's reply takes as it sets out, in pixels. */
const REPLY_SIZE = { width: 100, height: 30 };

/** They lie there during their step. Without steps, they do while the follower's reply travels. */
function discardedAt(moment: StageMoment, isCrowd: boolean): { shapes: Shape[]; boxes: Box[] } {
  const { picture, scene, layout, labels } = moment;
  const { told, focus, flights } = picture;
  const repairs = (picture.repairs ?? []).filter((repair) => {
    // Stepping through a repair shows the removal as a step of its own.
    if (focus !== undefined) return repair.follower === focus && repair.step === 'rejected';
    return told ? repair.follower === told.repaired : !isCrowd && replyOf(picture, repair) !== undefined;
  });
  if (repairs.length === 0) return { shapes: [], boxes: [] };

  const replies = repairs.flatMap((repair) => replyOf(picture, repair) ?? []);
  const starts = replies.map((at) => boxAround(pointOf(positionOf(moment, at, flights, 0)), REPLY_SIZE));
  const { rejected, removed } = discardedBy(repairs, picture, scene, layout);
  return placeDiscarded({ ...scene, flights: rejected }, layout, [...labels.taken, ...starts], removed);
}

function show(
  flight: Flight,
  { path, share }: Position,
  { scene, layout, picture }: StageMoment,
): ShownFlight {
  const onPath = { ...flight, progress: share };
  const placed = placeFlight(onPath, { ...scene, reducedMotion: picture.reducedMotion }, layout, WORDS, path);
  return { flight: onPath, placed, opacity: 1 };
}

/** Gives each message the largest form that can be read and touches no other whole one. Without one, it stays a sign. */
function enlarge(flights: FrameFlight[], { messages, covers }: Arrangement, moment: StageMoment): void {
  const { scene, layout, labels, picture } = moment;
  const shown: ShownFlight[] = [];
  const taken: Box[] = [];
  const hiding = [...covers, ...crownsOf(scene, layout)];
  const bubbles = (labels.ofClients ?? []).map((box) => grown(box, -GRAZE));

  function isApart(whole: ShownFlight): boolean {
    const room = liftedRoomOf(whole);
    if (taken.some((other) => touches(room, other))) return false;

    // A request sets out over its client's bubble, which says the same. On a smaller stage, it would hide too much.
    const isRequest = whole.flight.from >= layout.replicas.length;
    return (isRequest && layout.width >= WIDE) || !bubbles.some((box) => touches(room, box));
  }

  function isReadable(whole: ShownFlight): boolean {
    // Moving entries have to pass behind logs, to reach their slots.
    const hasSlots = layout.trays !== undefined && !layout.trays.hasStubs;
    if (whole.flight.content.kind === 'entries' && picture.pose === 'moving' && hasSlots) return true;
    return !hiding.some((cover) => overlaps(cover, grown(liftedRoomOf(whole), -GRAZE)));
  }

  /** A paused message that is hidden moves to the nearest free place of its link. */
  function stepOutWhole(form: Flight, message: StagedMessage): ShownFlight | undefined {
    const fixed = fixedBoxes(scene, layout);

    for (const share of sharesAround(message.share)) {
      const whole = show(form, { path: message.path, share }, moment);
      if (!isApart(whole) || !isReadable(whole) || !isFree(liftedRoomOf(whole), fixed, layout)) continue;

      message.point = message.path.placeAt(share);
      return whole;
    }
    return undefined;
  }

  for (const flight of flights) {
    const message = messages[flight.at / FLIGHT.STRIDE]!;

    // On a narrow stage, one of several equal replies says the word for all.
    const largest = flight.isBrief && layout.width < NARROW ? briefFlight(flight) : flight;
    for (const form of formsOf(largest)) {
      const whole = show(form, message, moment);
      const hasRoom = isApart(whole);
      if (hasRoom && isReadable(whole)) {
        message.whole = whole;
        break;
      }

      if (picture.pose === 'paused') {
        message.whole = stepOutWhole(form, message);
        if (message.whole) break;
      } else if (hasRoom && !isTight(layout)) {
        // It is hidden only for a moment, and would flicker if it became a sign for that.
        message.whole = whole;
      }
    }
    if (!message.whole) continue;

    shown.push(message.whole);
    taken.push(liftedRoomOf(message.whole));
  }
  if (shown.length === 0) return;

  // A title may reach into the empty corners around a circle.
  const obstacles = covers.map((cover) => grown(cover, -cover.radius / 4));
  placeTitles(shown, layout, [...obstacles, ...labels.taken]);
}

/** Whether the circles stand so close that a wide message would lie behind them for much of its way. */
const isTight = ({ trays, regions }: Layout): boolean =>
  !trays || trays.hasStubs === true || regions.length > 0;

/** On a stage of this width, a request soon gets clear of its bubble. */
const WIDE = 760;

/** A message stays readable if this many pixels of its edge are covered. */
const GRAZE = 5;

/** With more copies than this, the messages no longer fit on their links, and nobody can tell their senders. */
const MAX_COPIES = 3;

/** The parts of a record that a message shares with its copies. */
const CONTENT = [FLIGHT.FROM, FLIGHT.TO, FLIGHT.KIND, FLIGHT.NOTE, FLIGHT.TERM, FLIGHT.INDEX, FLIGHT.SENT];

/** The IDs of the duplicates that a resting picture leaves out, because they would make a heap. */
function surplusCopies({ flights, pose }: Picture): Set<number> {
  const copies = new Set<number>();
  if (pose !== 'resting') return copies;

  const seen = new Set<string>();
  for (const at of offsetsIn(flights)) {
    // A client's requests differ in their operations, which the records lack.
    if (isClients(flights[at + FLIGHT.KIND]!)) continue;

    const content = CONTENT.map((field) => flights[at + field]).join();
    if (seen.has(content)) copies.add(flights[at + FLIGHT.ID]!);
    seen.add(content);
  }
  return copies.size > MAX_COPIES ? copies : new Set();
}

function rest(
  flights: FrameFlight[],
  { messages }: Arrangement,
  moment: StageMoment,
  discarded: Box[],
): void {
  const { scene, layout, labels } = moment;
  const pose = restingPose({ ...scene, flights }, layout, [...labels.taken, ...discarded]);

  for (const [nth, whole] of pose.flights.entries()) {
    if (whole.opacity === 0) continue;

    const message = messages[flights[nth]!.at / FLIGHT.STRIDE]!;
    message.whole = whole;
    message.point = centerOf(whole.placed.box);
  }
}

/** Moves each hidden sign to the nearest free place, so that every message can be selected. */
function stepOut(messages: StagedMessage[], covers: Cover[], { scene, layout }: StageMoment): void {
  const wholes = messages.flatMap(({ whole }) => (whole ? liftedRoomOf(whole) : []));
  const taken = [...fixedBoxes(scene, layout), ...covers, ...wholes];
  const hasRoom = (point: Point) => isFree(boxAround(point, SIGN_SIZE), taken, layout);

  // Signs whose middle can be seen keep their places, so they come first.
  const hidden: StagedMessage[] = [];
  for (const message of messages.filter(({ whole }) => !whole)) {
    if (isFree(pointBox(message.point), taken, layout)) taken.push(boxOfMessage(message));
    else hidden.push(message);
  }

  for (const message of hidden) {
    const { path, share, point } = message;
    const onPath = sharesAround(share).map(path.placeAt).find(hasRoom);
    const step = onPath ? undefined : stepToFree(boxOfMessage(message), taken, layout, STEP_OUT.aside);

    if (onPath) message.point = onPath;
    else if (step) message.point = { x: point.x + step.x, y: point.y + step.y };
    taken.push(boxOfMessage(message));
  }
}

/** The nearest first. */
function sharesAround(share: number): number[] {
  const shares: number[] = [];
  for (let away = STEP_OUT.share; away <= STEP_OUT.farthest; away += STEP_OUT.share)
    shares.push(share + away, share - away);
  return shares.filter((one) => one >= 0 && one <= 1);
}

function raiseMarked({ messages, covers }: Arrangement, moment: StageMoment): void {
  const { picture, layout } = moment;
  const { marked, held } = picture;

  for (const flight of flightsOf(picture, marked, marked.slice(0, MAX_NAMED))) {
    const message = messages[flight.at / FLIGHT.STRIDE]!;
    if (held?.id === message.id) {
      // A message that the reader drags stays under the pointer.
      message.path = pathThroughSlots(flight, layout);
      message.share = held.place;
      message.point = pointOf(message);
      flight.isPointedAt = true;
      flight.title = held.home ? 'deliver now' : signedMilliseconds(held.by);
    }

    const path = { ...message.path, placeAt: () => message.point };
    message.whole = show(flight, { path, share: message.share }, moment);
    message.isMarked = true;
    if (flight.isPointedAt) placeOwnTitle(message.whole, covers, layout);
  }
}

/** The title of a message that is pointed at never fades, so it changes sides if only the other one is free. */
function placeOwnTitle(whole: ShownFlight, covers: Cover[], layout: Layout): void {
  placeTitles([whole], layout);
  const { title, placed } = whole;
  if (!title || isFree(title, covers, layout)) return;

  const opposite = { ...title, y: 2 * centerOf(placed.box).y - title.y - title.height };
  if (isFree(opposite, covers, layout)) whole.title = opposite;
}
