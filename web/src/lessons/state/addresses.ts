/** Opens lessons, exercises and coding steps by their addresses, and publishes the address of the open one. */
import { effect, signal } from '@preact/signals';
import { currentAssignment } from '../../panels/tasks/assignment';
import { programs } from '../../panels/programs';
import { idOfStep } from '../../share/assignment';
import { addressOf } from '../../site/activity';
import { findActivity } from '../../site/catalog';
import { tasksOf } from '../../site/next-target';
import { reportActivityOnStage } from '../../state/learner/learning';
import { notify } from '../../state/browser/notices';
import { readOnly } from '../../state/read-only';
import { showDialog } from '../../ui/dialogs';
import { awaitsLanguage, openCodeStep } from '../path/code-steps';
import { resolveExercise } from '../assignment/exercise';
import { exercise, leaveExercise, leaveLesson, lesson, step } from './current';
import { isOnStage } from '../exercise/stage';
import { goToStep } from '../lesson/play-task';
import { goToExercise, goToLesson } from './resume';
import { isRunOf } from '../exercise/watch-progress';

function currentAddress(): string | null {
  if (lesson.value && isRunOf(lesson.value.scenario)) {
    const address = addressOf('lesson', lesson.value.id);
    return step.value === 0 ? address : `${address}.${step.value + 1}`;
  }

  // An author's preview exists only in this tab.
  if (exercise.value && !exercise.value.back && isOnStage.value)
    return addressOf('exercise', exercise.value.id);
  return null;
}

effect(() => reportActivityOnStage(currentAddress()));

function notifyUnknown(what: string): void {
  notify(`This link points to ${what} that this page does not have.`);
}

/** `target` is a lesson's ID, and may end in a dot and the number of a step. */
export async function openLesson(target: string): Promise<void> {
  const [id = '', stepNumber] = target.split('.');
  if (!findActivity(`lesson ${id}`)) {
    notifyUnknown('a lesson');
    return;
  }
  await goToLesson(id);

  const opened = lesson.peek();
  const index = Number(stepNumber) - 1;
  if (opened?.id === id && opened.steps[index] && index !== step.peek()) await goToStep(opened, index);
}

export async function openExercise(id: string): Promise<void> {
  const key = `exercise ${id}`;
  const assignment = currentAssignment.peek();
  const address = addressOf('exercise', id);
  const isAssigned = assignment !== null && tasksOf(assignment).some(({ link }) => link?.address === address);

  if (isAssigned || findActivity(key)) await goToExercise(resolveExercise(id));
  else notifyUnknown('an exercise');
}

const state = {
  /** The coding step that the dialog asks a language for. */
  stepToOpen: signal(''),
};

export const { stepToOpen } = readOnly(state);

export async function openStep(id: string): Promise<void> {
  const assigned = currentAssignment.peek()?.steps?.find((one) => idOfStep(one) === id);
  if (assigned && 'text' in assigned) {
    leave();
    await (await programs())?.openProgramFile(assigned.text);
    return;
  }

  if (!findActivity(`code ${id}`)) {
    notifyUnknown('a coding step');
    return;
  }
  leave();
  await openCodeStep(id);

  if (awaitsLanguage.peek() === id) {
    state.stepToOpen.value = id;
    showDialog('language');
  }
}

export function leave(): void {
  leaveLesson();
  leaveExercise();
}
