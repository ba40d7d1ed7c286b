import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Client, ClusterClient, HistoryOperation, Request } from '../../src/library/index';
import { sampleSize } from '../unit/random';
import { library, ReplicaNetwork, REPLICAS } from './replica-network';

const { Cluster, Refused, RemoteClient, Unavailable, checkLinearizable } = library;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  // Every test leaves its clients idle.
  const timers = vi.getTimerCount();
  vi.useRealTimers();
  expect(timers).toBe(0);
});

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
const times = <T>(length: number, make: (nth: number) => T) => Array.from({ length }, (_, nth) => make(nth));
const errorOf = (call: Promise<unknown>) => call.catch((error: unknown) => error);

/** Makes one random call, and says how it has ended. */
async function callAtRandom(
  network: ReplicaNetwork,
  client: ClusterClient,
  value: string,
  history: HistoryOperation[],
) {
  const op = network.pick(['get', 'get', 'put', 'delete', 'compare_and_set'] as const);
  const key = network.pick(['x', 'y']);
  const expected = history.findLast((call) => call.key === key && call.op === 'get')?.result ?? null;
  const options = {
    timeout_ms: network.pick([200, 1000, 5000]),
    ...(network.random() < 0.15 && { to: network.pick(REPLICAS) }),
  };

  try {
    if (op === 'get') await client.get(key, options);
    else if (op === 'put') await client.put(key, value, options);
    else if (op === 'delete') await client.delete(key, options);
    else await client.compareAndSet(key, expected, value.endsWith('0') ? null : value, options);
  } catch (error) {
    if (!(error instanceof Unavailable)) throw error;
    return error.message;
  }
  return 'served';
}

/** Three clients with overlapping calls share two sessions, while the network misbehaves and leaders crash. */
async function raceUnderFaults(seed: number, rewrite?: (request: Request) => Request) {
  const network = new ReplicaNetwork(seed, {
    sessions_kept: 2 + (seed % 2),
    raft: { snapshot_threshold: 30 },
  });
  network.loss = 0.1;
  network.repetition = 0.2;
  network.delayOf = () => network.random() * (network.random() < 0.1 ? 900 : 30);
  if (rewrite) network.rewrite = rewrite;

  const operations: HistoryOperation[] = [];
  const endings: string[] = [];
  async function work(client: ClusterClient, task: number) {
    for (let nth = 0; nth < 15; nth++) {
      endings.push(await callAtRandom(network, client, `${task}.${nth}`, operations));
    }
  }
  async function crashLeaders() {
    for (let nth = 0; nth < 3; nth++) {
      await sleep(500 + network.random() * 1000);
      const victim = network.leader() ?? network.pick(REPLICAS);
      network.crash(victim);
      await sleep(network.random() * 600);
      network.restart(victim);
    }
  }

  const clients = ['00C1', '00C2', '00C3'].map((id) => network.client(id));
  for (const client of clients) client.record({ operations });
  await network.run(Promise.all([crashLeaders(), ...[...clients, ...clients].map(work)]));
  return { verdict: checkLinearizable({ operations }).verdict, endings };
}

const SEEDS = times(Number(process.env['SEQUENCES'] ?? sampleSize(40, 6)), (nth) => nth + 1);

test('every history is linearizable, with lost, repeated and late messages, crashes and expired sessions', async () => {
  const all: string[] = [];
  for (const seed of SEEDS) {
    const { verdict, endings } = await raceUnderFaults(seed);
    expect(verdict, `seed ${seed}`).toBe('linearizable');
    all.push(...endings);
  }

  expect(all.filter((ending) => ending === 'served').length).toBeGreaterThan(all.length / 2);
  for (const words of ['session has expired', 'got no answer', 'redirected'])
    expect(all.join()).toContain(words);
});

test('a recorded history has the open calls, and none that can never take effect', async () => {
  const network = new ReplicaNetwork();
  const [ann, bob] = [network.client('00C1'), network.client('00C2')];
  const history = bob.record(ann.record());
  await network.run(ann.put('lock', 'free'));
  await network.run(bob.compareAndSet('lock', null, 'bob'));

  // As a mismatch, the first call would contradict the put.
  for (const id of REPLICAS) network.crash(id);
  const late = network.client('00C3');
  late.record(history);
  const calls = [late.compareAndSet('lock', 'free', 'late'), ann.put('lock', 'ann')].map(errorOf);
  expect(history.operations).toHaveLength(4);
  expect(await network.run(Promise.all(calls))).toMatchObject([{ outcome: 'fail' }, { outcome: 'unknown' }]);

  expect(history.operations.map(({ outcome }) => outcome)).toEqual(['ok', 'fail', 'unknown']);
  expect(checkLinearizable(history).verdict).toBe('linearizable');
});

test('without sessions, the same test finds a history that is not linearizable', async () => {
  const unmarked = (request: Request) => ({
    ...request,
    session: undefined,
    sequence: undefined,
    unanswered: undefined,
  });

  for (const seed of SEEDS) {
    if ((await raceUnderFaults(seed, unmarked)).verdict === 'not linearizable') return;
  }
  expect.unreachable('every history was linearizable');
});

/** Old clients outlive a fresh start of the store, and get the same sessions as the new ones. */
async function raceAfterRestore(seed: number, rewrite?: (request: Request) => Request) {
  const network = new ReplicaNetwork(seed);
  const restore = network.backUp();
  if (rewrite) network.rewrite = rewrite;

  const old = ['00A1', '00A2'].map((id) => network.client(id));
  await network.run(Promise.all(old.flatMap((client) => times(5, () => client.put('before', '1')))));
  restore();

  const fresh = ['00C1', '00C2'].map((id) => network.client(id));
  await network.run(Promise.all(fresh.map((client) => client.put('after', '1'))));
  network.loss = 0.05;
  network.repetition = 0.2;

  const operations: HistoryOperation[] = [];
  const endings: string[] = [];
  async function work(client: ClusterClient, task: number) {
    for (let nth = 0; nth < 10; nth++) {
      endings.push(await callAtRandom(network, client, `${task}.${nth}`, operations));
    }
  }
  for (const client of [...old, ...fresh]) client.record({ operations });
  await network.run(Promise.all([...old, ...fresh].map(work)));
  return { verdict: checkLinearizable({ operations }).verdict, endings };
}

test('no answer is false when old and new clients share sessions after a restore', async () => {
  const all: string[] = [];
  for (const seed of SEEDS) {
    const { verdict, endings } = await raceAfterRestore(seed);
    expect(verdict, `seed ${seed}`).toBe('linearizable');
    all.push(...endings);
  }

  expect(all.join()).toContain('session has expired');
  expect(all.filter((ending) => ending === 'served').length).toBeGreaterThan(all.length / 2);
});

test('if two clients in one session use equal numbers, the same test finds a false answer', async () => {
  for (const seed of SEEDS) {
    const starts = new Map<string, number>();
    function withEqualNumbers(request: Request): Request {
      if (!('sequence' in request)) return request;

      // Each session of a client has numbers with other high bits.
      const session = `${request.src} ${Math.floor(request.sequence / 2 ** 32)}`;
      // An old client has made five writes before the race, and a new client one.
      const first = request.src.startsWith('00A') ? 1 : 5;
      const start = starts.get(session) ?? request.unanswered - first;
      starts.set(session, start);
      return { ...request, sequence: request.sequence - start, unanswered: request.unanswered - start };
    }
    if ((await raceAfterRestore(seed, withEqualNumbers)).verdict === 'not linearizable') return;
  }
  expect.unreachable('every history was linearizable');
});

test('calls have the same results and kinds of error as on a Cluster', async () => {
  async function use(client: InstanceType<typeof Cluster>['clients'][number]) {
    const calls = [
      () => client.get('x'),
      () => client.compareAndSet('x', null, '钥'.repeat(3333)),
      () => client.compareAndSet('x', null, '2'),
      () => client.put('x', '1', { to: 'leader' }),
      () => client.get('x'),
      () => client.compareAndSet('x', '1', null),
      () => client.get('x'),
      () => client.delete('x'),
      () => client.put('x', ''),
      () => client.put('x', '钥'.repeat(3334)),
      () => client.put('x', 'v'.repeat(70_000)),
      () => client.compareAndSet('x', 'v'.repeat(10_001), '1'),
      () => client.get('\ud800'),
      () => client.get('x', { to: 'nobody' }),
      () => client.get('x', { timeout_ms: -1 }),
    ];
    const results = [];
    for (const call of calls) results.push(await call().catch((error: unknown) => (error as Error).name));
    return results;
  }

  const network = new ReplicaNetwork();
  expect(await network.run(use(Object.assign({}, network.client())))).toEqual(
    await use(new Cluster().clients[0]!),
  );
});

test.for([10, 600])(
  '1,000 overlapping gets need few requests, with answers that take %i ms',
  async (delay) => {
    const network = new ReplicaNetwork();
    network.delayOf = ({ dst }) => (dst === '00C1' ? delay : 10);

    const client = network.client();
    const gets = Promise.all(times(1000, () => client.get('x', { timeout_ms: 20_000 })));
    expect(await network.run(gets)).toEqual(times(1000, () => null));
    expect(network.requests.length).toBeLessThan(1500);
  },
);

test('overlapping calls that all time out do not flood the replicas, and "fail" if they were never sent', async () => {
  const sent = new Set();
  const client = new RemoteClient({ id: '00C1', replicas: REPLICAS, send: ({ MID }) => sent.add(MID) });

  const errors = Promise.all(times(200, () => errorOf(client.get('x'))));
  await vi.advanceTimersByTimeAsync(10_000);
  expect(await errors).toMatchObject(times(200, (nth) => ({ outcome: nth < 64 ? 'unknown' : 'fail' })));
  expect(sent.size).toBe(64);
});

test('writes wait for a session as long as their own timeouts allow, and get one that has not expired', async () => {
  const network = new ReplicaNetwork(1, { sessions_kept: 10 });
  await network.run(sleep(1000));
  const followers = REPLICAS.filter((id) => id !== network.leader());
  for (const id of followers) network.crash(id);

  const clients = times(5, (nth) => network.client(`00C${nth}`));
  const hasty = errorOf(clients[0]!.put('x', '0', { timeout_ms: 100 }));
  const puts = Promise.all(clients.map((client) => client.put('x', '1', { timeout_ms: 60_000 })));
  await network.run(sleep(20_000));
  expect(await hasty).toMatchObject({ outcome: 'fail' });

  network.restart(followers[0]!);
  await network.run(puts);
});

test('retries of a first write during an outage make no other session expire', async () => {
  const network = new ReplicaNetwork(1, { sessions_kept: 2 });
  const [ann, bob] = [network.client('00C1'), network.client('00C2')];
  await network.run(ann.put('x', '1').then(() => bob.get('x')));
  const followers = REPLICAS.filter((id) => id !== network.leader());
  for (const id of followers) network.crash(id);

  // The leader gets the first attempt and the third.
  const put = bob.put('x', '2');
  await network.run(sleep(1600));
  const attempts = network.requests.filter(({ src, dst, type }) => {
    return src === bob.name && dst === network.leader() && type === 'open_session';
  });
  expect(attempts.length).toBeGreaterThan(1);

  network.restart(followers[0]!);
  await network.run(put);
  await network.run(ann.put('x', '3'));
});

test.for([400, 700, 2500])('a leader whose answers take %i ms soon gets each request once', async (delay) => {
  const network = new ReplicaNetwork();
  const client = network.client();
  await network.run(client.put('x', '1'));
  network.delayOf = ({ dst }) => (dst === client.name ? delay : 10);

  for (let nth = 0; nth < 5; nth++) await network.run(client.get('x'));
  const before = network.requests.length;
  for (let nth = 0; nth < 10; nth++) await network.run(client.get('x'));
  expect(network.requests.length - before).toBe(10);
});

test('a call with a timeout of 40 ms waits for its turn', async () => {
  const client: InstanceType<typeof RemoteClient> = new RemoteClient({
    id: '00C1',
    replicas: REPLICAS,
    send({ src, dst, MID }) {
      setTimeout(() => client.receive({ src: dst, dst: src, leader: dst, type: 'ok', MID, value: '1' }), 2);
    },
  });

  const gets = Promise.all(times(200, () => client.get('x', { timeout_ms: 40 })));
  await vi.advanceTimersByTimeAsync(40);
  expect(await gets).toEqual(times(200, () => '1'));
});

test('an expired session makes one write unknown, and the next write opens a new session', async () => {
  const network = new ReplicaNetwork(1, { sessions_kept: 1 });
  const [ann, bob] = [network.client('00C1'), network.client('00C2')];
  await network.run(ann.put('x', '1').then(() => bob.put('x', '2')));

  expect(await network.run(errorOf(ann.compareAndSet('x', '2', '3')))).toMatchObject({ outcome: 'unknown' });
  expect(await network.run(ann.compareAndSet('x', '2', '4'))).toBe(true);
});

test('after `send` has failed for a dead replica, the next call asks another', async () => {
  const client: InstanceType<typeof RemoteClient> = new RemoteClient({
    id: '00C1',
    replicas: REPLICAS,
    send({ src, dst, MID }) {
      if (dst === REPLICAS[0]) throw new Error('connection refused');
      client.receive({ src: dst, dst: src, leader: dst, type: 'ok', MID, value: '1' });
    },
  });

  expect(await errorOf(client.get('x'))).toMatchObject({ outcome: 'fail' });
  expect(await client.get('x')).toBe('1');
});

test('with `to`, a redirected get fails, but a redirected write is unknown', async () => {
  const network = new ReplicaNetwork();
  const client = network.client();
  await network.run(client.put('x', '1'));
  const to = REPLICAS.find((id) => id !== network.leader())!;

  expect(await network.run(errorOf(client.get('x', { to })))).toMatchObject({ outcome: 'fail' });
  expect(await network.run(errorOf(client.put('x', '2', { to })))).toMatchObject({ outcome: 'unknown' });
  expect(await network.run(client.get('x', { to: network.leader()! }))).toBe('1');
});

/** A client whose `send` answers at once with these fields, unless there are none. */
function answeredBy(fieldsFor: (request: Request) => object | undefined) {
  const client = new RemoteClient({
    id: '00C1',
    replicas: REPLICAS,
    send(request) {
      const { src, dst, MID, type } = request;
      const fields = type === 'open_session' ? { type: 'ok', session: 1 } : fieldsFor(request);
      if (fields) client.receive({ src: dst, dst: src, leader: dst, MID, ...fields });
    },
  });
  return client;
}

test('a failure of `send` rejects at once, and is "fail" only for the first attempt', async () => {
  const cause = new Error('the socket is closed');
  const rejecting = new RemoteClient({ id: '00C1', replicas: REPLICAS, send: () => Promise.reject(cause) });
  expect(await errorOf(rejecting.put('x', '1'))).toMatchObject({
    name: 'Unavailable',
    outcome: 'fail',
    cause,
  });

  for (const [worksFor, outcome] of ['fail', 'unknown'].entries()) {
    let attempts = 0;
    const client = answeredBy(() => {
      if (++attempts > worksFor) throw cause;
      return undefined;
    });

    const error = errorOf(client.put('x', '1'));
    await vi.advanceTimersByTimeAsync(300 * worksFor);
    expect(await error).toMatchObject({ outcome, cause });
  }
});

test('a write is unknown if the promise of `send` rejects, because the request may have arrived', async () => {
  const replica = new library.Replica({ id: '0001', peers: [], create: true }, 0);
  replica.tick(1000);

  const cause = new TypeError('fetch failed');
  const client: InstanceType<typeof RemoteClient> = new RemoteClient({
    id: '00C1',
    replicas: ['0001'],
    send(request) {
      const [answer] = replica.receive(request, 1000).messages;
      if (request.type === 'put') return Promise.reject(cause);

      client.receive(answer);
      return Promise.resolve();
    },
  });

  expect(await errorOf(client.put('x', '1'))).toMatchObject({ outcome: 'unknown', cause });
  expect(await client.get('x')).toBe('1');
});

test('a write with a low number gets no "ok" if another client in its session has got further', () => {
  const replica = new library.Replica({ id: '0001', peers: [], create: true }, 0);
  replica.tick(1000);

  function ask(src: string, fields: object) {
    return replica.receive({ src, dst: '0001', leader: 'FFFF', MID: 'm', ...fields }, 1000).messages[0];
  }
  const { session } = ask('00C1', { type: 'open_session' }) as { session: number };
  const put = (src: string, sequence: number) =>
    ask(src, { type: 'put', key: 'x', value: src, session, sequence, unanswered: sequence });

  expect(put('00C1', 5)).toMatchObject({ type: 'ok' });
  expect(put('00A1', 2)).toMatchObject({ type: 'fail', sessionExpired: true });
  expect(ask('00A1', { type: 'get', key: 'x' })).toMatchObject({ value: '00C1' });
});

test('a host’s refusal of a compare-and-set is not taken for a different value', async () => {
  const client = answeredBy(() => ({ type: 'fail', error: 'too large' }));
  await expect(client.compareAndSet('x', null, '1')).rejects.toThrow('refused by 0000: too large');
});

test('a replica that refuses everything does not get the next call', async () => {
  const client = answeredBy(({ dst }) =>
    dst === REPLICAS[0] ? { type: 'fail', error: 'wrong version' } : { type: 'ok', value: '1' },
  );

  await expect(client.get('x')).rejects.toThrow('refused by 0000');
  expect([await client.get('x'), await client.get('x')]).toEqual(['1', '1']);
});

test('with the manual’s `send` for fetch, a write whose connection breaks is retried', async () => {
  const examples = readFileSync('docs/remote-client.md', 'utf8').match(/(?<=```js\n).*?(?=```)/gs)!;
  const example = examples.find((code) => code.includes('fetch('))!;

  // The first replica is down. The second executes the first put, and then its connection breaks.
  const replica = new library.Replica({ id: '0002', peers: [], create: true }, 0);
  replica.tick(1000);
  let isBroken = true;
  function fetch(url: string, { body }: { body: string }) {
    if (url !== '0002') return Promise.reject(new TypeError('fetch failed'));

    const [answer] = replica.receive(body, 1000).messages;
    if (isBroken && body.includes('compare_and_set')) {
      isBroken = false;
      return Promise.reject(new TypeError('fetch failed'));
    }
    return Promise.resolve({ text: () => JSON.stringify(answer) });
  }

  const globals = { RemoteClient, fetch, urlOf: String, AbortSignal: { timeout: () => undefined } };
  const client = runInNewContext(`${example}; client`, globals) as Client;
  const won = client.compareAndSet('lock', null, 'me');
  await vi.advanceTimersByTimeAsync(5000);
  expect([await won, isBroken]).toEqual([true, false]);
});

test('the client finds the leader beside a silent replica and another that names it', async () => {
  const answers = [undefined, { type: 'redirect', leader: '0000' }, { type: 'ok', value: '1' }];
  const get = answeredBy(({ dst }) => answers[Number(dst)]).get('x');
  await vi.advanceTimersByTimeAsync(1000);
  expect(await get).toBe('1');
});

test('replicas that name each other cause no storm', async () => {
  let requests = 0;
  const client = answeredBy(() => ({ type: 'redirect', leader: REPLICAS[++requests % 3] }));

  const error = errorOf(client.get('x'));
  await vi.advanceTimersByTimeAsync(10_000);
  expect(await error).toMatchObject({ outcome: 'unknown' });
  expect(requests).toBeLessThan(30);
});

test('`receive` ignores whatever is not an answer that the client waits for', async () => {
  const sent: Request[] = [];
  const client = new RemoteClient({ id: '00C1', replicas: REPLICAS, send: (request) => sent.push(request) });
  const get = client.get('x');
  await vi.advanceTimersByTimeAsync(0);

  const answer = { src: '0000', dst: '00C1', leader: '0000', type: 'ok', MID: sent[0]!.MID, value: 'wrong' };
  const junk = [undefined, null, 7, '', '{', 'null', [], {}, sent[0]];
  for (const message of junk) client.receive(message);
  for (const field of ['src', 'dst', 'type', 'MID', 'value']) {
    for (const value of junk) {
      if (field !== 'value' || typeof value !== 'string') client.receive({ ...answer, [field]: value });
    }
  }

  client.receive(JSON.stringify({ ...answer, value: 'right' }));
  expect(await get).toBe('right');
});

test.for([
  { id: 'C1' },
  { id: 'FFFF' },
  { id: '0001' },
  { replicas: [] },
  { replicas: ['S1'] },
  { send: 1 },
  { to: 1 },
])('the option %j is refused', (option) => {
  const options = { id: '00C1', replicas: REPLICAS, send: () => undefined, ...(option as object) };
  expect(() => new RemoteClient(options)).toThrow(Refused);
});
