/** Says which file counts where several files of `--exercise` disagree. */
import { indexBy } from '../../src/grading/class/index-by';
import { identityOf } from '../../src/share/assignment-id';
import { idsOfTasks, nameOf, nameOfStep, pointsOf, type Course, type Points } from '../../src/share/course';

export interface TaskFile {
  file: string;
  texts: string[];
  points?: Points | undefined;
  course?: Course;
}

const idOf = (text: string): string | undefined => (nameOf(text) ?? nameOfStep(text))?.id;

function idsIn({ course, texts }: TaskFile): string[] {
  return course ? idsOfTasks(course) : texts.flatMap((text) => idOf(text) ?? []);
}

const namesOf = (files: readonly TaskFile[]): string => files.map(({ file }) => file).join(' and ');

const differ = (values: readonly unknown[]): boolean => new Set(values).size > 1;

export function versionWarnings(files: readonly TaskFile[]): Set<string> {
  const byTask = indexBy(files, idsIn);
  const byAssignment = indexBy(files, ({ course }) => (course ? [identityOf(course)] : []));

  return new Set([
    ...[...byTask].flatMap(([id, versions]) => warningAboutTask(id, versions) ?? []),
    ...[...byAssignment.values()].flatMap(warningsAboutAssignment),
  ]);
}

/** The grader takes a task's first text, and its last points. */
function warningAboutTask(id: string, files: readonly TaskFile[]): string | null {
  const textIn = ({ texts }: TaskFile) => texts.find((text) => idOf(text) === id);
  const pointsIn = ({ course }: TaskFile) => pointsOf(course?.points, id);
  const assignments = files.filter(({ course }) => course);
  if (!differ(files.map(textIn)) && !differ(assignments.map(pointsIn))) return null;

  const forKeys = files.find(textIn) ?? files[0]!;
  const forPoints = assignments.at(-1) ?? forKeys;
  let sources = `Its answer keys come from ${forKeys.file}, and its points from ${forPoints.file}`;

  // An assignment that sets no points leaves `max_points` as an earlier file has set it.
  const forResults = assignments.findLast(({ points }) => points) ?? forPoints;
  if (pointsIn(forResults) !== pointsIn(forPoints))
    sources += ` (in --csv and --json, from ${forResults.file})`;

  return `${namesOf(files)} have different versions of a task. ${sources}.`;
}

function warningsAboutAssignment(files: readonly TaskFile[]): string[] {
  const warnings: string[] = [];
  if (differ(files.map((file) => idsIn(file).toSorted().join())))
    warnings.push(
      `${namesOf(files)} list different tasks for one assignment. The tasks of every file count.`,
    );

  const withLatest = files.filter(({ course }) => course?.counts === 'latest');
  if (withLatest.length > 0 && withLatest.length < files.length)
    warnings.push(
      `${namesOf(files)} disagree on which upload counts. The latest counts, as in ${namesOf(withLatest)}.`,
    );

  return warnings;
}
