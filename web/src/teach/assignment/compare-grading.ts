/** Whether two versions of the assignment's form give every submission the same points. */
import { compareGrading, type Comparison, type Graded } from '../../grading/versions';
import type { BundledExercise } from '../../lessons/exercise/bundled-exercises';
import { knownSalts } from '../salts/salts';
import type { AssignmentForm } from './form';
import { keysOf } from './keys';
import { inAssignment } from './set-up';

export function compareForms(
  one: AssignmentForm,
  other: AssignmentForm,
  bundled: readonly BundledExercise[],
  salts: readonly string[] = knownSalts(),
): Promise<Comparison> {
  return compareGrading(gradedIn(one, bundled), gradedIn(other, bundled), (task) => keysOf(task, salts));
}

function gradedIn(form: AssignmentForm, bundled: readonly BundledExercise[]): Graded {
  const chosen = form.exercises.map((id) => {
    const known = bundled.find((one) => one.id === id);
    return known ? inAssignment(known, form.budgets) : { id };
  });

  return {
    exercises: [...chosen, ...form.own.map(({ text }) => ({ text }))],
    steps: [...form.steps],
    points: form.points ?? {},
    earlier: form.earlier ?? [],
    ...(form.counts && { counts: form.counts }),
  };
}
