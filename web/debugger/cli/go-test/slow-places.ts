/** `--slow-places`: which place a seed makes slow. `recorded/slow_place.rs` in the core decides which failures count. */
import { dirname, resolve, sep } from 'node:path';
import {
  is_tester_file,
  slow_place_step,
  type SlowPlaceRun,
  type SlowPlaceRuns,
  type TestEnding,
} from '../../core/pkg/raft_debugger.js';
import { shortPath } from '../../../cli/paths';
import type { Code } from './code';
import type { CodePlace, Delays, SlowPlace, TestRun } from './engine/types';
import { failureOf } from './explain/failure';
import { isFailure, type Problem } from './results';

/** The places of a test are those that it reaches with this seed, so that a seed means the same in every call. */
export const SURVEY_SEED = 1;

export const keyOfPlace = ({ kind, file, line }: CodePlace): string => `${file}:${line} ${kind}`;

/**
 * The places in the order in which seeds take them. New debug prints keep that order. A service's tests are not about
 * the Raft below it, so the places in the tested `folder` then get two turns. The core must be loaded.
 */
export function turnsOf({ places = [] }: TestRun, folder: string): CodePlace[] {
  const unique = new Map(places.map((place) => [keyOfPlace(place), place]));
  const all = [...unique.values()].filter(({ file }) => !is_tester_file(file));

  const isOwn = ({ file }: CodePlace): boolean => (resolve(dirname(file)) + sep).startsWith(folder + sep);
  const own = all.filter(isOwn);
  const others = all.filter((place) => !isOwn(place));
  return others.length > 0 ? [...own, ...others, ...own] : own;
}

export const placeOfSeed = (turns: readonly CodePlace[], seed: number): CodePlace | undefined =>
  turns[seed % turns.length];

export interface Seeded {
  run(delays: Delays): Promise<TestRun>;
  problemOf(run: TestRun): Problem | undefined;
  code: Code;
  isLab: boolean;
}

export interface JudgedRun extends TestRun {
  /** The failure of an earlier run of this seed, which our pause may have caused. */
  excused?: Problem;
}

/** Makes the runs that the core asks for, and returns the one that counts. The core must be loaded. */
export async function runWithSlowPlace(place: CodePlace, seeded: Seeded): Promise<JudgedRun> {
  const paused = await seeded.run(place);
  const runs: Partial<Record<SlowPlaceRun, TestRun>> = { paused };
  const endings: SlowPlaceRuns = { paused: endingOf(paused, seeded) };
  let processorMs = paused.processorMs;

  let step = slow_place_step(endings);
  while (step.do === 'run-shortened' || step.do === 'run-undelayed') {
    const name = step.do === 'run-shortened' ? 'shortened' : 'undelayed';
    const run = await seeded.run(step.do === 'run-shortened' ? { ...place, untilMs: step.untilMs } : 'none');
    runs[name] = run;
    endings[name] = endingOf(run, seeded);
    processorMs += run.processorMs;
    step = slow_place_step(endings);
  }

  if (step.do === 'no-verdict') return { ...runs[step.run]!, processorMs, isInconclusive: true };

  const excused = step.isExcused ? seeded.problemOf(paused) : undefined;
  return { ...runs[step.run]!, processorMs, ...(excused && { excused }) };
}

function endingOf(run: TestRun, seeded: Seeded): TestEnding {
  const problem = seeded.problemOf(run);
  if (!problem || !isFailure(problem)) return { kind: 'no-failure' };

  const { kind, message: text } = problem;
  if (kind === 'race') return { kind };
  if (kind === 'hang' && run.outcome.kind === 'hang')
    return {
      kind,
      cause: run.outcome.cause,
      atMs: run.virtualMs,
      isLab: seeded.isLab,
      isGroupDown: run.isGroupDown ?? false,
      hasSeenTime: run.hasSeenTime ?? false,
      hasUnansweredCall: run.hasUnansweredCall ?? false,
      goroutines: run.outcome.goroutines,
    };

  const failure = failureOf(run, { kind, message: text }, (path) =>
    seeded.code.has(path) ? path : undefined,
  );
  if (kind === 'panic') return { kind, text, file: failure?.place?.file };
  // A problem's message may be shortened.
  return {
    kind: 'message',
    text: failure?.message ?? text,
    atMs: run.failedAtMs,
    isAboutKilledPeer: run.exit?.readsKilledPeer ?? false,
  };
}

const PAUSES: Record<CodePlace['kind'], (where: string) => string> = {
  lock: (where) => `before the lock at ${where}`,
  send: (where) => `before the send at ${where}`,
  go: (where) => `before the goroutine at ${where} starts`,
};

/** Such as "up to 60 ms before the lock at raft.go:12, half of the time". */
export function pauseText({ kind, file, line, untilMs }: SlowPlace): string {
  const until = untilMs === undefined ? '' : `, in the first ${(untilMs / 1000).toFixed(1)} s only`;
  return `up to 60 ms ${PAUSES[kind](`${shortPath(file)}:${line}`)}, half of the time${until}`;
}
