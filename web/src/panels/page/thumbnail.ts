/** The stage's scene at rest, for a room that is smaller than any stage. No text is scaled down; detail is left out. */
import { grouped, type Drawing, type Shape } from '../../stage/draw/shapes';
import { between, clamp, type Layout } from '../../stage/layout/geometry';
import { isBlocked, ringOrder } from '../../stage/layout/partition';
import { layoutOf, spotAt } from '../../stage/layout/layout';
import { restingShapes } from '../../stage/scene/resting';
import { WORDS, type Scene } from '../../stage/scene/scene';
import { centered, MIN_FONT, termText } from '../../stage/scene/tile';
import { rowSizes, stubSizes, trayReach, type Trays } from '../../stage/layout/trays';
import { linkShape, wallsAndLinks, wallShape } from '../../stage/scene/walls';

/** Bit `to` of `cuts[from]`, as in a frame. */
type Cuts = ArrayLike<number>;

export const RING_SIZE = { width: 168, height: 156 };
export const TABLE_SIZE = { width: 284, height: 170 };

/** From this radius on, a circle shows its term. */
const RADIUS_WITH_TERM = 17;

/** Up to five replicas show their last index, and up to nine their own term. */
export function ringThumbnail(scene: Scene, cuts: Cuts): Drawing {
  const layout = ringLayout(scene.replicas.length, ringOrder(cuts));
  const shapes = [...cutShapes(layout, cuts), ...restingShapes(scene, layout)];

  if (layout.timerRadius < RADIUS_WITH_TERM) shapes.push(...termRange(scene));
  return { ...RING_SIZE, shapes };
}

function ringRadius(count: number): number {
  if (count <= 4) return 22;
  if (count <= 6) return 20;
  return count <= 9 ? 18 : Math.min(14, 200 / count);
}

function ringLayout(count: number, order: number[]): Layout {
  const { width, height } = RING_SIZE;
  const hasChips = count <= 5;
  const radius = ringRadius(count);
  const sizes: Trays = { ...stubSizes(radius), view: 'ring', columns: 0 };

  const angles = order.map((_, row) => (2 * Math.PI * order.indexOf(row)) / count);
  const lowest = Math.max(1, ...angles.map((angle) => 1 - Math.cos(angle)));
  const top = count === 1 ? height / 2 : 1.5 * radius;
  const bottom = height - radius - (hasChips ? 12 : 1);
  const spots = angles.map((angle) => {
    const x = width / 2 + (width / 2 - radius - 2) * Math.sin(angle);
    const y = top + ((bottom - top) * (1 - Math.cos(angle))) / lowest;
    return spotAt(x, y, 'below', sizes);
  });

  return {
    ...layoutOf({ ...RING_SIZE, hasToolbar: false }, sizes, spots, [], order),
    trays: undefined,
    hasChips,
  };
}

/** In the middle of a ring: the terms of the replicas that are up. */
function termRange({ replicas }: Scene): Shape[] {
  const terms = replicas.flatMap(({ role, term }) => (role === 'down' || term === undefined ? [] : [term]));
  if (terms.length === 0) return [];

  const [min, max] = [Math.min(...terms), Math.max(...terms)];
  const text = min === max ? `term ${max}` : `terms ${min}–${max}`;
  const ground: Shape = { kind: 'rect', x: -36, y: -9, width: 72, height: 18, radius: 9, fill: 'bg' };
  const middle = { x: RING_SIZE.width / 2, y: RING_SIZE.height / 2 };
  return [grouped([ground, centered(text, 0, 0, 12, 'ink-2', true)], middle)];
}

/** The line of indexes, and the label after a row in its long and short form. */
const HEAD = 16;
const LABEL = { long: 44, short: 18 };

/** Every log in full. Its tiles have room only for their terms. */
export function tableThumbnail(scene: Scene, cuts: Cuts): Drawing {
  const { width, height } = TABLE_SIZE;
  const count = scene.replicas.length;
  const columns = Math.max(3, ...scene.replicas.map(({ log }) => log?.tiles.length ?? 0));
  const pitch = Math.min(48, (height - HEAD) / count);
  const sizes = rowSizes(pitch - 1);

  const hasLabels = sizes.radius < RADIUS_WITH_TERM;
  const labelWidth = hasLabels ? LABEL[columns > 8 ? 'short' : 'long'] : 0;
  const free = width - labelWidth - 2 * sizes.radius - 10;
  const tile = { width: clamp(free / columns - 2, 16, 46), height: Math.max(17, Math.round(0.64 * pitch)) };
  const trays: Trays = {
    ...sizes,
    tile,
    gap: 2,
    padding: (pitch - tile.height) / 4,
    font: MIN_FONT,
    view: 'table',
    columns,
  };

  const x = (width - labelWidth - trayReach(trays) + trays.radius) / 2 + 2;
  const top = (height + HEAD - count * pitch) / 2;
  const rows = [...scene.replicas.keys()];
  const spots = rows.map((row) => spotAt(x, top + (row + 0.5) * pitch, 'right', trays));
  const layout = layoutOf({ ...TABLE_SIZE, hasToolbar: false }, trays, spots, [], rows);

  const labels = scene.replicas.flatMap(({ role, term }, row): Shape[] => {
    if (!hasLabels || term === undefined) return [];

    const text = role === 'down' ? WORDS.down : termText(term, MIN_FONT, labelWidth, WORDS);
    return [
      { kind: 'text', x: x + trayReach(trays) + 5, y: spots[row]!.y, text, size: MIN_FONT, fill: 'ink-2' },
    ];
  });
  const words = tile.width < 36 ? { ...WORDS, index: '' } : WORDS;
  return {
    ...TABLE_SIZE,
    shapes: [...cutShapes(layout, cuts), ...restingShapes(scene, layout, words), ...labels],
  };
}

function cutShapes(layout: Layout, cuts: Cuts): Shape[] {
  const { walls, links } = wallsAndLinks(layout, cuts);
  const cut = links.filter(([a, b]) => isBlocked(cuts, a, b) || isBlocked(cuts, b, a));
  return [...walls.map((wall) => wallShape([wall], layout)), ...cut.map((link) => cutLink(layout, ...link))];
}

/** It bends around the circles between its ends: to the left in a table, and to the middle in a ring. */
function cutLink({ replicas, trays, width, height }: Layout, one: number, other: number): Shape {
  const [a, b] = [replicas[one]!, replicas[other]!];
  const middle = between(a, b, 0.5);
  const control = trays
    ? { x: Math.max(2 - a.x, a.x - 2 * trays.radius - 16 * (other - one)), y: middle.y }
    : between(middle, { x: width / 2, y: height / 2 }, 0.6);
  return linkShape({ a, control, b }, true);
}
