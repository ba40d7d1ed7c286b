import { expect, test } from 'vitest';
import cards from '../../../../crate/scenarios/gallery/cards.json';
import { Simulator } from '../../../src/engine/simulator';
import { cutsAt, sceneAt } from '../../../src/panels/gallery/entries';
import { ringThumbnail, tableThumbnail } from '../../../src/panels/page/thumbnail';
import type { Drawing, Shape } from '../../../src/stage/draw/shapes';
import { sceneOf } from '../../../src/stage/replicas/frame-scene';
import { realCore } from '../real-core';
import { frameOf } from '../replies';
import { busy } from '../small-scenarios';

const instance = (await realCore())();

function textsIn(shapes: Shape[], x = 0, y = 0): (Shape & { kind: 'text' })[] {
  return shapes.flatMap((shape) => {
    if (shape.kind === 'group') return textsIn(shape.shapes, x + shape.x, y + shape.y);
    return shape.kind === 'text' ? [{ ...shape, x: x + shape.x, y: y + shape.y }] : [];
  });
}

function expectLegible({ width, height, shapes }: Drawing): void {
  for (const { text, size, x, y } of textsIn(shapes)) {
    expect(text).not.toContain('…');
    expect(size, text).toBeGreaterThanOrEqual(11);
    expect(Math.min(x, y, width - x, height - y), text).toBeGreaterThan(size / 2);
  }
}

function followers(count: number) {
  const follower = { is: 'follower', term: 2, first: 1, log: [1], commit: 1 };
  return sceneAt({ replicas: Array.from({ length: count }, () => follower), cuts: [] });
}

test.each([1, 2, 3])('a preview shows what the run showed at that moment, with seed %i', (seed) => {
  const simulator = new Simulator(
    () => instance,
    () => 0,
  );
  simulator.answer({ type: 'open', text: busy(seed) });
  const look = () => frameOf(simulator.answer({ type: 'watch', watch: { trays: { count: 3 } } }));

  const moments = [1000, 20_000, 60_000].map((to) => {
    while (look().now < to) simulator.answer({ type: 'advance', to });
    const frame = look();
    return { to, drawing: ringThumbnail(sceneOf(frame, String), frame.cuts) };
  });
  expect(textsIn(moments.at(-1)!.drawing.shapes).some(({ text }) => text.startsWith('#'))).toBe(true);

  for (const { to, drawing } of moments) {
    const reply = simulator.answer({ type: 'peek', to });
    if (reply.type !== 'glance') throw new Error(`Unexpected reply: ${reply.type}`);
    expect(ringThumbnail(sceneOf(reply.glance, String), reply.glance.cuts)).toEqual(drawing);
  }
});

test.each([1, 2, 5, 6, 9, 10, 21])('a ring of %i names every replica and the term', (count) => {
  const drawing = ringThumbnail(followers(count), new Uint32Array(count));
  expectLegible(drawing);

  const texts = textsIn(drawing.shapes).map(({ text }) => text);
  expect(texts.filter((text) => text.startsWith('S'))).toHaveLength(count);
  expect(texts).toContain(count > 9 ? 'term 2' : 't2');
});

test.each(cards)('the table of $id is legible', (card) => {
  expectLegible(tableThumbnail(sceneAt(card), cutsAt(card)));
});

test.each([
  ['nothing without cuts', [0, 0, 0], []],
  ['a wall for a partition', [0b110, 1, 1], ['wall']],
  ['links if they are cut one way', [0b110, 0, 0], ['link', 'link']],
  ['links if walls would separate one side', [0b10, 0b101, 0b10], ['link', 'link']],
])('a table draws %s', (_, cuts, expected) => {
  const paths = tableThumbnail(followers(3), cuts).shapes.filter((shape) => shape.kind === 'path');
  expect(paths.map(({ d }) => (d.includes('Q') ? 'link' : 'wall'))).toEqual(expected);
});
