/** What the stage and the logs show. A lesson, tour or figure can choose less than everything. */

import { signal } from '@preact/signals';
import { readOnly } from '../../state/read-only';

/** The mechanisms that are drawn. Each appears only while it has something to show. */
export const LAYERS = ['store', 'answers', 'lease', 'votes', 'repair', 'commit'] as const;
export type Layer = (typeof LAYERS)[number];

/** A list that is left out means all. */
export interface StageChoice {
  /** Whether the replicas have their logs; true by default. */
  logs?: boolean;
  layers?: readonly Layer[] | undefined;
  /** Whether all followers' logs mark nextIndex, or none. By default, only a repair in focus does. */
  nextIndex?: boolean | undefined;
  /** Whether the followers' logs mark matchIndex. */
  matchIndex?: boolean;
  /** Whether each side of a partition says if it has a majority; true by default. */
  majorities?: boolean;
  /** Whether a no-op has a count of its copies; true by default. */
  noOps?: boolean;
  /** The letters that a figure of the paper gives the replicas, by row. */
  letters?: readonly string[] | undefined;
}

export const hasLayer = ({ layers }: StageChoice, layer: Layer): boolean => layers?.includes(layer) ?? true;

const state = {
  /** The choice for the page's own stage. */
  stageChoice: signal<StageChoice>({}),
};

export const { stageChoice } = readOnly(state);

/** Applies a choice until the returned function is called, or until another choice replaces it. */
export function showOnly(choice: StageChoice): () => void {
  state.stageChoice.value = choice;
  return () => {
    if (stageChoice.peek() === choice) state.stageChoice.value = {};
  };
}
