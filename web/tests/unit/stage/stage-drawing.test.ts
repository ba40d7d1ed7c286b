/** The colors of entries, and the sides of a partition. */
import { expect, test } from 'vitest';
import { tileShapes } from '../../../src/stage/scene/tile';
import { trayBox } from '../../../src/stage/layout/trays';
import { layOutStage } from '../../../src/stage/layout/stage-layout';
import { pointsAlong, ringOrder, sidesOf, visibleWalls, wallsOf } from '../../../src/stage/layout/partition';
import { linksCrossed } from '../../../src/stage/layout/stroke';
import { randomBelow, seeds } from '../random';
import { stageOf } from '../stage-of';

/** Cuts every link between replicas with different letters. */
const cutsOf = (groups: string): number[] =>
  Array.from(groups, (own) =>
    Array.from(groups).reduce((bits, other, row) => bits | (Number(other !== own) << row), 0),
  );

test('a link that works in one direction joins two sides', () => {
  expect(sidesOf(cutsOf('aba'))).toEqual([[0, 2], [1]]);
  expect(sidesOf([0b010, 0b001, 0b010])).toEqual([[0, 1, 2]]);
});

test('replicas change places only if their side does not sit together', () => {
  expect(ringOrder(cutsOf('abbaa'))).toEqual([0, 1, 2, 3, 4]);
  expect(ringOrder(cutsOf('ababb'))).toEqual([0, 2, 1, 3, 4]);
});

test.each(seeds(20))('a wall crosses every link between two sides (seed %i)', (seed) => {
  const below = randomBelow(seed);
  const groups = `ab${Array.from({ length: below(4) }, () => 'abc'[below(3)]).join('')}`;
  const cuts = cutsOf(groups);
  const layout = stageOf(660, 580, groups.length, 1, ringOrder(cuts));
  const crossed = wallsOf(layout, sidesOf(cuts)).flatMap((wall) => linksCrossed(layout, wall));
  for (const [from, to] of crossed) cuts[from]! &= ~(1 << to);
  expect(cuts.filter(Boolean)).toEqual([]);
});

test.each([
  [1350, 240],
  [1350, 520],
  [900, 330],
  [390, 230],
  [390, 520],
])('on a stage of %i by %i, no wall crosses a tray', (width, height) => {
  for (const groups of ['aba', 'baaaa', 'abaaa', 'aabaa', 'abbaa', 'ababc', 'abbaaaa', 'abbbaaaaa']) {
    const cuts = cutsOf(groups);
    const input = { replicas: groups.length, clients: 1, order: ringOrder(cuts) };
    const layout = layOutStage({ width, height, hasToolbar: false }, input, {});
    const trays = layout.replicas.flatMap((spot) => (layout.trays ? trayBox(spot, layout.trays, true) : []));

    const points = visibleWalls(layout, sidesOf(cuts)).flatMap((wall) => pointsAlong(wall, 1));
    const covering = points.filter(({ x, y }) =>
      trays.some((tray) => x > tray.x && x < tray.x + tray.width && y > tray.y && y < tray.y + tray.height),
    );
    expect(points.length, groups).toBeGreaterThan(80);
    expect(covering, groups).toEqual([]);
  }
});

test.each(['committed', 'pending', 'unsynced', 'removed'] as const)(
  "a %s entry has its term's color",
  (state) => {
    const shapes = tileShapes({ term: 3, state }, { x: 0, y: 0, width: 40, height: 36 });
    expect(shapes.map(({ fill }) => fill)).toContain('term-3');
  },
);

test('a long command takes two lines of its tile', () => {
  const shapes = tileShapes(
    { term: 3, command: 'color=purple', state: 'pending' },
    { x: 0, y: 0, width: 66, height: 54 },
  );
  expect(shapes.flatMap((shape) => (shape.kind === 'text' ? shape.text : []))).toEqual([
    'term 3',
    'color=',
    'purple',
  ]);
});
