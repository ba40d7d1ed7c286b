import { expect, test } from 'vitest';
import type { Tile } from '../../../src/stage/scene/scene';
import { tileShapes } from '../../../src/stage/scene/tile';

test.each([56, 64, 80, 120])('a cas shows its value on a tile of %i pixels', (width) => {
  const tile = { index: 2, term: 1, command: 'lock=alice if not set', state: 'committed' } as Tile;
  const shapes = tileShapes(tile, { x: 0, y: 0, width, height: 48 });

  const lines = shapes.flatMap((shape) => (shape.kind === 'text' ? [shape.text] : []));
  expect(lines.join(' ')).toContain('alice');
});
