/** What messages pass behind: circles, entries and labels. */

import { grown } from '../draw/shapes';
import type { Box, Layout } from '../layout/geometry';
import { pointBox } from '../layout/label-layout';
import type { Scene } from './scene';
import { cornerOf } from './tile';
import { chipBox, crownBox, sizesOf, tileBox } from '../layout/trays';

/** A box with round corners. */
export interface Cover extends Box {
  radius: number;
}

const rounded = ({ x, y, width, height }: Box, radius: number): Cover => ({ x, y, width, height, radius });

export function coversOf(scene: Scene, layout: Layout, labels: readonly Box[]): Cover[] {
  const { trays, replicas, hasChips } = layout;
  const sizes = sizesOf(layout);
  const covers = labels.map((box) => rounded(box, 0));

  for (const [row, { role, log }] of scene.replicas.entries()) {
    const spot = replicas[row]!;
    const radius = role === 'leader' ? sizes.leaderRadius : sizes.radius;
    covers.push(rounded(grown(pointBox(spot), radius), radius));
    if (!log?.last) continue;

    if (hasChips) covers.push(rounded(chipBox(spot, layout), 0));
    if (!trays) continue;

    // Empty slots stay open, so that entries are seen to land. A log that ends earlier says so across its slots.
    const inView = log.last.index - scene.first + 1;
    const filled = inView > 0 ? Math.min(inView, trays.columns) : trays.columns;
    const first = tileBox(spot, trays, 0, role === 'leader');
    const width = filled * (first.width + trays.gap) - trays.gap;
    covers.push(rounded({ ...first, width }, cornerOf(first)));
  }
  return covers;
}

/** Messages pass over a crown, but a word must not lie on it. */
export function crownsOf(scene: Scene, layout: Layout): Cover[] {
  const sizes = sizesOf(layout);

  return scene.replicas.flatMap(({ role }, row) => {
    if (role !== 'leader') return [];
    const box = crownBox(layout.replicas[row]!, sizes, sizes.leaderRadius);
    return rounded(box, box.width / 2);
  });
}

export function overlaps({ x, y, width, height, radius }: Cover, box: Box): boolean {
  const across = Math.max(0, box.x - (x + width - radius), x + radius - box.x - box.width);
  const down = Math.max(0, box.y - (y + height - radius), y + radius - box.y - box.height);
  return across * across + down * down <= radius * radius;
}
