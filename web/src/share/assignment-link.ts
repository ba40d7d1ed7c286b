/**
 * An assignment as a link (`#course.1.` plus compressed JSON), or as a file if it is too long for a link.
 *
 * Links must open forever. An incompatible change to `Assignment` needs a new version, and the readers of older
 * versions stay. `tests/unit/assignment-links.txt` has links of every version.
 */
import type { BadInput } from '../engine/protocol/protocol';
import { assignmentAt, ASSIGNMENT_LIMITS, readAssignment, type Assignment } from './assignment';
import { fileOf, readFile, type FileExtras } from './format';
import { jsonIn } from './fragment';
import { packed } from './packing';
import { MAX_SALT_LENGTH } from './salt-spellings';
import { objectAt, textAt } from './untrusted';

const VERSION = 1;
const LINK = /^#course\.(\d{1,4})\.(.*)$/s;

export async function assignmentFragment(assignment: Assignment): Promise<string> {
  return `#course.${VERSION}.${await packed(JSON.stringify(assignment))}`;
}

/** Students need neither the earlier tasks, nor more of the history than their own version. */
export function withoutEarlierTasks({ earlier: _earlier, ...assignment }: Assignment): Assignment {
  return assignment.history ? { ...assignment, history: assignment.history.slice(-1) } : assignment;
}

/**
 * The assignment without its encrypted answer keys, which students cannot open and which do not compress. The empty
 * `sealed` still says that a task has keys. Without a salt, the keys are there for practice.
 */
export function withoutKeys(assignment: Assignment): Assignment {
  if (assignment.key === undefined) return assignment;

  const exercises = assignment.exercises.map((exercise) => {
    const file = 'text' in exercise ? (JSON.parse(exercise.text) as object) : {};
    return 'sealed' in file ? { ...exercise, text: JSON.stringify({ ...file, sealed: '' }) } : exercise;
  });
  return { ...assignment, exercises };
}

export async function readAssignmentLink(fragment: string): Promise<Assignment | BadInput> {
  const holds = 'course assignment, which begins with "#course."';
  const json = await jsonIn(fragment, {
    link: LINK,
    version: VERSION,
    holds,
    maxBytes: ASSIGNMENT_LIMITS.bytes,
  });
  return typeof json === 'string' ? readAssignment(json, 'course') : json;
}

export const ASSIGNMENT_FILE_ENDING = '.course.json';

const FORMAT = {
  name: 'raft_playground_course',
  version: VERSION,
  holds: 'course',
  maxBytes: ASSIGNMENT_LIMITS.bytes,
};

export const assignmentFileOf = (assignment: Assignment): string => fileOf(FORMAT, assignment);

/** The assignment with its salt. It has a format of its own, or an earlier release would pass the salt on to students. */
const PRIVATE_FORMAT = { ...FORMAT, name: 'raft_playground_private', version: 1, holds: 'private' };

export interface PrivateFile extends FileExtras {
  assignment: Assignment;
  /** Empty if the assignment has none. */
  salt: string;
}

export function privateFileOf({ assignment, ...others }: PrivateFile): string {
  const stored = { course: assignment, ...others };
  return fileOf(PRIVATE_FORMAT, stored);
}

/** Reads either kind of file. Only a private one has a salt. */
export function readAssignmentAndSalt(text: string): PrivateFile | BadInput {
  // Within a JSON string, these quotation marks would be escaped.
  if (!/[{,]\s*"raft_playground_private"\s*:/.test(text)) {
    const assignment = readFile(text, FORMAT, assignmentAt);
    return 'place' in assignment ? assignment : { assignment, salt: '' };
  }

  return readFile<PrivateFile>(text, PRIVATE_FORMAT, (value, place) => {
    const { course: assignment, salt } = objectAt(value, place);
    return {
      assignment: assignmentAt(assignment, `${place}.course`),
      salt: textAt(salt, `${place}.salt`, MAX_SALT_LENGTH),
    };
  });
}

export function readAssignmentFile(text: string): Assignment | BadInput {
  const read = readAssignmentAndSalt(text);
  return 'place' in read ? read : read.assignment;
}
