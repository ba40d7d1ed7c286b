/**
 * A course as a link (`#course.1.` plus compressed JSON), or as a file if it is too long for a link.
 *
 * Links must open forever. An incompatible change to `Course` needs a new version, and the readers of older
 * versions stay. `tests/unit/course-links.txt` has links of every version.
 */
import type { BadInput } from '../engine/protocol/protocol';
import { courseOf, COURSE_LIMITS, readCourse, type Course } from './course';
import { fileOf, readFile } from './format';
import { jsonIn } from './fragment';
import { packed } from './packing';

const VERSION = 1;
const LINK = /^#course\.(\d{1,4})\.(.*)$/s;

export async function courseFragment(course: Course): Promise<string> {
  return `#course.${VERSION}.${await packed(JSON.stringify(course))}`;
}

export function withoutEarlierTasks({ earlier: _earlier, ...course }: Course): Course {
  return course;
}

/**
 * The assignment without its encrypted answer keys, which students cannot open and which do not compress. The empty
 * `sealed` still says that a task has keys. Without a salt, the keys are there for practice.
 */
export function withoutKeys(course: Course): Course {
  if (course.key === undefined) return course;

  const exercises = course.exercises.map((exercise) => {
    const file = 'text' in exercise ? (JSON.parse(exercise.text) as object) : {};
    return 'sealed' in file ? { ...exercise, text: JSON.stringify({ ...file, sealed: '' }) } : exercise;
  });
  return { ...course, exercises };
}

export async function readCourseLink(fragment: string): Promise<Course | BadInput> {
  const holds = 'course assignment, which begins with "#course."';
  const json = await jsonIn(fragment, { link: LINK, version: VERSION, holds, maxBytes: COURSE_LIMITS.bytes });
  return typeof json === 'string' ? readCourse(json, 'course') : json;
}

export const COURSE_FILE_ENDING = '.course.json';

const FORMAT = {
  name: 'raft_playground_course',
  version: VERSION,
  holds: 'course',
  maxBytes: COURSE_LIMITS.bytes,
};

export const courseFileOf = (course: Course): string => fileOf(FORMAT, course);

export const readCourseFile = (text: string): Course | BadInput => readFile(text, FORMAT, courseOf);
