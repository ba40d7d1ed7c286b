import { asCsv, asCsvFile, byVerdict, solved, type Result } from '../../grading/results';
import { pointsOf, type Points } from '../../share/course';
import { flag, output } from '../options';
import { checkWritable, writeText } from '../files';
import { plain, print } from '../output';
import { Failure, FOUND, OK } from '../status';

/** The output options that `verify` and `merge` share. */
export const resultOptions = {
  csv: output('table', 'write a table; - prints it instead'),
  gradescope: output('grades', 'write a results.json for Gradescope; - prints it instead'),
  json: flag('print one JSON object per line, which merge reads'),
};

interface Wanted {
  csv?: string | undefined;
  gradescope?: string | undefined;
  json?: boolean | undefined;
}

/** Fails early if an output file cannot be written, before there are results to lose. */
export async function checkFiles({ csv, gradescope, json }: Wanted): Promise<void> {
  if ([csv === '-', gradescope === '-', json === true].filter(Boolean).length > 1) {
    throw new Failure('only one of --json, --csv - and --gradescope - can be printed');
  }
  for (const file of [csv, gradescope]) if (file !== undefined) await checkWritable(file);
}

/**
 * Writes the requested files, prints the results, and returns the exit status. Files come first, because a closed
 * pipe ends the program. A failed write does not stop the other outputs.
 */
export async function outputResults(results: readonly Result[], wanted: Wanted): Promise<number> {
  const failures = await written(results, wanted);
  if (wanted.json === true) await print(results.map((result) => `${JSON.stringify(result)}\n`).join(''));
  else if (wanted.csv !== '-' && wanted.gradescope !== '-') await print(inWords(results));
  if (failures.length > 0) throw new Failure(failures.join('\n'));
  return results.every(solved) ? OK : FOUND;
}

/** Writes the files, and returns an error for each write that failed. */
async function written(results: readonly Result[], { csv, gradescope }: Wanted): Promise<string[]> {
  const writes = [
    ...(csv === undefined ? [] : [writeText(csv, csv === '-' ? asCsv(results) : asCsvFile(results))]),
    ...(gradescope === undefined ? [] : [writeText(gradescope, asFile(asGradescope(results)))]),
  ];
  const ended = await Promise.allSettled(writes);
  return ended.flatMap((one) => (one.status === 'rejected' ? [(one.reason as Failure).message] : []));
}

export const asFile = (report: object): string => `${JSON.stringify(report, null, 2)}\n`;

/** One student's results in Gradescope's format. If `expected` is not empty, other exercises earn no points. */
export function asGradescope(
  results: readonly Result[],
  expected: readonly string[] = [],
  points = 10,
  remark = '',
  pointsByTask?: Points,
): object {
  const byName = new Map<string, Result[]>();
  for (const result of results) {
    const name = result.exercise === '' ? result.file : result.exercise;
    byName.set(name, [...(byName.get(name) ?? []), result]);
  }
  const missing = expected.filter((exercise) => !byName.has(exercise));
  const counts = (name: string): boolean => expected.length === 0 || expected.includes(name);
  const tests = [
    ...[...byName].map(([name, all]) => {
      const result = countingOf(all);
      const worth = counts(name) ? (result.max_points ?? pointsOf(pointsByTask, name, points)) : 0;
      return {
        name,
        score: Number((result.score * worth).toFixed(2)),
        max_score: worth,
        status: solved(result) ? 'passed' : 'failed',
        output: `${counts(name) ? '' : 'not assigned, and worth no points\n'}${inDetail(result)}`,
      };
    }),
    ...missing.map((name) => ({
      name,
      score: 0,
      max_score: pointsOf(pointsByTask, name, points),
      status: 'failed',
      output: 'nothing was submitted',
    })),
  ];
  const score = Number(tests.reduce((sum, test) => sum + test.score, 0).toFixed(2));
  const output = [handIns(results.length), remark].filter((line) => line !== '').join('\n');
  return { score, output, tests };
}

/**
 * Picks the hand-in that counts for an exercise: the best, but for guesses the worst, so that handing in several
 * guesses does not pay.
 */
function countingOf(results: readonly Result[]): Result {
  const guesses = results.filter(isGuess);
  if (guesses.length === 0) return results.reduce((best, one) => (one.score > best.score ? one : best));
  return guesses.reduce((worst, one) => (one.score < worst.score ? one : worst));
}

/** Whether the exercise asks for a guess, and the hand-in has one. */
const isGuess = ({ kind, verdict }: Result): boolean =>
  ['bug', 'predict', 'puzzles'].includes(kind) && (verdict === 'solved' || verdict === 'unsolved');

function inDetail(result: Result): string {
  const parts = result.parts.map(
    ({ says, met, measured }) =>
      `${met ? 'met' : 'not met'}: ${says}${measured === undefined ? '' : ` (${measured})`}`,
  );
  const whose = result.tag === '' ? '' : `, by ${plain(result.tag)}`;
  const why = result.reason === '' ? '' : `: ${result.reason}`;
  return [`${result.verdict}${whose}${why}`, ...parts].join('\n');
}

/** A line for each result, and a summary. */
function inWords(results: readonly Result[]): string {
  const lines = results.map(
    ({ file, tag, exercise, verdict, reason }) =>
      `${plain(file)}: ${verdict}${exercise === '' ? '' : `, ${plain(exercise)}`}${tag === '' ? '' : ` of ${plain(tag)}`}${
        reason === '' ? '' : `: ${plain(reason)}`
      }`,
  );
  const all = byVerdict(results) || 'none';
  return `${lines.join('\n')}${lines.length > 0 ? '\n' : ''}${handIns(results.length)}: ${all}\n`;
}

const handIns = (many: number): string => `${many} submission${many === 1 ? '' : 's'}`;
