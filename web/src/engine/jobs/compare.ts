/** Divides a comparison's seeds among workers, and puts its results into words. The page and the command line share this. */
import type { Closable, Pool } from '../../workers/pool';
import type {
  ComparedRun,
  ComparePlan,
  CompareSummary,
  Distribution,
  Metric,
  MetricSummary,
  MetricValue,
} from '../pkg/raft_playground.js';

/** What `run --seeds --json` prints. */
export interface CompareResult {
  plan: ComparePlan;
  summary: CompareSummary;
  /** By seed, and then by variant. */
  runs: ComparedRun[];
}

/** A batch should take about this long, in real ms. Its size changes no result. */
const BATCH_MS = 100;

/** Runs all seeds. `onProgress` gets the runs of the first seeds, without gaps, so a stopped comparison is unbiased. */
export async function runSeeds<Worker extends Closable>(
  pool: Pool<Worker>,
  seeds: number,
  runBatch: (worker: Worker, from: number, count: number) => Promise<ComparedRun[]>,
  onProgress: (runs: readonly ComparedRun[], worker: Worker) => void | Promise<void>,
): Promise<ComparedRun[]> {
  const runs: ComparedRun[] = [];
  const early = new Map<number, { count: number; runs: ComparedRun[] }>();
  let done = 0;
  let size = 1;

  function* batches() {
    for (let from = 0; from < seeds;) {
      const count = size;
      yield { from, count };
      from += count;
    }
  }

  await pool.each(batches(), async (worker, { from, count }) => {
    const began = performance.now();
    early.set(from, { count, runs: await runBatch(worker, from, count) });
    size = Math.ceil(count * Math.min(BATCH_MS / (performance.now() - began), 4));

    for (let batch = early.get(done); batch; batch = early.get(done)) {
      early.delete(done);
      done += batch.count;
      for (const run of batch.runs) runs.push(run);
    }
    await onProgress(runs, worker);
  });
  return runs;
}

/** The metrics for readers. Each latency gives way to the one that leaves the cluster's start out. */
export function shownMetrics({ metrics, time_lost }: CompareSummary): MetricSummary[] {
  const names = new Set(metrics.map(({ metric, after_start }) => after_start ?? metric));
  const shown = [...names].flatMap((name) => metrics.filter(({ metric }) => metric === name));

  // After a single fault, availability only says how long the run went on afterward.
  return shown.map((one) => (time_lost && one.metric === 'availability' ? time_lost : one));
}

/** A run's value of one of the `shownMetrics`. */
export function shownValue(
  summary: CompareSummary,
  metric: Metric,
  run: ComparedRun,
): MetricValue | undefined {
  return summary.time_lost && metric === 'availability' ? run.time_lost : run.values[metric];
}

/** The wanted metric, or else the likeliest one that the runs have. */
export function metricToShow({ summary }: CompareResult, wanted?: string): MetricSummary {
  const shown = shownMetrics(summary);
  const named = (name: string | undefined) => {
    const afterStart = summary.metrics.find(({ metric }) => metric === name)?.after_start;
    return shown.find(({ metric }) => metric === (afterStart ?? name));
  };
  return named(wanted) ?? named(summary.metric) ?? shown[0]!;
}

/** A cluster that does not work sends few messages, for example, and must not look best for that. */
export function variantLabels({ plan, summary }: CompareResult): string[] {
  return plan.variants.map((label, nth) => (summary.broken.includes(nth) ? `${label} (fails)` : label));
}

export function raftSentence({ raft }: ComparePlan): string {
  return raft ? `This models ${raft.text}.` : '';
}

export function notModeledLines({ not_modeled }: ComparePlan): string[] {
  return not_modeled.map((text) => `Not modeled: ${text}`);
}

/** What all figures leave out. */
export function caveatOf({ plan, summary }: CompareResult): string {
  const { metrics, time_lost, caveat } = summary;
  const sentences = [];
  if (time_lost) {
    sentences.push(
      'Slow answers are not an outage, so a cluster can lose less time, or none, and still be worse. Compare the latencies too.',
    );
  }
  if (!plan.has_load) {
    sentences.push('Without load, an outage needs a waiting request, and one lost request can make it last.');
  }
  if (metrics.some(({ after_start }) => after_start !== null)) {
    sentences.push('Latencies leave out requests from before the first leader.');
  }
  if (time_lost)
    sentences.push('Percentiles and rates depend on how long the runs go on after their faults.');
  return [...sentences, caveat].join(' ');
}

const FORMATS = [0, 1, 2].map((decimals) => new Intl.NumberFormat('en', { maximumFractionDigits: decimals }));

/** "1,455 ms", "99.2%", "never" */
export function figure(value: MetricValue | undefined, unit: string): string {
  if (value === undefined) return '–';
  if (value === 'never') return value;

  // Rounding must not turn an outage into 100%.
  if (unit === '%') return `${FORMATS[1]!.format(value < 100 ? Math.min(value, 99.9) : value)}%`;

  const decimals = value >= 100 ? 0 : value >= 10 ? 1 : 2;
  return `${FORMATS[decimals]!.format(value)} ${unit}`.trimEnd();
}

/** " (3 runs)" if only those have the metric. A rare failover must not look like the typical run's. */
export function sampleNote(figures: Distribution | null | undefined): string {
  if (!figures?.is_partial) return '';
  return ` (${figure(figures.runs, figures.runs === 1 ? 'run' : 'runs')})`;
}

export const STATISTICS = ['median', 'mean', 'p99', 'worst'] as const;

export function statisticNames({ is_higher_better }: MetricSummary): string[] {
  return ['Median', 'Mean', is_higher_better ? '1st percentile' : '99th percentile', 'Worst'];
}

/** One metric: a header, and a row for each variant. */
export function metricTable(result: CompareResult, metric: MetricSummary): string[][] {
  const rows = variantLabels(result).map((label, nth) => [
    label + sampleNote(metric.variants[nth]),
    ...STATISTICS.map((statistic) => figure(metric.variants[nth]?.[statistic], metric.unit)),
  ]);
  return [['', ...statisticNames(metric)], ...rows];
}

/** A header, and a row for each run. */
export function runTable({ plan, summary, runs }: CompareResult): (string | number | null)[][] {
  const suffixes: Record<string, string> = { ms: '_ms', '%': '_percent' };
  const heading = ({ metric, unit }: MetricSummary) => metric + (suffixes[unit] ?? '');

  // Spreadsheets refer to columns by position, so newer ones come last.
  const newer = summary.metrics.filter(({ metric }) =>
    summary.metrics.some((one) => one.after_start === metric),
  );
  const older = summary.metrics.filter((one) => !newer.includes(one));

  const rows = runs.map((run) => [
    plan.variants[run.variant]!,
    run.seed,
    ...older.map(({ metric }) => run.values[metric] ?? null),
    run.leader_region,
    run.flags.join(' '),
    run.invariant,
    run.hash,
    ...newer.map(({ metric }) => run.values[metric] ?? null),
  ]);
  return [
    [
      plan.key ?? 'variant',
      'seed',
      ...older.map(heading),
      'leader_region',
      'flags',
      'invariant',
      'hash',
      ...newer.map(heading),
    ],
    ...rows,
  ];
}
