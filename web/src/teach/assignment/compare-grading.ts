/** Whether two versions of an assignment give every submission the same points. */
import { readStepFile, stepVersionOf } from '../../grading/steps';
import { isSameJson } from '../../lessons/answers/same-json';
import type { BundledExercise } from '../../lessons/exercise/bundled-exercises';
import { nameOf, pointsOf } from '../../share/course';
import { objectIn } from '../../state/browser/saved-work';
import { idsInForm, type CourseForm } from './course-form';
import { hasKeys, keysOf } from './keys';
import { knownSalts } from '../salts/salts';
import { gradedPartsOf } from './task-changes';

/** "unknown" means that some answer keys need a salt that this browser lacks. */
export type Comparison = 'same' | 'different' | 'unknown';

export async function compareGrading(
  one: CourseForm,
  other: CourseForm,
  bundled: readonly BundledExercise[],
  salts: readonly string[] = knownSalts(),
): Promise<Comparison> {
  if (!isSameJson(rulesOf(one, bundled), rulesOf(other, bundled))) return 'different';

  // With the same rules, both have the same tasks in this order.
  const otherTexts = textsOf(other);
  let comparison: Comparison = 'same';

  for (const [nth, text] of textsOf(one).entries()) {
    const pair = [text, otherTexts[nth]!] as const;
    if (objectIn(pair[0])['sealed'] === objectIn(pair[1])['sealed']) continue;

    const [keys, otherKeys] = await Promise.all(pair.map((task) => rightAnswersOf(task, salts)));
    if (!keys || !otherKeys) comparison = 'unknown';
    else if (!isSameJson(keys, otherKeys)) return 'different';
  }
  return comparison;
}

/** What to tell a teacher who has dropped a file, and also has a version in this browser. */
export function droppedFileWarning(file: string, comparison: Comparison, isFileInUse = true): string | null {
  if (comparison === 'same') return null;

  const grades = comparison === 'different' ? 'grades' : 'may grade';
  const inUse = isFileInUse ? 'and the file is now in use' : 'which is in use again because you edited it';
  return `${file} ${grades} differently from this browser’s version, ${inUse}.`;
}

/** The teacher's own tasks in the order of their IDs, each followed by its earlier versions. */
function textsOf({ own, earlier = [] }: CourseForm): string[] {
  const sorted = own.toSorted((one, other) => (one.id < other.id ? -1 : 1));

  return sorted.flatMap(({ id, text }) => {
    // A task that was removed and added again has an earlier version that grades nobody.
    const versions = earlier.filter(
      (one) => nameOf(one)?.id === id && rulesOfTask(one) !== rulesOfTask(text),
    );
    return [text, ...versions];
  });
}

/** Everything but the answer keys and the salt. */
function rulesOf(form: CourseForm, bundled: readonly BundledExercise[]) {
  const ids = idsInForm(form);
  const budgetOf = (id: string) => form.budgets[id] ?? bundled.find((one) => one.id === id)?.budget ?? null;
  const ownSteps = form.steps.flatMap((step) => ('text' in step ? [readStepFile(step.text)] : []));

  return {
    points: ids.sort().map((id) => [id, pointsOf(form.points, id)]),
    budgets: form.exercises.toSorted().map(budgetOf),
    tasks: textsOf(form).map(rulesOfTask),
    steps: ownSteps.map((step) => stepVersionOf(step).version ?? '').sort(),
    counts: form.counts ?? null,
  };
}

/** An answer names its question's ID and version, and its options' IDs. So better wording changes no grade. */
function rulesOfTask(task: string): string {
  const { asks, ...rest } = objectIn(task);
  // An earlier version in a file may be damaged.
  const questions = Array.isArray(asks) ? asks.filter(Boolean) : [];

  const unworded = JSON.stringify(questions, (key, value: unknown) => (key === 'says' ? undefined : value));
  return gradedPartsOf(JSON.stringify({ ...rest, asks: JSON.parse(unworded) as unknown }));
}

/** Leaves out reasons and notes. Null if none of the salts opens the keys. */
async function rightAnswersOf(task: string, salts: readonly string[]): Promise<object | null> {
  const keys = hasKeys(task) ? await keysOf(task, salts) : { asks: [] };
  if (keys === null) return null;

  const answers = new Map<string, unknown>();
  for (const { id, choices = [], value, tolerance = 0 } of keys.asks) {
    if (choices.length > 0) answers.set(id, choices.toSorted());
    else if (value !== undefined) answers.set(id, { value, tolerance });
  }
  return Object.fromEntries(answers);
}
