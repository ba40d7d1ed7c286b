/**
 * Writes and reads the record file: an extra file in a submission's zip, with each task's dates and draft. The page
 * uses it when a student continues from the submission. It is not graded, and graders of every release skip it.
 */
import { objectIn } from '../../state/browser/saved-work';
import { dateIn, datesIn, type Answer } from './store';

export interface TaskExtras extends Pick<Answer, 'at' | 'dates'> {
  /** The draft's text from the browser's storage. For code, it has the same format as the answer's file. */
  draft?: string | undefined;
  draftAt?: number | undefined;
  /** What the student's outdated answer scored before the task was edited. */
  outdatedScore?: number | undefined;
}

export function recordFileOf(tasks: Readonly<Record<string, TaskExtras>>): string {
  return `${JSON.stringify({ raft_playground_record: 1, tasks })}\n`;
}

/** Leaves out whatever is damaged. */
export function extrasIn(recordFile: string, id: string): TaskExtras {
  const tasks = (objectIn(recordFile)['tasks'] ?? {}) as Record<string, unknown>;
  const { at, dates, draft, draftAt, outdatedScore } = (tasks[id] ?? {}) as Record<string, unknown>;
  return {
    at: dateIn(at),
    dates: datesIn(dates),
    draft: typeof draft === 'string' ? draft : undefined,
    draftAt: dateIn(draftAt),
    outdatedScore: typeof outdatedScore === 'number' ? outdatedScore : undefined,
  };
}

/** The date of the earliest answer. Undefined if no answer has one. */
export function firstDateIn(recordFile: string): number | undefined {
  const tasks = Object.values(objectIn(recordFile)['tasks'] ?? {}) as (Record<string, unknown> | null)[];
  const dates = tasks.flatMap((task) => [dateIn(task?.['at']), ...(datesIn(task?.['dates']) ?? [])]);
  return dates.filter((date) => typeof date === 'number').sort((one, other) => one - other)[0];
}
