/** The sheet of the hand-ins on the page. */
import { computed, signal } from '@preact/signals';
import { STEPS } from '../grading/steps';
import { puzzleSetOf, titleOfPuzzleSet } from '../lessons/puzzle-set';
import { idsOfTasks, nameOf, nameOfStep, ownTexts } from '../share/course';
import { download } from '../ui/download';
import { title } from './course-form';
import { course, notJudged, own, progress, results, rows } from './hand-ins';
import { bundled, tasksSetUp } from './set-up';
import { sheetAsCsv, sheetOf } from './sheet';

/** The students' names, one in each line. They are not stored. */
export const classList = signal('');

/** Until every file is judged, nobody can tell what is missing. */
export const isComplete = computed(() => progress.value === null && notJudged.value === 0);

/** The course in the form, if no other was dropped and some hand-in belongs to it, or none is judged yet. */
export const setUpCourse = computed(() => {
  if (course.value !== null) return null;
  const tasks = tasksSetUp(bundled.value);
  const ids = idsOfTasks(tasks);
  const isMeant =
    results.value.length === 0
      ? ids.length > 0
      : results.value.some(({ exercise }) => ids.includes(exercise));
  return isMeant ? { ...tasks, title: title.value.trim() || 'untitled' } : null;
});

/** The texts of the exercises and steps that are known here. Later ones replace earlier ones of the same id. */
export const knownTexts = computed(() => [
  ...bundled.value.map(({ text }) => text),
  ...ownTexts(course.value ?? tasksSetUp(bundled.value)),
  ...own.value.values(),
]);

export const textOfExercise = (id: string): string | undefined =>
  knownTexts.value.findLast((text) => nameOf(text)?.id === id);

const titles = computed(() => {
  const named = knownTexts.value.flatMap((text) => nameOf(text) ?? nameOfStep(text) ?? []);
  const tasks = course.value ?? setUpCourse.value;
  const ids = new Set([
    ...(tasks ? idsOfTasks(tasks) : []),
    ...results.value.map(({ exercise }) => exercise),
  ]);
  const puzzles = [...ids].flatMap((id) => {
    const set = puzzleSetOf(id);
    return set ? [{ id, title: titleOfPuzzleSet(set) }] : [];
  });
  return new Map([...bundled.value, ...puzzles, ...STEPS, ...named].map(({ id, title }) => [id, title]));
});

export const sheet = computed(() => {
  const tasks = course.value ?? setUpCourse.value;
  return sheetOf(rows.value, {
    set: tasks && idsOfTasks(tasks),
    titles: titles.value,
    points: tasks?.points,
    classList: classList.value.split('\n'),
  });
});

export function exportSheet(): void {
  download('sheet.csv', 'text/csv', `\ufeff${sheetAsCsv(sheet.value)}`);
}
