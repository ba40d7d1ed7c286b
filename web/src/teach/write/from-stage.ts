/** An exercise from the run on the stage: its scenario, its seed, and what was done in it up to now. */
import { batch, computed, effect, signal } from '@preact/signals';
import type { AttemptProgress, TimedAction } from '../../engine/exercise-protocol';
import { ACTION_NAMES } from '../../lessons/actions';
import { timed } from '../../lessons/following';
import { inquire } from '../../lessons/examiner';
import { title } from '../../panels/open-text';
import { tell } from '../../state/notices';
import { actions, frame, scenarioText, settings } from '../../state/run';
import { at, draft, reading, replace, textOf, write, written } from './draft';
import { objectIn, valueAt, type Json, type JsonObject } from './json';
import { exportRun, FIND_IT, isSecret } from '../../state/export-run';

/** A run as it was taken from the stage. */
interface Taken {
  /** The section of the paper that it is about, if it says so. */
  section: Json;
  scenario: JsonObject;
  /** What the scenario does of itself. */
  own: TimedAction[];
  /** What was done to it by hand. */
  done: TimedAction[];
  untilMs: number;
}

/** What was done by hand is how the exercise begins, or what students are to do. */
export type Use = 'begins' | 'solves';

export const use = signal<Use>('begins');

/** The run that was taken last, and the scenario that was made of it. */
const last = signal<{ run: Taken; put: string } | null>(null);

/** The run that was taken, as long as its scenario stands in the exercise as it was put there. */
export const taken = computed(() =>
  last.value?.put === JSON.stringify(at(['scenario'])) ? last.value.run : null,
);

/** What a scenario says of itself: in an exercise the exercise has the word, and its budget says when it ends. */
const WORDS = ['title', 'about', 'section', 'shows', 'captions', 'end_ms'];

async function takeRun(): Promise<Taken | null> {
  if (isSecret.peek()) {
    tell(FIND_IT, 'bad');
    return null;
  }
  const now = frame.peek()?.now ?? 0;
  const done = timed(actions.peek(), now);
  const given = objectIn(scenarioText.peek() ?? '');
  // A test of the course has another form: the run tells it as a scenario, with all that was done.
  const isScenario = given !== null && !('lifetime' in given);
  const scenario = isScenario ? given : objectIn(await exportRun());
  if (scenario === null) return null;
  const seed = settings.peek()?.seed ?? 1;
  const bare = Object.fromEntries(Object.entries(scenario).filter(([key]) => !WORDS.includes(key)));
  return {
    section: scenario['section'] ?? '',
    scenario: { ...bare, seed },
    own: (scenario['actions'] ?? []) as unknown as TimedAction[],
    done: isScenario ? done : [],
    untilMs: now / 1000,
  };
}

/** Begins an exercise with the run on the stage. */
export async function beginWithStage(): Promise<void> {
  const run = await takeRun();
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
    budget: { actions: 10, time_ms: roomy(run.untilMs) },
    goal: [{ says: '', holds: '' }],
  };
  batch(() => {
    replace(textOf(fresh));
    putIn(run, 'begins');
  });
}

/** Puts the run on the stage into the exercise that is being written. */
export async function putStageIn(): Promise<void> {
  const run = await takeRun();
  if (run !== null) batch(() => putIn(run, 'begins'));
}

/** Says what becomes of what was done by hand. */
export function useAs(chosen: Use): void {
  const run = taken.peek();
  if (run !== null) batch(() => putIn(run, chosen));
}

function putIn(run: Taken, chosen: Use): void {
  const { scenario, own, done, untilMs } = run;
  const kind = valueAt(written.peek() ?? {}, ['kind']);
  const script = chosen === 'begins' ? [...own, ...done].sort((one, other) => one.at_ms - other.at_ms) : own;
  const put: JsonObject = {
    ...scenario,
    // These end with their run, and not with a budget.
    ...(kind === 'shrink' || kind === 'tune' ? { end_ms: untilMs } : {}),
    actions: script as unknown as Json,
  };
  use.value = chosen;
  write(['scenario'], put);
  last.value = { run, put: JSON.stringify(put) };
  if (chosen === 'solves') allowWhatWasDone(done, untilMs);
}

/** Students are allowed at least as much as was done. */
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
    time_ms: Math.max(budget.time_ms ?? 0, roomy(untilMs)),
  });
}

/** Time enough, in whole seconds. */
const roomy = (ms: number): number => Math.max(10_000, Math.ceil(ms / 1000) * 1000);

/** The letters of a title that an id may have. */
export const idOf = (name: string): string =>
  name
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .slice(0, 60)
    .replace(/^-|-$/g, '');

/** What is handed in by whoever does the same again. */
const solution = computed(() => (use.value === 'solves' ? taken.value : null));

/** How the exercise takes what was done by hand; null where that is not known. */
export const solved = signal<AttemptProgress | null>(null);

/** Keeps `solved` up to date. Returns how to end that. */
export const keepSolved = (): (() => void) =>
  effect(() => {
    const [run, read] = [solution.value, reading.value];
    if (run === null || read === null || !('opened' in read)) {
      solved.value = null;
      return;
    }
    const exercise = draft.peek();
    const asked = { ask: 'progress', exercise, actions: run.done, now_ms: run.untilMs } as const;
    void inquire(asked).then((told) => {
      if (draft.peek() === exercise) solved.value = told && 'answer' in told ? told.answer : null;
    });
  });
