/**
 * The form and the place of every message on the stage. The painter, the pointer and a message's buttons all read
 * this, so they agree.
 */

import { FLIGHT, MAX_NAMED, MAX_WHOLE } from '../../engine/protocol/protocol';
import { grown, type Shape } from '../draw/shapes';
import { arrivingIn, flightsOf, followedIn, isCrowded, offsetsIn, type FrameFlight } from './frame-flights';
import type { Box, Layout, Point } from '../layout/geometry';
import { centerOf, pointBox, touches } from '../layout/label-layout';
import { signedMilliseconds } from './message-names';
import type { Picture, StageMoment, Traffic } from './picture';
import { discardedBy, replyOf } from './discarded';
import { pointOf, positionOf, type Position } from './routes';
import { formsOf, isQuiet, placeDiscarded, restingPose, roomOf } from '../scene/at-rest';
import { coversOf, overlaps, type Cover } from '../scene/covers';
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

  const flights = flightsOf(picture, [], wholeIn(picture, isCrowd)).filter((flight) => !isQuiet(flight));
  if (picture.pose === 'resting') rest(flights, arrangement, moment, discarded.boxes);
  else enlarge(flights, arrangement, moment);

  if (picture.pose !== 'moving' && messages.length <= MAX_STEPPING_OUT) stepOut(arrangement, moment);
  // Last, so that pointing at a message moves none.
  if (picture.marked.length > 0) raiseMarked(arrangement, moment);
  return arrangement;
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

/** Gives each message the largest form that touches no other whole one. Without such a form, it stays a sign. */
function enlarge(flights: FrameFlight[], { messages, covers }: Arrangement, moment: StageMoment): void {
  const { layout, labels, picture } = moment;
  const shown: ShownFlight[] = [];
  const taken: Box[] = [];
  const isCovered = (box: Box) => covers.some((cover) => overlaps(cover, box));

  // On a narrow stage, a whole message would hide most of a client's bubble as it passes.
  if (layout.width < NARROW) taken.push(...(labels.ofClients ?? []).map((box) => grown(box, -GRAZE)));

  for (const flight of flights) {
    const message = messages[flight.at / FLIGHT.STRIDE]!;
    if (picture.pose === 'paused' && isCovered(pointBox(message.point))) continue;

    // On a narrow stage, one of several equal replies says the word for all.
    const largest = flight.isBrief && layout.width < NARROW ? briefFlight(flight) : flight;
    for (const form of formsOf(largest)) {
      const whole = show(form, message, moment);
      const room = liftedRoomOf(whole);
      if (taken.some((other) => touches(room, other))) continue;

      message.whole = whole;
      // Entries have to pass behind logs. Any other message tries a shorter form first.
      if (form.cargo.kind === 'entries' || !isCovered(grown(room, -GRAZE))) break;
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

/** A message stays readable if this many pixels of its edge are covered. */
const GRAZE = 5;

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
function stepOut({ messages, covers }: Arrangement, { scene, layout }: StageMoment): void {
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
