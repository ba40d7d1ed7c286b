/** The student's course, from a link or a file. The browser stores it until the student leaves it. */
import { batch } from '@preact/signals';
import type { BadInput } from '../engine/protocol';
import { nameOf, nameOfStep, type Course } from '../share/course';
import { readCourseFile, readCourseLink } from '../share/course-link';
import { readProgramFile } from '../share/shared-program';
import { course, COURSE_KEY, storedCourse } from '../site/assignment';
import { notify, notifyError } from '../state/notices';
import { writeWork } from '../state/saved-work';
import { rememberStep } from '../state/step-titles';
import { openDialog } from '../ui/dialogs';

export { course };

course.subscribe((joined) => {
  for (const step of joined?.steps ?? []) {
    if (!('text' in step)) continue;

    const name = nameOfStep(step.text);
    const starter = readProgramFile(step.text);
    if (name !== null && 'files' in starter) rememberStep(name, starter.files);
  }
});

export const openCourseLink = async (fragment: string): Promise<boolean> =>
  take(await readCourseLink(fragment));

export const openCourseFile = (text: string, from?: string): boolean => take(readCourseFile(text), from);

/** Opens an exercise file as a course with one exercise. */
export function openExerciseFile(text: string, from?: string): boolean {
  const name = nameOf(text);
  const message = 'it needs an "id" of lowercase letters, digits and hyphens, and a "title"';
  const read = name && { title: name.title, lessons: [], exercises: [{ text }] };
  return take(read ?? { place: 'exercise', message }, from);
}

export function leaveCourse(): void {
  // Another tab may have joined a different assignment since.
  if (JSON.stringify(storedCourse()) === JSON.stringify(course.peek())) writeWork(COURSE_KEY, null);
  course.value = null;
}

/** Joins the course and shows its tasks, or reports why it was refused. */
function take(read: Course | BadInput, from?: string): boolean {
  if ('place' in read) {
    notifyError(read, from);
    return false;
  }
  const before = course.peek();
  batch(() => {
    course.value = read;
    openDialog.value = 'lessons';
  });
  if (before !== null && JSON.stringify(before) !== JSON.stringify(read)) {
    const back = { text: 'Undo', press: () => void take(before) };
    notify(`“${read.title}” replaces “${before.title}”.`, 'info', back);
  }
  writeWork(COURSE_KEY, JSON.stringify(read), { asksBeforeClosing: false });
  return true;
}
