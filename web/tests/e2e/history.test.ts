import { readFile } from 'node:fs/promises';
import { expect } from 'vitest';
import { ASKED } from '../clusters';
import { chart, standsOnHistory, statusLine } from '../parts/history';
import type { Person } from '../person';
import { test } from './browser';

/** The times on the axis, in ms. */
async function times(she: Person): Promise<number[]> {
  const all = await she.history.locator('.h-time').allTextContents();
  return all.map((text) => parseFloat(text) * (text.endsWith('ms') ? 1 : 1000));
}

test('a click goes to a moment, the wheel zooms and a drag pans', async ({ visit }) => {
  const she = await visit();
  await standsOnHistory(she, 800, ASKED);
  const { x, y, width } = (await chart(she).boundingBox())!;
  const whole = await times(she);
  await she.page.mouse.move(x + width / 2, y + 70);
  await she.page.mouse.wheel(0, -700);
  await expect.poll(async () => (await times(she)).at(-1)).toBeLessThan(whole.at(-1)!);
  const near = await times(she);
  await she.drags({ x: x + width / 2, y: y + 70 }, { x: x + width / 2 - 200, y: y + 70 });
  await expect.poll(async () => (await times(she))[0]).toBeGreaterThan(near[0]!);
  await she.history.getByRole('button', { name: 'Fit' }).click();
  await expect.poll(() => times(she)).toEqual(whole);

  const bar = she.history.locator('.h-text', { hasText: 'put' }).first();
  await she.history.getByRole('button', { name: 'Zoom in' }).click();
  await bar.click({ force: true });
  await expect.poll(() => she.clock()).toBeLessThan(800);
  await she.standsStill();
  await statusLine(she)
    .getByText(`sent at ${(await she.clock()).toFixed(3).slice(0, -2)} ms`)
    .waitFor();
});

test('the chart saves as a PNG and as a self-contained SVG in light colours', async ({ visit }) => {
  const she = await visit({ colorScheme: 'dark' });
  await standsOnHistory(she, 800, ASKED);
  const [png] = await Promise.all([
    she.page.waitForEvent('download'),
    she.history.getByRole('button', { name: 'PNG' }).click(),
  ]);
  expect(png.suggestedFilename()).toBe('asked-seed-7-history.png');
  const bytes = await readFile(await png.path());
  expect(bytes.subarray(1, 4).toString('latin1')).toBe('PNG');
  // The PNG header holds twice the chart's width.
  const width = await she.history.locator('.history-rows').evaluate((rows) => rows.clientWidth);
  expect(bytes.readUInt32BE(16)).toBe(2 * (width + 32));

  const [download] = await Promise.all([
    she.page.waitForEvent('download'),
    she.history.getByRole('button', { name: 'SVG' }).click(),
  ]);
  expect(download.suggestedFilename()).toBe('asked-seed-7-history.svg');
  const text = await readFile(await download.path(), 'utf8');
  expect(text).not.toMatch(/var\(|url\(|href/);
  expect(text).toContain('fill="rgb(255, 255, 255)"');
  // Use a blank page: our content security policy would block the SVG's styles.
  const elsewhere = await she.page.context().newPage();
  const found = await elsewhere.evaluate((svg) => {
    const parsed = new DOMParser().parseFromString(svg, 'image/svg+xml');
    return {
      error: parsed.querySelector('parsererror')?.textContent ?? null,
      bars: parsed.querySelectorAll('.h-bar').length,
      clients: [...parsed.querySelectorAll('.h-client')].map((text) => text.textContent),
    };
  }, text);
  expect(found).toMatchObject({ error: null, clients: ['Asked, seed 7', 'C1', 'C2'] });
  expect(found.bars).toBeGreaterThan(0);
});
