/** Combines the work of two students of this browser who are one person, as if she had saved one's file and opened it. */
import { programs } from '../../panels/programs';
import { leaveTask } from '../../panels/tasks/leave-task';
import { readProgramFile } from '../../share/shared-program';
import { listedAssignments } from '../../site/assignment';
import { notify } from '../../state/browser/notices';
import { importOrNotify } from '../../state/browser/parts';
import { isStorageRefusing, readWork } from '../../state/browser/saved-work';
import { learnerKey, student } from '../../state/learner/student';
import { differencesOf } from '../answers/differences';
import { ORIGINAL_OWNER, ownerIn, studentOf } from '../answers/owner';
import { continueAs, removeStudent } from '../answers/people';
import { profileIdOf } from '../answers/profile-id';
import { bundledExercises } from '../exercise/bundled-exercises';
import { completeRecords } from './complete';
import { inOneTabAtATime } from './one-tab';
import { restore } from './open';
import { currentProgress } from './save';

/** Moves the work of `from` to `into`, who keeps her name and becomes the current student. */
export async function combineStudents(from: string, into: string): Promise<void> {
  const [editor, bundled] = await Promise.all([programs(), importOrNotify(bundledExercises)]);
  if (!editor || !bundled) return;

  await inOneTabAtATime(async () => {
    await leaveTask();
    continueAs(from);
    await completeRecords(bundled);
    const records = await editor.allRecords();
    if (student.peek() !== from) return;

    const saved = { ...currentProgress(records), profile: profileIdOf(from) };
    await restore({ saved, editor, bundled }, into);
    if (student.peek() !== into) return;

    // She has yet to choose between some answers, a Raft in Go and saved tests do not move, or the storage is full.
    const hasChoices = listedAssignments().some((one) => differencesOf(ownerIn(one)).length > 0);
    const hasGo = records.some(
      ({ file, owner = ORIGINAL_OWNER }) => studentOf(owner) === from && 'go' in readProgramFile(file),
    );
    const hasTests = readWork(learnerKey('saved-tests', from)) !== null;
    if (hasChoices || hasGo || hasTests || isStorageRefusing.peek())
      notify('Some work could not move yet, so the other person is still listed under “Someone else?”.');
    else await removeStudent(from);
  });
}
