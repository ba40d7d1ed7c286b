/** A whole scene as shapes. The stage draws the same parts in layers, since its links and labels can be pressed. */
import { grouped, grown, type Box, type Drawing, type Placed, type Shape } from '../draw/shapes';
import { textWidth } from '../draw/text';
import { linkCurve, type Point } from '../layout/geometry';
import { touches } from '../layout/label-layout';
import { alongLane } from '../layout/lane-position';
import { isBlocked } from '../layout/partition';
import { tagBody } from '../scene/message-content';
import { briefFlight, flightShapes, placeFlight, showFlights } from '../scene/flights';
import { timerShapes } from '../scene/replica';
import { restingShapes } from '../scene/resting';
import type { Flight, Scene, Words } from '../scene/scene';
import { sizesOf, trayBox } from '../layout/trays';
import { linkShape, wallsAndLinks, wallShape } from '../scene/walls';
import { shapesAtRest } from './at-rest';
import { placeComparison } from './comparison';
import { placeClients, placeLabels } from './labels';
import type { FigureLayout } from './layout';
import { majorityShapes } from './majorities';
import { removedShape } from '../scene/removed';
import { placeWaiting, waitingShapes, type FigureScene } from './waiting';

export function drawScene(scene: FigureScene, layout: FigureLayout, words: Words): Drawing {
  const notes = placeNotes(scene, layout, words);
  const waiting = placeWaiting(scene, layout, words, [...notes, ...replicaBoxes(layout)]);

  // Without a free place, a dropped message is left out, and any other keeps its usual lane.
  const unplaced = scene.flights.filter((flight) => !waiting.some((one) => one.flight === flight));
  const flights = unplaced.filter(({ atRest, loss }) => !atRest || loss === undefined);

  const shapes = [
    grouped(linkShapes(scene, layout, words)),
    grouped(restingShapes(scene, layout, words)),
    grouped(
      scene.replicas.flatMap((replica, row) => timerShapes(replica, layout.replicas[row]!, sizesOf(layout))),
    ),
    grouped(notes.map((note) => grouped(note.shapes, note))),
    grouped(scene.majorities ? majorityShapes(scene.majorities, layout) : []),
    grouped(waitingShapes(waiting, scene, layout, words)),
    ...movingShapes({ ...scene, flights }, layout, words, notes),
  ];

  const { width, height, minFont } = layout;
  return { width, height, shapes: minFont ? withLegibleText(shapes, minFont) : shapes };
}

/** The messages, and the deleted entries. */
export function movingShapes(scene: FigureScene, layout: FigureLayout, words: Words, notes: Box[]): Shape[] {
  const beside = besideCircles(scene, layout, words);
  if (scene.isAtRest) {
    const usual = showFlights(...beside, words);
    return shapesAtRest(usual, scene, layout, words, notes).map((shapes) => grouped(shapes));
  }

  return [
    grouped(flightShapes(...beside, words)),
    grouped(scene.removed?.map((tile) => removedShape(tile, scene, layout, words)) ?? []),
  ];
}

/** While a table asks its question, messages stay at the left of the circles, in their short form if need be. */
export function besideCircles(scene: FigureScene, layout: FigureLayout, words: Words): [Scene, FigureLayout] {
  if (!scene.isAsking || !layout.trays) return [scene, layout];

  const width = layout.replicas[0]!.x - layout.timerRadius;
  const fits = (flight: Flight) => placeFlight(flight, scene, layout, words).box.width + 2 <= width;
  const flights = scene.flights.map((flight) => (fits(flight) ? flight : briefFlight(flight)));
  return [
    { ...scene, flights },
    { ...layout, width },
  ];
}

/** A text grows around its middle, so that it takes equally from the gaps at both ends. */
function withLegibleText(shapes: Shape[], size: number): Shape[] {
  return shapes.map((shape) => {
    if (shape.kind === 'group') {
      // A tag's ground is only as wide as its word, so the two grow together.
      const [ground, word, ...rest] = shape.shapes;
      const isTag = ground?.kind === 'rect' && word?.kind === 'text' && word.x === 0 && rest.length === 0;
      if (isTag && word.size < size) return { ...shape, scale: size / word.size };

      return { ...shape, shapes: withLegibleText(shape.shapes, size) };
    }
    if (shape.kind !== 'text' || shape.size >= size) return shape;
    if (shape.anchor === 'middle') return { ...shape, size };

    const growth = textWidth(shape.text, shape) * (size / shape.size - 1);
    return { ...shape, size, x: shape.x - growth / 2 };
  });
}

/** The clients, the labels and the comparison. A long note gives way to a comparison that finds no other room. */
export function placeNotes(scene: Scene, layout: FigureLayout, words: Words): Placed[] {
  const notes = [...placeClients(scene, layout), ...placeLabels(scene, layout)];
  if (!scene.comparison) return notes;

  const comparison = placeComparison(scene.comparison, layout, words, [...notes, ...replicaBoxes(layout)]);
  return [...notes.filter((note) => !touches(note, comparison)), comparison];
}

/** Each replica's circle, and its tray. */
export function replicaBoxes({ replicas, timerRadius, trays }: FigureLayout): Box[] {
  return replicas.flatMap((spot) => {
    const circle = grown({ ...spot, width: 0, height: 0 }, timerRadius);
    return trays ? [circle, trayBox(spot, trays)] : [circle];
  });
}

/** The links and the walls. Each wall and each cut link says "cut". */
function linkShapes({ cuts: pairs = [] }: Scene, layout: FigureLayout, words: Words): Shape[] {
  const cuts = layout.replicas.map(() => 0);
  for (const [a, b] of pairs) {
    cuts[a]! |= 1 << b;
    cuts[b]! |= 1 << a;
  }

  const { walls, links } = wallsAndLinks(layout, cuts);
  const cutLinks = links.filter((link) => isBlocked(cuts, ...link));
  const wordPlaces = [...walls.map(([start]) => start!), ...cutLinks.map((link) => besideLink(link, layout))];

  return [
    ...links.map((link) => linkShape(linkCurve(layout, ...link), cutLinks.includes(link))),
    ...walls.map((wall) => wallShape([clearOfLabels(wall, layout)], layout)),
    ...wordPlaces.map((place) => grouped(tagBody(words.cut, sizesOf(layout)).shapes, place)),
  ];
}

/** How far a word stands outside a ring's link, so that no message on the link covers it. */
const BESIDE_LINK = 32;

function besideLink([one, other]: readonly [number, number], layout: FigureLayout): Point {
  const link = linkCurve(layout, one, other);
  const { x, y } = alongLane(link, 0.5);
  if (layout.trays) return { x, y };

  const { a, b } = link;
  const outward = (other - one === 1 ? BESIDE_LINK : -BESIDE_LINK) / Math.hypot(b.x - a.x, b.y - a.y);
  return { x: x + outward * (b.y - a.y), y: y + outward * (a.x - b.x) };
}

/** In a narrow table, the labels are between the trays, so a wall ends before them. */
function clearOfLabels(wall: Point[], { isNarrow, trays, replicas, radius }: FigureLayout): Point[] {
  return isNarrow && trays ? wall.map(({ x, y }) => ({ x: Math.min(x, replicas[0]!.x + radius), y })) : wall;
}
