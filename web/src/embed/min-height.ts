/** How low an embed's stage may become. If the frame has less room, it scrolls. */
import { computed } from '@preact/signals';
import type { StageSize } from '../stage/layout/geometry';
import { layOutStage, type LayoutOptions } from '../stage/layout/stage-layout';
import { layoutOptions, stageLayout } from '../stage/view/stage-view';

/** The smallest frame has this much room above its play controls. */
export const MIN_RING_HEIGHT = 160;

const STEP = 8;

/** More than the largest cluster needs in the narrowest frame. */
const TALLEST = 1200;

/** The lowest rows that a table accepts are hard to read. */
const MORE_PER_ROW = 5;

export function heightOfTable(
  stage: Omit<StageSize, 'height'>,
  counts: { replicas: number; clients: number },
  options: LayoutOptions,
): number {
  for (let height = MIN_RING_HEIGHT; height < TALLEST; height += STEP) {
    const { trays } = layOutStage({ ...stage, height }, counts, { ...options, view: 'table' });
    if (trays?.view === 'table') return height + MORE_PER_ROW * counts.replicas;
  }
  return MIN_RING_HEIGHT;
}

/** The height at which the logs fit as a table. This reads nothing from the layout that the height could change. */
export const minTableHeight = computed(() => {
  const layout = stageLayout.value;
  if (!layout) return MIN_RING_HEIGHT;

  const { width, hasToolbar, replicas, clients } = layout;
  const counts = { replicas: replicas.length, clients: clients.length };
  return heightOfTable({ width, hasToolbar }, counts, layoutOptions.value);
});
