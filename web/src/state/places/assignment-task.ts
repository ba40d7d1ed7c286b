import { signal } from '@preact/signals';

/** The ID of the puzzles or the "What if?" task that is open in the assignment's list. */
export const openAssignmentTask = signal<string | null>(null);

/** At most one task is expanded, so null collapses them all. */
export function expandAssignmentTask(id: string | null): void {
  openAssignmentTask.value = id;
}
