/** In every paused frame, each slot shows what its log holds, and nothing hides an entry or a replica's name. */
import { beforeAll, expect, test } from 'vitest';
import { choiceOfTour } from '../../../src/app/tour/tour-choice';
import type { Instance } from '../../../src/engine/core/core';
import { variantsOf } from '../../../src/essay/figures/figure';
import { FIGURES } from '../../../src/essay/figures/figures';
import { takeOf } from '../../../src/essay/figures/take';
import { layoutOf, sceneAt } from '../../../src/essay/picture/film-scene';
import { sentencesOf } from '../../../src/essay/picture/sentences';
import { WORDS } from '../../../src/essay/words';
import { LESSONS, loadLesson } from '../../../src/lessons/lesson/lesson';
import { grown, type Box, type Shape } from '../../../src/stage/draw/shapes';
import { movingShapes, placeNotes } from '../../../src/stage/figure/shapes';
import type { StageSize } from '../../../src/stage/layout/geometry';
import { pointBox } from '../../../src/stage/layout/label-layout';
import type { StageChoice } from '../../../src/stage/labels/layers';
import { sidesOf, wallsOf } from '../../../src/stage/layout/partition';
import { trafficOf } from '../../../src/stage/messages/picture';
import { restingPose, roomOf } from '../../../src/stage/scene/at-rest';
import { shownShapes } from '../../../src/stage/scene/flights';
import { restingShapes } from '../../../src/stage/scene/resting';
import { tileBox } from '../../../src/stage/layout/trays';
import { layOutStage } from '../../../src/stage/layout/stage-layout';
import { crosses } from '../../../src/stage/layout/stroke';
import { scenarios } from '../../../src/state/run/scenario-list';
import { distance } from '../labeled-stage';
import { PausedRun, predictions } from '../paused-frames';
import { randomBelow, sampleSize, seeds } from '../random';
import { randomAction } from '../random-action';
import { realCore } from '../real-core';
import { flightsOn } from '../still-flights';

/** What a card leaves of a laptop's screen and of a phone's. */
const LAPTOP = { width: 1006, height: 544, hasToolbar: true };
const PHONE = { width: 390, height: 380, hasToolbar: false };

let instance: Instance;
beforeAll(async () => void (instance = (await realCore())()));

/** The boxes of everything that is filled, except for shadows. Nothing at rest is turned or scaled much. */
function solidBoxes(shapes: Shape[], left = 0, top = 0): Box[] {
  return shapes.flatMap((shape) => {
    if (shape.kind === 'group') return solidBoxes(shape.shapes, left + shape.x, top + shape.y);
    if (shape.kind === 'path' || shape.kind === 'text' || !shape.fill || shape.fill === 'shade') return [];
    if (shape.kind === 'rect') return { ...shape, x: left + shape.x, y: top + shape.y };

    const { x, y, radius } = shape;
    return { x: left + x - radius, y: top + y - radius, width: 2 * radius, height: 2 * radius };
  });
}

/** The corners of all wakes and arrows. */
function trailPoints(shapes: Shape[]): Box[] {
  const paths = shapes.map((shape) => (shape.kind === 'path' ? shape.d : '')).join('');
  return [...paths.matchAll(/[ML]([\d.]+) ([\d.]+)/g)].map(([, x, y]) =>
    pointBox({ x: Number(x), y: Number(y) }),
  );
}

const textsOf = (shapes: Shape[]): string[] =>
  shapes.flatMap((shape) => {
    if (shape.kind === 'group') return textsOf(shape.shapes);
    return shape.kind === 'text' ? shape.text : [];
  });

/** Between a card's edge and its words. */
const CARD_PADDING = 7;

function problemsOf(
  run: PausedRun,
  size: StageSize,
  choice: StageChoice = {},
  view?: 'ring' | 'table',
): string[] {
  const { frame, scene, labels, moving } = run.pictureOn(size, choice, view);
  const { layout } = labels;
  const { trays } = layout;
  const covers = [...solidBoxes(moving), ...labels.cards];
  const isHidden = (box: Box) => covers.some((cover) => distance(cover, box) === 0);
  const problems: string[] = [];

  for (const [row, { name, role, log }] of scene.replicas.entries()) {
    const spot = layout.replicas[row]!;
    const half = 0.65 * layout.radius;
    if (isHidden({ x: spot.x - half, y: spot.y - half, width: 2 * half, height: 2 * half }))
      problems.push(`the name of ${name} is hidden`);

    for (let column = 0; trays && log && column < trays.columns; column++) {
      const index = scene.first + column;
      if (isHidden(tileBox(spot, trays, column, role === 'leader')))
        problems.push(`${name}'s slot ${index} is hidden`);

      const tile = log.tiles[column];
      if (tile?.term !== run.core.entry(name, index)?.term || tile?.state === 'removed')
        problems.push(`${name}'s slot ${index} shows another entry`);
    }
  }

  const flights = flightsOn(layout, trafficOf(frame));
  const pose = restingPose({ ...scene, flights }, layout, labels.taken);
  const whole = pose.flights.filter(({ placed, opacity }) => opacity > 0 && placed.body.wake);
  if (
    whole.some((one, nth) => whole.slice(0, nth).some((other) => distance(roomOf(one), roomOf(other)) === 0))
  )
    problems.push('a message covers another');

  const trails = trailPoints(shownShapes(whole, scene, layout));
  for (const card of labels.cards) {
    const words = grown(card, -CARD_PADDING);
    if (trails.some((point) => distance(words, point) === 0)) problems.push(`a trail crosses ${card.id}`);
  }

  // Drawing no message at all would hide nothing either.
  const arriving = pose.flights.filter(({ flight }) => !flight.isBlocked);
  if ([LAPTOP, PHONE].some((one) => one === size) && arriving.some(({ opacity }) => opacity === 0))
    problems.push('a message is missing');
  if (size === LAPTOP && arriving.some(({ flight }) => flight.isDot))
    problems.push('a message is only a dot');
  return problems;
}

function expectClean(run: PausedRun, moment: string, choice?: StageChoice): void {
  for (const size of [LAPTOP, PHONE])
    expect
      .soft(problemsOf(run, size, choice), `${moment} (${size.width} px, ${run.frame.now} µs)`)
      .toEqual([]);
}

const bundled = await Promise.all(scenarios.map(async (one) => ({ ...one, text: await one.load() })));
const tours = bundled.filter(({ text }) => text.includes('"captions"'));

test.each(tours)('at each caption of $id', async ({ title, text }) => {
  const run = new PausedRun(instance, text);
  for (const caption of run.stopsAt(await run.tour())) expectClean(run, caption, choiceOfTour(title, text));
});

test.each(LESSONS)('in each step of lesson $id', async ({ id }) => {
  const lesson = await loadLesson(id);
  const run = new PausedRun(instance, lesson.scenario);
  for (const step of run.stepsOf(lesson)) expectClean(run, step, lesson.shows);
});

test.each(predictions())('where the prediction $id stops', ({ scenario: start, shown_until_ms }) => {
  for (const seed of seeds(3)) {
    const run = new PausedRun(instance, JSON.stringify({ ...start, seed }));
    run.advance(1000 * shown_until_ms);
    expectClean(run, `seed ${seed}`);
  }
});

test.each(seeds(sampleSize(8, 2)))('on the events of the random run with seed %i', (seed) => {
  const below = randomBelow(seed);
  const run = new PausedRun(instance, JSON.stringify({ replicas: 3 + below(5), clients: 1, seed }));
  run.advance(400_000);

  for (let moment = 0; moment < 25; moment++) {
    run.simulator.answer({ type: 'act', action: randomAction(run.frame, below) });
    for (let events = 1 + below(8); events > 0; events--) run.step();

    const size = { width: 360 + below(1100), height: 240 + below(400), hasToolbar: false };
    const view = below(2) ? 'ring' : 'table';
    expect(problemsOf(run, size, {}, view), JSON.stringify([size, view, moment])).toEqual([]);
  }
});

test.each(Object.entries(FIGURES))('wherever the essay’s figure %s pauses', (_, figure) => {
  const problems: string[] = [];

  for (const variant of variantsOf(figure)) {
    const take = takeOf(figure, variant, () => instance);
    // The step buttons go to the middle of a sentence. The slider also reaches its ends, where messages land.
    const told = sentencesOf(figure, take).flatMap(({ start, end }) => [start, (start + end) / 2, end - 0.5]);

    for (const time of new Set([...take.stops, take.pause ?? take.stops[0]!, ...told])) {
      const scene = { ...sceneAt(figure, take, time), isAtRest: true };

      for (const isNarrow of [false, true]) {
        const layout = layoutOf(figure, take, isNarrow);
        const shapes = movingShapes(scene, layout, WORDS.scene, placeNotes(scene, layout, WORDS.scene));
        const covers = solidBoxes(shapes);
        const moment = `${variant}, ${time} ms, ${layout.width} px`;

        for (const [row, { name, role }] of scene.replicas.entries()) {
          const spot = layout.replicas[row]!;
          const half = 0.65 * layout.radius;
          const boxes = [{ x: spot.x - half, y: spot.y - half, width: 2 * half, height: 2 * half }];
          for (let column = 0; layout.trays && column < layout.trays.columns; column++)
            boxes.push(tileBox(spot, layout.trays, column, role === 'leader'));

          if (boxes.some((box) => covers.some((cover) => distance(cover, box) === 0)))
            problems.push(`${name} is hidden (${moment})`);
        }

        // Drawing no message at all would hide nothing either.
        const [messages] = shapes;
        const drawn = messages?.kind === 'group' ? messages.shapes.filter((one) => solidBoxes([one])[0]) : [];
        const expected = scene.flights.filter(({ bounce }) => bounce === undefined);
        if (drawn.length < expected.length) problems.push(`a message is missing (${moment})`);
      }
    }
  }
  expect(problems).toEqual([]);
});

async function pictureAt(id: string, caption: number, size = LAPTOP) {
  const { title, text } = tours.find((tour) => tour.id === id)!;
  const run = new PausedRun(instance, text);
  const captions = run.stopsAt(await run.tour());
  for (let nth = 0; nth < caption; nth++) captions.next();
  return run.pictureOn(size, choiceOfTour(title, text));
}

test.each([LAPTOP, { ...LAPTOP, width: 800, height: 440 }, PHONE])(
  'Figure 7 fits into $width px, with the letters of the paper',
  async (size) => {
    const { scene, labels } = await pictureAt('figure-7', 6, size);
    expect([scene.first, labels.layout.trays!.columns >= 12]).toEqual([1, true]);

    const letters = textsOf(restingShapes(scene, labels.layout)).filter((text) => text.startsWith('('));
    expect(letters.join('')).toBe('(a)(b)(c)(d)(e)(f)');
  },
);

test('in Figure 7, each follower answers the first check with one word', async () => {
  const { moving } = await pictureAt('figure-7', 7);
  expect(textsOf(moving).sort().join(' ')).toBe('rejected rejected rejected rejected stored stored');
});

test('Figure 7 ends without the rings of earlier repairs', async () => {
  const { scene } = await pictureAt('figure-7', 9);
  const ringed = scene.replicas.filter(({ log }) => log?.marks?.length).map(({ name }) => name);
  expect(ringed).toEqual(['S1', 'S4', 'S5']);
});

test('the tiles of a low table spell out their term', async () => {
  const { scene, labels } = await pictureAt('figure-8', 7, { ...PHONE, width: 683, height: 200 });
  expect(textsOf(restingShapes(scene, labels.layout))).toContainEqual(expect.stringMatching(/^term 2: /));
});

test('an earlier answer stays with its own request while a client waits', async () => {
  const { labels } = await pictureAt('sofajraft-lease-fixed', 6);
  const card = labels.cards.find(({ id }) => id === 'client-1')!;
  expect(textsOf(card.shapes)).toEqual(['to S1: get x', 'old', 'to S1: get x', 'waiting']);
});

test('in Figure 8 (b), the copies that cannot pass the wall cover no card', async () => {
  const { moving, labels } = await pictureAt('figure-8', 2);
  const covered = labels.cards.filter((card) => solidBoxes(moving).some((box) => distance(box, card) === 0));

  expect(labels.cards.length).toBeGreaterThan(0);
  expect(covered).toEqual([]);
});

test('Figure 8 ends with the deleted entries beside their logs', async () => {
  const { moving } = await pictureAt('figure-8', 7);
  expect(JSON.stringify(moving).match(/"text":"deleted"/g)).toHaveLength(3);
});

test.each(seeds(20))('in a table, no wall separates two connected replicas (seed %i)', (seed) => {
  const below = randomBelow(seed);
  const groups = Array.from({ length: 3 + below(5) }, () => below(3));
  const cuts = groups.map((own) =>
    groups.reduce((bits, other, row) => bits | (Number(other !== own) << row), 0),
  );
  const layout = layOutStage(LAPTOP, { replicas: groups.length, clients: 1 }, { view: 'table' });

  for (const side of sidesOf(cuts)) {
    // A little to the right of the circles, where a wall around a single one has ended.
    const [a, b] = [side[0]!, side.at(-1)!].map((row) => ({
      ...layout.replicas[row]!,
      x: layout.replicas[row]!.x + 1,
    }));
    expect(wallsOf(layout, sidesOf(cuts)).filter((wall) => crosses(wall, { a: a!, b: b! }))).toEqual([]);
  }
});
