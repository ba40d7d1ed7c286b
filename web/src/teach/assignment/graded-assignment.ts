/** The submissions' results, and which assignment they are graded for. */
import { batch, computed, signal } from '@preact/signals';
import type { Result } from '../../grading/results';
import { identityOf } from '../../share/assignment-id';
import { idsOfTasks } from '../../share/assignment';
import { readOnly } from '../../state/read-only';
import { knownIdentity } from './assignments';
import type { DroppedAssignment } from './assignment-files';
import { counts, title, version } from './form';
import { bundled, tasksInForm } from './set-up';

const state = {
  /** For every dropped submission, whatever its assignment. Without the teacher's marks. */
  results: signal<readonly Result[]>([]),
  /** The submissions' assignment, if its file was dropped too, or if it is a ready homework. */
  droppedAssignment: signal<DroppedAssignment | null>(null),
  /** By identity, the latest version of each assignment whose file was dropped, so that the teacher can return to it. */
  droppedAssignments: signal<ReadonlyMap<string, DroppedAssignment>>(new Map()),
};

export const { results, droppedAssignment, droppedAssignments } = readOnly(state);

export function showResults(judged: readonly Result[]): void {
  state.results.value = judged;
}

/** Grades the submissions for this assignment, and not for the one in the form. */
export function gradeForDropped(assignment: DroppedAssignment): void {
  batch(() => {
    state.droppedAssignment.value = assignment;
    if (assignment.file)
      state.droppedAssignments.value = new Map(droppedAssignments.peek()).set(
        identityOf(assignment),
        assignment,
      );
  });
}

export function gradeForForm(): void {
  state.droppedAssignment.value = null;
}

export function forgetResultsAndAssignments(): void {
  batch(() => {
    state.results.value = [];
    state.droppedAssignment.value = null;
    state.droppedAssignments.value = new Map();
  });
}

export const isReadyHomework = computed(() => droppedAssignment.value?.file === null);

/** The assignment in the form. Null if another one was dropped, or if the results are all for other tasks. */
export const setUpAssignment = computed(() => {
  if (droppedAssignment.value !== null) return null;
  const tasks = tasksInForm(bundled.value);
  const ids = idsOfTasks(tasks);
  const isMeant =
    results.value.length === 0
      ? ids.length > 0
      : results.value.some(({ exercise }) => ids.includes(exercise));
  return isMeant
    ? {
        ...tasks,
        title: title.value.trim() || 'untitled',
        counts: counts.value,
        history: version.value?.history,
      }
    : null;
});

export const gradedIdentity = (): string | undefined =>
  droppedAssignment.value ? identityOf(droppedAssignment.value) : knownIdentity();

/** The graded assignment as submissions name it, if there is one. */
export const gradedNames = computed(() => {
  const tasks = droppedAssignment.value ?? setUpAssignment.value;
  const identity = gradedIdentity();
  return tasks && identity
    ? [{ identity, title: tasks.title, tasks: idsOfTasks(tasks), history: tasks.history }]
    : [];
});

/** A graded item's `earlier` is a position in this list. */
export const earlierTexts = computed(
  () => (droppedAssignment.value ?? tasksInForm(bundled.value)).earlier ?? [],
);
