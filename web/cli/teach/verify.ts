/** The command `verify`, which replays and grades students' submissions. */
import { resolve } from 'node:path';
import { readMetadata, submissionAt } from '../../src/grading/class/submissions/gradescope-metadata';
import { skippedFile } from '../../src/grading/class/class-table/class-table';
import { withCorrectedName } from '../../src/grading/corrected-name';
import { identifiersOf, unjudged, unread, type Result } from '../../src/grading/results';
import { pointsOf } from '../../src/share/assignment';
import type { Spellings } from '../../src/share/salt-spellings';
import { command, type Command } from '../command';
import { loadCore } from '../core';
import { flag, inputs, value, type Options, type Values } from '../options';
import { exercises, titlesOf } from './exercises';
import { checkAnswerKeys } from './feedback';
import { gradeOutputOf } from './grades';
import {
  filesIn,
  submissionsAmong,
  shardOf,
  textOf,
  skippedNote,
  type Found,
  type Read,
} from './submissions';
import { homeworkOf, suggestHomework } from './homework';
import { readMarks } from './marks';
import { Progress, warn } from '../output';
import { checkFiles, outputResults, resultOptions } from './results';
import { saltOf, saltOptions } from './salt';
import { Failure } from '../status';
import { startThreads, TWO_THREADS } from '../threads';

const OPTIONS = {
  ...saltOptions,
  exercise: inputs('your own exercise or step, or an assignment containing them'),
  homework: value('PART', 'a ready homework: 1, 2, 3 or lecture'),
  shard: value('I/N', 'split the submissions into N shards, and grade only shard I'),
  ...resultOptions,
  'with-answers': flag('add the right answers and reasons to --feedback'),
};

export type VerifyValues = Values<typeof OPTIONS>;

/** The debugger's part of `verify`. */
export interface WholeProjects {
  options: Options;
  examples: Command['about']['examples'];
  /** Returns the exit status, or nothing if the call is not about projects. */
  verify(paths: readonly string[], values: VerifyValues): Promise<number | undefined>;
}

export const verify = (projects?: WholeProjects): Command =>
  command({
    name: 'verify',
    summary: 'Grade student submissions',
    usage: 'PATH... [options]',
    description:
      'Replays and grades submissions without trusting their claims. Grades every .json file in a folder or zip, such as an export from Canvas, Moodle, Blackboard, Brightspace or Gradescope, including nested folders and zips.\n\nWith --points, each submission is a whole project instead: a CS 3700 program in Python or JavaScript, or a Go lab.',
    operands: { PATH: 'a submission, a folder, a zip, or - for standard input' },
    options: { ...OPTIONS, ...projects?.options },
    examples: [
      ['Grade an export', 'verify submissions.zip --exercise a.private.json --grades grades.csv'],
      ['Fill in a gradebook', 'verify all.zip --exercise a.private.json --roster in.csv --grades out.csv'],
      ...(projects?.examples ?? []),
      [
        'Grade a quarter of the class',
        'verify all.zip --exercise a.private.json --shard 1/4 --json > shard-1.jsonl',
      ],
    ],
    exitStatus: '0 if all submissions solve their tasks, 1 if not.',
    async run({ values, positionals }) {
      if (positionals.length === 0) throw new Failure('verify needs files or folders of submissions');
      if (values['with-answers'] && values.feedback === undefined)
        throw new Failure('--with-answers needs --feedback FOLDER');
      await checkFiles(values);
      if (values.grades !== undefined && values.shard !== undefined) {
        throw new Failure("a shard has only some of each student's files: pass --grades to merge instead");
      }

      // The core reads the names of uploads, and the numbers in a class list or a points file.
      await loadCore();
      return (await projects?.verify(positionals, values)) ?? verifyAnswers(positionals, values);
    },
  });

async function verifyAnswers(positionals: string[], values: VerifyValues): Promise<number> {
  const salt = await saltOf(values);
  const assignment = await exercises(values.exercise ?? [], salt, homeworkOf(values.homework, salt));
  const grades = await gradeOutputOf(values, assignment.assignment);
  const showsAnswers = values['with-answers'] === true;
  if (showsAnswers) checkAnswerKeys(assignment.own, assignment.salts);
  if (grades?.feedback !== undefined) grades.graded = { ...assignment, showsAnswers, texts: new Map() };

  const marks = await readMarks(values.marks);
  const found = await filesIn(positionals);
  const { submitters, warnings } = await readMetadata(found.metadata);
  for (const warning of warnings) warn(warning);
  if (found.skipped.length > 0) warn(skippedNote(found));
  const named = new Set([...(values.exercise ?? []), ...(values.marks ?? [])].map((file) => resolve(file)));
  const submitted = found.files.filter((file) => !named.has(resolve(file)));
  const results = await judged(
    { ...found, files: shardOf(submitted, values.shard) },
    assignment,
    grades?.graded?.texts,
  );
  // Finding no submissions must not count as "all solved". A shard of a few files may be empty, though.
  if (results.length === 0 && values.shard === undefined) {
    throw new Failure(`there are no submissions in ${positionals.join(', ')}`);
  }
  if (!assignment.assignment && !grades && values.gradescope === undefined) suggestHomework(results);
  if (assignment.pointsByTask) {
    // A task that the assignment does not have is worth nothing.
    for (const result of results) result.max_points = pointsOf(assignment.pointsByTask, result.exercise, 0);
  }
  const [part, shards] = values.shard?.split('/').map(Number) ?? [];
  for (const result of results) {
    const gradescope = submissionAt(result.file, submitters);
    if (gradescope) result.gradescope = gradescope;
    if (assignment.assignment) result.assignment = assignment.assignment;
    if (part && shards) result.shard = { part, of: Math.min(shards, submitted.length) };
  }
  if (grades) {
    const judgedFiles = new Set(results.map(({ file }) => file));
    const others = [...found.skipped, ...submitted.filter((file) => !judgedFiles.has(file))];
    grades.skipped = others.map((path) => skippedFile(path, submitters));
  }

  return outputResults(results, values, grades, { titles: titlesOf(assignment.own), marks });
}

/** Max files to read at once, to limit memory and open file descriptors. */
const BATCH = 500;

/** What the judge knows of the assignment. */
export interface Known {
  salts: Spellings;
  /** The texts of exercises that are not bundled. */
  own: readonly string[];
  /** Their earlier versions, oldest first. */
  earlier?: readonly string[];
}

/** Adds each file's text to `texts`, if that is given. */
async function judged(
  { files, unzipped }: Found,
  assignment: Known,
  texts?: Map<string, string>,
): Promise<Result[]> {
  const results: Result[] = [];
  const progress = new Progress();
  for (let first = 0; first < files.length; first += BATCH) {
    const some = files.slice(first, first + BATCH);
    const read = await Promise.all(
      some.map(async (file) => ({ file, text: await textOf(file, unzipped.get(file)) })),
    );
    for (const { file, text } of read) if (typeof text === 'string') texts?.set(file, text);

    for await (const result of resultsOf(submissionsAmong(read), assignment)) {
      results.push(result);
      progress.show(`${results.length} of ${files.length}`);
    }
  }
  progress.clear();
  return results;
}

/** Judges two at a time, and yields the results in order. After `stop` aborts, yields only the finished ones. */
export async function* resultsOf(
  read: readonly Read[],
  { salts, own, earlier }: Known,
  stop?: AbortSignal,
): AsyncGenerator<Result> {
  const pool = startThreads(TWO_THREADS);
  stop?.addEventListener('abort', () => pool.close());
  const results = pool.inOrder(read, async (thread, { file, text }) => {
    if (typeof text !== 'string') return unread(file, text);
    try {
      const judged = await thread.call('judge', [text, salts, own, earlier]);
      return { file, ...withCorrectedName(judged, text), ...identifiersOf(text) };
    } catch (failure) {
      return stop?.aborted ? null : unjudged(file, `the grader failed: ${(failure as Error).message}`);
    }
  });
  if (stop?.aborted) pool.close();
  for await (const result of results) if (result) yield result;
}
