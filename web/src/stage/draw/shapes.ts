/**
 * Drawings as plain data. The files in this folder make shapes from plain values and read nothing of the page's
 * state, so the stage, figures, puzzles and exported files all use them. `svg.tsx` and `canvas.ts` show the shapes.
 */

import type { Box } from '../layout/geometry';
import { hueOf } from './palette';

/** A color of tokens.css, without the dashes. */
export type Ink =
  | ('bg' | 'surface' | 'line' | 'line-strong' | 'ink' | 'ink-2' | 'ink-3' | 'k-vote' | 'k-client')
  | ('raised' | 'line-field' | 'k-beat' | 'k-append' | 'crown' | 'shine' | 'shade')
  | `${'accent' | 'ok' | 'bad' | 'warn'}${'' | '-soft'}`
  | `term-${string}`;

export const termFill = (term: number): Ink => `term-${hueOf(term) + 1}`;
export const termLine = (term: number): Ink => `term-${hueOf(term) + 1}-line`;

export interface Paint {
  fill?: Ink | undefined;
  stroke?: Ink | undefined;
  /** The width of the stroke. */
  line?: number;
  dash?: number[] | undefined;
  opacity?: number;
}

export type { Box };

export interface Type {
  size: number;
  bold?: boolean;
  mono?: boolean;
}

/** The `y` of a text is its middle. */
export type Shape = Paint &
  (
    | ({ kind: 'rect'; radius: number } & Box)
    | { kind: 'circle'; x: number; y: number; radius: number }
    | { kind: 'path'; d: string }
    | ({ kind: 'text'; x: number; y: number; text: string; anchor?: 'start' | 'middle' | 'end' } & Type)
    /** Its shapes have their origin at (x, y). `turn` is in degrees. */
    | { kind: 'group'; x: number; y: number; turn?: number; scale?: number; shapes: Shape[] }
  );

/** Shapes from back to front, within a box whose top left corner is (0, 0). */
export interface Drawing {
  width: number;
  height: number;
  shapes: Shape[];
}

/** A drawing at a position within a larger one. */
export interface Placed extends Drawing {
  x: number;
  y: number;
}

/** The distance from the middle of a text to its baseline, in em. */
export const BASELINE = 0.35;

export const grouped = (shapes: Shape[], { x, y } = { x: 0, y: 0 }): Shape & { kind: 'group' } => ({
  kind: 'group',
  x,
  y,
  shapes,
});

export const grown = ({ x, y, width, height }: Box, by: number): Box => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
});

export const faded = (shapes: Shape[], opacity: number): Shape[] =>
  shapes.map((shape) => ({ ...shape, opacity: opacity * (shape.opacity ?? 1) }));

export const checkMark = (x: number, y: number, size: number): string =>
  `M${x - size} ${y}l${0.7 * size} ${0.75 * size}l${1.3 * size} ${-1.55 * size}`;

export const crossMark = (x: number, y: number, size: number): string =>
  `M${x - size} ${y - size}l${2 * size} ${2 * size}m0 ${-2 * size}l${-2 * size} ${2 * size}`;

/** A crown whose base is centered on a point. At scale 1 it is 28 wide and 14 high. */
export function crownAt(x: number, y: number, scale: number): string {
  const corners = [-12, 0, -14, -11.5, -6, -5.5, 0, -14, 6, -5.5, 14, -11.5, 12, 0];
  return `M${corners.map((value, at) => (at % 2 === 0 ? x : y) + value * scale).join(' ')}Z`;
}
