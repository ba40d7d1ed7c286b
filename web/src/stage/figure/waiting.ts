/** Messages that stay in the picture, because they are held or dropped. Each bends its lane to a free place. */
import { grouped, type Box, type Shape } from '../draw/shapes';
import { laneAt, type Point } from '../layout/geometry';
import { centerOf, touches } from '../layout/label-layout';
import { flightShapes, placeFlight } from '../scene/flights';
import { drawWords } from '../scene/notes';
import type { Flight, Scene, Words } from '../scene/scene';
import { labelHeight, sizesOf } from '../layout/trays';
import type { FigureLayout } from './layout';
import type { Majorities } from './majorities';
import type { RemovedTile } from '../scene/removed';

/** A message waits in the middle of its lane, which moves half as far as the lane's control point. */
export const WAITS_AT = 0.5;

export interface FigureFlight extends Flight {
  /** The same message while it waits. On its way there and onward, it follows the same lane. */
  atRest?: Flight | undefined;
}

export interface FigureScene extends Scene {
  flights: FigureFlight[];
  /** The reader is asked about this moment, so no message may cover a circle. */
  isAsking?: boolean;
  /** Time stands still, so nothing may hide an entry or a name. */
  isAtRest?: boolean;
  removed?: RemovedTile[];
  majorities?: Majorities | undefined;
}

export interface Waiting {
  flight: FigureFlight;
  /** What it covers at rest, with its title. */
  box: Box;
  /** How far that is from the middle of the usual lane. */
  shift: Point;
}

/** The distance between the places that are tried, in px. */
const GRID = 3;

/** The messages that find a free place. Earlier ones choose first. */
export function placeWaiting(
  scene: FigureScene,
  layout: FigureLayout,
  words: Words,
  taken: Box[],
): Waiting[] {
  const flights = scene.flights.filter(({ atRest }) => atRest);

  const placeAll = (isPacked: boolean): Waiting[] => {
    const placed: Waiting[] = [];
    for (const flight of flights) {
      const usual = usualBox(flight.atRest!, scene, layout, words);
      const wanted = isPacked ? { ...usual, x: 0, y: 0 } : usual;
      const box = nearestFree(wanted, [...taken, ...placed.map((other) => other.box)], layout);
      if (box) placed.push({ flight, box, shift: { x: box.x - usual.x, y: box.y - usual.y } });
    }
    return placed;
  };

  // The nearest places may leave only gaps that are too small for the last message.
  const nearest = placeAll(false);
  return nearest.length === flights.length ? nearest : placeAll(true);
}

function usualBox(flight: Flight, scene: Scene, layout: FigureLayout, words: Words): Box {
  const { content, title } = flight;
  const { box, pointAt } = placeFlight(flight, scene, layout, words);
  const { x, y } = pointAt(WAITS_AT);
  const sizes = sizesOf(layout);

  // A stack has more tiles behind it, and its count below it.
  const isStack = content.kind === 'entries' && (content.count ?? 1) > 1;
  const above = title ? labelHeight(sizes) + 4 : 3;
  const below = isStack ? labelHeight(sizes) + 3 : 3;
  const width = Math.max(box.width + (isStack ? 10 : 4), drawWords({ text: title ?? '' }, sizes).width);
  return { x: x - width / 2, y: y - box.height / 2 - above, width, height: above + box.height + below };
}

/** In a table, messages stay at the left of the circles. */
function nearestFree(
  wanted: Box,
  taken: Box[],
  { trays, replicas, width, height }: FigureLayout,
): Box | undefined {
  const right = trays ? replicas[0]!.x : width;
  let nearest: Box | undefined;
  let min = Infinity;

  for (let y = 0; y + wanted.height <= height; y += GRID) {
    for (let x = 0; x + wanted.width <= right; x += GRID) {
      const distance = (x - wanted.x) ** 2 + (y - wanted.y) ** 2;
      if (distance >= min) continue;

      const box = { ...wanted, x, y };
      if (taken.some((other) => touches(box, other))) continue;
      nearest = box;
      min = distance;
    }
  }
  return nearest;
}

/** The layout in which a waiting message's lane passes through its place. */
export function detourOf({ flight, shift }: Waiting, layout: FigureLayout): FigureLayout {
  const lanes = layout.lanes.slice();
  const control = laneAt(layout, flight.from, flight.to) + 2;
  lanes[control]! += 2 * shift.x;
  lanes[control + 1]! += 2 * shift.y;
  return { ...layout, lanes };
}

/** All wakes lie under all messages. */
export function waitingShapes(all: Waiting[], scene: Scene, layout: FigureLayout, words: Words): Shape[] {
  const wakes: Shape[] = [];
  const messages: Shape[] = [];

  for (const waiting of all) {
    const { title, ...flight } = waiting.flight;
    const shapes = flightShapes({ ...scene, flights: [flight] }, detourOf(waiting, layout), words);
    const body = shapes.findLastIndex(({ kind }) => kind === 'group');
    wakes.push(...shapes.slice(0, body));
    messages.push(...shapes.slice(body));
    if (!title) continue;

    const { width, height, shapes: text } = drawWords({ text: title }, sizesOf(layout));
    const ground: Shape = { kind: 'rect', x: 0, y: 0, width, height, radius: 6, fill: 'bg', opacity: 0.85 };
    messages.push(grouped([ground, ...text], { x: centerOf(waiting.box).x - width / 2, y: waiting.box.y }));
  }
  return [...wakes, ...messages];
}
