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

const textOf = async (scenario: object, ...options: string[]): Promise<string> =>
  (await call(['run', '-', ...options], JSON.stringify(scenario))).stdout;

const put = (at_ms: number, to: string) => ({
  at_ms,
  do: 'request',
  client: 'C1',
  to,
  op: 'put',
  key: 'x',
  value: '1',
});

test('a run and a comparison name each rule and defense that is off', async () => {
  const scenario = { end_ms: 500, rules_off: ['VoteOncePerTerm'], defences_off: ['MonotonicClock'] };
  const off = 'with the rule VoteOncePerTerm and the defense MonotonicClock switched off';
  const compared = (...options: string[]) => textOf(scenario, '--seeds', '2', '--jobs', '1', ...options);

  expect(await textOf(scenario)).toContain(`the paper's Raft, ${off}`);
  expect(JSON.parse(await textOf(scenario, '--json'))).toMatchObject({
    measurement: { raft: { is_exact: false, by_settings: { is_exact: true } } },
  });
  expect(await compared()).toContain(off);
  expect(await compared('--vary', 'raft=paper,etcd')).toContain(off);
  expect(await compared('--vary', 'rules_off.ApplyOnce=no,yes')).toContain(
    `${off}, and the rule ApplyOnce switched off in some runs`,
  );
});

test.for([false, true])('the outcomes add up to the requests (sessions: %s)', async (sessions) => {
  const text = await textOf({
    asking: { sessions },
    actions: [
      { at_ms: 0, do: 'time_out', replica: 'S1' },
      put(500, 'leader'),
      { at_ms: 900, do: 'crash', replica: 'S5' },
      ...['S2', 'S3', 'S5'].map((to) => put(1000, to)),
    ],
  });

  expect(text).toMatch(/^requests +4\nok +1\nfailed +2 .*\nunanswered +1$/m);
  expect(text).not.toContain('median: no answer');
});

test('only a run under load prints its availability', async () => {
  const loaded = withFault('crash');
  expect(await textOf(loaded)).toMatch(/^available +9[\d.]+%$/m);

  const lostPut = { actions: [put(500, 'leader'), put(1999, 'leader'), ...loaded.actions] };
  expect(await textOf(lostPut)).toMatch(/^available +unknown without steady load.*one waiting request$/m);
  expect(await textOf(lostPut, '--seeds', '2', '--jobs', '1')).toContain('Availability (no steady load)');
});

test('a comparison says why a cluster that keeps its slow leader loses no time', async () => {
  const scenario = {
    revision: 2,
    replicas: 3,
    first_leader: 'S1',
    end_ms: 25_000,
    raft: { election_timeout_ms: [1000, 2000], heartbeat_ms: 100 },
    disk: { blocks: true, sync_ms: 1 },
    asking: { retry_ms: 300, sessions: true },
    workload: { rate: 20 },
    actions: [
      { at_ms: 3000, do: 'fault', kind: 'slow_disk', target: 'leader', sync_ms: 1800, for_ms: 14_000 },
    ],
  };
  const vary = 'raft.election_timeout_ms=1000-1500,5000-10000';
  const text = await textOf(scenario, '--seeds', '1', '--jobs', '1', '--vary', vary);

  expect(text).toMatch(/^Time lost in outages +[1-9][\d,]+ ms +0 ms/m);
  expect(text).toContain('Slow answers are not an outage');
});

test('a run with too many requests is refused before it starts, unless its load ends early', async () => {
  const { measure } = (await import(new URL('raft-playground.mjs', BUILT).href)) as typeof library;
  const heavy = { replicas: 1, end_ms: 60_000, workload: { rate: 10_000 } };
  const reason = 'about 600,000 requests, and the limit is 500,000';

  expect(await call(['run', '-'], JSON.stringify(heavy))).toMatchObject({
    status: 2,
    stderr: expect.stringContaining(reason) as string,
  });
  expect(() => measure(heavy)).toThrow(reason);
  expect(
    measure({ ...heavy, actions: [{ at_ms: 10, do: 'tune', workload: { rate: 0 } }] }).violation,
  ).toBeNull();
});

test('a run that waits for a predicate stops when it reaches the limit of requests', async () => {
  const heavy = { replicas: 1, end_ms: 60_000, workload: { rate: 10_000 } };

  expect(await call(['run', '-', '--until', 'S1.term = 99'], JSON.stringify(heavy))).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('it reached the limit of 500,000 requests') as string,
  });
});

test('a run goes on past its last action, and names the actions after a given end', async () => {
  const { measure } = (await import(new URL('raft-playground.mjs', BUILT).href)) as typeof library;
  const actions = ['S1', 'S2', 'S3'].map((replica) => ({ at_ms: 15_000, do: 'crash', replica }));
  const scenario = { workload: { rate: 5 }, actions };
  const run = async (of: object, ...options: string[]) => {
    const { stdout } = await call(['run', '-', '--json', ...options], JSON.stringify(of));
    return JSON.parse(stdout) as library.MeasuredRun & { until_ms: number; plan: { until_ms: number } };
  };

  const whole = await run(scenario);
  expect([whole.until_ms, (await run(scenario, '--seeds', '1')).plan.until_ms]).toEqual([20_000, 20_000]);
  expect(measure(scenario).hash).toBe(whole.hash);
  expect(whole.notes.join()).not.toContain('The run ends');

  const late = /The run ends at 12000 ms, before 3 actions: .*S1 at 15000 ms/;
  expect((await run(scenario, '--until', '12s')).notes.join()).toMatch(late);
  expect((await run({ ...scenario, end_ms: 12_000 })).notes.join()).toMatch(late);
  expect(measure(scenario, { until_ms: 12_000 }).notes.join()).toMatch(late);
  expect((await call(['trace', '-', '--until', '12s'], JSON.stringify({ actions }))).stderr).toMatch(late);
});
