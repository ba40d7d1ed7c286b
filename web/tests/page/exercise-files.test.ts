/** Files other than exercises, opened in "Write an exercise". */
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { courseFileOf } from '../../src/share/course-link';
import example from '../../src/teach/write/example.exercise.json';
import { dialogOf } from '../parts/teach';
import { test } from './page';

const ASSIGNMENT = courseFileOf({
  title: 'Week 5',
  lessons: [],
  exercises: [{ id: 'who-wins' }, { text: JSON.stringify({ ...example, title: 'Mine' }) }],
});

async function formOn(page: Page) {
  const dialog = await dialogOf(page);
  await dialog.getByRole('radio', { name: 'Write an exercise' }).check();
  return dialog;
}

const stored = (page: Page, name: string) =>
  page.evaluate((key) => localStorage.getItem(key), `raft-playground.${name}`);

test('an assignment offers its exercises, and leaves the draft alone', async ({ open }) => {
  const page = await open({ at: '#teach' });
  const form = await formOn(page);
  await form
    .getByLabel('Open a file…')
    .setInputFiles([
      { name: 'a.course.json', mimeType: 'application/json', buffer: Buffer.from(ASSIGNMENT) },
    ]);
  await form.getByText(/is a whole assignment/).waitFor();
  await expect.poll(() => stored(page, 'draft')).toBeNull();

  await form.getByRole('button', { name: 'Mine' }).click();
  await form.getByText(/Mine is ready/).waitFor();
});

for (const [what, draft, button] of [
  ['an assignment', ASSIGNMENT, 'Back to the form'],
  ['no scenario', '{}', 'The example'],
  ['a damaged script', '{"scenario":{"actions":[null]}}', 'The example'],
] as const) {
  test(`a browser whose draft has ${what} recovers, with its salt`, async ({ open }) => {
    const page = await open({ at: '#teach' });
    await page.evaluate((text) => {
      localStorage.setItem('raft-playground.draft', text);
      localStorage.setItem('raft-playground.salt', 'between us');
    }, draft);
    await page.reload();

    const form = await formOn(page);
    await form.getByRole('button', { name: button }).click();
    await form.getByText(/is ready/).waitFor();
    await expect.poll(() => stored(page, 'salt')).toBe('between us');
  });
}
