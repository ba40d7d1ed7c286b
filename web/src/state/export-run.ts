/** The run as a file, and whether it may leave the page. */
import { computed } from '@preact/signals';
import { held } from './limits';
import { ask, hidesRules, settings } from './run';

/** Whether the run must stay in this tab. Anywhere else it would show what the student has to find out. */
export const isSecret = computed(
  () => hidesRules.value || (held.value !== null && held.value.seed === settings.value?.seed),
);

/** The run as a scenario file, with everything that was done to it; "" if the export failed. */
export async function exportRun(): Promise<string> {
  const answer = await ask({ type: 'export' });
  return answer?.type === 'export' ? answer.text : '';
}

/** What is told to whoever asks for a run in which something is to be found out. */
export const FIND_IT = 'This run cannot be shared: it would give away the exercise’s answer.';
