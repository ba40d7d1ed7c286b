/** What the run on screen is called. */
import { computed, signal } from '@preact/signals';
import { playback, settings } from '../state/run';

/** The name under which the run on screen was opened. A course test does not tell its own. */
export const openedAs = signal<string | null>(null);

export const title = computed(
  () => playback.value?.header.title ?? openedAs.value ?? (settings.value?.title || 'Untitled scenario'),
);
