/** Rings and tables on stages of seeded random sizes. */
import { expect, test } from 'vitest';
import type { Shape } from '../../../src/stage/draw/shapes';
import type { Box, Layout } from '../../../src/stage/layout/geometry';
import { layOutRegions } from '../../../src/stage/layout/region-geometry';
import { flightShapes } from '../../../src/stage/scene/flights';
import { layOutScene, type LayoutInput } from '../../../src/stage/layout/layout';
import { restingShapes } from '../../../src/stage/scene/resting';
import type { MessageContent, Scene, Tile } from '../../../src/stage/scene/scene';
import { trayBox } from '../../../src/stage/layout/trays';
import { distance } from '../labeled-stage';
import { randomBelow, seeds } from '../random';

const TILES: Tile[] = [
  { state: 'snapshot' },
  { term: 1, command: 'no-op', state: 'committed' },
  { term: 12, command: 'a-long-key=a-long-value', state: 'pending' },
  { term: 12, command: 'x=1', state: 'unsynced' },
];
const STUB = { index: 1234, term: 12 };
const CONTENTS: MessageContent[] = [
  { kind: 'entries', tiles: TILES.slice(1), count: 9, previous: STUB },
  { kind: 'vote-request', last: STUB },
  { kind: 'reply', isYes: false, word: 'rejected' },
];

function smallestText(layout: Layout): number {
  const scene: Scene = {
    replicas: layout.replicas.map((_, row) => ({
      name: `S${row + 1}`,
      role: row === 0 ? 'leader' : 'follower',
      term: 12,
      log: { tiles: TILES, last: STUB },
    })),
    clients: [],
    first: 1,
    flights: CONTENTS.map((content) => ({ from: 0, to: 1, progress: 0.5, content, title: 'Title' })),
  };
  const sizesIn = (shape: Shape): number[] => {
    if (shape.kind === 'group') return shape.shapes.flatMap(sizesIn).map((size) => size * (shape.scale ?? 1));
    return shape.kind === 'text' ? [shape.size] : [];
  };
  return Math.min(...[...restingShapes(scene, layout), ...flightShapes(scene, layout)].flatMap(sizesIn));
}

function problemsOf({ width, height, replicas, clients, trays }: Layout, leader: number): string[] {
  if (!trays) return [];

  const around = (x: number, y: number, across: number, down = across): Box => ({
    x: x - across,
    y: y - down,
    width: 2 * across,
    height: 2 * down,
  });
  const bodies = [
    ...replicas.map((spot, row) => [
      around(spot.x, spot.y, row === leader ? trays.leaderRadius : trays.radius),
      trayBox(spot, trays, row === leader),
    ]),
    ...clients.map(({ x, y, halfWidth, halfHeight }) => [around(x, y, halfWidth, halfHeight)]),
  ];

  return bodies.flatMap((boxes, slot) =>
    boxes.flatMap((box) => {
      if (Math.min(box.x, box.y, width - box.x - box.width, height - box.y - box.height) < 0)
        return `${slot} leaves the stage`;
      return bodies
        .slice(0, slot)
        .flat()
        .some((other) => distance(box, other) === 0)
        ? `${slot} covers another`
        : [];
    }),
  );
}

test.each(seeds(10))(
  'nothing covers anything or leaves the stage, and no text is under 11 px (seed %i)',
  (seed) => {
    const below = randomBelow(seed);
    for (let round = 0; round < 30; round++) {
      const stage = { width: 320 + below(1200), height: 160 + below(600), hasToolbar: below(4) === 0 };
      const input: LayoutInput = {
        view: below(3) ? 'ring' : 'table',
        replicas: 2 + below(below(2) ? 6 : 20),
        clients: below(5),
        columns: 16,
        hasLongCommands: below(3) === 0,
      };
      const layout = layOutScene(stage, input);

      const which = JSON.stringify([stage, input]);
      expect(problemsOf(layout, below(input.replicas)), which).toEqual([]);
      expect(smallestText(layout), which).toBeGreaterThanOrEqual(11);
    }
  },
);

test.each([
  { where: 'a laptop', width: 1350, height: 508, replicas: 5, columns: 4, font: 14 },
  { where: 'a laptop with two panels', width: 1006, height: 210, replicas: 5, columns: 4, font: 11 },
  { where: 'a laptop at 200% zoom', width: 683, height: 190, replicas: 5, columns: 3, font: 11 },
  { where: 'a phone held sideways', width: 844, height: 190, replicas: 5, columns: 4, font: 11 },
  { where: 'a phone', width: 390, height: 470, replicas: 5, columns: 2, font: 11 },
  { where: 'a laptop', width: 1350, height: 508, replicas: 21, columns: 1, font: 11 },
  { where: 'a phone', width: 390, height: 470, replicas: 21, columns: 1, font: 11 },
  { where: 'a phone with the chart', width: 390, height: 340, replicas: 21, columns: 1, font: 11 },
  { where: 'a laptop with the chart', width: 1350, height: 380, replicas: 21, columns: 1, font: 11 },
])(
  'on $where, $replicas replicas show $columns entries each',
  ({ width, height, replicas, columns, font }) => {
    const layout = layOutScene({ width, height }, { view: 'ring', replicas, clients: 1, columns: 16 });
    expect(layout.trays?.columns).toBe(columns);
    expect(smallestText(layout)).toBeGreaterThanOrEqual(font);
  },
);

test('on a phone, replicas in three regions show their last entries', () => {
  const regions = [
    { name: 'West', members: ['S1', 'S2', 'C1'] },
    { name: 'Central', members: ['S3', 'S4'] },
    { name: 'East', members: ['S5'] },
  ];
  const layout = layOutRegions({ width: 390, height: 470 }, 5, regions, {});
  expect(layout.trays?.hasStubs).toBe(true);
  expect(problemsOf(layout, 0)).toEqual([]);
});
