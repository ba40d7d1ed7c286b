import { describe, expect, it } from 'vitest';
import { carries, flightOf } from '../../../src/engine/protocol/packed';
import { FLIGHT, KIND } from '../../../src/engine/protocol/protocol';
import { laneBetween, linkCurve, type Layout } from '../../../src/stage/layout/geometry';
import { heldAt } from '../../../src/stage/messages/held';
import { linkAt, messageAt, REACH, replicaAt } from '../../../src/stage/input/hit';
import { flightsOf, MAX_BURST } from '../../../src/stage/messages/frame-flights';
import { sceneOf } from '../../../src/stage/replicas/frame-scene';
import { placeFlight, showFlights } from '../../../src/stage/scene/flights';
import { inDueOrder, neighbour } from '../../../src/stage/input/message-lines';
import { nameOf, sentenceOf, signedMilliseconds } from '../../../src/stage/messages/message-names';
import { exportedMoment } from '../../../src/stage/export/moving-shapes';
import { shapeOf, signOf } from '../../../src/stage/messages/signs';
import { blend, stampOf } from '../../../src/stage/painter/pixel-batch';
import { timerLeft } from '../../../src/stage/painter/timers';
import { distance } from '../labeled-stage';
import { randomBelow, seeds } from '../random';
import { client, flightRecords, frameOf, type FlightLike } from '../frames';
import { alongLane } from '../../../src/stage/layout/lane-position';
import { stageOf } from '../stage-of';
import { flightsOn } from '../still-flights';

const layout: Layout = stageOf(1000, 600, 5, 1);
const flight = (id: number, from: number, to: number, more: Partial<FlightLike> = {}): FlightLike => ({
  id,
  from,
  to,
  kind: 'APPEND',
  note: 1,
  sent: 0,
  arrives: 10_000,
  ...more,
});

/** The position of a message after this fraction of its path. */
const on = (from: number, to: number, share: number) => alongLane(laneBetween(layout, from, to), share);

describe('hit testing', () => {
  const flights = flightRecords([
    flight(7, 0, 2),
    flight(8, 2, 0),
    flight(9, client(0), 1, { kind: 'CLIENT_REQUEST' }),
  ]);
  const idAt = (point: { x: number; y: number }, now: number, reach = REACH.mouse) => {
    const frame = { ...frameOf({ now }), flights };
    return messageAt(exportedMoment(frame, sceneOf(frame, String), layout), point, reach);
  };

  it('finds the message at its current position', () => {
    expect(idAt(on(0, 2, 0.2), 2_000)).toBe(7);
    expect(idAt(on(5, 1, 0.5), 5_000)).toBe(9);
    expect(idAt(on(0, 2, 0.2), 5_000)).toBe(null);
  });

  it('picks the nearer of two messages that pass each other', () => {
    expect(idAt(on(0, 2, 0.5), 5_000)).toBe(7);
    expect(idAt(on(2, 0, 0.5), 5_000)).toBe(8);
  });

  it('reaches further for a finger', () => {
    const { x, y } = on(5, 1, 0.5);
    expect(idAt({ x, y: y + 16 }, 5_000)).toBe(null);
    expect(idAt({ x, y: y + 16 }, 5_000, REACH.touch)).toBe(9);
  });

  it('finds a replica out to its timer', () => {
    const { x, y } = layout.replicas[3]!;
    expect(replicaAt(layout, { x: x + layout.timerRadius - 1, y })).toBe(3);
    expect(replicaAt(layout, { x: x + layout.timerRadius + 1, y })).toBe(-1);
  });

  it('finds the nearest link, lower number first', () => {
    const near = alongLane(linkCurve(layout, 4, 3), 0.5);
    expect(linkAt(layout, { x: near.x + 3, y: near.y })).toEqual([3, 4]);
    expect(linkAt(layout, { x: 5, y: 5 })).toBe(null);
  });

  it('finds a message by id until it is gone', () => {
    expect(flights[flightOf(flights, 8) + FLIGHT.FROM]).toBe(2);
    expect(flightOf(flights, 99)).toBe(-1);
  });

  it('knows which entries an AppendEntries carries', () => {
    const record = new Float64Array(FLIGHT.STRIDE);
    record.set([KIND.APPEND, 3], FLIGHT.KIND);
    record[FLIGHT.INDEX] = 5;
    expect([4, 5, 7, 8].filter((index) => carries(record, 0, index))).toEqual([5, 7]);
    record[FLIGHT.KIND] = KIND.APPEND_ANSWER;
    expect(carries(record, 0, 5)).toBe(false);
  });
});

describe('a held message', () => {
  const frame = frameOf({ now: 4_000, flights: [flight(7, 0, 2)] });

  it('computes the delay from where it is released', () => {
    const held = heldAt(layout, frame, 0, on(0, 2, 0.9));
    expect(held.place).toBeCloseTo(0.9, 2);
    expect(held.by).toBeCloseTo(-5_000, -2);
    expect(held.home).toBe(false);
  });

  it('is delivered if released at its receiver', () => {
    expect(heldAt(layout, frame, 0, layout.replicas[2]!).home).toBe(true);
  });

  it('shows the delay with a sign', () => {
    expect(signedMilliseconds(12_345)).toBe('+12.3 ms');
    expect(signedMilliseconds(-5_000)).toBe('−5.0 ms');
  });
});

describe('the names of messages', () => {
  it.each([
    ['REQUEST_VOTE', 0, 'RequestVote t3'],
    ['VOTE', 1, 'vote granted'],
    ['VOTE', 0, 'vote denied'],
    ['APPEND', 1, 'AppendEntries 7'],
    ['APPEND', 2, 'AppendEntries 7–8'],
    ['HEARTBEAT', 0, 'heartbeat t3'],
    ['APPEND_ANSWER', 1, 'accepted'],
    ['APPEND_ANSWER', 0, 'rejected'],
    ['CLIENT_ANSWER', 1, 'ok'],
  ] as const)('%s with note %d: %s', (kind, note, name) => {
    expect(nameOf(flightRecords([flight(1, 0, 1, { kind, note, term: 3, index: 7 })]), 0, []).short).toBe(
      name,
    );
  });

  it('show the client’s operation, if it is known', () => {
    const flights = flightRecords([flight(1, client(0), 1, { kind: 'CLIENT_REQUEST' })]);
    expect(nameOf(flights, 0, ['put x=3']).short).toBe('put x=3');
    expect(nameOf(flights, 0, []).short).toBe('request');
  });

  it('read as a sentence in the list', () => {
    const frame = frameOf({ now: 4_000, flights: [flight(1, 0, 2, { kind: 'REQUEST_VOTE', term: 3 })] });
    expect(sentenceOf(frame, 0)).toBe('RequestVote of term 3, S1 to S3, due in 6.0 ms');
  });
});

describe('the list of messages', () => {
  const frame = frameOf({
    flights: [
      flight(1, 0, 1, { arrives: 9_000 }),
      flight(2, 0, 2, { arrives: 3_000 }),
      flight(3, 0, 3, { arrives: 3_000 }),
    ],
  });
  const ids = inDueOrder(frame).map((at) => frame.flights[at + FLIGHT.ID]!);

  it('is sorted by due time, then by age', () => {
    expect(ids).toEqual([2, 3, 1]);
  });

  it('can be stepped through, and stops at its ends', () => {
    expect(neighbour(ids, null, 1)).toBe(2);
    expect(neighbour(ids, 3, 1)).toBe(1);
    expect(neighbour(ids, 1, 1)).toBe(1);
    expect(neighbour(ids, 2, -1)).toBe(2);
    expect(neighbour([], null, 1)).toBe(null);
  });
});

describe('the titles of messages', () => {
  const broadcast = [1, 2, 3, 4].map((to) => flight(to, 0, to));
  const titled = (flights: FlightLike[], now = 5_000) =>
    flightsOf(frameOf({ now, flights }))
      .filter(({ title }) => title)
      .map(({ id }) => id);

  it('appear once for a broadcast, so that they do not cover each other', () => {
    expect(titled(broadcast)).toHaveLength(1);
  });

  it('appear once when five candidates ask for votes', () => {
    const requests = Array.from({ length: 20 }, (_, id) =>
      flight(id, id % 5, (id + 1) % 5, { kind: 'REQUEST_VOTE' }),
    );
    expect(titled(requests)).toHaveLength(1);
  });

  /** Titled messages at random places. */
  function shownAtRandom(seed: number, stage: Layout, isPointedAt = false, count = 8) {
    const below = randomBelow(seed);
    const flights = Array.from({ length: count }, (_, nth) => ({
      from: nth % 5,
      to: (nth + 1 + below(4)) % 5,
      progress: (30 + below(70)) / 100,
      content: { kind: 'reply', isYes: true, word: '' } as const,
      title: 'AppendEntries',
      isPointedAt,
    }));
    return showFlights({ replicas: [], clients: [], first: 1, flights }, stage);
  }

  it.each(seeds(10))('cover neither each other nor a message nor a circle (seed %i)', (seed) => {
    const shown = shownAtRandom(seed, layout);
    const titles = shown.flatMap(({ title }) => title ?? []);
    const circles = layout.replicas.map(({ x, y }) => ({ x: x - 8, y: y - 8, width: 16, height: 16 }));
    const all = [...titles, ...circles, ...shown.map(({ placed }) => placed.box)];

    expect(titles).not.toEqual([]);
    for (const title of titles) expect(all.filter((box) => distance(title, box) === 0)).toEqual([title]);
  });

  it('keep their side when other messages go', () => {
    const titles = seeds(10).flatMap((seed) => {
      const among = shownAtRandom(seed, layout)[0]!.title;
      return among ? { seed, among, alone: shownAtRandom(seed, layout, false, 1)[0]!.title } : [];
    });

    expect(titles.length).toBeGreaterThan(3);
    for (const { seed, among, alone } of titles)
      expect(alone, `seed ${seed}`).toMatchObject({ x: among.x, y: among.y });
  });

  it.each(seeds(5))('are drawn inside a small, crowded stage while hovered (seed %i)', (seed) => {
    for (const { title } of shownAtRandom(seed, stageOf(320, 240, 5, 1), true, 30)) {
      const { x, y, width, height } = title!;
      expect(Math.min(x, y, 320 - x - width, 240 - y - height)).toBeGreaterThanOrEqual(0);
    }
  });

  it('stay with the same message', () => {
    expect(titled(broadcast.slice(1).reverse(), 9_000)).toEqual(titled(broadcast));
  });

  it('are always shown for a hovered message', () => {
    const crowd = frameOf({
      flights: Array.from({ length: MAX_BURST + 1 }, (_, id) => flight(id, 0, 1, { index: 7 })),
    });
    expect(flightsOf(crowd)).toEqual([]);
    expect(flightsOf(crowd, [9], [9])).toMatchObject([
      { id: 9, title: 'AppendEntries 7', isPointedAt: true },
    ]);
  });

  it('stay inside the stage', () => {
    const frame = frameOf({ flights: [flight(1, client(0), 1, { kind: 'CLIENT_REQUEST' })] });
    const [request] = flightsOf({ ...frame, names: ['put a-very-long-key=and-its-value'] });
    const { box } = placeFlight(request!, sceneOf(frame, String), stageOf(390, 300, 5, 1));
    expect(Math.min(box.x, box.y, 390 - box.x - box.width)).toBeGreaterThanOrEqual(0);
  });
});

it("twenty of a program's messages with entries are a crowd", () => {
  const flights = Array.from({ length: 20 }, (_, id) => flight(id, 0, 1));
  expect(
    flightsOn(layout, { ...frameOf({ flights }), names: flights.map(() => 'Raft.AppendEntries') }),
  ).toEqual([]);
});

it("clients' messages take room from entries, except for two", () => {
  const entries = Array.from({ length: 8 }, (_, id) => flight(id, 0, 1));
  const answers = Array.from({ length: 9 }, (_, nth) =>
    flight(8 + nth, 0, client(0), { kind: 'CLIENT_ANSWER' }),
  );

  expect(flightsOn(layout, frameOf({ flights: [...entries, ...answers.slice(0, 2)] }))).toHaveLength(10);
  expect(flightsOn(layout, frameOf({ flights: [...entries, ...answers] }))).toEqual([]);
});

it('a crowd follows no message whose link is cut', () => {
  const flights = Array.from({ length: 30 }, (_, id) => flight(id, 0, 1));
  const crowd = { ...frameOf({ flights }), followed: 3 };
  expect(flightsOn(layout, crowd)).toMatchObject([{ id: 3 }]);
  expect(flightsOn(layout, { ...crowd, cuts: Uint32Array.of(2, 0, 0, 0, 0) })).toEqual([]);
});

describe('signs', () => {
  it('do not replace a burst of 24 votes among heartbeats', () => {
    const burst = Array.from({ length: 24 }, (_, id) => flight(id, 0, 1, { kind: 'VOTE' }));
    const beats = Array.from({ length: 16 }, (_, nth) => flight(24 + nth, 0, 1, { kind: 'HEARTBEAT' }));
    expect(flightsOn(layout, frameOf({ flights: [...burst, ...beats] }))).toHaveLength(40);
  });

  it("have the color of the first entry's term, if that is known", () => {
    const fills = (entries: number, term: number) =>
      shapeOf(signOf(KIND.APPEND, entries, 0, term)).layers.map(({ fill }) => fill);
    expect(fills(1, 0)).toEqual(['surface']);
    expect(fills(1, 11)).toEqual(['term-3']);
    expect(fills(9, 8)).toEqual(['surface', 'surface', 'surface', 'term-8']);
  });

  it('show up to three entries, and from four on a stack', () => {
    const of = (entries: number) => signOf(KIND.APPEND, entries, 0);
    expect(new Set([of(1), of(2), of(3), of(4)]).size).toBe(4);
    expect(of(4)).toBe(of(400));
  });

  it('of an unknown kind do not look like a failure', () => {
    expect(signOf(99, 0, 0)).toBe(signOf(KIND.HEARTBEAT, 0, 0));
  });

  it('tell granted from refused', () => {
    for (const kind of [KIND.VOTE, KIND.APPEND_ANSWER, KIND.CLIENT_ANSWER])
      expect(signOf(kind, 1, 0)).not.toBe(signOf(kind, 0, 0));
  });

  it('of clients point in the direction of travel, both ways', () => {
    const of = (angle: number) => signOf(KIND.CLIENT_REQUEST, 0, angle);
    expect(of(0)).toBe(of(2 * Math.PI));
    expect(of(-Math.PI / 2)).toBe(of((3 * Math.PI) / 2));
    expect(of(0)).not.toBe(of(Math.PI));
  });
});

describe('a pixel batch', () => {
  it('keeps only the visible pixels of a sign', () => {
    const stamp = stampOf(Uint32Array.of(0, 0xff0000ff, 0x00ffffff, 0x80ffffff), 2, 10);
    expect([...stamp.offsets]).toEqual([1, 11]);
  });

  it('blends colours by their alpha', () => {
    const half = blend(0x80ffffff, 0xff000000);
    expect(half >>> 24).toBeGreaterThan(250);
    expect(half & 255).toBeGreaterThan(120);
    expect(half & 255).toBeLessThan(136);
  });
});

describe('an election timer', () => {
  it('shrinks from 1 to 0', () => {
    expect(timerLeft(100, 300, 100)).toBe(1);
    expect(timerLeft(100, 300, 200)).toBe(0.5);
    expect(timerLeft(100, 300, 900)).toBe(0);
  });

  it('is 0 when it is not running', () => {
    expect(timerLeft(-1, -1, 50)).toBe(0);
    expect(timerLeft(0, Infinity, 50)).toBe(0);
  });
});
