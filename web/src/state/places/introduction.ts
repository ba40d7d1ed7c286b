/** Whether the first visit's introduction runs. `app/story` tells it. */
import { signal } from '@preact/signals';
import { readOnly } from '../read-only';

const state = {
  inStory: signal(false),
  /** The number of the run in which the introduction asks for "color=red", as counted by `runsSeen`. */
  introductionRun: signal(-1),
};

export const { inStory, introductionRun } = readOnly(state);

/** `run` is the introduction's own run, once that has opened. */
export function beginIntroduction(run?: number): void {
  state.inStory.value = true;
  if (run !== undefined) state.introductionRun.value = run;
}

export function endIntroduction(): void {
  state.inStory.value = false;
}
