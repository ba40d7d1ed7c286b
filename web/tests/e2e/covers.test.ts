/** The pixels of the stage's messages, on random visits. */
import type { Browser, Page } from 'playwright-core';
import { build, type Rolldown } from 'vite';
import { afterEach, expect, vi } from 'vitest';
import { arrange, boxOfMessage } from '../../src/stage/messages/arrangement';
import { grown, type Box } from '../../src/stage/draw/shapes';
import { boxOf, pointBox, touches } from '../../src/stage/layout/label-layout';
import { tileBox } from '../../src/stage/layout/trays';
import { signScale } from '../../src/stage/messages/signs';
import { randomVisit, type SeenMoment } from '../unit/guided-stage';
import { test } from './browser';
import type * as Probe from './covers-probe';

declare const probe: typeof Probe;

afterEach(() => void vi.unstubAllGlobals());

async function probePage(browser: Browser): Promise<Page> {
  const [bundle] = (await build({
    configFile: false,
    logLevel: 'warn',
    build: { write: false, lib: { entry: 'tests/e2e/covers-probe.ts', name: 'probe', formats: ['iife'] } },
  })) as Rolldown.RolldownOutput[];

  const page = await browser.newPage();
  await page.addStyleTag({ path: 'src/tokens.css' });
  await page.addScriptTag({ content: bundle!.output[0].code });
  return page;
}

/** The names, entries and labels, without their round corners and blended edges. */
function readableIn({ scene, layout, labels }: SeenMoment): Box[] {
  const names = layout.replicas.map((spot) => grown(pointBox(spot), 0.6 * layout.radius));
  const entries = scene.replicas.flatMap(({ log, role }, row) =>
    log!.tiles.flatMap((tile, column) =>
      tile ? grown(tileBox(layout.replicas[row]!, layout.trays!, column, role === 'leader'), -5) : [],
    ),
  );
  const cards = labels.cards.filter(({ id }) => !id.startsWith('client'));
  return [...names, ...entries, ...cards.map((card) => grown(card, -2))];
}

function hasMessageOnText(moment: SeenMoment): boolean {
  const boxes = readableIn(moment);
  return arrange(moment).messages.some((message) => boxes.some((box) => touches(box, boxOfMessage(message))));
}

const PICTURES = 20;

test.for([
  ['ring', 1000],
  ['table', 8919],
  ['phone', 16838],
] as const)(
  'in a %s with seed %i, no message changes a name, count or entry',
  async ([screen, seed], { browser }) => {
    const page = await probePage(browser);
    const busy = (await randomVisit(screen, seed, 5)).filter(hasMessageOnText);
    expect(busy.length).toBeGreaterThan(5);
    let withMessages = 0;

    for (let nth = 0; nth < PICTURES; nth++) {
      const seen = busy[Math.floor((nth * busy.length) / PICTURES)]!;
      const moment = { ...seen, labels: { taken: seen.labels.taken, inFront: seen.labels.inFront } };
      // Crosses fade in real time, so they would differ between two pictures.
      moment.picture.dropped = new Float64Array();

      const boxes = readableIn(seen);
      const stage = boxOf({ ...seen.layout, x: 0, y: 0 });
      const given: Parameters<typeof Probe.changes> = [moment, [stage, ...boxes]];
      const [isDrawn, ...changed] = await page.evaluate(
        (all) => probe.changes(...(all as typeof given)),
        given as unknown,
      );
      expect(
        boxes.filter((_, at) => changed[at]),
        `at ${seen.picture.now}`,
      ).toEqual([]);
      withMessages += Number(isDrawn);
    }
    // In some of these pictures, every message is behind something.
    expect(withMessages).toBeGreaterThan(PICTURES / 2);
    await page.close();
  },
);

test('a batch of signs is cut at the edges, and leaves nothing for the next one', async ({ browser }) => {
  const page = await probePage(browser);
  const atEdges = [
    { x: -1, y: -1 },
    { x: 4, y: 1 },
    { x: 9, y: 0 },
  ];
  const pictures = await page.evaluate(
    (batches) => probe.batchPictures(batches),
    [
      atEdges,
      [
        { x: 1, y: 0 },
        { x: 3, y: 2 },
      ],
      [],
    ],
  );

  expect(pictures).toEqual([
    ['#....', '....#', '....#'],
    ['.##..', '.##..', '...##'],
    ['.....', '.....', '.....'],
  ]);
  await page.close();
});

test('every sign is at least 10 px wide, even among thousands on a small ring', async ({ browser }) => {
  const page = await probePage(browser);
  for (const scale of [signScale(12, 1), signScale(28, 1), signScale(40, 1), signScale(12, 2000)]) {
    const width = await page.evaluate((one) => probe.narrowestSign(one), scale);
    expect(width).toBeGreaterThanOrEqual(10);
  }
  await page.close();
});
