/** Nothing covers what the sentence is about, also where the stage is tight. */
import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import type { Instance } from '../../../src/engine/core/core';
import { grown, type Box, type Shape } from '../../../src/stage/draw/shapes';
import { textWidth } from '../../../src/stage/draw/text';
import { exportedMoment } from '../../../src/stage/export/moving-shapes';
import { isLeftOfTable } from '../../../src/stage/labels/label-places';
import { between, type StageSize } from '../../../src/stage/layout/geometry';
import { centerOf, pointBox } from '../../../src/stage/layout/label-layout';
import { layOutStage } from '../../../src/stage/layout/stage-layout';
import { tileBox } from '../../../src/stage/layout/trays';
import { arrange, boxOfMessage } from '../../../src/stage/messages/arrangement';
import type { Picture } from '../../../src/stage/messages/picture';
import { overlaps } from '../../../src/stage/scene/covers';
import { trayShapes } from '../../../src/stage/scene/replica';
import { WORDS, type Tile } from '../../../src/stage/scene/scene';
import { distance, labelProblems } from '../labeled-stage';
import { PausedRun } from '../paused-frames';
import { realCore } from '../real-core';

const LAPTOP = { width: 1350, height: 540, hasToolbar: false };
const BESIDE_COMPARE = { width: 714, height: 384, hasToolbar: false };
const PHONE = { width: 390, height: 495, hasToolbar: false };

const REPLICAS = ['S1', 'S2', 'S3', 'S4', 'S5'];
const PUT = { at_ms: 1000, do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'x', value: '1' };

let instance: Instance;
beforeAll(async () => void (instance = (await realCore())()));

const bundled = (id: string): object =>
  JSON.parse(
    readFileSync(new URL(`../../../../crate/scenarios/${id}.json`, import.meta.url), 'utf8'),
  ) as object;

function runTo(ms: number, scenario: object): PausedRun {
  const run = new PausedRun(instance, JSON.stringify({ seed: 1, ...scenario }));
  run.advance(1000 * ms);
  return run;
}

const textsOf = (shapes: Shape[]): (Shape & { kind: 'text' })[] =>
  shapes.flatMap((shape) => {
    if (shape.kind === 'group') return textsOf(shape.shapes);
    return shape.kind === 'text' ? shape : [];
  });

/** The words of each card whose ID starts like this. */
function cardsOn(run: PausedRun, size: StageSize, kind: string): string[] {
  const { labels } = run.pictureOn(size, {}, 'ring');
  expect(labelProblems(labels)).toEqual([]);

  const cards = labels.cards.filter(({ id }) => id.startsWith(kind));
  return cards.map(({ shapes }) =>
    textsOf(shapes)
      .map(({ text }) => text)
      .join(' '),
  );
}

function arranged(run: PausedRun, size: StageSize, pose: Picture['pose']) {
  const { frame, scene, labels } = run.pictureOn(size, {}, 'ring');
  const moment = exportedMoment(frame, scene, labels.layout);
  const { messages, covers } = arrange({ ...moment, labels, picture: { ...moment.picture, pose } });
  return { wholes: messages.filter(({ whole }) => whole), messages, covers, labels };
}

/** The arrangements of the 100 ms after a put, in steps of 2 ms. */
function duringPut(scenario: object, size: StageSize, pose: Picture['pose']) {
  const run = runTo(PUT.at_ms, { network: { latency_ms: [12, 22] }, actions: [PUT], ...scenario });

  return Array.from({ length: 50 }, () => {
    run.advance(run.frame.now + 2000);
    return arranged(run, size, pose);
  });
}

/** Without its edge, a part of which may be hidden. */
const wordsIn = (box: Box): Box => grown(box, -8);

test.each([LAPTOP, PHONE])('at $width px, a ring tells of distant clients, losses and isolation', (size) => {
  const run = runTo(0, {
    regions: { Cloud: REPLICAS, Office: ['C1'] },
    links: [
      { between: ['Cloud', 'Office'], latency_ms: [40, 40] },
      { between: ['Cloud', 'Cloud'], loss: 0.05 },
    ],
    actions: [{ at_ms: 10, do: 'isolate_region', region: 'Office' }],
  });
  expect(cardsOn(run, size, 'place')).toEqual(['C1 in Office 80 ms round trip', 'Replicas in Cloud 5% loss']);

  run.advance(20_000);
  expect(cardsOn(run, size, 'place')).toContain('C1 in Office cut off');
});

test('on a low phone stage, a region’s loss shows beside two distant clients', () => {
  const run = runTo(1000, {
    replicas: 9,
    clients: 2,
    regions: { Cloud: [...REPLICAS, 'S6', 'S7', 'S8', 'S9'], Office: ['C1'], Home: ['C2'] },
    links: [{ between: ['Cloud', 'Cloud'], latency_ms: [1, 2], loss: 0.05 }],
  });
  expect(cardsOn(run, { ...PHONE, height: 170 }, 'place').join()).toContain('5% loss');
});

test('a store lies in the region of its replica, or is left out', () => {
  const run = runTo(1800, bundled('experiments/leader-placement-etcd'));
  expect(cardsOn(run, LAPTOP, 'store')).toHaveLength(5);

  const { cards, layout } = run.pictureOn(BESIDE_COMPARE, {}, 'ring').labels;
  for (const card of cards.filter(({ id }) => id.startsWith('store'))) {
    const region = layout.regions.find(({ slots }) => slots.includes(card.owners![0]!))!;
    expect(distance(region, pointBox(centerOf(card)))).toBeLessThan(3);
  }
});

test.each([LAPTOP, BESIDE_COMPARE, PHONE])(
  'at $width px, the words below a leader’s tiles stay apart',
  (size) => {
    const { replicas, trays } = layOutStage(size, { replicas: 3, clients: 1 }, {});
    const tiles: Tile[] = [
      { term: 1, state: 'committed' },
      { term: 1, state: 'pending' },
      { term: 3, state: 'pending' },
    ];
    const leader = {
      name: 'S1',
      role: 'leader',
      term: 3,
      log: { tiles, last: { index: 3, term: 3 } },
    } as const;

    const texts = textsOf(trayShapes(leader, replicas[0]!, trays!, 1, WORDS));
    const [first, second] = [WORDS.committed, WORDS.notKnown].map((word) =>
      texts.find(({ text }) => text === word)!,
    );
    const halfWidths = (textWidth(first!.text, first!) + textWidth(second!.text, second!)) / 2;
    expect(second!.x - first!.x - halfWidths).toBeGreaterThan(10);
  },
);

test.each([
  ['a paused ring', {}, LAPTOP, 'paused'],
  ['six moving replicas above a panel', { replicas: 6 }, { ...LAPTOP, height: 210 }, 'moving'],
] as const)('in %s, no whole message is hidden', (_, scenario, size, pose) => {
  const moments = duringPut(scenario, size, pose);
  expect(moments.flatMap(({ wholes }) => wholes).length).toBeGreaterThan(50);

  for (const { wholes, covers } of moments) {
    const hidden = wholes.filter((one) =>
      covers.some((cover) => overlaps(cover, wordsIn(boxOfMessage(one)))),
    );
    expect(hidden.map(({ id }) => id)).toEqual([]);
  }
});

test('among 21 replicas on a phone, an answer is a sign where circles would hide its words', () => {
  const moments = duringPut({ replicas: 21, actions: [{ ...PUT, to: 'S10' }] }, PHONE, 'moving');

  for (const { wholes, covers } of moments) {
    const pills = wholes.filter(({ whole }) => whole!.flight.content.kind === 'pill').map(boxOfMessage);
    expect(pills.filter((box) => covers.some((cover) => overlaps(cover, wordsIn(box))))).toEqual([]);
  }
});

test('an answer does not cover its client’s bubble', () => {
  const moments = duringPut({ first_leader: 'S1' }, BESIDE_COMPARE, 'moving');
  const answers = moments.flatMap(({ wholes, labels }) =>
    wholes
      .filter(({ whole }) => whole!.flight.to === 5)
      .map((one) => distance(wordsIn(boxOfMessage(one)), labels.ofClients[0]!)),
  );

  expect(answers.length).toBeGreaterThan(0);
  expect(answers).not.toContain(0);
});

test('a resting picture leaves out a heap of duplicates', () => {
  const { messages, wholes } = arranged(
    runTo(140, bundled('rules/count-voters-of-this-term')),
    LAPTOP,
    'resting',
  );
  const links = wholes.map(({ whole }) => `${whole!.flight.from}→${whole!.flight.to}`);
  expect(links).toEqual([...new Set(links)]);
  expect(links.length).toBeGreaterThan(1);
  expect(messages.length).toBeLessThan(10);
});

test('a count whose entry has scrolled out of view also names the entries in view', () => {
  const crashes = ['S2', 'S3'].map((replica) => ({ at_ms: 900, do: 'crash', replica }));
  const puts = Array.from({ length: 6 }, () => PUT);
  const run = runTo(1100, { replicas: 3, first_leader: 'S1', actions: [...crashes, ...puts] });

  expect(cardsOn(run, LAPTOP, 'note')).toEqual(['entries 2–7 need 2 copies']);
  expect(cardsOn(run, PHONE, 'note')).toEqual(['#2–7']);
});

test('the label of a side names its replicas that are up', () => {
  const actions = [
    { at_ms: 500, do: 'isolate', replica: 'S1' },
    { at_ms: 500, do: 'crash', replica: 'S4' },
  ];
  expect(cardsOn(runTo(510, { actions }), LAPTOP, 'side')).toEqual([
    'No majority: S1',
    'Majority: S2, S3, S5',
  ]);
});

test('the label of a side does not name a replica that has no vote', () => {
  const run = runTo(120, bundled('real/kafka-replaced-disk'));
  expect(cardsOn(run, LAPTOP, 'side')).toContain('Majority: S2, S3');
});

test('on a phone, the links between the sides of a partition have no words and no notes', () => {
  const run = runTo(510, {
    regions: { West: ['S1', 'S2', 'S3'], East: ['S4', 'S5'] },
    first_leader: 'S4',
    actions: [{ at_ms: 500, do: 'partition', groups: [REPLICAS.slice(0, 2), REPLICAS.slice(2)] }],
  });

  expect(cardsOn(run, LAPTOP, 'cut')).toContain('cut');
  expect(cardsOn(run, PHONE, 'cut')).toEqual([]);
  expect(cardsOn(run, PHONE, 'side')).toEqual(['No majority: S1, S2', 'Majority: S3, S4, S5']);

  run.advance(1_200_000);
  expect(cardsOn(run, LAPTOP, 'note')).not.toEqual([]);
  const { cards, layout } = run.pictureOn(PHONE, {}, 'ring').labels;
  const notes = cards.filter(({ id }) => id.startsWith('note'));
  const isOutside = (note: Box) =>
    layout.regions.every((region) => distance(region, pointBox(centerOf(note))) > 0);
  expect(notes.filter(isOutside)).toEqual([]);
});

test('on a phone, only notes of one line lie on the links of a table', () => {
  const run = runTo(1800, bundled('experiments/flapping-link-etcd'));
  const denials = new Set<string>();

  for (let step = 0; step < 30; step++) {
    run.advance(run.frame.now + 20_000);
    const { cards, layout } = run.pictureOn(PHONE, {}, 'table').labels;

    for (const note of cards.filter(({ id }) => id.startsWith('note'))) {
      const lines = textsOf(note.shapes).map(({ text }) => text);
      if (lines.includes('denied S2')) denials.add(note.id);
      if (isLeftOfTable(note, layout)) expect(lines.length, lines.join(' ')).toBeLessThan(2);
    }
  }
  expect(denials.size).toBeGreaterThan(0);
});

test('in a region, no log lies between a client and a circle', () => {
  const run = runTo(0, bundled('experiments/preferred-region-etcd'));
  const { clients, replicas, trays } = run.pictureOn(BESIDE_COMPARE, {}, 'ring').labels.layout;

  for (const circle of replicas.slice(0, 3)) {
    const points = Array.from({ length: 20 }, (_, step) => pointBox(between(clients[0]!, circle, step / 20)));
    const gaps = replicas.flatMap((spot) => points.map((point) => distance(point, tileBox(spot, trays!, 0))));
    expect(Math.min(...gaps)).toBeGreaterThan(0);
  }
});
