/** Typed code survives links, reloads, other tabs and a full disk, in a real IndexedDB. */
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { writesExercise } from '../../../tests/parts/teach';
import { opensWrite } from '../../../tests/parts/site';
import { programFile, programFragment } from '../../../src/share/shared-program';
import { test } from '../../../tests/e2e/browser';

const RUN = { test: null, seed: 1, amongOurs: true, meanings: {}, actions: [], now: 0 };
const STEP = { id: 'week-2', title: 'Votes', text: 'Vote.', checks: [], faults: [], schedules: 1 };
const STARTER = { ...RUN, main: 'week-2.js', files: { 'week-2.js': '// TODO' }, step: STEP };

const FIRST_STEP = 'Answer a vote Start here';

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first().click();

const code = (page: Page) => page.locator('.bench .cm-content').innerText();

async function type(page: Page, text: string): Promise<void> {
  const editor = page.locator('.bench .cm-content');
  // `press` does not wait while the editor is hidden behind the list of steps.
  await editor.waitFor();
  await editor.press('ControlOrMeta+End');
  await page.keyboard.type(text);
}

test('a teacher’s link reopens the student’s code, and Write stays open after a reload', async ({
  visit,
}) => {
  const link = await programFragment(STARTER);
  const she = await visit({ at: link });
  const { page } = she;
  await type(page, ' mine');
  await page.waitForFunction(() => !location.hash.startsWith('#program'));
  await page.reload();
  await expect.poll(() => code(page)).toBe('// TODO mine');

  const address = page.url().split('#')[0]!;
  await page.goto(`${address}favicon.svg`);
  await page.goto(address + link);
  await she.seesNotice(/we opened your code/);
  await expect.poll(() => code(page)).toBe('// TODO mine');
  await press(page, 'Open the original');
  await expect.poll(() => code(page)).toBe('// TODO');

  await press(page, 'Steps and programs');
  await press(page, 'Delete week-2.js');
  await press(page, 'Delete it for good?');
  await expect.poll(() => page.locator('.works li').count()).toBe(1);
  await page.reload();
  await press(page, 'Steps and programs');
  await expect.poll(() => page.locator('.works li').count()).toBe(1);
});

test('a step opens with the typed code, also in another tab', async ({ visit }) => {
  const { page } = await visit();
  await opensWrite(page);
  for (const name of ['Learn by writing it', 'JavaScript', FIRST_STEP]) await press(page, name);
  await type(page, '// mine');
  await press(page, 'Options');
  await page.getByRole('menuitem', { name: 'Reset to the starter' }).click();
  await expect.poll(() => code(page)).not.toContain('// mine');
  const other = await page.context().newPage();
  await other.goto(page.url());
  await opensWrite(other);
  for (const name of ['Steps and programs', FIRST_STEP]) await press(other, name);
  await type(other, ' too');
  await expect.poll(() => code(other)).toContain('// mine too');
});

test('if storage fails, the page asks before it opens another program', async ({ visit }) => {
  const { page } = await visit({
    at: await programFragment(STARTER),
    before: (tab) =>
      tab.addInitScript(() => {
        IDBObjectStore.prototype.put = () => {
          throw new DOMException('full', 'QuotaExceededError');
        };
      }),
  });
  await type(page, ' mine');
  for (const name of ['Steps and programs', 'Bring your own', 'Complete Raft']) await press(page, name);
  await expect
    .poll(() => page.locator('.bench-warning').innerText())
    .toMatch(/storage is full.*week-2\.js.*before you open another program/);
  await expect.poll(() => page.locator('.works li:has(em)').innerText()).toContain('week-2.js');
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, 'Save and open')]);
  const path = await file.path();
  expect(readFileSync(path, 'utf8')).toContain('// TODO mine');
  await expect.poll(() => code(page)).toContain('A key-value store on Raft');
});

test('a teacher’s draft of release 0.1 opens, and a file does not replace its solution', async ({
  visit,
}) => {
  const stored = readFileSync(
    new URL('../../../tests/stored/local-storage-of-teacher.json', import.meta.url),
    'utf8',
  );
  const she = await visit();
  const { page } = she;
  await page.evaluate((all) => void Object.assign(localStorage, JSON.parse(all)), stored);
  await page.evaluate(() => (location.hash = '#teach'));
  await writesExercise(page);
  await page.getByRole('radio', { name: 'Coding step' }).click();
  const id = () => page.locator('#step-id').inputValue();
  await expect.poll(id).toBe('week-5-beats');
  await page
    .locator('.site-place input[type=file]')
    .first()
    .setInputFiles({
      name: 'a.json',
      mimeType: 'application/json',
      buffer: Buffer.from(programFile(STARTER)),
    });
  await expect.poll(id).toBe('week-2');
  await page.keyboard.press('Escape');
  await opensWrite(page);
  for (const name of ['Steps and programs', 'Open replica.js']) await press(page, name);
  await expect.poll(() => code(page)).toContain('A key-value store on Raft');
});
