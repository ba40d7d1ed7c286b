/**
 * The indexes that Raft keeps about a log, as pointers at the corners of its tiles. What the leader knows is above
 * the tiles, and what the replica itself knows is below them.
 */

import { grouped, type Ink, type Paint, type Shape } from '../draw/shapes';
import { textWidth } from '../draw/text';
import type { Point, ReplicaSpot } from '../layout/geometry';
import type { Marker } from './scene';
import { centered, MIN_FONT, smallFont } from './tile';
import { tileBox, type Trays } from '../layout/trays';

/** In each pair, the earlier index is hollow, and its name leads to the left. `across` is a share of the tile's width. */
const LOOKS: Record<Marker['name'], { isAbove: boolean; isEarlier: boolean; across: number; ink: Ink }> = {
  nextIndex: { isAbove: true, isEarlier: false, across: 0.1, ink: 'accent' },
  matchIndex: { isAbove: true, isEarlier: true, across: 0.86, ink: 'accent' },
  commitIndex: { isAbove: false, isEarlier: false, across: 0.9, ink: 'ok' },
  lastApplied: { isAbove: false, isEarlier: true, across: 0.1, ink: 'ok' },
};

function paintOf(name: Marker['name']): Paint {
  const { isEarlier, ink } = LOOKS[name];
  return { fill: isEarlier ? 'raised' : ink, stroke: ink, line: 1.5 };
}

function pointerShape(name: Marker['name'], at: Point, scale: number): Shape {
  const path = { kind: 'path', d: LOOKS[name].isAbove ? 'M0 4l5-9h-10z' : 'M0-4l5 9h-10z' } as const;
  return {
    ...grouped(
      [
        { ...path, stroke: 'raised', line: 4 },
        { ...path, ...paintOf(name) },
      ],
      at,
    ),
    scale,
  };
}

/** The named markers in one line, centered on a point. */
export function markerKey(markers: Marker[], center: Point): Shape {
  const type = { size: MIN_FONT };
  const shapes: Shape[] = [];
  let x = 0;

  for (const { name } of markers.filter(({ isNamed }) => isNamed)) {
    shapes.push(pointerShape(name, { x: x + 7, y: 0 }, 0.65), {
      kind: 'text',
      x: x + 14,
      y: 0,
      text: name,
      ...type,
      fill: 'ink-2',
    });
    x += textWidth(name, type) + 18;
  }
  return grouped(shapes, { x: center.x - x / 2, y: center.y });
}

/** Expects the later index of each pair first. `stageWidth` keeps the names on the stage. */
export function markerShapes(
  markers: Marker[],
  spot: ReplicaSpot,
  trays: Trays,
  first: number,
  stageWidth: number,
): Shape[] {
  const type = { size: smallFont(trays.tile), bold: true };
  const height = type.size + 2;
  const limits = { above: stageWidth - 2, below: stageWidth - 2 };

  return markers.map(({ name, index, isNamed }) => {
    const { isAbove, isEarlier, across, ink } = LOOKS[name];
    const slot = tileBox(spot, trays, index - first);
    const x = Math.min(slot.x + across * slot.width, stageWidth - 7);
    const edge = isAbove ? slot.y : slot.y + slot.height;
    const outward = isAbove ? -1 : 1;

    const shapes = [pointerShape(name, { x, y: edge }, trays.hasMarkerKey ? 0.65 : 1)];
    if (!isNamed || trays.hasMarkerKey) return grouped(shapes);

    const side = isAbove ? 'above' : 'below';
    const width = textWidth(name, type) + 10;
    const wanted = Math.max(isEarlier ? x + 8 - width : x - 8, spot.x + trays.radius);
    const left = Math.min(wanted, limits[side] - width);
    const middle = edge + outward * (height / 2 + 2);
    limits[side] = left - 3;

    shapes.push(
      { kind: 'rect', x: left, y: middle - height / 2, width, height, radius: 4, ...paintOf(name) },
      centered(name, left + width / 2, middle - 0.5, type.size, isEarlier ? ink : 'bg', true),
    );
    return grouped(shapes);
  });
}
