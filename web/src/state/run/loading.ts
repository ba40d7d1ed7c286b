/** While the place that an address names is loading, the run on the stage waits out of sight. */
import { signal } from '@preact/signals';
import { playControls } from './run';
import { readOnly } from '../read-only';

const state = {
  isPlaceLoading: signal(false),
};

export const { isPlaceLoading } = readOnly(state);

let resume: (() => void) | undefined;

export function beginLoadingPlace(): void {
  resume ??= playControls.suspend();
  state.isPlaceLoading.value = true;
}

export function endLoadingPlace(): void {
  resume?.();
  resume = undefined;
  state.isPlaceLoading.value = false;
}

/** Whether the fragment leads away from the run on the stage. */
export const leavesStage = (fragment: string): boolean => !/^(#play(\..*)?)?$/.test(fragment);
