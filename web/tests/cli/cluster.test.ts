import { createHash } from 'node:crypto';
import { expect, onTestFinished, test, vi } from 'vitest';
import type * as Library from '../../src/library/index';
import { BUILT } from '../built-files';
import { racingClients } from '../cluster-program';
import { failureOfLink, hashOfLink } from './cluster-link';

const library = (await import(new URL('raft-playground.mjs', BUILT).href)) as typeof Library;
const { Cluster, Refused, Unavailable, checkLinearizable } = library;

const SITE = 'http://localhost:8080/';
const SEEDS = Array.from({ length: Number(process.env['SEQUENCES'] ?? 30) }, (_, nth) => nth + 1);

function start(scenario: object = {}) {
  const cluster = new Cluster(scenario);
  return { cluster, client: cluster.clients[0]! };
}

const replayedHash = async (cluster: Library.Cluster) => hashOfLink(await cluster.link(SITE));

/** Two tests look at these runs, which were made one after the other. */
const usualRuns = new Map<number, Awaited<ReturnType<typeof racingClients>>>();

async function usualRun(seed: number) {
  if (!usualRuns.has(seed)) usualRuns.set(seed, await racingClients(library, seed));
  return usualRuns.get(seed)!;
}

test('a program and a seed give one hash, also beside other clusters, and its link replays to it', async () => {
  const seeds = SEEDS.slice(0, SEEDS.length / 3);
  const together = await Promise.all(seeds.map((seed) => racingClients(library, seed)));
  expect(new Set(together.map(({ cluster }) => cluster.hash)).size).toBe(seeds.length);

  for (const [nth, seed] of seeds.entries()) {
    const { cluster: alone } = await usualRun(seed);
    expect(alone.hash, `seed ${seed}`).toBe(together[nth]!.cluster.hash);
    expect(await replayedHash(alone), `seed ${seed}`).toBe(alone.hash);
  }
});

test('a link replays the workload of CS 3700 with the same version of its grader', async () => {
  const cs3700Workload = {
    requests: 100,
    mix: 0.5,
    start_wait_ms: 500,
    lifetime_ms: 3000,
    max_packets: 20_000,
  };
  const { cluster } = start({ clients: 3, workload: { course: cs3700Workload } });
  await cluster.sleep(2000);

  expect(await replayedHash(cluster)).toBe(cluster.hash);
});

// If free play's defaults change, `Cluster` must keep the old ones for these revisions.
test.for([3, 4, 5])('a program that sets revision %i keeps its run across releases', async (revision) => {
  const { cluster, client } = start({ revision });
  await client.put('x', '1');
  cluster.crash(await cluster.leader());
  await client.get('x');
  expect(cluster.hash).toBe('d4a5b7db2744b6fc');
});

async function firstSeedNotLinearizable(runOf: typeof usualRun): Promise<number | undefined> {
  for (const seed of SEEDS) {
    const { cluster, observed } = await runOf(seed);
    const verdicts = [cluster.history(), observed].map((history) => checkLinearizable(history).verdict);
    if (verdicts.some((verdict) => verdict !== 'linearizable')) return seed;
  }
  return undefined;
}

test('with the defaults every history is linearizable, and without sessions some are not', async () => {
  const withoutSessions = (seed: number) => racingClients(library, seed, { asking: { sessions: false } });

  expect(await firstSeedNotLinearizable(usualRun)).toBeUndefined();
  expect(await firstSeedNotLinearizable(withoutSessions)).toBeDefined();
});

test.for([
  {},
  { start_with_sessions: false },
  { workload: { rate: 500 } },
  { actions: [{ at_ms: 0, do: 'request', client: 'C1', to: 'leader', op: 'get', key: 'other' }] },
])('each call gets its own answer, with %j', async (scenario) => {
  const { cluster, client } = start(scenario);
  const key = ' "键😀"\n';

  expect(await client.compareAndSet(key, null, 'a')).toBe(true);
  expect(await client.compareAndSet(key, null, 'b')).toBe(false);
  expect(await client.get(key)).toBe('a');
  await client.delete(key);
  expect(await client.get(key)).toBeNull();

  const keys = Array.from({ length: 50 }, (_, nth) => `key ${nth}`);
  await Promise.all(keys.map((one) => client.put(one, `value of ${one}`)));
  expect(await Promise.all(keys.map((one) => client.get(one)))).toEqual(keys.map((one) => `value of ${one}`));
  expect(await replayedHash(cluster)).toBe(cluster.hash);
});

test('a follower fails a request, and a timeout leaves its outcome unknown', async () => {
  const { cluster, client } = start({ replicas: 3 });
  const leader = await cluster.leader();
  const followers = cluster.replicas.filter((replica) => replica !== leader);
  await expect(client.put('x', 'never', { to: followers[0]! })).rejects.toMatchObject({ outcome: 'fail' });
  expect(await client.get('x', { to: leader })).toBeNull();

  for (const replica of followers) cluster.crash(replica);
  const before = cluster.now;
  await expect(client.put('x', 'late', { timeout_ms: 500 })).rejects.toMatchObject({ outcome: 'unknown' });
  expect(cluster.now - before).toBeCloseTo(500, 1);

  for (const replica of followers) cluster.restart(replica);
  await cluster.sleep(3000);
  expect(await client.get('x')).toBe('late');

  for (const replica of cluster.replicas) cluster.crash(replica);
  await expect(cluster.leader()).rejects.toThrow(Unavailable);
});

test('a follower that knows no leader keeps a request waiting', async () => {
  const { cluster, client } = start();
  cluster.partition(['S1']);
  const put = client.put('x', '1', { to: 'S1', timeout_ms: 500 });
  await expect(put).rejects.toMatchObject({ outcome: 'unknown' });
});

test('a request whose session has expired is unknown, and the next one opens a new session', async () => {
  const { cluster, client } = start({ clients: 2, start_with_sessions: false, asking: { sessions_kept: 1 } });
  await client.put('x', '1');
  await cluster.clients[1]!.put('x', '2');

  await expect(client.compareAndSet('x', '2', '3')).rejects.toMatchObject({ outcome: 'unknown' });
  expect(await client.get('x')).toBe('2');
});

test('loops that poll let time pass', async () => {
  const { cluster } = start();
  const old = await cluster.leader();
  cluster.partition([old]);
  while ((await cluster.leader()) === old);

  const end = cluster.now + 0.1;
  while (cluster.now < end) await cluster.sleep(0);
  expect(await cluster.leader()).not.toBe(old);
});

test('no time passes during promise reactions or `link`, and fake timers change nothing', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { cluster } = start();
  const sleeping = cluster.sleep(1000);

  await cluster.sleep(100);
  for (let nth = 0; nth < 1000; nth++) await Promise.resolve();
  await cluster.link(SITE);
  expect(cluster.now).toBe(100);

  await sleeping;
  expect(cluster.now).toBe(1000);
});

test('a broken invariant rejects all waiting and later calls, and the link still opens', async () => {
  const { cluster, client } = start({ rules_off: ['MajorityOfVoters', 'VoteOncePerTerm'] });
  cluster.act({ do: 'align_timers' });

  const broken = /^the run ended at [\d.]+ ms, because it broke the invariant /;
  const calls = [cluster.sleep(5000), client.put('x', '1')];
  await Promise.all(calls.map((call) => expect(call).rejects.toThrow(broken)));
  await expect(client.get('x')).rejects.toThrow(broken);
  await expect(cluster.leader()).rejects.toThrow(broken);
  expect(() => cluster.heal()).toThrow(broken);

  expect(cluster.history().operations).toHaveLength(1);
  expect(await replayedHash(cluster)).toBe(cluster.hash);
});

const CS3700 = { requests: 10, mix: 0.5, start_wait_ms: 0, lifetime_ms: 5000, max_packets: 50 };
const SLOW_TIMERS = { election_timeout_ms: [60_000, 60_000], heartbeat_ms: 30_000 };

test.for([
  ['end_ms', { end_ms: 1000 }],
  ['max_packets', { workload: { course: CS3700 } }],
  ['one day', { replicas: 1, raft: SLOW_TIMERS }],
] as const)('a run ends at its limit: %s', async ([limit, scenario]) => {
  const { cluster, client } = start(scenario);
  await cluster.sleep(1);
  await expect(cluster.sleep(86_400_000)).rejects.toThrow(limit);
  await expect(client.get('x')).rejects.toThrow(limit);
  await expect(cluster.leader()).rejects.toThrow(limit);
});

test('a sleep may last until the end', async () => {
  const { cluster } = start({ end_ms: 500, actions: [{ at_ms: 500, do: 'heal' }] });
  await cluster.sleep(500);
  expect(cluster.now).toBe(500);
});

const cyclic: Record<string, unknown> = {};
cyclic['self'] = cyclic;

test.for<[unknown, string]>([
  [null, 'scenario'],
  ['{}', 'scenario'],
  [[], 'scenario'],
  [cyclic, 'scenario'],
  [{ seed: 1n }, 'scenario'],
  [{ seed: NaN }, 'scenario.seed'],
  [{ replica: 3 }, 'scenario'],
  [{ replicas: 22 }, 'scenario.replicas'],
  [{ network: 5 }, 'scenario.network'],
  [{ network: { los: 1 } }, 'scenario.network'],
  [{ requests: 100 }, 'scenario'],
])('an invalid scenario is refused with its place: %#', ([scenario, place]) => {
  expect(() => new Cluster(scenario as object)).toThrow(expect.objectContaining({ name: 'Refused', place }));
});

test('a key that is undefined keeps its default', async () => {
  const clusters = [new Cluster(), new Cluster({ revision: undefined, network: { ordered: undefined } })];
  const [usual, other] = await Promise.all(clusters.map((cluster) => cluster.link(SITE)));
  expect(other).toBe(usual);
});

test('invalid arguments are refused, and change neither the run nor its link', async () => {
  const { cluster, client } = start();
  await client.put('x', '1');
  const link = await cluster.link(SITE);

  const calls = [
    () => client.get(''),
    () => client.get(undefined as never),
    () => client.get('\ud800'),
    () => client.put('x', ''),
    () => client.put('x', 1 as never),
    () => client.put('x', 'x'.repeat(10_001)),
    () => client.compareAndSet('x', '', '2'),
    () => client.compareAndSet('x', undefined as never, '2'),
    () => client.get('x', 'S1' as never),
    () => client.get('x', { to: 'S6' }),
    () => client.get('x', { timeout: 1 } as never),
    () => client.get('x', { timeout_ms: Infinity }),
    () => cluster.sleep(-1),
    () => cluster.sleep('1' as never),
    () => cluster.crash('C1'),
    () => cluster.restart(Promise.resolve('S1') as never),
    () => cluster.partition('S1' as never),
    () => cluster.partition([]),
    () => cluster.partition(['S1', 'S6']),
    () => cluster.partition(cluster.replicas),
    () => client.compareAndSet('x', '1', ''),
    () => client.compareAndSet('x', '1', undefined as never),
    () => cluster.store('S6'),
    () => cluster.evaluate('S1.trem'),
    () => cluster.evaluate(1 as never),
    () => cluster.configure([]),
    () => cluster.configure(['S1', 'S6']),
    () => cluster.configure('S1' as never),
    () => cluster.waitUntil('S1.up' as never),
    () => cluster.waitUntil(() => cluster.evaluate('S1.up') as never),
    () => cluster.waitUntil((async () => (await client.get('x')) === '1') as never),
    () => cluster.waitUntil(cluster.heal.bind(cluster) as never),
    () => cluster.act(null as never),
    () => cluster.act({ do: 'explode' } as never),
    () => cluster.act({ do: 'heal', at_ms: 5000 } as never),
    () => cluster.act({ do: 'drop', message: 1 }),
    () => cluster.link('localhost:8080'),
    () => cluster.link(undefined as never),
  ];
  for (const call of calls)
    await expect(Promise.resolve().then<unknown>(call), String(call)).rejects.toThrow(Refused);
  expect(await cluster.link(SITE)).toBe(link);
});

test('a released lock is in no store', async () => {
  const { cluster, client } = start();
  await client.put('__proto__', 'kept');
  await client.compareAndSet('lock', null, 'me');

  expect(await client.compareAndSet('lock', 'you', null)).toBe(false);
  expect(await client.compareAndSet('lock', 'me', null)).toBe(true);
  expect(await client.get('lock')).toBeNull();
  expect(cluster.store(await cluster.leader())).toEqual(new Map([['__proto__', 'kept']]));
  expect(checkLinearizable(cluster.history()).verdict).toBe('linearizable');
});

test('a condition that throws fails only its own call', async () => {
  const { cluster, client } = start();
  const mistake = new Error('a mistake');
  const wait = cluster.waitUntil(() => {
    if (cluster.now > 50) throw mistake;
    return false;
  });

  expect(await Promise.allSettled([wait, client.put('x', '1')])).toEqual([
    { status: 'rejected', reason: mistake },
    { status: 'fulfilled' },
  ]);
});

test('a wait can have another limit, and describes the replicas only if they are in trouble', async () => {
  const { cluster } = start();
  await expect(cluster.waitUntil(() => false)).rejects.toThrow(
    /^the condition is still false after 10000 ms\nFor another limit, add the option `timeout_ms`\.$/,
  );

  await cluster.waitUntil(() => cluster.now > 25_000, { timeout_ms: 20_000 });
  await cluster.waitFor('time > 40000', { timeout_ms: 20_000 });

  await expect(cluster.waitFor('S1.up', { timeout: 5 } as never)).rejects.toThrow('options.timeout');
});

test('`waitUntil` and `configure` give up after 10 s', async () => {
  const { cluster } = start({ voters: 3 });
  cluster.crash('S4');

  await expect(cluster.waitUntil(() => false)).rejects.toThrow(Unavailable);
  expect(cluster.now).toBe(10_000);
  await expect(cluster.configure(['S1', 'S4'])).rejects.toThrow(Unavailable);
  expect(cluster.now).toBe(20_000);

  await cluster.configure(['S1', 'S2', 'S3']);
  expect(cluster.evaluate('S4.voter or S4.learner')).toBe('false');
});

test('`configure` replaces three crashed voters in turn', async () => {
  for (const seed of SEEDS) {
    const { cluster, client } = start({ seed, replicas: 6, voters: 3 });
    await client.put('x', '1');

    for (const nth of [0, 1, 2]) {
      cluster.crash(cluster.replicas[nth]!);
      await cluster.configure(cluster.replicas.slice(nth + 1, nth + 4));
    }
    expect(cluster.store(await cluster.leader()).get('x'), `seed ${seed}`).toBe('1');
  }
});

test('a forgotten `await` is named', async () => {
  const { cluster, client } = start();
  const leader = Promise.resolve('S1') as never;

  expect(() => cluster.crash(leader)).toThrow('replica: it is a promise');
  expect(() => cluster.restart(leader)).toThrow('replica: it is a promise');
  expect(() => cluster.partition(['S2', leader])).toThrow('side[1]: it is a promise');
  await expect(client.get('x', { to: leader })).rejects.toThrow('options.to: it is a promise');
});

test('a link holds 3,000 requests, and a run that is too long for one is refused', async () => {
  const { cluster, client } = start({ replicas: 1 });
  for (let nth = 0; nth < 3000; nth++) await client.put('x', String(nth));
  expect(await replayedHash(cluster)).toBe(cluster.hash);

  // These values cannot be compressed.
  for (let nth = 0; nth < 10; nth++) {
    await client.put('x', createHash('shake256', { outputLength: 5000 }).update(String(nth)).digest('hex'));
  }
  await expect(cluster.link(SITE)).rejects.toThrow(/^run: it is too long for a link/);
});

test('a link carries the last call that ended, if that call failed', async () => {
  const { cluster, client } = start({ replicas: 3 });
  const failedCall = async () => (await failureOfLink(await cluster.link(SITE)))?.call;
  const now = () => Math.round(cluster.now * 1000);

  await client.put('x', '1');
  expect(await failedCall()).toBeUndefined();

  for (const replica of cluster.replicas) cluster.crash(replica);
  await expect(cluster.leader()).rejects.toThrow(Unavailable);
  expect(await failedCall()).toEqual({ kind: 'wait', text: 'no leader after 10000 ms', at: now() });

  const from = now();
  await expect(cluster.configure(['S1'])).rejects.toThrow(Unavailable);
  expect(await failedCall()).toEqual({ kind: 'configure', voters: ['S1'], from, at: now() });

  await expect(client.put('x', '2', { timeout_ms: 250 })).rejects.toThrow(Unavailable);
  const at = now();

  // Waits that only watch the cluster do not hide the request.
  for (const replica of cluster.replicas) cluster.restart(replica);
  await cluster.leader();
  await cluster.sleep(1000);
  expect(await failedCall()).toEqual({ kind: 'request', request: 1, at });

  await client.get('x');
  expect(await failedCall()).toBeUndefined();
});

test('a link keeps the last 20 failed requests and changes before its last call, and counts them all', async () => {
  const { cluster, client } = start({ replicas: 3 });
  const failure = async () => (await failureOfLink(await cluster.link(SITE)))!;
  const now = () => Math.round(cluster.now * 1000);

  for (const replica of cluster.replicas) cluster.crash(replica);
  const requests: object[] = [];
  for (let request = 0; request < 23; request++) {
    await expect(client.put('x', '1', { timeout_ms: 10 })).rejects.toThrow(Unavailable);
    requests.push({ kind: 'request', request, at: now() });
  }
  expect(await failure()).toMatchObject({
    call: requests[22],
    earlier: requests.slice(2, 22),
    earlierCount: 22,
  });

  // A failed wait erases no request, and is never an earlier failure itself.
  await expect(cluster.leader()).rejects.toThrow(Unavailable);
  expect(await failure()).toMatchObject({
    call: { kind: 'wait' },
    earlier: requests.slice(3),
    earlierCount: 23,
  });

  const from = now();
  await expect(cluster.configure(['S1'])).rejects.toThrow(Unavailable);
  const change = { kind: 'configure', voters: ['S1'], from, at: now() };

  for (const replica of cluster.replicas) cluster.restart(replica);
  await client.get('x');
  expect(await failure()).toEqual({
    hash: cluster.hash,
    earlier: [...requests.slice(4), change],
    earlierCount: 24,
  });
});

test('a call with more replicas than it takes throws, and changes nothing', async () => {
  const { cluster } = start();
  const loose = cluster as unknown as Record<string, (...names: unknown[]) => unknown>;
  const before = cluster.hash;

  for (const call of ['crash', 'restart', 'pause', 'resume', 'cut', 'heal']) {
    expect(() => loose[call]!('S1', 'S2', 'S3'), call).toThrow(Refused);
  }
  expect(() => loose['pause']!('S1', 500)).toThrow('only one replica');
  await expect(loose['elect']!('S1', 'S2')).rejects.toThrow(Refused);
  await expect(loose['configure']!(['S1'], ['S2'])).rejects.toThrow(Refused);
  expect(cluster.hash).toBe(before);
});

test.for([[['S1', 'S2', 'S3']], [new Set(['S1', 'S2', 'S3'])]])(
  'forEach can call crash: %o',
  async ([names]) => {
    const { cluster, client } = start();
    names!.forEach(cluster.crash.bind(cluster));
    await expect(client.put('x', '1')).rejects.toThrow(Unavailable);
  },
);

test('a partition has a group for each list, and one for the other replicas', async () => {
  const { cluster, client } = start();
  cluster.partition(['S1', 'S2'], ['S3', 'S4'], ['S5']);
  await expect(client.put('x', '1')).rejects.toThrow(Unavailable);

  cluster.partition(['S1'], ['S2']);
  await client.put('x', '2');
  expect(() => cluster.partition(['S1', 'S2'], ['S2'])).toThrow(Refused);
});

test.for([{ raft: { resend_ms: 0.001 } }, { asking: { retry_ms: 0.999 } }])(
  'a new pause below 1 ms is refused: %o',
  (settings) => {
    const reason = /_ms: 0\.\d+ is not allowed: expected 0, or at least 1 ms/;

    expect(() => new Cluster(settings)).toThrow(reason);
    expect(() => new Cluster({ actions: [{ at_ms: 1, do: 'tune', ...settings }] })).toThrow(reason);
    expect(() => new Cluster().act({ do: 'tune', ...settings })).toThrow(reason);
    expect(() => library.measure(settings)).toThrow(reason);
    expect(() => library.compare(settings)).toThrow(reason);
    expect(() => new library.Replica({ id: '0001', peers: [], create: true, ...settings }, 0)).toThrow(
      reason,
    );
  },
);

test('a run ends at 50 MB of keys and values, and its store can still be read', async () => {
  const cluster = new library.Cluster({ replicas: 1 });
  const client = cluster.clients[0]!;
  const [key, value] = ['k'.repeat(10_000), 'é'.repeat(5000)];
  for (let nth = 0; nth < 2500; nth++) await client.put(key, value);

  await expect(client.put('x', '1')).rejects.toThrow('the limit of 50 MB of keys and values');
  expect(cluster.store('S1').get(key)).toBe(value);
});
