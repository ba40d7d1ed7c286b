/** What the page remembers of a visitor. */
import { expect } from 'vitest';
import type { Person } from '../person';
import { test } from './page';

const story = (she: Person) => she.page.getByRole('region', { name: 'Introduction' });

test('Esc and a second visit skip the story, and More plays it again', async ({ visit }) => {
  const she = await visit({ panels: null });
  await story(she).waitFor();
  await she.page.keyboard.press('Escape');
  await story(she).waitFor({ state: 'detached' });
  await she.page.goto(she.page.url().split('#')[0]!);
  await she.seesRun('First election');
  await expect.poll(() => story(she).count()).toBe(0);
  await she.picks('More', 'Play the introduction');
  await story(she).waitFor();
});

test('single keys can be switched off, and stay off', async ({ visit }) => {
  const she = await visit();
  const sheet = she.page.getByRole('dialog', { name: 'Keyboard shortcuts' });
  const flips = async () => {
    await she.picks('More', 'Keyboard shortcuts');
    await sheet.getByRole('switch', { name: /without Ctrl or Alt/ }).click();
    await she.page.keyboard.press('Escape');
    await sheet.waitFor({ state: 'detached' });
  };
  await flips();
  await she.loadsAgain();
  await she.page.keyboard.press('?');
  await she.page.keyboard.press('F6');
  await she.seesPictures(2);
  await expect.poll(() => she.page.getByRole('dialog').count()).toBe(0);
  await flips();
  await she.page.keyboard.press('?');
  await sheet.waitFor();
});
