/**
 * The signs of messages, for when there are too many to draw them whole. The shape tells the kind:
 *
 * - a small tile for each entry of an AppendEntries, the first in its term's color if that is known
 * - a ring for a heartbeat
 * - a diamond for a RequestVote, a hollow one for a PreVote
 * - a crown for a TimeoutNow, which hands the leadership over
 * - a hexagon for a part of a snapshot
 * - a dot for an accepted AppendEntries
 * - a small disc with a tick or a cross for any other answer, with a dashed edge for a pre-vote's
 * - an arrowhead for a client's request (filled) and its answer (hollow)
 */

import { KIND } from '../engine/protocol';
import { termFill, termLine, type Ink } from './draw/shapes';
import { hueOf, HUES } from './palette';

/** A shape, filled and then outlined. One sign unit is a CSS pixel at full size; (0, 0) is the centre of the sign. */
export interface Layer {
  d: string;
  fill?: Ink;
  stroke?: Ink;
  width?: number;
  dash?: number[];
  /** Whether the line has round ends and corners. */
  round?: boolean;
}

/** How many directions an arrowhead can point in. */
export const ANGLES = 32;

const SIGN = {
  BEAT: 0,
  VOTE: 1,
  APPEND_1: 2,
  APPEND_2: 3,
  APPEND_3: 4,
  MANY: 5,
  GRANTED: 6,
  REFUSED: 7,
  VOTED: 8,
  DENIED: 9,
  PRE_VOTE: 10,
  PRE_VOTED: 11,
  PRE_DENIED: 12,
  CROWN: 13,
  SNAPSHOT: 14,
};

/** The first arrowhead. Each kind of arrowhead has a sign for every direction. */
const ARROWS = 16;
const ARROWS_OK = ARROWS + ANGLES;
const ARROWS_BAD = ARROWS_OK + ANGLES;

/** The first colored stack. Each hue has a stack of every height. */
const STACKS = ARROWS_BAD + ANGLES;
const HIGHEST_STACK = 4;
export const SIGN_COUNT = STACKS + HUES * HIGHEST_STACK;

/** The sign for a message. `angle` is its direction of travel in radians. */
export function signOf(kind: number, note: number, angle: number, entryTerm = 0): number {
  switch (kind) {
    case KIND.REQUEST_VOTE:
      return SIGN.VOTE;
    case KIND.VOTE:
      return note ? SIGN.VOTED : SIGN.DENIED;
    case KIND.APPEND: {
      const single = entryTerm > 0 ? STACKS + hueOf(entryTerm) * HIGHEST_STACK : SIGN.APPEND_1;
      return single + Math.min(HIGHEST_STACK, Math.max(1, note)) - 1;
    }
    case KIND.HEARTBEAT:
      return SIGN.BEAT;
    case KIND.PRE_VOTE:
      return SIGN.PRE_VOTE;
    case KIND.PRE_VOTE_ANSWER:
      return note ? SIGN.PRE_VOTED : SIGN.PRE_DENIED;
    case KIND.TIMEOUT_NOW:
      return SIGN.CROWN;
    case KIND.INSTALL_SNAPSHOT:
      return SIGN.SNAPSHOT;
    case KIND.APPEND_ANSWER:
    case KIND.SNAPSHOT_ANSWER:
      return note ? SIGN.GRANTED : SIGN.REFUSED;
    default: {
      const turn = Math.round((angle / (2 * Math.PI)) * ANGLES);
      const first = kind === KIND.CLIENT_REQUEST ? ARROWS : note ? ARROWS_OK : ARROWS_BAD;
      return first + (((turn % ANGLES) + ANGLES) % ANGLES);
    }
  }
}

/** The layers of a sign, from back to front, and its rotation in steps of which `ANGLES` make a full turn. */
export function shapeOf(sign: number): { layers: Layer[]; turn: number } {
  if (sign < ARROWS) return { layers: SIGNS[sign] ?? [], turn: 0 };
  if (sign >= STACKS) {
    const stack = sign - STACKS;
    return { layers: tiles(1 + (stack % HIGHEST_STACK), 1 + Math.floor(stack / HIGHEST_STACK)), turn: 0 };
  }

  const at = sign - ARROWS;
  return { layers: ARROWHEADS[Math.floor(at / ANGLES)] ?? [], turn: at % ANGLES };
}

/** The scale of signs, for the radius of the circles and the number of messages. */
export function signScale(radius: number, count: number): number {
  return Math.max(0.7, Math.min(1, radius / 32)) * (count > BATCH_ABOVE ? 0.62 : count > MANY ? 0.8 : 1);
}

/** With more messages than this, signs are smaller; beyond the second number, smaller still. */
const MANY = 160;
export const BATCH_ABOVE = 600;

const circle = (r: number): string => `M${r} 0A${r} ${r} 0 1 1-${r} 0A${r} ${r} 0 1 1 ${r} 0Z`;

/**
 * A filled shape, set off from the lines and signs under it. With a `width`, an outline in the
 * same colour rounds its corners.
 */
const solid = (d: string, fill: Ink, width = 0): Layer[] => [
  { d, stroke: 'bg', width: width + 3, round: width > 0 },
  { d, fill, ...(width > 0 ? { stroke: fill, width, round: true } : {}) },
];

const tiles = (entries: number, term = 0): Layer[] =>
  Array.from({ length: entries }, (_, nth) => {
    const offset = 3 * ((entries - 1) / 2 - nth);
    const d = `M${offset - 4} ${-offset - 6.5}h8q4 0 4 4v5q0 4-4 4h-8q-4 0-4-4v-5q0-4 4-4z`;
    const isInFront = nth === entries - 1;
    if (isInFront && term > 0) return { d, fill: termFill(term), stroke: termLine(term), width: 1.75 };
    return { d, fill: 'surface', stroke: 'k-beat', width: 1.75 };
  });

const answer = (good: boolean, stroke: Ink, dash?: number[]): Layer[] => [
  { d: circle(6.75), fill: 'surface', stroke, width: 1.75, ...(dash ? { dash } : {}) },
  {
    d: good ? 'M-3.1 .2L-.9 2.6L3.2-2.5' : 'M-2.5-2.5L2.5 2.5M2.5-2.5L-2.5 2.5',
    stroke: good ? 'ok' : 'bad',
    width: 2,
    round: true,
  },
];

const HEAD = 'M8 0L-6.5-6.5L-3.5 0L-6.5 6.5Z';
const arrow = (fill: Ink, stroke: Ink): Layer[] => [
  { d: HEAD, stroke: 'bg', width: 3, round: true },
  { d: HEAD, fill, stroke, width: 1.75, round: true },
];

/** The leader's crown, a little smaller than on the stage. */
const CROWN = 'M-9.6 5.5L-11.2-3.7L-4.8 1.1L0-5.7L4.8 1.1L11.2-3.7L9.6 5.5Z';

const DASHES = [2.4, 1.9];
const DIAMOND = 'M0-7.5L7.5 0L0 7.5L-7.5 0Z';

/** Indexed by `SIGN`. */
const SIGNS: Layer[][] = [
  [{ d: circle(5.25), fill: 'surface', stroke: 'k-beat', width: 2.5 }],
  solid('M0-8.5L8.5 0L0 8.5L-8.5 0Z', 'k-vote'),
  ...[1, 2, 3, 4].map((entries) => tiles(entries)),
  [{ d: circle(3.5), fill: 'ok' }],
  answer(false, 'bad'),
  answer(true, 'k-vote'),
  answer(false, 'k-vote'),
  [
    { d: DIAMOND, stroke: 'bg', width: 3 },
    { d: DIAMOND, fill: 'surface', stroke: 'k-vote', width: 2 },
  ],
  answer(true, 'k-vote', DASHES),
  answer(false, 'k-vote', DASHES),
  [
    { d: CROWN, stroke: 'bg', width: 3.2 },
    { d: CROWN, fill: 'ink' },
  ],
  solid('M0-9L7.8-4.5V4.5L0 9L-7.8 4.5V-4.5Z', 'k-append'),
];

/** Requests, answers and refusals. Refusals are struck through, so that they differ not just in colour. */
const ARROWHEADS: Layer[][] = [
  arrow('k-client', 'k-client'),
  arrow('surface', 'k-client'),
  [...arrow('surface', 'bad'), { d: 'M-1-7V7', stroke: 'bad', width: 1.75 }],
];
