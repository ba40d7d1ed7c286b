/** `--feedback`: a text file for each student, with the same words as the page's feedback. */
import { mkdir, readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { coreCalls } from '../../src/engine/jobs/core-calls';
import { assignment_key, list_exercises, unseal_keys } from '../../src/engine/pkg/raft_playground.js';
import { wordsOf } from '../../src/grading/class/names/names';
import type { ClassTable } from '../../src/grading/class/class-table/class-table';
import { feedbackNameOf, feedbackWriter, getsFeedback } from '../../src/grading/feedback/feedback';
import type { Core, Sources } from '../../src/grading/feedback/sources';
import { STEPS } from '../../src/grading/steps';
import { nameOf, nameOfStep } from '../../src/share/assignment';
import { generatedSetOf } from '../../src/share/generated-set';
import type { Spellings } from '../../src/share/salt-spellings';
import { loadCore } from '../core';
import { checkReplaceable, writeOutput, writeText, writing } from '../files';
import { plain, warn } from '../output';
import { Failure } from '../status';
import { feedbackText } from './feedback-text';

const MAX_NAME_LENGTH = 60;

const ENDING = '.feedback.txt';

async function feedbackFilesIn(folder: string): Promise<string[]> {
  return (await writing(folder, readdir(folder))).filter((name) => name.endsWith(ENDING));
}

/** Fails before any grading if the teacher has edited a feedback file in the folder. */
export async function createFeedbackFolder(folder: string): Promise<void> {
  await writing(folder, mkdir(folder, { recursive: true }));

  for (const name of await feedbackFilesIn(folder)) checkReplaceable(join(folder, name));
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
  title: string,
  graded?: Graded,
): Promise<void> {
  const feedbackFor = await feedbackWriter(classTable, title, graded && (await sourcesOf(graded)));

  const taken = new Set<string>();
  for (const student of classTable.students.filter(getsFeedback)) {
    const stem = wordsOf(feedbackNameOf(student)).join('-').slice(0, MAX_NAME_LENGTH) || 'student';
    let name = stem + ENDING;
    for (let nth = 2; taken.has(name); nth++) name = `${stem}-${nth}${ENDING}`;
    taken.add(name);

    await writeText(join(folder, name), feedbackText(await feedbackFor(student)));
  }

  await setAsideOthers(folder, taken);
}

/** After a match has changed, a file from an earlier run may have a classmate's work under this student's name. */
async function setAsideOthers(folder: string, written: ReadonlySet<string>): Promise<void> {
  // macOS may list a name with its accents decomposed.
  const current = new Set(Array.from(written, (name) => name.normalize()));
  const others = (await feedbackFilesIn(folder)).filter((name) => !current.has(name.normalize()));
  if (others.length === 0) return;

  const earlier = join(folder, 'earlier');
  await writing(earlier, mkdir(earlier, { recursive: true }));
  for (const name of others) {
    const path = join(folder, name);
    checkReplaceable(path);
    writeOutput(join(earlier, name), await writing(path, readFile(path)));
    await writing(path, rm(path));
  }
  warn(plain(`Feedback files that are not from this run: ${others.length}. They are now in ${earlier}`));
}
