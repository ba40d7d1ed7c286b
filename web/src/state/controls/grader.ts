/** Runs the tests of CS 3700: which ones, over how many seeds, and with what results. */
import { batch, computed, effect, signal } from '@preact/signals';
import { CoreWorker } from '../../engine/jobs/core-client';
import type { Profile } from '../../engine/jobs/cs3700-tests';
import { ownSeed } from '../../files/test-file';
import type { BadInput } from '../../engine/protocol/protocol';
import { Pool } from '../../workers/pool';
import { storeTest, ownTests } from '../learner/own-tests';
import type { Bundled } from '../run/scenario-list';
import { pauseFor } from '../run/run';
import { NOTHING, withReport, type Tally } from '../../grading/tally';
import { readOnly } from '../read-only';

export interface Cs3700Test {
  id: string;
  name: string;
  /** "simple", "unreliable" … or "own files". */
  group: string;
  text: string;
}

/** The group of the user's own tests. */
export const OWN = 'own files';

export const MAX_SEEDS = 1000;

/** More workers than this take memory and gain little. */
const MAX_WORKERS = 8;

/** New results are shown at most this often, in ms: nobody can read a table that changes faster. */
const PACE = 100;

const state = {
  /** The tests that come with the page, once they are loaded. */
  bundledTests: signal<readonly Cs3700Test[]>([]),
  /** The settings of the replicas under test. */
  profile: signal<Profile>('course'),
  /** How many seeds to run, counting from the seed of the file, or from 1. */
  seeds: signal(1),
  /** The results, by the test's ID. */
  tallies: signal<ReadonlyMap<string, Tally>>(new Map()),
  /** The progress of the tests; null if none are running. */
  progress: signal<{ done: number; all: number } | null>(null),
  /** How long the last tests took, in ms of real time, and how many runs there were. */
  took: signal<{ ms: number; runs: number } | null>(null),
  /** A problem that no row of the table shows. */
  trouble: signal<string | null>(null),
};

export const { bundledTests, profile, seeds, tallies, progress, took, trouble } = readOnly(state);

export const tests = computed<readonly Cs3700Test[]>(() => [
  ...bundledTests.value,
  ...ownTests.value.map((test) => ({ ...test, group: OWN })),
]);

/** The groups in order, each with its tests. */
export const groups = computed(() => {
  const names = [...new Set(tests.value.map(({ group }) => group))];
  return names.map((name) => ({ name, tests: tests.value.filter(({ group }) => group === name) }));
});

// Drop the results of a file when another one of the same name replaces it.
effect(() => {
  state.tallies.value = ofListed(tests.value, tallies.peek());
});

function ofListed(
  all: readonly Cs3700Test[],
  byTest: ReadonlyMap<string, Tally>,
): ReadonlyMap<string, Tally> {
  const listed = new Set(all.map(({ id }) => id));
  return new Map([...byTest].filter(([id]) => listed.has(id)));
}

let pool: Pool<CoreWorker> | undefined;
const workers = (): Pool<CoreWorker> => (pool ??= new Pool(() => new CoreWorker(), MAX_WORKERS));

/** Starts the long-lived workers and loads the list of tests. */
export async function prepare(bundled: () => Promise<readonly Bundled[]>): Promise<void> {
  workers();
  await loadTests(bundled);
}

export async function loadTests(bundled: () => Promise<readonly Bundled[]>): Promise<void> {
  if (bundledTests.peek().length > 0) return;
  const entries = (await bundled()).filter(({ group }) => group === 'Course tests');
  state.bundledTests.value = await Promise.all(
    entries.map(async ({ id, title, load }) => ({
      id,
      name: title,
      group: title.replace(/-\d+$/, ''),
      text: await load(),
    })),
  );
}

/** Resumes the stage if it was playing before the tests. */
let resume = (): void => undefined;

/** Runs tests over all seeds. Cancels earlier ones first, and pauses the stage to leave them the processor. */
export async function run(which: readonly Cs3700Test[]): Promise<void> {
  cancel();
  if (which.length === 0) return;
  resume = pauseFor();
  const mine = workers();
  const began = performance.now();
  const fresh = new Map<string, Tally>(which.map(({ id }) => [id, NOTHING]));
  const all = which.length * seeds.value;
  let done = 0;
  let shown = -Infinity;
  const show = (): void => {
    shown = performance.now();
    batch(() => {
      state.tallies.value = ofListed(tests.peek(), new Map([...tallies.peek(), ...fresh]));
      state.progress.value = { done, all };
    });
  };
  batch(() => {
    state.trouble.value = null;
    state.took.value = null;
    show();
  });
  const own = profile.value;
  await mine.each(runsOf(which, seeds.value), async (worker, { test, seed }) => {
    const reply = await worker
      .call('gradeTest', [test.text, seed, own])
      .catch((why: unknown) => why as Error);
    if (pool !== mine) return;
    const tally = fresh.get(test.id)!;
    if ('answer' in reply) fresh.set(test.id, withReport(tally, reply.answer));
    else if ('refused' in reply)
      state.trouble.value = `${test.name}: ${reply.refused.place}: ${reply.refused.message}`;
    else {
      state.trouble.value = `A worker stopped at ${test.name}, seed ${seed}: ${reply.message}. The others are still running.`;
      fresh.set(test.id, { ...tally, lost: tally.lost + 1 });
    }
    done += 1;
    if (performance.now() - shown >= PACE) show();
  });
  if (pool !== mine) return;
  batch(() => {
    show();
    state.progress.value = null;
    state.took.value = { ms: performance.now() - began, runs: all };
  });
  resume();
}

/** Seed by seed, so that every test soon has a result. */
export function* runsOf(
  which: readonly Cs3700Test[],
  count: number,
): Iterable<{ test: Cs3700Test; seed: number }> {
  const all = which.map((test) => ({ test, first: ownSeed(test.text) }));
  for (let nth = 0; nth < count; nth++) for (const { test, first } of all) yield { test, seed: first + nth };
}

/** Stops the tests. Results so far stay. */
export function cancel(): void {
  // A running test may take long, so its worker is ended.
  if (progress.peek() !== null) {
    pool?.close();
    pool = undefined;
  }
  state.progress.value = null;
  resume();
}

export function chooseSeeds(count: number): void {
  state.seeds.value = count;
}

/** Changes the settings of the replicas. Results with the old ones no longer count. */
export function choose(other: Profile): void {
  cancel();
  batch(() => {
    state.profile.value = other;
    state.tallies.value = new Map();
    state.took.value = null;
  });
}

/** Adds a file to the list. If it is refused, the list stays as it is. */
export async function add(name: string, text: string): Promise<BadInput | null> {
  const answer = await asScenario(text, 1);
  if (!answer) return { place: 'file', message: 'no worker could read it' };
  if ('refused' in answer) return answer.refused;
  storeTest(name, text);
  return null;
}

/** The graded run, as the text of a scenario; null if the worker failed. */
export async function scenarioOf({ text }: Cs3700Test, seed: number): Promise<string | null> {
  const reply = await asScenario(text, seed);
  return reply && 'answer' in reply ? reply.answer : null;
}

const asScenario = (text: string, seed: number) =>
  workers()
    .run((worker) => worker.call('cs3700Scenario', [text, seed, profile.value]))
    .catch(() => null);
