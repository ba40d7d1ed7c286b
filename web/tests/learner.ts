/** Helpers that find and start lessons and exercises. */
import type { Locator } from 'playwright-core';
import { expect } from 'vitest';
import { cardNamed } from './parts/site';
import type { Person } from './person';

export const lesson = (she: Person) => she.page.getByRole('region', { name: 'Lesson' });
export const exercise = (she: Person) => she.page.getByRole('region', { name: 'Exercise' });

const allPractice = (she: Person) => she.page.getByRole('main', { name: 'All practice' });

/** Presses all the buttons at once. Scrolling to each would take most of a test's time. */
export async function unfoldsPractice(she: Person): Promise<void> {
  await she.page.evaluate(() => {
    const folded = document.querySelectorAll<HTMLElement>('.practice-more[aria-expanded="false"]');
    for (const button of folded) button.click();
  });
}

/** The card with this title, after going from Learn to all practice. */
export async function listed(she: Person, title: string): Promise<Locator> {
  const list = allPractice(she);
  if (!(await list.isVisible()))
    await she.page.getByRole('link', { name: 'All practice', exact: true }).click();

  await list.getByRole('heading', { name: 'Make your own' }).waitFor();

  const card = cardNamed(she.page, title);
  if (!(await card.isVisible())) await unfoldsPractice(she);
  return card;
}

export async function chooses(she: Person, title: string): Promise<void> {
  await she.page.keyboard.press('j');
  await (await listed(she, title)).click();
  // The list closes once the choice has loaded.
  await allPractice(she).waitFor({ state: 'detached' });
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
  await exercise(she).waitFor();
  const field = exercise(she).getByLabel('Name or ID');
  // Only an assignment shows the field unasked.
  if (!(await field.isVisible())) await she.picks('Options', 'Save a submission');
  await field.fill(name);
  await field.press('Enter');
  await she.seesNotice(new RegExp(`“${name}” gets a different run`));
}

/** Types the first name in a browser that already has work, and says that the work is hers. */
export async function claimsWork(form: Locator, name: string): Promise<void> {
  const field = form.getByLabel('Name or ID');
  await field.fill(name);
  await field.press('Tab');
  await form.getByRole('button', { name: 'Yes, it is mine' }).click();
}
