/** The ways into the editor: from the stage, from drawn logs, from Teach, and back from a preview or a reload. */
import { batch, computed } from '@preact/signals';
import { h } from 'preact';
import { beginExercise } from '../../lessons/exercise/open';
import { runOnScreen, whyNotShareable } from '../../panels/share/on-screen';
import { openShared } from '../../panels/share/opening';
import { isOpeningRunUntouched } from '../../panels/page/opening-run';
import { closeAllPanels } from '../../panels/layout/open-panels';
import { workbench, openWorkbench } from '../../panels/layout/workbench';
import { closeDialog } from '../../ui/dialogs';
import { activities, leaveActivity } from '../../state/learner/learning';
import { notify } from '../../state/browser/notices';
import type { DrawnLogs } from '../../state/places/puzzles';
import { notifyAboutRun, runsSeen } from '../../state/run/run';
import { chooseTeachPart } from '../../state/places/teach-part';
import { parseExercise } from '../assignment/assignment-files';
import { keysOf } from '../assignment/keys';
import { editInForm } from '../write/draft';
import { closeEditor, hasWork, openDraft, storedDraft, task, type Draft } from '../own-task/drafts';
import { taskFromLogs } from './drawn-logs';
import { Editor } from './editor';
import { captureStart, openOrdinaryCluster, showRun } from '../own-task/stage';
import { newTask, titleOf, withStart } from '../own-task/task';
import { taskIn } from '../own-task/task-file';

const hasNoRun = computed(() => task.value.noRun);

const BENCH = {
  name: 'Write questions for students',
  Panel: () => h(Editor, { tryIt }),
  hidesStage: () => hasNoRun.value,
};

// A run that the teacher opens must not stay hidden.
runsSeen.subscribe(() => {
  if (workbench.peek() === BENCH && BENCH.hidesStage()) closeEditor();
});

export function showEditor(): void {
  openWorkbench(BENCH);
}

export async function openEditor(draft: Draft): Promise<void> {
  await leaveActivity();
  openDraft(draft);
  await showRun();

  batch(() => {
    closeAllPanels();
    closeDialog();
    showEditor();
  });
}

/** The stage may still hold the last task's run, with its settings. */
export async function askAboutRun(): Promise<void> {
  await openEditor(newTask());

  const before = isOpeningRunUntouched() ? null : await runOnScreen(true);
  const canUndo = before !== null && whyNotShareable(before) === null;
  await openOrdinaryCluster();

  if (canUndo) {
    const undo = { text: 'Undo', press: () => void openShared(before, undefined, false) };
    notifyAboutRun('A new cluster has replaced your run.', undo);
  }
}

export async function askAboutThis(): Promise<void> {
  const start = await captureStart();
  if (start === null) return;

  const before = task.peek();
  const isWaitingForStart = workbench.peek() === BENCH && before.start === null && !before.noRun;
  await openEditor(withStart(isWaitingForStart ? before : newTask(), start));

  if (!isWaitingForStart && hasWork(before)) {
    const back = { text: 'Open it', press: () => void openEditor(storedDraft(before.id) ?? before) };
    notify(`This is a new task. “${titleOf(before)}” stays among your drafts.`, 'info', back);
  }
}

export async function askAboutLogs(logs: DrawnLogs): Promise<void> {
  const made = await taskFromLogs(logs);
  if (made) await openEditor(made);
}

async function tryIt(exercise: string): Promise<void> {
  await activities();
  await beginExercise({ exercise }, () => void openEditor(task.peek()));
}

/** Opens an exercise where it was written: beside the stage, or else in its form or as JSON. */
export async function editExercise(text: string): Promise<void> {
  const parsed = await parseExercise(text);
  const keys = parsed && 'answer' in parsed ? await keysOf(text) : { asks: [] };
  if (keys === null) {
    notify('This task’s answers are encrypted. Enter its assignment’s salt first.', 'bad');
    return;
  }

  const read = taskIn(text, keys);
  if (read === null) {
    editInForm(text);
    chooseTeachPart('write');
    return;
  }

  const openUnchanged = () => openEditor({ ...read, isAdded: true });
  const draft = storedDraft(read.id);
  if (draft === null || !hasWork(draft)) return openUnchanged();

  async function discardChanges(id: string): Promise<void> {
    const latest = storedDraft(id);
    await openUnchanged();
    if (latest === null) return;

    notify('The draft’s changes are discarded.', 'info', {
      text: 'Undo',
      press: () => void openEditor(latest),
    });
  }

  await openEditor(draft);
  notify('This is your latest draft of the task.', 'info', {
    text: 'Discard its changes',
    press: () => void discardChanges(draft.id),
  });
}
