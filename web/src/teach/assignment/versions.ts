/**
 * Decides whether a dropped assignment file replaces the version that the page is using. Each version has a history,
 * which lists the IDs of the versions before it and its own. A file that was made by editing the version in use
 * replaces it. If any other file grades differently, the teacher is asked.
 */
import { signal } from '@preact/signals';
import { descendsFrom, joinedHistory, type Comparison } from '../../grading/versions';
import {
  bundledExercises,
  type Budget,
  type BundledExercise,
} from '../../lessons/exercise/bundled-exercises';
import { identityOf } from '../../share/assignment-id';
import { idOfExercise, ownTexts, unknownAssignmentFields, type Assignment } from '../../share/assignment';
import { assignmentFileOf } from '../../share/assignment-link';
import { digest } from '../../share/digest';
import { importOrNotify } from '../../state/browser/parts';
import { readOnly } from '../../state/read-only';
import { fillInSalt, fittingSalt } from '../salts/salt-files';
import { isBlank, isOtherSalt, knownSalts, saltOf } from '../salts/salts';
import { noteStorable } from '../salts/secret-storage';
import {
  assignmentInForm,
  browserVersionOf,
  editAssignment,
  switchTo,
  type TeacherAssignment,
} from './assignments';
import { compareForms } from './compare-grading';
import type { AssignmentFile } from './assignment-files';
import { editForm, ownOf, version, type AssignmentForm, type OwnExercise } from './form';
import type { FeedbackMessage } from './form-message';
import { historyOf, versionOf } from './form-version';
import { droppedAssignment, gradeForDropped, gradeForForm } from './graded-assignment';
import { inUsualOrder, withBudget } from './set-up';

/** Turns an assignment back into the fields of the form that edits it. */
export function formOf(assignment: Assignment, all: readonly BundledExercise[]): AssignmentForm {
  const form = { exercises: [] as string[], budgets: {} as Record<string, Budget>, own: [] as OwnExercise[] };
  for (const one of assignment.exercises) {
    const id = idOfExercise(one);
    const bundled = all.find((other) => other.id === id);
    if ('id' in one) form.exercises.push(id);
    else {
      const { budget } = JSON.parse(one.text) as { budget?: Budget };
      // A bundled exercise with a changed budget still counts as bundled.
      if (budget && bundled && withBudget(bundled.text, budget) === one.text) {
        form.exercises.push(id);
        form.budgets[id] = budget;
      } else form.own.push(...ownOf(one.text));
    }
  }
  const { title, due = '', lessons, steps = [], points } = assignment;
  return {
    title,
    due,
    lessons,
    steps,
    points,
    counts: assignment.counts,
    earlier: assignment.earlier,
    ...form,
    ...(inUsualOrder(form.exercises, all).join() !== form.exercises.join() && { isOrdered: true }),
    added: unknownAssignmentFields(assignment),
  };
}

/** Compares an assignment's file with this browser's version. */
export async function compareWithFile(
  stored: TeacherAssignment | null,
  file: Assignment,
  salts = knownSalts(),
): Promise<Comparison> {
  if (stored === null) return 'same';
  // After a reload, the salt's field may be empty although the assignment has one.
  if (!isBlank(stored.salt) && isOtherSalt(file, stored.salt)) return 'different';

  const all = await importOrNotify(bundledExercises);
  return all ? compareForms(stored.form, formOf(file, all), all, salts) : 'unknown';
}

const contentOf = ({ file: _file, ...assignment }: AssignmentFile): Assignment => assignment;

const digestOf = (file: AssignmentFile): string => digest(assignmentFileOf(contentOf(file)));

/** A file that was dropped for grading, of an assignment that this browser does not store. */
function droppedVersionOf(identity: string): Assignment | null {
  const dropped = droppedAssignment.peek();
  return dropped?.file && identityOf(dropped) === identity ? dropped : null;
}

/**
 * How a file relates to the version in use. `first`: there is no such version. `newer`: the file descends from it.
 * `same`: both grade alike. `declined`: the teacher has rejected this file before. `unclear`: only she can choose.
 */
export type VersionRelation = 'first' | 'newer' | 'same' | 'declined' | 'unclear';

export async function relationOf(file: AssignmentFile): Promise<VersionRelation> {
  const stored = browserVersionOf(identityOf(file));
  const dropped = droppedVersionOf(identityOf(file));
  if (!stored && !dropped) return 'first';
  if (descendsFrom(file.history, stored ? historyOf(stored.form) : dropped!.history)) return 'newer';

  const salts = [...knownSalts(), (await fittingSalt(file.key)) ?? ''];
  const all = await bundledExercises().catch(() => []);
  const isSame = stored
    ? (await compareWithFile(stored, file, salts)) === 'same'
    : dropped!.key === file.key &&
      (await compareForms(formOf(dropped!, all), formOf(file, all), all, salts)) === 'same';

  if (isSame) return 'same';
  return stored?.form.version?.declined.includes(digestOf(file)) ? 'declined' : 'unclear';
}

/** Replaces this browser's version. If the two grade alike, the submissions for both stay known. */
export async function openInForm(file: AssignmentFile, gradesAlike = false): Promise<FeedbackMessage | null> {
  const all = await importOrNotify(bundledExercises);
  if (all === null) return null;

  const assignment = contentOf(file);
  const identity = identityOf(assignment);
  const earlier = browserVersionOf(identity)?.form.version ?? droppedVersionOf(identity);

  // Undo has to restore both the assignment that was in the form, and the version that the file replaces.
  const before = assignmentInForm();
  editAssignment(identity);
  const replaced = assignmentInForm();

  // A file with a salt has its keys encrypted.
  if (assignment.key !== undefined) noteStorable([...ownTexts(assignment), ...(assignment.earlier ?? [])]);

  const known = assignment.key === undefined ? '' : saltOf(assignment);
  const form: AssignmentForm = { ...formOf(assignment, all), identity };
  form.version = versionOf(form, joinedHistory(assignment.history, gradesAlike ? earlier?.history : []));
  if (!switchTo({ form, salt: known ?? '', shared: assignment })) return null;
  if (droppedVersionOf(identity)) gradeForForm();

  const isSaltKnown = known !== undefined || (await fillInSalt());
  const salted = isSaltKnown ? '' : ' Drop its private file too, or enter the salt.';
  return {
    text: `“${assignment.title}” is open for editing.${salted}`,
    good: true,
    remedy: {
      text: 'Undo',
      press() {
        switchTo(replaced);
        switchTo(before);
      },
    },
  };
}

/** Adds the history of a file that grades like the version in use. A stored assignment must be open in the form. */
export function addHistoryOf(file: Assignment): void {
  const dropped = droppedAssignment.peek();
  if (dropped && droppedVersionOf(identityOf(file))) {
    gradeForDropped({ ...dropped, history: joinedHistory(dropped.history, file.history) });
  } else if (file.history) {
    const own = version.peek() ?? UNSAVED;
    editForm({ version: { ...own, history: joinedHistory(own.history, file.history) } });
  }
}

/** For a form that has no history yet. */
const UNSAVED = { history: [], digest: '', declined: [] };

export interface VersionQuestion {
  file: AssignmentFile;
  /** Whether the version in use descends from the file's. */
  isOlder: boolean;
  useFile(): Promise<void>;
}

const state = {
  /** The files that grade differently from the version in use. No totals are saved until the teacher has chosen. */
  versionQuestions: signal<readonly VersionQuestion[]>([]),
};

export const { versionQuestions } = readOnly(state);

export function askAbout(file: AssignmentFile, useFile: () => Promise<void>): void {
  const stored = browserVersionOf(identityOf(file));
  const inUse = stored ? historyOf(stored.form) : droppedVersionOf(identityOf(file))?.history;

  const others = versionQuestions.peek().filter((one) => digestOf(one.file) !== digestOf(file));
  state.versionQuestions.value = [...others, { file, isOlder: descendsFrom(inUse, file.history), useFile }];
}

export async function answer(question: VersionQuestion, usesFile: boolean): Promise<void> {
  const identity = identityOf(question.file);
  if (usesFile) {
    await question.useFile();
  } else if (browserVersionOf(identity)) {
    editAssignment(identity);
    const own = version.peek() ?? UNSAVED;
    editForm({ version: { ...own, declined: [...own.declined, digestOf(question.file)] } });
  }
  state.versionQuestions.value = versionQuestions.peek().filter((one) => one !== question);
}

export function dropVersionQuestions(): void {
  state.versionQuestions.value = [];
}
