/** The results of `test`, as `--json` prints them and `merge` reads them. */
import type { RateChange } from '../../core/pkg/raft_debugger.js';
import { FOUND, OK, WRONG } from '../../../cli/status';

/** How a run can end. "No verdict" is one of our limits, and "not tried" is something that we cannot simulate. */
export const ENDINGS = ['passed', 'failed', 'skipped', 'noVerdict', 'notTried'] as const;

export type Ending = (typeof ENDINGS)[number];

export type Tally = Record<Ending, number>;

export const ENDING_OF_KIND = {
  failure: 'failed',
  panic: 'failed',
  race: 'failed',
  hang: 'failed',
  'no verdict': 'noVerdict',
  'not tried': 'notTried',
} as const satisfies Record<string, Ending>;

/** Why a run did not pass. */
export interface Problem {
  kind: keyof typeof ENDING_OF_KIND;
  message: string;
  /** Such as "config.go:12". */
  place?: string;
  /** The same for problems that differ only in their numbers and values. */
  key: string;
  /** Further lines, such as the goroutines of a hang. */
  details: string[];
}

/** The runs of one test that had the same problem. The message, the log and the replay are those of the first seed. */
export interface Group extends Problem {
  count: number;
  /** The first `MAX_SEEDS`, in ascending order. */
  seeds: number[];
  replay: string;
  /** With `--slow-places`, where the first seed was paused, in words. */
  pause?: string;
  /** Whether a second run of the first seed was the same. Absent if it was not rerun. */
  isReplayable?: boolean;
  log?: string;
  /** The folder with the files that the run wrote. */
  files?: string;
}

export const MAX_SEEDS = 20;

export interface Comparison extends RateChange {
  before: Tally;
}

/** The runs that failed with a slow place, in a way that the pause may explain. Each counts as its run without delays. */
export interface Excused {
  count: number;
  /** The first of them, and its message. */
  seed: number;
  message: string;
}

export function joinedExcused(one: Excused | undefined, other: Excused): Excused {
  if (!one) return other;
  return { ...(one.seed <= other.seed ? one : other), count: one.count + other.count };
}

export interface TestResult {
  name: string;
  /** How many runs were asked for. After Ctrl+C, or without one of the shards, there are fewer. */
  planned: number;
  runs: Tally;
  processorMs: number;
  /** The most frequent first. */
  groups: Group[];
  /** Why plain `go test` may fail, although these runs passed. */
  warning?: string;
  /** With `--slow-places`. */
  excused?: Excused;
  /** With `--against`. */
  comparison?: Comparison;
}

/** The options that change what a run does, or which runs there are. All shards must agree on them. */
export interface Plan {
  /** The version of the command line. */
  version: string;
  /** A seed gives the same run only with the same scheduler. Read it with `schedulerOf`. */
  scheduler?: number;
  run: string;
  seed: number;
  count: number;
  race: boolean;
  slowPlaces?: true;
  /** In virtual seconds. */
  timeout: number;
}

/** The first scheduler did not record its version. */
export const schedulerOf = ({ scheduler = 1 }: Plan): number => scheduler;

export interface Shard {
  /** From 1 to `of`. */
  index: number;
  of: number;
  /** How many folders all shards have together. Shards split several folders, or the seeds of a single one. */
  folders: number;
}

export const STATUS = {
  passed: OK,
  failed: FOUND,
  'no verdict': WRONG,
  'not tried': WRONG,
  'does not compile': WRONG,
};

export type Verdict = keyof typeof STATUS;

export interface FolderResult {
  /** Comes first, because `overwrite.ts` and `merge` recognize a line of results by its beginning. */
  folder: string;
  command: 'test';
  result: Verdict;
  /** Why no test ran. */
  error?: string;
  plan: Plan;
  shard?: Shard;
  /** The import path. */
  package?: string;
  /** A hash of the Go files. */
  code?: string;
  /** A hash of the `_test.go` files. */
  testCode?: string;
  /** Such as "go1.26.3 linux/amd64". */
  go?: string;
  tests: TestResult[];
  /** The examples and fuzz tests that `go test` would run too. */
  notRun?: string[];
  /** What the monitor saw in the first failing run of a lab. */
  explanation?: unknown;
}

export const emptyTally = (): Tally => ({ passed: 0, failed: 0, skipped: 0, noVerdict: 0, notTried: 0 });

export const runsIn = (tally: Tally): number => ENDINGS.reduce((sum, ending) => sum + tally[ending], 0);

export function sumOf(tallies: readonly Tally[]): Tally {
  const sum = emptyTally();
  for (const tally of tallies) for (const ending of ENDINGS) sum[ending] += tally[ending];
  return sum;
}

export type TestVerdict = 'passed' | 'failed' | 'skipped' | 'no verdict' | 'not tried' | 'unfinished';

/** One failure is enough to fail, but a pass needs all planned runs. */
export function verdictOfTest({ runs, planned }: TestResult): TestVerdict {
  if (runs.failed > 0) return 'failed';
  if (runs.notTried > 0) return 'not tried';
  if (runs.noVerdict > 0) return 'no verdict';
  if (runsIn(runs) < planned) return 'unfinished';
  return runs.passed > 0 ? 'passed' : 'skipped';
}

export function verdictOfTests(tests: readonly TestResult[]): Verdict {
  const verdicts = new Set(tests.map(verdictOfTest));
  if (verdicts.has('failed')) return 'failed';
  if (verdicts.has('not tried')) return 'not tried';
  if (verdicts.has('no verdict') || verdicts.has('unfinished')) return 'no verdict';
  return verdicts.has('passed') ? 'passed' : 'not tried';
}

export const statusOf = (results: readonly FolderResult[]): number =>
  results.reduce((worst, { result }) => Math.max(worst, STATUS[result]), OK);

export const isFailure = ({ kind }: Problem): boolean => ENDING_OF_KIND[kind] === 'failed';

export const firstSeed = ({ seeds }: Group): number => seeds[0]!;

/** Joins two groups with the same key. The result does not depend on their order. */
export function joined(one: Group, other: Group): Group {
  const first = firstSeed(one) <= firstSeed(other) ? one : other;
  const seeds = [...one.seeds, ...other.seeds].sort((a, b) => a - b).slice(0, MAX_SEEDS);
  return { ...first, count: one.count + other.count, seeds };
}

/** Failures first, and among those the most frequent. */
export const byImportance = (one: Group, other: Group): number =>
  Number(isFailure(other)) - Number(isFailure(one)) ||
  other.count - one.count ||
  firstSeed(one) - firstSeed(other);

export interface GroupOfTest {
  test: TestResult;
  group: Group;
}

/** The groups of all tests, the most important first. */
export const groupsOf = (tests: readonly TestResult[]): GroupOfTest[] =>
  tests
    .flatMap((test) => test.groups.map((group) => ({ test, group })))
    .sort((one, other) => byImportance(one.group, other.group));

export const withPlace = ({ place, message }: Problem): string =>
  place === undefined ? message : `${place}: ${message}`;

export const errorText = (test: string, seed: number, problem: Parameters<typeof withPlace>[0]): string =>
  `${test} fails with seed ${seed}: ${withPlace(problem)}`;
