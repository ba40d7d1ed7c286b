/** Saves the current student's work as one file. The essay uses this too, so it must not need the playground. */
import { tooLarge } from '../../files/decoded';
import { LARGEST_PROGRESS_FILE, PROGRESS_FILE_PREFIX } from '../../files/progress-file';
import { identityOf } from '../../share/assignment-id';
import { nameOfStep, type Assignment } from '../../share/assignment';
import { withoutEarlierTasks, withoutKeys } from '../../share/assignment-link';
import { readProgramFile } from '../../share/shared-program';
import { currentAssignment, listedAssignments } from '../../site/assignment';
import { markDownloaded, readWork } from '../../state/browser/saved-work';
import { storedCodingLanguage } from '../../state/learner/coding-language';
import type { WorkRecord } from '../../state/learner/program-records';
import { firstTitleOf } from '../../state/learner/step-titles';
import { learnerKey, student, studentName, textOfSlot } from '../../state/learner/student';
import { download, fileName } from '../../ui/download';
import { assignmentOf, ORIGINAL_OWNER, studentOf } from '../answers/owner';
import { profileIdOf } from '../answers/profile-id';
import { storedKeysOf } from '../answers/stored-work';
import { progressFileOf, type SavedProgram, type SavedProgress } from './format';
import { joinOf } from './joins';

/** `records` are all programs in this browser. */
export function currentProgress(records: readonly WorkRecord[]): SavedProgress {
  const assignments = listedAssignments();
  return {
    name: studentName.peek(),
    work: currentWork(),
    assignments: assignments.map((one) => withoutKeys(withoutEarlierTasks(one))),
    open: currentAssignment.peek() ? identityOf(currentAssignment.peek()!) : '',
    programs: records.flatMap(savedProgramsOf),
    stepTitles: assignments.flatMap(stepTitlesOf),
    language: storedCodingLanguage(),
  };
}

function currentWork(): Record<string, string> {
  const id = student.peek();
  const work: Record<string, string> = {};

  for (const slot of storedKeysOf(id)) {
    // An answer that an earlier release stored under her name may be in the first student's key, and not in her own.
    const text = readWork(learnerKey(slot.name, id, slot.assignment));
    if (text !== null && joinOf(slot, text)) work[textOfSlot(slot)] = text;
  }
  return work;
}

/** A Raft in Go is left out: it is large, and its source is in a folder on the learner's machine. */
function savedProgramsOf({ file, isOwn, changedAt, owner = ORIGINAL_OWNER }: WorkRecord): SavedProgram[] {
  if (!isOwn || studentOf(owner) !== student.peek() || 'go' in readProgramFile(file)) return [];
  return [{ assignment: assignmentOf(owner), file, changedAt: Math.max(0, Math.round(changedAt)) }];
}

function stepTitlesOf({ steps = [] }: Assignment): SavedProgress['stepTitles'] {
  const names = steps.flatMap((step) => ('text' in step ? (nameOfStep(step.text) ?? []) : []));
  return names.map((name) => ({ ...name, first: firstTitleOf(name) }));
}

/** Returns the file's name. Throws if the file would be too large to open again. */
export function downloadProgress(progress: SavedProgress): string {
  const file = new Blob([progressFileOf({ ...progress, profile: profileIdOf() })]);
  if (file.size > LARGEST_PROGRESS_FILE)
    throw new Error(
      `Your work ${tooLarge(LARGEST_PROGRESS_FILE)}. Save your largest programs as files, and delete them.`,
    );

  const name = `${fileName(`${PROGRESS_FILE_PREFIX} ${progress.name}`, PROGRESS_FILE_PREFIX)}.json`;
  download(name, 'application/json', file);
  const saved = storedKeysOf(student.peek()).filter((slot) => textOfSlot(slot) in progress.work);
  markDownloaded(saved.map(({ key }) => key));
  return name;
}
