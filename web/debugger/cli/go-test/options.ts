/** The options of `test`, and the settings that they add up to. */
import { availableParallelism } from 'node:os';
import { version } from '../../../package.json';
import { SCHEDULER_VERSION } from '../../runtimes/go/sim/library';
import { whole } from '../../../cli/arguments';
import { flag, grouped, input, output, value, type Values } from '../../../cli/options';
import { UNSANDBOXED_OPTION } from '../class-code';
import { VARIABLES_OPTION, variablesOf } from '../programs/read-program';
import { quoted } from '../../../cli/shell';
import { SITE_OPTIONS } from '../../../cli/site';
import { Failure } from '../../../cli/status';
import { DEFAULT_LIMITS, type Limits } from './engine/types';
import { selectorOf, type Selector } from './pattern';
import type { Plan } from './results';

const DEFAULT_COUNT = 10;
export const MAX_RUNS = 1_000_000;
const LAST_SEED = Number.MAX_SAFE_INTEGER - MAX_RUNS;
const MIN_FOR_A_RATE = 100;
const MAX_JOBS = 1024;
const SECONDS_IN_A_DAY = 86_400;

export const TEST_OPTIONS = {
  run: value('PATTERN', 'run only the tests and subtests that match, as go test -run does'),
  count: value('N', `run each test with N seeds (default: ${DEFAULT_COUNT}, or 1 with --seed)`),
  seed: value('N', 'start with this seed (default: 1); without --count, replay just this seed'),
  race: flag("use Go's race detector, which needs a C compiler"),
  'slow-places': flag('in each run, delay one of your locks, channel sends or go statements by up to 60 ms'),
  tags: value('LIST', 'build with these tags (default: those in GOFLAGS)'),
  debug: flag('turn on constants such as Debug = false; a replay then prints its output'),
  verbose: flag('print the output of a replay, and every kind of failure'),
  against: input('compare the failure rates with those that --json saved earlier'),
  ...grouped('For MIT 6.5840', {
    open: flag('show the most frequent failure, or the run of --seed, on the page'),
    out: output('save the run that --open would show, as a file for the page'),
    ...SITE_OPTIONS,
    variables: VARIABLES_OPTION,
    'no-explain': flag('do not look for the cause of a failure'),
  }),
  ...grouped('Limits', {
    jobs: value('N', 'run N tests at once (default: one per core)'),
    timeout: value(
      'TIME',
      'report a hang after this much virtual time, such as 90s (default: 10m, or 2m in which no call of a clerk returns)',
    ),
    'cpu-limit': value(
      'SECONDS',
      `give up on a run after this much processor time (default: ${DEFAULT_LIMITS.processorSeconds})`,
    ),
    'memory-limit': value(
      'MB',
      `give up on a run that needs more memory (default: ${DEFAULT_LIMITS.memoryMegabytes})`,
    ),
  }),
  ...grouped('For CI and for a class', {
    unsandboxed: UNSANDBOXED_OPTION,
    json: flag('print one JSON object per folder'),
    junit: output('also write the results as JUnit XML'),
    'csv-file': output('also write a row per folder and test as CSV for Excel'),
    logs: value('FOLDER', 'save failure logs here (default: your cache folder)'),
    shard: value(
      'I/N',
      "split the folders, or one folder's seeds, into N shards, and run only shard I; merge combines the results",
    ),
  }),
};

export type TestValues = Values<typeof TEST_OPTIONS>;

export interface Settings {
  plan: Plan;
  select: Selector;
  limits: Limits;
  jobs: number;
  debug: boolean;
  tags: string | undefined;
  /** The fields of `Raft` that the recorder is told to read. */
  variables: Record<string, string>;
  /** A few runs from a seed that the user chose, probably because it fails. They give no failure rate. */
  isReplay: boolean;
  logs: string | undefined;
  /** The options that a replay needs besides the test and the seed. */
  replayOptions: string[];
}

/** Rewrites `-run X`, `-count=5`, `-race`, `-tags X`, `-timeout 30s` and `-v` as our options. */
export function withOurSpellings(args: readonly string[]): string[] {
  const dashes = args.includes('--') ? args.indexOf('--') : args.length;
  const options = args.slice(0, dashes).flatMap((word) => {
    if (/^-(run|count|tags|timeout)(=|$)/.test(word)) return [`-${word}`];
    const [, name, isOn = 'true'] = /^--?(race|v)(?:=(true|false))?$/.exec(word) ?? [];
    if (name === undefined) return [word];
    if (isOn === 'false') return [];
    return [name === 'v' ? '--verbose' : '--race'];
  });
  return [...options, ...args.slice(dashes)];
}

const SECONDS_IN = { ms: 0.001, s: 1, m: 60, h: 3600 };

/** Reads a duration as Go writes it, such as 1m30s. */
function secondsOf(text: string): number {
  const parts = [...text.matchAll(/(\d+(?:\.\d+)?)(ms|s|m|h)/gy)];
  let seconds = 0;
  for (const [, amount, unit] of parts)
    seconds += Number(amount) * SECONDS_IN[unit as keyof typeof SECONDS_IN];
  const isWhollyRead = parts.map(([part]) => part).join('') === text;
  if (isWhollyRead && seconds >= 1 && seconds <= SECONDS_IN_A_DAY) return Math.ceil(seconds);
  throw new Failure(`--timeout is "${text}": expected a duration from 1s to 24h, such as 90s or 10m`);
}

export function settingsOf(values: TestValues): Settings {
  const number = (name: 'seed' | 'count' | 'jobs' | 'cpu-limit' | 'memory-limit', min: number, max: number) =>
    values[name] === undefined ? undefined : whole(name, values[name], min, max);
  const limits: Limits = {
    ...DEFAULT_LIMITS,
    virtualSeconds: values.timeout === undefined ? DEFAULT_LIMITS.virtualSeconds : secondsOf(values.timeout),
    stuckSeconds: values.timeout === undefined ? DEFAULT_LIMITS.stuckSeconds : 0,
    processorSeconds: number('cpu-limit', 1, SECONDS_IN_A_DAY) ?? DEFAULT_LIMITS.processorSeconds,
    memoryMegabytes: number('memory-limit', 64, 1_000_000) ?? DEFAULT_LIMITS.memoryMegabytes,
  };
  const plan: Plan = {
    version,
    scheduler: SCHEDULER_VERSION,
    run: values.run ?? '',
    seed: number('seed', 0, LAST_SEED) ?? 1,
    count: number('count', 1, MAX_RUNS) ?? (values.seed === undefined ? DEFAULT_COUNT : 1),
    race: values.race === true,
    ...(values['slow-places'] && { slowPlaces: true }),
    timeout: limits.virtualSeconds,
  };
  const replayOptions = plan.race ? ['--race'] : [];
  if (plan.slowPlaces) replayOptions.push('--slow-places');
  // A debug print can itself panic, race or take a lock.
  if (values.debug) replayOptions.push('--debug');
  for (const name of ['tags', 'variables', 'timeout', 'cpu-limit', 'memory-limit'] as const)
    if (values[name] !== undefined) replayOptions.push(`--${name}`, quoted(values[name]));
  return {
    plan,
    select: selectorOf(plan.run),
    limits,
    jobs: number('jobs', 1, MAX_JOBS) ?? availableParallelism(),
    debug: values.debug === true,
    tags: values.tags,
    variables: variablesOf(values.variables),
    isReplay: values.seed !== undefined && plan.count < MIN_FOR_A_RATE,
    logs: values.logs,
    replayOptions,
  };
}
