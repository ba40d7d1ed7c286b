/** `--homework`, which names one of the lecture's homeworks instead of an assignment's file. */
import { LECTURE_HOMEWORK, PART_HOMEWORKS, readyHomeworkNamed } from '../../src/grading/ready-homework';
import type { Result } from '../../src/grading/results';
import type { Assignment } from '../../src/share/assignment';
import { plain, warn } from '../output';
import { Failure } from '../status';

const HOMEWORKS = new Map<string, Assignment>([
  ...PART_HOMEWORKS.map((homework, nth) => [String(nth + 1), homework] as const),
  ['lecture', LECTURE_HOMEWORK],
]);

export function homeworkOf(name: string | undefined, salt: string): Assignment | undefined {
  if (name === undefined) return undefined;

  const homework = HOMEWORKS.get(name);
  if (!homework) throw new Failure(`--homework must be one of ${[...HOMEWORKS.keys()].join(', ')}`);
  if (salt !== '')
    throw new Failure('a ready homework has no salt: for a private copy, pass its file to --exercise');
  return homework;
}

function homeworkAdvice(results: readonly Result[]): string[] {
  const named = new Set(results.map(({ made_for }) => made_for && readyHomeworkNamed(made_for)));
  return [...HOMEWORKS]
    .filter(([, homework]) => named.has(homework))
    .map(([name, { title }]) => `To grade "${title}" with its points, pass --homework ${name}.`);
}

/** The command never chooses a homework by itself, because each shard could choose another. */
export function suggestHomework(results: readonly Result[]): void {
  for (const advice of homeworkAdvice(results)) warn(advice);
}

/** Without their assignment, the tasks' points and the missing tasks are unknown, so a total would mean nothing. */
export function refuseUnknownAssignment(results: readonly Result[]): void {
  const named = results.find(({ made_for }) => made_for)?.made_for;
  if (named === undefined || results.some(({ assignment }) => assignment)) return;

  const [advice = "Pass the assignment's file to verify with --exercise."] = homeworkAdvice(results);
  throw new Failure(
    plain(
      `No totals were written: the submissions are for "${named.title}", whose points are unknown. ${advice}`,
    ),
  );
}
