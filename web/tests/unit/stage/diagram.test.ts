import { describe, expect, test } from 'vitest';
import { ARROW, CELLS, SHADE, STATE, type Stretch } from '../../../src/engine/protocol/diagram-protocol';
import { CLIENT_BASE, KIND } from '../../../src/engine/protocol/protocol';
import { drawAxis, drawRows, type Drawing } from '../../../src/diagram/draw';
import { arrowAt, arrowsSeen, cellAt, lineOf, nearHead, spanAt, waitAt } from '../../../src/diagram/lines';
import { SvgPen } from '../../../src/diagram/pen';
import { rowAt, rowOf, rowsOf } from '../../../src/diagram/rows';
import { describeArrow, describeCell, sentence, describeSpan } from '../../../src/diagram/descriptions';
import type { Palette } from '../../../src/stage/draw/palette';
import { OUTCOME } from '../../../src/engine/protocol/outcomes';

interface Message {
  id?: number;
  outcome?: number;
  from?: number;
  to?: number;
  kind?: number;
  note?: number;
  sent: number;
  ends: number;
  arrives?: number;
  index?: number;
}

/** From 0 to 1000 µs, with S1 leading three replicas, of which S3 crashes, and one client. */
function stretch(messages: Message[], more: Partial<Stretch> = {}): Stretch {
  const arrows = messages.flatMap((m, i) => [
    m.id ?? i + 1,
    m.outcome ?? OUTCOME.DELIVERED,
    m.from ?? 0,
    m.to ?? 1,
    m.kind ?? KIND.HEARTBEAT,
    m.note ?? 0,
    2,
    m.sent,
    m.ends,
    m.arrives ?? m.ends,
    m.index ?? 0,
  ]);
  return {
    ask: 'stretch',
    from: 0,
    to: 1000,
    upTo: 1000,
    done: true,
    arrows: new Float64Array(arrows),
    cells: new Float64Array(0),
    spans: new Float64Array([
      ...[0, 0, Infinity, STATE.LEADER, 2],
      ...[1, 0, Infinity, STATE.FOLLOWER, 2],
      ...[2, 0, 400, STATE.FOLLOWER, 2],
      ...[2, 400, Infinity, STATE.DOWN, 2],
    ]),
    waits: new Float64Array(0),
    incidents: [],
    bands: new Float64Array([200, 300, 0b10, 0b01, 0]),
    operations: { places: new Float64Array([1, 100]), texts: ['put x=3'] },
    ...more,
  };
}

const rows = rowsOf(3, 1, 160);
const span = { from: 0, to: 1000 };
const palette = new Proxy({} as Palette, {
  get: (_, name) =>
    String(name).startsWith('term') && name !== 'termInk' ? Array(8).fill('#hue') : `#${String(name)}`,
});
const drawing = (of: Stretch, marks: Partial<Drawing['marks']> = {}): Drawing => ({
  stretch: of,
  span,
  width: 500,
  rows,
  palette,
  now: 1000,
  marks: { row: -1, arrow: () => false, cursor: -1, ...marks },
});
const picture = (of: Drawing): string => {
  const pen = new SvgPen('mono');
  drawAxis(pen, of);
  drawRows(pen, of);
  return pen.elements;
};
const CROSS = 'M-3.5 -3.5L3.5 3.5';
const count = (text: string, what: string): number => text.split(what).length - 1;

describe('rows', () => {
  test('replicas come above clients, and all share the height', () => {
    expect(rows.rows.map(({ name, y }) => [name, y])).toEqual([
      ['S1', 20],
      ['S2', 60],
      ['S3', 100],
      ['C1', 140],
    ]);
    expect([rowOf(rows, 2), rowOf(rows, CLIENT_BASE)]).toEqual([2, 3]);
    expect([rowAt(rows, 39), rowAt(rows, 41), rowAt(rows, 161)]).toEqual([0, 1, -1]);
  });

  test('a hidden client has no row, and the others keep their counts', () => {
    const few = rowsOf(3, 4, 160, (client) => client === 2);
    expect(few.rows.map(({ name }) => name)).toEqual(['S1', 'S2', 'S3', 'C3']);
    expect(rowOf(few, CLIENT_BASE + 2)).toBe(3);
    const cells = new Float64Array(CELLS.COUNTS + 2 * 7 * SHADE.STRIDE);
    cells[CELLS.WIDTH] = 500;
    cells[CELLS.COUNTS + (7 + 5) * SHADE.STRIDE + KIND.CLIENT_REQUEST] = 9;
    const viewport = { stretch: { cells } as Stretch, span: { from: 0, to: 1000 }, width: 100, rows: few };
    expect(cellAt(viewport, 75, 140)?.counts[KIND.CLIENT_REQUEST]).toBe(9);
  });

  test('rows keep a minimum distance', () => {
    expect(rowsOf(21, 26, 200).height).toBe(47 * 26);
  });
});

describe('the line of a message', () => {
  test('runs from the sender at send time to the receiver at arrival time', () => {
    const line = lineOf(drawing(stretch([{ sent: 100, ends: 300 }])), 0);
    expect(line).toMatchObject({ x1: 50, y1: 27, x2: 150, y2: 53, x: 150, y: 53, lost: false });
  });

  test('ends at the time of a loss, and not on another replica’s row', () => {
    const lost = { outcome: OUTCOME.LOST, sent: 100, ends: 150, arrives: 300 };
    const line = lineOf(drawing(stretch([lost])), 0);
    expect(line).toMatchObject({ x: 75, y: 40, lost: true });
  });

  test('stops short of the receiver if dropped there, so that its cross is visible', () => {
    const line = lineOf(drawing(stretch([{ outcome: OUTCOME.DOWN, sent: 100, ends: 300 }])), 0);
    expect(line.y).toBeLessThan(53 - 1);
    expect(line.x).toBeGreaterThan(140);
  });

  test('reaches the end of the recording while in flight', () => {
    const flying = { outcome: -1, sent: 900, ends: 1100 };
    expect(lineOf(drawing(stretch([flying])), 0)).toMatchObject({ x: 500, x2: 550, flying: true });
  });
});

describe('hit testing', () => {
  const two = drawing(
    stretch([
      { id: 7, sent: 100, ends: 300 },
      { id: 9, sent: 500, ends: 700 },
    ]),
  );

  test('finds the nearest arrow within reach', () => {
    expect(arrowAt(two, 101, 41)).toBe(0);
    expect(arrowAt(two, 300, 40)).toBe(ARROW.STRIDE);
    expect(arrowAt(two, 200, 40)).toBe(-1);
  });

  test('distinguishes an arrow’s head from its tail', () => {
    const line = lineOf(two, 0);
    expect([nearHead(line, 60, 30), nearHead(line, 140, 50)]).toEqual([false, true]);
  });

  test('finds the span of a replica at a time', () => {
    const { spans } = two.stretch;
    expect(spans[spanAt(two, 2, 399) + 3]).toBe(STATE.FOLLOWER);
    expect(spans[spanAt(two, 2, 400) + 3]).toBe(STATE.DOWN);
  });

  test('considers only the visible range', () => {
    const near = { ...two, span: { from: 310, to: 490 } };
    expect(arrowsSeen(near)).toEqual([]);
    expect(arrowsSeen({ ...two, span: { from: 250, to: 490 } })).toEqual([0]);
  });
});

describe('the picture', () => {
  test('ends lost messages in a cross, and delivered ones in an arrowhead', () => {
    const seen = picture(
      drawing(
        stretch([
          { sent: 100, ends: 300 },
          { outcome: OUTCOME.LOST, sent: 400, ends: 450, arrives: 600 },
        ]),
      ),
    );
    expect(count(seen, '<polygon')).toBe(1);
    // Each cross is drawn twice: once as its outline.
    expect(count(seen, CROSS)).toBe(2);
  });

  test('draws labels over the messages, with an outline', () => {
    const seen = picture(drawing(stretch([{ sent: 0, ends: 300 }])));
    const lastArrow = seen.lastIndexOf('<polygon');
    expect(lastArrow).toBeGreaterThan(0);
    for (const word of ['leader t2', 't2', 'down']) {
      const written = seen.split('\n').find((line) => line.endsWith(`>${word}</text>`));
      expect(written).toContain('paint-order="stroke"');
      expect(seen.indexOf(written!)).toBeGreaterThan(lastArrow);
    }
  });

  test('shows roles by shape, cuts as a band with their groups, and crashes as a gap', () => {
    const seen = picture(drawing(stretch([])));
    expect(seen).toContain('>leader t2<');
    expect(seen).toContain('>down<');
    expect(seen).toContain('>2 links cut<');
  });

  test('draws disk waits pale, with a label where it fits', () => {
    const pale = /fill="#surface" opacity="0.65"/g;
    const seen = (waits: number[]) => picture(drawing(stretch([], { waits: new Float64Array(waits) })));
    expect(seen([])).not.toMatch(pale);
    const both = seen([0, 300, 700, 1, 600, 650]);
    expect(both.match(pale)).toHaveLength(2);
    expect(count(both, '>waiting for disk<')).toBe(1);
    expect(both).toContain('<rect x="150" y="14.5" width="200" height="11"');
  });

  test('highlights the hovered item and fades the rest', () => {
    const both = stretch([
      { id: 7, sent: 100, ends: 300 },
      { id: 9, sent: 500, ends: 700 },
    ]);
    const seen = picture(drawing(both, { arrow: (at) => both.arrows[at] === 9, row: 0 }));
    expect(count(seen, 'stroke="#accent" stroke-width="6"')).toBe(1);
    expect(seen).toContain('opacity="0.315"');
    expect(count(seen, 'fill="#accentSoft"')).toBe(1);
  });

  test('escapes markup', () => {
    const pen = new SvgPen('mono');
    pen.text('<b>&', 0, 0, { fill: '#000', size: 9 });
    expect(pen.elements).toContain('&lt;b&gt;&amp;');
  });
});

describe('with too many arrows', () => {
  const counts = (row: number, of: Record<number, number>): number[] =>
    Array.from({ length: SHADE.STRIDE }, (_, shade) => (row === 0 ? (of[shade] ?? 0) : 0));
  const cell = (of: Record<number, number>) => [0, 1, 2, 3].flatMap((row) => counts(row, of));
  const dense = drawing(
    stretch([], {
      cells: new Float64Array([
        0,
        512,
        ...cell({ [KIND.APPEND]: 30, [KIND.HEARTBEAT]: 4, [SHADE.LOST]: 2 }),
        ...cell({ [KIND.APPEND]: 1 }),
      ]),
    }),
  );

  test('a cell counts the messages that a row sent, and those lost on the way to it', () => {
    const found = cellAt(dense, 20, 20)!;
    expect([found.row, found.from, found.to]).toEqual([0, 0, 512]);
    expect(describeCell(found, 'S1')).toEqual({
      title: 'S1: 34 messages sent, 0.0 to 0.5 ms',
      lines: ['30 AppendEntries', '4 heartbeats', '2 lost on the way to it'],
    });
    expect(cellAt(dense, 20, 60)!.counts.reduce((a, b) => a + b)).toBe(0);
  });

  test('they are drawn as bars by kind above the line, and lost ones below', () => {
    const seen = picture(dense);
    expect(count(seen, 'fill="#append"')).toBe(2);
    expect(count(seen, 'fill="#beat"')).toBe(1);
    expect(count(seen, '<rect x="0" y="26" width="256"')).toBe(1);
  });
});

describe('descriptions', () => {
  const sentenceOf = (message: Message) => sentence(describeArrow(stretch([message]), 0));

  test('a message has its kind, sender, receiver, times and outcome', () => {
    expect(sentenceOf({ kind: KIND.APPEND, note: 2, index: 7, sent: 1000, ends: 21_000 })).toBe(
      'AppendEntries 7–8, S1 → S2; sent at 1.0 ms, arrived at 21.0 ms, after 20.0 ms; term 2',
    );
    expect(sentenceOf({ kind: KIND.VOTE, note: 0, outcome: OUTCOME.CUT, sent: 0, ends: 500 })).toBe(
      'vote denied, S1 → S2; sent at 0.0 ms, dropped at a cut link at 0.5 ms, after 0.50 ms; term 2',
    );
  });

  test('a request names its operation', () => {
    const request = { kind: KIND.CLIENT_REQUEST, from: CLIENT_BASE, to: 0, index: 1, sent: 100, ends: 200 };
    expect(sentenceOf(request)).toContain('put x=3, C1 → S1');
    const answer = {
      kind: KIND.CLIENT_ANSWER,
      from: 0,
      to: CLIENT_BASE,
      note: 1,
      index: 1,
      sent: 3,
      ends: 9,
    };
    expect(sentenceOf(answer)).toContain('put x=3: ok, S1 → C1');
  });

  test('a span has its role, term and duration', () => {
    const { spans } = stretch([]);
    expect(sentence(describeSpan(stretch([]), spans.length - 5))).toBe(
      'S3 down, term 2; from 0.4 ms on, 0.60 ms so far',
    );
  });

  test('a fault of a host is labelled in the picture', () => {
    const incidents = [{ replica: 1, from: 100, to: 800, label: 'frozen', text: 'S2 is paused' }];
    expect(picture(drawing(stretch([], { incidents })))).toContain('>frozen<');

    const ofLeader = stretch([], { incidents: [{ ...incidents[0]!, replica: 0, text: 'S1 is paused' }] });
    expect(describeSpan(ofLeader, 0).lines).toContain('0.1 ms: S1 is frozen');
  });

  test('a span includes the hovered disk wait', () => {
    const slow = stretch([], { waits: new Float64Array([0, 300, 700]) });
    const wait = (time: number) => waitAt(drawing(slow), 0, time);
    expect([wait(299), wait(300), wait(700)]).toEqual([-1, 0, -1]);
    expect(waitAt(drawing(slow), 1, 300)).toBe(-1);
    expect(sentence(describeSpan(slow, 0, wait(300)))).toBe(
      'S1 leader, term 2; from 0.0 ms on, 1.00 ms so far; waits for its disk from 0.3 to 0.7 ms, 0.40 ms',
    );
  });
});
