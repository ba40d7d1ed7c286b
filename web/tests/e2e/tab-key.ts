/** Using the page with Tab and Enter alone. */
import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import { violations } from './axe';

export const LAPTOP = { viewport: { width: 1366, height: 768 }, panels: '' };
export const SLOW = { timeout: 120_000 };

/** More presses than the longest list of the page has entries. */
const MAX_PRESSES = 50;

export const hasFocus = (target: Locator) => target.evaluate((element) => element.matches(':focus'));

export async function reaches(target: Locator, key = 'Tab'): Promise<void> {
  await target.waitFor(SLOW);
  for (let presses = 0; !(await hasFocus(target)); presses++) {
    expect(presses, `presses of ${key} to reach ${String(target)}`).toBeLessThan(MAX_PRESSES);
    await target.page().keyboard.press(key);
  }
}

export async function presses(page: Page, name: string | RegExp, key = 'Tab'): Promise<void> {
  await reaches(page.getByRole('button', { name, exact: true }).first(), key);
  await page.keyboard.press('Enter');
}

export async function follows(page: Page, name: string | RegExp): Promise<void> {
  await reaches(page.getByRole('link', { name, exact: true }));
  await page.keyboard.press('Enter');
}

export async function isAccessible(page: Page): Promise<void> {
  const found = await violations(page);
  expect(found).toEqual([]);
}
