/** Saves the current lesson or exercise when the page closes, and restores it after a reload. */
import type { ForWhom } from '../../engine/protocol/exercise-protocol';
import { openText } from '../../state/run/open-text';
import { alignWith } from '../../panels/share/opening';
import type { SharedMoment } from '../../share/shared-run';
import { storeOpenLesson } from '../../state/learner/learning';
import { notify } from '../../state/browser/notices';
import { importOrNotify } from '../../state/browser/parts';
import { actions, ask, frame, scenarioText, settings, playControls, type At } from '../../state/run/run';
import { restoreExercise } from './resume';
import { exercise, lesson, showLesson, step } from './current';
import { examine } from '../exercise/examiner';
import { check } from '../exercise/check';
import { isDraftStale, seenWork } from '../exercise/draft';
import { taskOf } from '../exercise/owner';
import { stage, whileOpening } from '../exercise/stage';
import { currentWork, revealed, type ExerciseWork } from '../exercise/student-work';
import { workOnDisk } from '../answers/exercise-draft';
import { loadLesson } from '../lesson/lesson';

/** Raise this when the shape changes: a newer page may read what an older one saved. */
const VERSION = 2;

interface SavedLesson {
  lesson: string;
  step: number;
}

interface SavedExercise {
  /** Earlier releases saved the student's name as `tag`, so that key stays. */
  exercise: Omit<ForWhom, 'studentName'> & { tag?: string | undefined };
  /** The student's work apart from the run, such as typed answers. */
  beside: ExerciseWork;
  /** The stored draft that this work is based on. Earlier releases had no drafts. */
  base?: string;
}

interface Saved {
  version: number;
  of: SavedLesson | SavedExercise;
  /** The position of its run, if that was on the stage. Not every run fits in the URL. */
  run: SavedRun | null;
}

interface SavedRun {
  at: At;
  moment: SharedMoment;
}

/** Saves the current lesson or exercise on `pagehide`. Returns a function that stops that. */
export function saveOnPageHide(): () => void {
  const save = (): void => {
    const of = currentTask();
    const saved: Saved | null = of && { version: VERSION, of, run: runOf(stageNow()) };
    storeOpenLesson(saved && JSON.stringify(saved));
  };
  addEventListener('pagehide', save);
  return () => removeEventListener('pagehide', save);
}

function currentTask(): Saved['of'] | null {
  const [openLesson, openExercise] = [lesson.peek(), exercise.peek()];
  if (openLesson) return { lesson: openLesson.id, step: step.peek() };
  // An author who was previewing an exercise returns to the editor.
  if (!openExercise || openExercise.back) return null;

  // After the reload, a stored draft that differs from `base` shows that another tab has newer work.
  const base = isDraftStale(openExercise)
    ? (seenWork.get(openExercise) ?? '')
    : workOnDisk(taskOf(openExercise));
  const { studentName: tag, ...task } = openExercise.of;
  return { exercise: { ...task, tag }, beside: currentWork(), base };
}

const stageNow = (): string => lesson.peek()?.scenario ?? stage.peek();

function runOf(text: string): SavedRun | null {
  const [shown, opened] = [frame.peek(), settings.peek()];
  if (scenarioText.peek() !== text || shown === null || opened === null) return null;
  const { now, hash, counters } = shown;
  return {
    at: { seed: opened.seed, actions: [...actions.peek()], to: now },
    moment: { now, processed: counters.processed, hash },
  };
}

/** Restores the saved state. The URL's run is already on the stage, but may lack the latest actions. */
export const restoreTask = (json: string): Promise<void> => whileOpening(() => restore(json));

async function restore(json: string): Promise<void> {
  const { version, of, run } = JSON.parse(json) as Saved;
  if (version !== VERSION || isTaskOpen()) return;

  const isReopened = 'lesson' in of ? await reopenLesson(of) : await reopenExercise(of);
  if (!isReopened) return;
  if (run !== null) await restoreRun(run);

  // The verdict is not saved, so grade a revealed prediction again.
  const openExercise = exercise.peek();
  if (openExercise?.predict && revealed.peek()) await check(openExercise);
}

/** Do not replace a lesson or exercise that the student opened while this one loaded. */
const isTaskOpen = (): boolean => lesson.peek() !== null || exercise.peek() !== null;

async function restoreRun(run: SavedRun): Promise<void> {
  const text = stageNow();
  // Wait for actions taken before the exercise loaded, so that they are discarded too.
  await ask({ type: 'advance', to: 0 });
  if (stageNow() !== text) return;

  const isAlreadyThere = JSON.stringify(runOf(text)?.at) === JSON.stringify(run.at);
  if (isAlreadyThere) return;

  const failure = await openText(text, null, run.at);
  if (failure !== null) return;

  const isSameRun = await alignWith(run.moment);
  if (!isSameRun) notify('Your run has changed because the page was updated.');
}

async function reopenLesson({ lesson: id, step: at }: SavedLesson): Promise<boolean> {
  const found = await importOrNotify(() => loadLesson(id));
  if (!found?.steps[at] || isTaskOpen()) return false;

  showLesson(found, at);
  return true;
}

async function reopenExercise(saved: SavedExercise): Promise<boolean> {
  const { tag: studentName, ...task } = saved.exercise;
  const of: ForWhom = studentName === undefined ? task : { ...task, studentName };

  const opened = await examine({ ask: 'open', ...of });
  if (!opened || isTaskOpen()) return false;
  restoreExercise({ ...opened, of }, saved.beside, saved.base ?? '');
  // The run may have slowed down before the exercise loaded.
  if (playControls.chosen === null) playControls.leaveToRule();
  return true;
}
