/** The sheet of the hand-ins on the page. */
import { computed } from '@preact/signals';
import { columnFor, fillGradebook } from '../grading/class/gradebook';
import { missingWithPoints, sheetAsCsv, sheetOf } from '../grading/class/sheet';
import { asCsvFile } from '../grading/results';
import { STEPS } from '../grading/steps';
import { generatedSetOf } from '../share/generated-set';
import { idsOfTasks, nameOf, nameOfStep, ownTexts } from '../share/course';
import { download } from '../ui/download';
import { counts, title } from './course-form';
import { countsLatest, forgetAccepted, isAccepted } from './grading-choices';
import {
  course,
  currentMarks,
  gradedIdentity,
  isOutdated,
  judgedWith,
  linked,
  notJudged,
  own,
  preparing,
  progress,
  results,
  rows,
  salt,
  skippedFiles,
} from './hand-ins';
import { chosenColumn, chosenRows, roster, rosterSource } from './roster-state';
import { bundled, tasksSetUp } from './set-up';

/** Until every file is judged, nobody can tell what is missing. */
export const isComplete = computed(
  () => preparing.value === null && progress.value === null && notJudged.value === 0 && !isOutdated.value,
);

export const canExport = computed(
  () => isComplete.value && results.value.length > 0 && judgedWith.value === salt.value,
);

/** The course in the form, if no other was dropped and some hand-in belongs to it, or none is judged yet. */
export const setUpCourse = computed(() => {
  if (course.value !== null) return null;
  const tasks = tasksSetUp(bundled.value);
  const ids = idsOfTasks(tasks);
  const isMeant =
    results.value.length === 0
      ? ids.length > 0
      : results.value.some(({ exercise }) => ids.includes(exercise));
  return isMeant ? { ...tasks, title: title.value.trim() || 'untitled', counts: counts.value } : null;
});

// The teacher accepted certain totals, and another assignment would give others.
computed(() => JSON.stringify(course.value ?? tasksSetUp(bundled.value))).subscribe(forgetAccepted);

/** The texts of the exercises and steps that are known here. Later ones replace earlier ones of the same id. */
export const knownTexts = computed(() => [
  ...linked.value.values(),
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
    const set = generatedSetOf(id);
    return set ? [{ id, title: set.title }] : [];
  });
  return new Map([...bundled.value, ...puzzles, ...STEPS, ...named].map(({ id, title }) => [id, title]));
});

export const sheet = computed(() => {
  const tasks = course.value ?? setUpCourse.value;
  const identity = gradedIdentity();

  return sheetOf(rows.value, {
    assignments: tasks && identity ? [{ identity, title: tasks.title, tasks: idsOfTasks(tasks) }] : [],
    set: tasks && idsOfTasks(tasks),
    titles: titles.value,
    points: tasks?.points,
    roster: roster.value,
    skipped: isComplete.value ? skippedFiles.value : [],
    chosenRows: chosenRows.value,
    countsLatest: countsLatest.value,
    latestIn: tasks?.counts === 'latest' ? idsOfTasks(tasks) : [],
    marks: currentMarks.value,
    acceptsOtherVersion: isAccepted,
  });
});

export function exportSheet(): void {
  download('sheet.csv', 'text/csv', `\ufeff${sheetAsCsv(sheet.value)}`);
}

export function exportFiles(): void {
  download('hand-ins.csv', 'text/csv', asCsvFile([...rows.value, ...missingWithPoints(sheet.value)]));
}

export const assignmentTitle = computed(() => (course.value ?? setUpCourse.value)?.title ?? '');

export const gradeColumn = computed(
  () =>
    chosenColumn.value ?? (roster.value && columnFor(roster.value, assignmentTitle.value, sheet.value.most)),
);

/** The roster with the grades, once everything is graded and its column is known. */
export const gradebook = computed(() => {
  if (!canExport.value || roster.value === null || gradeColumn.value === null) return null;
  return fillGradebook(roster.value, sheet.value, gradeColumn.value);
});

export function exportGradebook(): void {
  const stem = rosterSource.value.file?.replace(/\.\w+$/, '') ?? 'roster';
  if (gradebook.value) download(`${stem}-graded.csv`, 'text/csv', gradebook.value.text);
}
