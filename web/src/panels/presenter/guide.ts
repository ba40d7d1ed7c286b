/** The single panel beside the stage in presenter mode. A lesson appears by itself, the others on request. */
import { computed, effect, signal } from '@preact/signals';
import { presenting } from '../../state/places/presenting';
import { dismissDetails } from '../../state/run/selection';
import { shown, hideFrontPanel } from '../layout/open-panels';

/** Whether the lesson or exercise should show. An answer or the client form may cover it. */
const wantsGuide = signal(false);

/** Whether the lesson or exercise is showing beside the stage. */
export const isGuideBeside = computed(() => presenting.value && wantsGuide.value && shown.value.length === 0);

effect(() => {
  document.documentElement.toggleAttribute('data-presenting', presenting.value);
  document.documentElement.toggleAttribute('data-guide', isGuideBeside.value);
});

type Turn = (direction: 1 | -1) => Promise<void>;

let turnLesson: Turn | null = null;

/** Steps through the lesson or exercise that has the clicker. Returns null if none has it. */
export const turnGuide = (direction: 1 | -1): Promise<void> | null => turnLesson?.(direction) ?? null;

/** Lets a clicker step through a lesson or an exercise. Returns a function that gives the clicker back to the run. */
export function lendClicker(turn: Turn): () => void {
  turnLesson = turn;
  return () => {
    if (turnLesson === turn) turnLesson = null;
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
