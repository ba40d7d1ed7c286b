/** The assignment as students may have it: the one that the teacher last shared, or opened from its file. */
import { signal } from '@preact/signals';
import type { Course } from '../share/course';
import { courseFileOf, readCourseFile } from '../share/course-link';
import { writeStorage, readStorage } from '../state/storage';

const STORAGE_KEY = 'raft-playground.shared-assignment';

function readStored(): Course | null {
  const course = readCourseFile(readStorage(STORAGE_KEY) ?? '');
  return 'place' in course ? null : course;
}

export const sharedVersion = signal(readStored());

export function rememberShared(course: Course | null): void {
  sharedVersion.value = course;
  writeStorage(STORAGE_KEY, course && courseFileOf(course));
}

if (typeof addEventListener === 'function') {
  addEventListener('storage', ({ key }) => {
    if (key === STORAGE_KEY) sharedVersion.value = readStored();
  });
}
