/** Which entries the logs show, and what they claim about them, in runs of the real core. */
import { beforeAll, expect, test } from 'vitest';
import type { Instance } from '../../src/engine/core';
import { REPLICA, type Frame } from '../../src/engine/protocol';
import { Session } from '../../src/engine/session';
import { fieldOf } from '../../src/stage/draw/facts';
import { isCommitted } from '../../src/stage/entries';
import { logsOfFrame } from '../../src/stage/draw/frame-logs';
import { drawLogs } from '../../src/stage/draw/log-rows';
import { realCore } from './real-core';
import { frameOf } from './replies';

let instance: Instance;
beforeAll(async () => void (instance = (await realCore())()));

/** S1 leads first. Returns a function that goes on to a time in ms. */
function opened(actions: object[], settings: object = {}): (ms: number) => Frame {
  const election = { at_ms: 1, do: 'time_out', replica: 'S1' };
  const scenario = {
    replicas: 5,
    clients: 1,
    seed: 1,
    network: { latency_ms: [10, 10] },
    actions: [election, ...actions],
    ...settings,
  };
  const session = new Session(
    () => instance,
    () => 0,
  );

  frameOf(session.answer({ type: 'open', text: JSON.stringify(scenario) }));
  session.answer({ type: 'watch', watch: { logs: { first: 1, count: 8, newest: true } } });
  return (ms) => frameOf(session.answer({ type: 'advance', to: ms * 1000 }));
}

const puts = (count: number, from: number, every: number): object[] =>
  Array.from({ length: count }, (_, nth) => ({
    at_ms: from + nth * every,
    do: 'request',
    client: 'C1',
    to: 'S1',
    op: 'put',
    key: 'x',
    value: String(nth),
  }));

test('the logs follow the new leader, although the old one has more entries', () => {
  const frame = opened([{ at_ms: 100, do: 'isolate', replica: 'S1' }, ...puts(30, 110, 5)])(1000);

  expect(fieldOf(frame, 0, REPLICA.LAST)).toBe(31);
  expect(frame.logs?.first).toBe(1);
});

test('a crashed replica shows what it knew to be committed, and learns nothing', () => {
  const at = opened([...puts(2, 100, 15), { at_ms: 140, do: 'crash', replica: 'S1' }]);

  for (const ms of [139, 141, 1000]) {
    const frame = at(ms);
    expect([isCommitted(frame, 0, 2), isCommitted(frame, 0, 3)], `${ms}`).toEqual([true, false]);
  }
  expect(isCommitted(at(1001), 1, 3)).toBe(true);
});

test.each([3, 50])('messages that overtake each other are no repair, with a put every %i ms', (every) => {
  const at = opened(puts(80, 700, every), {
    network: { latency_ms: [240, 260] },
    raft: { election_timeout_ms: [1000, 2000], heartbeat_ms: 100 },
  });

  for (let ms = 0; ms < 6000; ms += 20) expect(at(ms).mechanisms?.repairs ?? [], `${ms}`).toEqual([]);
  expect(at(8000).counters.ok).toBe(80);
});

test('a new leader repairs a follower that missed entries', () => {
  const at = opened([
    { at_ms: 100, do: 'crash', replica: 'S2' },
    ...puts(3, 110, 5),
    { at_ms: 180, do: 'crash', replica: 'S1' },
    { at_ms: 200, do: 'restart', replica: 'S2' },
    { at_ms: 210, do: 'time_out', replica: 'S3' },
  ]);

  expect(at(400).mechanisms?.repairs).toMatchObject([{ follower: 1, step: 'accepted' }]);
});

test('a log that ends before the visible entries says where it ends', () => {
  const frame = opened([{ at_ms: 90, do: 'crash', replica: 'S5' }, ...puts(20, 100, 5)])(400);
  const texts = drawLogs(logsOfFrame(frame)).shapes.flatMap((shape) =>
    shape.kind === 'text' ? shape.text : [],
  );

  expect(texts.filter((text) => text.startsWith('ends'))).toEqual(['ends at index 1']);
});
