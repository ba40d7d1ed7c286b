/** What "All practice" shows. An address may set it before the list has loaded. */
import { signal } from '@preact/signals';

export interface PracticeFilter {
  verb?: string | undefined;
  kindName?: string | undefined;
}

export const WHAT_IF_QUESTIONS: PracticeFilter = { verb: 'Predict', kindName: 'What if?' };

export const practiceFilter = signal<PracticeFilter>({});

export function filterPractice(wanted: PracticeFilter): void {
  practiceFilter.value = wanted;
}
