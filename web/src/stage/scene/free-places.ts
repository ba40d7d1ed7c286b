/** Finds room for what moves, so that a frame at rest hides no entry, index or name. */

import { grown, type Box } from '../draw/shapes';
import { controlBoxes, type Layout, type Point, type Size } from '../layout/geometry';
import { boxOf, outlinesOf, pointBox, touches } from '../layout/label-layout';
import type { Scene } from './scene';
import { chipBox, crownBox, indexLineBox, sizesOf, trayBox } from '../layout/trays';

/** The corners of the square around a circle are empty, so this share of its radius is kept free. */
export const CIRCLE_SHARE = 0.92;

/** Free places are looked for on a grid with this step. */
const GRID = 8;

export function boxAround({ x, y }: Point, { width, height }: Size): Box {
  return { x: x - width / 2, y: y - height / 2, width, height };
}

export const clientBoxes = (layout: Layout): Box[] => outlinesOf(layout).slice(layout.replicas.length);

/** The circles, logs, indexes, clients and controls. */
export function fixedBoxes(scene: Scene, layout: Layout): Box[] {
  const { trays, replicas } = layout;
  const sizes = sizesOf(layout);
  const boxes = [...clientBoxes(layout), ...controlBoxes(layout)].map(boxOf);

  for (const [row, spot] of replicas.entries()) {
    const leads = scene.replicas[row]?.role === 'leader';
    boxes.push(grown(pointBox(spot), CIRCLE_SHARE * (leads ? sizes.leaderRadius : sizes.radius)));
    if (leads) boxes.push(crownBox(spot, sizes, sizes.leaderRadius));
    if (trays) boxes.push(trayBox(spot, trays, leads));
    else if (layout.hasChips) boxes.push(chipBox(spot, layout));
  }
  if (trays?.view === 'table') boxes.push(indexLineBox(replicas[0]!, trays));
  return boxes;
}

export function isFree(box: Box, taken: readonly Box[], { width, height }: Layout): boolean {
  const isOnStage = box.x >= 0 && box.y >= 0 && box.x + box.width <= width && box.y + box.height <= height;
  return isOnStage && !taken.some((other) => touches(box, other));
}

/** The shortest step within `reach` that takes a box to a free place. Undefined if there is none. */
export function stepToFree(box: Box, taken: readonly Box[], layout: Layout, reach: Point): Point | undefined {
  const { width, height } = box;
  const [across, down] = [GRID * Math.floor(reach.x / GRID), GRID * Math.floor(reach.y / GRID)];
  let best: Point | undefined;

  for (let y = -down; y <= down; y += GRID) {
    for (let x = -across; x <= across; x += GRID) {
      if (best && x ** 2 + y ** 2 >= best.x ** 2 + best.y ** 2) continue;
      if (isFree({ x: box.x + x, y: box.y + y, width, height }, taken, layout)) best = { x, y };
    }
  }
  return best;
}
