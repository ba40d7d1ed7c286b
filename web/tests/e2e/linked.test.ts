import type { Locator } from 'playwright-core';
import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import { test } from './browser';

/** At 230 ms the entry of C1's put, which is number 2, is half-way to all followers. */
const PUT = {
  ...ORDERLY,
  title: 'A put',
  actions: [
    ...ORDERLY.actions,
    { at_ms: 200, do: 'request', client: 'C1', to: 'S1', op: 'put', key: 'x', value: '1' },
  ],
};

const picture = (canvas: Locator): Promise<string> =>
  canvas.evaluate((drawn) => (drawn as HTMLCanvasElement).toDataURL());

test('hovering a message highlights its entries, and hovering an entry highlights its events', async ({
  visit,
}) => {
  const she = await visit();
  await she.picks('View', 'Whole logs');
  await she.standsAt(230, PUT);
  const canvas = she.logs.locator('.logs-canvas');
  await she.page.mouse.move(700, 60);
  const plain = await picture(canvas);

  const message = await she.onTheWay('S1', 'S3', 0.5);
  await she.page.mouse.move(message.x, message.y);
  await expect.poll(() => picture(canvas)).not.toBe(plain);
  await she.page.mouse.move(700, 60);
  await expect.poll(() => picture(canvas)).toBe(plain);

  const box = (await canvas.boundingBox())!;
  // The second entry in the log of S1.
  await she.page.mouse.move(box.x + 90, box.y + 35);
  const marked = () =>
    she.events
      .locator('.event')
      .evaluateAll((rows) =>
        rows
          .filter((row) => getComputedStyle(row).backgroundColor !== 'rgba(0, 0, 0, 0)')
          .map((row) => row.querySelector('.text')?.textContent.trim()),
      );
  await expect.poll(marked).toEqual(['S1 appends put x=1 at 2, term 1']);
});

test('logs open beside the diagram or the history, and a request and its entry highlight each other', async ({
  visit,
}) => {
  const she = await visit();
  await she.picks('View', 'Whole logs');
  await she.standsAt(400, PUT);
  await she.page.keyboard.press(';');
  await she.diagram.waitFor();
  const [logs, diagram] = [await she.logs.boundingBox(), await she.diagram.boundingBox()];
  expect(logs!.x + logs!.width).toBeLessThanOrEqual(diagram!.x);
  expect([logs!.y, logs!.height]).toEqual([diagram!.y, diagram!.height]);

  await she.page.keyboard.press('y');
  await she.history.waitFor();
  await expect.poll(async () => [await she.logs.count(), await she.diagram.count()]).toEqual([1, 0]);

  const bar = she.history.locator('.history-rows .h-bar').first();
  await bar.waitFor();
  const canvas = she.logs.locator('.logs-canvas');
  await she.page.mouse.move(700, 60);
  const plain = await picture(canvas);

  const asked = (await bar.boundingBox())!;
  await she.page.mouse.move(asked.x + asked.width / 2, asked.y + asked.height / 2);
  await expect.poll(() => picture(canvas)).not.toBe(plain);
  await she.page.mouse.move(700, 60);
  await expect.poll(() => picture(canvas)).toBe(plain);

  const linked = she.history.locator('.h-linked');
  await expect.poll(() => linked.count()).toBe(0);
  const box = (await canvas.boundingBox())!;
  await she.page.mouse.move(box.x + 90, box.y + 35);
  await linked.waitFor({ state: 'attached' });

  await she.page.keyboard.press('y');
  await she.history.waitFor({ state: 'detached' });
  await expect.poll(() => she.logs.count()).toBe(1);
});
