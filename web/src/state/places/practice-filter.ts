/** What "All practice" shows. An address may set it before the list has loaded. */
import { signal } from '@preact/signals';
import { readOnly } from '../read-only';

export interface PracticeFilter {
  verb?: string | undefined;
  kindName?: string | undefined;
}

export const WHAT_IF_QUESTIONS: PracticeFilter = { verb: 'Predict', kindName: 'What if?' };

const state = {
  practiceFilter: signal<PracticeFilter>({}),
};

export const { practiceFilter } = readOnly(state);

export function filterPractice(wanted: PracticeFilter): void {
  state.practiceFilter.value = wanted;
}
