/** Code in the editor survives an update of the site. */
import { pathToFileURL } from 'node:url';
import { expect } from 'vitest';
import { version } from '../../../package.json';
import { Person } from '../../../tests/person';
import { DIST } from '../../../tests/e2e/plain-host';
import { before, test, waitUntilCached } from '../../../tests/e2e/hosted';

/** The folder of the last release's site. Without it, today's site is replaced by a copy of itself. */
const PREVIOUS_SITE = process.env['PREVIOUS_SITE'];

test('a student with two open tabs gets a replaced site, and keeps her work', async ({ visit, host }) => {
  if (PREVIOUS_SITE !== undefined) host.publish(pathToFileURL(`${PREVIOUS_SITE}/`));
  const she = await visit({ site: host.address, serviceWorkers: 'allow', before });
  const { page } = she;
  const press = (name: string) => page.getByRole('button', { name, exact: true }).first().click();
  const editor = page.locator('.bench .cm-content');
  const type = async (text: string): Promise<void> => {
    await editor.waitFor();
    await editor.press('ControlOrMeta+End');
    await page.keyboard.type(text);
  };
  await she.picks('More', 'Theme: system');
  await waitUntilCached(she);

  host.publish(DIST);
  host.instead.set('service-worker.js', (file) => file.replace(/^const VERSION = "/, '$&next-'));
  // The editor has not loaded yet, and the host no longer has an earlier release's files.
  await page.evaluate(() => (location.hash = '#write'));
  for (const name of ['Learn by writing it', 'JavaScript', 'Answer a vote Start here']) await press(name);
  await type('// before');
  const other = new Person(await page.context().newPage());
  await other.page.goto(host.address);
  await she.seesNotice(/A new version of this page/);
  await type(' and after');

  const updates = async (tab: Person): Promise<void> => {
    const loaded = tab.page.waitForEvent('load');
    await tab.notices.getByRole('button', { name: 'Reload' }).click();
    await loaded;
    await tab.page.getByLabel(`This page (version ${version})`).waitFor({ state: 'attached' });
  };
  await updates(other);
  await updates(she);
  await type('.');
  await expect.poll(() => editor.innerText()).toContain('// before and after.');
  await expect.poll(() => she.item('Theme: light').count()).toBe(1);
});
