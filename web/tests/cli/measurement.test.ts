import { expect, test } from 'vitest';
import type * as library from '../../src/library';
import { BUILT } from '../built-files';
import { call } from '../command-line';

const withFault = (fault: string) => ({
  workload: { rate: 20, gets: 0 },
  actions: [
    { at_ms: 0, do: 'time_out', replica: 'S1' },
    { at_ms: 2000, do: fault, replica: 'S1' },
  ],
});

test('run prints the latency, the outage and the unanswered requests', async () => {
  const { stdout } = await call(['run', '-'], JSON.stringify(withFault('crash')));

  expect(stdout).toMatch(/^puts +201 of 203 ok; median: (59|60|61) ms/m);
  expect(stdout).toMatch(/^unanswered +2\b/m);
  expect(stdout).toMatch(/^outages +1; longest: 273 ms/m);
  expect(stdout).not.toMatch(/^note/m);
});

test('run does not let an outage improve the median, and names its cause', async () => {
  const { stdout } = await call(['run', '-'], JSON.stringify(withFault('isolate')));

  expect(stdout).toContain('median: no answer');
  expect(stdout).toMatch(/^note +C1 never retries/m);
});

test('run leaves out the start, names its Raft, and says that it hides a slow disk', async () => {
  const scenario = {
    raft: { election_timeout_ms: [1000, 2000] },
    network: { latency_ms: [1, 1] },
    workload: { rate: 20, gets: 0 },
    actions: [{ at_ms: 3000, do: 'fault', kind: 'slow_disk', target: 'leader', sync_ms: 100 }],
  };
  const { stdout } = await call(['run', '-'], JSON.stringify(scenario));

  expect(stdout).toMatch(/^puts .* 99th percentile: 4 ms/m);
  expect(stdout).toMatch(/^models +the paper's Raft, except for “Election timeout”$/m);
  expect(stdout).toMatch(/^note .* does not wait for its own disk/m);
});

test('the module measures as run does, and refuses bad input', async () => {
  const { measure } = (await import(new URL('raft-playground.mjs', BUILT).href)) as typeof library;
  const scenario = withFault('isolate');
  const { stdout } = await call(
    ['run', '-', '--json', '--seed', '7', '--until', '6000'],
    JSON.stringify(scenario),
  );

  const measured = measure(scenario, { seed: 7, until_ms: 6000 });
  expect(JSON.parse(stdout)).toMatchObject(measured);
  expect(measured.measurement).toMatchObject({ puts: { median_ms: 'never' }, gets: { median_ms: null } });

  expect(() => measure({ replicas: 0 })).toThrow(/replicas/);
  expect(() => measure(scenario, { until_ms: NaN })).toThrow(/^options\.until_ms: /);
});
