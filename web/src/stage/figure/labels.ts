/** The words around a figure's replicas: roles, stores, notes and clients. Each has a fixed place. */
import { crossMark, grouped, type Drawing, type Placed, type Shape } from '../draw/shapes';
import { wrapped } from '../draw/text';
import { clamp } from '../layout/geometry';
import { drawSeats, drawStoreLine, drawWords, inLine } from '../scene/notes';
import type { Scene, SceneReplica } from '../scene/scene';
import { labelHeight, sizesOf, type Sizes } from '../layout/trays';
import type { FigureLayout, LabelPlace } from './layout';

export function placeLabels({ replicas }: Scene, layout: FigureLayout): Placed[] {
  const sizes = { ...sizesOf(layout), font: layout.isNarrow ? 13 : 16 };
  const pitch = labelHeight(sizes) + (layout.isNarrow ? 1 : 3);

  return replicas.flatMap((replica, row) => {
    const place = layout.labels[row]!;
    const status = statusLines(replica, sizes);
    const notes = noteLines(replica, { ...sizes, font: sizes.font - 1 }, place);
    const lines = place.side === 'row' ? [inLine(status, 10), ...notes] : [...status, ...notes];

    return lines.map((line, nth) => {
      const isCentered = place.side === 'above' || place.side === 'below';
      const x = clamp(isCentered ? place.x - line.width / 2 : place.x, 1, layout.width - line.width - 1);
      const offset = { above: -1 - nth, right: nth - 1.2, below: nth, row: nth }[place.side];
      return { ...line, x, y: place.y + offset * pitch };
    });
  });
}

/** Marks what has gone wrong, which its color must not say alone. */
function withCross(drawing: Drawing): Drawing {
  const { height } = drawing;
  const radius = height / 2;
  const shapes: Shape[] = [
    { kind: 'circle', x: radius, y: radius, radius: radius - 1, fill: 'bad' },
    { kind: 'path', d: crossMark(radius, radius, radius / 3), stroke: 'bg', line: 2 },
  ];
  return inLine([drawing, { width: height, height, shapes }], 5);
}

function statusLines({ role, label, store }: SceneReplica, sizes: Sizes): Drawing[] {
  const lines: Drawing[] = [];
  if (label) {
    const ink = role === 'leader' ? 'ink' : role === 'candidate' ? 'k-vote' : 'ink-3';
    lines.push(drawWords({ text: label, ink }, sizes, ink !== 'ink-3'));
  }
  if (store) {
    const line = drawStoreLine([{ text: store.text, ink: store.isWrong ? 'bad' : 'ink' }], sizes);
    lines.push(store.isWrong ? withCross(line) : line);
  }
  return lines;
}

/** Where seats don't fit beside their words, the words say the same alone. */
function noteLines({ seats = [], note }: SceneReplica, sizes: Sizes, { side, width }: LabelPlace): Drawing[] {
  if (seats.length > 0) {
    const whole = drawSeats(seats, sizes);
    const text = seats[0]!.text ?? '';
    return [whole.width <= width || seats.length > 1 ? whole : drawWords({ text, ink: 'ok' }, sizes)];
  }
  if (!note) return [];

  const texts = side === 'below' ? wrapped(note.text, { size: sizes.font }, width) : [note.text];
  return texts.map((text) => drawWords({ ...note, text }, sizes, false));
}

/** The first line of a client's note is its request, and the second is the answer. */
export function placeClients({ clients }: Scene, layout: FigureLayout): Placed[] {
  const sizes = { ...sizesOf(layout), font: layout.isNarrow ? 13 : 15 };

  return clients.map(({ name, note }, nth) => {
    const { x, y, halfWidth, halfHeight } = layout.clients[nth]!;
    const size = { width: 2 * halfWidth, height: 2 * halfHeight };
    const title = drawWords({ text: name, ink: 'k-client' }, sizes);
    const isWrong = note?.ink === 'bad';

    let lines = [title];
    if (note) {
      const [request = '', answer = ''] = note.text.split('\n');
      const asked = drawWords({ text: request, ink: 'ink' }, sizes, false);
      const heard = drawWords({ ...note, text: answer }, sizes);
      lines = [inLine([title, asked], 6), isWrong ? withCross(heard) : heard];
    }

    const stroke = isWrong ? 'bad' : 'k-client';
    const shapes: Shape[] = [
      { kind: 'rect', x: 0, y: 0, ...size, radius: 12, fill: 'surface', stroke, line: 1.8 },
    ];
    for (const [row, line] of lines.entries()) {
      const top = halfHeight + (row - lines.length / 2) * line.height;
      shapes.push(grouped(line.shapes, { x: halfWidth - line.width / 2, y: top }));
    }
    return { x: x - halfWidth, y: y - halfHeight, ...size, shapes };
  });
}
