/** The single panel beside the stage in presenter mode. A lesson appears by itself, the others on request. */
import { computed, effect, signal } from '@preact/signals';
import { presenting } from '../../state/places/presenting';
import { dismissDetails } from '../../state/run/selection';
import { shown, hideFrontPanel } from '../layout/open-panels';

/** Whether the lesson or exercise should show. An answer or the client form may cover it. */
export const wantsGuide = signal(false);

/** Whether the lesson or exercise is showing beside the stage. */
export const isGuideBeside = computed(() => presenting.value && wantsGuide.value && shown.value.length === 0);

effect(() => {
  document.documentElement.toggleAttribute('data-presenting', presenting.value);
  document.documentElement.toggleAttribute('data-guide', isGuideBeside.value);
});

/** Steps through the lesson whose run is presented; null without one. Lessons provide it. */
export const turnLesson = signal<((direction: 1 | -1) => Promise<void>) | null>(null);

/** Lets a clicker step through a lesson or an exercise. Returns a function that gives the clicker back to the run. */
export function lendClicker(turn: (direction: 1 | -1) => Promise<void>): () => void {
  turnLesson.value = turn;
  return () => {
    if (turnLesson.peek() === turn) turnLesson.value = null;
  };
}

export function hideGuide(): void {
  wantsGuide.value = false;
}

export function toggleGuide(): void {
  if (isGuideBeside.value) hideGuide();
  else showGuide();
}

export function showGuide(): void {
  wantsGuide.value = true;
  dismissDetails();
  hideFrontPanel();
}
