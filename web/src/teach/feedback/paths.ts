/** Where each student's feedback goes in the zip. */
import type { Student } from '../../grading/class/class-table/class-table';
import type { Uploader } from '../../grading/class/submissions/uploaders';
import { feedbackNameOf } from '../../grading/feedback/feedback';
import { fileName } from '../../ui/download';

/** File systems allow 255 bytes, and a character takes up to four. */
const LONGEST_NAME = 60;

/**
 * One path for each student. It keeps the download's own prefix, by which the platform finds the student or the team.
 * Namesakes and the members of a team are told apart by a number.
 */
export function feedbackPaths(students: readonly Student[]): string[] {
  const taken = new Set<string>();

  return students.map((student) => {
    const wanted = latestUpload(student)?.feedbackPath ?? pathByName(student);
    let path = wanted;
    for (let nth = 2; taken.has(path); nth++) path = wanted.replace(/\.\w+$/, `-${nth}$&`);

    taken.add(path);
    return path;
  });
}

function pathByName(student: Student): string {
  return `${fileName(feedbackNameOf(student).slice(0, LONGEST_NAME), 'student')}.html`;
}

/** Canvas takes feedback only for an upload of the student's latest attempt. */
function latestUpload({ files }: Student): Uploader | undefined {
  const answers = files.filter(({ exercise }) => exercise !== '');
  const uploads = (answers.length > 0 ? answers : files).flatMap(({ uploaders }) => uploaders);

  const latestFirst = uploads.toSorted((one, other) => (other.order ?? 0) - (one.order ?? 0));
  return latestFirst.find(({ feedbackPath }) => feedbackPath !== undefined);
}
