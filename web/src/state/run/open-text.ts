/** Opens a scenario from its text, and names the run. */
import type { BadInput } from '../../engine/protocol/protocol';
import { notifyError } from '../browser/notices';
import { open, settings, type At, playback } from './run';
import { computed, signal } from '@preact/signals';

/** The max size of a scenario, in bytes. */
export const LARGEST = 1_000_000;

/** The title that the core gives to an untitled file. */
const CS3700_TEST = 'Course test';

/** Opens a scenario unless it is too large. On an error, reports it and keeps the current run. */
export async function openText(
  text: string,
  name: string | null = null,
  at: At = {},
): Promise<BadInput | null> {
  if (text.length <= LARGEST) {
    const why = await open(text, at);
    if (!why) openedAs.value = settings.value?.title === CS3700_TEST ? name : null;
    return why;
  }
  const why = { place: 'file', message: 'is larger than the 1 MB limit' };
  notifyError(why, at.from);
  return why;
}

/** The name that the current run was opened under. CS 3700 tests have no title of their own. */
const openedAs = signal<string | null>(null);

export const title = computed(
  () => playback.value?.header.title ?? openedAs.value ?? (settings.value?.title || 'Untitled scenario'),
);
