/** The signs of messages, for the diagram and for those that the stage does not draw whole. */

import { KIND } from '../../engine/protocol/protocol';
import { termFill, termLine, type Ink, type Shape } from '../draw/shapes';
import { inkOf, INKS, lookOf, LOOKS, type Look, type Sign } from '../scene/message-kinds';
import { hueOf, HUES } from '../draw/palette';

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

export const layerShapes = (layers: Layer[]): Shape[] =>
  layers.map(({ d, fill, stroke, width = 0, dash }) => ({
    kind: 'path',
    d,
    fill,
    stroke,
    line: width,
    dash,
  }));

/** How many directions an arrowhead can point in. */
export const ANGLES = 32;

/** The room that a sign takes on the stage, in pixels. */
export const SIGN_SIZE = { width: 18, height: 18 };

/** The scale of signs, for the radius of the circles and the number of messages. At 0.84, the dot has 10 pixels. */
export function signScale(radius: number, count: number): number {
  if (count > MANY || radius < 20) return 0.84;
  return radius < 32 ? 1 : 1.15;
}

/** With more messages than this, signs are smaller. */
const MANY = 160;

const circle = (r: number): string => `M${r} 0A${r} ${r} 0 1 1-${r} 0A${r} ${r} 0 1 1 ${r} 0Z`;

/**
 * A filled shape, set off from the lines and signs under it. With a `width`, an outline in the
 * same colour rounds its corners.
 */
const solid = (d: string, fill: Ink, width = 0): Layer[] => [
  { d, stroke: 'bg', width: width + 3, round: width > 0 },
  { d, fill, ...(width > 0 ? { stroke: fill, width, round: true } : {}) },
];

const tiles = (ink: Ink, entries = 1, term = 0): Layer[] =>
  Array.from({ length: entries }, (_, nth) => {
    const offset = 3 * ((entries - 1) / 2 - nth);
    const d = `M${offset - 4} ${-offset - 6.5}h8q4 0 4 4v5q0 4-4 4h-8q-4 0-4-4v-5q0-4 4-4z`;
    const isInFront = nth === entries - 1;
    if (isInFront && term > 0) return { d, fill: termFill(term), stroke: termLine(term), width: 2 };
    return { d, fill: 'surface', stroke: ink, width: 1.75 };
  });

/** A vote's ring has the color of its request, which sets it apart from other replies. */
const answer = (good: boolean, ink: Ink, ring = ink, dash?: number[]): Layer[] => [
  { d: circle(6.75), fill: 'surface', stroke: ring, width: 1.75, ...(dash ? { dash } : {}) },
  {
    d: good ? 'M-3.1 .2L-.9 2.6L3.2-2.5' : 'M-2.5-2.5L2.5 2.5M2.5-2.5L-2.5 2.5',
    stroke: ink,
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

const SIGNS: Record<Sign, (ink: Ink) => Layer[]> = {
  ring: (ink) => [{ d: circle(5.25), fill: 'surface', stroke: ink, width: 2.5 }],
  diamond: (ink) => solid('M0-8.5L8.5 0L0 8.5L-8.5 0Z', ink),
  'hollow-diamond': (ink) => [
    { d: DIAMOND, stroke: 'bg', width: 3 },
    { d: DIAMOND, fill: 'surface', stroke: ink, width: 2 },
  ],
  crown: () => [
    { d: CROWN, stroke: 'bg', width: 3.2 },
    { d: CROWN, fill: 'ink' },
  ],
  hexagon: (ink) => solid('M0-9L7.8-4.5V4.5L0 9L-7.8 4.5V-4.5Z', ink),
  tiles,
  dot: (ink) => [{ d: circle(6), fill: ink }],
  cross: (ink) => answer(false, ink),
  'vote-check': (ink) => answer(true, ink, inkOf(KIND.REQUEST_VOTE)),
  'vote-cross': (ink) => answer(false, ink, inkOf(KIND.REQUEST_VOTE)),
  'pre-vote-check': (ink) => answer(true, ink, inkOf(KIND.PRE_VOTE), DASHES),
  'pre-vote-cross': (ink) => answer(false, ink, inkOf(KIND.PRE_VOTE), DASHES),
  arrow: (ink) => arrow(ink, ink),
  'hollow-arrow': (ink) => arrow('surface', ink),
  // A refusal differs in more than its color.
  'struck-arrow': (ink) => [...arrow('surface', ink), { d: 'M-1-7V7', stroke: ink, width: 1.75 }],
};

const HIGHEST_STACK = 4;

/** `turn` is a rotation, in steps of which `ANGLES` make a full turn. */
interface Sprite {
  layers: Layer[];
  turn: number;
}

/** An arrow has a sprite for every direction. Tiles have one for every height, without a hue and in each hue. */
function spritesOf({ sign, colour }: Look): Sprite[] {
  const ink = INKS[colour];
  const layers = SIGNS[sign](ink);
  if (sign.endsWith('arrow')) return Array.from({ length: ANGLES }, (_, turn) => ({ layers, turn }));
  if (sign !== 'tiles') return [{ layers, turn: 0 }];

  return Array.from({ length: (HUES + 1) * HIGHEST_STACK }, (_, nth) => ({
    layers: tiles(ink, 1 + (nth % HIGHEST_STACK), Math.floor(nth / HIGHEST_STACK)),
    turn: 0,
  }));
}

const SPRITES: Sprite[] = [];
const FIRST_SPRITE = new Map<Look, number>();
for (const look of LOOKS) {
  // Kinds that look alike share their sprites.
  const alike = LOOKS.find(({ sign, colour }) => sign === look.sign && colour === look.colour)!;
  const shared = FIRST_SPRITE.get(alike);

  FIRST_SPRITE.set(look, shared ?? SPRITES.length);
  if (shared === undefined) SPRITES.push(...spritesOf(look));
}

export const SIGN_COUNT = SPRITES.length;

/** The number of a message's sprite. `angle` is its direction of travel in radians, which only arrows may have. */
export function signOf(kind: number, note: number, angle: number, entryTerm = 0): number {
  const look = lookOf(kind, note);
  const first = FIRST_SPRITE.get(look)!;

  if (look.sign === 'tiles') {
    const hue = entryTerm > 0 ? 1 + hueOf(entryTerm) : 0;
    return first + hue * HIGHEST_STACK + Math.min(HIGHEST_STACK, Math.max(1, note)) - 1;
  }

  const turn = Math.round((angle / (2 * Math.PI)) * ANGLES);
  return first + (((turn % ANGLES) + ANGLES) % ANGLES);
}

export const shapeOf = (sprite: number): Sprite => SPRITES[sprite]!;

export const layersOf = (look: Look): Layer[] => shapeOf(FIRST_SPRITE.get(look)!).layers;
