/** Where each student's feedback goes in the zip. */
import type { Student } from '../../grading/class/sheet';
import { fileName } from '../../ui/download';

/** File systems allow 255 bytes, and a character takes up to four. */
const LONGEST_NAME = 60;

/** One path for each student. Namesakes and the members of a team are told apart by a number. */
export function feedbackPaths(students: readonly Student[]): string[] {
  const taken = new Set<string>();

  return students.map((student) => {
    const wanted = pathOnPlatform(student) ?? pathByName(student);
    let path = wanted;
    for (let nth = 2; taken.has(path); nth++) path = wanted.replace(/\.\w+$/, `-${nth}$&`);

    taken.add(path);
    return path;
  });
}

function pathByName({ name, id }: Student): string {
  return `${fileName(`${name} ${id}`.slice(0, LONGEST_NAME), 'student')}.html`;
}

/** Canvas takes feedback only for an upload of the student's latest attempt. */
function pathOnPlatform({ files }: Student): string | undefined {
  const answers = files.filter(({ exercise }) => exercise !== '');
  const uploads = (answers.length > 0 ? answers : files).flatMap(({ uploaders }) => uploaders);

  const latestFirst = uploads.toSorted((one, other) => (other.order ?? 0) - (one.order ?? 0));
  return latestFirst.find(({ feedbackPath }) => feedbackPath !== undefined)?.feedbackPath;
}
