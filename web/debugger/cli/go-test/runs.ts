/** Runs the tests of one binary with many seeds on all cores. The results do not depend on the order in which runs end. */
import { callOn, quoted } from '../../../cli/shell';
import type { Code } from './code';
import { computesHeavily, slowCodeWarning } from './computing';
import { hasSameTrace, isStuck, repeatOf } from './engine/stuck';
import type { RunRequest, TestBinary, TestRun } from './engine/types';
import type { Settings } from './options';
import { patternFor, type SelectedTest } from './pattern';
import { logOf, problemOf } from './problem';
import {
  byImportance,
  emptyTally,
  ENDING_OF_KIND,
  firstSeed,
  isFailure,
  joined,
  joinedExcused,
  type Group,
  type Problem,
  type TestResult,
} from './results';
import {
  pauseText,
  placeOfSeed,
  runWithSlowPlace,
  SURVEY_SEED,
  turnsOf,
  type JudgedRun,
} from './slow-places';
import type { Logs } from './store';

export interface Work {
  /** As the user has named it. */
  folder: string;
  binary: TestBinary;
  code: Code;
  tests: SelectedTest[];
  seeds: number[];
  settings: Settings;
  logs: Logs;
  /** For each test, the first failure that was stuck or took long. Its explanation need not run it again. */
  longRuns: Map<SelectedTest, { seed: number; run: TestRun }>;
  /** For each test, the run that lists its places. */
  surveys: Map<SelectedTest, Promise<TestRun>>;
  /** Aborted by Ctrl+C. */
  interrupt: AbortSignal;
  onRun(test: SelectedTest, seed: number, run: TestRun, problem: Problem | undefined): void;
}

interface Progress {
  test: SelectedTest;
  result: TestResult;
  groups: Map<string, Group>;
  /** The trace of each group's first seed, by the group's key. */
  traces: Map<string, string>;
  /** The first seed that passed, but computed more than would fit into its virtual time. */
  heavySeed?: number;
}

export const requestOf = ({ settings, interrupt }: Work, test: SelectedTest, seed: number): RunRequest => ({
  test: test.name,
  ...(test.subtests !== undefined && { subtests: test.subtests }),
  seed,
  limits: settings.limits,
  signal: interrupt,
});

export function replayOf({ folder, binary, settings }: Work, test: SelectedTest, seed: number): string {
  const pattern = quoted(patternFor(test, binary.tests));
  return [callOn('test', folder), '--run', pattern, '--seed', seed, ...settings.replayOptions].join(' ');
}

const noProgress = (test: SelectedTest, planned: number): Progress => ({
  test,
  result: { name: test.name, planned, runs: emptyTally(), processorMs: 0, groups: [] },
  groups: new Map(),
  traces: new Map(),
});

/** After Ctrl+C, this returns the runs that had ended by then. */
export async function runTests(work: Work): Promise<TestResult[]> {
  const all = work.tests.map((test) => noProgress(test, work.seeds.length));
  // Every test gets a seed before any gets the next one, so that Ctrl+C leaves results for all of them.
  await inParallel(work, all.length * work.seeds.length, async (nth) => {
    const progress = all[nth % all.length]!;
    const seed = work.seeds[Math.floor(nth / all.length)]!;
    const run = await runOnce(work, progress.test, seed);
    if (!run) return;
    count(work, progress, seed, run);
    if (computesHeavily(run)) progress.heavySeed = Math.min(seed, progress.heavySeed ?? seed);
  });

  const failures = all.flatMap((progress) =>
    [...progress.groups.values()].filter(isFailure).map((group) => ({ progress, group })),
  );
  await inParallel(work, failures.length, (nth) =>
    checkReplay(work, failures[nth]!.progress, failures[nth]!.group),
  );
  await inParallel(work, all.length, (nth) => checkComputing(work, all[nth]!));
  return all.map(({ result, groups }) => ({ ...result, groups: [...groups.values()].sort(byImportance) }));
}

/** The result of a test with a single run, which has already happened. */
export async function resultOfRun(
  work: Work,
  test: SelectedTest,
  seed: number,
  run: TestRun,
): Promise<TestResult> {
  const progress = noProgress(test, 1);
  count(work, progress, seed, run);

  const groups = [...progress.groups.values()];
  for (const group of groups.filter(isFailure)) await checkReplay(work, progress, group);
  return { ...progress.result, groups };
}

/** The same, without the second run that shows whether a failure repeats. */
export function resultWithoutReplay(work: Work, test: SelectedTest, seed: number, run: TestRun): TestResult {
  const progress = noProgress(test, 1);
  count(work, progress, seed, run);
  return { ...progress.result, groups: [...progress.groups.values()] };
}

async function checkReplay(work: Work, progress: Progress, group: Group): Promise<void> {
  const stored = work.longRuns.get(progress.test);
  if (stored?.seed === firstSeed(group) && isStuck(stored.run)) {
    const request = repeatOf(requestOf(work, progress.test, stored.seed), stored.run);
    const start = await work.binary.run(request).catch(notStarted);
    if (!work.interrupt.aborted) group.isReplayable = hasSameTrace(stored.run, start);
    return;
  }

  const again = await runOnce(work, progress.test, firstSeed(group));
  if (!again) return;
  const key = problemOf(again, work.code, work.settings.limits)?.key;
  group.isReplayable = key === group.key && again.traceHash === progress.traces.get(group.key);
}

async function checkComputing(work: Work, { test, result, heavySeed }: Progress): Promise<void> {
  if (heavySeed === undefined || result.runs.failed > 0) return;
  const request = { ...requestOf(work, test, heavySeed), isTimed: true };
  const warning = await slowCodeWarning(test.name, async () =>
    problemOf(await work.binary.run(request).catch(notStarted), work.code, work.settings.limits),
  );
  if (warning !== undefined) result.warning = warning;
}

async function inParallel(work: Work, total: number, job: (nth: number) => Promise<void>): Promise<void> {
  let next = 0;
  const worker = async (): Promise<void> => {
    while (next < total && !work.interrupt.aborted) await job(next++);
  };
  await Promise.all(Array.from({ length: Math.min(work.settings.jobs, total) }, worker));
}

/** Returns nothing after Ctrl+C, since a process that was killed says nothing about the test. */
export async function runOnce(work: Work, test: SelectedTest, seed: number): Promise<JudgedRun | undefined> {
  const run = await runSeed(work, test, seed).catch(notStarted);
  return work.interrupt.aborted ? undefined : run;
}

async function runSeed(work: Work, test: SelectedTest, seed: number): Promise<JudgedRun> {
  const { binary, code, settings } = work;
  const request = requestOf(work, test, seed);
  if (!settings.plan.slowPlaces) return binary.run(request);

  const place = placeOfSeed(turnsOf(await surveyOf(work, test), binary.folder), seed);
  // Our short delays must not cause a failure either.
  if (!place) return binary.run({ ...request, delays: 'none' });

  return runWithSlowPlace(place, {
    run: (delays) => binary.run({ ...request, delays }),
    problemOf: (run) => problemOf(run, code, settings.limits),
    code,
    isLab: binary.isLab ?? false,
  });
}

/** An ordinary run with `SURVEY_SEED`, which also lists the test's places. Each test has only one. */
export function surveyOf(work: Work, test: SelectedTest): Promise<TestRun> {
  let survey = work.surveys.get(test);
  if (!survey) {
    survey = work.binary.run({ ...requestOf(work, test, SURVEY_SEED), listsPlaces: true }).catch(notStarted);
    work.surveys.set(test, survey);
  }
  return survey;
}

/** The machine may be out of processes or disk space, which is neither a pass nor a failure. */
function notStarted(failure: unknown): TestRun {
  const reason = `the test could not be run: ${failure instanceof Error ? failure.message : String(failure)}`;
  return { outcome: { kind: 'not tried', reason }, output: '', virtualMs: 0, processorMs: 0, traceHash: '' };
}

function count(work: Work, { test, result, groups, traces }: Progress, seed: number, run: JudgedRun): void {
  const problem = problemOf(run, work.code, work.settings.limits);
  result.processorMs += Math.round(run.processorMs);
  work.onRun(test, seed, run, problem);
  if (run.excused)
    result.excused = joinedExcused(result.excused, { count: 1, seed, message: run.excused.message });
  if (problem === undefined) {
    result.runs[run.outcome.kind === 'skipped' ? 'skipped' : 'passed']++;
    return;
  }
  result.runs[ENDING_OF_KIND[problem.kind]]++;
  const isLong = isStuck(run) || (isFailure(problem) && run.processorMs > 1000);
  if (isLong && seed < (work.longRuns.get(test)?.seed ?? Infinity)) work.longRuns.set(test, { seed, run });
  const group: Group = { ...problem, count: 1, seeds: [seed], replay: replayOf(work, test, seed) };
  if (run.delays && run.delays !== 'none') group.pause = pauseText(run.delays);
  const known = groups.get(problem.key);
  if (known === undefined || seed < firstSeed(known)) {
    // The log is saved now, because a rerun of a failure that does not replay would not have it.
    work.logs.delete(known?.log);
    const { plan, debug } = work.settings;
    const variant = `${plan.race ? '-race' : ''}${plan.slowPlaces ? '-slow' : ''}${debug ? '-debug' : ''}`;
    const text = logOf(run);
    if (text !== '')
      Object.assign(group, work.logs.save(`${test.name}-${seed}${variant}`, text, run.written));
    traces.set(problem.key, run.traceHash);
  }
  groups.set(problem.key, known ? joined(known, group) : group);
}
