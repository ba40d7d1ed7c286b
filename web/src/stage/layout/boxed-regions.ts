/** Whether a run's regions are drawn as boxes. */

import type { Frame } from '../../engine/protocol/protocol';

type Region = NonNullable<Frame['layout']>['regions'][number];

export const hasReplicas = ({ members }: Region): boolean => members.some((name) => name.startsWith('S'));

/** None if all replicas share a region: its box would separate nothing, and squeeze the ring into a column. */
export function boxedRegions(layout: { regions: Region[] } | null | undefined): Region[] {
  const regions = layout?.regions ?? [];
  return regions.filter(hasReplicas).length > 1 ? regions : [];
}
