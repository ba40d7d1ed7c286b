/** `run --seeds N --vary KEY=A,B`: repeats a scenario over many seeds. */
import {
  caveatOf,
  figure,
  metricTable,
  metricToShow,
  notModeledLines,
  raftSentence,
  runSeeds,
  runTable,
  sampleNote,
  shownMetrics,
  variantLabels,
  type CompareResult,
} from '../../src/engine/jobs/compare';
import type { CompareRequest } from '../../src/engine/jobs/compare-calls';
import type { ComparePlan, PremiseKind } from '../../src/engine/pkg/raft_playground.js';
import { csvOf } from '../../src/grading/csv';
import type { Pool } from '../../src/workers/pool';
import { moment, whole } from '../arguments';
import { flag, grouped, list, value, type Values } from '../options';
import { plain, print, Progress } from '../output';
import { Failure, FOUND, OK } from '../status';
import { padded, widthOf } from '../terminal';
import { asFailure, MAX_THREADS, startThreads, type Thread } from '../threads';

export const COMPARE_OPTIONS = grouped('Comparing many runs', {
  seeds: value('N', 'repeat the run with N seeds, up to 10000 (default with --vary: 200)'),
  // A list, so that a second --vary is refused and does not silently replace the first.
  vary: { ...list('KEY=A,B', ''), about: 'repeat each seed with up to eight values of one key' },
  delay: value('MS', 'delay the actions, to leave time for the first election'),
  setup: value(
    'WHEN',
    'first: settings from before the first fault hold from 0 ms; timed: they keep their times',
  ),
  jobs: value('N', 'the number of threads (default: one per core)'),
  csv: flag('print one CSV row per run'),
});

type Given = Values<typeof COMPARE_OPTIONS> & { until?: string; json?: boolean };

export function isComparison(given: Given): boolean {
  if (given.seeds !== undefined || given.vary !== undefined) return true;

  const stray = (['delay', 'setup', 'jobs', 'csv'] as const).find((name) => given[name] !== undefined);
  if (stray) throw new Failure(`--${stray} needs --seeds or --vary`);
  return false;
}

export async function compareSeeds(scenario: string, given: Given) {
  if (given.json && given.csv) throw new Failure('choose either --json or --csv');
  const jobs = given.jobs === undefined ? MAX_THREADS : whole('jobs', given.jobs, 1, 1024);
  const request = requestOf(scenario, given);

  const pool = startThreads(Math.min(jobs, request.options.seeds ?? jobs));
  const result = await resultOf(pool, request).finally(() => pool.close());

  if (given.json) await print(`${JSON.stringify(result)}\n`);
  else await print(given.csv ? csvOf(runTable(result)) : inWords(result));
  return result.summary.is_safe ? OK : FOUND;
}

function requestOf(scenario: string, { seeds, vary = [], until, delay, setup }: Given): CompareRequest {
  if (vary.length > 1) throw new Failure('--vary is given twice: a comparison varies one key');
  if (setup !== undefined && setup !== 'first' && setup !== 'timed') {
    throw new Failure(`--setup is "${setup}": expected first or timed`);
  }

  const options = {
    seeds: seeds === undefined ? undefined : whole('seeds', seeds, 1, 10_000),
    vary: vary[0],
    until_ms: moment('until', until),
    delay_ms: moment('delay', delay),
    setup_first: setup === undefined ? undefined : setup === 'first',
  };
  return { scenario, options };
}

async function resultOf(pool: Pool<Thread>, request: CompareRequest): Promise<CompareResult> {
  const plan = await planOf(pool, request);

  const progress = new Progress();
  const runs = await runSeeds(
    pool,
    plan.seeds,
    (thread, from, count) => thread.call('compareRuns', [request, from, count]),
    ({ length }) => progress.show(`${length} of ${plan.seeds * plan.variants.length} runs`),
  ).catch(asFailure);

  const summary = await pool.run((thread) => thread.call('compareSummary', [request, runs])).catch(asFailure);
  return { plan, summary, runs };
}

async function planOf(pool: Pool<Thread>, request: CompareRequest): Promise<ComparePlan> {
  const reply = await pool.run((thread) => thread.call('comparePlan', [request])).catch(asFailure);
  if ('answer' in reply) return reply.answer;

  const { place, message } = reply.refused;
  const option = /^(?:options\.)?(vary|until|delay)/.exec(place)?.[1];
  throw new Failure(`${option ? `--${option}` : place}: ${message}`);
}

const REMEDIES: Partial<Record<PremiseKind, string>> = {
  needs_etcd: ' To see both, use --vary raft=paper,etcd.',
  needs_paper: ' To see both, use --vary raft=paper,etcd.',
  needs_load: ' Set workload.rate in the scenario.',
  needs_crash: ' Add a fault that crashes the leader.',
  temporary_change_lost: ' To repeat it too, add --setup timed.',
  late_setup: ' To have it hold from 0 ms, add --setup first.',
};

function inWords(result: CompareResult): string {
  const { plan, summary } = result;
  const flagged = (isUnsafe: boolean) =>
    summary.flagged
      .filter((runs) => runs.is_unsafe === isUnsafe)
      .map(({ text, seed }) => `${text} The first is seed ${seed}.`);

  const metric = metricToShow(result);
  const worstSeeds = ['Worst seed', ...metric.variants.map((variant) => String(variant?.worst_seed ?? '–'))];
  const medians = [
    ['Median run', ...variantLabels(result)],
    ...shownMetrics(summary).map(({ label, unit, variants }) => [
      label,
      ...variants.map((one) => figure(one?.median, unit) + sampleNote(one)),
    ]),
    ...summary.leader_regions.map(([region, shares]) => [
      `Runs that end with the leader in ${region}`,
      ...shares.map((share) => figure(share, '%')),
    ]),
  ];

  const paragraphs = [
    summary.is_safe ? ['All invariants held in every run.'] : flagged(true),
    [
      `Seeds ${plan.first_seed} to ${plan.first_seed + plan.seeds - 1}. ${plan.setup}`,
      raftSentence(plan),
      ...plan.actions,
      ...plan.left_out.map((line) => `Not repeated. ${line}`),
      ...plan.notes,
    ],
    [
      ...summary.warnings.map(({ kind, text }) => text + (REMEDIES[kind] ?? '')),
      ...flagged(false),
      ...notModeledLines(plan),
    ],
    [
      plan.key === null ? metric.label : `${metric.label}, by ${plan.key}`,
      ...aligned(metricTable(result, metric).map((row, nth) => [...row, worstSeeds[nth]!])),
      metric.chance,
    ],
    aligned(medians),
    [caveatOf(result)],
  ];
  const texts = paragraphs.map((lines) => lines.filter(Boolean).map(plain).join('\n'));
  return `${texts.filter(Boolean).join('\n\n')}\n`;
}

function aligned(rows: string[][]): string[] {
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => widthOf(row[column]!))));
  return rows.map((row) =>
    row
      .map((cell, column) => padded(cell, widths[column]!))
      .join('   ')
      .trimEnd(),
  );
}
