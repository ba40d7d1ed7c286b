import { expect } from 'vitest';
import { PAPER_EXAMPLES } from '../../src/puzzles/logs/examples';
import { puzzleFragment } from '../../src/share/puzzle-link';
import { violations } from './axe';
import { test } from './browser';
import { PHONE } from './tabs';

test('the puzzles fit a phone, pass axe, and print only the exam', async ({ open }) => {
  const page = await open({ viewport: PHONE, at: '#puzzles', colorScheme: 'light', deviceScaleFactor: 0.25 });
  const dialog = page.getByRole('main', { name: 'Log puzzles' });
  const press = (name: string) => dialog.getByRole('button', { name, exact: true }).click();
  const check = async (part: string): Promise<void> => {
    const found = await violations(page, true);
    const overflow = await dialog.locator('.place-body').evaluate((box) => box.scrollWidth - box.clientWidth);
    expect({ found, overflow }, part).toEqual({ found: [], overflow: 0 });
  };
  await dialog.getByRole('button', { name: 'Who can win?' }).click();
  await check('the votes');

  await dialog.getByRole('radio', { name: 'Practice' }).click();
  await press('Show the solution');
  await dialog.getByRole('region', { name: 'Solution' }).waitFor();
  await check('a solution');

  await page.evaluate(() => void (window.print = () => undefined));
  await dialog.getByRole('radio', { name: 'Print an exam' }).click();
  await press('Print 4 exams');
  await page.locator('.exam-print').waitFor({ state: 'attached' });
  await page.emulateMedia({ media: 'print' });
  await expect.poll(() => page.getByRole('article').count()).toBe(4);
  await expect.poll(() => dialog.isVisible()).toBe(false);
});

test('on a phone, the game of Figure 7 scrolls instead of shrinking', async ({ open }) => {
  const { lines } = PAPER_EXAMPLES.find(({ title }) => title === 'Figure 7')!;
  const at = await puzzleFragment({ logs: lines.join('\n'), topic: 'play' });
  const page = await open({ viewport: PHONE, at, colorScheme: 'light' });
  await page.getByRole('button', { name: 'Play the leader', exact: true }).click();

  const { smallest, scrolled } = await page.getByRole('figure', { name: 'The game' }).evaluate((figure) => {
    const texts = [...figure.querySelectorAll('text')];
    const sizes = texts.map((text) => Number(text.getAttribute('font-size')) * text.getScreenCTM()!.a);
    figure.scrollLeft = 100;
    return { smallest: Math.min(...sizes), scrolled: figure.scrollLeft };
  });
  expect(smallest).toBeGreaterThanOrEqual(11);
  expect(scrolled).toBe(100);

  const found = await violations(page, true);
  expect(found).toEqual([]);
});
