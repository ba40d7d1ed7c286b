/** The run as a file, and whether it may leave the page. */
import { computed } from '@preact/signals';
import { held } from './limits';
import { ask, hidesRules, settings } from './run';

/** Whether the run must stay in this tab: anywhere else it would reveal what the student has to find out. */
export const isSecret = computed(
  () => hidesRules.value || (held.value !== null && held.value.seed === settings.value?.seed),
);

/** The run as a scenario file, with everything that was done to it; "" if the export failed. */
export async function exportRun(): Promise<string> {
  const answer = await ask({ type: 'export' });
  return answer?.type === 'export' ? answer.text : '';
}

/** The error for an attempt to share a secret run. */
export const SECRET_RUN_ERROR = 'This run cannot be shared: it would give away the exercise’s answer.';
