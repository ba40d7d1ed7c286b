/** The part of a scene that changes only with an event: trays, logs and circles. */

import { grouped, type Shape } from '../draw/shapes';
import type { Layout } from '../geometry';
import { circleShapes, trayShapes } from './replica';
import { WORDS, type Scene, type Words } from './scene';
import { centered } from './tile';
import { sizesOf, tileBox } from './trays';

export function restingShapes(scene: Scene, layout: Layout, words: Words = WORDS): Shape[] {
  const { trays } = layout;
  const logs: Shape[] = [];
  const circles: Shape[] = [];

  for (const [row, replica] of scene.replicas.entries()) {
    const spot = layout.replicas[row]!;
    if (trays) logs.push(...trayShapes(replica, spot, trays, scene.first, words));
    circles.push(circleShapes(replica, spot, sizesOf(layout), words));
  }

  for (let column = 0; trays?.view === 'table' && column < trays.columns; column++) {
    const { x, y, width } = tileBox(layout.replicas[0]!, trays, column);
    const index = String(scene.first + column);
    const text = column === 0 && index.length < 3 ? `${words.index} ${index}` : index;
    logs.push(centered(text, x + width / 2, y - trays.padding - 0.8 * trays.font, trays.font, 'ink-3', true));
  }
  return [grouped(logs), ...circles];
}
