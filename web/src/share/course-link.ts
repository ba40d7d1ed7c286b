/**
 * A course as a link (`#course.1.` plus compressed JSON), or as a file if it is too long for a link.
 *
 * Links must open forever. An incompatible change to `Course` needs a new version, and the readers of older
 * versions stay. `tests/unit/course-links.txt` has links of every version.
 */
import type { BadInput } from '../engine/protocol/protocol';
import { courseOf, COURSE_LIMITS, readCourse, type Course } from './course';
import { fileOf, readFile, type FileExtras } from './format';
import { jsonIn } from './fragment';
import { packed } from './packing';
import { MAX_SALT_LENGTH } from './salt-spellings';
import { objectAt, textAt } from './untrusted';

const VERSION = 1;
const LINK = /^#course\.(\d{1,4})\.(.*)$/s;

export async function courseFragment(course: Course): Promise<string> {
  return `#course.${VERSION}.${await packed(JSON.stringify(course))}`;
}

/** Students need neither the earlier tasks, nor more of the history than their own version. */
export function withoutEarlierTasks({ earlier: _earlier, ...course }: Course): Course {
  return course.history ? { ...course, history: course.history.slice(-1) } : course;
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

/** The assignment with its salt. It has a format of its own, or an earlier release would pass the salt on to students. */
const PRIVATE_FORMAT = { ...FORMAT, name: 'raft_playground_private', version: 1, holds: 'private' };

export interface PrivateFile extends FileExtras {
  course: Course;
  /** Empty if the assignment has none. */
  salt: string;
}

export const privateFileOf = (file: PrivateFile): string => fileOf(PRIVATE_FORMAT, file);

/** Reads either kind of file. Only a private one has a salt. */
export function readCourseAndSalt(text: string): PrivateFile | BadInput {
  // Within a JSON string, these quotation marks would be escaped.
  if (!/[{,]\s*"raft_playground_private"\s*:/.test(text)) {
    const course = readFile(text, FORMAT, courseOf);
    return 'place' in course ? course : { course, salt: '' };
  }

  return readFile<PrivateFile>(text, PRIVATE_FORMAT, (value, place) => {
    const { course, salt } = objectAt(value, place);
    return {
      course: courseOf(course, `${place}.course`),
      salt: textAt(salt, `${place}.salt`, MAX_SALT_LENGTH),
    };
  });
}

export function readCourseFile(text: string): Course | BadInput {
  const read = readCourseAndSalt(text);
  return 'place' in read ? read : read.course;
}
