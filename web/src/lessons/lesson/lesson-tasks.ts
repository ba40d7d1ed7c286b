/** Tracks which of a lesson's tasks are done in the run on the stage. */
import { signal } from '@preact/signals';
import type { Stamped } from '../../engine/protocol/protocol';
import { actions } from '../../state/run/run';
import { readOnly } from '../../state/read-only';
import { ACTION_NAMES } from '../exercise/actions';
import { watchProgress } from '../exercise/watch-progress';
import type { Lesson } from './lesson';
import { finish } from '../state/progress';

const state = {
  /**
   * Steps done in the run on the stage, or null while unknown. Unlike `progress`, it follows undo and restart.
   */
  doneInRun: signal<readonly number[] | null>(null),
};

export const { doneInRun } = readOnly(state);

/** Watches the run and marks steps as done. Returns a function that stops watching. */
export function watchTasks(lesson: Lesson): () => void {
  const stepIndices = taskIndices(lesson);
  state.doneInRun.value = null;
  return watchProgress({
    of: () => ({ exercise: exerciseOf(lesson, actions.peek()) }),
    stage: signal(lesson.scenario),
    done: (taken) => taken,
    onProgress: (progress) => {
      state.doneInRun.value = progress && stepIndices.filter((_, nth) => progress.met[nth]);
      doneInRun.value?.forEach((index) => finish(lesson.id, index));
    },
  });
}

/** Indices of the steps that ask the student to act. */
export const taskIndices = ({ steps }: Lesson): number[] =>
  steps.flatMap(({ task }, nth) => ('do' in task ? [nth] : []));

/** The scenario without the part of its script that one of the student's actions has canceled. */
function scenarioAfter(text: string, taken: readonly Stamped[]): object {
  const scenario = JSON.parse(text) as { actions?: { at_ms: number }[] };
  const end = taken.find(({ endsScript }) => endsScript)?.at;
  if (end === undefined) return scenario;

  return { ...scenario, actions: scenario.actions?.filter(({ at_ms }) => at_ms * 1000 <= end) };
}

/** Turns a lesson into an exercise whose goal has one part per task. */
export function exerciseOf(lesson: Lesson, taken: readonly Stamped[] = []): string {
  const { id, title, section, scenario, steps } = lesson;

  // A task counts as done even if its predicate held only for a moment.
  const goal = steps.flatMap(({ title: says, task }) =>
    'do' in task ? [{ says, holds: `ever(${task.do})` }] : [],
  );
  return JSON.stringify({
    id,
    title,
    section,
    kind: 'schedule',
    text: title,
    hints: [],
    scenario: scenarioAfter(scenario, taken),
    // Lessons allow every action.
    allowed: ACTION_NAMES.map((name) => ({ do: name })),
    budget: { actions: 500, time_ms: 600_000 },
    goal,
  });
}
