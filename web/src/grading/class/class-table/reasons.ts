/** Why a total is lower than the student may expect, in the same words for the class table and the autograder. */
import type { Result } from '../../results';
import { partNameOf, pointsEarned, wasJudged, type Counted } from './counting';
import { segmentsOf } from '../submissions/gradescope-metadata';
import { isForOtherAssignment, isSameAssignment, type AssignmentName } from '../../../share/assignment-id';
import { indexBy } from '../names/index-by';
import { canBeKept, type Item } from '../marks/items';
import { withoutOverride } from '../marks/overrides';

/** One student's files for one task. */
export interface Answered extends Counted<Result> {
  files: readonly Result[];
  title: string;
  points: number;
  isAssigned: boolean;
}

/** A file with items has a score even while its written answers wait for the teacher, because the rest is graded. */
const hasScore = (file: Result): boolean => wasJudged(file) || file.items !== undefined;

/** A file that could not be judged only matters while it might raise the score. */
function unjudgedFiles({ files, result, isAssigned }: Answered): Result[] {
  if (!isAssigned || result.score >= 1 || result.override) return [];
  return files.map(withoutOverride).filter((file) => !hasScore(file));
}

/** Null if no file names an assignment other than those that are being graded. */
export function otherAssignmentReason(
  files: readonly Result[],
  graded: readonly AssignmentName[] = [],
): string | null {
  if (graded.length === 0) return unknownSaltReason(files);

  const isOther = (file: Result): boolean => isForOtherAssignment(file, graded);
  const other = files.find(isOther)?.made_for;
  if (other === undefined) return null;

  const subject = files.every(isOther) ? 'The submission' : 'Part of the submission';
  return `${subject} is for another assignment, “${other.title}”.`;
}

/** Only the assignment's file can confirm its secret salt. Without it, "wrong-seed" may be the teacher's mistake. */
function unknownSaltReason(files: readonly Result[]): string | null {
  // Another file for the same task proves the salt. `unjudgedFiles` then decides whether the stray one matters.
  const proved = new Set(files.filter(hasScore).map(({ exercise }) => exercise));
  const doubtful = files.filter(({ verdict, exercise }) => verdict === 'wrong-seed' && !proved.has(exercise));

  const name = doubtful.find(({ made_for }) => made_for)?.made_for;
  return name ? `Grading this submission needs the file and the salt of “${name.title}”.` : null;
}

/** The IDs of the tasks that the student's version of an assignment did not have. */
export function unseenTasks(files: readonly Result[], graded: readonly AssignmentName[] = []): string[] {
  const answered = new Set(files.map(({ exercise }) => exercise));
  const named = files.flatMap(({ made_for }) => made_for ?? []);

  return graded.flatMap((assignment) => {
    const versions = named.filter((name) => isSameAssignment(name, assignment));
    if (versions.length === 0) return [];
    return assignment.tasks.filter(
      (id) => !answered.has(id) && !versions.some(({ tasks }) => tasks.includes(id)),
    );
  });
}

/** Null if every answer fits the assignment as it is now. `unseen` has the titles of tasks that were added. */
export function otherVersionReason(
  tasks: readonly Answered[],
  unseen: readonly string[] = [],
): string | null {
  const differences = unseen.map((title) => `it is from before “${title}” was added`);
  for (const task of tasks) {
    const outdated = unjudgedFiles(task).find(({ verdict }) => verdict === 'other-version');
    if (outdated) differences.push(`“${task.title}” differs (${outdated.reason})`);
    if (!task.isAssigned) differences.push(`it answers “${task.title}”, which is not in this one`);
  }

  if (differences.length === 0) return null;
  return `The submission is for another version of the assignment: ${differences.join('; ')}.`;
}

/** Such as "question 2 of “Elections”". Students see the same number. */
export const nameOfItem = ({ result, title }: Answered, { id }: Item): string =>
  `question ${result.items!.findIndex((item) => item.id === id) + 1} of “${title}”`;

/** Null if no answer waits for the teacher to keep or mark it. */
export function changedQuestionsReason(tasks: readonly Answered[]): string | null {
  const names = tasks.flatMap((task) => {
    const { items = [], override } = task.result;
    return task.isAssigned && !override ? items.filter(canBeKept).map((item) => nameOfItem(task, item)) : [];
  });
  return names.length === 0
    ? null
    : `The submission is from before an edit that added or changed ${names.join(', ')}.`;
}

/** The tasks that could not be graded, apart from version differences. Those with one reason are listed together. */
export function ungradedTasks(tasks: readonly Answered[]): string[] {
  const byReason = indexBy(tasks, (task) => {
    const failed = unjudgedFiles(task).find(({ verdict }) => verdict !== 'other-version');
    return failed ? [failed.reason || failed.verdict] : [];
  });
  return Array.from(byReason, ([reason, same]) => `${same.map(({ title }) => title).join(', ')} (${reason})`);
}

/** A sentence for each answer that broke a rule or a counted limit. */
export function rejectionReasons(tasks: readonly Answered[]): string[] {
  return tasks.flatMap(({ title, result, isAssigned }) => {
    const isScored = result.verdict === 'solved' || result.verdict === 'unsolved';
    if (!isAssigned || isScored || !wasJudged(result)) return [];
    return `“${title}” earns no points (${result.verdict}): ${result.reason.replace(/\.$/, '')}.`;
  });
}

/** Which of a project's files were graded. A student with several uploads may have several lists. */
export function filesRunNotes(results: readonly Result[]): string[] {
  const notes = new Set<string>();
  for (const { ran, untested } of results) {
    if (untested) notes.add(`We did not test ${untested.join(' or ')}`);
    if (ran) notes.add(`Files run: ${ran.join(', ')}`);
  }
  return [...notes];
}

/** A student who tries every answer may upload hundreds. */
const MAX_FILES_NAMED = 4;

/** What each file earns, and what counts, for each task with conflicting answers. */
export function conflictReasons(tasks: readonly Answered[]): string[] {
  const conflicts = tasks.filter(({ isAssigned, hasConflict }) => isAssigned && hasConflict);
  return conflicts.map(({ title, files, points, result, rule }) => {
    const judged = files.filter(hasScore).sort((one, other) => one.file.localeCompare(other.file, 'en'));
    const names = distinctParts(judged.map(({ file }) => file));
    const scores = judged
      .slice(0, MAX_FILES_NAMED)
      .map((file, nth) => `${pointsEarned(file, points)} in ${names[nth]}`);
    if (judged.length > scores.length) scores.push(`${judged.length - scores.length} more`);

    const which = rule === 'latest' ? 'latest' : 'worse';
    let scope = result.kind === 'puzzles' ? ` to each ${partNameOf(result)}` : '';
    if (result.items) scope = ' to each choice or number';
    const outcome = `The ${which} answer${scope} counts: ${pointsEarned(result, points)} of ${points}.`;
    return `“${title}” has conflicting answers (${scores.join(', ')}). ${outcome}`;
  });
}

/** Leaves out the folders and file names that all paths share. */
function distinctParts(paths: readonly string[]): string[] {
  const all = paths.map(segmentsOf);
  const isShared = all[0]!.map((segment, nth) => all.every((other) => other[nth] === segment));
  return all.map((segments) => segments.filter((_, nth) => !isShared[nth]).join('/') || segments.at(-1)!);
}
