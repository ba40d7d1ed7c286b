/** The student's assignment, which Next follows. `panels/course.ts` joins and leaves it. */
import { signal } from '@preact/signals';
import { readCourse, type Course } from '../share/course';
import { readWork } from '../state/saved-work';

export const COURSE_KEY = 'raft-playground.course';

export const course = signal<Course | null>(storedCourse());

export function storedCourse(): Course | null {
  const read = readCourse(readWork(COURSE_KEY) ?? '', 'course');
  return 'place' in read ? null : read;
}
