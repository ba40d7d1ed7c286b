/** The layout of a stage without regions. */

import { wantedRadius, type Layout, type StageSize } from './geometry';
import { hasRoomForChips, layOutScene, type LayoutInput } from './layout';
import type { View } from './trays';

export interface LayoutOptions {
  view?: View | null;
  hidesLogs?: boolean;
  needsLogs?: boolean;
  hasMarkers?: boolean;
  hasLongCommands?: boolean;
  hasLetters?: boolean;
}

const MAX_COLUMNS = 16;

/** Smaller circles are hard to press. */
const MIN_RADIUS = 19;

export function layOutStage(
  stage: StageSize,
  counts: Pick<LayoutInput, 'replicas' | 'clients' | 'order'>,
  options: LayoutOptions,
): Layout {
  const { view, hidesLogs, needsLogs, hasLongCommands, hasMarkers, hasLetters } = options;
  const input = {
    ...counts,
    hasLongCommands,
    hasMarkers,
    hasLetters,
    scrolls: true,
    columns: hidesLogs ? 0 : MAX_COLUMNS,
  };
  const layout = withChips(layOutScene(stage, { ...input, view: view ?? 'ring' }), options);
  const columns = layout.trays?.columns ?? 0;
  if (view || !needsLogs || columns > 2) return layout;

  const table = layOutScene(stage, { ...input, view: 'table' });
  const isBetter =
    (table.trays?.columns ?? 0) > columns &&
    table.radius >= (stage.width > 400 ? wantedRadius(stage) : MIN_RADIUS);
  return isBetter ? table : layout;
}

export function withChips(layout: Layout, { hidesLogs }: LayoutOptions): Layout {
  const isLoose = layout.regions.length > 0 || hasRoomForChips(layout, layout.replicas.length);
  const hasRoom = layout.timerRadius >= 15 && isLoose;
  const hasChips = !layout.trays && !hidesLogs && hasRoom;
  return hasChips ? { ...layout, hasChips } : layout;
}
