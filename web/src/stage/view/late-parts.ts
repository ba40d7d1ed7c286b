/**
 * What the stage learns from parts that load after its first paint: the labels, the guide and the typeface. They
 * report here, because the stage must not import them.
 */

import { signal } from '@preact/signals';
import { readOnly } from '../../state/read-only';
import type { FactOptions } from '../labels/facts';
import type { PlacedLabels } from '../labels/stage-labels';
import type { Picture } from '../messages/picture';

const state = {
  /** Where the labels stand. Messages keep clear of them. */
  placedLabels: signal<PlacedLabels | null>(null),
  factOptions: signal<FactOptions>({}),
  /** What the guide's step is about. */
  toldStep: signal<Picture['told']>(undefined),
  /** Whether time stands still on a caption. */
  holdsCaption: signal(false),
  /** The font file, once it has loaded. The painter's worker has fonts of its own. */
  typefaceFile: signal<ArrayBuffer | null>(null),
};

export const { placedLabels, factOptions, toldStep, holdsCaption, typefaceFile } = readOnly(state);

export function reportLabels(labels: PlacedLabels | null): void {
  state.placedLabels.value = labels;
}

export function reportFactOptions(options: FactOptions): void {
  state.factOptions.value = options;
}

export function reportGuide(step: Picture['told'], isOnCaption: boolean): void {
  state.toldStep.value = step;
  state.holdsCaption.value = isOnCaption;
}

export function reportTypeface(file: ArrayBuffer): void {
  state.typefaceFile.value = file;
}
