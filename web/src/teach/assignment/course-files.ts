/**
 * Courses, exercises and marks among the files dropped on "Hand-ins". Dropped alone, they are the teacher's. Mixed
 * with hand-ins, they may be a student's: an easy exercise with the id of the real one would count for
 * everyone. There a course counts only if it is the only one whose key matches the teacher's salt.
 */
import { textOf } from '../../files/decoded';
import type { BadInput } from '../../engine/protocol/protocol';
import type { Mark } from '../../grading/class/marks';
import { MARKS_FILE, readMarksFile } from '../../grading/class/marks-file';
import { examine, inquire } from '../../lessons/exercise/examiner';
import { COURSE_LIMITS, type Course } from '../../share/course';
import { readCourseAndSalt } from '../../share/course-link';
import { kindOf } from '../../share/format';
import { PROGRESS_IS_NO_SUBMISSION } from '../../share/hand-in-files';
import { beginningOf, type Dropped } from '../../panels/dropped';
import { spellingFor } from '../../share/salt-spellings';
import { noteSaltInFile } from '../salts/salt-files';
import type { ExerciseReply } from '../../engine/jobs/core-client';

export interface DroppedCourse extends Course {
  /** Null for a ready homework. */
  file: string | null;
}

/** An assignment's file, or a task's file as an assignment of that one task. */
export interface FileVersion {
  file: string;
  content: Course;
}

export interface CourseFiles {
  course: DroppedCourse | null;
  /** Exercise texts by id. */
  exercises: ReadonlyMap<string, string>;
  /** All assignments' files. The last one is `course`. */
  courseVersions: FileVersion[];
  /** All files of each task, by its id. The last one is in `exercises`. */
  taskVersions: ReadonlyMap<string, FileVersion[]>;
  marks: readonly Mark[];
  /** Why the other files were rejected. */
  wrong: readonly string[];
}

/** Picks the trusted files among those that are not hand-ins. `alone`: no hand-ins came with them. */
export async function courseFilesIn(
  dropped: readonly Dropped[],
  alone: boolean,
  salt: string,
): Promise<CourseFiles> {
  const exercises = new Map<string, string>();
  const taskVersions = new Map<string, FileVersion[]>();
  const courses: (Course & { file: string })[] = [];
  const marks: Mark[][] = [];
  const wrong: string[] = [];
  const hasSalt = async ({ key }: Course): Promise<boolean> =>
    key !== undefined &&
    (await spellingFor(key, salt, (one) => examine({ ask: 'key', salt: one }))) !== undefined;
  const take = async (
    { name }: Dropped,
    read: Course | Mark[] | { id: string; text: string } | BadInput,
  ): Promise<void> => {
    if ('place' in read) wrong.push(`${name}: ${read.place}: ${read.message}`);
    else if (Array.isArray(read)) marks.push(read);
    else if ('text' in read) {
      exercises.set(read.id, read.text);
      taskVersions.set(read.id, [...(taskVersions.get(read.id) ?? []), versionOfTask(name, read.text)]);
    } else if (alone || (await hasSalt(read))) courses.push({ ...read, file: name });
    else wrong.push(untrustedMessage(name));
  };
  for (const one of dropped) {
    const read = await beginningOf(one);
    const text = typeof read === 'string' ? read : '';
    const isCourse = kindOf(text) === 'course';
    if (kindOf(text) === 'progress') wrong.push(`${one.name}: ${PROGRESS_IS_NO_SUBMISSION}`);
    else if (one.name.includes('/') || !(alone || isCourse)) wrong.push(untrustedMessage(one.name));
    else if (kindOf(text) === 'marks')
      await take(one, await readDropped(one, MARKS_FILE.maxBytes, readMarksFile));
    else await take(one, isCourse ? await courseIn(one) : await exerciseIn(text));
  }
  if (!alone && courses.length > 1)
    wrong.push(...courses.splice(0).map(({ file }) => untrustedMessage(file)));

  const courseVersions = courses.map((content) => ({ file: content.file, content }));
  return {
    course: courses.at(-1) ?? null,
    exercises,
    courseVersions,
    taskVersions,
    marks: marks.flat(),
    wrong,
  };
}

export function versionOfTask(file: string, text: string): FileVersion {
  const tasks = kindOf(text) === 'program' ? { steps: [{ text }] } : { exercises: [{ text }] };
  return { file, content: { title: '', lessons: [], exercises: [], ...tasks } };
}

const untrustedMessage = (name: string): string =>
  `${name} is not a submission, and may come from a student. To use it, drop it by itself.`;

async function exerciseIn(text: string): Promise<{ id: string; text: string } | BadInput> {
  if (kindOf(text) === 'program') {
    const step = (await import('../../grading/steps')).readStepFile(text);
    return 'place' in step ? step : { id: step.id, text };
  }
  const reply = await parseExercise(text);
  if (reply === null) return { place: 'file', message: 'it could not be read' };
  return 'refused' in reply ? reply.refused : { id: reply.answer.id, text };
}

/** A private file's salt is then found like that of a salt's file. */
export async function courseIn(dropped: Dropped): Promise<Course | BadInput> {
  const read = await readDropped(dropped, COURSE_LIMITS.bytes, readCourseAndSalt);
  if ('place' in read) return read;

  noteSaltInFile(read.salt);
  return read.course;
}

async function readDropped<T>(
  { file }: Dropped,
  maxBytes: number,
  read: (text: string) => T,
): Promise<T | BadInput> {
  if (file === null) return { place: 'file', message: 'it is no longer there' };
  try {
    return read(await textOf(file, maxBytes));
  } catch (failure) {
    return { place: 'file', message: (failure as Error).message };
  }
}

/** Parses a custom exercise in the core. If the core fails, shows an error and returns null. */
export async function parseExercise(text: string): Promise<ExerciseReply<'open'> | null> {
  // The core would treat any other text as the id of a bundled exercise.
  if (!text.trimStart().startsWith('{')) {
    return {
      refused: { place: 'line 1, column 1', message: 'an exercise is a JSON object: it begins with "{"' },
    };
  }
  return inquire({ ask: 'open', exercise: text });
}
