import { expect } from 'vitest';
import { test } from './page';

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
