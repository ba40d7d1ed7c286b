/**
 * Reads the assignments, exercises and marks among the files dropped on "Submissions". Beside submissions, they may be
 * a student's, such as an easy exercise with the real one's ID, which would count for everyone. So only an assignment
 * is used then, and only if it is the only one that matches the teacher's secret salt.
 */
import { textOf } from '../../files/decoded';
import type { BadInput } from '../../engine/protocol/protocol';
import type { Mark } from '../../grading/class/marks/marks';
import { MARKS_FILE, readMarksFile } from '../../grading/class/marks/marks-file';
import { examine, inquire } from '../../lessons/exercise/examiner';
import { ASSIGNMENT_LIMITS, type Assignment } from '../../share/assignment';
import { readAssignmentAndSalt } from '../../share/assignment-link';
import { kindOf } from '../../share/format';
import { PROGRESS_IS_NO_SUBMISSION } from '../../share/submission-files';
import { beginningOf, type Dropped } from '../../panels/files/dropped';
import { spellingFor } from '../../share/salt-spellings';
import { noteSaltInFile } from '../salts/salt-files';
import type { ExerciseReply } from '../../engine/jobs/core-client';

export interface DroppedAssignment extends Assignment {
  /** Null for a ready homework. */
  file: string | null;
}

export interface AssignmentFile extends Assignment {
  file: string;
}

export interface TaskFile {
  file: string;
  id: string;
  text: string;
}

export interface AssignmentFiles {
  /** Those with the longest history come first. */
  assignments: AssignmentFile[];
  tasks: TaskFile[];
  marks: readonly Mark[];
  /** Why the other files were rejected. */
  wrong: readonly string[];
}

/** Picks the trusted files among those that are not submissions. `alone`: no submissions came with them. */
export async function assignmentFilesIn(
  dropped: readonly Dropped[],
  alone: boolean,
  salt: string,
): Promise<AssignmentFiles> {
  const tasks: TaskFile[] = [];
  const assignments: AssignmentFile[] = [];
  const marks: Mark[][] = [];
  const wrong: string[] = [];
  const hasSalt = async ({ key }: Assignment): Promise<boolean> =>
    key !== undefined &&
    (await spellingFor(key, salt, (one) => examine({ ask: 'key', salt: one }))) !== undefined;
  const take = async (
    { name }: Dropped,
    read: Assignment | Mark[] | { id: string; text: string } | BadInput,
  ): Promise<void> => {
    if ('place' in read) wrong.push(`${name}: ${read.place}: ${read.message}`);
    else if (Array.isArray(read)) marks.push(read);
    else if ('text' in read) tasks.push({ file: name, ...read });
    else if (alone || (await hasSalt(read))) assignments.push({ ...read, file: name });
    else wrong.push(untrustedMessage(name));
  };
  for (const one of dropped) {
    const read = await beginningOf(one);
    const text = typeof read === 'string' ? read : '';
    const isAssignment = kindOf(text) === 'assignment';
    if (kindOf(text) === 'progress') wrong.push(`${one.name}: ${PROGRESS_IS_NO_SUBMISSION}`);
    else if (one.name.includes('/') || !(alone || isAssignment)) wrong.push(untrustedMessage(one.name));
    else if (kindOf(text) === 'marks')
      await take(one, await readDropped(one, MARKS_FILE.maxBytes, readMarksFile));
    else await take(one, isAssignment ? await assignmentIn(one) : await exerciseIn(text));
  }
  if (!alone && assignments.length > 1)
    wrong.push(...assignments.splice(0).map(({ file }) => untrustedMessage(file)));

  // Nothing says which of two files of one task is the later edit.
  const rivalsOf = ({ id, text }: TaskFile) =>
    tasks.filter((other) => other.id === id && other.text !== text);
  for (const task of tasks.filter((one) => rivalsOf(one).length > 0))
    wrong.push(`${task.file} has the same task as ${rivalsOf(task)[0]!.file}. Drop the right one by itself.`);

  assignments.sort((one, other) => (other.history?.length ?? 0) - (one.history?.length ?? 0));
  return {
    assignments,
    tasks: tasks.filter((one) => rivalsOf(one).length === 0),
    marks: marks.flat(),
    wrong,
  };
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
export async function assignmentIn(dropped: Dropped): Promise<Assignment | BadInput> {
  const read = await readDropped(dropped, ASSIGNMENT_LIMITS.bytes, readAssignmentAndSalt);
  if ('place' in read) return read;

  noteSaltInFile(read.salt);
  return read.assignment;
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
