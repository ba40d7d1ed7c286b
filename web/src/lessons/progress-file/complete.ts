/**
 * The page derives some progress from what earlier releases stored, such as answers and the marks of finished chapters.
 * This stores that progress under today's keys, before a progress file is saved or opened. A saved file would lack it
 * otherwise, because the old keys are not included. And an opened file's entries would hide it.
 */
import { listedAssignments } from '../../site/assignment';
import { CORE } from '../../site/catalog';
import { readWork, writeWork } from '../../state/browser/saved-work';
import { studentName } from '../../state/learner/student';
import { codeOf, codeTaskOf } from '../answers/code';
import { migrate } from '../answers/migrate';
import { ownerIn } from '../answers/owner';
import { readDraft } from '../answers/store';
import { draftKey, type Answerable } from '../answers/task';
import { exercisesOf } from '../assignment/tasks';
import type { BundledExercise } from '../exercise/bundled-exercises';
import { storeMark } from '../path/chapter-progress';

/** The exercises of all of the current student's assignments. */
export function assignedTasks(bundled: readonly BundledExercise[]): { title: string; task: Answerable }[] {
  const tasks = listedAssignments().flatMap((one) => exercisesOf(one, bundled, studentName.peek()));
  return tasks.flatMap(({ known }) => known ?? []);
}

export function storeAllMarks(): void {
  for (const chapter of CORE) storeMark(chapter);
}

export async function completeRecords(bundled: readonly BundledExercise[]): Promise<void> {
  storeAllMarks();

  for (const { task } of assignedTasks(bundled)) {
    await migrate(task);
    const draft = readDraft(task);
    if (draft !== readWork(draftKey(task))) writeWork(draftKey(task), draft, { asksBeforeClosing: false });
  }

  for (const assignment of listedAssignments()) {
    for (const step of assignment.steps ?? []) await codeOf(codeTaskOf(step, ownerIn(assignment)));
  }
}
