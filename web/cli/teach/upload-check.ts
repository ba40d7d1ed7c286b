/** What the autograder can say about an upload without revealing which answers are right. */
import { wasJudged } from '../../src/grading/class/class-table/counting';
import { fitsPerson, tidy, type Person } from '../../src/grading/class/names/names';
import type { Result } from '../../src/grading/results';
import { plain } from '../output';
import {
  otherAssignmentReason,
  otherVersionReason,
  unseenTasks,
} from '../../src/grading/class/class-table/reasons';
import type { AssignmentName } from '../../src/share/assignment-id';

/** A sentence for each name in the files that does not fit whoever uploaded them. */
export function nameWarnings(results: readonly Result[], uploaders: readonly Person[]): string[] {
  if (uploaders.length === 0) return [];
  const names = uploaders.map(({ name }) => name).join(' and ');
  return [...new Set(results.map(({ studentName }) => tidy(studentName)))]
    .filter((typed) => typed !== '' && !uploaders.some((person) => fitsPerson(typed, person)))
    .map((typed) => plain(`Check the name: ${names} uploaded work made under the name "${typed}".`));
}

/** The autograder sees no classmates, so only the teacher can tell whether an earlier name is one of theirs. */
export function correctionNotes(results: readonly Result[]): string[] {
  const notes = results.flatMap(({ generated_for: earlier, studentName }) =>
    earlier === undefined
      ? []
      : plain(`Tasks were generated for "${earlier}", later corrected to "${studentName}".`),
  );
  return [...new Set(notes)];
}

export function assignmentWarnings(
  results: readonly Result[],
  graded?: readonly AssignmentName[],
  titles: ReadonlyMap<string, string> = new Map(),
): string[] {
  const unseen = unseenTasks(results, graded).map((id) => titles.get(id) ?? id);
  const reason = otherAssignmentReason(results, graded) ?? otherVersionReason([], unseen);
  return reason === null ? [] : [plain(`${reason} Open this assignment's latest link, and save again.`)];
}

/** A test that students see at once, while there is still time to upload again. It has no points. */
export function uploadCheck(
  results: readonly Result[],
  expected: readonly string[],
  warnings: readonly string[],
  titles: ReadonlyMap<string, string> = new Map(),
): object {
  const problems = results
    .filter((result) => !wasJudged(result))
    .map(({ file, verdict, reason }) => plain(`${file} could not be graded (${verdict}): ${reason}`));
  if (results.length === 0) problems.push('No submission was found. Upload the zip from "Save submission".');
  const received = new Set(results.filter(wasJudged).map(({ exercise }) => exercise));
  const missing = expected.filter((id) => !received.has(id)).map((id) => titles.get(id) ?? id);
  if (missing.length > 0) problems.push(`No answer for: ${missing.join(', ')}`);

  const unassigned = [...received]
    .filter((id) => expected.length > 0 && !expected.includes(id))
    .map((id) => titles.get(id) ?? id);
  if (unassigned.length > 0) {
    problems.push(
      plain(
        `Not in this version of the assignment: ${unassigned.join(', ')}. Open its latest link, and save again.`,
      ),
    );
  }

  problems.push(...warnings);
  return {
    name: 'Your upload',
    score: 0,
    max_score: 0,
    visibility: 'visible',
    status: problems.length === 0 ? 'passed' : 'failed',
    output: problems.join('\n') || 'Your upload is readable.',
  };
}
