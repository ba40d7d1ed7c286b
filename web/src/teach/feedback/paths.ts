/** Where each student's feedback goes in the zip. */
import { lettersOf } from '../../grading/class/names';
import type { Roster } from '../../grading/class/roster';
import type { Student } from '../../grading/class/sheet';
import { moodlePathOfParticipant } from '../../grading/class/upload-names';
import type { Uploader } from '../../grading/class/uploaders';
import { fileName } from '../../ui/download';

/** File systems allow 255 bytes, and a character takes up to four. */
const LONGEST_NAME = 60;

/** One path for each student. Namesakes and the members of a team on Canvas are told apart by a number. */
export function feedbackPaths(students: readonly Student[], roster: Roster | null): string[] {
  const taken = new Set<string>();

  return students.map((student) => {
    const wanted = pathOnPlatform(student, roster) ?? pathByName(student);
    let path = wanted;
    for (let nth = 2; taken.has(path); nth++) path = wanted.replace(/\.\w+$/, `-${nth}$&`);

    taken.add(path);
    return path;
  });
}

function pathByName({ name, id }: Student): string {
  return `${fileName(`${name} ${id}`.slice(0, LONGEST_NAME), 'student')}.html`;
}

function pathOnPlatform(student: Student, roster: Roster | null): string | undefined {
  const upload = latestUpload(student);
  if (upload?.platform !== 'Moodle' || roster === null) return upload?.feedbackPath;

  // Moodle names a team's upload with the team's number, but its importer takes every number for a participant's.
  if (roster.platform !== 'Moodle') return isOfTeam(upload, student) ? undefined : upload.feedbackPath;

  const participant = student.entry?.platformId;
  if (!participant) return undefined;
  return participant === upload.id ? upload.feedbackPath : moodlePathOfParticipant(participant);
}

const isOfTeam = ({ name }: Uploader, { entry }: Student): boolean =>
  name !== '' && lettersOf(name) === lettersOf(entry?.team ?? '');

/** Canvas takes feedback only for an upload of the student's latest attempt. */
function latestUpload({ files }: Student): Uploader | undefined {
  const answers = files.filter(({ exercise }) => exercise !== '');
  const uploads = (answers.length > 0 ? answers : files).flatMap(({ uploaders }) => uploaders);

  const latestFirst = uploads.toSorted((one, other) => (other.order ?? 0) - (one.order ?? 0));
  return latestFirst.find(({ feedbackPath }) => feedbackPath !== undefined);
}
