import { signal } from '@preact/signals';
import { readOnly } from '../read-only';

const state = {
  /** The ID of the puzzles or the "What if?" task that is open in the assignment's list. */
  openAssignmentTask: signal<string | null>(null),
};

export const { openAssignmentTask } = readOnly(state);

/** At most one task is expanded, so null collapses them all. */
export function expandAssignmentTask(id: string | null): void {
  state.openAssignmentTask.value = id;
}
