/**
 * Handles the files for other assignments that `forChosenAssignment` leaves: a wrong file in this week's export, a few
 * files of another export in the same folder, and all of them if several assignments are `graded`. Each student should get one
 * row. If she also has work for this assignment, her other files do not count, and a remark says so.
 */
import { isForOtherAssignment, type AssignmentName } from '../../../share/assignment-id';
import { parentOf } from '../../../share/submission-files';
import type { ComparedResult, Result } from '../../results';
import { indexBy } from '../names/index-by';
import { PLATFORMS } from '../submissions/platforms';
import type { UngradedStudent, Remark } from './students';

/**
 * Moodle and Blackboard give a student a new uploader key in each export, so she would get two rows. This gives her
 * files from the other export the uploader that she has in the graded one.
 */
export function withExportsJoined<File extends ComparedResult>(
  all: readonly File[],
  graded: readonly AssignmentName[] = [],
): readonly File[] {
  if (graded.length === 0) return all;

  const isOther = (file: File): boolean => isForOtherAssignment(file, graded);
  const isGraded = (file: File): boolean => file.exercise !== '' && !isOther(file);
  const uploads = [...indexBy(all, ({ uploaders }) => [uploaders[0]?.key]).values()];
  const gradedByPerson = indexBy(
    uploads.flatMap((files) => files.find(isGraded) ?? []),
    (file) => [personOf(file)],
  );

  const joined = new Map<File, File>();
  for (const files of uploads) {
    const other = files.find(isOther);
    const person = other && personOf(other);
    if (!person || files.some(isGraded)) continue;

    // Join only if exactly one upload for the graded assignment is from this person.
    const [own, ...namesakes] = gradedByPerson.get(person) ?? [];
    if (!own || namesakes.length > 0 || areNamesakes(own, other)) continue;
    for (const file of files) joined.set(file, { ...file, uploaders: own.uploaders });
  }
  return all.map((file) => joined.get(file) ?? file);
}

/** The name or ID that stays the same in all of a platform's exports. Undefined if the platform needs none. */
function personOf({ uploaders: [uploader] }: ComparedResult): string | undefined {
  const field = uploader && PLATFORMS[uploader.platform].acrossExports;
  return field && uploader[field] ? `${uploader.platform} ${uploader[field]}` : undefined;
}

/** Whether two uploads with one name have different IDs in the same export, and so are from two students. */
function areNamesakes(one: ComparedResult, other: ComparedResult): boolean {
  const idOf = ({ uploaders }: ComparedResult): string => uploaders[0]!.id;
  const exportOf = (upload: ComparedResult): string => parentOf(upload.file.split(`_${idOf(upload)}_`)[0]!);
  return idOf(one) !== idOf(other) && exportOf(one) === exportOf(other);
}

/** Removes the student's files for other assignments, and adds a remark for each of those assignments. */
export function withOthersSetAside<File extends Result>(
  student: UngradedStudent<File>,
  graded: readonly AssignmentName[] = [],
): UngradedStudent<File> {
  const others = student.files.filter((file) => isForOtherAssignment(file, graded));
  const own = student.files.filter((file) => file.exercise !== '' && !others.includes(file));

  // A student with nothing for this assignment may have uploaded the wrong file, so the teacher decides.
  if (graded.length === 0 || others.length === 0 || own.length === 0) return student;

  const isInFolderOf = (files: readonly File[], { file }: File): boolean =>
    files.some((one) => parentOf(one.file) === parentOf(file));
  const answersMissingTask = ({ exercise }: File): boolean =>
    graded.some(({ tasks }) => tasks.includes(exercise)) && !own.some((one) => one.exercise === exercise);

  // A file from week 4 stays if it is in the same zip or folder as week 5's files, and answers a task of week 5 that
  // has no other answer. The student probably meant it to count.
  const aside = others.filter((file) => !(isInFolderOf(own, file) && answersMissingTask(file)));

  // A damaged file names no task and no assignment, so it goes with the other files in its folder.
  const damaged = student.files.filter(
    (file) => file.exercise === '' && isInFolderOf(aside, file) && !isInFolderOf(own, file),
  );

  const titles = [...new Set(aside.map(({ made_for }) => made_for!.title))].sort();
  const remarks = titles.map((title): Remark => ({
    kind: 'set aside',
    text: `The submission for “${title}” is set aside, because that is another assignment.`,
  }));
  return {
    ...student,
    files: student.files.filter((file) => !aside.includes(file) && !damaged.includes(file)),
    remarks: [...student.remarks, ...remarks],
  };
}
