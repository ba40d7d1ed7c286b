/** Builds an assignment from the form. Its answer keys are sealed (encrypted) with the form's secret, the salt. */
import { computed, signal } from '@preact/signals';
import {
  bundledExercises,
  type Budget,
  type BundledExercise,
} from '../../lessons/exercise/bundled-exercises';
import { examine } from '../../lessons/exercise/examiner';
import { generatedSetOf } from '../../share/generated-set';
import {
  idOfExercise,
  idsOfTasks,
  nameOf,
  DEFAULT_POINTS,
  ASSIGNMENT_LIMITS,
  type Assignment,
  type AssignmentExercise,
} from '../../share/assignment';
import { assignmentFileOf } from '../../share/assignment-link';
import { questionIn } from '../../share/single-question';
import { importOrNotify } from '../../state/browser/parts';
import { readOnly } from '../../state/read-only';
import {
  added,
  budgets,
  counts,
  due,
  earlier,
  editForm,
  exercises,
  formNow,
  idsInForm,
  isFromEarlierRelease,
  isOrdered,
  lessons,
  ownTasks,
  points,
  steps,
  title,
  version,
  type AssignmentForm,
  type OwnExercise,
} from './form';
import { stepsInOrder } from './steps';
import { sealEarlier } from './earlier-tasks';
import { isEdited, versionOf } from './form-version';
import { hasKeys, keysOf, resealed } from './keys';
import { isFilesOnly, noteStorable } from '../salts/secret-storage';
import { awaitingSalt, formSalt, generateFormSalt, isBlank, storedSpelling, storeSalt } from '../salts/salts';
import { sharedVersion } from '../salts/shared-version';
import { identityOf, randomId } from '../../share/assignment-id';
import { ensureIdentity, hasSalt } from './assignments';
import { showFeedback, showRefusal, type FeedbackMessage } from './form-message';

/** What the form still lacks, or null if it is complete. */
export const missing = computed(() => {
  if (title.value.trim() === '') return 'Give the assignment a title.';
  const ids = idsInForm(formNow());
  const twice = ids.find((id, nth) => ids.indexOf(id) < nth);
  if (twice !== undefined) return `An exercise and a step have the same id, ${twice}. Remove one of them.`;
  if (exercises.value.length + ownTasks.value.length > ASSIGNMENT_LIMITS.exercises)
    return `An assignment has at most ${ASSIGNMENT_LIMITS.exercises} exercises and questions. Remove some.`;
  return lessons.value.length + ids.length === 0 ? 'Choose at least one lesson, exercise or step.' : null;
});

const state = {
  /** Empty until loaded. */
  bundled: signal<readonly BundledExercise[]>([]),
};

export const { bundled } = readOnly(state);

export async function loadBundled(): Promise<void> {
  state.bundled.value = (await importOrNotify(bundledExercises)) ?? bundled.value;
}

/** The kinds of exercise whose answers depend on the salt. */
const SALTED = ['predict', 'tune', 'bug', 'puzzles'];

export const dependsOnSalt = (kind: string): boolean => SALTED.includes(kind);

/** Titles of the chosen exercises that need a salt. */
export const saltedExercises = computed((): string[] => {
  const chosen = bundled.value.filter(({ id }) => exercises.value.includes(id));
  return [...chosen, ...ownTasks.value]
    .filter(
      ({ text }) => questionIn(text) === null && dependsOnSalt((JSON.parse(text) as { kind: string }).kind),
    )
    .map((exercise) => exercise.title);
});

export const unsalted = computed(() => (hasSalt.value ? [] : saltedExercises.value));

/** Builds the assignment and stores its salt. Reports a missing key or exercise, and returns null. */
export async function assignmentFromForm(): Promise<Assignment | null> {
  const identity = ensureIdentity();

  // Read the salt now: the field may change while the key is computed.
  const salt = storedSpelling(formSalt.value) ?? formSalt.value.normalize('NFC');
  const all = await importOrNotify(bundledExercises);
  if (all === null) return null;
  const key = isBlank(salt) ? undefined : await examine({ ask: 'key', salt });
  if (key === null) return null;

  // After a reload the field is empty, and sharing that would change every student's tasks.
  const shared = awaitingSalt();
  if (shared && shared.key !== key) {
    const text = `Open the private file of “${shared.title}” first. To start over with a new salt, press “Duplicate”.`;
    showRefusal(text);
    return null;
  }

  if (key === undefined && sharedVersion.value?.key !== undefined) {
    showRefusal(`Enter the salt of “${sharedVersion.value.title}” first.`);
    return null;
  }

  const sealed = await sealOwn(salt);
  if (sealed === null) return null;
  const sealedEarlier = await sealEarlier(salt);
  if (key !== undefined) storeSalt(title.value.trim(), key, salt);

  // An unchanged assignment from an earlier release keeps its link and its file.
  const derived = identityOf({ title: title.value.trim(), key: key ?? '' });
  return withHistory({
    ...added.value?.[''],
    ...(identity === derived ? {} : { identity }),
    title: title.value.trim(),
    ...(due.value.trim() === '' ? {} : { due: due.value.trim() }),
    ...(key === undefined ? {} : { key }),
    lessons: [...lessons.value].sort(),
    ...tasksInForm(all, sealed, sealedEarlier),
    ...(counts.value && { counts: counts.value }),
  });
}

/** Adds the IDs of the assignment's versions. All edits since it was last built make one new version. */
function withHistory(assignment: Assignment): Assignment {
  const form = formNow();
  if (form.version === undefined && isUnchangedSinceEarlierRelease(assignment))
    editForm({ version: versionOf(form) });
  else if (isEdited(form))
    editForm({ version: versionOf(form, [...(form.version?.history ?? []), randomId()]) });

  const { history } = version.value!;
  return history.length > 0 ? { ...assignment, history } : assignment;
}

/** Such an assignment keeps its link and its file. The earliest releases did not note what they had shared. */
function isUnchangedSinceEarlierRelease(assignment: Assignment): boolean {
  const shared = sharedVersion.value;
  return shared ? assignmentFileOf(shared) === assignmentFileOf(assignment) : isFromEarlierRelease();
}

/** The custom exercises, with their answer keys sealed under this salt. Reports why that failed, and returns null. */
async function sealOwn(secret: string): Promise<OwnExercise[] | null> {
  const all: OwnExercise[] = [];
  for (const exercise of ownTasks.value) {
    const text = hasKeys(exercise.text) ? await sealOne(exercise, secret) : exercise.text;
    if (text === null) return null;
    all.push({ ...exercise, text });
  }
  return all;
}

async function sealOne(exercise: OwnExercise, secret: string): Promise<string | null> {
  const text = await resealed(exercise.text, secret);
  if (text === null) {
    showRefusal(
      `The answers to “${exercise.title}” are encrypted with another salt. Open the file of that assignment here, and enter its salt once.`,
    );
    return null;
  }
  if (isBlank(secret)) {
    showFeedback(saltRequest(exercise.title));
    return null;
  }

  noteStorable([text]);

  // The form takes the sealed text in two cases. If the keys were sealed with another salt, grading would otherwise
  // need that one too. If secrets must not be stored, keys that anyone can open must not stay in the form.
  const isOpen = (await keysOf(exercise.text, [])) !== null;
  if (isFilesOnly.value || !isOpen) {
    editForm({ own: ownTasks.value.map((one) => (one === exercise ? { ...one, text } : one)) });
  }
  return text;
}

function saltRequest(exercise: string): FeedbackMessage {
  const sentences = [`“${exercise}” needs a salt, which hides its answers from students.`];
  const shared = sharedVersion.value;
  if (shared) {
    sentences.push(
      'You already shared this assignment without one. A salt changes its puzzles, predictions and bug hunts, so students would have to redo them. To avoid that, put the task in a new assignment.',
    );
  }
  return {
    text: sentences.join(' '),
    good: false,
    remedy: { text: shared ? 'Add a salt anyway' : 'Add a salt', press: generateFormSalt },
  };
}

export function inUsualOrder(ids: readonly string[], all: readonly BundledExercise[]): string[] {
  const bundledIds = all.map(({ id }) => id).filter((id) => ids.includes(id));
  return [...bundledIds, ...ids.filter((id) => !bundledIds.includes(id))];
}

/** The exercises and steps in the form, with their points. `all` are the bundled exercises. */
export function tasksInForm(
  all: readonly BundledExercise[],
  custom: readonly OwnExercise[] = ownTasks.value,
  earlierTexts: readonly string[] = earlier.value ?? [],
): Pick<Assignment, 'exercises' | 'steps' | 'points' | 'earlier'> {
  const ids = isOrdered.value ? exercises.value : inUsualOrder(exercises.value, all);
  const chosen = ids.flatMap((id) => {
    const bundled = all.find((one) => one.id === id);
    if (bundled) return [inAssignment(bundled, budgets.value)];
    return generatedSetOf(id) ? [{ id }] : [];
  });

  const allExercises = [...chosen, ...custom.map(({ text }) => ({ text }))];
  const versions = earlierTexts.filter((text) => custom.some(({ id }) => id === nameOf(text)?.id));
  const tasks = {
    exercises: allExercises.map((exercise) => ({ ...added.value?.[idOfExercise(exercise)], ...exercise })),
    ...(steps.value.length === 0 ? {} : { steps: stepsInOrder() }),
    ...(versions.length === 0 ? {} : { earlier: versions }),
  };

  const pointsOfTasks = idsOfTasks(tasks).map((id) => [id, points.value.get(id) ?? DEFAULT_POINTS] as const);
  if (pointsOfTasks.every(([, maxPoints]) => maxPoints === DEFAULT_POINTS)) return tasks;
  return { ...tasks, points: Object.fromEntries(pointsOfTasks) };
}

export function inAssignment(
  exercise: BundledExercise,
  changed: AssignmentForm['budgets'],
): AssignmentExercise {
  const [given, chosen] = [exercise.budget, changed[exercise.id]];
  const same = chosen?.actions === given?.actions && chosen?.time_ms === given?.time_ms;
  if (chosen === undefined || same) return { id: exercise.id };
  return { text: withBudget(exercise.text, chosen) };
}

/** An exercise with a changed budget. The assignment carries its full text, since judging goes by that. */
export function withBudget(text: string, budget: Budget): string {
  // Drop `$schema`: its path is valid only inside this project.
  return JSON.stringify({ ...(JSON.parse(text) as object), $schema: undefined, budget });
}
