/** What the stage draws of a program's run: only what its events establish, and the same when going back. */
import { describe, expect, test } from 'vitest';
import type { EventOf, PlaybackEvent } from '../../../../src/engine/playback/events';
import { linesOf, readPlayback } from '../../../../src/engine/playback/format';
import { PlaybackIndex } from '../../../../src/engine/playback/playback-index';
import { isTimer } from '../../../../src/engine/playback/variables';
import { entryAt, frameAt } from '../../../../src/engine/playback/views';
import { entryText } from '../../../../src/engine/playback/words';
import { FLIGHT, KIND, REPLICA } from '../../../../src/engine/protocol/protocol';
import { flightsOf } from '../../../../src/stage/messages/frame-flights';
import { sceneOf } from '../../../../src/stage/replicas/frame-scene';

const header = { title: '', members: ['a', 'b', 'c'], clients: ['k'] };
const HOP = 10;
let lastId = 0;

function message(at: number, route: string, name: string, fields: object): PlaybackEvent[] {
  const [id, arrives] = [++lastId, at + HOP];
  return [
    { at, type: 'send', id, from: route[0]!, to: route[1]!, name, arrives, body: JSON.stringify(fields) },
    { at: arrives, type: 'receive', id },
  ];
}

const state = (at: number, member: string, more: Partial<EventOf<'state'>>): PlaybackEvent => ({
  at,
  type: 'state',
  member,
  ...more,
});
const log = (at: number, member: string, ...terms: number[]): EventOf<'log'> => ({
  at,
  type: 'log',
  member,
  from: 1,
  entries: terms.map((term) => ({ term, text: `e${term}` })),
});

/** It passes through a file, so the format must allow each event. */
function playbackIndexOf(...events: (PlaybackEvent | PlaybackEvent[])[]): PlaybackIndex {
  const read = readPlayback([...linesOf({ header, events: events.flat() })].join(''));
  if (!('events' in read)) throw new Error(`${read.place}: ${read.message}`);
  return new PlaybackIndex(header, read.events);
}

const frame = (playbackIndex: PlaybackIndex, now: number) =>
  frameAt(playbackIndex, now, now, { trays: { first: 1, count: 3 } });
const drawn = (playbackIndex: PlaybackIndex, now: number) => frame(playbackIndex, now).mechanisms!;

describe('an election', () => {
  const election = (reply: string, fields: object, voter: Partial<EventOf<'state'>>, ...voterLog: number[]) =>
    playbackIndexOf(
      log(0, 'a', 1),
      log(0, 'b', ...voterLog),
      state(10, 'a', { role: 'candidate', term: 3, votedFor: 'a' }),
      message(10, 'ab', 'RequestVote', { term: 3 }),
      state(20, 'b', { role: 'follower', term: 3, votedFor: null, ...voter }),
      message(20, 'ba', reply, fields),
    );

  test('counts a vote when it arrives', () => {
    const playbackIndex = election('Vote', { granted: true }, { votedFor: 'a' });
    expect([30, 29].map((now) => drawn(playbackIndex, now).tallies)).toEqual(
      [2, 1].map((has) => [{ candidate: 0, counts: [{ has, needs: 2, of: 3 }] }]),
    );
  });

  test.each([
    [{ term: 4 }, [], { reason: 'term' }],
    [{ votedFor: 'c' }, [], { reason: 'voted', votedFor: 2 }],
    [{}, [1, 2], { reason: 'log', candidateLast: [1, 1], voterLast: [2, 2] }],
    [{}, [1], { reason: 'unknown' }],
  ])('gives a denial the reason that the voter’s state %j and log %j bear out', (voter, voterLog, reason) => {
    const playbackIndex = election('Vote', { granted: false }, voter, ...voterLog);
    expect(drawn(playbackIndex, 30).denials).toEqual([{ voter: 1, candidate: 0, ...reason }]);
  });

  test.each([
    ['Vote', { granted: 'no' }],
    ['ballot', {}],
  ])('has no tally after the unreadable reply %s %j', (name, fields) => {
    expect(drawn(election(name, fields, {}), 30)).toMatchObject({ tallies: [], denials: [] });
  });
});

describe.each([1, 0])('a repair in a program that counts entries from %i', (first) => {
  const append = (at: number, to: string, index: number, term: number, entries: number) =>
    message(at, `a${to}`, 'AppendEntries', {
      prev_log_index: index + first - 1,
      prev_log_term: term,
      entries: Array.from({ length: entries }, () => ({})),
    });
  const playbackIndex = playbackIndexOf(
    log(0, 'a', 1, 3, 4),
    log(0, 'b', 1, 2),
    state(0, 'a', { role: 'leader', term: 4, commitIndex: 1 }),
    state(0, 'b', { role: 'follower', term: 4 }),
    append(1, 'c', 0, 0, 3)[0]!,
    append(100, 'b', 2, 3, 1),
    message(110, 'ba', 'AppendReply', { success: false }),
    append(120, 'b', 1, 1, 2),
    log(130, 'b', 1, 3, 4),
    message(130, 'ba', 'AppendReply', { success: true }),
    state(150, 'a', { commitIndex: 3 }),
    state(200, 'a', { role: 'follower', term: 5 }),
  );

  test('has each step, also when going back', () => {
    const steps = [135, 125, 115, 105].map((now) => drawn(playbackIndex, now).repairs![0]).reverse();
    expect(steps).toMatchObject([
      { step: 'check', index: 2, leaderTerm: 3, followerTerm: 2 },
      { step: 'rejected', index: 2, began: 110 },
      { step: 'retry', index: 1, nextWas: 3 },
      {
        step: 'accepted',
        index: 1,
        removed: [2, 2],
        removedEntries: [{ term: 2 }],
        appended: [2, 3],
        began: 110,
      },
    ]);
    expect([drawn(playbackIndex, 50).repairs, drawn(playbackIndex, 200).repairs]).toEqual([[], []]);
  });

  test('counts a copy when its acknowledgment arrives', () => {
    expect([135, 145, 155].map((now) => drawn(playbackIndex, now).commits![0])).toMatchObject([
      { index: 3, holders: [0], state: 'counting' },
      { index: 3, holders: [0, 1], state: 'counting' },
      { index: 3, holders: [0, 1], state: 'committed' },
    ]);
  });
});

test('requests whose fields cannot be read give no repair and no count', () => {
  const playbackIndex = playbackIndexOf(
    log(0, 'a', 1),
    state(0, 'a', { role: 'leader', term: 1, commitIndex: 0 }),
    message(10, 'ab', 'AppendEntries', { after: [0, 0], entries: [{}] }),
    message(20, 'ba', 'AppendReply', { success: true }),
  );
  expect(drawn(playbackIndex, 40)).toMatchObject({ repairs: [], commits: [] });
});

describe('a message with an rpc', () => {
  const typed = (at: number, route: string, rpc: unknown, name = 'm'): PlaybackEvent[] => {
    const [send, receive] = message(at, route, name, {});
    return [{ ...send, rpc } as PlaybackEvent, receive!];
  };

  test('is paired by its call, whatever its name and body are', () => {
    const request = { kind: 'AppendEntries', isResponse: false, previous: [0, 0] };
    const playbackIndex = playbackIndexOf(
      log(0, 'a', 1),
      state(0, 'a', { role: 'leader', term: 1, commitIndex: 0 }),
      typed(10, 'ab', { ...request, call: '1', entries: 1 }),
      typed(11, 'ab', { ...request, call: '2', entries: 0 }),
      log(25, 'b', 1),
      typed(25, 'ba', { kind: 'AppendEntries', isResponse: true, call: '1', accepted: true }),
    );
    expect(drawn(playbackIndex, 40).commits).toMatchObject([{ index: 1, holders: [0, 1] }]);
  });

  test.each([7, null, { kind: 'AppendEntries', isResponse: false, previous: 3 }])(
    'is guessed if its file uses that field for %j',
    (rpc) => {
      expect(playbackIndexOf(typed(0, 'ab', rpc, 'RequestVote')).messages[0]!.kind).toBe(KIND.REQUEST_VOTE);
    },
  );
});

const put = (at: number, id: number, value: string): PlaybackEvent[] => [
  { at, type: 'request', id, client: 'k', op: 'put', key: 'x', value },
  { at: at + 20, type: 'answer', id, outcome: 'ok' },
];
const holds = (at: number, member: string, name: string, value: string): PlaybackEvent => ({
  at,
  type: 'variables',
  member,
  changes: [{ name, text: 'dict', size: 1, items: [["'x'", `'${value}'`]] }],
});

test('a variable with the clients’ values is the store, and a read of an overwritten value is stale', () => {
  const playbackIndex = playbackIndexOf(
    put(0, 1, 'old'),
    holds(10, 'a', 'data', 'old'),
    holds(10, 'b', 'data', 'old'),
    put(30, 2, 'new'),
    holds(35, 'b', 'pending', 'new'),
    holds(40, 'a', 'data', 'new'),
    { at: 60, type: 'request', id: 3, client: 'k', op: 'get', key: 'x' },
    { at: 70, type: 'answer', id: 3, outcome: 'ok', value: 'old', from: 'b' },
  );
  const stale = { key: 'x', value: 'new' };
  expect(drawn(playbackIndex, 70)).toMatchObject({
    keys: ['x'],
    stores: [{ values: ['new'] }, { values: ['old'], stale }],
    clients: [{ current: { result: 'old', stale } }],
  });
  expect(drawn(playbackIndex, 65).clients).toEqual([
    { client: 0, current: { op: 'get x', outcome: '', result: 'waiting' } },
  ]);
  expect(drawn(playbackIndex, 5).stores).toBeUndefined();
});

test('a member without the store’s variable is not drawn with an empty store', () => {
  const playbackIndex = playbackIndexOf(
    { at: 0, type: 'variables', member: 'b', changes: [{ name: 'data', text: 'dict', size: 0 }] },
    { at: 0, type: 'variables', member: 'c', changes: [{ name: 'term', text: '1' }] },
    put(0, 1, 'one'),
    holds(10, 'a', 'data', 'one'),
  );
  expect(drawn(playbackIndex, 20).stores).toMatchObject([
    { replica: 0, values: ['one'] },
    { replica: 1, values: [''] },
  ]);
});

test('a key leaves the store when the last map that holds it loses it', () => {
  const valuesAfter = (...changes: EventOf<'variables'>['changes']) => {
    const playbackIndex = playbackIndexOf(
      put(0, 1, 'one'),
      holds(10, 'a', 'batch', 'one'),
      holds(11, 'a', 'data', 'one'),
      {
        at: 20,
        type: 'variables',
        member: 'a',
        changes,
      },
    );
    expect(drawn(playbackIndex, 15).stores?.[0]?.values).toEqual(['one']);
    return drawn(playbackIndex, 20).stores?.[0]?.values;
  };
  const emptyBatch = { name: 'batch', text: 'dict', size: 0, whole: true };
  const data = { name: 'data', text: 'dict', size: 0 };

  expect(valuesAfter(emptyBatch)).toEqual(['one']);
  expect(valuesAfter(emptyBatch, { ...data, whole: true })).toEqual(['']);
  expect(valuesAfter(emptyBatch, { ...data, items: [["'x'", null]] })).toEqual(['']);
  expect(valuesAfter(emptyBatch, { ...data, size: 900, whole: true })).toEqual(['one']);
});

test('a read is not stale if the puts overlap', () => {
  const get: PlaybackEvent[] = [
    { at: 60, type: 'request', id: 3, client: 'k', op: 'get', key: 'x' },
    { at: 70, type: 'answer', id: 3, outcome: 'ok', value: 'one' },
  ];
  expect(drawn(playbackIndexOf(put(0, 1, 'one'), put(10, 2, 'two'), get), 70).clients).toEqual([
    { client: 0, current: { op: 'get x', outcome: 'ok', result: 'one' } },
  ]);
});

test('a read of a value that was put twice is stale only if both puts were overwritten', () => {
  const missed = (...writes: PlaybackEvent[][]) => {
    const get: PlaybackEvent[] = [
      { at: 200, type: 'request', id: 9, client: 'k', op: 'get', key: 'x' },
      { at: 210, type: 'answer', id: 9, outcome: 'ok', value: 'one' },
    ];
    const playbackIndex = playbackIndexOf(put(0, 1, 'one'), put(30, 2, 'two'), ...writes, get);
    return drawn(playbackIndex, 210).clients?.[0]?.current.stale;
  };
  const again = put(60, 3, 'one');
  const unanswered = again.slice(0, 1);

  expect(missed(again)).toBeUndefined();
  expect(missed(unanswered, put(90, 4, 'three'))).toBeUndefined();
  expect(missed(again, put(90, 4, 'three'), put(190, 5, 'late'))).toEqual({ key: 'x', value: 'three' });
});

test.each([
  [{ Err: 'OK', Value: 'v1;', Version: 1 }, KIND.CLIENT_ANSWER, 1, 'x is v1, version 1'],
  [{ Err: '', Value: '' }, KIND.CLIENT_ANSWER, 1, 'x is not set'],
  [{ Err: 'ErrNoKey' }, KIND.CLIENT_ANSWER, 1, 'ErrNoKey'],
  [{ Err: 'ErrWrongLeader' }, KIND.CLIENT_ANSWER, 0, 'ErrWrongLeader'],
  [{ WrongLeader: true, Err: '' }, KIND.CLIENT_ANSWER, 0, 'GetReply'],
  [{ Err: 2 }, KIND.CLIENT_REQUEST, 0, 'GetReply'],
])('the reply %j of a Go service is drawn by its fields', (fields, kind, note, label) => {
  const request: PlaybackEvent = { at: 0, type: 'request', id: 1, client: 'k', op: 'get', key: 'x' };
  const { flights, names } = frame(playbackIndexOf(request, message(10, 'ak', 'GetReply', fields)), 15);
  expect([flights[FLIGHT.KIND], flights[FLIGHT.NOTE], names]).toEqual([kind, note, [label]]);
});

test.each([
  ['fail', 'ErrVersion'],
  ['unknown', 'ErrMaybe'],
] as const)('a Put with a version that ends as %s reads %s', (outcome, error) => {
  const playbackIndex = playbackIndexOf(
    { at: 0, type: 'request', id: 1, client: 'k', op: 'compare_and_set', key: 'x', value: 'v3;', version: 2 },
    { at: 10, type: 'answer', id: 1, outcome, error },
  );
  expect(frame(playbackIndex, 10).answers).toMatchObject([
    { op: 'put x=v3; if version 2', result: error, answered: 10 },
  ]);
  expect(drawn(playbackIndex, 10).clients).toMatchObject([
    { current: { op: 'put x=v3, if version 2', result: error } },
  ]);
  expect(playbackIndex.lines.at(-1)!.text).toBe(`Client k hears ${error} for put x=v3; if version 2`);
});

test('the entries of a snapshot are not drawn', () => {
  const playbackIndex = playbackIndexOf({ ...log(0, 'a', 1, 1, 2), snapshot: 2 });
  const { replicas } = frame(playbackIndex, 0);
  const { tiles } = sceneOf(frame(playbackIndex, 0), String).replicas[0]!.log!;
  expect([
    tiles.map((tile) => tile?.term ?? 0),
    replicas[REPLICA.FIRST],
    entryAt(playbackIndex, 0, 'S1', 2),
  ]).toEqual([[0, 0, 2], 3, null]);
});

test.each([
  ["Entry(term=1, op='noop', key='', value='', client='')", 'no-op'],
  ["{'term': 1, 'key': None, 'value': None}", 'no-op'],
  ["Entry(term=1, op='get', key='x', value='')", 'get x'],
  ['{term: 2, op: "put", key: "x", value: "1"}', 'x=1'],
  ['{op: "put", key: "x", value: "v90006"}', 'x=v90006'],
  ['{op: "put", key: "QK4T7WZ2", value: "v900061"}', 'QK4T…=v900…'],
  ["(2, 'x', '1')", "(2, 'x', '1')"],
])('the entry %s reads %s', (record, text) => {
  expect(entryText(record)).toBe(text);
});

test('timers are told from other variables', () => {
  const texts = {
    'self.timer': '(1.5, <function>)',
    wake: '(12.345678, beat)',
    due: '1704067200.25',
    term: '12',
    last: '(1, 2)',
  };
  const timers = Object.entries(texts).filter(([name, text]) => isTimer({ name, text }));
  expect(timers.map(([name]) => name)).toEqual(['self.timer', 'wake', 'due']);
});

describe('the tiles of a message', () => {
  function contentOf(fields: object, rpc?: object) {
    const [send, receive] = message(10, 'ab', 'AppendEntries', fields);
    const leads = state(0, 'a', { role: 'leader', term: 2, commitIndex: 0 });
    const playbackIndex = playbackIndexOf(log(0, 'a', 2), leads, { ...send, rpc } as PlaybackEvent, receive!);
    return flightsOf(frame(playbackIndex, 15))[0]!.content;
  }
  const START = { prevLogIndex: 0, prevLogTerm: 0 };
  const RPC = { kind: 'AppendEntries', isResponse: false, previous: [0, 0], entries: 1 };

  test.each([0, -1])(
    "show the message, not its sender's log, with prevLogIndex %i at the start",
    (prevLogIndex) => {
      expect(contentOf({ ...START, prevLogIndex, entries: [{ Term: 7, Command: 101 }] })).toMatchObject({
        first: 1,
        tiles: [{ term: 7, command: '101', state: 'pending' }],
      });
    },
  );

  test('show what the rpc states', () => {
    const carries = [{ term: 2, text: 'x=1' }];
    expect(contentOf({}, { ...RPC, carries })).toMatchObject({
      first: 1,
      tiles: [{ term: 2, command: 'x=1' }],
    });
  });

  test.each([null, 7, 'text', [2, 'x'], {}, { term: '2' }, { term: -1 }].map((entry) => [entry]))(
    'are unknown, but head for their slot, if an entry is %j',
    (entry) => {
      const unknown = { first: 1, count: 1, tiles: [] };
      expect(contentOf({ ...START, entries: [entry] })).toMatchObject(unknown);
      expect(contentOf({}, { ...RPC, carries: [entry] })).toMatchObject(unknown);
    },
  );

  test('head for no slot if the message names none', () => {
    expect(contentOf({ entries: [{ term: 2 }] })).toEqual({ kind: 'entries', tiles: [], count: 1 });
  });
});
