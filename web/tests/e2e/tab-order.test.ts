/** A student's and a teacher's first jobs with Tab and Enter alone: no pointer, and no focus set from outside. */
import { fileURLToPath } from 'node:url';
import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import { starter } from '../../debugger/runtimes/starters';
import { violations } from './axe';
import { test } from './browser';

const LAPTOP = { viewport: { width: 1366, height: 768 }, panels: '' };
const SLOW = { timeout: 120_000 };

/** More presses than the longest list of the page has entries. */
const MAX_PRESSES = 50;

const hasFocus = (target: Locator) => target.evaluate((element) => element.matches(':focus'));

async function reaches(target: Locator, key = 'Tab'): Promise<void> {
  await target.waitFor(SLOW);
  for (let presses = 0; !(await hasFocus(target)); presses++) {
    expect(presses, `presses of ${key} to reach ${String(target)}`).toBeLessThan(MAX_PRESSES);
    await target.page().keyboard.press(key);
  }
}

async function presses(page: Page, name: string | RegExp, key = 'Tab'): Promise<void> {
  await reaches(page.getByRole('button', { name, exact: true }).first(), key);
  await page.keyboard.press('Enter');
}

async function follows(page: Page, name: string | RegExp): Promise<void> {
  await reaches(page.getByRole('link', { name, exact: true }));
  await page.keyboard.press('Enter');
}

async function isAccessible(page: Page): Promise<void> {
  const found = await violations(page);
  expect(found).toEqual([]);
}

test('a student gets from a failure to its line, mends it there and solves the step', async ({ visit }) => {
  const she = await visit(LAPTOP);
  const { page } = she;
  const { keyboard } = page;
  const editor = page.locator('.cm-content');
  await keyboard.press('Space');
  await follows(page, 'Debug');
  await follows(page, /^Write Raft/);
  await expect.poll(() => hasFocus(page.getByRole('heading', { name: 'Write Raft' }))).toBe(true);
  for (const name of ['Learn by writing it', 'JavaScript', 'Check and append entries'])
    await presses(page, name);

  const right = 'let index = msg.prevLogIndex;';
  const code = starter('javascript', 'complete').files['replica.js']!;
  await reaches(editor);
  await keyboard.press('Tab');
  await expect.poll(() => hasFocus(editor), { message: 'Tab passes through' }).toBe(false);
  await reaches(editor, 'Shift+Tab');
  await keyboard.press('ControlOrMeta+a');
  await keyboard.insertText(code.replace(right, `${right} this.log.splice(index + 1);`));
  await keyboard.press('Escape');
  await presses(page, 'Check', 'Shift+Tab');
  await reaches(page.getByRole('button', { name: /^write-append\.js:\d+ in takeEntries/ }));
  // The check sees only a later refusal. The story adds the line that lost the entry.
  await page.locator('.finding', { hasText: /had entry \d+, and removed it.*splice/ }).waitFor();
  // A screen reader hears the failure once.
  const spoken = page.locator(':is([role="status"], [role="alert"]):visible', { hasText: '(§5.' });
  await expect.poll(() => spoken.count()).toBe(1);
  await keyboard.press('Enter');
  await expect.poll(() => hasFocus(editor)).toBe(true);
  const line = code.split('\n').findIndex((text) => text.includes(right)) + 1;
  await page.getByRole('button', { name: `When did line ${line} run?` }).waitFor();
  await isAccessible(page);

  await keyboard.press('Shift+End');
  await keyboard.insertText(right);
  await keyboard.press('Escape');
  await presses(page, 'Check', 'Shift+Tab');
  await page.getByText(/^Solved/).waitFor(SLOW);
  await isAccessible(page);
});

test('a teacher sets a course with a step, reads what a salt is, and sees who is missing what', async ({
  visit,
}) => {
  const { page } = await visit(LAPTOP);
  const { keyboard } = page;
  await keyboard.press('Space');
  await follows(page, 'Teach');
  for (const name of [/^Two leaders at once/, /^Check and append entries/]) {
    await reaches(page.getByRole('checkbox', { name }));
    await keyboard.press('Space');
  }
  await page.getByText(/^A salt is an optional secret/).waitFor();
  await presses(page, 'Generate');
  await reaches(page.getByRole('radio', { name: 'Create an assignment' }));
  await keyboard.press('ArrowRight');
  // Playwright turns on its interception without waiting for it, and a key could get there first.
  const choosing = page.waitForEvent('filechooser', SLOW);
  await reaches(page.getByRole('main').getByRole('button', { name: 'Choose files…' }));
  await keyboard.press('Space');
  const chooser = await choosing;
  await chooser.setFiles(fileURLToPath(new URL('../stored/hand-ins/two-leaders.json', import.meta.url)));
  await presses(page, /^100 %/);
  await page.getByRole('heading', { name: 'ada: Two leaders at once' }).waitFor();
  const texts = (row: number) => page.getByRole('row').nth(row).locator('th, td').allInnerTexts();
  await expect
    .poll(() => texts(0))
    .toEqual(['Student', 'Total of 2', 'Missing', 'Two leaders at once', 'Check and append entries']);
  await expect.poll(() => texts(1)).toEqual(['ada', '1', '1', expect.stringMatching(/^100 %/), 'missing']);
  await isAccessible(page);
});
