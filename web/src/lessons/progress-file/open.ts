/**
 * Opens a progress file, which "Save my progress" writes. It finds the file's author among the students in this
 * browser, or adds a new one. Then it switches to that student, and merges the file's work into hers.
 */
import { batch } from '@preact/signals';
import { textOf } from '../../files/decoded';
import { LARGEST_PROGRESS_FILE } from '../../files/progress-file';
import { addToList, openAssignment } from '../../panels/tasks/assignment';
import { leaveTask } from '../../panels/tasks/leave-task';
import { programs } from '../../panels/programs';
import { identityOf } from '../../share/assignment-id';
import { assignmentKey, currentAssignment, listedAssignments, storedAssignment } from '../../site/assignment';
import { notify } from '../../state/browser/notices';
import { importOrNotify } from '../../state/browser/parts';
import { objectIn, readWork, rereadWork } from '../../state/browser/saved-work';
import { storeCodingLanguage, storedCodingLanguage } from '../../state/learner/coding-language';
import { leaveActivity } from '../../state/learner/learning';
import { storeAchievement } from '../../state/learner/progress';
import { rememberFirstTitle } from '../../state/learner/step-titles';
import {
  learnerKey,
  nameOfStudent,
  readLearnerKey,
  slotOf,
  student,
  textOfSlot,
} from '../../state/learner/student';
import { showPlace } from '../../ui/dialogs';
import { differencesOf } from '../answers/differences';
import { joinAnswer, joinDraft } from '../answers/join';
import { ORIGINAL_OWNER, ownerIn, studentOf } from '../answers/owner';
import { addEarlierName, isCorrectedIn, storedNamesOf } from '../answers/earlier-names';
import { giveName } from '../answers/names';
import { askAboutAuthor, continueAs, unusedProfileNamed } from '../answers/people';
import { joinProfile, setProfileId, storedProfileId } from '../answers/profile-id';
import { questionIdsOf } from '../answers/questions';
import { answerIn, answerOf, dateIn } from '../answers/store';
import { hasStoredWork } from '../answers/stored-work';
import { isSameTypedName } from '../answers/task';
import { answerKey, draftKey, type Answerable } from '../answers/task';
import { bundledExercises, type BundledExercise } from '../exercise/bundled-exercises';
import { authorOf, idOfFile, newAuthorOf } from './author';
import { contentsOf } from './contents';
import { assignedTasks, completeRecords, storeAllMarks } from './complete';
import { readProgressFile, type SavedProgress } from './format';
import { joinedText, joinOf } from './joins';
import { inOneTabAtATime } from './one-tab';

type Editor = NonNullable<Awaited<ReturnType<typeof programs>>>;

/** The file, and all that merging it needs. These load first, so that a failed download cannot leave it half merged. */
interface LoadedFile {
  saved: SavedProgress;
  editor: Editor;
  bundled: readonly BundledExercise[];
}

export async function openProgress(file: File): Promise<void> {
  const saved = await progressIn(file);
  if (typeof saved === 'string') {
    notify(`${file.name}: ${saved}. Your progress has not changed.`, 'bad');
    return;
  }

  const [editor, bundled] = await Promise.all([programs(), importOrNotify(bundledExercises)]);
  if (editor && bundled) await inOneTabAtATime(() => restoreForAuthor({ saved, editor, bundled }));
}

/** Returns what is wrong if the file cannot be read. */
async function progressIn(file: File): Promise<SavedProgress | string> {
  try {
    const read = readProgressFile(await textOf(file, LARGEST_PROGRESS_FILE));
    if (!('place' in read)) return read;
    return read.place === 'file'
      ? `this file ${read.message}`
      : `this file is damaged: ${read.place} ${read.message}`;
  } catch (failure) {
    return (failure as Error).message;
  }
}

async function restoreForAuthor(loaded: LoadedFile): Promise<void> {
  const { saved, editor } = loaded;
  const records = await editor.allRecords();
  const hasWork = (id: string): boolean =>
    hasStoredWork(id) ||
    records.some(({ isOwn, owner = ORIGINAL_OWNER }) => isOwn && studentOf(owner) === id);

  const author = authorOf(saved, hasWork);
  if (author.is === 'known') return restore(loaded, author.id);

  // If the author is none of those students, she may have just typed her name here. Then use that empty profile.
  const otherAuthor = () => unusedProfileNamed(saved.name, hasWork) ?? newAuthorOf(saved);
  askAboutAuthor(saved.name, author.ids, {
    answered: (id) => inOneTabAtATime(() => restore(loaded, id ?? otherAuthor())),
    again: () => inOneTabAtATime(() => restoreForAuthor(loaded)),
  });
}

/**
 * Gives the author the file's name and profile ID. A name that she already has here usually stays, because some tasks
 * are generated from it. The exception is a correction: she is "Ann Le" here, and the file says that she has changed
 * that to "Ann Lee".
 */
function mergeNameAndProfile(saved: SavedProgress, author: string): void {
  const nameHere = nameOfStudent(author);
  const isCorrected =
    isCorrectedIn(saved.work['earlier-names'], nameHere) && !isCorrectedIn(storedNamesOf(author), saved.name);

  if (nameHere === '' || (isCorrected && saved.name !== '')) giveName(saved.name, author);
  else if (saved.name !== '' && !isSameTypedName(saved.name, nameHere))
    addEarlierName('elsewhere', saved.name, author);

  if (saved.profile && storedProfileId(author) === undefined) setProfileId(saved.profile, author);
  else if (storedProfileId(author) !== idOfFile(saved)) joinProfile(idOfFile(saved), author);
}

export async function restore({ saved, editor, bundled }: LoadedFile, author: string): Promise<void> {
  // Do this before any `await`, so that another tab that opens her file finds this student.
  mergeNameAndProfile(saved, author);

  // An open exercise would store its draft over the file's.
  await (author === student.peek() ? leaveActivity() : leaveTask());
  continueAs(author);

  addAssignments(saved);
  await completeRecords(bundled);
  if (student.peek() !== author) {
    notify('Another person took over while the file was opening. Open it again.', 'bad');
    return;
  }
  await addWork(saved.work, bundled);

  if (saved.language && !storedCodingLanguage()) storeCodingLanguage(saved.language);
  const hasTwoVersions = await editor.addSavedPrograms(
    saved.programs.map(({ assignment, ...program }) => ({ ...program, owner: `${author}/${assignment}` })),
  );

  // The editor stores code outside `localStorage`, so the task list would not notice a change to it.
  rereadWork();
  showPlace('lessons');
  notify(reportOn(saved, hasTwoVersions), 'good');
}

/** The browser keeps its own version of an assignment, which may be the newer one. */
function addAssignments({ assignments, open, stepTitles }: SavedProgress): void {
  for (const { first, ...step } of stepTitles) rememberFirstTitle(step, first);

  for (const saved of assignments) {
    const assignment = storedAssignment(assignmentKey(identityOf(saved))) ?? saved;
    if (identityOf(saved) === open && currentAssignment.peek() === null) openAssignment(assignment);
    else addToList(assignment);
  }
}

/** A progress file names each text by its storage key, without the part that says whose it is. */
const nameOfKey = (key: string): string => textOfSlot(readLearnerKey(key)!);

function isAllowedInFile(name: string, text: string): boolean {
  const slot = slotOf(name);
  return slot !== null && joinOf(slot, text) !== null;
}

async function addWork(work: SavedProgress['work'], bundled: LoadedFile['bundled']): Promise<void> {
  const tasks = assignedTasks(bundled);
  const remaining = new Map(Object.entries(work).filter(([name, text]) => isAllowedInFile(name, text)));

  // First, merge the answers about which the student may have to choose.
  for (const { task, title } of tasks) {
    const name = nameOfKey(answerKey(task));
    const answer = answerIn(objectIn(remaining.get(name))['answer']);
    if (answer === null || !needsComparing(task, answer.score)) continue;

    joinAnswer(task, title, answer);
    remaining.delete(name);
  }

  // Everything else merges by a fixed rule.
  batch(() => {
    for (const [name, text] of remaining) {
      const slot = slotOf(name)!;
      const key = learnerKey(slot.name, student.peek(), slot.assignment);
      const joined = joinedText(joinOf(slot, text)!, readWork(key), text);
      if (joined !== readWork(key)) storeAchievement(key, joined);
    }
    storeAllMarks();
  });

  // That rule keeps the browser's draft if both have one, so offer the file's draft as a choice.
  for (const { task, title } of tasks) {
    const draft = remaining.get(nameOfKey(draftKey(task)));
    const isDifferent =
      draft !== undefined && draft !== readWork(draftKey(task)) && !objectIn(draft)['blank'];
    if (isDifferent) await joinDraft(task, title, { draft, draftAt: dateIn(objectIn(draft)['at']) });
  }
}

/** Whether the scores cannot tell which answer to keep. */
function needsComparing(task: Answerable, score: number): boolean {
  const ours = answerOf(task);
  return ours !== null && (ours.score === score || questionIdsOf(task).length > 0);
}

function reportOn(saved: SavedProgress, hasTwoVersions: boolean): string {
  const whose = saved.name === '' ? 'your progress' : `the progress of ${saved.name}`;
  const contents = contentsOf(saved);
  const sentences = [contents === '' ? `Opened ${whose}.` : `Opened ${whose}: ${contents}.`];

  if (hasTwoVersions)
    sentences.push('This browser had other code for a step. Both versions are under “Steps and programs”.');

  for (const assignment of listedAssignments()) {
    if (differencesOf(ownerIn(assignment)).length > 0)
      sentences.push(`In “${assignment.title}”, choose which answers to keep.`);
  }
  return sentences.join(' ');
}
