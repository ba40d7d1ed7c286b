/** One table may hold the files of several weeks. A student's work for another week says nothing about this one. */
import { isForOtherAssignment, type AssignmentName } from '../../../share/assignment-id';
import { parentOf } from '../../../share/submission-files';
import type { Placed, Result } from '../../results';
import { indexBy } from '../names/index-by';
import { PLATFORMS } from '../submissions/platforms';
import type { Identified, Remark } from './students';

/** Gives a student's files in another week's export the uploader that she is in this week's, so that she has one row. */
export function withExportsJoined<File extends Placed>(
  all: readonly File[],
  graded: readonly AssignmentName[] = [],
): readonly File[] {
  if (graded.length === 0) return all;

  const isOther = (file: File): boolean => isForOtherAssignment(file, graded);
  const isOwn = (file: File): boolean => file.exercise !== '' && !isOther(file);
  const uploads = [...indexBy(all, ({ uploaders }) => [uploaders[0]?.key]).values()];
  const ownByPerson = indexBy(
    uploads.flatMap((files) => files.find(isOwn) ?? []),
    (file) => [personOf(file)],
  );

  const joined = new Map<File, File>();
  for (const files of uploads) {
    const other = files.find(isOther);
    const person = other && personOf(other);
    if (!person || files.some(isOwn)) continue;

    const [own, ...namesakes] = ownByPerson.get(person) ?? [];
    if (!own || namesakes.length > 0 || areNamesakes(own, other)) continue;
    for (const file of files) joined.set(file, { ...file, uploaders: own.uploaders });
  }
  return all.map((file) => joined.get(file) ?? file);
}

function personOf({ uploaders: [uploader] }: Placed): string | undefined {
  const field = uploader && PLATFORMS[uploader.platform].acrossExports;
  return field && uploader[field] ? `${uploader.platform} ${uploader[field]}` : undefined;
}

/** Two IDs in one export are two students, and one of them has uploaded the wrong file. */
function areNamesakes(one: Placed, other: Placed): boolean {
  const idOf = ({ uploaders }: Placed): string => uploaders[0]!.id;
  const exportOf = (upload: Placed): string => parentOf(upload.file.split(`_${idOf(upload)}_`)[0]!);
  return idOf(one) !== idOf(other) && exportOf(one) === exportOf(other);
}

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
