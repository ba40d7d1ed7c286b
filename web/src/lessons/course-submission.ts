/**
 * One file for a whole assignment: a zip with the usual file for each task. Every release of the grader reads such
 * a zip, and so do Canvas and Gradescope.
 */
import { strToU8, zipSync } from 'fflate';
import { STEPS } from '../grading/steps';
import type { Program } from '../guests/guest';
import { idOfStep, nameOfStep, type Course, type CourseStep } from '../share/course';
import { codeHandInFile } from '../share/shared-program';
import { download, fileName } from '../ui/download';
import { bundledExercises } from './bundled-exercises';
import { hasPassedCheck, latestCodeFor } from './code-steps';
import { keptAnswer, needsName, otherNamesIn, puzzleAnswersIn, type Answerable } from './course-answers';
import { exercisesOf } from './course-tasks';
import { tag as typedName } from './current';

interface Submission {
  /** Null if there is nothing to submit. */
  zip: Uint8Array<ArrayBuffer> | null;
  /** The titles of the tasks without an answer. */
  missing: string[];
  /** The titles of the tasks whose answer is known to be incomplete. */
  unfinished: string[];
  /** The titles of the steps whose code has not passed its check. */
  unchecked: string[];
}

interface Part {
  id: string;
  title: string;
  text: string | null;
  isUnfinished: boolean;
  isUnchecked?: boolean;
}

/** The code that the student is looking at. It may not be the version that they edited last. */
interface InEditor {
  step: string;
  code: Program;
}

const quoted = (titles: readonly string[]): string => titles.map((title) => `“${title}”`).join(', ');

/** Saves the whole assignment under the student's name, and returns what to tell them. */
export async function saveSubmission(
  course: Course,
  inEditor?: InEditor,
): Promise<{ text: string; isComplete: boolean }> {
  const name = typedName.peek().trim();
  const { zip, missing, unfinished, unchecked } = await submissionOf(course, name, inEditor);
  const sentences: string[] = [];
  if (zip === null) {
    sentences.push(`This browser has no answers from ${name} yet. Open a task, and check your answer.`);
  } else {
    const file = `${fileName(course.title, 'assignment')}-${fileName(name, 'submission')}.zip`;
    download(file, 'application/zip', new Blob([zip]));
    sentences.push(`Saved as ${file}. Submit this file.`);
    // A long list would push the other sentences out of a notice.
    const lacking = missing.length > 3 ? `${missing.length} tasks` : quoted(missing);
    if (missing.length > 0) sentences.push(`The file has no answer for ${lacking}.`);
    if (unfinished.length > 0) sentences.push(`Not fully solved: ${quoted(unfinished)}.`);
    if (unchecked.length > 0)
      sentences.push(`Your latest code for ${quoted(unchecked)} has not passed Check in this browser.`);
  }
  const isComplete = missing.length + unfinished.length + unchecked.length === 0;
  const others = otherNamesIn(course, name);
  if (!isComplete && others.length > 0)
    sentences.push(`Answers given as ${quoted(others)} are not included.`);
  return { text: sentences.join(' '), isComplete };
}

async function submissionOf(course: Course, tag: string, inEditor?: InEditor): Promise<Submission> {
  const bundled = await bundledExercises();
  const parts: Part[] = [];
  for (const { id, known } of exercisesOf(course, bundled, tag)) {
    if (known) parts.push({ id, title: known.title, ...answerTo(known.task, tag) });
    else parts.push({ id, title: id, text: null, isUnfinished: false });
  }
  for (const step of course.steps ?? []) parts.push(await codeFor(step, tag, inEditor));

  const files: Record<string, Uint8Array> = {};
  for (const { id, text } of parts) {
    if (text !== null) files[`${id}.json`] = strToU8(text);
  }
  return {
    zip: Object.keys(files).length === 0 ? null : new Uint8Array(zipSync(files)),
    missing: parts.filter(({ text }) => text === null).map(({ title }) => title),
    unfinished: parts.filter(({ isUnfinished }) => isUnfinished).map(({ title }) => title),
    unchecked: parts.filter(({ isUnchecked }) => isUnchecked).map(({ title }) => title),
  };
}

function answerTo(task: Answerable, tag: string): Pick<Part, 'text' | 'isUnfinished'> {
  const answer = keptAnswer(task);
  if (answer === null) return { text: null, isUnfinished: false };
  const { text, score } = answer;
  const isUnfinished =
    task.kind === 'puzzles' ? puzzleAnswersIn(text).includes(null) : score !== null && score < 1;
  if (needsName(task)) return { text, isUnfinished };
  // The student may have solved it before typing a name.
  return { text: `${JSON.stringify({ ...(JSON.parse(text) as object), tag })}\n`, isUnfinished };
}

async function codeFor(step: CourseStep, tag: string, inEditor?: InEditor): Promise<Part> {
  const id = idOfStep(step);
  const named = 'id' in step ? STEPS.find((bundled) => bundled.id === id) : nameOfStep(step.text);
  const title = named?.title ?? id;
  const code = inEditor?.step === id ? inEditor.code : await latestCodeFor(step);
  const text = code ? codeHandInFile({ step: id, tag, main: code.main, files: code.files }) : null;
  return { id, title, text, isUnfinished: false, isUnchecked: !!code && !hasPassedCheck(id, code) };
}
