/** Buttons that float above the page cover nothing that the reader needs. */
import type { Locator } from 'playwright-core';
import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import { test } from './browser';
import { WITH_CANVAS } from './canvas';

const LAPTOP = { width: 1280, height: 800 };
const WITH_LOGS = { ...ORDERLY, workload: { rate: 6 } };

/** Whether the canvas has a log below this element. Nothing else on it is opaque for that wide a stretch. */
const liesOnLog = (element: Locator): Promise<boolean> =>
  element.evaluate((one) => {
    const EDGE = 4;
    const canvas = document.querySelector<HTMLCanvasElement>('canvas.scene-canvas')!;
    const [box, origin] = [one.getBoundingClientRect(), canvas.getBoundingClientRect()];
    const [left, top] = [box.left - origin.left + EDGE, box.top - origin.top + EDGE];
    const { data } = canvas
      .getContext('2d')!
      .getImageData(left, top, box.width - 2 * EDGE, box.height - 2 * EDGE);

    const pixels = Array.from(new Uint32Array(data.buffer), (pixel) => (pixel >>> 24 === 255 ? '#' : '.'));
    return pixels.join('').includes('#'.repeat(40));
  });

test("above the diagram, a replica's buttons cover no log", async ({ visit }) => {
  const she = await visit({ ...WITH_CANVAS, panels: 'diagram', viewport: LAPTOP });
  await she.standsAt(900, WITH_LOGS);
  await expect.poll(() => liesOnLog(she.stage.locator('.scene'))).toBe(true);

  for (const number of '12345') {
    await she.stage.press(number);
    const bar = she.stage.getByRole('group', { name: `Actions for S${number}` });
    await expect.poll(() => liesOnLog(bar), { message: `S${number}` }).toBe(false);
  }

  // The details leave no free place, and have the same buttons.
  await she.stage.getByRole('button', { name: 'Details' }).click();
  await she.stage.getByRole('group', { name: 'Actions for S5' }).waitFor({ state: 'hidden' });
  await she.page.getByRole('region', { name: 'Details' }).getByRole('button', { name: 'Isolate' }).waitFor();
});

test('the icons of scrolled details lie on no row', async ({ visit }) => {
  const she = await visit({ panels: 'inspector events', viewport: LAPTOP });
  await she.standsAt(900, WITH_LOGS);
  await she.stage.press('1');

  const details = she.page.getByRole('region', { name: 'Details' });
  await details.getByRole('heading', { name: 'More actions' }).waitFor();
  await details.evaluate((panel) => panel.scrollTo(0, 170));

  const isRowBesideIcons = () =>
    details.evaluate((panel) => {
      const { left, top, height } = panel.nextElementSibling!.getBoundingClientRect();
      return panel.contains(document.elementFromPoint(left - 4, top + height / 2));
    });
  await expect.poll(isRowBesideIcons).toBe(false);

  // The heading has its own buttons in that place.
  await details.evaluate((panel) => panel.scrollTo(0, 0));
  await expect.poll(isRowBesideIcons).toBe(true);
});

test("beside a table of nine, a replica's buttons cover no other replica", async ({ visit }) => {
  const she = await visit({ panels: '', viewport: { width: 1366, height: 768 } });
  await she.standsAt(900, { ...WITH_LOGS, replicas: 9 });
  await she.showsTable();

  const coveredCircles = (bar: Locator) =>
    bar.evaluate((one) => {
      const { left, right, top, bottom } = one.getBoundingClientRect();
      const circles = [...document.querySelectorAll('.replica .body')];
      const boxes = circles.map((circle) => circle.getBoundingClientRect());
      return boxes.filter(
        (box) => box.left < right && box.right > left && box.top < bottom && box.bottom > top,
      ).length;
    });

  for (const number of '139') {
    await she.stage.press(number);
    const bar = she.stage.getByRole('group', { name: `Actions for S${number}` });
    await expect.poll(() => coveredCircles(bar), { message: `S${number}` }).toBe(0);
  }
});
