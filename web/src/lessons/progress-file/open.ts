/** Opens a progress file: finds whose work it is, and adds it to what that person has in this browser. */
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
import { openDialog } from '../../ui/dialogs';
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

/** Everything is loaded before the first change, so that a file never arrives in part. */
interface Arrival {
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

async function restoreForAuthor(arrival: Arrival): Promise<void> {
  const { saved, editor } = arrival;
  const records = await editor.allRecords();
  const hasWork = (id: string): boolean =>
    hasStoredWork(id) ||
    records.some(({ isOwn, owner = ORIGINAL_OWNER }) => isOwn && studentOf(owner) === id);

  const author = authorOf(saved, hasWork);
  if (author.is === 'known') return restore(arrival, author.id);

  // She may have just started here, beside a namesake.
  const unused = () => unusedProfileNamed(saved.name, hasWork) ?? newAuthorOf(saved);
  askAboutAuthor(saved.name, author.ids, {
    answered: (id) => inOneTabAtATime(() => restore(arrival, id ?? unused())),
    again: () => inOneTabAtATime(() => restoreForAuthor(arrival)),
  });
}

/** Makes the file's profile hers. A name that she has here stays unless she has corrected it, because her tasks depend on it. */
function claim(saved: SavedProgress, author: string): void {
  const here = nameOfStudent(author);
  const isCorrected =
    isCorrectedIn(saved.work['earlier-names'], here) && !isCorrectedIn(storedNamesOf(author), saved.name);

  if (here === '' || (isCorrected && saved.name !== '')) giveName(saved.name, author);
  else if (saved.name !== '' && !isSameTypedName(saved.name, here))
    addEarlierName('elsewhere', saved.name, author);

  if (saved.profile && storedProfileId(author) === undefined) setProfileId(saved.profile, author);
  else if (storedProfileId(author) !== idOfFile(saved)) joinProfile(idOfFile(saved), author);
}

async function restore({ saved, editor, bundled }: Arrival, author: string): Promise<void> {
  // At once, so that another tab finds her.
  claim(saved, author);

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

  // The list must look up the code again, which the editor stores.
  rereadWork();
  openDialog.value = 'lessons';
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

const nameOfKey = (key: string): string => textOfSlot(readLearnerKey(key)!);

function travels(name: string, text: string): boolean {
  const slot = slotOf(name);
  return slot !== null && joinOf(slot, text) !== null;
}

async function addWork(work: SavedProgress['work'], bundled: Arrival['bundled']): Promise<void> {
  const tasks = assignedTasks(bundled);
  const left = new Map(Object.entries(work).filter(([name, text]) => travels(name, text)));

  for (const { task, title } of tasks) {
    const name = nameOfKey(answerKey(task));
    const answer = answerIn(objectIn(left.get(name))['answer']);
    if (answer === null || !needsComparing(task, answer.score)) continue;

    joinAnswer(task, title, answer);
    left.delete(name);
  }

  batch(() => {
    for (const [name, text] of left) {
      const slot = slotOf(name)!;
      const key = learnerKey(slot.name, student.peek(), slot.assignment);
      const joined = joinedText(joinOf(slot, text)!, readWork(key), text);
      if (joined !== readWork(key)) storeAchievement(key, joined);
    }
    storeAllMarks();
  });

  for (const { task, title } of tasks) {
    const draft = left.get(nameOfKey(draftKey(task)));
    const isOther = draft !== undefined && draft !== readWork(draftKey(task)) && !objectIn(draft)['blank'];
    if (isOther) await joinDraft(task, title, { draft, draftAt: dateIn(objectIn(draft)['at']) });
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
