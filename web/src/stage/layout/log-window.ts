/** How far the logs on the stage can scroll. */

import { firstInTrays } from '../../engine/run/followed-index';
import type { Frame } from '../../engine/protocol/protocol';
import { clamp, type Box, type Layout } from './geometry';
import { tileBox } from './trays';

/** The scrollbar's height, and the distance of its middle from the last row's tiles. */
const SCROLLBAR = { height: 12, below: 24 };

/** The first index in view when the longest log ends in the last column. */
export function lastStart({ logs }: NonNullable<Frame['trays']>, columns: number): number {
  return Math.max(1, ...logs.map(({ index }) => index - columns + 1));
}

/** The first index in view after scrolling to `wanted`, or null to follow the newest entries again. */
export function scrolledStart(frame: Frame, columns: number, wanted: number): number | null {
  const { trays } = frame;
  const first = clamp(wanted, 1, trays ? lastStart(trays, columns) : 1);
  return first === firstInTrays(frame, columns) ? null : first;
}

/** Only a table whose logs are longer than its rows has a scrollbar. */
export function scrollbarBox({ trays: shown }: Pick<Frame, 'trays'>, layout: Layout): Box | null {
  const { trays } = layout;
  if (trays?.view !== 'table' || !shown || lastStart(shown, trays.columns) === 1) return null;

  const { height, below } = SCROLLBAR;
  const tile = tileBox(layout.replicas.at(-1)!, trays, 0);
  const y = Math.min(tile.y + tile.height + below - height / 2, layout.height - height);
  return { x: tile.x, y, width: trays.columns * (tile.width + trays.gap) - trays.gap, height };
}
