/** An entry that a replica has deleted or lost falls out of its log. */
import { grouped, type Shape } from '../draw/shapes';
import type { Layout } from '../layout/geometry';
import { centerOf } from '../layout/label-layout';
import type { Scene, Tile, Words } from './scene';
import { cornerOf, shadowOf, tileShapes } from './tile';
import { tileBox } from '../layout/trays';

export interface RemovedTile {
  replica: number;
  index: number;
  tile: Tile;
  /** How many entries the replica has deleted, including those that are out of view. */
  count?: number;
  /** From 0, in its slot, to 1, when it has faded. */
  progress: number;
}

export function removedShape(removed: RemovedTile, scene: Scene, layout: Layout, words: Words): Shape {
  const { replica, index, tile, progress } = removed;
  const slot = tileBox(layout.replicas[replica]!, layout.trays!, index - scene.first);
  const box = { ...slot, x: -slot.width / 2, y: -slot.height / 2 };
  const ground: Shape = { kind: 'rect', ...box, radius: cornerOf(box), fill: 'raised' };
  const shapes = [
    ...shadowOf(box, cornerOf(box), 4),
    ground,
    ...tileShapes({ ...tile, state: 'removed' }, box, words),
  ];

  // It clears the slot quickly, so that the new entry shows, and stops short of the next row.
  const fallen = 1 - (1 - progress) ** 4;
  const { x, y } = centerOf(slot);
  const place = {
    x: x + 0.85 * slot.width * fallen,
    y: y + slot.height * (0.4 * fallen + 0.4 * progress ** 2),
  };
  return {
    ...grouped(shapes, place),
    turn: scene.reducedMotion ? 0 : 18 * fallen,
    opacity: 1 - progress ** 4,
  };
}
