/** Whether an activity has its card beside the stage. The panels and the stage adapt to that. */
import { computed, signal } from '@preact/signals';
import { readOnly } from '../read-only';

const state = {
  /** Whether a lesson or exercise is open beside the stage. */
  hasTask: signal(false),
  hasTourCard: signal(false),
};

export const { hasTask } = readOnly(state);

/** Whether any activity's card is beside the stage. */
export const isGuided = computed(() => state.hasTask.value || state.hasTourCard.value);

export function noteTaskCard(isShown: boolean): void {
  state.hasTask.value = isShown;
}

/** Returns the function to call when the card is gone. */
export function noteTourCard(): () => void {
  state.hasTourCard.value = true;
  return () => void (state.hasTourCard.value = false);
}
