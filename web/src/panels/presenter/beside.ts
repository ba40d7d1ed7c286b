/** What stands beside the stage in presenter mode: there is room for one panel, and it is there only for as long as it is asked for. */
import { computed, effect, signal } from '@preact/signals';
import { presenting, shown, view } from '../view';
import { question } from '../../state/selection';

/** Whether the lesson or exercise at hand is asked for. An answer and the client form take its place for a while. */
export const reads = signal(false);

/** Whether the lesson or exercise has the place beside the stage. */
export const isGuideBeside = computed(() => presenting.value && reads.value && shown.value.length === 0);

effect(() => {
  document.documentElement.toggleAttribute('data-presenting', presenting.value);
  document.documentElement.toggleAttribute('data-guide', isGuideBeside.value);
});

/** Shows what is at hand, or gives its room back to the stage. */
export function toggleGuide(): void {
  reads.value = !isGuideBeside.value;
  if (!reads.value) return;
  question.value = null;
  view.value = null;
}
