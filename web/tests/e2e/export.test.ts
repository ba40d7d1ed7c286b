import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { dialog, opensExport, saves, textOf } from '../parts/export';
import { test } from './browser';

test('the stage saves as a self-contained SVG and as a PNG of twice its size', async ({ visit }) => {
  const she = await visit();
  await opensExport(she);
  const svg = await saves(she, 'Stage', 'SVG');
  expect(svg.suggestedFilename()).toBe('orderly-stage.svg');
  const text = await textOf(svg);
  expect(text).not.toMatch(/var\(|url\(|href|style|class/);
  const png = readFileSync(await (await saves(she, 'Stage', 'PNG')).path()).toString('base64');
  await dialog(she).getByText('Saved orderly-stage.png.').waitFor();

  const elsewhere = await she.page.context().newPage();
  const found = await elsewhere.evaluate(
    async ([source, picture]) => {
      const parsed = new DOMParser().parseFromString(source, 'image/svg+xml');
      const image = new Image();
      image.src = `data:image/png;base64,${picture}`;
      await image.decode();
      return {
        error: parsed.querySelector('parsererror')?.textContent ?? null,
        names: [...parsed.querySelectorAll('g > title')].map((title) => title.textContent),
        size: ['width', 'height'].map((side) => 2 * Number(parsed.documentElement.getAttribute(side))),
        png: [image.width, image.height],
        words: [...parsed.querySelectorAll('text')].map((word) => word.textContent),
      };
    },
    [text, png] as const,
  );
  expect(found.error).toBeNull();
  expect(found.names).toContain('S1, leader, term 1, up');
  expect(found.png).toEqual(found.size);
  expect(found.words).toContainEqual(
    expect.stringMatching(/^Orderly, seed \d+ · 230\.0 ms · run [0-9a-f]{16}$/),
  );
  expect(found.words).toContainEqual(expect.stringMatching(/^AppendEntries$/));
});

test('the run returns to its moment after a film is exported or cancelled', async ({ visit }) => {
  const she = await visit();
  await opensExport(she);
  const hash = await she.hash();
  const film = dialog(she).getByRole('region', { name: 'Video' });
  await film.getByLabel('From').fill('300');
  await film.getByText('The end must come after the start.').waitFor();
  await film.getByLabel('From').fill('190');
  await film.getByLabel('Speed').selectOption('1/10×');
  await film.getByText('The video will be 0.4 s long.').waitFor();
  const [download] = await Promise.all([
    she.page.waitForEvent('download'),
    film.getByRole('button', { name: 'Record' }).click(),
  ]);
  expect(download.suggestedFilename()).toBe('orderly-stage.webm');
  const bytes = readFileSync(await download.path());
  // The magic number of EBML, WebM's container format.
  expect(bytes.subarray(0, 4).toString('hex')).toBe('1a45dfa3');
  expect(bytes.length).toBeGreaterThan(2000);
  await dialog(she).getByText('Saved orderly-stage.webm.').waitFor();
  await expect.poll(async () => [await she.hash(), await she.clock()]).toEqual([hash, 230]);

  await film.getByLabel('From').fill('0');
  await film.getByLabel('Speed').selectOption('1/100×');
  await film.getByRole('button', { name: 'Record' }).click();
  await expect.poll(() => she.clock()).toBeLessThan(200);
  await dialog(she).getByRole('button', { name: 'Stop' }).click();
  await expect.poll(() => she.hash()).toBe(hash);
  await expect.poll(() => she.clock()).toBe(230);
  await dialog(she).getByRole('button', { name: 'Record' }).and(she.page.locator(':enabled')).waitFor();
});
