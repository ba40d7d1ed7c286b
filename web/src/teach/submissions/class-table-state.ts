/** Computes the page's class table, decides when its totals may be saved, and downloads them. */
import { computed } from '@preact/signals';
import {
  columnFor,
  fillGradebook,
  gradeColumns,
  knownMaximum,
  type DifferingCell,
} from '../../grading/class/gradebook/gradebook';
import { withClues } from '../../grading/class/class-list/class-list';
import { bestFitting } from '../../grading/class/class-list/list-file';
import type { Clues } from '../../grading/class/class-list/layout';
import { missingWithPoints, classTableOf } from '../../grading/class/class-table/class-table';
import { tableAsCsv } from '../../grading/class/class-table/table-csv';
import { cluesOf } from '../../grading/class/students/students';
import { matchedWorkIn } from '../../grading/class/class-table/suggestions';
import { STEPS } from '../../grading/steps';
import { asCsvFile } from '../../grading/compare-results';
import { identityOf } from '../../share/assignment-id';
import { generatedSetOf } from '../../share/generated-set';
import { idsOfTasks, nameOf, nameOfStep, ownTexts } from '../../share/assignment';
import { numberIn } from '../../share/typed-number';
import { download } from '../../ui/download';
import {
  droppedAssignment,
  gradedIdentity,
  gradedNames,
  results,
  setUpAssignment,
} from '../assignment/graded-assignment';
import { choices, choose, forgetChoices, isAccepted, isColumnTaken } from '../assignment/grading-choices';
import { preparing, startedAt } from './submissions';
import {
  candidates,
  confirmedColumnsOf,
  confirmedDoubts,
  decimalMark,
  draftColumns,
  forgetColumns,
  classListFile,
} from './class-list-state';
import { versionQuestions } from '../assignment/versions';
import { storeColumn, storedColumn } from './stored-columns';
import { marks } from './stored-marks';
import { gradingSalt } from './grading-salt';
import { droppedTasks } from './task-texts';
import { chosenFiles, chosenResults, unmarkedRows } from './submitted-files';
import { isOutdated, judgedWith, linked, notJudged, progress } from './grade-all';
import { bundled, tasksInForm } from '../assignment/set-up';

/** Until every file is judged, nobody can tell what is missing. */
export const isComplete = computed(
  () => preparing.value === null && progress.value === null && notJudged.value === 0 && !isOutdated.value,
);

export const canExport = computed(
  () => isComplete.value && chosenResults.value.length > 0 && judgedWith.value === gradingSalt.value,
);

// The teacher accepted certain totals, and an edit would give others.
computed(() => JSON.stringify(droppedAssignment.value ?? tasksInForm(bundled.value))).subscribe(() =>
  forgetChoices('accepted'),
);

/** The texts of the exercises and steps that are known here. Later ones replace earlier ones of the same id. */
export const knownTexts = computed(() => [
  ...linked.value.values(),
  ...bundled.value.map(({ text }) => text),
  ...droppedTasks.value.values(),
  ...ownTexts(droppedAssignment.value ?? tasksInForm(bundled.value)),
]);

export const textOfExercise = (id: string): string | undefined =>
  knownTexts.value.findLast((text) => nameOf(text)?.id === id);

const titles = computed(() => {
  const named = knownTexts.value.flatMap((text) => nameOf(text) ?? nameOfStep(text) ?? []);
  const tasks = droppedAssignment.value ?? setUpAssignment.value;
  const ids = new Set([
    ...(tasks ? idsOfTasks(tasks) : []),
    ...chosenResults.value.map(({ exercise }) => exercise),
  ]);
  const puzzles = [...ids].flatMap((id) => {
    const set = generatedSetOf(id);
    return set ? [{ id, title: set.title }] : [];
  });
  return new Map([...bundled.value, ...puzzles, ...STEPS, ...named].map(({ id, title }) => [id, title]));
});

// Other choices must not rebuild a large table.
const countsLatest = computed(() => choices.value.countsLatest);

export const assignmentTitle = computed(
  () => (droppedAssignment.value ?? setUpAssignment.value)?.title ?? '',
);

// The clues are the submissions' names and IDs, which help to find the class list's columns. As JSON text, they stay
// equal when the files are graded again, so a large class list is not searched again.
const cluesAsText = computed(() => JSON.stringify(cluesOf(unmarkedRows.value, assignmentTitle.value)));

export const clues = computed(() => JSON.parse(cluesAsText.value) as Clues);

const classListWithoutClues = computed(() =>
  candidates.value.length > 0 ? bestFitting(candidates.value, clues.value) : null,
);

// Further submissions may fit another sheet.
computed(() => classListWithoutClues.value?.worksheet?.name).subscribe(forgetColumns);

const confirmedColumns = computed(
  () => classListWithoutClues.value && confirmedColumnsOf(classListWithoutClues.value),
);

const proposedClassList = computed(
  () => classListWithoutClues.value && withClues(classListWithoutClues.value, clues.value),
);

export const classList = computed(() => {
  const proposed = proposedClassList.value;
  const choice = draftColumns.value ?? confirmedColumns.value;
  return proposed && choice && !proposed.isSettled ? withClues(proposed, clues.value, choice) : proposed;
});

/** Whether the teacher has yet to say which columns name the student. Until then, no total is saved. */
export const awaitsColumns = computed(() => {
  if (classList.value === null || classList.value.isSettled) return false;

  // Columns that were right for another class may be wrong for these submissions.
  if (classList.value.doubts.some((doubt) => !confirmedDoubts.value.includes(doubt))) return true;

  // The proposal also stays if the remembered choice does not fit this file.
  return draftColumns.value !== null || classList.value === proposedClassList.value;
});

/** Whether the submissions name an assignment whose points are unknown here. Their totals would mean nothing. */
export const lacksAssignment = computed(
  () =>
    (droppedAssignment.value ?? setUpAssignment.value) === null &&
    results.value.some(({ made_for }) => made_for),
);

const awaitsVersion = computed(() =>
  versionQuestions.value.some(({ file }) => identityOf(file) === gradedIdentity()),
);

export const canSaveTotals = computed(
  () => canExport.value && !awaitsColumns.value && !lacksAssignment.value && !awaitsVersion.value,
);

export const classTable = computed(() => {
  const tasks = droppedAssignment.value ?? setUpAssignment.value;

  return classTableOf(unmarkedRows.value, {
    assignments: gradedNames.value,
    assignedTasks: tasks && idsOfTasks(tasks),
    titles: titles.value,
    points: tasks?.points,
    classList: classList.value,
    skipped: isComplete.value ? chosenFiles.value.skipped : [],
    countsLatest: countsLatest.value,
    latestIn: tasks?.counts === 'latest' ? idsOfTasks(tasks) : [],
    marks: marks.value,
    startedAt,
    acceptsOtherVersion: isAccepted,
  });
});

/** Every file, with its student's marks. */
export const rows = computed(() => classTable.value.files);

export const matchedWork = computed(() => matchedWorkIn(classTable.value, classList.value !== null));

export function exportClassTable(): void {
  download('class-table.csv', 'text/csv', `\ufeff${tableAsCsv(classTable.value)}`);
}

export function exportFiles(): void {
  download('submissions.csv', 'text/csv', asCsvFile([...rows.value, ...missingWithPoints(classTable.value)]));
}

export const gradeColumn = computed(() => {
  if (choices.value.column) return choices.value.column;

  // The teacher may be grading again, into the gradebook that she saved.
  const list = classList.value;
  const used = list ? gradeColumns(list).filter((column) => storedColumn(list, column)?.hasGrades) : [];
  if (used.length === 1 && !isColumnTaken(used[0]!)) return used[0]!;

  // The loaded gradebook predates the import of another assignment's grades, so their column still looks unused.
  const likely = list && columnFor(list, assignmentTitle.value, classTable.value.maxPoints);
  return likely && isColumnTaken(likely) ? null : likely;
});

/** The text in the field "This column is out of". It is empty until the list or the teacher says that. */
export const outOfText = computed(() => {
  if (classList.value === null || gradeColumn.value === null) return '';

  const typed = choices.value.outOf;
  if (typed?.heading === gradeColumn.value.heading) return typed.text;

  const stored = storedColumn(classList.value, gradeColumn.value);
  return (
    stored?.outOf ||
    String(knownMaximum(classList.value, gradeColumn.value, classTable.value.maxPoints) ?? '')
  );
});

export function typeOutOf(text: string): void {
  const [list, column] = [classList.value!, gradeColumn.value!];
  choose({ outOf: { heading: column.heading, text } });
  storeColumn(list, column, { outOf: text, hasGrades: storedColumn(list, column)?.hasGrades ?? false });
}

/** Null while the field holds no maximum. */
export const outOf = computed(() => {
  const number = numberIn(outOfText.value);
  return number !== null && (number > 0 || number === classTable.value.maxPoints) ? number : null;
});

const keyOfCell = ({ entry, before, grade }: Omit<DifferingCell, 'isReplaced'>): string =>
  JSON.stringify([entry.row, gradeColumn.value?.index, before, grade]);

export function setReplaced(cells: readonly DifferingCell[], replaces: boolean): void {
  const replaced = new Set(choices.value.replaced);
  for (const key of cells.map(keyOfCell)) {
    if (replaces) replaced.add(key);
    else replaced.delete(key);
  }
  choose({ replaced });
}

/** The class list with the grades, once everything is graded and its column is known. */
export const gradebook = computed(() => {
  if (!canExport.value || classList.value === null || gradeColumn.value === null || outOf.value === null)
    return null;

  return fillGradebook(classList.value, classTable.value, gradeColumn.value, {
    outOf: outOf.value,
    decimalMark: decimalMark.value,
    replaces: (cell) => choices.value.replaced.has(keyOfCell(cell)),
  });
});

export function exportGradebook(): void {
  const text = gradebook.value?.text;
  if (!text || !canSaveTotals.value) return;

  const stem = classListFile.value?.name.replace(/\.\w+$/, '') ?? 'class-list';
  download(`${stem}-graded.csv`, 'text/csv', text);

  const column = gradeColumn.value!;
  storeColumn(classList.value!, column, { outOf: outOfText.value, hasGrades: true });
  if (column.index !== null) choose({ column });
}
