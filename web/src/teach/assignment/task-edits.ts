/** Adds tasks to the assignment's form, removes them, and changes their points and budgets. */
import type { Budget } from '../../lessons/exercise/bundled-exercises';
import { DEFAULT_POINTS } from '../../share/assignment';
import { budgets, editForm, exercises, formNow, idsInForm, lessons, ownTasks, points } from './form';

export function givePoints(id: string, maxPoints: number): void {
  editForm({ points: { ...formNow().points, [id]: maxPoints } });
}

/** Call this before adding a task. It then starts with the points that most tasks have, unless it had some before. */
export function giveUsualPoints(id: string): void {
  const ids = idsInForm(formNow());
  if (ids.includes(id) || points.value.has(id)) return;

  const all = ids.map((other) => points.value.get(other) ?? DEFAULT_POINTS);
  const countOf = (worth: number): number => all.filter((other) => other === worth).length;
  const [usual = DEFAULT_POINTS] = all.toSorted((one, other) => countOf(other) - countOf(one));
  if (usual !== DEFAULT_POINTS) givePoints(id, usual);
}

export function changeBudget(id: string, budget: Budget): void {
  editForm({ budgets: { ...budgets.value, [id]: budget } });
}

const toggled = (ids: readonly string[], id: string): string[] =>
  ids.includes(id) ? ids.filter((other) => other !== id) : [...ids, id];

export function toggleLesson(id: string): void {
  editForm({ lessons: toggled(lessons.value, id) });
}

export function toggleExercise(id: string): void {
  giveUsualPoints(id);
  editForm({ exercises: toggled(exercises.value, id) });
}

/** A generated set's settings are part of its id, so changing them replaces the task. It keeps its points. */
export function replaceExercise(id: string, changed: string): void {
  const maxPoints = points.value.get(id);
  if (maxPoints !== undefined) givePoints(changed, maxPoints);

  editForm({ exercises: [...new Set(exercises.value.map((other) => (other === id ? changed : other)))] });
}

export function removeOwn(id: string): void {
  editForm({ own: ownTasks.value.filter((other) => other.id !== id) });
}
