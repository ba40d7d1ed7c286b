/** Plays a lesson's task on the stage, and stops at the moment that shows its result. */
import { computed, effect, signal } from '@preact/signals';
import { rowOf } from '../../engine/protocol/packed';
import { openText } from '../../state/run/open-text';
import {
  endRepairSteps,
  isRepaired,
  nextRepairStep,
  repairFocus,
  stepThroughRepair,
} from '../../stage/view/repair-steps';
import { goTo } from '../../state/run/moment';
import {
  actions,
  changes,
  frame,
  pause,
  play,
  playing,
  runsSeen,
  notifyAboutMoment,
} from '../../state/run/run';
import { playTo } from '../../state/controls/play-to';
import { lesson as openLesson, showStep, step } from '../state/current';
import { demonstrate, demonstrateAnew, isDoneAt, stopOf, tasksDoneAt, type Position } from './demonstration';
import { departureOf } from './departure';
import type { Lesson } from './lesson';
import { doneInRun, taskIndices } from './lesson-tasks';
import { isRunOf } from '../exercise/watch-progress';

interface Playing {
  stepIndex: number;
  /** The times of its first action and of its result, in µs. */
  start: number;
  stop: number;
  speed: number;
  /** The value of `changes` at its start. Any action of the student's ends it. */
  recording: number;
  /** Whether it has reached its result. Going back in time does not make it play again. */
  isOver?: boolean;
  /** The repair that is still to be stepped through: the follower's row, and the time of the last action. */
  repair?: { follower: number; from: number } | undefined;
}

const latest = signal<Playing | null>(null);

/** The step whose task is on its way to its result, even if the run is paused on that way. */
export const playingTask = computed(() => {
  const task = latest.value;
  if (task?.recording !== changes.value || task.isOver) return null;
  const now = frame.value?.now ?? 0;
  return now >= task.start && now < task.stop ? task.stepIndex : null;
});

effect(() => {
  const task = latest.value;
  if (task && !task.isOver && (frame.value?.now ?? 0) >= task.stop) latest.value = { ...task, isOver: true };
});

export function position(): Position {
  const { now } = frame.peek()!;
  return { actions: actions.peek().filter(({ at }) => at <= now), now };
}

/** Counts the requests to change the stage. Working one out takes a moment, and only the last one counts. */
let requests = 0;

/** Returns a function that says whether nothing else has taken over the stage since this call. */
function claimStage(lesson: Lesson): () => boolean {
  const [mine, recording] = [++requests, changes.peek()];
  return () => mine === requests && recording === changes.peek() && openLesson.peek() === lesson;
}

/** Does a task from the moment on the stage or, if it cannot be done from there, in a new run. */
export async function playTask(lesson: Lesson, index: number): Promise<boolean> {
  pause();
  const isMine = claimStage(lesson);
  const from = position();
  const canGoOn = !(await isDoneAt(lesson, index, from)) && (await isReadyFor(lesson, index, from));
  const shown =
    (canGoOn && (await demonstrate(lesson, index, from))) || (await demonstrateAnew(lesson, index));
  if (!isMine()) return false;
  if (shown === null) {
    notifyAboutMoment('This step could not be played. Try “Start over”.');
    return false;
  }
  if (await openText(lesson.scenario, null, { actions: shown.actions, to: shown.now })) return false;
  const follower = lesson.steps[index]!.task.repair;
  const repair = follower ? { follower: rowOf(follower), from: shown.actions.at(-1)!.at } : undefined;
  begin({
    stepIndex: index,
    start: shown.now,
    stop: shown.stop,
    speed: lesson.speed,
    recording: changes.peek(),
    repair,
  });
  return true;
}

function begin(task: Playing): void {
  latest.value = task;
  if (nextStop(task) > frame.peek()!.now) playTo(nextStop(task), (now) => speedAt(task, now));
}

const nextStop = ({ repair, stop }: Playing): number => repair?.from ?? stop;

const isAtRepair = computed(() => (frame.value?.now ?? 0) >= (latest.value?.repair?.from ?? Infinity));

/** What the lesson's button and a clicker do while a task is on its way to its result. */
export function nextMove(): { label: string; press(): unknown } {
  const task = latest.value!;
  if (repairFocus.value && !isRepaired.value)
    return { label: 'Next step of the repair', press: nextRepairStep };
  if (task.repair && isAtRepair.value && !repairFocus.value) {
    const { follower } = task.repair;
    return { label: 'Step through the repair', press: () => stepThrough(task, follower) };
  }
  if (playing.value) return { label: 'Skip ahead', press: () => goTo(nextStop(task)) };
  const playOn = (): void => {
    endRepairSteps();
    begin({ ...task, repair: isAtRepair.peek() ? undefined : task.repair });
  };
  return { label: 'Continue', press: playOn };
}

async function stepThrough(task: Playing, follower: number): Promise<void> {
  await stepThroughRepair(follower);
  if (latest.peek() === task) latest.value = { ...task, repair: undefined };
}

/** In µs of real time: the longest task that plays slowly throughout, and the slow start and end of a longer one. */
const SLOW = { whole: 16_000_000, start: 2_500_000, end: 4_000_000 };

const WAITING_SPEED = 1 / 4;

/** A long task mostly waits for a timer. Only its actions and its result need slow motion. */
function speedAt({ start, stop, speed }: Playing, now: number): number {
  const isShort = stop - start <= SLOW.whole * speed;
  const isNearAnEnd = now - start < SLOW.start * speed || stop - now < SLOW.end * speed;
  return isShort || isNearAnEnd ? speed : WAITING_SPEED;
}

const taskBefore = (lesson: Lesson, index: number): number | undefined =>
  taskIndices(lesson).findLast((other) => other < index);

async function isReadyFor(lesson: Lesson, index: number, from: Position): Promise<boolean> {
  if (departureOf(lesson, index - 1, from.actions) === 'actions') return false;
  const before = taskBefore(lesson, index);
  return before === undefined || isDoneAt(lesson, before, from);
}

/** Whether a run with these tasks done is before a step, or already past the next task. */
export function isAtOtherStep(lesson: Lesson, index: number, done: readonly number[]): boolean {
  const before = taskBefore(lesson, index);
  return (before !== undefined && !done.includes(before)) || done.some((task) => task > index);
}

/** Goes to a step. Its text describes the run after the earlier tasks, so any other run gives way to that one. */
export async function goToStep(lesson: Lesson, index: number): Promise<void> {
  showStep(index);
  if (!isRunOf(lesson.scenario)) return;
  const isMine = claimStage(lesson);
  const from = position();
  const done = await tasksDoneAt(lesson, from);
  const fits = !isAtOtherStep(lesson, index, done) && departureOf(lesson, index, from.actions) !== 'actions';
  if (!fits && isMine()) await backToLessonRun(lesson, index, done.includes(index));
}

/** Puts the lesson's own run on the stage, as it is before this step or, with `isDone`, after it. */
export async function backToLessonRun(lesson: Lesson, index: number, isDone: boolean): Promise<void> {
  const isMine = claimStage(lesson);
  const ready = await demonstrateAnew(lesson, isDone ? index : index - 1);
  if (ready && isMine()) await openText(lesson.scenario, null, { actions: ready.actions, to: ready.stop });
}

/** Plays and stops the run for a student who does a task by hand. Returns a function that ends this. */
export function followOwnActions(lesson: Lesson): () => void {
  let [run, count, wasDone] = [runsSeen.peek(), actions.peek().length, doneInRun.peek()];
  const ends = [
    // A request on a paused stage would seem to do nothing.
    actions.subscribe((all) => {
      const isNew = run === runsSeen.peek() && all.length === count + 1;
      [run, count] = [runsSeen.peek(), all.length];
      if (isNew && all.at(-1)?.action.do === 'request' && isRunOf(lesson.scenario)) play();
    }),
    doneInRun.subscribe((done) => {
      const index = step.peek();
      const isJustDone = wasDone?.includes(index) === false && done?.includes(index) === true;
      wasDone = done;
      const isByButton = latest.peek()?.recording === changes.peek() && latest.peek()?.stepIndex === index;
      if (isJustDone && playing.peek() && !isByButton) void stopAtResult(lesson, index);
    }),
  ];
  return () => ends.forEach((end) => end());
}

/** Tasks are checked only a few times per second, so the run may already be past the result. */
async function stopAtResult(lesson: Lesson, index: number): Promise<void> {
  pause();
  const isMine = claimStage(lesson);
  const { actions: taken, now } = position();
  const stop = await stopOf(lesson, index, taken, taken.at(-1)?.at ?? lesson.start);
  if (stop === null || !isMine() || playing.peek()) return;
  if (stop < now) await goTo(stop);
  else begin({ stepIndex: index, start: now, stop, speed: lesson.speed, recording: changes.peek() });
}
