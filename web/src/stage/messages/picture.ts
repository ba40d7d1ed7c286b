/** The part of the state that the drawing thread needs for one frame. */

import type { Repair } from '../../engine/protocol/mechanisms';
import { clientName } from '../../engine/protocol/packed';
import { FLIGHT, MAX_NAMED, type Frame } from '../../engine/protocol/protocol';
import type { Box, Layout } from '../layout/geometry';
import type { Scene } from '../scene/scene';
import type { Held } from './held';
import type { Palette } from '../draw/palette';

export type Traffic = Pick<Frame, 'now' | 'replicas' | 'flights' | 'progress'> & {
  [Part in 'names' | 'messageContents' | 'followed' | 'entryTerms' | 'cuts']?: Frame[Part] | undefined;
} & {
  repairs?: Repair[] | undefined;
  /** The ID of a message that has just arrived, but is still drawn, because a report is about it. */
  kept?: number | undefined;
};

export function trafficOf({
  now,
  replicas,
  flights,
  progress,
  names,
  messageContents,
  followed,
  entryTerms,
  cuts,
  mechanisms,
}: Frame): Traffic {
  const repairs = mechanisms?.repairs;
  return { now, replicas, flights, progress, names, messageContents, followed, entryTerms, cuts, repairs };
}

export type Picture = Traffic & {
  /** The messages dropped since the last picture. */
  dropped: Float64Array;
  /** The messages to highlight: hovered, belonging to the hovered item, or selected. */
  marked: readonly number[];
  /** The follower whose repair the reader steps through. Other replicas' messages are then small. */
  focus: number | undefined;
  held: Held | null;
  /** At guided pace: the IDs of the step's messages, and the follower whose repair it tells. */
  told: { messages: readonly number[]; repaired?: number | undefined } | undefined;
  /** When the cuts last changed, and what they were before. */
  lastCut: { at: number; before: Frame['cuts'] } | undefined;
  /** A hold is `moving`. While `paused`, hidden messages step out. Beside a caption or a task, all are `resting`. */
  pose: 'moving' | 'paused' | 'resting';
  reducedMotion: boolean;
};

/** A frame has only the present cuts, so each picture hands their last change on to the next. */
export function lastCutOf({ cuts, now }: Frame, previous: Picture | undefined): Picture['lastCut'] {
  const before = previous?.cuts;
  if (!before || now < previous.now) return undefined;
  return cuts.every((bits, row) => bits === before[row]) ? previous.lastCut : { at: now, before };
}

/** All that decides where the messages are. */
export interface StageMoment {
  layout: Layout;
  /** Without its flights, which the picture has. */
  scene: Scene;
  picture: Picture;
  /** The boxes of all labels, crowns and walls, of the labels that messages pass behind, and of the clients' cards. */
  labels: { taken: Box[]; inFront: Box[]; ofClients?: Box[] };
}

export const NO_LABELS: StageMoment['labels'] = { taken: [], inFront: [] };

export interface PainterState extends StageMoment {
  size: { width: number; height: number; ratio: number };
  palette: Palette;
}

/** A message to the drawing thread, with the parts that have changed. */
export type PainterUpdate = Partial<PainterState> & { typeface?: ArrayBuffer };

/** An update on its way to the worker. After the first picture, each has only its changed parts. */
export type PostedUpdate = Omit<PainterUpdate, 'picture'> & { picture?: Partial<Picture> };

/** The pending operations, for the names of requests. Empty if there are too many messages for names. */
export function askedIn(frame: Frame): string[] {
  const asked: string[] = [];
  if (frame.answers.length === 0 || frame.flights.length > MAX_NAMED * FLIGHT.STRIDE) return asked;
  for (let k = 0; k < frame.clients; k++) {
    const name = clientName(k);
    const waiting = frame.answers.filter((answer) => answer.client === name && answer.outcome === '');
    // If there are several, it is unknown which one a message carries.
    asked.push(waiting.length === 1 ? waiting[0]!.op : '');
  }
  return asked;
}
