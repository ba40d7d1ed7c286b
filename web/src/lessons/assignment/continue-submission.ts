/**
 * Lets a student continue from a submission that she drops on the page, as when she moves to another computer.
 * This finds the submission's assignment, and its author among the students in this browser. Then it merges each
 * file into that student's work. Where the two differ, the student chooses, so no work is lost.
 */
import { correctedNameIn, isSmallCorrection } from '../../grading/corrected-name';
import { currentAssignment, openAssignment } from '../../panels/tasks/assignment';
import type { SubmittedFile } from '../../panels/files/own-submission';
import { programs } from '../../panels/programs';
import {
  assignmentNamedIn,
  identityOf,
  isSameAssignment,
  nameOfAssignment,
  randomId,
  type AssignmentName,
} from '../../share/assignment-id';
import { idOfStep, type Assignment } from '../../share/assignment';
import { isCode } from '../../share/submission-files';
import { profileIdIn } from '../../share/profile-id';
import { readCodeSubmission } from '../../share/shared-program';
import { storedAssignments } from '../../site/assignment';
import { notify } from '../../state/browser/notices';
import { importOrNotify } from '../../state/browser/parts';
import { rereadWork } from '../../state/browser/saved-work';
import { nameOfStudent, student, studentName } from '../../state/learner/student';
import { showPlace } from '../../ui/dialogs';
import { plural } from '../../ui/format';
import { codeTaskOf, statusOfStep, titleOfStep } from '../answers/code';
import { addEarlierName, isCorrectedIn, storedNamesOf } from '../answers/earlier-names';
import { isAnswerTo, storeEarlierFile, storeOutdated } from '../answers/edited';
import { joinAnswer, joinCode, joinDraft } from '../answers/join';
import { migrate } from '../answers/migrate';
import { ownerIn, type Owner } from '../answers/owner';
import {
  askAboutAuthor,
  continueAs,
  possibleAuthors,
  studentsNamed,
  studentWithProfile,
  unusedProfileNamed,
  type Author,
} from '../answers/people';
import { setProfileId } from '../answers/profile-id';
import { givenIn, questionIdsOf, withOnlyGiven } from '../answers/questions';
import { extrasIn, type TaskExtras } from '../answers/record-file';
import { judgeAnswer, scored } from '../answers/score';
import { statusOf } from '../answers/status';
import { hasStoredWork } from '../answers/stored-work';
import { isSameTypedName } from '../answers/task';
import { bundledExercises, type BundledExercise } from '../exercise/bundled-exercises';
import { exercisesOf, type AssignmentTask } from './tasks';
import { MAX_NAME_LENGTH } from '../state/current';
import { studentNameIn } from '../answers/student-name';

interface Submission {
  files: readonly SubmittedFile[];
  name: string;
  assignment: Assignment;
  bundled: readonly BundledExercise[];
}

function nameIn({ text }: SubmittedFile): string {
  const name = isCode(text) ? nameInCode(text) : (correctedNameIn(text) ?? studentNameIn(text));
  return name?.trim().slice(0, MAX_NAME_LENGTH) ?? '';
}

function nameInCode(text: string): string | undefined {
  const submission = readCodeSubmission(text);
  return 'place' in submission ? undefined : submission.studentName;
}

/** Returns false if there is no assignment for the files, or if they are from several students. */
export async function continueFrom(files: readonly SubmittedFile[]): Promise<boolean> {
  const [name, ...others] = files.map(nameIn).filter((one) => one !== '');
  if (name === undefined || others.some((other) => !isSameTypedName(other, name))) return false;

  const [madeFor] = files.flatMap(({ text }) => assignmentNamedIn(text) ?? []);
  const assignment = madeFor ? assignmentWith(madeFor) : currentAssignment.peek();
  if (!assignment) {
    if (!madeFor || currentAssignment.peek() === null) return false;
    notify(
      `This submission is for another assignment, “${madeFor.title}”. Open that assignment’s link, and drop it again.`,
      'bad',
    );
    return true;
  }

  const bundled = await importOrNotify(bundledExercises);
  if (bundled === null) return true;
  if (assignment !== currentAssignment.peek()) openAssignment(assignment);

  await loadForAuthor({ files, name, assignment, bundled });
  return true;
}

function assignmentWith(name: AssignmentName): Assignment | undefined {
  const all = [currentAssignment.peek() ?? [], storedAssignments()].flat();
  const exact = all.find((one) => identityOf(one) === name.identity);
  return exact ?? all.find((one) => isSameAssignment(nameOfAssignment(one), name));
}

async function loadForAuthor(submission: Submission): Promise<void> {
  const author = await authorOf(submission);
  if (author.is === 'known') return load(submission, author.id);

  askAboutAuthor(submission.name, author.ids, {
    answered: (id) =>
      load(submission, id ?? unusedProfileNamed(submission.name, hasStoredWork) ?? randomId()),
    again: () => loadForAuthor(submission),
  });
}

/** Two students may share a name (namesakes), so the random profile ID in the files decides where it can. */
async function authorOf(submission: Submission): Promise<Author> {
  const profileIds = submission.files.flatMap(({ text }) => profileIdIn(text) ?? []);
  const known = studentWithProfile(profileIds, submission.name);
  if (known !== undefined) return { is: 'known', id: known };

  // Up to release 2.0, a submission had no profile ID. The page could not remember a reply about such a file, and
  // would ask on every drop. So it trusts the name, if only one student has it.
  const namesakes = studentsNamed(submission.name);
  if (profileIds.length === 0 && namesakes.length === 1) return { is: 'known', id: namesakes[0]! };

  const current = student.peek();
  const isNameless = studentName.peek().trim() === '';
  const hasOldWork = isNameless && (await hasBegun(submission));
  const ids = possibleAuthors(submission.name, (id) => hasStoredWork(id) || (id === current && hasOldWork));
  if (ids.length > 0) return { is: 'unclear', ids };

  return { is: 'known', id: namesakes[0] ?? (isNameless ? current : randomId()) };
}

async function hasBegun({ assignment, bundled }: Submission): Promise<boolean> {
  const exercises = exercisesOf(assignment, bundled, '').flatMap(({ known }) =>
    known ? statusOf(known.task) : [],
  );
  const steps = await Promise.all((assignment.steps ?? []).map(statusOfStep));
  return hasStoredWork() || [...exercises, ...steps].some(({ label }) => label !== '');
}

async function load({ files, name, assignment, bundled }: Submission, author: string): Promise<void> {
  const owner = ownerIn(assignment, author);

  /** After a small correction of her name, a file's task is still generated from the earlier one. */
  function tasksFor({ text }: SubmittedFile): AssignmentTask[] {
    const earlier = studentNameIn(text) ?? '';
    const isCorrected = correctedNameIn(text) !== undefined && isSmallCorrection(earlier, name);
    if (isCorrected) addEarlierName('corrected', earlier, author);

    return exercisesOf(assignment, bundled, name, owner).map(({ id, known }) => ({
      id,
      known: known && { ...known, task: { ...known.task, studentName: isCorrected ? earlier : name } },
    }));
  }

  const loaded: SubmittedFile[] = [];
  for (const file of files) {
    const madeFor = assignmentNamedIn(file.text);
    if (madeFor && !isSameAssignment(madeFor, nameOfAssignment(assignment))) continue;

    const fits = await (isCode(file.text)
      ? loadCode(file, assignment, owner)
      : loadAnswer(file, tasksFor(file)));
    if (fits) loaded.push(file);
  }
  if (loaded.length === 0) {
    notify(
      `This submission is damaged, or is not for “${assignment.title}”. Open its assignment’s link, and drop it again.`,
      'bad',
    );
    return;
  }

  // A zip's record file holds the drafts of all its tasks.
  for (const record of new Set(loaded.flatMap((file) => file.record ?? []))) {
    for (const { id, known } of exercisesOf(assignment, bundled, name, owner)) {
      if (known) await joinDraft(known.task, known.title, extrasIn(record, id));
    }
  }

  // Her next upload must have the same ID as this one, even if she has saved other files in this browser.
  const [profileId] = loaded.flatMap(({ text }) => profileIdIn(text) ?? []);
  if (profileId !== undefined) setProfileId(profileId, author);

  // An older file must not undo the correction of her name.
  const isOlderName = isCorrectedIn(storedNamesOf(author), name) && nameOfStudent(author) !== '';
  continueAs(author, isOlderName ? nameOfStudent(author) : name);
  // The editor stores code outside `localStorage`, so the task list would not notice a change to it.
  rereadWork();
  showPlace('lessons');

  const sentences = [`Loaded the submission of ${name}.`];
  if (loaded.length < files.length)
    sentences.push(
      `Skipped ${plural(files.length - loaded.length, 'file')}: damaged, or for another assignment.`,
    );
  notify(sentences.join(' '), sentences.length > 1 ? 'info' : 'good');
}

/** A zip from an earlier release only tells when it was saved. */
const extrasOf = ({ record, savedAt }: SubmittedFile, id: string): TaskExtras =>
  record === undefined ? { at: savedAt } : extrasIn(record, id);

/** Returns false if the file is damaged, or answers none of these tasks. */
async function loadAnswer(file: SubmittedFile, tasks: readonly AssignmentTask[]): Promise<boolean> {
  const { text } = file;
  const found = tasks.find(({ known }) => known && isAnswerTo(known.task, text));
  if (!found?.known) return false;

  const { task, title } = found.known;
  const judged = await judgeAnswer(task, text);
  if (judged === null) return false;

  await migrate(task);
  const { at, dates, outdatedScore } = extrasOf(file, found.id);
  const answer = scored(task, text, judged);
  if (answer !== null && judged.exercise === found.id) {
    joinAnswer(task, title, { ...answer, at, dates });

    // Another version of the task may still have the questions that this one lacks.
    const ids = questionIdsOf(task);
    const removed = Object.keys(givenIn(text)).filter((id) => !ids.includes(id));
    if (ids.length > 0 && removed.length > 0)
      storeEarlierFile(task, { text: withOnlyGiven(text, removed), score: 0, at });
    return true;
  }

  // The answer does not fit the task as it is now, so it may be for an earlier version. Keep it as outdated, but only
  // if the file names its assignment. Otherwise, it may just as well be for another assignment.
  const isIntact = answer !== null || ['other-version', 'wrong-seed'].includes(judged.verdict);
  if (!isIntact || assignmentNamedIn(text) === undefined) return false;

  // If the file lacks the old score, assume the best. That is 0 for puzzles and for the verdict of a "What if?",
  // because a stored score counts only what students may see.
  const best = task.kind === 'puzzles' || task.kind === 'what-if' ? 0 : 1;
  storeOutdated(task, { text, score: outdatedScore ?? best, at });
  if (questionIdsOf(task).length > 0) storeEarlierFile(task, { text, score: 0, at });
  return true;
}

async function loadCode(file: SubmittedFile, { steps = [] }: Assignment, owner: Owner): Promise<boolean> {
  const { text } = file;
  const code = readCodeSubmission(text);
  if ('place' in code) return false;

  const step = steps.find((one) => idOfStep(one) === code.step);
  if (step === undefined || (await programs()) === null) return false;

  const task = codeTaskOf(step, owner);
  await joinCode(task, titleOfStep(task), { ...extrasOf(file, task.id), step, text, code });
  return true;
}
