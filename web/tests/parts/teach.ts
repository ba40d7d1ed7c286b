/** The dialog for teachers. For tests in both `page` and `e2e`. */
import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';

export async function dialogOf(page: Page): Promise<Locator> {
  const dialog = page.getByRole('main', { name: 'For teachers' });
  await dialog.waitFor();
  return dialog;
}

/** Opens the assignment's form, with the list of all tasks. */
export async function picksTasks(page: Page): Promise<Locator> {
  const dialog = await dialogOf(page);
  await dialog.getByRole('radio', { name: 'Your assignments' }).check();
  await dialog.getByRole('button', { name: 'Add a task' }).click();
  return dialog;
}

export async function writesExercise(page: Page): Promise<void> {
  const dialog = await picksTasks(page);
  await dialog.getByRole('link', { name: 'Write an exercise…' }).click();
  await dialog.getByRole('radio', { name: 'Write an exercise' }).waitFor();
}

/** Runs `press`, and returns the file that it downloads. */
export async function saved(page: Page, press: () => Promise<void>): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), press()]);
  return download.path();
}

export const SALT = 'between us';

/** Gives the form a known salt, as a browser has it that stored one before salts were generated. */
export async function usesSalt(page: Page, salt = SALT): Promise<void> {
  await page.evaluate((text) => {
    localStorage.setItem('raft-playground.salt', text);
    dispatchEvent(new StorageEvent('storage', { key: 'raft-playground.salt' }));
  }, salt);
  await expect.poll(() => page.getByLabel('Salt', { exact: true }).inputValue()).toBe(salt);
}

/** Sets up an assignment in the teachers' dialog, and returns its link. */
export async function linkOfTeacher(page: Page): Promise<string> {
  const dialog = await picksTasks(page);
  await expect.poll(() => dialog.getByRole('button', { name: 'Copy link' }).isDisabled()).toBe(true);
  await dialog.getByLabel('Title').fill('Systems, week 5');
  await dialog.getByLabel('Due').fill('Friday, 18:00');
  await usesSalt(page);
  await dialog.getByRole('checkbox', { name: /^Two leaders at once/ }).check();
  await dialog.getByRole('textbox', { name: 'Actions' }).fill('5');
  await dialog.getByRole('checkbox', { name: /^Answer a vote/ }).check();
  await dialog.getByRole('button', { name: 'Copy link' }).click();
  await dialog.getByText('Link copied.').waitFor();
  return page.evaluate(() => navigator.clipboard.readText());
}
