/** The page under a person's own settings: zoom, forced colors, reduced motion and a keyboard. */
import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import { test } from './browser';

const LESSON = '#lesson.07-who-may-lead';

test('at 400% zoom, the lesson, the stage and the logs can be reached by scrolling', async ({ open }) => {
  const page = await open({ viewport: { width: 320, height: 256 }, at: LESSON, panels: '' });
  const heightOf = (selector: string) =>
    page
      .locator(selector)
      .first()
      .evaluate((part) => part.clientHeight);

  await expect.poll(() => heightOf('.guide-body')).toBeGreaterThan(100);
  await expect.poll(() => heightOf('.scene')).toBeGreaterThan(240);
  await expect.poll(() => page.locator('.scene-field').getAttribute('data-logs')).toMatch(/ of [2-9]$/);
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);

  await page.mouse.move(160, 24);
  await page.mouse.wheel(0, 300);
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
});

test('with forced colors, the logs keep the colors of their terms', async ({ visit }) => {
  const she = await visit({ at: LESSON, panels: '', forcedColors: 'active', painted: true });
  const hasFirstTermColor = () =>
    she.stage.locator('canvas').evaluate((canvas: HTMLCanvasElement) => {
      // A worker owns the canvas, so only a copy can be read.
      const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext('2d')!;
      copy.drawImage(canvas, 0, 0);
      const { data } = copy.getImageData(0, 0, canvas.width, canvas.height);
      return data.some(
        (red, at) => at % 4 === 0 && [red, data[at + 1], data[at + 2]].join() === '158,202,233',
      );
    });
  await expect.poll(hasFirstTermColor).toBe(true);
});

test('with reduced motion, the introduction waits until it is started', async ({ open }) => {
  const page = await open({ panels: null, reducedMotion: 'reduce' });
  const start = page.getByRole('button', { name: 'Start', exact: true });
  await start.waitFor();
  await expect.poll(() => page.locator('.digits').getAttribute('data-us')).toBe('0');

  await start.press('Enter');
  await expect.poll(() => page.locator('.digits').getAttribute('data-us')).not.toBe('0');
});

test('when the focused button disappears, the focus stays in its panel', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(400, ORDERLY);
  await she.page.keyboard.press('1');
  await she.inspector.getByRole('button', { name: 'Deselect' }).press('Enter');
  await she.inspector.getByRole('button', { name: 'Deselect' }).waitFor({ state: 'detached' });
  await expect
    .poll(() => she.inspector.evaluate((panel) => panel.contains(document.activeElement)))
    .toBe(true);
});
