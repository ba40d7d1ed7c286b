/** Files that are dropped with the submissions take the place of this browser's assignment or tasks, until the next edit. */
import { identityOf } from '../share/assignment-id';
import { idOfStep } from '../share/course';
import { browserVersionOf } from './assignments';
import { compareGrading, droppedFileWarning } from './compare-grading';
import { course, gradedIdentity } from './graded-assignment';
import { own as droppedTasks, replacedCourse, replacedTasks, salt } from './hand-ins';
import { knownSalts } from './salts';
import { bundled, compareWithFile } from './set-up';

export async function droppedAssignmentWarning(): Promise<string | null> {
  const dropped = course.value ?? replacedCourse.value;
  if (!dropped?.file || identityOf(dropped) !== gradedIdentity()) return null;

  const isInUse = dropped === course.value;
  const version = browserVersionOf(identityOf(dropped));
  return droppedFileWarning(
    dropped.file,
    await compareWithFile(version, dropped, [salt.value, ...knownSalts()]),
    isInUse,
  );
}

export async function droppedTaskWarning(): Promise<string | null> {
  // A file that was dropped after the edit is in use instead of this browser's version.
  const replaced = [...replacedTasks.value].filter(([id]) => !course.value && !droppedTasks.value.has(id));

  const [aboutUsed, aboutReplaced] = await Promise.all([
    warningAboutTasks(droppedTasks.value, true),
    warningAboutTasks(new Map(replaced), false),
  ]);
  return aboutUsed ?? aboutReplaced;
}

async function warningAboutTasks(
  dropped: ReadonlyMap<string, string>,
  areInUse: boolean,
): Promise<string | null> {
  const form = browserVersionOf(gradedIdentity())?.form;
  if (!form || dropped.size === 0) return null;

  const own = form.own.map((task) => ({ ...task, text: dropped.get(task.id) ?? task.text }));
  const steps = form.steps.map((step) => {
    const text = dropped.get(idOfStep(step));
    return text === undefined ? step : { text };
  });

  const comparison = await compareGrading(form, { ...form, own, steps }, bundled.value, [
    salt.value,
    ...knownSalts(),
  ]);
  return droppedFileWarning('A task’s file that you dropped', comparison, areInUse);
}
