import { expect } from 'vitest';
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
