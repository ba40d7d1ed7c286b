/** The layout of labels and regions. `e2e/labels.test.ts` checks the same with real fonts and panels. */
import { beforeAll, describe, expect, test } from 'vitest';
import type { Instance } from '../../../src/engine/core/core';
import { clientName, replicaName } from '../../../src/engine/protocol/packed';
import type { Frame } from '../../../src/engine/protocol/protocol';
import { Simulator } from '../../../src/engine/simulator';
import { linkCurve, type Box } from '../../../src/stage/layout/geometry';
import { layOutLabels } from '../../../src/stage/layout/label-layout';
import { alongLane } from '../../../src/stage/layout/lane-position';
import { networkOf, networkSentences, singleCuts } from '../../../src/stage/network/network';
import { frameOf as sketched } from '../frames';
import { distance, labelProblems, labelsOf } from '../labeled-stage';
import { randomBelow, sampleSize, seeds } from '../random';
import { randomAction } from '../random-action';
import { realCore } from '../real-core';
import { frameOf } from '../replies';
import { stageOf } from '../stage-of';

/** What the panels leave of a laptop's and a phone's screen, and the least width of five replicas there. */
const STAGES = [
  { width: 661, height: 508, hasToolbar: false, circle: 56 },
  { width: 438, height: 560, circle: 56 },
  { width: 550, height: 250, circle: 56 },
  { width: 1006, height: 210, circle: 56 },
  { width: 710, height: 210, circle: 56 },
  { width: 390, height: 260, circle: 40 },
  { width: 390, height: 170, hasToolbar: true, circle: 40 },
];

let instance: Instance;
beforeAll(async () => void (instance = (await realCore())()));

const cluster = (replicas: number, clients: number): Frame =>
  sketched({ replicas: Array.from({ length: replicas }, () => ({})), clients });

function withRandomRegions(frame: Frame, below: (limit: number) => number): Frame {
  const regions = Array.from({ length: 1 + below(8) }, (_, nth) => ({
    name: `Zone ${nth}`.padEnd(below(25), 'x'),
    members: [] as string[],
    isolated: false,
  }));
  const replicas = Array.from(frame.cuts, (_, row) => replicaName(row));
  const clients = Array.from({ length: frame.clients }, (_, nth) => clientName(nth));
  for (const member of [...replicas, ...clients]) regions[below(regions.length)]!.members.push(member);

  const links = regions.map(({ name }) => ({
    between: [regions[0]!.name, name] as [string, string],
    loss: 0.1,
  }));
  return { ...frame, layout: { regions, links, timeouts: [] } };
}

test.each(seeds(sampleSize(10, 3)))('the labels of the random run with seed %i are clear', (seed) => {
  const below = randomBelow(seed);
  const scenario = { replicas: 3 + (seed % 5), clients: 1 + (seed % 4), seed };
  const simulator = new Simulator(
    () => instance,
    () => 0,
  );
  let frame = frameOf(simulator.answer({ type: 'open', text: JSON.stringify(scenario), to: 400_000 }));
  const onLaptop = { wanted: 0, shown: 0 };

  for (let moment = 0; moment < 12; moment++) {
    const client = clientName(below(frame.clients));
    simulator.answer({
      type: 'act',
      action: { do: 'request', client, to: 'leader', op: 'put', key: 'x', value: String(below(99_999)) },
    });
    simulator.answer({ type: 'act', action: randomAction(frame, below) });
    frame = frameOf(simulator.answer({ type: 'advance', to: frame.now + below(120_000) }));

    const shown = moment % 6 === 5 ? withRandomRegions(frame, below) : frame;
    for (const size of [STAGES[0]!, STAGES[1 + ((seed + moment) % 6)]!]) {
      const stage = labelsOf(shown, size);
      expect(labelProblems(stage), `${size.width}×${size.height} at ${frame.now} µs`).toEqual([]);
      if (size !== STAGES[0] || shown !== frame) continue;

      onLaptop.wanted += stage.wanted.length;
      onLaptop.shown += stage.cards.filter(({ owners }) => owners).length;
    }
  }

  // Leaving out every label would satisfy the rules too.
  expect(onLaptop.shown / onLaptop.wanted).toBeGreaterThan(0.95);
});

test.each(STAGES)('five replicas are $circle px wide on a stage of $width by $height', (size) => {
  for (const clients of [0, 1, 2, 3, 4]) {
    expect(2 * labelsOf(cluster(5, clients), size).layout.radius).toBeGreaterThanOrEqual(size.circle);
  }
});

test('a small cluster has all of its roles, even beside a lesson on a phone', () => {
  for (const height of [200, 300, 345, 365, 385, 420]) {
    for (const replicas of [1, 3, 5]) {
      const { roles } = labelsOf(cluster(replicas, 1), { width: 390, height });
      expect(roles, `${replicas} at ${height}`).not.toContain(undefined);
    }
  }
});

test.each([400, 440, 480])(
  'on a phone, the client whose timeout a link tells has a bubble, at a height of %i',
  (height) => {
    const simulator = new Simulator(
      () => instance,
      () => 0,
    );
    let frame = frameOf(
      simulator.answer({ type: 'open', text: '{ "replicas": 5, "clients": 3 }', to: 400_000 }),
    );
    for (const client of ['C1', 'C2', 'C3']) {
      const action = { do: 'request', client, to: 'leader', op: 'put', key: 'lock', value: client } as const;
      frame = frameOf(simulator.answer({ type: 'act', action }));
    }

    for (const request of [0, 1, 2]) {
      const stage = labelsOf(frame, { width: 390, height }, {}, undefined, { timedOut: [request] });
      expect(
        stage.cards.flatMap(({ owners = [] }) => owners),
        `C${request + 1}`,
      ).toContain(5 + request);
      expect(labelProblems(stage)).toEqual([]);
    }
  },
);

function rolesOnLinks({ layout, roles }: ReturnType<typeof labelsOf>): unknown[] {
  const links = layout.order.flatMap((a) => layout.order.slice(0, a).map((b) => linkCurve(layout, a, b)));
  const points = links.flatMap((link) => Array.from({ length: 21 }, (_, nth) => alongLane(link, nth / 20)));
  const isOnLink = (role: Box) =>
    points.some(({ x, y }) => distance(role, { x, y, width: 0, height: 0 }) === 0);

  return roles.filter((role) => role && isOnLink(role));
}

test.each(STAGES)("no follower's role lies on a link at $width by $height", (size) => {
  for (const count of [3, 5, 7, 8, 9, 11]) {
    expect(rolesOnLinks(labelsOf(cluster(count, 1), size)), `${count}`).toEqual([]);
  }
});

test.each([
  { width: 1350, height: 540 },
  { width: 1350, height: 250 },
  { width: 390, height: 470 },
])('the round trips between three regions lie on no lane at $width by $height', (size) => {
  const homes = { West: ['S1', 'S2', 'C1'], Central: ['S3', 'S4'], East: ['S5'] };
  const regions = Object.entries(homes).map(([name, members]) => ({ name, members, isolated: false }));
  const links = regions.map(({ name }, nth) => ({
    between: [name, regions[(nth + 1) % regions.length]!.name] as [string, string],
    latency_ms: [15, 16] as [number, number],
  }));

  const stage = labelsOf(
    { ...cluster(5, 1), layout: { regions, links, timeouts: [] } },
    { ...size, hasToolbar: false },
  );
  const labels = stage.cards.filter(({ id }) => id.startsWith('link'));
  expect(labels).toHaveLength(3);
  expect(rolesOnLinks({ ...stage, roles: labels.map((label) => ({ ...label, isLong: false })) })).toEqual([]);
});

function withRole(role: 'LEADER' | 'CANDIDATE', row: number, count: number): Frame {
  const replicas = Array.from({ length: count }, (_, other) => (other === row ? { role } : {}));
  return sketched({ replicas, clients: 1 });
}

test.each([
  { width: 390, height: 138, counts: [3, 5, 7] },
  { width: 401, height: 238, counts: [3, 5, 7] },
  { width: 632, height: 150, counts: [3, 5] },
  { width: 696, height: 203, counts: [3, 5, 7] },
  { width: 390, height: 198, counts: [7, 8, 9, 11] },
  { width: 390, height: 260, counts: [7, 8, 9, 11] },
])('the leader has its label, off the links, at $width by $height', ({ counts, ...size }) => {
  for (const count of counts) {
    for (let row = 0; row < count; row++) {
      const stage = labelsOf(withRole('LEADER', row, count), size);
      const which = `${replicaName(row)} of ${count}`;

      expect.soft(stage.roles[row], which).toBeDefined();
      expect.soft([...labelProblems(stage), ...rolesOnLinks(stage)], which).toEqual([]);
    }
  }
});

test.each([STAGES[0]!, STAGES[5]!])('every replica has room for "Candidate" at $width by $height', (size) => {
  for (const count of [2, 4, 7]) {
    for (let row = 0; row < count; row++) {
      const stage = labelsOf(withRole('CANDIDATE', row, count), size);
      const which = `${replicaName(row)} of ${count}`;

      expect.soft(stage.roles[row], which).toBeDefined();
      expect.soft(labelProblems(stage), which).toEqual([]);
    }
  }
});

test('a label moves aside for a more important one, and the least important one is dropped', () => {
  const [left, right] = [10, 200].map((x) => ({ x, y: 100, width: 80, height: 20 })) as [Box, Box];
  const labels = [
    { importance: 2, places: () => [left, right] },
    { importance: 1, places: () => [left, right] },
    { importance: 3, places: () => [left] },
  ];
  expect(layOutLabels(labels, stageOf(400, 400, 0, 0))).toEqual([right, undefined, left]);
});

describe('regions', () => {
  const layout: NonNullable<Frame['layout']> = {
    regions: [
      { name: 'West', members: ['S1', 'S2', 'C1'], isolated: false },
      { name: 'Central', members: ['S3', 'S4'], isolated: false },
      { name: 'East', members: ['S5'], isolated: false },
    ],
    links: [
      { between: ['Central', 'West'], latency_ms: [15, 15] },
      { between: ['West', 'East'], latency_ms: [40, 42], loss: 0.01 },
      { between: ['Central', 'East'], latency_ms: [30, 30] },
    ],
    timeouts: [],
  };

  test.each(seeds(12))('hold their members and stay apart, with seed %i', (seed) => {
    const below = randomBelow(seed);
    const frame = withRandomRegions(cluster(1 + below(21), below(5)), below);

    for (const size of [STAGES[0]!, STAGES[5]!]) {
      const { regions, replicas, clients } = labelsOf(frame, size).layout;
      const spots = [...replicas, ...clients];

      for (const [nth, region] of regions.entries()) {
        const { x, y, width, height, slots } = region;
        expect(Math.min(x, y, size.width - x - width, size.height - y - height)).toBeGreaterThan(0);
        for (const other of regions.slice(0, nth)) expect(distance(region, other)).toBeGreaterThan(0);
        for (const slot of slots) expect(distance(region, { ...spots[slot]!, width: 0, height: 0 })).toBe(0);
      }
    }
  });

  test.each(STAGES.filter(({ height }) => height >= 250))(
    'show all names and times at $width by $height',
    (size) => {
      const stage = labelsOf({ ...cluster(5, 1), layout }, size);
      expect(stage.cards.map(({ id }) => id).join(' ')).toBe(
        'region-0 region-1 region-2 link-0 link-1 link-2',
      );
      expect(2 * stage.layout.radius).toBeGreaterThanOrEqual(size.circle);
    },
  );

  test('have a cut link only if nothing passes between them', () => {
    const cuts = [0, 1, 2].flatMap((row): [number, number][] => [
      [row, 4],
      [4, row],
    ]);
    const network = networkOf({ ...sketched({ cuts }), layout });

    expect(networkSentences(network).slice(3)).toEqual([
      'Between West and Central: 30 ms round trip.',
      'Between West and East: cut, 80–84 ms round trip, 1% loss.',
      'Between Central and East: 60 ms round trip.',
    ]);
    expect(singleCuts(network)).toEqual([{ from: 2, to: 4, isBothWays: true }]);
  });
});

test('a card that names an entry points at no other slot', () => {
  const simulator = new Simulator(
    () => instance,
    () => 0,
  );
  const actions = [
    { at_ms: 1, do: 'time_out', replica: 'S1' },
    { at_ms: 200, do: 'isolate', replica: 'S1' },
    { at_ms: 200, do: 'request', client: 'C1', to: 'S1', op: 'put', key: 'x', value: '1' },
    { at_ms: 200, do: 'request', client: 'C2', to: 'S1', op: 'put', key: 'y', value: '2' },
  ];
  const text = JSON.stringify({ clients: 2, seed: 1, actions });
  const frame = frameOf(simulator.answer({ type: 'open', text, to: 260_000 }));

  const { cards } = labelsOf(frame, { width: 1350, height: 540 });
  const counts = cards.filter(({ shapes }) => /entry 2|#2/i.test(JSON.stringify(shapes)));
  expect(counts).toMatchObject([{ hasPointer: false }]);
});
