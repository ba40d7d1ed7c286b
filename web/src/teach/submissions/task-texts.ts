/** The texts of the teacher's tasks by which submissions are graded: assigned, dropped, or shared by their own link. */
import { computed, signal } from '@preact/signals';
import { bundledExercises } from '../../lessons/exercise/bundled-exercises';
import { nameOf, nameOfStep, ownTexts } from '../../share/assignment';
import { droppedAssignment, earlierTexts } from '../assignment/graded-assignment';
import { linkedExercises } from '../assignment/linked-exercises';
import { bundled, tasksInForm } from '../assignment/set-up';
import { readOnly } from '../../state/read-only';

const state = {
  /** The dropped tasks that were in no assignment, by id. */
  droppedTasks: signal<ReadonlyMap<string, string>>(new Map()),
};

export const { droppedTasks } = readOnly(state);

export function addDroppedTask(id: string, text: string): void {
  state.droppedTasks.value = new Map(droppedTasks.value).set(id, text);
}

export function forgetDroppedTasks(): void {
  state.droppedTasks.value = new Map();
}

/** Everything besides the salt that decides a verdict: the texts of the teacher's tasks, with their answer keys. */
export const taskTexts = computed(() => {
  const assigned = ownTexts(droppedAssignment.value ?? tasksInForm(bundled.value));
  return JSON.stringify([assigned, earlierTexts.value, [...droppedTasks.value], [...linkedExercises()]]);
});

/** The texts of the teacher's own tasks: those in the graded assignment, and the dropped ones that it lacks. */
export async function ownTextsNow(): Promise<string[]> {
  const ofAssignment = ownTexts(
    droppedAssignment.value ?? tasksInForm(await bundledExercises().catch(() => [])),
  );
  return [...tasksById([...droppedTasks.value.values(), ...ofAssignment]).values()];
}

/** The exercises that were shared by their own link, except those with the ID of a bundled one or of one in `texts`. */
export async function linkedBesides(texts: readonly string[]): Promise<Map<string, string>> {
  const others = linkedExercises();
  for (const { id } of await bundledExercises().catch(() => [])) others.delete(id);
  for (const text of texts) others.delete(nameOf(text)?.id ?? '');
  return others;
}

/** The last text of each task. */
function tasksById(texts: readonly string[]): Map<string, string> {
  return new Map(texts.map((text) => [(nameOf(text) ?? nameOfStep(text))?.id ?? text, text]));
}
