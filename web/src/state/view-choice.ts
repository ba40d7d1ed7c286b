/** Whether the stage is a ring or a table, and which part of the logs it shows. */

import { computed, signal } from '@preact/signals';
import { runsSeen } from './run';

/** What the reader, a link or a tour has chosen. Without a choice, the stage is a ring. */
export const chosenView = signal<'ring' | 'table' | null>(null);

/** Whether an activity speaks of the logs. It gets a table where a ring has no room for them. */
export const needsLogs = signal(false);

/** The first index in view, after the reader has scrolled. Null follows the newest entries. */
export const scrolledTo = signal<number | null>(null);

/** Wide tiles stay for the rest of the run, so that the layout seldom changes. */
export const hasLongCommands = signal(false);

runsSeen.subscribe(() => {
  hasLongCommands.value = false;
  scrolledTo.value = null;
});

/** While the reader steps through a repair: the index that is compared. */
export const comparedIndex = signal<number | null>(null);

export const wantedView = computed(() => (comparedIndex.value === null ? chosenView.value : 'table'));

/** Shows a table until the returned function is called. */
export function showTable(): () => void {
  const before = chosenView.peek();
  chosenView.value = before ?? 'table';
  return () => void (chosenView.value = before);
}
