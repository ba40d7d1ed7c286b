/** Prints and writes the results of `verify` and `merge`. */
import { plural } from '../../src/engine/words/grammar';
import { counted, pointsEarned, rounded } from '../../src/grading/class/class-table/counting';
import { automaticShare, isWritten, withItems } from '../../src/grading/class/marks/items';
import type { Marks } from '../../src/grading/class/marks/marks';
import {
  changedQuestionsReason,
  conflictReasons,
  otherVersionReason,
  ungradedTasks,
  type Answered,
} from '../../src/grading/class/class-table/reasons';
import { isMissing } from '../../src/grading/class/class-table/class-table';
import { byVerdict, solved, type Result } from '../../src/grading/results';
import { asCsv, asCsvFile } from '../../src/grading/compare-results';
import { pointsOf, type Points } from '../../src/share/assignment';
import { flag, inputs, output } from '../options';
import { checkWritable, writeTable, writeText } from '../files';
import {
  gradeOptions,
  missingResults,
  gradingOptionsOf,
  withMatchOptions,
  withClassListFor,
  writeGrades,
  type GradeOutput,
} from './grades';
import { refuseUnknownAssignment } from './homework';
import { applyMarks, itemLines } from './marks';
import { withOtherAssignmentsAside } from './other-assignments';
import { plain, print, warn } from '../output';
import { Failure, FOUND, OK } from '../status';
import { resultAsJson } from './result-json';

/** The output options that `verify` and `merge` share. */
export const resultOptions = {
  ...gradeOptions,
  marks: inputs('your marks, overrides, accepted answers and matches, from "Save marks" on the page'),
  csv: output('write the results as a CSV table; - prints it instead'),
  gradescope: output('write a results.json for Gradescope; - prints it instead'),
  json: flag('print one JSON object per line, which merge reads'),
};

interface Wanted {
  grades?: string | undefined;
  csv?: string | undefined;
  gradescope?: string | undefined;
  json?: boolean | undefined;
}

/** Fails early if an output file cannot be written, before there are results to lose. */
export async function checkFiles({ csv, gradescope, json, grades }: Wanted): Promise<void> {
  if (grades === '-' && (csv === '-' || gradescope === '-' || json === true)) {
    throw new Failure('--grades - cannot be printed along with other results');
  }
  if ([csv === '-', gradescope === '-', json === true].filter(Boolean).length > 1) {
    throw new Failure('only one of --json, --csv - and --gradescope - can be printed');
  }
  for (const file of [csv, gradescope]) if (file !== undefined) await checkWritable(file);
}

/**
 * Writes the requested files, prints the results, and returns the exit status. Files come first, because a closed
 * pipe ends the program. A failed write does not stop the other outputs.
 */
export async function outputResults(
  found: readonly Result[],
  wanted: Wanted,
  gradeOutput?: GradeOutput,
  {
    titles = titlesIn(found),
    marks: storedMarks = new Map(),
  }: { titles?: ReadonlyMap<string, string>; marks?: Marks } = {},
): Promise<number> {
  const { results: unmarked, skipped } = withOtherAssignmentsAside(
    found,
    gradeOutput?.skipped ?? [],
    gradeOutput !== undefined,
  );

  const failures: string[] = [];
  let grades = gradeOutput && withClassListFor(unmarked, { ...gradeOutput, skipped });
  let marks = storedMarks;
  try {
    if (grades) marks = withMatchOptions(unmarked, marks, grades);
  } catch (failure) {
    if (!(failure instanceof Failure)) throw failure;
    failures.push(failure.message);
    grades = undefined;
  }

  const results = applyMarks(unmarked, gradingOptionsOf(unmarked, marks, grades));
  const all = [...results, ...missingResults(unmarked, marks, grades)];
  // What one shard lacks may be in another. Only `merge` can tell, from the JSON.
  const isShard = results.some(({ shard }) => shard);

  const doubts: string[] = [];
  const writingGrades = grades ? [writeGrades(unmarked, marks, grades, titles, doubts)] : [];
  failures.push(...(await written(isShard ? results : all, wanted, titles, writingGrades)));

  let text = '';
  if (wanted.json === true) text = all.map((result) => `${resultAsJson(result)}\n`).join('');
  else if (![wanted.csv, wanted.gradescope, wanted.grades].includes('-')) text = inWords(results, titles);

  // The doubts come last, where the teacher sees them. They don't wait for a pipe, which may close.
  const printing = print(text);
  for (const doubt of doubts) warn(plain(doubt));
  await printing;

  if (failures.length > 0) throw new Failure(failures.join('\n'));
  return results.every(solved) ? OK : FOUND;
}

function titlesIn(results: readonly Result[]): ReadonlyMap<string, string> {
  return new Map(results.flatMap(({ assignment }) => Object.entries(assignment?.titles ?? {})));
}

const submitted = (results: readonly Result[]): Result[] => results.filter((result) => !isMissing(result));

/** Writes the files, and returns an error for each write that failed, also among those that are under way. */
async function written(
  results: readonly Result[],
  { csv, gradescope }: Wanted,
  titles: ReadonlyMap<string, string>,
  underWay: readonly Promise<void>[],
): Promise<string[]> {
  const writes = [
    ...underWay,
    ...(csv === undefined ? [] : [writeTable(csv, csv === '-' ? asCsv(results) : asCsvFile(results))]),
    ...(gradescope === undefined ? [] : [writeReport(gradescope, results, titles)]),
  ];
  const ended = await Promise.allSettled(writes);
  const failures = ended.flatMap((one) =>
    one.status === 'rejected' ? [(one.reason as Failure).message] : [],
  );
  return [...new Set(failures)];
}

async function writeReport(
  file: string,
  results: readonly Result[],
  titles: ReadonlyMap<string, string>,
): Promise<void> {
  refuseUnknownAssignment(results);
  await writeText(file, asFile(asGradescope(results, { titles })));
}

export const asFile = (report: object): string => `${JSON.stringify(report, null, 2)}\n`;

const scaled = (points: number, share = 1): number => (share < 1 ? rounded(points * share) : points);

const withoutWritten = (result: Result): Result =>
  result.items
    ? withItems(
        result,
        result.items.filter((item) => !isWritten(item)),
      )
    : result;

interface ReportOptions {
  expected?: readonly string[];
  points?: number;
  remark?: string;
  pointsByTask?: Points | undefined;
  automaticShares?: ReadonlyMap<string, number>;
  titles?: ReadonlyMap<string, string>;
}

/**
 * One student's results in Gradescope's format. If `expected` is not empty, other exercises earn no points.
 *
 * Gradescope has no blank score. So a task's score and maximum leave out its written answers if one of them has no
 * mark, or if `automaticShares` lists the task with the share of its points that remains.
 */
export function asGradescope(
  results: readonly Result[],
  {
    expected = [],
    points = 10,
    remark = '',
    pointsByTask,
    automaticShares = new Map(),
    titles = new Map(),
  }: ReportOptions = {},
): { score: number; output: string; tests: object[] } {
  const byName = new Map<string, Result[]>();
  for (const result of results) {
    const name = result.exercise === '' ? result.file : result.exercise;
    byName.set(name, [...(byName.get(name) ?? []), result]);
  }
  const missing = expected.filter((exercise) => !byName.has(exercise));
  const counts = (name: string): boolean => expected.length === 0 || expected.includes(name);
  const answered = Array.from(byName, ([id, uploads]) => {
    const { items = [], override } = counted(uploads).result;
    const lacksMark = !override && items.some((item) => isWritten(item) && item.share === undefined);
    const share = lacksMark ? automaticShare(items) : (automaticShares.get(id) ?? 1);
    const files = share < 1 ? uploads.map(withoutWritten) : uploads;

    const choice = counted(files);
    const { max_points, assignment } = choice.result;
    const maxPoints = counts(id) ? (max_points ?? pointsOf(pointsByTask, id, points)) : 0;
    const isRemoved = maxPoints === 0 && assignment !== undefined && !Object.hasOwn(assignment.points, id);

    const lines = itemLines(items, { showsMarks: share === 1 });
    if (override?.comment) lines.push(plain(`Comment: ${override.comment}`));
    if (share < 1)
      lines.push(`Your teacher adds up to ${rounded(maxPoints * (1 - share))} for the written answers.`);
    return {
      ...choice,
      files,
      id,
      title: titles.get(id) ?? id,
      lines,
      points: scaled(maxPoints, share),
      isAssigned: counts(id) && !isRemoved,
    };
  });

  const tests = [
    ...answered.map((task) => {
      const { id, title, result, points: maxPoints } = task;
      const details = [inDetail(result), ...task.lines, ...conflictReasons([task]).map(plain)].join('\n');
      return {
        name: title,
        score: pointsEarned(result, maxPoints),
        max_score: maxPoints,
        status: solved(result) ? 'passed' : 'failed',
        output: `${counts(id) ? '' : 'not assigned, and worth no points\n'}${details}`,
      };
    }),
    ...missing.map((name) => ({
      name: titles.get(name) ?? name,
      score: 0,
      max_score: scaled(pointsOf(pointsByTask, name, points), automaticShares.get(name)),
      status: 'failed',
      output: 'nothing was submitted',
    })),
  ];
  const score = rounded(tests.reduce((sum, test) => sum + test.score, 0));
  const output = [plural(submitted(results).length, 'submission'), remark, ...reasonsFor(answered)]
    .filter((line) => line !== '')
    .join('\n');
  return { score, output, tests };
}

/**
 * Gradescope has no blank score, so the report says what the score leaves out. Its `visibility` is documented only for
 * tests, so whatever tells a right answer from a wrong one belongs in the task's test instead.
 */
function reasonsFor(answered: readonly Answered[]): string[] {
  const tasks = answered.filter(({ result }) => result.exercise !== '');
  const reasons = ungradedTasks(tasks).map((task) => `Could not grade ${task}.`);

  for (const reason of [otherVersionReason(tasks), changedQuestionsReason(tasks)]) {
    if (reason !== null) reasons.push(reason);
  }
  if (reasons.length > 0)
    reasons.push('The score covers only the other work. Submit again, or ask your teacher.');

  return reasons.map(plain);
}

function inDetail(result: Result): string {
  const parts = result.parts.map(
    ({ says, met, measured }) =>
      `${met ? 'met' : 'not met'}: ${says}${measured === undefined ? '' : ` (${measured})`}`,
  );
  const whose = result.studentName === '' ? '' : `, by ${plain(result.studentName)}`;
  const why = result.reason === '' ? '' : `: ${result.reason}`;
  return [`${result.verdict}${whose}${why}`, ...parts].join('\n');
}

/** A line for each result, and a summary. */
function inWords(results: readonly Result[], titles: ReadonlyMap<string, string>): string {
  const lines = results.map(
    ({ file, studentName, exercise, verdict, reason }) =>
      `${plain(file)}: ${verdict}${exercise === '' ? '' : `, ${plain(titles.get(exercise) ?? exercise)}`}${studentName === '' ? '' : ` of ${plain(studentName)}`}${
        reason === '' ? '' : `: ${plain(reason)}`
      }`,
  );
  const all = byVerdict(results, results[0]?.assignment?.names) || 'none';
  const isProject = results[0]?.assignment?.tests !== undefined;
  const what = isProject ? 'Tests of all projects' : plural(results.length, 'submission');
  return `${lines.join('\n')}${lines.length > 0 ? '\n' : ''}${what}: ${all}\n`;
}
