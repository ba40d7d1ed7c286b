/** Files and stored drafts, opened in "Write an exercise". */
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { assignmentFileOf } from '../../src/share/assignment-link';
import example from '../../src/teach/write/example.exercise.json';
import { dialogOf, writesExercise } from '../parts/teach';
import { test } from './page';

const ASSIGNMENT = assignmentFileOf({
  title: 'Week 5',
  lessons: [],
  exercises: [{ id: 'who-wins' }, { text: JSON.stringify({ ...example, title: 'Mine' }) }],
});

async function formOn(page: Page) {
  const dialog = await dialogOf(page);
  await writesExercise(page);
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
    if (draft !== ASSIGNMENT) await form.getByRole('radio', { name: 'Other kinds' }).check();
    await form.getByRole('button', { name: button }).click();
    await form.getByText(/is ready/).waitFor();
    await expect.poll(() => stored(page, 'salt')).toBe('between us');
  });
}

test('a draft from the form of release 1.2 still opens, unchanged, and starts at 0 ms', async ({ visit }) => {
  const she = await visit({ at: '#teach' });
  const draft = JSON.stringify({ ...example, title: 'Mine' });
  await she.page.evaluate((text) => localStorage.setItem('raft-playground.draft', text), draft);
  await she.loadsAgain();

  const form = await formOn(she.page);
  await form.getByRole('region', { name: 'Your drafts' }).getByRole('button', { name: 'Mine' }).click();
  await form.getByRole('button', { name: 'Try it' }).click();
  await she.page.getByText('0 of 4 actions, 0.0 of 10,000 ms').waitFor();
  await expect.poll(() => stored(she.page, 'draft')).toBe(draft);
});

test('the JSON view says when a goal holds by itself, or no move is allowed', async ({ open }) => {
  const form = await formOn(await open({ at: '#teach' }));
  const idle = { ...example, allowed: [], goal: [{ says: 'S1 leads.', holds: 'leader = S1' }] };
  const buffer = Buffer.from(JSON.stringify(idle));
  await form
    .getByLabel('Open a file…')
    .setInputFiles([{ name: 'idle.json', mimeType: 'application/json', buffer }]);

  await form.getByText(/The goal holds by itself at 9\d\.\d ms/).waitFor();
  await form.getByText('Not ready yet: students are allowed no action.').waitFor();
  await expect.poll(() => form.getByText(/is ready/).count()).toBe(0);
});
