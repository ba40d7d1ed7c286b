import { expect, test } from 'vitest';
import { HEADING, layOutRegions } from '../../../src/stage/layout/region-geometry';
import { crownBox, SMALL } from '../../../src/stage/layout/trays';

const REGIONS = ['West', 'Central', 'East'];

/** How far below a region's top its name ends. */
const NAME_BOTTOM = HEADING - 3;

test.for([
  [360, 300],
  [390, 420],
  [390, 560],
  [792, 520],
] as const)('no crown reaches a region’s name on a stage of %i × %i', ([width, height]) => {
  for (let replicas = 3; replicas <= 9; replicas++) {
    const names = Array.from({ length: replicas }, (_, row) => `S${row + 1}`);
    const regions = REGIONS.map((name, nth) => ({
      name,
      members: names.filter((_, row) => row % 3 === nth),
    }));
    const layout = layOutRegions({ width, height }, replicas, regions, {});

    for (const { y, slots } of layout.regions) {
      for (const slot of slots) {
        const radius = layout.trays?.leaderRadius ?? layout.timerRadius;
        const crown = crownBox(layout.replicas[slot]!, layout.trays ?? SMALL, radius);
        expect(crown.y, `S${slot + 1} of ${replicas}`).toBeGreaterThanOrEqual(y + NAME_BOTTOM);
      }
    }
  }
});
