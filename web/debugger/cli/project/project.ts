/** `verify --points`: grades whole projects. Each test becomes a task, so the class table and `merge` need nothing new. */
import { parse } from 'node:path';
import { plural } from '../../../src/engine/words/grammar';
import { version } from '../../../package.json';
import { filesRunNotes } from '../../../src/grading/class/class-table/reasons';
import { decodeClassList } from '../../../src/grading/class/class-list/class-list';
import { BLANK, type Result } from '../../../src/grading/results';
import type { Points } from '../../../src/share/assignment';
import { loadCore } from '../core';
import { readText, why } from '../../../cli/files';
import { flag, grouped, input, list, value, type Values } from '../../../cli/options';
import { plain, warn } from '../../../cli/output';
import { Failure, NoCompiler } from '../../../cli/status';
import { gradeOutputOf } from '../../../cli/teach/grades';
import { shardOf } from '../../../cli/teach/submissions';
import { outputResults } from '../../../cli/teach/results';
import type { VerifyValues, WholeProjects } from '../../../cli/teach/verify';
import { cs3700Grader } from './cs3700';
import { finishedTests, storeFinished } from './finished';
import { goGrader } from './go';
import { hashOf, type ProjectOutcome, type ProjectGrader } from './grader';
import { MAX_POINTS_BYTES, readPoints } from './points';
import { endsWithName } from './program';
import { filesOf, submissionsIn, type Submission } from './submissions';

const projectOptions = grouped('For whole projects', {
  points: input("grade CS 3700 programs or Go labs, with this CSV table of each test's points"),
  main: list('FILE', 'the file to start: node.py for everyone who has it, or ann/node.py for one student'),
  tests: value('FOLDER', 'your copy of the Go package, whose tests run for everyone'),
  unsandboxed: flag("let students' Go code run with all your permissions; use a disposable machine"),
  count: value('N', 'a Go test must pass with seeds 1 to N (default: 10)'),
  regrade: flag('run every test again, instead of resuming'),
});

type ProjectValues = Values<typeof projectOptions> & VerifyValues;

export const wholeProjects: WholeProjects = {
  options: projectOptions,
  examples: [['Grade CS 3700 projects', 'verify export.zip --points points.csv --grades grades.csv']],
  async verify(paths, values: ProjectValues) {
    if (values.points !== undefined) {
      const other = (['exercise', 'homework', 'salt', 'salt-file', 'latest', 'marks'] as const).find(
        (name) => name in values,
      );
      if (other) throw new Failure(`--points grades whole projects, which take no --${other}`);
      return verifyProjects(paths, values.points, values);
    }

    const forProjects = Object.keys(projectOptions).find((name) => name in values);
    if (forProjects) throw new Failure(`--${forProjects} needs --points FILE, with the points for each test`);
    return undefined;
  },
};

async function graderFor({ tests, unsandboxed, count, main }: ProjectValues): Promise<ProjectGrader> {
  if (tests === undefined) {
    if (unsandboxed || count !== undefined)
      throw new Failure(
        '--unsandboxed and --count are for Go labs, which need your copy of the tests: --tests FOLDER',
      );
    return cs3700Grader(main ?? []);
  }

  if (main) throw new Failure('--main is for Python and JavaScript, and a Go lab has no main file');
  if (!unsandboxed) {
    throw new Failure(
      "Go has no sandbox: a student's code can read, change and send anything that you can, including these grades. Grade Go labs in a disposable machine, and add --unsandboxed there",
    );
  }
  await loadCore();
  return goGrader(tests, count === undefined ? {} : { count });
}

/** A misspelled name must not be ignored. */
async function checkMainName(name: string, submissions: readonly Submission[]): Promise<void> {
  for (const submission of submissions) {
    const files = await filesOf(submission).catch(() => []);
    if ([...files].some(([path, file]) => endsWithName(path, name) || endsWithName(file.path, name))) return;
  }
  throw new Failure(`--main ${name}: no submission has such a file`);
}

async function pointsIn(file: string, { tests }: ProjectGrader, isGo: boolean): Promise<Points> {
  const text = await readText(file, MAX_POINTS_BYTES, decodeClassList);
  const read = readPoints(text, tests);
  if ('points' in read) return read.points;

  const hint = !isGo && /\bTest[A-Z]/.test(text) ? '. For a Go lab, add --tests FOLDER' : '';
  throw new Failure(plain(`${file}: ${read.place}: ${read.message}${hint}`));
}

async function verifyProjects(
  paths: readonly string[],
  pointsFile: string,
  values: ProjectValues,
): Promise<number> {
  const grader = await graderFor(values);
  try {
    const points = await pointsIn(pointsFile, grader, values.tests !== undefined);
    const assignment = { title: parse(pointsFile).name, points, tests: grader.hash };
    const grades = await gradeOutputOf(values, assignment);

    const ours = [pointsFile, values.tests, values.feedback, values.roster, values.grades];
    const all = await submissionsIn(
      paths,
      ours.filter((path) => path !== undefined),
    );
    if (all.length === 0) throw new Failure(`there are no submissions in ${paths.join(', ')}`);

    for (const name of values.main ?? []) await checkMainName(name, all);

    const submissions = shardOf(all, values.shard);
    const graded = await gradeAll(submissions, { grader, points, resumes: !values.regrade });

    const [part, shards] = values.shard?.split('/').map(Number) ?? [];
    const shard = part && shards ? { shard: { part, of: Math.min(shards, all.length) } } : {};
    return await outputResults(
      graded.map((result) => ({ ...result, assignment, ...shard })),
      values,
      grades,
    );
  } finally {
    grader.close?.();
  }
}

/** Raise this when the same run may get another verdict, so that no cached one is reused. */
const RULES_REVISION = 2;

interface Grading {
  grader: ProjectGrader;
  points: Points;
  resumes: boolean;
}

async function gradeAll(submissions: readonly Submission[], grading: Grading): Promise<Result[]> {
  const { length } = submissions;
  warn(`Grading ${plural(length, 'project')}. If this stops, the same command resumes.`);

  const results: Result[][] = [];
  const queue = submissions.entries();
  let done = 0;

  async function work(): Promise<void> {
    for (const [nth, submission] of queue) {
      const { outcomes, isResumed } = await outcomesOf(submission, grading);
      results[nth] = resultsOf(submission, outcomes, grading.points);

      const note = isResumed ? ' (this code was graded before)' : '';
      warn(plain(`[${++done}/${length}] ${submission.path}: ${summaryOf(outcomes)}${note}`));
      for (const files of filesRunNotes(results[nth])) warn(plain(`  ${files}`));
    }
  }

  await Promise.all(Array.from({ length: grading.grader.jobs }, work));
  return results.flat();
}

/** Whatever is wrong with one submission becomes the outcome of its tests. */
async function outcomesOf(
  submission: Submission,
  { grader, points, resumes }: Grading,
): Promise<{ outcomes: ProjectOutcome[]; isResumed: boolean }> {
  const tests = Object.keys(points);
  try {
    const prepared = await grader.prepare(await filesOf(submission));
    const key = hashOf([version, RULES_REVISION, grader.hash, prepared.hash]);
    const known = resumes ? finishedTests(key) : new Map<string, ProjectOutcome>();

    const left = tests.filter((test) => !known.has(test));
    if (left.length > 0) {
      for (const [nth, outcome] of (await prepared.run(left)).entries()) known.set(left[nth]!, outcome);
      storeFinished(key, known);
    }

    const { ran, untested, doubt } = prepared;
    const files = { ran, ...(untested && { untested }) };
    return {
      outcomes: tests.map((test) => withDoubt({ ...known.get(test)!, ...files }, doubt)),
      isResumed: left.length === 0,
    };
  } catch (failure) {
    // Without Go, every submission would say the same.
    if (failure instanceof NoCompiler) throw failure;
    return { outcomes: tests.map(() => ({ verdict: 'unjudged', reason: why(failure) })), isResumed: false };
  }
}

/** A zero needs evidence that the student is at fault. */
function withDoubt(outcome: ProjectOutcome, doubt: string | undefined): ProjectOutcome {
  const { verdict, reason, details = [] } = outcome;
  if (verdict === 'solved' || doubt === undefined) return outcome;
  if (verdict === 'unjudged') return { ...outcome, reason: `${reason} Also, ${doubt}` };
  return {
    ...outcome,
    verdict: 'unjudged',
    reason: `the program failed, but ${doubt}`,
    details: [reason, ...details],
  };
}

function summaryOf(outcomes: readonly ProjectOutcome[]): string {
  const unjudged = outcomes.find(({ verdict }) => verdict === 'unjudged');
  if (unjudged) return `not graded: ${unjudged.reason}`;
  return `${outcomes.filter(({ verdict }) => verdict === 'solved').length} of ${outcomes.length} tests passed`;
}

function resultsOf(
  { path, studentName, gradescope }: Submission,
  outcomes: readonly ProjectOutcome[],
  points: Points,
): Result[] {
  return Object.entries(points).map(([test, maxPoints], nth) => ({
    file: `${path}/${test}`,
    ...BLANK,
    ...outcomes[nth]!,
    exercise: test,
    studentName,
    score: Number(outcomes[nth]!.verdict === 'solved'),
    max_points: maxPoints,
    ...(gradescope && { gradescope }),
  }));
}
