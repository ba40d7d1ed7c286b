/**
 * Merges one task from a dropped file (a submission or a progress file) into the student's work in this browser.
 *
 * If only the file has an answer or a draft, the browser takes it. If both have one and they differ, the task gets a
 * difference: a question for the student, whose `takeFile` runs only if she chooses the file's version.
 */
import type { Program } from '../../files/program';
import { programs } from '../../panels/programs';
import type { AssignmentStep } from '../../share/assignment';
import { readCodeSubmission, type CodeSubmission } from '../../share/shared-program';
import { whatIfResponseIn } from '../../share/single-question';
import { objectIn } from '../../state/browser/saved-work';
import { solveCodeStep } from '../path/code-steps';
import { solve } from '../state/progress';
import { codeOf, digestOfCode, keepDateOfCode } from './code';
import { addDifference, type Version } from './differences';
import { draftIn, storeDraft, storedDraft, submittedDraft, workIn } from './exercise-draft';
import { studentOf } from './owner';
import { answerPuzzle, puzzleAnswersIn } from './puzzles';
import type { TaskExtras } from './record-file';
import { isSameJson } from './same-json';
import { givenIn, questionIdsOf, questionNumber, withGiven } from './questions';
import { answerOf, dateOfDraft, replaceAnswer, updateRecord, type Answer } from './store';
import { hidesRule, type Answerable, type CodeTask } from './task';
import { answerFor, showResponse, submittedResponse, whatIfDraftOf } from './what-if';

const versionAt = (at: number | null | undefined, score = 0): Version => ({ at: at ?? undefined, score });

/** Whether the draft has work that the stored answer lacks, so that replacing the draft would lose it. */
export function hasOwnDraft(task: Answerable): boolean {
  if (task.kind === 'what-if') return !isSameJson(whatIfDraftOf(task).response, submittedResponse(task));

  const draft = storedDraft(task);
  return draft !== null && !draft.blank && workIn(draft) !== workIn(submittedDraft(task));
}

function isSameAnswer(task: Answerable, one: Answer, other: Answer): boolean {
  if (task.kind === 'what-if') return isSameJson(whatIfResponseIn(one.text), whatIfResponseIn(other.text));
  return one.score === other.score && workIn(draftIn(one.text)) === workIn(draftIn(other.text));
}

export function joinAnswer(task: Answerable, title: string, answer: Answer): void {
  if (task.kind === 'puzzles') {
    joinPuzzles(task, title, answer);
    return;
  }

  const here = answerOf(task);
  if (here === null) {
    takeAnswer(task, answer);
  } else if (questionIdsOf(task).length > 0) {
    joinQuestions(task, title, here, answer);
  } else if (!isSameAnswer(task, here, answer)) {
    addDifference({
      owner: task.owner,
      title,
      browser: versionAt(here.at, here.score),
      file: versionAt(answer.at, answer.score),
      takeFile: () => takeAnswer(task, answer),
    });
  }
}

/** Stores the file's answer. It becomes the draft too, unless the draft has work of its own. */
function takeAnswer(task: Answerable, answer: Answer): void {
  const keepsDraft = hasOwnDraft(task);
  replaceAnswer(task, answer);

  if (task.kind === 'what-if') {
    if (!keepsDraft) showResponse(task, whatIfResponseIn(answer.text));
    return;
  }

  if (answer.score === 1 && !hidesRule(task)) solve(task);
  const draft = submittedDraft(task);
  if (draft !== null && !keepsDraft) storeDraft(task, draft);
}

/** Merges the run and each question separately: a student may do the run on a laptop, and type answers on a phone. */
function joinQuestions(task: Answerable, title: string, here: Answer, dropped: Answer): void {
  const ours = givenIn(here.text);
  const theirs = givenIn(dropped.text);

  // The score is only the run's. Take the better run, but keep this browser's answers to the questions.
  if (dropped.score > here.score)
    takeAnswer(task, { ...dropped, text: withGiven(dropped.text, ours), at: here.at });

  for (const [nth, id] of questionIdsOf(task).entries()) {
    const text = theirs[id] ?? '';
    if (text.trim() === '' || text === ours[id]) continue;

    const takeFile = (): void => {
      const stored = answerOf(task) ?? here;
      const at = Math.max(stored.at ?? 0, dropped.at ?? 0);
      updateRecord(task, { answer: { ...stored, text: withGiven(stored.text, { [id]: text }), at } });
    };
    if (!ours[id]?.trim()) {
      takeFile();
      continue;
    }

    addDifference({
      owner: task.owner,
      title: `${title}, question ${questionNumber(task, nth)}`,
      browser: versionAt(here.at),
      file: versionAt(dropped.at),
      takeFile,
    });
  }
}

function joinPuzzles(task: Answerable, title: string, { text, at, dates }: Answer): void {
  const stored = answerOf(task);
  const here = puzzleAnswersIn(stored?.text);
  const dropped = puzzleAnswersIn(text);

  for (const [nth, answer] of dropped.entries()) {
    if (answer === null || isSameJson(answer, here[nth])) continue;

    const date = dates?.[nth] ?? at ?? null;
    const takeFile = (): void => answerPuzzle(task, text, nth, answer, date);
    if (!here[nth]) {
      takeFile();
      continue;
    }

    addDifference({
      owner: task.owner,
      title: dropped.length > 1 ? `${title}, puzzle ${nth + 1}` : title,
      browser: versionAt(stored?.dates?.[nth]),
      file: versionAt(date),
      takeFile,
    });
  }
}

/** A prediction's draft must not move to another browser, or a student could watch its run here and answer there. */
export const hasPortableDraft = ({ kind }: Answerable): boolean => kind !== 'predict' && kind !== 'puzzles';

export async function joinDraft(task: Answerable, title: string, extras: TaskExtras): Promise<void> {
  const takeFile = hasPortableDraft(task) ? await draftLoader(task, extras) : null;
  if (takeFile === null) return;

  if (!hasOwnDraft(task)) {
    takeFile();
    return;
  }

  addDifference({
    owner: task.owner,
    title: `${title} (draft)`,
    browser: versionAt(dateOfDraft(task)),
    file: versionAt(extras.draftAt),
    takeFile,
  });
}

/** Returns a function that stores the file's draft. Null if that draft is missing, damaged, or already here. */
async function draftLoader(task: Answerable, { draft, draftAt }: TaskExtras): Promise<(() => void) | null> {
  if (task.kind === 'what-if') {
    const { response } = objectIn(draft);
    const checked = response ? await answerFor(task, response) : null;
    if (checked === null || isSameJson(response, whatIfDraftOf(task).response)) return null;
    return () => showResponse(task, whatIfResponseIn(checked.text), draftAt);
  }

  const read = draftIn(draft);
  if (read === null || workIn(read) === workIn(storedDraft(task))) return null;
  return () => storeDraft(task, read, draftAt);
}

export interface DroppedCode extends TaskExtras {
  step: AssignmentStep;
  text: string;
  code: CodeSubmission;
}

const isSameCode = (one: Program, other: Program): boolean => digestOfCode(one) === digestOfCode(other);

/**
 * Merges the two parts of a coding step separately: the code that passed Check, and the draft in the editor.
 * The editor keeps every version of the code, so no choice here deletes any.
 */
export async function joinCode(task: CodeTask, title: string, dropped: DroppedCode): Promise<void> {
  const { step, text, code, at, draftAt = at } = dropped;
  const { owner } = task;
  const here = await codeOf(task);

  const edited = readCodeSubmission(dropped.draft ?? '');
  const draft = 'files' in edited ? edited : code;
  const hasPassed = code.ofFile?.['checked'] === digestOfCode(code);

  // If neither side has edits beyond its passed code, the draft follows that code and needs no question of its own.
  const hasEdits = !hasPassed || draft !== code || here.passed === null || here.isEdited;

  async function takeDraft(): Promise<void> {
    await (await programs())?.storeCodeOfStep(step, draft, owner);
    keepDateOfCode(task, draft, draftAt);
  }

  async function takePassed(): Promise<void> {
    replaceAnswer(task, { text, score: 1, at });
    solveCodeStep(task.id, studentOf(owner));
    if (!hasEdits) await takeDraft();
  }

  if (hasPassed) {
    if (here.passed === null) {
      await takePassed();
    } else if (!isSameCode(here.passed, code) || here.passed.version !== code.version) {
      // Code scores 1 only if it passed the step's current version, so the page suggests that code.
      addDifference({
        owner,
        title,
        browser: versionAt(answerOf(task)?.at, here.isOutdated ? 0 : 1),
        file: versionAt(at, code.version === task.version ? 1 : 0),
        takeFile: takePassed,
      });
    }
  }

  if (here.draft === null) {
    await takeDraft();
  } else if (hasEdits && !isSameCode(here.draft, draft)) {
    addDifference({
      owner,
      title: `${title} (code in the editor)`,
      browser: versionAt(here.draftAt),
      file: versionAt(draftAt),
      takeFile: takeDraft,
    });
  }
}
