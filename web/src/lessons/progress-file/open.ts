/** Opens a progress file: finds whose work it is, and adds it to what that person has in this browser. */
import { batch } from '@preact/signals';
import { textOf } from '../../files/decoded';
import { LARGEST_PROGRESS_FILE } from '../../files/progress-file';
import { addToList, openCourse } from '../../panels/course';
import { programs } from '../../panels/programs';
import { identityOf, randomId } from '../../share/assignment-id';
import { assignmentKey, course, listedAssignments, storedCourse } from '../../site/assignment';
import { notify } from '../../state/browser/notices';
import { importOrNotify } from '../../state/browser/parts';
import { objectIn, readWork, rereadWork } from '../../state/browser/saved-work';
import { storeCodingLanguage, storedCodingLanguage } from '../../state/learner/coding-language';
import { leaveActivity } from '../../state/learner/learning';
import { storeAchievement } from '../../state/learner/progress';
import { rememberFirstTitle } from '../../state/learner/step-titles';
import { FIRST_STUDENT, hasLearnedAnything, student, studentName } from '../../state/learner/student';
import { openDialog } from '../../ui/dialogs';
import { differencesOf } from '../answers/differences';
import { joinAnswer, joinDraft } from '../answers/join';
import { ownerIn } from '../answers/owner';
import { continueAs, studentNamed, unnamedWorkQuestion } from '../answers/people';
import { setProfileId, storedProfileId } from '../answers/profile-id';
import { questionIdsOf } from '../answers/sheet';
import { answerIn, answerOf, dateIn } from '../answers/store';
import { keyOfName, nameOfKey } from '../answers/stored-work';
import { answerKey, draftKey, type Answerable } from '../answers/task';
import { bundledExercises, type BundledExercise } from '../exercise/bundled-exercises';
import { contentsOf } from './contents';
import { assignedTasks, completeRecords, storeAllMarks } from './complete';
import { readProgressFile, type SavedProgress } from './format';
import { isPortable, joinedText } from './rules';
import { currentProgress } from './save';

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
  if (editor && bundled) await restoreForAuthor({ saved, editor, bundled });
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
  const { name } = arrival.saved;
  const current = { id: student.peek(), name: studentName.peek().trim() };

  const known = studentNamed(name);
  if (known !== undefined) return restore(arrival, known);
  if (name !== '' && current.name !== '') return restore(arrival, randomId());

  if (current.name === '' && !(await hasWork(arrival.editor))) {
    // The first student's assignments inherit practice answers, which the file's author may not have had.
    return restore(arrival, current.id === FIRST_STUDENT ? randomId() : current.id);
  }
  if (name === current.name) return restore(arrival, current.id);

  openDialog.value = 'lessons';
  unnamedWorkQuestion.value = {
    name: name || current.name,
    isOfFile: name === '',
    reply(isSame) {
      unnamedWorkQuestion.value = null;
      // The student may have typed a name instead of replying.
      if (studentName.peek().trim() !== current.name) return restoreForAuthor(arrival);
      return restore(arrival, isSame ? current.id : randomId());
    },
  };
}

async function hasWork(editor: Editor): Promise<boolean> {
  const { work, programs: code } = currentProgress(await editor.allRecords());
  const hasAnswers = Object.keys(work).some((name) => /task-|^lessons|^steps-solved/.test(name));
  return hasAnswers || code.length > 0 || hasLearnedAnything();
}

async function restore({ saved, editor, bundled }: Arrival, author: string): Promise<void> {
  // An open exercise would store its draft over the file's.
  await leaveActivity();
  if (author !== student.peek() || saved.name !== '') continueAs(author, saved.name);
  if (saved.profile && storedProfileId(author) === undefined) setProfileId(saved.profile, author);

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
    const assignment = storedCourse(assignmentKey(identityOf(saved))) ?? saved;
    if (identityOf(saved) === open && course.peek() === null) openCourse(assignment);
    else addToList(assignment);
  }
}

async function addWork(work: SavedProgress['work'], bundled: Arrival['bundled']): Promise<void> {
  const tasks = assignedTasks(bundled);
  const left = new Map(Object.entries(work).filter(([name, text]) => isPortable(name, text)));

  for (const { task, title } of tasks) {
    const name = nameOfKey(answerKey(task));
    const answer = answerIn(objectIn(left.get(name))['answer']);
    if (answer === null || !needsComparing(task, answer.score)) continue;

    joinAnswer(task, title, answer);
    left.delete(name);
  }

  batch(() => {
    for (const [name, text] of left) {
      const key = keyOfName(name, student.peek());
      const joined = joinedText(name, readWork(key), text);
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
