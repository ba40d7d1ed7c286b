/** The command `gradescope`, which writes an autograder for Gradescope. */
import { chmod, mkdir, readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { glob } from 'tinyglobby';
import { isBadInput } from '../../src/engine/core/core';
import {
  assigned_cases,
  assigned_puzzles,
  check_task,
  list_exercises,
  open_exercise,
} from '../../src/engine/pkg/raft_playground.js';
import {
  autograder,
  DEFAULT_MINUTES,
  isExecutable,
  questionNotes,
  questionsIn,
  DEFAULT_VISIBILITY,
  SETTINGS_FILE,
  VISIBILITIES,
  zipOf,
  type Visibility,
  type AutograderFiles,
  type AutograderSettings,
} from '../../src/grading/autograder';
import { submittersIn } from '../../src/grading/class/submissions/gradescope-metadata';
import { automaticShare } from '../../src/grading/class/marks/items';
import { unjudged, type Result } from '../../src/grading/results';
import { exerciseNamedIn, isCode, withoutSteps } from '../../src/share/submission-files';
import { readStepFile, STEPS } from '../../src/grading/steps';
import { whole } from '../arguments';
import { hasSameLines } from '../backups';
import { command } from '../command';
import { hidden, input, inputs, list, output, value } from '../options';
import { loadCore } from '../core';
import { exercises, titlesOf } from './exercises';
import { readText, writeOutput, writeText, writing } from '../files';
import { filesIn, textOf, skippedNote, type Read } from './submissions';
import { homeworkOf } from './homework';
import { print, warn } from '../output';
import { checkOutputs } from '../overwrite';
import { asFile, asGradescope } from './results';
import { saltOf, saltOptions } from './salt';
import { Failure, OK } from '../status';
import { assignmentWarnings, correctionNotes, nameWarnings, uploadCheck } from './upload-check';
import { resultsOf, type Known } from './verify';

export const gradescope = command({
  name: 'gradescope',
  summary: 'Write an autograder for Gradescope',
  usage: 'TARGET [options]',
  description:
    'Writes a Gradescope autograder: setup.sh, run_autograder and the files they need. Name its tasks with --exercise, --homework or --expect. The autograder stops a minute before its timeout, to write the results.',
  operands: { TARGET: 'a zip to upload, or a new folder' },
  options: {
    ...saltOptions,
    expect: list('ID', 'a required exercise, which scores 0 if it is missing'),
    exercise: inputs('your own exercise or step, or an assignment containing them'),
    homework: value('PART', 'a ready homework: 1, 2, 3 or lecture'),
    points: value('N', 'points per exercise, unless the assignment sets them (default: 10)'),
    minutes: value('N', "the autograder's timeout in Gradescope (default: 10)"),
    visibility: value(
      'WHEN',
      `when students see results: ${VISIBILITIES.join(', ')} (default: ${DEFAULT_VISIBILITY})`,
    ),
    grade: hidden(input('the submission to grade')),
    out: hidden(output('the results')),
  },
  examples: [['Require one exercise', 'gradescope autograder.zip --expect two-leaders --salt-file salt.txt']],
  exitStatus: '0 if the autograder was written.',
  async run({ values, positionals }) {
    const [target, ...more] = positionals;
    if (target === undefined || more.length > 0) throw new Failure('gradescope needs one zip file or folder');
    // This is how run_autograder calls it.
    if (values.grade !== undefined && values.out !== undefined) {
      return grade(target, values.grade, values.out);
    }
    if (target.endsWith('.zip')) await checkOutputs([{ name: 'gradescope', path: target }], []);
    if (!values.exercise && !values.expect && values.homework === undefined)
      throw new Failure(
        'gradescope needs the tasks and their points: pass --homework, --exercise or --expect',
      );

    const salt = await saltOf(values);
    const homework = homeworkOf(values.homework, salt);
    const { own, earlier, salts, pointsByTask, assignment } = await exercises(
      values.exercise ?? [],
      salt,
      homework,
    );
    const settings = {
      salts,
      expected: await known(values.expect ?? Object.keys(pointsByTask ?? {}), own),
      points: whole('points', values.points ?? '10', 1, 1_000),
      minutes: whole('minutes', values.minutes ?? String(DEFAULT_MINUTES), 2, 40),
      own,
      ...(earlier.length > 0 && { earlier }),
      visibility: visibilityOf(values.visibility ?? DEFAULT_VISIBILITY),
      ...(assignment?.names && { assignments: assignment.names }),
      ...(pointsByTask && { pointsByTask }),
    };
    const files = await autograder(settings, (name) => readFile(beside(name)));
    if (target.endsWith('.zip')) writeOutput(target, zipOf(files));
    else await writing(target, unpacked(target, files));
    for (const note of questionNotes(settings)) warn(note);
    await print(`${target}: ${target.endsWith('.zip') ? 'upload it' : 'zip its contents and upload that'}\n`);
    return OK;
  },
});

function visibilityOf(word: string): Visibility {
  const visibility = VISIBILITIES.find((one) => one === word.replaceAll('-', '_'));
  if (visibility) return visibility;
  throw new Failure(`--visibility is "${word}": choose from ${VISIBILITIES.join(', ')}`);
}

/** Checks that the ids exist: no student could submit a misspelt exercise. */
async function known(ids: string[], own: readonly string[]): Promise<string[]> {
  await loadCore();
  const all = [
    ...withoutSteps(own).map((text) => ({ id: check_task({ exercise: text }) })),
    ...list_exercises(),
    ...own.map(readStepFile).filter((step) => 'id' in step),
    ...STEPS,
  ].map(({ id }) => id);
  const unknown = ids.find((id) => !all.includes(id) && !isGeneratedSet(id));
  if (unknown === undefined) return ids;
  throw new Failure(`--expect is "${unknown}", which is not an exercise; choose from ${all.join(', ')}`);
}

function isGeneratedSet(id: string): boolean {
  const generate = id.startsWith('replica-') ? assigned_cases : assigned_puzzles;
  try {
    return generate({ exercise: id }).length > 0;
  } catch (thrown) {
    if (isBadInput(thrown)) return false;
    throw thrown;
  }
}

/** The whole folder gets uploaded, so it may hold only an earlier autograder. */
async function unpacked(target: string, files: AutograderFiles): Promise<void> {
  await mkdir(target, { recursive: true });

  const present = await glob('**', { cwd: target, dot: true });
  if (present.some((name) => !files.has(name)))
    throw new Failure(`${target} has other files than the autograder's: name a new folder`);

  // A teacher may have added to a script. The scripts do not depend on the assignment.
  for (const name of present.filter(isExecutable)) {
    if (!hasSameLines(await readFile(join(target, name)), files.get(name)!))
      throw new Failure(`${join(target, name)} is a script that differs from ours: name a new folder`);
  }

  for (const [name, bytes] of files) {
    await mkdir(dirname(join(target, name)), { recursive: true });
    writeOutput(join(target, name), bytes);
    if (isExecutable(name)) await chmod(join(target, name), 0o755);
  }
}

const beside = (name: string): URL => new URL(`./${name}`, import.meta.url);

/** Gradescope gives 0 points for everything if the autograder runs into its timeout. */
const SPARE_MINUTES = 1;

async function grade(source: string, submission: string, out: string): Promise<number> {
  const settings = JSON.parse(await readText(join(source, SETTINGS_FILE))) as AutograderSettings;
  const found = await filesIn([submission]);
  // Treat every file as a submission: a student must not be able to supply their own exercise.
  const read: Read[] = [];
  for (const file of found.files) read.push({ file, text: await textOf(file, found.unzipped.get(file)) });
  const left = (settings.minutes - SPARE_MINUTES) * 60_000 - performance.now();
  const stop = left > 0 ? AbortSignal.timeout(Math.ceil(left)) : AbortSignal.abort();
  const results = await judgedUntil(stop, read, settings);
  // Gradescope puts this file beside the submission, where a student cannot replace it.
  const metadata = await readText(join(submission, '..', 'submission_metadata.json')).catch(() => '');
  const titles = titlesOf(settings.own);
  const warnings = [
    ...nameWarnings(results, submittersIn(metadata)),
    ...assignmentWarnings(results, settings.assignments, titles),
  ];
  const report = asGradescope(results, {
    expected: settings.expected,
    points: settings.points,
    remark: [skippedNote(found), ...warnings, ...correctionNotes(results)].join('\n').trim(),
    pointsByTask: settings.pointsByTask,
    automaticShares: await automaticShares(settings.own),
    titles,
  });
  const { visibility } = settings;
  if (visibility) report.tests.push(uploadCheck(results, settings.expected, warnings, titles));
  await writeText(out, asFile({ ...report, visibility }));
  return OK;
}

/** Goes by the exercises, so that a task's maximum is the same whatever a student submits. */
async function automaticShares(own: readonly string[]): Promise<Map<string, number>> {
  const withQuestions = own.filter((text) => questionsIn([text]).length > 0);
  if (withQuestions.length > 0) await loadCore();

  const shares = new Map<string, number>();
  for (const exercise of withQuestions) {
    const { id, questions } = open_exercise({ exercise });
    if (questions)
      shares.set(id, automaticShare([...questions.list, { kind: 'goal', points: questions.goalPoints }]));
  }
  return shares;
}

/** A result for each submission, including those still unjudged when `stop` aborts. */
export async function judgedUntil(
  stop: AbortSignal,
  read: readonly Read[],
  assignment: Known,
): Promise<Result[]> {
  const runsCode = ({ text }: Read): boolean => typeof text === 'string' && isCode(text);
  // Code can take minutes, and must not keep the quick ones waiting.
  const inTurn = read.toSorted((one, other) => Number(runsCode(one)) - Number(runsCode(other)));
  const done = new Map<string, Result>();
  for await (const result of resultsOf(inTurn, assignment, stop)) done.set(result.file, result);
  const late = 'the autograder ran out of time before it graded this. Ask your teacher to grade it';
  // Without the exercise, the report would say that nothing was submitted for it.
  return read.map(
    ({ file, text }) => done.get(file) ?? { ...unjudged(file, late), exercise: exerciseNamedIn(text) },
  );
}
