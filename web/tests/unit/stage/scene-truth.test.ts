/** After seeded random actions in every bundled scenario, also with rules off, the scene agrees with the run. */
import { beforeAll, expect, test } from 'vitest';
import type { Core, Instance } from '../../../src/engine/core/core';
import { fieldOf, replicaName } from '../../../src/engine/protocol/packed';
import { FLIGHT, KIND, REPLICA, type Frame } from '../../../src/engine/protocol/protocol';
import { Simulator } from '../../../src/engine/simulator';
import { factsOf } from '../../../src/stage/labels/facts';
import { comparisonOf } from '../../../src/stage/labels/tray-labels';
import { flightsOf, offsetsIn } from '../../../src/stage/messages/frame-flights';
import { sceneOf } from '../../../src/stage/replicas/frame-scene';
import { trafficOf } from '../../../src/stage/messages/picture';
import { discardedBy, replyOf } from '../../../src/stage/messages/discarded';
import { centerOf, nearestReplicaIn, touches } from '../../../src/stage/layout/label-layout';
import { flightShapes, placeFlight, showFlights } from '../../../src/stage/scene/flights';
import { layOutScene } from '../../../src/stage/layout/layout';
import { trayShapes } from '../../../src/stage/scene/replica';
import { WORDS } from '../../../src/stage/scene/scene';
import { tileBox } from '../../../src/stage/layout/trays';
import { scenarios } from '../../../src/state/run/scenario-list';
import { ORDERLY } from '../../clusters';
import { frameOf as sketched } from '../frames';
import { distance, labelProblems, labelsOf } from '../labeled-stage';
import { randomBelow, sampleSize } from '../random';
import { randomAction } from '../random-action';
import { realCore } from '../real-core';
import { frameOf } from '../replies';
import { flightsOn } from '../still-flights';

let instance: Instance;
beforeAll(async () => void (instance = (await realCore())()));

function opened(text: string) {
  let core!: Core;
  const open: Instance['open'] = (scenario, seed) => (core = instance.open(scenario, seed));
  const simulator = new Simulator(
    () => ({ ...instance, open }),
    () => 0,
  );
  simulator.answer({ type: 'open', text });
  simulator.answer({ type: 'watch', watch: { trays: { count: 4 } } });
  return { simulator, core, at: (to: number) => frameOf(simulator.answer({ type: 'advance', to })) };
}

function checkTrays(frame: Frame, core: Core): void {
  const { replicas, first } = sceneOf(frame, replicaName);
  for (const [row, { name, role, log }] of replicas.entries()) {
    const known = fieldOf(frame, row, role === 'down' ? REPLICA.COMMIT_AT_CRASH : REPLICA.COMMIT);
    const last = fieldOf(frame, row, REPLICA.LAST);
    expect(log!.last && [log!.last.index, log!.last.isPending]).toEqual(
      last > 0 ? [last, last > known] : null,
    );

    for (const [column, tile] of log!.tiles.entries()) {
      const entry = core.entry(name, first + column);
      expect(tile?.term).toBe(entry?.term);
      if (!entry) continue;

      // A membership change has a name of its own on a tile.
      if (!entry.text.includes('configuration')) expect(entry.short ?? entry.text).toContain(tile!.command);
      expect(tile!.state === 'committed').toBe(entry.index <= known);
    }
  }
}

const knownCommit = (frame: Frame, row: number): number =>
  fieldOf(frame, row, fieldOf(frame, row, REPLICA.UP) ? REPLICA.COMMIT : REPLICA.COMMIT_AT_CRASH);

function checkComparison(frame: Frame): void {
  const comparison = comparisonOf(frame, {});
  if (!comparison) return;

  for (const { title, stub } of [comparison.left, comparison.right]) {
    const holder = Number(/\d+/.exec(title)![0]) - 1;
    expect(stub.isPending, title).toBe(stub.term > 0 && stub.index > knownCommit(frame, holder));
  }
}

/** Compares with the fields that the inspector shows, which other code reads from the message. */
function checkFlights(frame: Frame, core: Core): void {
  const carried = offsetsIn(frame.flights).map((at) => core.message_tiles(frame.flights[at + FLIGHT.SLOT]!));
  expect(frame.entryTerms).toEqual(carried.map((tiles) => tiles?.entries[0]?.[0] ?? 0));

  for (const { at, from, content } of flightsOf(trafficOf(frame))) {
    const fields = new Map(core.message(frame.flights[at + FLIGHT.SLOT]!).fields);
    const number = (name: string) => Number(fields.get(name));

    if (content.kind === 'vote-request')
      expect(content.last).toEqual({
        index: number('lastLogIndex'),
        term: number('lastLogTerm'),
        isPending: number('lastLogIndex') > knownCommit(frame, from),
      });
    if (content.kind === 'reply' && content.word === 'stored')
      expect(number('matchIndex')).toBeGreaterThan(0);
    if (content.kind !== 'entries') continue;

    if (content.previous)
      expect(content.previous).toMatchObject({ index: number('prevLogIndex'), term: number('prevLogTerm') });
    expect(content.tiles).toHaveLength(Math.min(3, content.count!));

    for (const [nth, { term, command, state }] of content.tiles.entries()) {
      const listed = fields.get('entries')!;
      expect(content.first).toBe(number('prevLogIndex') + 1);
      expect(state === 'committed').toBe(content.first! + nth <= number('leaderCommit'));
      expect(listed).toContain(`term ${term}`);
      if (!listed.includes('configuration')) expect(listed).toContain(command);
    }
  }
}

test.each(scenarios.map((scenario, nth) => ({ ...scenario, seed: 104_729 * (nth + 1) })))(
  '$id with seed $seed',
  async ({ load, seed }) => {
    const { simulator, core, at } = opened(await load());
    const below = randomBelow(seed);
    let frame = at(200_000);

    for (let moment = 0; moment < sampleSize(30, 10); moment++) {
      if (below(3) === 0) simulator.answer({ type: 'act', action: randomAction(frame, below) });
      frame = at(frame.now + below(40_000));
      checkTrays(frame, core);
      checkFlights(frame, core);
      checkComparison(frame);
    }
  },
);

/** The entry leaves S1 at 220 ms, and arrives at 240 ms. */
const PUT = JSON.stringify({
  ...ORDERLY,
  actions: [
    ...ORDERLY.actions,
    { at_ms: 200, do: 'request', client: 'C1', to: 'S1', op: 'put', key: 'x', value: '1' },
  ],
});

test.each(['ring', 'table'] as const)('in a %s, a tile lands in its slot when the log changes', (view) => {
  const { at } = opened(PUT);
  const layout = layOutScene({ width: 1350, height: 508 }, { view, replicas: 5, clients: 1, columns: 4 });
  const frame = at(239_999);
  const [before, after] = [sceneOf(frame, replicaName), sceneOf(at(240_000), replicaName)];

  const flights = flightsOf(frame).filter(({ content }) => content.kind === 'entries');
  expect(flights).toHaveLength(4);
  for (const flight of flights) {
    const { box } = placeFlight(flight, before, layout);
    const slot = tileBox(layout.replicas[flight.to]!, layout.trays!, 1);
    expect(Math.hypot(box.x - slot.x, box.y - slot.y, box.width - slot.width)).toBeLessThan(0.5);
    expect(before.replicas[flight.to]!.log!.tiles[1]).toBeNull();
    expect(flight.content).toMatchObject({ tiles: [after.replicas[flight.to]!.log!.tiles[1]] });
  }
});

test('entries that a source does not describe are only counted, and head for no slot', () => {
  const frame = sketched({
    flights: [{ id: 1, from: 0, to: 1, kind: 'APPEND', note: 2, sent: 0, arrives: 9 }],
  });
  expect(flightsOf(frame)[0]!.content).toEqual({ kind: 'entries', tiles: [], count: 2 });
});

/** The put's four tiles, which leave at 220 ms and arrive at 240 ms. */
function putInFlight(now: number, view: 'ring' | 'table', scenario = PUT) {
  const frame = opened(scenario).at(now);
  const flights = flightsOf(trafficOf(frame)).filter(({ content }) => content.kind === 'entries');
  expect(flights).toHaveLength(4);

  const layout = layOutScene({ width: 1350, height: 508 }, { view, replicas: 5, clients: 1, columns: 4 });
  return { scene: { ...sceneOf(frame, replicaName), flights }, layout };
}

test.each([210, 235])('no slot waits for a tile whose link was cut at %i ms', (cutAt) => {
  const { actions, ...settings } = JSON.parse(PUT) as { actions: object[] };
  const cut = { at_ms: cutAt, do: 'cut', links: [['S1', 'S3']] };
  const { scene, layout } = putInFlight(
    Math.max(228, cutAt + 1) * 1000,
    'ring',
    JSON.stringify({ ...settings, actions: [...actions, cut] }),
  );

  const stopped = scene.flights.filter((flight) => !placeFlight(flight, scene, layout).target);
  expect(stopped.map(({ to }) => replicaName(to))).toEqual(['S3']);

  const shapes = flightShapes({ ...scene, flights: stopped }, layout);
  expect(
    shapes.filter(({ dash }) => dash),
    'arrows',
  ).toEqual([]);
  expect(JSON.stringify(shapes)).toContain('"text":"cut"');
});

test('tiles that have just been sent have an arrow each', () => {
  const { scene, layout } = putInFlight(220_001, 'ring');
  const arrows = flightShapes(scene, layout).filter((shape) => shape.kind === 'path' && shape.dash);
  expect(arrows.filter(({ opacity = 1 }) => opacity > 0.5)).toHaveLength(4);
});

test("in a table, tiles fly along their receivers' rows, clear of each other", () => {
  for (let now = 227_000; now < 240_000; now += 2000) {
    const { scene, layout } = putInFlight(now, 'table');
    const placed = scene.flights.map((flight) => placeFlight(flight, scene, layout));

    for (const { y, box, target } of placed) {
      expect(Math.abs(y - centerOf(target!).y), `at ${now}`).toBeLessThan(target!.height / 2);
      expect(placed.filter((other) => touches(box, other.box))).toHaveLength(1);
    }
  }
});

test('in a table, one tile leaves the leader, and no copy appears until it is clear', () => {
  const counts = [];
  for (let now = 220_001; now < 229_000; now += 500) {
    const { scene, layout } = putInFlight(now, 'table');
    const boxes = showFlights(scene, layout).flatMap(({ opacity, placed }) =>
      opacity > 0 ? placed.box : [],
    );

    for (const box of boxes)
      expect(
        boxes.filter((other) => distance(box, other) === 0),
        `at ${now}`,
      ).toEqual([box]);
    counts.push(boxes.length);
  }
  expect([counts[0], counts.at(-1)]).toEqual([1, 4]);
});

test('in a table, a title covers another message only while the reader points at its own', () => {
  const { scene } = putInFlight(230_000, 'table');
  const layout = layOutScene(
    { width: 1350, height: 340 },
    { view: 'table', replicas: 5, clients: 1, columns: 4 },
  );
  const drawn = (flights: typeof scene.flights) =>
    JSON.stringify(flightShapes({ ...scene, flights }, layout));

  expect(drawn(scene.flights)).not.toContain('AppendEntries');
  expect(drawn(scene.flights.filter(({ title }) => title))).toContain('AppendEntries');
  expect(drawn(scene.flights.map((flight) => ({ ...flight, isPointedAt: true })))).toContain('AppendEntries');
});

test.each(['S2', 'S3', 'S4', 'S5'])("a phone's ring shows the two entries that cost %s a vote", (replica) => {
  const { actions, ...settings } = JSON.parse(PUT) as { actions: object[] };
  const faults = [
    { at_ms: 210, do: 'isolate', replica },
    { at_ms: 265, do: 'crash', replica: 'S1' },
    { at_ms: 290, do: 'heal' },
    { at_ms: 291, do: 'time_out', replica },
  ];
  const frame = opened(JSON.stringify({ ...settings, actions: [...actions, ...faults] })).at(320_000);

  for (const width of [360, 390]) {
    const labels = labelsOf(frame, { width, height: 470 }, {}, comparisonOf(frame, {}));
    const drawn = JSON.stringify(labels.cards.filter(({ id }) => id === 'comparison'));
    for (const text of [`${replica} ends at`, '1', '2']) expect(drawn).toContain(`"text":"${text}"`);
    expect(labelProblems(labels)).toEqual([]);
  }
});

test('at 300 requests per second, a log that ends before the window shows its last entry', () => {
  const { at, core } = opened(JSON.stringify({ ...ORDERLY, workload: { rate: 300 } }));
  const layout = layOutScene(
    { width: 1350, height: 508 },
    { view: 'ring', replicas: 5, clients: 1, columns: 4 },
  );
  let behind = 0;

  for (let now = 400_000; now < 700_000; now += 17_000) {
    const { replicas, first } = sceneOf(at(now), replicaName);
    for (const [row, replica] of replicas.entries()) {
      const { last, lastTile } = replica.log!;
      if (last!.index >= first) continue;

      behind++;
      const entry = core.entry(replica.name, last!.index)!;
      expect(entry.short ?? entry.text).toContain(lastTile!.command);

      const drawn = JSON.stringify(trayShapes(replica, layout.replicas[row]!, layout.trays!, first, WORDS));
      for (const text of [entry.index, `term ${entry.term}`, lastTile!.command])
        expect(drawn).toContain(`"text":"${text}"`);
      expect(drawn).not.toContain(`"text":"${first}"`);
    }
  }
  expect(behind).toBeGreaterThan(0);
});

function afterPut(...more: object[]) {
  const { actions, ...settings } = JSON.parse(PUT) as { actions: object[] };
  return opened(JSON.stringify({ ...settings, actions: [...actions, ...more] }));
}

const ringOn = (width: number, height: number, replicas = 5) =>
  layOutScene({ width, height }, { view: 'ring', replicas, clients: 1, columns: 4 });

test('three puts at once fly whole only on a large stage, and two on any', () => {
  const put = { at_ms: 201, do: 'request', client: 'C1', to: 'S1', op: 'put', key: 'y', value: '2' };
  const tilesOn = (width: number, ...puts: object[]) =>
    flightsOn(ringOn(width, 540), afterPut(...puts).at(230_000)).filter(
      ({ content }) => content.kind === 'entries',
    );

  expect(tilesOn(1350, put, { ...put, at_ms: 202 })).toHaveLength(12);
  expect(tilesOn(780, put, { ...put, at_ms: 202 })).toHaveLength(1);
  expect(tilesOn(320, put)).toHaveLength(8);
});

test('a crowd has a message to follow while the replica opposite the leader is down', () => {
  const actions = [...ORDERLY.actions, { at_ms: 100, do: 'crash', replica: 'S3' }];
  const { at } = opened(JSON.stringify({ ...ORDERLY, actions, workload: { rate: 1000 } }));
  const frames = Array.from({ length: 15 }, (_, nth) => at(900_000 + nth * 7000));

  // A leader sends its entries in batches, so at times only replies are in flight.
  const hasEntries = (frame: (typeof frames)[number]) =>
    flightsOf(frame, [], null).some(({ at: offset }) => frame.flights[offset + FLIGHT.KIND] === KIND.APPEND);
  const withEntries = frames.filter(hasEntries);

  expect(withEntries.length).toBeGreaterThan(5);
  for (const frame of withEntries) expect(flightsOf(frame)).toHaveLength(1);
});

test('a rejection of a leader whose term is over says so', () => {
  const { at } = afterPut(
    { at_ms: 221, do: 'isolate', replica: 'S3' },
    { at_ms: 222, do: 'time_out', replica: 'S3' },
    { at_ms: 238, do: 'heal' },
  );
  expect(flightsOf(at(245_000)).map(({ content }) => content)).toContainEqual({
    kind: 'reply',
    isYes: false,
    word: 'term 1 is over',
  });
});

test('the full ballots of three candidates never cover each other', () => {
  const { at } = afterPut(...['S2', 'S3', 'S4'].map((replica) => ({ at_ms: 300, do: 'time_out', replica })));
  for (let now = 301_000; now < 320_000; now += 1000) {
    const frame = at(now);
    const shown = showFlights(
      { ...sceneOf(frame, replicaName), flights: flightsOf(frame) },
      ringOn(1350, 540),
    );
    const full = shown.filter(({ flight }) => flight.content.kind === 'vote-request' && !flight.isBrief);

    expect(full).not.toEqual([]);
    for (const one of full)
      expect(full.filter(({ placed }) => distance(placed.box, one.placed.box) === 0)).toHaveLength(1);
  }
});

/** S5 misses the put, and is denied its votes at 311 ms. */
const LATE_CANDIDATE = [
  { at_ms: 210, do: 'isolate', replica: 'S5' },
  { at_ms: 290, do: 'heal' },
  { at_ms: 291, do: 'time_out', replica: 'S5' },
];

test('a denial disappears when the voter moves on to a later term', () => {
  const { at } = afterPut(...LATE_CANDIDATE, { at_ms: 321, do: 'time_out', replica: 'S2' });
  const voters = (now: number) => factsOf(at(now), {}).denials.map(({ voter }) => voter);
  expect(voters(320_000)).toContain(1);
  expect(voters(322_000)).not.toContain(1);
});

test.each([
  ['ring', 1350, 540],
  ['ring', 1264, 490],
  ['ring', 1000, 520],
  ['table', 1350, 540],
] as const)('in a %s of %i × %i, a comparison stands beside whoever refused', (view, width, height) => {
  const frame = afterPut(...LATE_CANDIDATE).at(320_000);
  for (let replica = 0; replica < 5; replica++) {
    const labels = labelsOf(frame, { width, height }, { view }, { ...comparisonOf(frame, {})!, replica });
    const card = labels.cards.find(({ id }) => id === 'comparison');
    expect(card && nearestReplicaIn(labels.layout)(centerOf(card))).toBe(replica);
    expect(labelProblems(labels)).toEqual([]);
  }
});

test('in Figure 7, a single frame is enough to show the rejected stubs and the deleted entries', async () => {
  const { simulator, at } = opened(await scenarios.find(({ id }) => id === 'figure-7')!.load());
  simulator.answer({ type: 'watch', watch: { trays: { first: 1, count: 12 } } });
  const layout = layOutScene(
    { width: 1350, height: 540 },
    { view: 'table', replicas: 7, clients: 1, columns: 12 },
  );

  const discardedIn = (frame: Frame) => {
    const repairs = frame.mechanisms!.repairs!.filter((repair) => replyOf(frame, repair) !== undefined);
    return discardedBy(repairs, frame, sceneOf(frame, replicaName), layout);
  };

  const rejected = at(1_032_000);
  const stubs = discardedIn(rejected).rejected;
  expect(stubs.map(({ to }) => replicaName(to)).sort()).toEqual(['S2', 'S3', 'S6', 'S7']);
  for (const { content } of stubs)
    expect(content).toMatchObject({ tiles: [], previous: { index: 10, term: 6 } });
  expect(rejected.caption!.text).toContain(`${replicaName(comparisonOf(rejected, {})!.replica)} rejects`);

  // S6's entries 6 and 7, and S7's entries 4 to 11.
  expect(discardedIn(at(1_052_000)).removed).toHaveLength(10);
  expect(discardedIn(at(1_061_000)).removed).toEqual([]);
});

test.each([8, 9, 12])('on a phone with a panel, %i replicas show their last entries', (replicas) => {
  expect(ringOn(390, 230, replicas).trays?.hasStubs).toBe(true);
});

test('on a phone, three entries fly as a counted stack', () => {
  const { scene } = putInFlight(230_000, 'ring');
  const tile = { term: 1, command: 'x=1', state: 'pending' } as const;
  const flights = [
    { ...scene.flights[0]!, content: { kind: 'entries' as const, tiles: [tile, tile, tile] } },
  ];
  const drawn = (width: number) => JSON.stringify(flightShapes({ ...scene, flights }, ringOn(width, 540)));

  expect(drawn(390)).toContain('3 entries');
  expect(drawn(1350)).not.toContain('3 entries');
});
