import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type * as Library from '../../src/library/index';
import type { Output, Replica, ReplicaOptions } from '../../src/library/index';
import { BUILT } from '../built-files';

const built = new URL('raft-playground.mjs', BUILT);
if (!existsSync(built)) throw new Error('the library is not built: run `cargo xtask build` first');
const library = (await import(built.href)) as typeof Library;

const OPTIONS: ReplicaOptions = { id: '0000', peers: ['0001', '0002'], seed: 7 };
const start = (more: Partial<ReplicaOptions> = {}): Replica =>
  new library.Replica({ ...OPTIONS, create: more.durable === undefined, ...more }, 0);

test('a replica takes a message as an object or as JSON text', () => {
  const vote = {
    src: '0001',
    dst: '0000',
    leader: 'FFFF',
    type: 'RequestVote',
    term: 2,
    lastLogIndex: 0,
    lastLogTerm: 0,
    campaignTransfer: false,
  };
  const expected = {
    writes: [{ write: 1, term: 2, votedFor: '0001', sessions_kept: 64 }],
    messages: [
      { src: '0000', dst: '0001', leader: 'FFFF', type: 'RequestVoteResponse', term: 2, voteGranted: true },
    ],
  };
  const replica = start();
  const output = replica.receive(vote, 1);
  expect(output).toMatchObject(expected);
  expect(start().receive(JSON.stringify(vote), 1)).toEqual(output);
  expect(output.deadline).toBe(replica.deadline());
  expect(replica.status()).toMatchObject({ id: '0000', role: 'follower', term: 2, votedFor: '0001' });
  expect(start({ durable: [replica.durable()] }).status()).toMatchObject({ term: 2, votedFor: '0001' });
});

test('an invalid message is refused with a place, and changes nothing', () => {
  const replica = start();
  const before = replica.durable();
  const cyclic: Record<string, unknown> = {};
  cyclic['self'] = cyclic;
  const spiteful = {
    toJSON: () => {
      throw new Error('no');
    },
  };
  for (const message of [
    '',
    'hello',
    undefined,
    null,
    7,
    NaN,
    2n ** 60n,
    [],
    {},
    cyclic,
    spiteful,
    '\ud800',
  ]) {
    const { refused, ...output } = replica.receive(message, 1);
    expect(refused?.place).not.toBe('');
    expect(refused?.message).not.toBe('');
    expect(output).toMatchObject({ writes: [], messages: [] });
  }
  for (const now of [NaN, Infinity, -1]) expect(replica.tick(now).refused).toMatchObject({ place: 'now' });
  expect(replica.durable()).toEqual(before);
});

test('invalid options throw an error that names the place', () => {
  expect(() => start({ peers: ['S2'] })).toThrow(library.Refused);
  expect(() => start({ raft: { heartbeat_ms: 0 } })).toThrow('options.raft.heartbeat_ms: 0 is not allowed');
  for (const none of [undefined, null, 5]) {
    expect(() => new library.Replica(none as never, 0)).toThrow(library.Refused);
  }
});

test('a replica starts empty only to create a cluster', () => {
  const startWith = (more: object) => () => new library.Replica({ ...OPTIONS, ...more }, 0);
  for (const more of [{}, { durable: [] }, { durable: [].values() }, { create: false }])
    expect(startWith(more)).toThrow('it must join again');
  expect(startWith({ create: 'false' })).toThrow('options.create: expected true or false');

  // An option that stayed in a server's settings would create a cluster again after a lost disk.
  const durable = [startWith({ create: true, durable: [] })().durable()];
  for (const more of [{ durable }, { join: { term: 1, index: 1 } }]) {
    expect(startWith({ ...more, create: true })).toThrow('only for the first start');
    expect(startWith(more)().status().role).toBe('follower');
  }
});

test('a single replica leads and answers once its host lets time pass', () => {
  const replica = start({ peers: [] });
  let output: Output = replica.hello();
  expect(output.messages).toEqual([{ src: '0000', dst: 'FFFF', leader: 'FFFF', type: 'hello' }]);
  while (replica.status().role !== 'leader') output = replica.tick(output.deadline!);
  const now = output.deadline!;
  const ask = (type: string, more: object) =>
    replica.receive({ src: '0015', dst: '0000', leader: 'FFFF', type, MID: 1, key: 'x', ...more }, now);
  expect(ask('put', { value: '3' }).messages).toMatchObject([{ type: 'ok', dst: '0015', leader: '0000' }]);
  expect(ask('get', {}).messages).toMatchObject([{ type: 'ok', MID: 1, value: '3' }]);
  replica.free();
});

test('a replica restarts from a generator, but not from one that fails or skips a write', () => {
  function* writes(second: () => number) {
    yield { write: 1, term: 1, votedFor: null };
    yield { write: second(), term: 2, votedFor: null };
  }
  const restart = (second: () => number) => new library.Replica({ ...OPTIONS, durable: writes(second) }, 0);
  const unreadable = () => {
    throw new Error('unreadable');
  };

  expect(restart(() => 2).status().term).toBe(2);
  expect(() => restart(() => 3)).toThrow('options.durable[1].write');
  expect(() => restart(unreadable)).toThrow('unreadable');
});

test.each([
  [200, false],
  [400, true],
])('a large store is compacted only if that saves space: %i puts to 200 keys', (length, isCompacted) => {
  const value = 'x'.repeat(10_000);
  const entries = Array.from({ length }, (_, put) => ({
    term: 1,
    op: 'put' as const,
    key: `${put % 200}`,
    value,
  }));
  const replica = start({ peers: [], durable: [{ write: 1, term: 1, votedFor: null, from: 1, entries }] });

  replica.tick(10_000);
  expect(replica.compact(10_000).writes.some((write) => 'snapshot' in write)).toBe(isCompacted);
});

test('stored writes keep their `sessions_kept`, under which Ann’s session had expired', () => {
  const lines = readFileSync('tests/stored/writes-1.9.jsonl', 'utf8').trim().split('\n');
  const options = { id: '0001', peers: [], durable: lines.map((line) => JSON.parse(line) as Library.Write) };
  expect(() => start({ ...options, sessions_kept: 64 })).toThrow('options.sessions_kept: 64 is not allowed');

  const replica = start(options);
  replica.tick(1000);
  const get = { src: '00C1', dst: '0001', leader: 'FFFF', MID: 1, type: 'get', key: 'lock' };
  expect(replica.receive(get, 1000).messages).toMatchObject([{ value: 'bob' }]);
});
