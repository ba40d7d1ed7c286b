/** Opens an exercise: at its start, where the student left it, or for another name. */
import { batch } from '@preact/signals';
import type { ForWhom } from '../../engine/protocol/exercise-protocol';
import { play, playControls } from '../../state/run/run';
import { OPENING_SPEED } from '../../state/run/play-controls';
import { closeDialog } from '../../ui/dialogs';
import { storedDraft, submittedDraft, workIn, type ExerciseDraft } from '../answers/exercise-draft';
import { migrate } from '../answers/migrate';
import {
  acceptName,
  askAboutName,
  dropPendingName,
  mayBeAnotherPerson,
  pendingName,
  studentNamed,
} from '../answers/people';
import type { Answerable } from '../answers/task';
import { withTaskName } from '../answers/task-name';
import { resolveExercise } from '../assignment/exercise';
import {
  exercise,
  notifyAboutExercise,
  resetView,
  studentName,
  type CurrentExercise,
} from '../state/current';
import { examine } from './examiner';
import { check } from './check';
import { hasBegun, isDraftStale, seenWork, showDraft } from './draft';
import { changesRun, isInAssignment, ownerFor } from './owner';
import { isOnStage, openStage, resumeStage, setPosition, whileOpening } from './stage';
import './guard';
import { answers, revealPrediction, showWork } from './student-work';

interface Opening {
  /** Chooses the work to open; null starts over. */
  draftOf(task: Answerable): ExerciseDraft | null;
  back?: (() => void) | undefined;
  /** Returns the answers that were typed while the exercise loaded. */
  typedAnswers?: () => typeof answers.value;
  /** Updates this open exercise, and leaves the rest of the page as it is. */
  replaces?: CurrentExercise;
}

const latestDraft = (task: Answerable) => storedDraft(task) ?? submittedDraft(task);

/** Opens an exercise at its start. The answer in the submission stays. */
export const beginExercise = (of: ForWhom, back?: () => void): Promise<void> =>
  whileOpening(() => openExercise(of, { draftOf: () => null, back }));

/** Opens an exercise where the student left it. */
export const continueExercise = (of: ForWhom): Promise<void> =>
  whileOpening(() => openExercise(of, { draftOf: latestDraft }));

export const openSubmitted = ({ of }: CurrentExercise): Promise<void> =>
  whileOpening(() => openExercise(of, { draftOf: submittedDraft }));

export function reloadExercise(at: CurrentExercise): Promise<void> {
  // Another assignment may have another version of the exercise.
  const of = isInAssignment(at) ? resolveExercise(at.id) : at.of;
  return whileOpening(() => openExercise(of, { draftOf: latestDraft, replaces: at }));
}

async function openExercise(
  of: CurrentExercise['of'],
  { draftOf, back, typedAnswers, replaces }: Opening,
): Promise<void> {
  const asked = { ...of, studentName: studentName.peek(), draw: randomDraw() };
  let opened = await examine({ ask: 'open', ...asked });
  if (!opened) return;

  const whose = { ...asked, owner: ownerFor({ id: opened.id, of, ...(back && { back }) }) };
  const task = withTaskName({ ...whose, kind: opened.kind });
  whose.studentName = task.studentName!;
  await migrate(task);
  const seen = workIn(storedDraft(task));
  const draft = (back ? null : draftOf(task)) ?? {};
  whose.draw = draft.draw ?? whose.draw;
  if (whose.draw !== asked.draw || whose.studentName !== asked.studentName)
    opened = await examine({ ask: 'open', ...whose });
  if (!opened || (replaces && exercise.peek() !== replaces)) return;

  const at = { ...opened, of: whose, ...(back ? { back } : {}) };
  const takesStage = !replaces || isOnStage.peek();
  seenWork.set(at, seen);
  batch(() => {
    if (!replaces) closeDialog();

    const typed = typedAnswers?.();
    showDraft(at, draft);
    if (typed && (draft.blank || !draft.answers)) showWork({ answers: typed });
  });
  setPosition(at, draft);

  if (!replaces) resetView();
  // The engine refuses the actions of a damaged draft.
  if (takesStage && (await resumeStage()) !== null) await openStage();
  if (at.predict && draft.revealed && exercise.peek() === at) await check(at);
}

/** Eight random hex digits, so a student who has seen how a run ends gets a new one. */
const randomDraw = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(4)), (byte) => byte.toString(16).padStart(2, '0')).join(
    '',
  );

/** Whether this name would replace a run that the student has begun. */
export function leavesRun(name: string): boolean {
  const at = exercise.peek();
  return at !== null && changesRun(at, name) && hasBegun(at) && studentNamed(name) === undefined;
}

/** Sets the student's name, and opens that name's run if the run depends on it. `sure` skips any confirmation. */
export async function setName(name: string, sure = false, id?: string): Promise<void> {
  const at = exercise.peek();
  const getsOtherRun = at !== null && changesRun(at, name);
  if (!sure && (leavesRun(name) || mayBeAnotherPerson(name))) {
    askAboutName(name);
    return;
  }

  dropPendingName();
  if (!getsOtherRun) {
    acceptName(name, id);
    return;
  }

  await whileOpening(() => {
    acceptName(name, id);
    // Answers typed from now on belong to the new run.
    showWork({ answers: {} });
    return openExercise(at.of, { draftOf: latestDraft, back: at.back, typedAnswers: () => answers.peek() });
  });
  if (name !== '') notifyAboutExercise(`“${name}” gets a different run, which is now on the stage.`);
}

/** Locks the answers, plays the rest of the run and judges them. */
export async function reveal(at: CurrentExercise): Promise<void> {
  // A change of name awaits confirmation.
  if (pendingName.peek() !== null) return;
  // Another tab may have shown how this run ends.
  if (isDraftStale(at)) return reloadExercise(at);

  revealPrediction();
  await openStage();
  if (!playControls.isGuided.peek()) playControls.fix(OPENING_SPEED);
  play();
  await check(at);
}
