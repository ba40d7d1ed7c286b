/**
 * Everything that the teacher chooses while she grades. It is kept by assignment, so that a choice for one never applies
 * to another. None of this is stored.
 */
import { computed, signal } from '@preact/signals';
import { DEFAULT_VISIBILITY, type Visibility } from '../../grading/autograder';
import type { GradeColumn } from '../../grading/class/gradebook/gradebook';
import type { Result } from '../../grading/results';
import { droppedAssignment, gradedIdentity, isReadyHomework, setUpAssignment } from './graded-assignment';

interface Choices {
  /** The gradebook's column, once the teacher has chosen it or saved grades in it. */
  column: GradeColumn | null;
  /** What the teacher typed as a column's maximum. It holds only for the column with this heading. */
  outOf: { heading: string; text: string } | null;
  /** The filled cells that the teacher has ticked. A key has both numbers, so a tick never covers another grade. */
  replaced: ReadonlySet<string>;
  countsLatest: boolean;
  /** Whether feedback has the right answers, with reasons and solutions. The teacher may want to use her tasks again. */
  showsAnswers: boolean;
  /** By path, so that a decision outlasts adding a class list, but does not cover files that arrive later. */
  accepted: ReadonlySet<string>;
  /** When Gradescope shows results. */
  visibility: Visibility;
}

const DEFAULTS: Choices = {
  column: null,
  outOf: null,
  replaced: new Set(),
  countsLatest: false,
  showsAnswers: false,
  accepted: new Set(),
  visibility: DEFAULT_VISIBILITY,
};

const byAssignment = signal<ReadonlyMap<string, Choices>>(new Map());

function gradedKey(): string {
  if (droppedAssignment.value === null && setUpAssignment.value === null) return 'no assignment';

  // A teacher's edit of a ready homework's file has the homework's identity, but is another assignment.
  const identity = gradedIdentity() ?? '';
  return isReadyHomework.value ? `ready ${identity}` : identity;
}

export const choicesFor = (identity = ''): Choices => byAssignment.value.get(identity) ?? DEFAULTS;

/** For the assignment that is being graded. */
export const choices = computed(() => choicesFor(gradedKey()));

export function choose(change: Partial<Choices>, identity = gradedKey()): void {
  byAssignment.value = new Map(byAssignment.peek()).set(identity, { ...choicesFor(identity), ...change });
}

/** Resets these choices in every assignment. */
export function forgetChoices(...names: (keyof Choices)[]): void {
  const defaults = Object.fromEntries(names.map((name) => [name, DEFAULTS[name]]));
  byAssignment.value = new Map([...byAssignment.peek()].map(([key, own]) => [key, { ...own, ...defaults }]));
}

/** Clearing the table says nothing about the autograder. */
export function forgetTableChoices(): void {
  const kept = [...byAssignment.peek()].map(
    ([key, { visibility }]) => [key, { ...DEFAULTS, visibility }] as const,
  );
  byAssignment.value = new Map(kept);
}

/** Whether some assignment's grades go into this existing column. */
export const isColumnTaken = ({ index }: GradeColumn): boolean =>
  index !== null && [...byAssignment.value.values()].some(({ column }) => column?.index === index);

const acceptedPaths = computed(() => choices.value.accepted);

export const isAccepted = (files: readonly Result[]): boolean =>
  files.every(({ file }) => acceptedPaths.value.has(file));

export function setAccepted(files: readonly Result[], accepts: boolean): void {
  const accepted = new Set(choices.value.accepted);
  for (const { file } of files) {
    if (accepts) accepted.add(file);
    else accepted.delete(file);
  }
  choose({ accepted });
}
