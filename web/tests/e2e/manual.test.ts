import { expect } from 'vitest';
import { violations } from './axe';
import { test } from './browser';

test('Help opens the manual, whose search works by keyboard', async ({ visit }) => {
  const { page } = await visit({ panels: '' });
  const help = await page.getByRole('link', { name: 'Help' }).getAttribute('href');
  await page.goto(new URL(help!, page.url()).href);
  await page.getByRole('searchbox').fill('what is a salt');
  await page.getByRole('link', { name: /^The salt Assign/ }).waitFor();
  await expect.poll(() => violations(page, true)).toEqual([]);
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await page.waitForURL(/#the-salt$/);
  await expect.poll(() => page.locator(':target').textContent()).toBe('The salt');
  await expect.poll(() => violations(page, true)).toEqual([]);
});

test('an old link leads to the page that now has its section', async ({ visit }) => {
  const { page } = await visit({ panels: '' });
  await page.goto(new URL('manual/programs.html#on-the-command-line', page.url()).href, {
    waitUntil: 'commit',
  });
  await page.waitForURL(/course-tests\.html#test-python-or-javascript$/);
  await expect.poll(() => page.locator(':target').textContent()).toBe('Test Python or JavaScript');

  // These pages no longer exist.
  await page.goto(new URL('go-test.html#slow-places', page.url()).href, { waitUntil: 'commit' });
  await page.waitForURL(/go-reference\.html#slow-places$/);
  await page.goto(new URL('kv.html', page.url()).href, { waitUntil: 'commit' });
  await page.waitForURL(/go\.html#key-value-and-sharded-labs$/);
});
