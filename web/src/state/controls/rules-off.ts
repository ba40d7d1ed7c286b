import { computed } from '@preact/signals';
import { settings } from '../run/run';

/** The names of the rules that the run on the stage does not follow. */
export const rulesOff = computed((): string[] =>
  (settings.value?.rules ?? []).filter(({ on }) => !on).map(({ name }) => name),
);
