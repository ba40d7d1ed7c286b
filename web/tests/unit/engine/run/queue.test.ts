import { describe, expect, test } from 'vitest';
import violating from '../../../../../crate/scenarios/rules/vote-once-per-term.json?raw';
import { HEADER, TICKET, VERB, type Instance } from '../../../../src/engine/core/core';
import { FLIGHT } from '../../../../src/engine/protocol/protocol';
import type { Action, Stamped } from '../../../../src/engine/protocol/protocol';
import { Queue } from '../../../../src/engine/run/queue';
import { type WatchedCore, watchedCore } from '../../real-core';
import { busy, ELECTION, FEW_PACKETS, LOSSY, quiet } from '../../small-scenarios';
import { randomBelow, seeds } from '../../random';
import { DROPPED_FLIGHT, OUTCOME } from '../../../../src/engine/protocol/outcomes';

const newInstance = await watchedCore();

interface Setup {
  instance: Instance;
  core: WatchedCore;
  queue: Queue;
}

function setUp(text: string, script: Stamped[] = []): Setup {
  const instance = newInstance();
  const core = instance.open(text, undefined) as WatchedCore;
  for (const { at, action } of script) core.enqueue(action, at);
  return { instance, core, queue: new Queue(core, instance.memory) };
}

function flight(queue: Queue, id: number): Float64Array {
  const flights = queue.flights();
  for (let at = 0; at < flights.length; at += FLIGHT.STRIDE) {
    if (flights[at + FLIGHT.ID] === id) return flights.subarray(at, at + FLIGHT.STRIDE);
  }
  throw new Error(`message ${id} is not in flight`);
}

function placeOf(record: Float64Array, now: number): number {
  const sent = record[FLIGHT.SENT]!;
  return (now - sent) / (record[FLIGHT.ARRIVES]! - sent);
}

const crash: Action = { do: 'crash', replica: 'S1' };

/** An election, with an action at 40. */
const taking = (action: Action): Setup => setUp(quiet([ELECTION, { at: 40, action }]));

const get = (at: number): Stamped => ({
  at,
  action: { do: 'request', client: 'C1', to: 'S1', op: 'get', key: 'x' },
});

describe('event order', () => {
  test('for ties: actions, then messages by id, then deadlines', () => {
    const heal: Stamped = { at: 1e6, action: { do: 'heal' } };
    const { core, queue } = setUp(quiet([get(1e6 - 100), get(1e6 - 100), heal, heal]));
    queue.runUntil(1e6);
    expect(core.calls.slice(2)).toEqual(
      ['act', 'act', 'deliver 1', 'deliver 2', 'wake', 'wake', 'wake'].map((call) => `1000000 ${call}`),
    );
  });

  test('the earliest comes first, whatever its kind', () => {
    const { core, queue } = setUp(
      quiet([get(999_950), { at: 1_000_020, action: { do: 'heal' } }], { replicas: 1 }),
    );
    expect(queue.nextTime()).toBe(999_950);
    queue.runUntil(1_000_050);
    expect(core.calls).toEqual(['999950 act', '1000000 wake', '1000020 act', '1000050 deliver 1']);
  });

  test('virtual time advances to the target even if nothing happens', () => {
    const { queue } = setUp(quiet([get(10)]));
    expect(queue.runUntil(9)).toBe(true);
    expect([queue.now, queue.processed]).toEqual([9, 0]);
    expect(queue.runUntil(10)).toBe(true);
    expect([queue.now, queue.processed]).toEqual([10, 1]);
    expect(queue.runUntil(5)).toBe(true);
    expect(queue.now).toBe(10);
  });

  test('small steps give the same run as one big step', () => {
    const whole = setUp(busy());
    whole.queue.runUntil(5000);
    const parts = setUp(busy());
    for (let to = 13; to < 5000; to += 13) while (!parts.queue.runUntil(to, 2));
    parts.queue.runUntil(5000);
    expect(whole.core.calls.length).toBeGreaterThan(500);
    expect(parts.core.calls).toEqual(whole.core.calls);
  });

  test('it stops at the event that breaks an invariant, and only at that', () => {
    const { core, queue } = setUp(violating);
    expect(queue.runUntil(5e6)).toBe(false);
    expect([queue.violated, queue.now]).toEqual([true, core.violation()?.at]);
    expect(queue.runUntil(5e6)).toBe(true);
    expect(queue.now).toBe(5e6);
  });

  test('nothing happens any more once the run is over, and time stands still', () => {
    const { core, queue } = setUp(quiet([ELECTION], FEW_PACKETS));
    expect(queue.runUntil(1000)).toBe(true);
    expect([queue.now, queue.over, queue.nextTime()]).toEqual([100, true, Infinity]);
    expect(queue.step()).toBe(false);
    expect(core.calls.at(-1)).toMatch(/^100 deliver/);
  });

  test('an event in the past is an error, not a jump back', () => {
    const { instance, core, queue } = setUp(quiet());
    queue.runUntil(40);
    new Float64Array(instance.memory.buffer, core.header_ptr())[HEADER.NEXT_DEADLINE] = 30;
    expect(() => queue.step()).toThrow('is earlier than the current time');
  });
});

describe('the verbs', () => {
  test('deliver: the message arrives at the time of the action', () => {
    const { core, queue } = taking({ do: 'deliver', message: 1 });
    queue.runUntil(40);
    expect(core.calls).toEqual(['0 act', '40 act', '40 deliver 1']);
  });

  test('delay: it arrives later, at its old speed from further back', () => {
    const { core, queue } = taking({ do: 'delay', message: 1, by_ms: 0.06 });
    queue.runUntil(40);
    const record = flight(queue, 1);
    expect(record[FLIGHT.DUE]).toBe(160);
    expect(record[FLIGHT.ARRIVES]).toBe(160);
    expect(record[FLIGHT.SENT]).toBe(60);
    queue.runUntil(1000);
    expect(core.calls).toContain('160 deliver 1');
  });

  test('negative delay: it arrives earlier, at its old speed from further on', () => {
    const { queue } = taking({ do: 'delay', message: 1, by_ms: -0.03 });
    queue.runUntil(40);
    expect(flight(queue, 1)[FLIGHT.DUE]).toBe(70);
    expect(placeOf(flight(queue, 1), 40)).toBeCloseTo(0.7, 12);
  });

  test('delay never reaches into the past', () => {
    const { core, queue } = taking({ do: 'delay', message: 1, by_ms: -5 });
    queue.runUntil(1000);
    expect(core.calls).toContain('40 deliver 1');
  });

  test.each([
    ['delay', { do: 'delay', message: 1, by_ms: 0.02 }, 120],
    ['deliver', { do: 'deliver', message: 1 }, 1],
  ] as const)('%s spares a message that was to be lost', (_, action, arrives) => {
    const { core, queue } = setUp(quiet([ELECTION, { at: 1, action }], { ...LOSSY, replicas: 2 }));
    queue.runUntil(arrives);
    expect(core.calls).toContain(`${arrives} deliver 1`);
    expect(core.replica('S2').term).toBe(1);
  });

  test('drop: it ends where it is', () => {
    const { core, queue } = taking({ do: 'drop', message: 1 });
    queue.runUntil(1000);
    expect(core.calls).not.toContain('100 deliver 1');
    const drop = queue.takeDropped();
    expect(drop.length).toBe(DROPPED_FLIGHT.STRIDE);
    expect(drop[DROPPED_FLIGHT.OUTCOME]).toBe(OUTCOME.DROPPED);
    expect(placeOf(drop, drop[DROPPED_FLIGHT.AT]!)).toBe(0.4);
    expect(queue.slotOf(1)).toBe(-1);
  });

  test('duplicate: a copy arrives when the original does, and is shown behind it', () => {
    const { core, queue } = taking({ do: 'duplicate', message: 1 });
    queue.runUntil(40);
    expect(flight(queue, 3)[FLIGHT.DUE]).toBe(100);
    expect(placeOf(flight(queue, 1), 40)).toBeCloseTo(0.4, 12);
    expect(placeOf(flight(queue, 3), 40)).toBeCloseTo(0.35, 12);
    queue.runUntil(100);
    expect(core.calls.slice(-3)).toEqual(['100 deliver 1', '100 deliver 2', '100 deliver 3']);
  });

  test('a message that is gone is reported as missing', () => {
    const { core, queue } = taking({ do: 'drop', message: 9 });
    queue.runUntil(40);
    expect(core.calls.at(-1)).toBe('missing 9');
  });
});

describe('dropped messages', () => {
  test('are reported once, with their own record even if the slot is reused', () => {
    const { queue } = setUp(busy(5));
    queue.runUntil(3000);
    const dropped = queue.takeDropped();
    expect(dropped.length).toBeGreaterThan(0);
    for (let at = 0; at < dropped.length; at += DROPPED_FLIGHT.STRIDE) {
      expect(dropped[at + FLIGHT.DUE]).toBe(dropped[at + DROPPED_FLIGHT.AT]);
      expect(dropped[at + DROPPED_FLIGHT.OUTCOME]).toBe(OUTCOME.LOST);
    }
    expect(queue.takeDropped().length).toBe(0);
  });

  test('are bounded: the newest are kept, oldest first', () => {
    const { queue } = setUp(busy(9, { replicas: 9 }));
    queue.runUntil(100_000);
    const dropped = queue.takeDropped();
    expect(dropped.length).toBe(512 * DROPPED_FLIGHT.STRIDE);
    const times = Array.from(
      { length: 512 },
      (_, i) => dropped[i * DROPPED_FLIGHT.STRIDE + DROPPED_FLIGHT.AT]!,
    );
    expect(times).toEqual([...times].sort((a, b) => a - b));
  });
});

describe('user actions', () => {
  test('run now, or a microsecond later if an event already ran at this time', () => {
    const { queue } = setUp(quiet([get(10)]));
    expect(queue.stamp()).toBe(0);
    queue.runUntil(7);
    expect(queue.stamp()).toBe(7);
    queue.runUntil(10);
    expect(queue.stamp()).toBe(11);
    queue.runUntil(11);
    expect(queue.stamp()).toBe(11);
  });

  test.each(seeds(20))('are replayed to the same trace (seed %i)', (seed) => {
    const below = randomBelow(seed);
    const live = setUp(busy(seed));
    live.queue.runUntil(1000);
    const done: { at: number; action: Action }[] = [];
    for (let i = 0; i < 40; i++) {
      // Stop anywhere, even between simultaneous events.
      live.queue.runUntil(live.queue.now + below(30), 1 + below(12));
      const action = randomAction(live.queue, below);
      const at = live.queue.stamp();
      live.core.enqueue(action, at);
      if (below(2) === 0) live.queue.runUntil(at);
      done.push({ at, action });
    }
    live.queue.runUntil(live.queue.now + 200);

    const replay = setUp(busy(seed), done);
    replay.queue.runUntil(live.queue.now);
    expect(replay.core.hash()).toBe(live.core.hash());
    expect(replay.queue.flights()).toEqual(live.queue.flights());
  });
});

describe('against a queue that is a sorted list', () => {
  test.each(seeds(30))('the order is the same, verbs and ties included (seed %i)', (seed) => {
    const below = randomBelow(seed);
    const script = Array.from({ length: 60 }, (_, i) => ({
      at: 500 + 20 * i,
      action: messageAction(1 + 2 * i + below(20), below),
    }));
    const { core, queue } = setUp(busy(seed), script);
    queue.runUntil(2000);
    expect(core.calls).toEqual(listed(setUp(busy(seed), script), 2000));
    expect(core.calls.length).toBeGreaterThan(100);
  });
});

function randomAction(queue: Queue, below: (limit: number) => number): Action {
  const flights = queue.flights();
  if (flights.length === 0 || below(3) === 0) return crash;
  const which = below(flights.length / FLIGHT.STRIDE);
  return messageAction(flights[which * FLIGHT.STRIDE + FLIGHT.ID]!, below);
}

function messageAction(message: number, below: (limit: number) => number): Action {
  const kind = (['deliver', 'drop', 'duplicate', 'delay'] as const)[below(4)]!;
  return kind === 'delay' ? { do: kind, message, by_ms: (below(60) - 30) / 1000 } : { do: kind, message };
}

/** A naive reference implementation of the event order. Returns the calls of the core. */
function listed({ instance, core }: Setup, until: number): readonly string[] {
  let list: { slot: number; due: number; arrives: number; id: number }[] = [];
  const header = (field: number): number =>
    new Float64Array(instance.memory.buffer, core.header_ptr())[field]!;
  const collect = (): void => {
    core.write_flights();
    const outbox = new Float64Array(instance.memory.buffer, header(HEADER.OUTBOX));
    const flights = new Float64Array(instance.memory.buffer, header(HEADER.FLIGHTS));
    for (let sent = 0; sent < header(HEADER.SENDS); sent++) {
      const slot = outbox[sent * TICKET.STRIDE + TICKET.SLOT]!;
      const record = flights.subarray(slot * FLIGHT.STRIDE);
      const [id, due, arrives] = [record[FLIGHT.ID]!, record[FLIGHT.DUE]!, record[FLIGHT.ARRIVES]!];
      list.push({ id, slot, due, arrives });
    }
  };
  collect();
  for (;;) {
    list.sort((a, b) => a.due - b.due || a.id - b.id);
    const first = list[0];
    const now = Math.min(header(HEADER.NEXT_ACTION), first?.due ?? Infinity, header(HEADER.NEXT_DEADLINE));
    if (now > until) return core.calls;
    if (header(HEADER.NEXT_ACTION) === now) {
      core.act(now);
      const verb = header(HEADER.VERB);
      const message = list.find(({ id }) => id === header(HEADER.MESSAGE));
      const by = header(HEADER.BY);
      collect();
      if (verb === VERB.NONE) continue;
      if (message === undefined) core.missing(header(HEADER.MESSAGE));
      else if (verb === VERB.DELIVER) message.due = message.arrives = now;
      else if (verb === VERB.DELAY) message.due = message.arrives = Math.max(now, message.arrives + by);
      else if (verb === VERB.DUPLICATE) core.duplicate(message.slot);
      else {
        core.drop(message.slot);
        list = list.filter((other) => other !== message);
      }
      if (message === undefined || verb === VERB.DUPLICATE) collect();
    } else if (first?.due === now) {
      list.shift();
      core.deliver(first.slot, now);
      collect();
    } else {
      core.wake(now);
      collect();
    }
  }
}
