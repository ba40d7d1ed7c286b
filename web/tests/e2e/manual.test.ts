import { expect } from 'vitest';
import { PACKAGE_FILE } from '../../src/share/npm-package';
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
  await page.goto(new URL('manual/search.html#several-bugs', page.url()).href, { waitUntil: 'commit' });
  await page.waitForURL(/reports\.html#several-bugs$/);
  await expect.poll(() => page.locator(':target').textContent()).toBe('Several bugs');

  // These pages no longer exist.
  await page.goto(new URL('go-test.html#slow-places', page.url()).href, { waitUntil: 'commit' });
  await page.waitForURL(/go-reference\.html#slow-places$/);
  await page.goto(new URL('kv.html', page.url()).href, { waitUntil: 'commit' });
  await page.waitForURL(/go\.html#key-value-and-sharded-labs$/);
});

test('the page and the manual show the command for Go with the address of their site', async ({ visit }) => {
  const { page } = await visit({
    ...{ panels: '', at: '#write', permissions: ['clipboard-read', 'clipboard-write'] },
    before: (tab) =>
      tab.route('**/*.tgz', (route) => route.fulfill({ contentType: 'application/gzip', body: '' })),
  });
  const address = new URL(PACKAGE_FILE, page.url()).href;
  const copies = async (command: string): Promise<void> => {
    await page.evaluate(() => navigator.clipboard.writeText(''));
    await page.getByRole('button', { name: 'Copy', exact: true }).first().click();
    await expect
      .poll(() => page.evaluate(() => navigator.clipboard.readText()))
      .toBe(`npx --yes --allow-remote=all ${address} ${command}`);
    await expect.poll(() => page.locator('a[download]').getAttribute('href')).toBe(address);
    await expect.poll(() => violations(page, true)).toEqual([]);
  };
  for (const name of ['Bring your own', 'Go']) await page.getByRole('button', { name, exact: true }).click();
  await copies('open .');
  await page.goto(new URL('manual/install.html', page.url()).href);
  await copies('check');
});
