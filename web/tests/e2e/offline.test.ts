import { expect } from 'vitest';
import { before, test, waitUntilCached } from './hosted';

test('after one visit everything works offline, even from a host without a wasm MIME type', async ({
  visit,
  host,
}) => {
  // The usual server lets the browser cache its files, which would hide one that the service worker missed.
  const she = await visit({ site: host.address, serviceWorkers: 'allow', before });
  await she.seesLeader();
  await waitUntilCached(she);
  await she.page.context().setOffline(true);
  await she.page.goto('about:blank');
  await she.page.goBack();
  await she.seesLeader();

  await she.page.getByRole('button', { name: 'Skip' }).click();

  // Use lazily loaded parts, and a scenario that needs the core's second file.
  await she.chooses('Joint consensus');
  await she.seesLeader();
  await she.page.keyboard.press('y');
  await she.history.waitFor();
  await she.page.keyboard.press('?');
  await she.page.getByRole('dialog', { name: 'Keyboard shortcuts' }).waitFor();
  await she.page.keyboard.press('Escape');
  await she.page.keyboard.press('v');
  await she.grader.getByRole('button', { name: 'Run simple-1' }).click();
  await she.grader.getByText(/^(passed|failed)$/).waitFor();
  await expect.poll(() => she.notices.filter({ hasText: 'could not be loaded' }).count()).toBe(0);

  await she.page.goto(`${host.address}manual/`);
  await she.page.getByRole('searchbox').fill('salt');
  await she.page.keyboard.press('Enter');
  await she.page.getByRole('heading', { name: 'The salt' }).waitFor();

  await she.page.goto(`${host.address}raft.html#figure-votes`);
  await she.page.getByRole('img', { name: /^S1, follower, term 0/ }).waitFor();
});

test('a new version is offered, and loads on request', async ({ visit, host }) => {
  const she = await visit({ site: host.address, serviceWorkers: 'allow', before });
  await she.seesLeader();
  await waitUntilCached(she);
  const versions = () => she.page.evaluate(async () => (await caches.keys()).length);
  await expect.poll(() => versions()).toBe(1);

  host.instead.set('service-worker.js', (file) => file.replace(/^const VERSION = "/, '$&next-'));
  await she.loadsAgain();
  await she.seesNotice(/A new version of this page/);
  // The open run is unaffected, and plays on.
  await she.untilClock((await she.clock()) + 1);
  const loaded = she.page.waitForEvent('load');
  await she.notices.getByRole('button', { name: 'Reload' }).click();
  await loaded;
  await she.seesLeader();
  await expect.poll(() => she.notices.count()).toBe(0);
  await expect.poll(() => versions()).toBe(2);
});
