/** A person at a lesson or an exercise: where she finds it, and how she begins. */
import { expect } from 'vitest';
import type { Person } from './person';

export const lesson = (she: Person) => she.page.getByRole('region', { name: 'Lesson' });
export const exercise = (she: Person) => she.page.getByRole('region', { name: 'Exercise' });

export async function chooses(she: Person, title: string): Promise<void> {
  await she.page.keyboard.press('j');
  const dialog = she.page.getByRole('dialog', { name: 'Lessons and exercises' });
  await dialog
    .getByRole('button')
    .filter({ has: she.page.getByText(title, { exact: true }) })
    .click();
  // It closes when what was chosen is there.
  await dialog.waitFor({ state: 'detached' });
}

/**
 * Opens an exercise, which waits for her: time passes event by event, so nothing depends on how quick she is. Where the run
 * depends on her name she types it first.
 */
export async function worksAt(she: Person, title: string, name?: string): Promise<void> {
  await chooses(she, title);
  await exercise(she).getByRole('heading', { name: title }).waitFor();
  await she.seesRun(title);
  if (name !== undefined) {
    await signs(she, name);
    // What she types next is no part of it.
    await she.page.keyboard.press('Escape');
  }
  await she.standsStill();
  await expect.poll(() => she.clock(), { message: 'it waits while she reads' }).toBe(0);
}

/** Types a name on which the run depends, and waits for that run. */
export async function signs(she: Person, name: string): Promise<void> {
  const field = exercise(she).getByLabel('Name or tag');
  await field.fill(name);
  await field.press('Enter');
  await she.seesNotice(new RegExp(`“${name}” has a run of its own`));
}
