/** What all labels of the stage have in common, and which of them matter most. */

import type { RegionEditorTarget } from '../../state/places/settings-sheet';
import type { Box, Point } from '../layout/geometry';
import type { Label } from '../layout/label-layout';
import type { Drawing, Placed } from '../draw/shapes';

export const IMPORTANCE = {
  region: 12,
  /** A stale or lost value. */
  wrong: 11,
  /** Any role but that of an ordinary follower. */
  role: 10,
  link: 9,
  /** The request whose timeout a link's sentence tells. */
  timeout: 8.5,
  /** A request without an answer. */
  waiting: 8,
  comparison: 7,
  /** All stores, while one of them stays behind. */
  differingStores: 6,
  side: 5,
  note: 4,
  answer: 3,
  store: 2,
  follower: 1,
  detail: 0,
};

export interface StageLabel extends Label<Placed> {
  /** Stays the same from moment to moment. */
  id: string;
  /** Whether a small triangle points to its owner. */
  hasPointer?: boolean;
  /** The label of a region or a link opens the editor. */
  button?: { name: string; edits: RegionEditorTarget };
}

export const placedAt = ({ x, y }: Point, { width, height, shapes }: Drawing): Placed => ({
  x,
  y,
  width,
  height,
  shapes,
});

/** All places of the first drawing, then those of the next. */
export function placesOf(
  drawings: Drawing[],
  boxesFor: (size: Drawing) => Iterable<Box>,
): StageLabel['places'] {
  return function* () {
    for (const drawing of drawings) {
      for (const box of boxesFor(drawing)) yield placedAt(box, drawing);
    }
  };
}
