/** Remembers what the teacher has said about a gradebook's column: its maximum, and that it has an assignment's grades. */
import { nameOfEntry, type ClassList } from '../../grading/class/class-list/class-list';
import { maximumOf, type GradeColumn } from '../../grading/class/gradebook/gradebook';
import { wholeNameOf } from '../../grading/class/names/names';
import { digest } from '../../share/digest';
import { objectIn, readWork, writeWork } from '../../state/browser/saved-work';
import { gradedIdentity } from '../assignment/graded-assignment';

export interface StoredColumn {
  /** As the teacher typed it. */
  outOf: string;
  /** Whether she has saved this assignment's grades in the column. */
  hasGrades: boolean;
}

/** This many students are enough to recognize a class. */
const MAX_STUDENTS = 20;

/** A column such as "Grade" has another maximum for each assignment. If the list states a new one, that counts. */
function keyOf(classList: ClassList, column: GradeColumn) {
  const parts = [gradedIdentity(), column.heading, maximumOf(classList, column)];
  return `raft-playground.grade-column ${digest(JSON.stringify(parts))}` as const;
}

const studentsIn = ({ entries }: ClassList): string[] =>
  entries.map((entry) => digest(wholeNameOf(nameOfEntry(entry))));

export function storedColumn(classList: ClassList, column: GradeColumn): StoredColumn | undefined {
  const { outOf, hasGrades, students } = objectIn(readWork(keyOf(classList, column)));
  if (column.index === null || typeof outOf !== 'string' || !Array.isArray(students)) return undefined;

  // Another course may have the same homework and the same heading.
  const listed = new Set<unknown>(studentsIn(classList));
  const isSameClass = students.filter((student) => listed.has(student)).length > students.length / 2;
  return isSameClass ? { outOf, hasGrades: hasGrades === true } : undefined;
}

export function storeColumn(classList: ClassList, column: GradeColumn, stored: StoredColumn): void {
  const record = { ...stored, students: studentsIn(classList).slice(0, MAX_STUDENTS) };
  writeWork(keyOf(classList, column), JSON.stringify(record), { asksBeforeClosing: false });
}
