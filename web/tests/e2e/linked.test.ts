import { expect } from 'vitest';
import { grown } from '../../src/stage/draw/shapes';
import { centerOf } from '../../src/stage/layout/label-layout';
import { tileBox } from '../../src/stage/layout/trays';
import { layOutStage } from '../../src/stage/layout/stage-layout';
import { ORDERLY } from '../clusters';
import type { Person } from '../person';
import { test } from './browser';
import { WITH_CANVAS } from './canvas';

/** At 230 ms the entry of C1's put, which is number 2, is half-way to all followers. */
const PUT = {
  ...ORDERLY,
  title: 'A put',
  view: 'table',
  actions: [
    ...ORDERLY.actions,
    { at_ms: 200, do: 'request', client: 'C1', to: 'S1', op: 'put', key: 'x', value: '1' },
  ],
};

/** In a table, the place of the second entry in S1's log. */
async function secondEntry(she: Person) {
  const scene = (await she.stage.locator('.scene').boundingBox())!;
  const { replicas, trays } = layOutStage(
    scene,
    { replicas: 5, clients: ORDERLY.clients },
    { view: 'table' },
  );
  return { scene, tile: tileBox(replicas[0]!, trays!, 1) };
}

async function hoversEntry(she: Person): Promise<void> {
  const { scene, tile } = await secondEntry(she);
  await she.page.mouse.move(scene.x + centerOf(tile).x, scene.y + centerOf(tile).y);
}

/** The pixels of that entry and around it. */
async function picture(she: Person): Promise<string> {
  await she.seesPictures(3);
  return she.stage
    .locator('canvas')
    .evaluate(
      (canvas: HTMLCanvasElement, { x, y, width, height }) =>
        canvas.getContext('2d')!.getImageData(x, y, width, height).data.join(),
      grown((await secondEntry(she)).tile, 5),
    );
}

test('hovering a message highlights its entries, and hovering an entry highlights its events', async ({
  visit,
}) => {
  const she = await visit(WITH_CANVAS);
  await she.standsAt(230, PUT);
  await she.page.mouse.move(700, 60);
  const plain = await picture(she);

  const message = await she.onTheWay('S1', 'S3', 0.5);
  // Halfway, a tile has reached its receiver's row.
  await she.page.mouse.move(message.x, (await she.placeOf('S3')).y);
  await expect.poll(() => picture(she)).not.toBe(plain);
  await she.page.mouse.move(700, 60);
  await expect.poll(() => picture(she)).toBe(plain);

  await hoversEntry(she);
  const marked = () =>
    she.events
      .locator('.event')
      .evaluateAll((rows) =>
        rows
          .filter((row) => getComputedStyle(row).backgroundColor !== 'rgba(0, 0, 0, 0)')
          .map((row) => row.querySelector('.text')?.textContent.trim()),
      );
  await expect.poll(marked).toEqual(['S1 appends put x=1 at 2, term 1']);
  await expect
    .poll(() => she.stage.locator('.entry-tip > *').allTextContents())
    .toEqual(['put x=1', 'index 2, term 1, not known here to be committed', 'on S1']);
});

test('the logs stay above the diagram and the history, and a request and its entry highlight each other', async ({
  visit,
}) => {
  const she = await visit(WITH_CANVAS);
  await she.standsAt(400, PUT);
  await she.page.keyboard.press(';');
  await she.diagram.waitFor();
  await she.history.waitFor();
  const [diagram, history] = [await she.diagram.boundingBox(), await she.history.boundingBox()];
  expect(diagram!.x + diagram!.width).toBeLessThanOrEqual(history!.x);
  expect([diagram!.y, diagram!.height]).toEqual([history!.y, history!.height]);
  await expect.poll(() => she.logsOnStage()).toMatch(/^table/);

  const bar = she.history.locator('.history-rows .h-bar').first();
  await bar.waitFor();
  await she.page.mouse.move(700, 60);
  const plain = await picture(she);

  const asked = (await bar.boundingBox())!;
  await she.page.mouse.move(asked.x + asked.width / 2, asked.y + asked.height / 2);
  await expect.poll(() => picture(she)).not.toBe(plain);
  await she.page.mouse.move(700, 60);
  await expect.poll(() => picture(she)).toBe(plain);

  const linked = she.history.locator('.h-linked');
  await expect.poll(() => linked.count()).toBe(0);
  await hoversEntry(she);
  await linked.waitFor({ state: 'attached' });

  await she.page.keyboard.press('y');
  await she.history.waitFor({ state: 'detached' });
  await expect.poll(() => she.logs.count()).toBe(1);
});
