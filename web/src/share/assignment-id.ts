/** What tells assignments apart, and how a submission names its own. */
import { idsOfTasks, ASSIGNMENT_LIMITS, type Assignment } from './assignment';
import { digest } from './digest';

const DERIVED = 'v1-';

export const isRandomId = (id: string): boolean => /^[0-9a-f]{16}$/.test(id);

// `crypto.randomUUID` is missing on hosts without HTTPS.
export function randomId(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(8));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** Releases up to 1.1 gave an assignment no identity, so its salt and title stand in for one. */
export function identityOf({
  identity,
  key = '',
  title,
}: Pick<Assignment, 'identity' | 'key' | 'title'>): string {
  return identity ?? DERIVED + digest(`${key} ${title}`);
}

export const isDerived = (identity: string): boolean => identity.startsWith(DERIVED);

/** An assignment as the student had it. Each file of a submission has this under `made_for`. */
export interface AssignmentName {
  identity: string;
  title: string;
  tasks: string[];
  /** In a submission: the last ID in the history of the version that the student had. */
  version?: string;
  /** For the assignment that is being graded: its whole history. */
  history?: readonly string[] | undefined;
}

export const nameOfAssignment = (assignment: Assignment): AssignmentName => ({
  identity: identityOf(assignment),
  title: assignment.title,
  tasks: idsOfTasks(assignment),
  ...(assignment.history?.length && { version: assignment.history.at(-1)! }),
});

/** A new title changes a derived identity, and must not cost anyone points. */
export function isSameAssignment(one: AssignmentName, other: AssignmentName): boolean {
  if (one.identity === other.identity) return true;
  if (!isDerived(one.identity) || !isDerived(other.identity)) return false;
  return one.title === other.title || one.tasks.toSorted().join() === other.tasks.toSorted().join();
}

export const isForOtherAssignment = (
  { made_for }: { made_for?: AssignmentName },
  graded: readonly AssignmentName[],
): boolean => made_for !== undefined && !graded.some((one) => isSameAssignment(one, made_for));

export function isAssignmentName(value: unknown): value is AssignmentName {
  const { identity, title, tasks, version = '', history = [] } = (value ?? {}) as Record<string, unknown>;
  const isShortText = (text: unknown): boolean =>
    typeof text === 'string' && text.length <= ASSIGNMENT_LIMITS.title;
  const isList = (list: unknown): boolean => Array.isArray(list) && list.every(isShortText);
  return [identity, title, version].every(isShortText) && isList(tasks) && isList(history);
}

/** Undefined for a file of an earlier release, or one that was saved outside an assignment. */
export function assignmentNamedIn(submission: string): AssignmentName | undefined {
  if (!submission.includes('"made_for"')) return undefined;

  try {
    const { made_for: name } = JSON.parse(submission) as { made_for?: unknown };
    if (!isAssignmentName(name)) return undefined;
    const { identity, title, tasks, version } = name;
    return { identity, title, tasks, ...(version && { version }) };
  } catch {
    // The grader reports the damage.
    return undefined;
  }
}
