/**
 * The lecture's homeworks. They have no salt, so any copy of the grader can grade them without a file.
 *
 * Students hold links to them, so a released one never changes. Add an edition with a new identity, and keep the old one.
 */
import { nameOfAssignment, type AssignmentName } from '../share/assignment-id';
import type { Assignment } from '../share/assignment';
import wholeLecture from './homework/homework-2.json';
import firstEdition from './homework/homework.json';
import part1 from './homework/part-1.json';
import part2 from './homework/part-2.json';
import part3 from './homework/part-3.json';

export const PART_HOMEWORKS: readonly Assignment[] = [part1, part2, part3];
export const LECTURE_HOMEWORK: Assignment = wholeLecture;

/** No longer offered, because its puzzles are easier to guess. */
export const FIRST_LECTURE_HOMEWORK: Assignment = firstEdition;

/** A teacher who edits a homework's file keeps its identity, so the title and the tasks must match too. */
export function readyHomeworkNamed({ identity, title, tasks }: AssignmentName): Assignment | undefined {
  return [...PART_HOMEWORKS, LECTURE_HOMEWORK, FIRST_LECTURE_HOMEWORK].find((homework) => {
    const name = nameOfAssignment(homework);
    return name.identity === identity && name.title === title && name.tasks.join() === tasks.join();
  });
}
