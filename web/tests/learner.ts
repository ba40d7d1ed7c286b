/** Helpers that find and start lessons and exercises. */
import type { Locator } from 'playwright-core';
import { expect } from 'vitest';
import type { Person } from './person';

export const lesson = (she: Person) => she.page.getByRole('region', { name: 'Lesson' });
export const exercise = (she: Person) => she.page.getByRole('region', { name: 'Exercise' });

/** Opens the chapter of Learn that lists this title, and returns its button. */
export async function listed(she: Person, title: string): Promise<Locator> {
  const has = she.page.getByText(title, { exact: true });
  const item = she.page.locator('button.path-item').filter({ has });
  const chapter = she.page.locator('.path-chapter').filter({ has: item });
  await chapter.waitFor();
  if ((await chapter.getAttribute('open')) === null) await chapter.locator('summary').first().click();
  return item;
}

export async function chooses(she: Person, title: string): Promise<void> {
  await she.page.keyboard.press('j');
  const dialog = she.page.getByRole('dialog', { name: 'Lessons and exercises' });
  await (await listed(she, title)).click();
  // The dialog closes once the choice has loaded.
  await dialog.waitFor({ state: 'detached' });
}

/**
 * Opens an exercise paused. Time then advances event by event, so nothing depends on speed. Types the name
 * first if the run depends on it.
 */
export async function worksAt(she: Person, title: string, name?: string): Promise<void> {
  await chooses(she, title);
  await exercise(she).getByRole('heading', { name: title }).waitFor();
  await she.seesRun(title);
  if (name !== undefined) {
    await signs(she, name);
    // Leave the field, so that later keys act as shortcuts.
    await she.page.keyboard.press('Escape');
  }
  await she.standsStill();
  await expect.poll(() => she.clock(), { message: 'it waits while she reads' }).toBe(0);
}

/** Types a name that the run depends on, and waits for that run. */
export async function signs(she: Person, name: string): Promise<void> {
  const field = exercise(she).getByLabel('Name or ID');
  await field.fill(name);
  await field.press('Enter');
  await she.seesNotice(new RegExp(`“${name}” gets a different run`));
}
