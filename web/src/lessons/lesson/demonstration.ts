/** Works out how to do a lesson's task: the actions, their times, and the moment to stop at. */
import { replicaNames } from '../../engine/protocol/packed';
import type { Action, Stamped } from '../../engine/protocol/protocol';
import { inquire } from '../exercise/examiner';
import type { Lesson } from './lesson';
import { exerciseOf, taskIndices } from './lesson-tasks';
import { timed } from '../exercise/watch-progress';

/** A moment of the lesson's run, in µs, and the actions that lead there. */
export interface Position {
  actions: Stamped[];
  now: number;
}

/** The run with a task's actions. `now` is the moment of the first, `stop` the moment that shows the result. */
export interface Demonstration extends Position {
  stop: number;
}

/** `crate/tests/lessons.rs` checks that every lesson works with this wait, in µs. */
const LONGEST_WAIT = 4_500_000;

const MS = 1000;

export const isDoneAt = async (lesson: Lesson, index: number, at: Position): Promise<boolean> =>
  (await tasksDoneAt(lesson, at)).includes(index);

export async function tasksDoneAt(lesson: Lesson, { actions, now }: Position): Promise<number[]> {
  const reply = await inquire({
    ask: 'progress',
    exercise: exerciseOf(lesson, actions),
    actions: timed(actions, now),
    now_ms: now / MS,
  });
  const met = reply !== null && 'answer' in reply ? reply.answer.met : [];
  return taskIndices(lesson).filter((_, nth) => met[nth]);
}

/** Does a task from this position. Null if its actions do not get it done from there. */
export async function demonstrate(
  lesson: Lesson,
  index: number,
  from: Position,
): Promise<Demonstration | null> {
  const { by = [] } = lesson.steps[index]!.task;
  // The next whole millisecond, so that the actions come after every event that is on the stage.
  const now = (Math.floor(from.now / MS) + 1) * MS;
  for (const leader of candidatesFor(lesson, index)) {
    let at = now;
    const added = by.map(({ after_ms = 0, ...action }) => ({
      at: (at += after_ms * MS),
      action: (action.to === NEWEST_LEADER ? { ...action, to: leader } : action) as Action,
    }));
    const actions = [...from.actions, ...added];
    const stop = await stopOf(lesson, index, actions, at);
    if (stop !== null) return { actions, now, stop };
  }
  return null;
}

/** The moment that shows a task's result, if these actions get it done at `earliest` or soon after. */
export async function stopOf(
  lesson: Lesson,
  index: number,
  actions: Stamped[],
  earliest: number,
): Promise<number | null> {
  const start = Math.ceil(earliest / MS) * MS;
  const done = await firstMoment(start, (now) => isDoneAt(lesson, index, { actions, now }));
  return done === null ? null : done + (lesson.steps[index]!.task.watch_ms ?? 0) * MS;
}

/** Does all tasks up to this one in a new run, for when the run on the stage has gone another way. */
export async function demonstrateAnew(lesson: Lesson, index: number): Promise<Demonstration | null> {
  let last: Demonstration | null = { actions: [], now: lesson.start, stop: lesson.start };
  for (const task of taskIndices(lesson).filter((other) => other <= index))
    last &&= await demonstrate(lesson, task, { actions: last.actions, now: last.stop });
  return last;
}

const NEWEST_LEADER = 'newest leader';

/** The replicas to try as the newest leader. Only the right one gets the task done. */
function candidatesFor({ scenario, steps }: Lesson, index: number): string[] {
  const isAsked = steps[index]!.task.by?.some(({ to }) => to === NEWEST_LEADER);
  const { replicas } = JSON.parse(scenario) as { replicas: number };
  return replicaNames(isAsked ? replicas : 1);
}

/** The first whole millisecond from `start` on at which a task is done. A task that is done stays done. */
async function firstMoment(start: number, isDone: (at: number) => Promise<boolean>): Promise<number | null> {
  let [low, high] = [start, start + LONGEST_WAIT];
  if (!(await isDone(high))) return null;
  while (low < high) {
    const middle = low + Math.floor((high - low) / 2 / MS) * MS;
    if (await isDone(middle)) high = middle;
    else low = middle + MS;
  }
  return high;
}
