/** While the place that an address names is loading, the run on the stage waits out of sight. */
import { signal } from '@preact/signals';
import { playControls } from './run';

export const isPlaceLoading = signal(false);

let resume: (() => void) | undefined;

export function beginLoadingPlace(): void {
  resume ??= playControls.suspend();
  isPlaceLoading.value = true;
}

export function endLoadingPlace(): void {
  resume?.();
  resume = undefined;
  isPlaceLoading.value = false;
}

/** Whether the fragment leads away from the run on the stage. */
export const leavesStage = (fragment: string): boolean => !/^(#play(\..*)?)?$/.test(fragment);
