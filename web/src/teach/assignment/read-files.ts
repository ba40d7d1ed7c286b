/** Reads dropped files into the form: an assignment, its salt, or the teacher's own tasks. */
import { batch } from '@preact/signals';
import { textOf } from '../../files/decoded';
import type { OpenExercise } from '../../engine/protocol/exercise-protocol';
import { rounded } from '../../grading/class/class-table/counting';
import { isSaltName } from '../../share/salt-spellings';
import { plural } from '../../ui/format';
import { isValidPoints, DEFAULT_POINTS, ASSIGNMENT_LIMITS } from '../../share/assignment';
import { kindOf } from '../../share/format';
import { editForm, exercises, fillIn, formNow, idsInForm, ownTasks, points } from './form';
import { compareForms } from './compare-grading';
import { assignmentIn, parseExercise } from './assignment-files';
import { addStep } from './steps';
import { replaceVersion, textBeforeEdit } from './earlier-tasks';
import { practiceWarning } from './keys';
import { fillInSalt, saltInFile } from '../salts/salt-files';
import { saltOf } from '../salts/salts';
import { lastSharedVersion, sharedVersion } from '../salts/shared-version';
import { identityOf } from '../../share/assignment-id';
import { browserVersionOf, knownIdentity, editAssignment } from './assignments';
import { showFeedback, withWarnings, type FeedbackMessage } from './form-message';
import { bundled } from './set-up';
import { askAbout, compareWithFile, openInForm, relationOf } from './versions';
import { givePoints, giveUsualPoints } from './task-edits';

const NEW_QUESTIONS =
  'Its changed questions count as new ones, so earlier answers keep their earlier key. To see or correct that key, edit the task.';

/**
 * Adds a custom exercise, replacing any with the same id. `reworded` has the IDs of the questions that, as the teacher
 * says, have only better wording. Returns null if an error was already shown.
 */
export async function addOwn(
  file: string,
  text: string,
  reworded?: ReadonlySet<string>,
): Promise<FeedbackMessage | null> {
  const reply = await parseExercise(text);
  if (reply === null) return null;
  if ('refused' in reply) {
    const { place, message } = reply.refused;
    return { text: `${file}: ${place}: ${message}`, good: false };
  }
  const { id, title: name } = reply.answer;
  const before = ownTasks.value.find((other) => other.id === id);

  // The task is worth the sum of its questions' points, unless the teacher has given it another weight.
  const weight = points.value.get(id) ?? DEFAULT_POINTS;
  const sum = pointsOfQuestions(reply.answer);
  const isReweighted = isValidPoints(sum) && sum !== weight && !(await hasOwnWeight(id));

  const replaced = replaceVersion(text, reworded);
  const exercise = { id, title: name, text: replaced.text };
  batch(() => {
    if (sum === undefined) giveUsualPoints(id);
    if (isReweighted) givePoints(id, sum);
    editForm({
      earlier: replaced.earlier,
      own: [...new Map(ownTasks.value.map((one) => [one.id, one])).set(id, exercise).values()],
      exercises: exercises.value.filter((other) => other !== id),
    });
  });

  const isAnother = before !== undefined && before.text !== text;
  const instead = isAnother ? `. It replaces “${before.title}”, which had the same id` : '';
  const newQuestionsWarning = replaced.hasNewQuestion && !reworded && NEW_QUESTIONS;
  const weightWarning =
    before && isReweighted && `The task is now worth ${plural(sum, 'point')} instead of ${weight}.`;
  const message = { text: `“${name}” is now in your assignment${instead}.`, good: true };
  return withWarnings(message, weightWarning, newQuestionsWarning, practiceWarning([exercise]));
}

/** Whether the teacher gave the task another weight than the sum of its questions' points. */
async function hasOwnWeight(id: string): Promise<boolean> {
  const weight = points.value.get(id);
  const text = textBeforeEdit(id);
  if (text === undefined) return exercises.value.includes(id) && weight !== undefined;

  const parsed = await parseExercise(text);
  const sum = parsed && 'answer' in parsed ? pointsOfQuestions(parsed.answer) : undefined;
  return (weight ?? DEFAULT_POINTS) !== (sum ?? DEFAULT_POINTS);
}

function pointsOfQuestions({ questions }: OpenExercise): number | undefined {
  return (
    questions &&
    rounded(questions.list.reduce((sum, question) => sum + question.points, questions.goalPoints))
  );
}

/** Loads a saved assignment for editing. Only a private file has the salt, but this browser may have stored it. */
async function loadAssignment(file: File): Promise<FeedbackMessage | null> {
  const read = await assignmentIn({ name: file.name, file });
  if ('place' in read) return { text: `${file.name}: ${read.place}: ${read.message}`, good: false };

  const assignment = { ...read, file: file.name };
  const relation = await relationOf(assignment);
  if (relation !== 'unclear' && relation !== 'declined') return openInForm(assignment, relation === 'same');

  // The teacher opened this file on purpose, so ask her again, even if she has declined it before.
  editAssignment(identityOf(assignment));
  await fillInSalt();
  askAbout(assignment, async () => showFeedback(await openInForm(assignment)));
  return null;
}

/** A reminder if edits changed the grading, because `verify`, an autograder and other browsers use the saved file. */
export async function saveReminder(): Promise<string | null> {
  const identity = knownIdentity();
  const saved = lastSharedVersion(identity);
  if (!saved || (await compareWithFile(browserVersionOf(identity), saved)) !== 'different') return null;

  return 'Your edits change the grading, so copy the link or save the file again.';
}

async function addFile(file: File): Promise<FeedbackMessage | null> {
  try {
    const text = await textOf(file, ASSIGNMENT_LIMITS.bytes);
    return kindOf(text) === 'assignment' ? await loadAssignment(file) : await addTaskFile(file.name, text);
  } catch (failure) {
    return { text: `${file.name}: ${(failure as Error).message}`, good: false };
  }
}

export async function addTaskFile(name: string, text: string): Promise<FeedbackMessage | null> {
  const before = formNow();
  const message = kindOf(text) === 'program' ? addStep(name, text) : await addOwn(name, text);
  const after = formNow();

  const isNewTask = idsInForm(after).length > idsInForm(before).length;
  if (!message?.good || isNewTask) return message;

  const isSame = (await compareForms(before, after, bundled.value)) === 'same';
  const remedy = { text: 'Undo', press: () => fillIn(before) };
  return withWarnings({ ...message, remedy }, !isSame && `${name} changes how this task is graded.`);
}

/** Says what became of the salts that were just read. */
async function saltMessage(salts: readonly string[]): Promise<FeedbackMessage> {
  await fillInSalt();
  const shared = sharedVersion.value;
  const known = shared && saltOf(shared);
  if (known && salts.some((one) => one.normalize() === known.trim().normalize()))
    return { text: `The salt of “${shared.title}” is filled in.`, good: true };

  if (shared?.key !== undefined && !known)
    return { text: `This is not the salt of “${shared.title}”.`, good: false };
  return { text: 'The salt was read. Now choose its assignment, or drop that file here.', good: true };
}

export async function addFiles(files: readonly File[]): Promise<void> {
  // The salts come first, so that an assignment's file finds its own.
  const saltFiles = files.filter(({ name }) => isSaltName(name));
  const salts = (await Promise.all(saltFiles.map(saltInFile))).filter((one) => one !== null);

  const all: FeedbackMessage[] = [];
  for (const file of files.filter((one) => !saltFiles.includes(one))) {
    const message = await addFile(file);
    if (message !== null) all.push(message);
  }

  const aboutSalt = salts.length > 0 ? await saltMessage(salts) : null;
  if (aboutSalt && (all.length === 0 || !aboutSalt.good)) all.push(aboutSalt);
  if (all.length === 0) return;

  const joined = { text: all.map(({ text }) => text).join(' '), good: all.every(({ good }) => good) };
  showFeedback(all.length === 1 ? all[0]! : withWarnings(joined, ...all.map(({ warning }) => warning)));
}
