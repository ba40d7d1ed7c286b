/** `--feedback`: a text file for each student, with the same words as the page's feedback. */
import { mkdir, readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { coreCalls } from '../../src/engine/jobs/core-calls';
import { assignment_key, list_exercises, unseal_keys } from '../../src/engine/pkg/raft_playground.js';
import { plural } from '../../src/engine/words/grammar';
import { tolerantDecoder } from '../../src/files/decoded';
import { wordsOf } from '../../src/grading/class/names/names';
import type { ClassTable } from '../../src/grading/class/class-table/class-table';
import { feedbackNameOf, feedbackWriter, getsFeedback } from '../../src/grading/feedback/feedback';
import type { Core, Sources } from '../../src/grading/feedback/sources';
import type { AssignmentSummary } from '../../src/grading/results';
import { STEPS } from '../../src/grading/steps';
import { nameOf, nameOfStep } from '../../src/share/assignment';
import { generatedSetOf } from '../../src/share/generated-set';
import type { Spellings } from '../../src/share/salt-spellings';
import { loadCore } from '../core';
import { backUpUnlessEqual, reading, writeText, writing } from '../files';
import { plain, warn } from '../output';
import { Failure } from '../status';
import {
  hashesOfAssignment,
  hashesOfUploads,
  linesAboutWork,
  referenceIn,
  referenceLine,
  unreferencedCopiesOf,
  type Reference,
} from './feedback-reference';
import { feedbackText } from './feedback-text';

const MAX_NAME_LENGTH = 60;

const ENDING = '.feedback.txt';

export async function createFeedbackFolder(folder: string): Promise<void> {
  await writing(folder, mkdir(folder, { recursive: true }));
}

const coreInThisThread: Core = {
  call: (name, args) => Promise.resolve(Reflect.apply(coreCalls[name], undefined, args) as never),
};

/** What `verify` knows, and `merge` does not. */
export interface Graded {
  own: readonly string[];
  earlier: readonly string[];
  salts: Spellings;
  showsAnswers: boolean;
  /** The submissions by their paths. Standard input cannot be read twice. */
  texts: Map<string, string>;
}

/** Fails on a wrong salt, before any grading. */
export function checkAnswerKeys(own: readonly string[], salts: Spellings): void {
  for (const exercise of own.filter((text) => 'sealed' in (JSON.parse(text) as object))) {
    if (unseal_keys({ exercise, salts: [...salts] })) continue;

    const title = plain(nameOf(exercise)!.title);
    throw new Failure(`--with-answers needs the keys of "${title}": pass the assignment's file and salt`);
  }
}

/** The tables name most tasks by their IDs, which scripts rely on. Students know only the titles. */
export async function titlesForStudents(
  { columns }: ClassTable,
  own: readonly string[] = [],
): Promise<Map<string, string>> {
  await loadCore();
  const sets = columns.map(({ id }) => ({ id, title: generatedSetOf(id)?.title ?? id }));
  const named = own.flatMap((text) => nameOf(text) ?? nameOfStep(text) ?? []);
  return new Map([...sets, ...list_exercises(), ...STEPS, ...named].map(({ id, title }) => [id, title]));
}

async function sourcesOf({ own, earlier, salts, showsAnswers, texts }: Graded): Promise<Sources> {
  await loadCore();
  const key = assignment_key({ salt: salts[0] });
  return {
    core: coreInThisThread,
    showsAnswers,
    salts,
    earlier,
    keyFor: () => key,
    textOfTask: (task) => own.find((text) => nameOf(text)?.id === task),
    textOfFile: (file) => Promise.resolve(texts.get(file)!),
  };
}

export async function writeFeedback(
  folder: string,
  classTable: ClassTable,
  assignment: AssignmentSummary | undefined,
  graded?: Graded,
): Promise<void> {
  // A project has no title of its own.
  const title = assignment?.tests === undefined ? (assignment?.title ?? '') : '';
  const feedbackFor = await feedbackWriter(classTable, title, graded && (await sourcesOf(graded)));
  const run: Reference = {
    assignment: hashesOfAssignment(assignment, classTable.columns),
    uploads: classTable.students.flatMap(hashesOfUploads),
  };

  const earlier = join(folder, 'earlier');
  const backups: string[] = [];
  const taken = new Set<string>();
  const works: string[][] = [];
  for (const student of classTable.students.filter(getsFeedback)) {
    const stem = wordsOf(feedbackNameOf(student)).join('-').slice(0, MAX_NAME_LENGTH) || 'student';
    let name = stem + ENDING;
    for (let nth = 2; taken.has(name); nth++) name = `${stem}-${nth}${ENDING}`;
    taken.add(name);

    const reference = referenceLine({ ...run, uploads: hashesOfUploads(student) });
    const feedback = feedbackText(await feedbackFor(student));
    const text = `${feedback}\n${reference}\n`;
    works.push(linesAboutWork(feedback));

    const backup = backUpUnlessEqual(join(folder, name), text, earlier);
    if (backup !== undefined) backups.push(backup);
    await writeText(join(folder, name), text);
  }
  reportKept('Earlier feedback that differs', backups);

  const others = new Map<string, string>();
  for (const path of await otherFilesIn(folder, taken)) {
    const bytes = await reading(path, () => readFile(path));
    others.set(path, tolerantDecoder(bytes).decode(bytes));
  }

  const withSameWork = unreferencedCopiesOf(works, others);
  const moved: string[] = [];
  for (const [path, text] of others) {
    if (!isOutdated(text, run, title) && !withSameWork.has(path)) continue;

    const backup = backUpUnlessEqual(path, '', earlier);
    if (backup !== undefined) moved.push(backup);
    await writing(path, rm(path));
  }
  reportKept('Feedback for another assignment, or for an upload that now has another student,', moved);
}

async function otherFilesIn(folder: string, written: ReadonlySet<string>): Promise<string[]> {
  // Some file systems ignore case, and decompose accents.
  const keyOf = (name: string): string => name.normalize().toLowerCase();
  const current = new Set(Array.from(written, keyOf));

  const entries = await writing(folder, readdir(folder, { withFileTypes: true }));
  return entries
    .filter((entry) => entry.isFile() && entry.name.endsWith(ENDING) && !current.has(keyOf(entry.name)))
    .map(({ name }) => join(folder, name));
}

/** Whether a file that this run has not written must go. It could have a classmate's work under a student's name. */
function isOutdated(text: string, run: Reference, title: string): boolean {
  const reference = referenceIn(text);

  // Files of release 3.0 name their assignment only by its title.
  if (reference === undefined) return title !== '' && !text.split(/\r?\n/).includes(plain(title).trimEnd());

  const isSameAssignment = reference.assignment.some((hash) => run.assignment.includes(hash));
  return !isSameAssignment || reference.uploads.some((hash) => run.uploads.includes(hash));
}

function reportKept(what: string, [first, ...others]: readonly string[]): void {
  if (first === undefined) return;

  const more = others.length === 0 ? '' : `, and in ${plural(others.length, 'more file')} beside it`;
  warn(plain(`${what} is now in ${first}${more}`));
}
