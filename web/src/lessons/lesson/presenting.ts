/** Presents a lesson: its text stands beside the stage, and a clicker steps through it. */
import { computed, effect, signal, untracked } from '@preact/signals';
import { openText } from '../../state/run/open-text';
import { hideGuide, lendClicker, showGuide } from '../../panels/presenter/guide';
import { presenting } from '../../state/places/presenting';
import { notifyAboutMoment } from '../../state/run/run';
import { readOnly } from '../../state/read-only';
import { beginLesson, lesson, showStep, step } from '../state/current';
import { isDoneAt, type Position } from './demonstration';
import { LESSONS, type Lesson } from './lesson';
import { goToStep, nextMove, playingTask, playTask, position } from './play-task';
import { finish } from '../state/progress';
import { isRunOf } from '../exercise/watch-progress';

const state = {
  /** The questions answered since the lesson was opened. Stored progress would give the answers away to the audience. */
  answered: signal<readonly number[]>([]),
};

export const { answered } = readOnly(state);

export function answer({ id }: Lesson, index: number): void {
  state.answered.value = [...answered.value, index];
  finish(id, index);
}

/** Where the run stood before the clicker did each task. */
const starts = new Map<number, Position>();

const presented = computed(() =>
  presenting.value && lesson.value && isRunOf(lesson.value.scenario) ? lesson.value : null,
);

/** Gives the clicker to the lesson while its run is presented. Returns a function that stops this. */
export function followPresenter(): () => void {
  const ends = [
    lesson.subscribe(() => {
      state.answered.value = [];
      starts.clear();
    }),
    effect(() => {
      if (presented.value === null) {
        hideGuide();
        return undefined;
      }

      untracked(showGuide);
      return lendClicker(turn);
    }),
  ];
  return () => ends.forEach((end) => end());
}

let turning = Promise.resolve();

/** Each press waits for the one before, so that none is lost. */
function turn(direction: 1 | -1): Promise<void> {
  const go = async (): Promise<void> => {
    if (presented.value === null) return;
    showGuide();
    await (direction > 0 ? forward : back)(presented.value, step.value);
  };
  return (turning = turning.then(go, go));
}

/** First gives a step's answer or does its task, then goes to the next step. */
async function forward(at: Lesson, index: number): Promise<void> {
  const { task } = at.steps[index]!;
  if ('predict' in task && !answered.value.includes(index)) answer(at, index);
  else if ('do' in task && (playingTask.value === index || !(await isDoneAt(at, index, position()))))
    await show(at, index);
  else await toNext(at, index);
}

async function toNext(at: Lesson, index: number): Promise<void> {
  finish(at.id, index);
  const next = LESSONS[LESSONS.findIndex(({ id }) => id === at.id) + 1];
  if (index + 1 < at.steps.length) await goToStep(at, index + 1);
  else if (next) await beginLesson(next.id);
  else notifyAboutMoment('This is the end of the last lesson.');
}

async function show(at: Lesson, index: number): Promise<void> {
  const from = position();
  if (playingTask.value === index) await nextMove().press();
  else if (await playTask(at, index)) starts.set(index, from);
}

/** First takes back a step's answer or task, then goes to the step before. */
async function back(at: Lesson, index: number): Promise<void> {
  const start = starts.get(index);
  starts.delete(index);
  if (start) await openText(at.scenario, null, { actions: start.actions, to: start.now });
  else if (answered.value.includes(index))
    state.answered.value = answered.value.filter((other) => other !== index);
  else showStep(Math.max(index - 1, 0));
}
