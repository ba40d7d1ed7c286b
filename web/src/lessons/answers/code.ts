/**
 * Stores and reads a student's answer to a coding step. The answer is the code that last passed Check. The draft is the
 * latest code, which the editor stores. Until some code has passed, the submission contains the draft.
 */
import { readStepFile, STEPS, stepVersionOf } from '../../grading/steps';
import type { Program } from '../../files/program';
import { programs } from '../../panels/programs';
import { idOfStep, nameOfStep, type AssignmentStep } from '../../share/assignment';
import { codeSubmissionFile, readCodeSubmission, type CodeSubmission } from '../../share/shared-program';
import { objectIn, readWork, writeWork } from '../../state/browser/saved-work';
import { digest } from '../../share/digest';
import type { Status } from './status';
import { answerOf, dateIn, storeUnlessWorse, recordOf, updateRecord, type Answer } from './store';
import { assignmentOf, isHeir, ORIGINAL_OWNER, ownerOfTask } from './owner';
import { draftKey, type CodeTask } from './task';

export function codeTaskOf(step: AssignmentStep, owner = ownerOfTask(idOfStep(step))): CodeTask {
  const id = idOfStep(step);
  if ('id' in step) return { kind: 'code', owner, id };
  return {
    kind: 'code',
    owner,
    id,
    title: nameOfStep(step.text)?.title ?? id,
    ...stepVersionOf(readStepFile(step.text)),
  };
}

export const titleOfStep = ({ id, title }: CodeTask): string =>
  title ?? STEPS.find((bundled) => bundled.id === id)?.title ?? id;

/** Release 1.0 keeps only the digest of the code that passed, under this key. */
const passedKey = ({ id }: CodeTask): string => `raft-playground.step-passed ${id}`;

export const digestOfCode = ({ files }: Program): string => digest(JSON.stringify(files));

export function codeAnswer({ id, version }: CodeTask, { main, files }: Program, hasPassed: boolean): Answer {
  const text = codeSubmissionFile({ step: id, ...(version && { version }), studentName: '', main, files });
  return { text, score: hasPassed ? 1 : 0, at: Date.now() };
}

export function storePassedCode(task: CodeTask, code: Program): void {
  storeUnlessWorse(task, codeAnswer(task, code, true));
  // Mark what passed in release 1.0 as already copied, so that `migrateCode` cannot replace this newer code with it.
  updateRecord(task, { migrated: readWork(passedKey(task)) });
}

/** Copies code that passed in an earlier release, before an edit can lose it. */
export function migrateCode(task: CodeTask, code: Program): void {
  if (task.owner !== ORIGINAL_OWNER && !isHeir(task.owner)) return;

  const passed = readWork(passedKey(task));
  if (passed === digestOfCode(code) && passed !== recordOf(task).migrated) storePassedCode(task, code);
}

/** Stores the date of code from a dropped file. The editor uses the time of the drop, which makes old code look new. */
export function keepDateOfCode(task: CodeTask, code: Program, at: number | undefined): void {
  writeWork(draftKey(task), JSON.stringify({ code: digestOfCode(code), at }), { asksBeforeClosing: false });
}

function dateOfCode(task: CodeTask, draft: Program & { changedAt?: number }): number | undefined {
  const { code, at } = objectIn(readWork(draftKey(task)));
  return code === digestOfCode(draft) ? dateIn(at) : draft.changedAt;
}

/** The code that passed Check, in any version of the step. */
export function passedCodeOf(task: CodeTask): CodeSubmission | null {
  const answer = answerOf(task);
  const read = answer?.score === 1 ? readCodeSubmission(answer.text) : null;
  return read !== null && 'files' in read ? read : null;
}

export interface StepCode {
  draft: Program | null;
  draftAt?: number | undefined;
  /** The code that passed Check, unless the student has chosen to submit the draft instead. */
  passed: CodeSubmission | null;
  /** Whether the draft has edits that the submission leaves out. */
  isEdited: boolean;
  /** Whether the teacher has changed the check since that code passed it. */
  isOutdated: boolean;
}

/** `inEditor` is the code that the student is looking at. It may not be the version that they edited last. */
export async function codeOf(task: CodeTask, inEditor?: Program): Promise<StepCode> {
  const { id, title } = task;
  const named = title === undefined ? id : { id, title };
  const latest = await (await programs())?.codeOfStep(named, task.owner);
  const draft = inEditor ?? latest ?? null;
  if (draft !== null) migrateCode(task, draft);

  // An empty update stores the task's record as it is. That shows that the student has work in this assignment. It
  // also copies an answer inherited from an earlier release, so that later practice outside cannot change it.
  const isInAssignment = assignmentOf(task.owner) !== '';
  if (isInAssignment && (draft ?? answerOf(task)) !== null) updateRecord(task, {});

  const passed = passedCodeOf(task);
  const isEdited = draft !== null && passed !== null && digestOfCode(draft) !== digestOfCode(passed);
  const isOutdated = passed !== null && passed.version !== task.version;
  const draftAt = latest ? dateOfCode(task, latest) : undefined;
  return { draft, draftAt, passed, isEdited, isOutdated };
}

export function statusOfCode({ draft, passed, isOutdated }: StepCode): Status {
  if (isOutdated) return { label: 'Step changed: check again', isDone: false };
  if (passed !== null) return { label: 'Solved', isDone: true };
  return { label: draft === null ? '' : 'Needs a check', isDone: false };
}

export const statusOfStep = async (step: AssignmentStep): Promise<Status> =>
  statusOfCode(await codeOf(codeTaskOf(step)));
