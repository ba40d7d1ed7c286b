/** One table may hold the files of several weeks. A student's work for another week says nothing about this one. */
import type { AssignmentName } from '../../share/assignment-id';
import { parentOf } from '../../share/hand-in-files';
import type { Result } from '../results';
import { isForOtherAssignment } from './reasons';
import type { Identified, Remark } from './students';

export function withOthersSetAside<File extends Result>(
  student: Identified<File>,
  graded: readonly AssignmentName[] = [],
): Identified<File> {
  const others = student.files.filter((file) => isForOtherAssignment(file, graded));
  const own = student.files.filter((file) => file.exercise !== '' && !others.includes(file));

  // A student with nothing for this assignment may have uploaded the wrong file, so the teacher decides.
  if (graded.length === 0 || others.length === 0 || own.length === 0) return student;

  const isBeside = (files: readonly File[], { file }: File): boolean =>
    files.some((one) => parentOf(one.file) === parentOf(file));
  const fillsGap = ({ exercise }: File): boolean =>
    graded.some(({ tasks }) => tasks.includes(exercise)) && !own.some((one) => one.exercise === exercise);

  // Inside this assignment's submission, the only answer to one of its tasks is probably meant to count.
  const aside = others.filter((file) => !(isBeside(own, file) && fillsGap(file)));
  const damaged = student.files.filter(
    (file) => file.exercise === '' && isBeside(aside, file) && !isBeside(own, file),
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
