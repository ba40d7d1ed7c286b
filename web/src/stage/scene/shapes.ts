/** A whole scene as shapes. The stage draws the same parts in layers, since its links and labels can be pressed. */

import { grouped, type Box, type Drawing, type Shape } from '../draw/shapes';
import { fitted } from '../draw/text';
import { clamp, linkCurve, type Layout, type Point } from '../geometry';
import { centerOf, touches } from '../label-layout';
import { alongLane } from '../lane-position';
import { sidesOf, wallsOf } from '../partition';
import { flightShapes, pathThrough } from './flights';
import { bodyBoxes } from './layout';
import { drawComparison, drawSeats, drawStoreLine, drawWords, inLine } from './notes';
import { timerShapes } from './replica';
import { restingShapes } from './resting';
import { WORDS, type Scene, type SceneReplica, type Words } from './scene';
import { labelBox, sizesOf, trayBox, type LabelKind, type Sizes } from './trays';

export function shapesOf(scene: Scene, layout: Layout, words: Words = WORDS): Shape[] {
  const sizes = sizesOf(layout);
  const taken = scene.replicas.flatMap(({ role }, row) => boxesOf(row, role === 'leader', layout));

  return [
    ...linkShapes(scene, layout, words),
    ...restingShapes(scene, layout, words),
    ...scene.replicas.flatMap((replica, row) => timerShapes(replica, layout.replicas[row]!, sizes)),
    ...clientShapes(scene, layout, taken),
    ...labelShapes(scene, layout, taken),
    ...comparisonShapes(scene, layout, taken, words),
    ...flightShapes(scene, layout, words),
  ];
}

function boxesOf(row: number, leads: boolean, layout: Layout): Box[] {
  const boxes = bodyBoxes(
    layout.replicas[row]!,
    layout.trays ?? { ...sizesOf(layout), view: 'ring', columns: 0 },
    leads,
  );
  return layout.trays ? boxes : boxes.slice(0, 1);
}

/** A wall stands for all the links that it cuts. A table shows only the links that are cut. */
function linkShapes({ replicas, cuts = [] }: Scene, layout: Layout, words: Words): Shape[] {
  const bits = replicas.map(() => 0);
  for (const [a, b] of cuts) {
    bits[a]! |= 1 << b;
    bits[b]! |= 1 << a;
  }
  const sides = sidesOf(bits);
  const walls = sides.length > 1 ? wallsOf(layout, sides) : [];
  const shapes: Shape[] = [];

  const addCut = (d: string, at: Point): void => {
    const word = drawWords({ text: words.cut, ink: 'bad' }, sizesOf(layout));
    const box = {
      x: at.x - word.width / 2 - 4,
      y: at.y - word.height / 2,
      width: word.width + 8,
      height: word.height,
    };
    shapes.push(
      { kind: 'path', d, stroke: 'bad', line: 2, dash: [8, 7] },
      { kind: 'rect', ...box, radius: 5, fill: 'bg' },
      grouped(word.shapes, { x: box.x + 4, y: box.y }),
    );
  };

  for (const side of sides) {
    for (const [nth, from] of side.entries()) {
      for (const to of side.slice(nth + 1)) {
        const link = linkCurve(layout, from, to);
        const d = `M${link.a.x} ${link.a.y}Q${link.control.x} ${link.control.y} ${link.b.x} ${link.b.y}`;
        if ((bits[from]! >> to) & 1) addCut(d, alongLane(link, 0.5));
        else if (layout.trays?.view !== 'table')
          shapes.unshift({ kind: 'path', d, stroke: 'line', line: 1.4 });
      }
    }
  }
  for (const wall of walls) addCut(pathThrough(wall), wall[Math.floor((wall.length - 1) / 2)]!);
  return shapes;
}

/** A client's box grows to the right with what it says. If a replica is in the way, it takes a second line. */
function clientShapes({ clients }: Scene, layout: Layout, taken: Box[]): Shape[] {
  const sizes = sizesOf(layout);
  return clients.flatMap(({ name, note }, nth): Shape[] => {
    const { x, y, halfWidth, halfHeight } = layout.clients[nth]!;
    const title = drawWords({ text: name, ink: 'k-client' }, sizes);
    const padding = Math.max(8, halfWidth - title.width / 2);
    const text = fitted(note?.text ?? '', { size: sizes.font }, layout.width - 2 * halfWidth - 24);
    const said = drawWords({ text, ink: note?.ink ?? 'ink' }, sizes, false);

    const boxFor = (lines: Drawing[]): Box => {
      const width = Math.max(...lines.map((line) => line.width)) + 2 * padding;
      const height = 2 * halfHeight + (lines.length - 1) * title.height;
      return onStage({ x: x - halfWidth, y: y - halfHeight, width, height }, layout);
    };
    let lines = [text ? inLine([title, said], 7) : title];
    if (text && taken.some((other) => touches(boxFor(lines), other))) lines = [title, said];

    const box = boxFor(lines);
    taken.push(box);
    return [
      {
        kind: 'rect',
        ...box,
        radius: 0.6 * halfHeight,
        fill: 'surface',
        stroke: note?.ink === 'bad' ? 'bad' : 'k-client',
        line: 1.8,
      },
      ...lines.map(({ shapes, height }, line) =>
        grouped(shapes, { x: box.x + padding, y: box.y + halfHeight + (line - 0.5) * height }),
      ),
    ];
  });
}

const onStage = (box: Box, { width, height }: Layout): Box => ({
  ...box,
  x: clamp(box.x, 2, width - box.width - 2),
  y: clamp(box.y, 1, height - box.height - 1),
});

/** The forms of a label, from long to short. */
function drawingsOf(
  kind: LabelKind,
  { role, label, store, seats, note }: SceneReplica,
  sizes: Sizes,
): Drawing[] {
  if (kind === 'store')
    return store ? [drawStoreLine([{ text: store.text, ink: store.isWrong ? 'bad' : 'ink-2' }], sizes)] : [];
  if (kind === 'role') {
    const ink = role === 'leader' ? 'ink' : role === 'candidate' ? 'k-vote' : 'ink-3';
    return label ? [drawWords({ text: label, ink }, sizes, ink !== 'ink-3')] : [];
  }
  if (!seats?.length) return note ? [drawWords(note, sizes)] : [];

  const wordless = seats.map(({ has, needs }) => ({ has, needs }));
  return [drawSeats(seats, sizes), drawSeats(wordless, sizes)];
}

/** Each label takes its usual place, or else a free one around its circle. Without any, it is left out. */
function labelShapes({ replicas }: Scene, layout: Layout, taken: Box[]): Shape[] {
  const { trays } = layout;
  const kinds: LabelKind[] = trays ? ['store', 'note', 'role'] : ['role', 'store', 'note'];

  return kinds.flatMap((kind) =>
    replicas.flatMap((replica, row) => {
      const spot = layout.replicas[row]!;
      const leads = replica.role === 'leader';

      for (const drawing of drawingsOf(kind, replica, sizesOf(layout))) {
        const places = placesAround(boxesOf(row, leads, layout)[0]!, drawing, layout);
        // In a table, the left of the circles is for messages.
        if (trays?.view === 'table' && kind === 'role') places.length = 0;
        if (trays) places.unshift(labelBox(spot, trays, kind, drawing, leads));

        const free = places
          .map((place) => onStage(place, layout))
          .find((place) => !taken.some((box) => touches(place, box)));
        if (!free) continue;
        taken.push(free);
        return [grouped(drawing.shapes, free)];
      }
      return [];
    }),
  );
}

/** The outer side first. */
function placesAround(circle: Box, { width, height }: Drawing, layout: Layout): Box[] {
  const middle = { x: centerOf(circle).x, y: circle.y + circle.height - circle.width / 2 };
  const beside = (x: number) =>
    [0, 1, -1].map((line) => ({ x, y: middle.y - height / 2 + line * (height + 3), width, height }));
  const left = beside(circle.x - width - 7);
  if (layout.trays?.view === 'table') return left;

  const right = beside(circle.x + circle.width + 7);
  const ends = [circle.y + circle.height + 3, circle.y - height - 3].map((y) => ({
    x: middle.x - width / 2,
    y,
    width,
    height,
  }));
  const isLeft = middle.x < layout.replicas[layout.order[0]!]!.x;
  return isLeft ? [...left, ...ends, ...right] : [...right, ...ends, ...left];
}

const overlap = (a: Box, b: Box): number =>
  Math.max(0, Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x) + 6) *
  Math.max(0, Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y) + 6);

/** At the place near its replica where it covers the least. */
function comparisonShapes({ comparison }: Scene, layout: Layout, taken: Box[], words: Words): Shape[] {
  if (!comparison) return [];

  const { width, height, shapes } = drawComparison(comparison, sizesOf(layout), words);
  const spot = layout.replicas[comparison.replica]!;
  const tray = layout.trays && trayBox(spot, layout.trays);
  const owner = tray ? { x: tray.x + (spot.side === 'left' ? 0 : tray.width), y: spot.y } : spot;

  let best = { x: 0, y: 0, cost: Infinity };
  for (let x = layout.width - width - 2; x >= 0; x -= 12) {
    for (let y = 2; y + height <= layout.height; y += 12) {
      const covered = taken.reduce((sum, box) => sum + overlap({ x, y, width, height }, box), 0);
      const cost = covered / 4 + Math.hypot(x + width / 2 - owner.x, y + height / 2 - owner.y);
      if (cost < best.cost) best = { x, y, cost };
    }
  }
  return [grouped(shapes, best)];
}
