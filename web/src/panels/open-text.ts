/** Opens a scenario from its text, and names the run. */
import type { BadInput } from '../engine/protocol';
import { tellWrong } from '../state/notices';
import { open, settings, type At, playback } from '../state/run';
import { computed, signal } from '@preact/signals';

/** The most bytes that are read. */
export const LARGEST = 1_000_000;

/** What the reader calls a file that has no title. */
const COURSE_TEST = 'Course test';

/** Opens a text unless it is too large. What is refused is told; the run on screen goes on. */
export async function openText(
  text: string,
  name: string | null = null,
  at: At = {},
): Promise<BadInput | null> {
  if (text.length <= LARGEST) {
    const why = await open(text, at);
    if (!why) openedAs.value = settings.value?.title === COURSE_TEST ? name : null;
    return why;
  }
  const why = { place: 'file', message: `is larger than 1 MB, the limit` };
  tellWrong(why, at.from);
  return why;
}

/** The name under which the run on screen was opened. A course test does not tell its own. */
const openedAs = signal<string | null>(null);

export const title = computed(
  () => playback.value?.header.title ?? openedAs.value ?? (settings.value?.title || 'Untitled scenario'),
);
