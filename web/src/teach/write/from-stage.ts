/** Builds an exercise from the run on the stage: its scenario, seed and actions so far. */
import { batch, computed, effect, signal } from '@preact/signals';
import type { AttemptProgress, TimedAction } from '../../engine/exercise-protocol';
import { ACTION_NAMES } from '../../lessons/actions';
import { timed } from '../../lessons/watch-progress';
import { inquire } from '../../lessons/examiner';
import { title } from '../../panels/open-text';
import { notify } from '../../state/notices';
import { actions, frame, scenarioText, settings } from '../../state/run';
import { at, draft, validation, replace, textOf, write, written } from './draft';
import { objectIn, valueAt, type Json, type JsonObject } from './json';
import { exportRun, SECRET_RUN_ERROR, isSecret } from '../../state/export-run';

interface CapturedRun {
  /** The section of the paper, if the scenario names one. */
  section: Json;
  scenario: JsonObject;
  /** The scenario's own actions. */
  own: TimedAction[];
  /** The author's actions. */
  done: TimedAction[];
  untilMs: number;
}

/** Whether the author's actions become the exercise's opening or its solution. */
export type Use = 'begins' | 'solves';

export const use = signal<Use>('begins');

/** The last captured run, and the scenario made from it. */
const last = signal<{ run: CapturedRun; put: string } | null>(null);

/** The captured run, for as long as its scenario is unchanged in the draft. */
export const captured = computed(() => {
  if (last.value === null) return null;
  return last.value.put === JSON.stringify(at(['scenario'])) ? last.value.run : null;
});

/** Scenario fields to drop: the exercise has its own texts, and its budget sets the end. */
const DROPPED_FIELDS = ['title', 'about', 'section', 'shows', 'captions', 'end_ms'];

async function captureRun(): Promise<CapturedRun | null> {
  if (isSecret.peek()) {
    notify(SECRET_RUN_ERROR, 'bad');
    return null;
  }
  const now = frame.peek()?.now ?? 0;
  const done = timed(actions.peek(), now);
  const given = objectIn(scenarioText.peek() ?? '');
  // A course test has another format, so export it as a scenario. That includes all actions.
  const isScenario = given !== null && !('lifetime' in given);
  const scenario = isScenario ? given : objectIn(await exportRun());
  if (scenario === null) return null;
  const seed = settings.peek()?.seed ?? 1;
  const bare = Object.fromEntries(Object.entries(scenario).filter(([key]) => !DROPPED_FIELDS.includes(key)));

  // In free play, the author's first action has ended the scenario's own script.
  const scriptEnd = actions.peek().find((action) => action.endsScript && action.at <= now)?.at ?? Infinity;
  const script = (scenario['actions'] ?? []) as unknown as TimedAction[];

  return {
    section: scenario['section'] ?? '',
    scenario: { ...bare, seed },
    own: isScenario ? script.filter(({ at_ms }) => at_ms * 1000 <= scriptEnd) : script,
    done: isScenario ? done : [],
    untilMs: now / 1000,
  };
}

export async function beginWithStage(): Promise<void> {
  const run = await captureRun();
  if (run === null) return;
  const name = title.peek();
  const fresh = {
    id: idOf(name) || 'my-exercise',
    title: name,
    section: run.section,
    kind: 'schedule',
    text: '',
    hints: [],
    scenario: run.scenario,
    allowed: [],
    budget: { actions: 10, time_ms: timeBudget(run.untilMs) },
    goal: [{ says: '', holds: '' }],
  };
  batch(() => {
    replace(textOf(fresh));
    putIn(run, 'begins');
  });
}

export async function putStageIn(): Promise<void> {
  const run = await captureRun();
  if (run !== null) batch(() => putIn(run, 'begins'));
}

export function useAs(chosen: Use): void {
  const run = captured.peek();
  if (run !== null) batch(() => putIn(run, chosen));
}

function putIn(run: CapturedRun, chosen: Use): void {
  const { scenario, own, done, untilMs } = run;
  const kind = valueAt(written.peek() ?? {}, ['kind']);
  const script = chosen === 'begins' ? [...own, ...done].sort((one, other) => one.at_ms - other.at_ms) : own;
  const put: JsonObject = {
    ...scenario,
    // These kinds have no budget, so the run itself needs an end.
    ...(kind === 'shrink' || kind === 'tune' ? { end_ms: untilMs } : {}),
    actions: script as unknown as Json,
  };
  use.value = chosen;
  write(['scenario'], put);
  last.value = { run, put: JSON.stringify(put) };
  if (chosen === 'solves') allowWhatWasDone(done, untilMs);
}

/** Widens the allowed actions and the budget to cover the author's solution. */
function allowWhatWasDone(done: readonly TimedAction[], untilMs: number): void {
  const now = written.peek() ?? {};
  const permits = (valueAt(now, ['allowed']) ?? []) as JsonObject[];
  const words = new Set(done.map((action) => action.do));
  const missing = ACTION_NAMES.filter(
    (name) => words.has(name) && !permits.some((permit) => permit['do'] === name),
  );
  const budget = (valueAt(now, ['budget']) ?? {}) as { actions?: number; time_ms?: number };
  write(['allowed'], [...permits, ...missing.map((name) => ({ do: name }))]);
  write(['budget'], {
    actions: Math.max(budget.actions ?? 0, done.length),
    time_ms: Math.max(budget.time_ms ?? 0, timeBudget(untilMs)),
  });
}

/** Rounds up to whole seconds, and to at least ten. */
const timeBudget = (ms: number): number => Math.max(10_000, Math.ceil(ms / 1000) * 1000);

export const idOf = (name: string): string =>
  name
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .slice(0, 60)
    .replace(/^-|-$/g, '');

/** The author's solution, if the captured actions are one. */
const solution = computed(() => (use.value === 'solves' ? captured.value : null));

/** How far the author's solution meets the goal, or null if unknown. */
export const solved = signal<AttemptProgress | null>(null);

/** Keeps `solved` up to date. Returns a function that stops it. */
export const watchSolution = (): (() => void) =>
  effect(() => {
    const [run, read] = [solution.value, validation.value];
    if (run === null || read === null || !('opened' in read)) {
      solved.value = null;
      return;
    }
    const exercise = draft.peek();
    const asked = { ask: 'progress', exercise, actions: run.done, now_ms: run.untilMs } as const;
    void inquire(asked).then((reply) => {
      if (draft.peek() === exercise) solved.value = reply && 'answer' in reply ? reply.answer : null;
    });
  });
