/** Each ready experiment gives the result that its text states. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import index from '../../../crate/scenarios/index.json';
import { NEWEST_REVISION, withRevision } from '../../src/engine/run/revision';
import type { CompareResult, Metric } from '../../src/library/compare';
import { call } from '../command-line';

const SEEDS = 15;

/** For each variant, a metric's sorted values. "Never" is Infinity. */
type Results = (metric: Metric) => number[][];

const median = (sorted: number[]): number => sorted[Math.floor(sorted.length / 2)]!;

/** The different values, rounded to 2 ms, because latencies vary a little. */
const distinct = (values: number[]): number[] => [...new Set(values.map((ms) => 2 * Math.round(ms / 2)))];

function expectAbout(sorted: number[] | undefined, stated: number): void {
  expect(median(sorted!)).toBeGreaterThan(0.8 * stated);
  expect(median(sorted!)).toBeLessThan(1.2 * stated);
}

const CLAIMS: Record<string, (results: Results) => void> = {
  'failover-time'(results) {
    const [short, , long] = results('outage');
    expectAbout(short, 300);
    expectAbout(long, 1200);
  },
  'figure-16'(results) {
    const [none, , narrow, , enough] = results('failover');
    expect(median(none!)).toBe(Infinity);
    expect(median(narrow!)).toBeGreaterThan(287);
    expectAbout(enough, 160);
  },
  'short-timeouts'(results) {
    const [, ...stable] = results('failover');
    expectAbout(stable[0], 50);
    expect(stable.map(median)).toEqual(stable.map(median).toSorted((a, b) => a - b));
    expect(median(results('elections')[0]!)).toBeGreaterThan(24);
  },
  'cluster-size'(results) {
    expect(results('availability').map((shares) => median(shares) === 100)).toEqual([
      false,
      false,
      true,
      true,
    ]);
    for (const puts of results('put')) expectAbout(puts, 60);

    const [three, , five] = results('messages');
    expectAbout(five, 2 * median(three!));
  },
  'leader-placement'(results) {
    expect(results('put').map(distinct)).toEqual([[32], [62], [142]]);
  },
  'lost-region'(results) {
    expect(results('put').map(distinct)).toEqual([[92, 142], [82], [32]]);
  },
  'preferred-region'(results) {
    expect(results('put').map(distinct)).toEqual([[2, 162], [2]]);
  },
  'read-modes'(results) {
    expect(results('get').map((gets) => Math.round(median(gets)))).toEqual([65, 60, 30]);
  },
  'unconfirmed-reads'(results) {
    const [confirmed, unconfirmed] = results('get');
    expectAbout(confirmed, 70);
    expectAbout(unconfirmed, 30);
  },
  'flapping-link'(results) {
    expect(Math.min(...results('leader_changes')[0]!)).toBeGreaterThan(0);
    expect(Math.max(...results('elections')[1]!)).toBe(1);
  },
  'rolling-restart'(results) {
    const [without, withTransfer] = results('outage');
    expectAbout(without, 300);
    expectAbout(withTransfer, 125);
  },
};

const ETCD_CLAIMS: typeof CLAIMS = {
  'failover-time-etcd'(results) {
    const [half, byDefault] = results('outage');
    expectAbout(half, 700);
    expectAbout(byDefault, 1300);
  },
  'cluster-size-etcd': CLAIMS['cluster-size']!,
  'leader-placement-etcd': CLAIMS['leader-placement']!,
  'lost-region-etcd': CLAIMS['lost-region']!,
  'preferred-region-etcd'(results) {
    CLAIMS['preferred-region']!(results);
    expect(median(results('failover')[1]!)).toBeGreaterThan(4000);
  },
  'flapping-link-etcd': CLAIMS['flapping-link']!,
  'rolling-restart-etcd'(results) {
    const [without, withTransfer] = results('outage');
    expectAbout(without, 1400);
    expectAbout(withTransfer, 125);
  },
};

test.for(index.filter(({ group }) => group === 'Experiments'))('$id', async ({ id, file, compare }) => {
  const text = readFileSync(new URL(`../../../crate/scenarios/${file}`, import.meta.url), 'utf8');
  const options = ['--seeds', String(SEEDS), '--vary', compare!.vary, '--jobs', '1', '--json'];
  // The page opens an experiment with the newest revision, whichever its file names.
  const { stdout } = await call(['run', '-', ...options], withRevision(text, NEWEST_REVISION));
  const { plan, runs, summary } = JSON.parse(stdout) as CompareResult;

  const unsafeVariants = new Set(summary.flagged.filter((one) => one.is_unsafe).map((one) => one.variant));
  expect([...unsafeVariants]).toEqual(id === 'unconfirmed-reads' ? [1] : []);
  expect(summary.metrics.map(({ metric }) => metric)).toContain(compare!.measure);

  // Only these two are meant to have runs without a stable leader.
  if (id !== 'figure-16' && id !== 'short-timeouts')
    expect(summary.flagged.filter((one) => !one.is_unsafe)).toEqual([]);

  if (id in ETCD_CLAIMS) expect(plan.raft).toMatchObject({ closest: 'etcd', is_exact: true });

  const checkClaims = ETCD_CLAIMS[id] ?? CLAIMS[id]!;
  checkClaims((metric) =>
    plan.variants.map((_, variant) => {
      const values = runs.filter((run) => run.variant === variant).map((run) => run.values[metric]);
      return values.map((value) => (value === 'never' ? Infinity : Number(value))).toSorted((a, b) => a - b);
    }),
  );
});
