import { readdirSync, readFileSync } from 'node:fs';
import { expect } from 'vitest';
import type { Person } from '../person';
import { before, PREVIOUS_SITE, replaceSite, test, waitUntilCached } from './hosted';
import { DIST } from './plain-host';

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

test('another project on the same port appears, and open tabs and stored work stay', async ({
  visit,
  host,
}) => {
  const she = await visit({ site: host.address, serviceWorkers: 'allow', before });
  await she.picks('More', 'Theme: system');
  await waitUntilCached(she);

  for (const name of ['index.html', 'service-worker.js'])
    host.instead.set(name, () => '<title>Other</title>');
  const other = await she.page.context().newPage();
  await other.goto(host.address);
  const workers = () => other.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length);
  await expect.poll(workers).toBe(0);
  await other.reload();
  await expect.poll(() => other.title()).toBe('Other');
  await other.close();
  await she.seesLeader();

  host.instead.clear();
  await she.loadsAgain();
  await expect.poll(() => she.item('Theme: light').count()).toBe(1);
  await waitUntilCached(she);
});

test('a new version is offered, and loads on request', async ({ visit, host }) => {
  const she = await visit({ site: host.address, serviceWorkers: 'allow', before });
  await she.seesLeader();
  await waitUntilCached(she);
  const versions = () => she.page.evaluate(async () => (await caches.keys()).length);
  await expect.poll(() => versions()).toBe(1);

  replaceSite(host);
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

const coreFilesOf = (site: URL): string[] =>
  readdirSync(new URL('assets', site))
    .filter((name) => /^raft_playground_bg-.*\.wasm$/.test(name))
    .map((name) => `assets/${name}`);

/** Looks for an update, as a visit does, and returns the state in which its installation ends. */
const installs = (she: Person): Promise<string> =>
  she.page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    await registration.update();
    const fresh = registration.installing ?? registration.waiting;
    if (fresh?.state === 'installing')
      await new Promise((ended) => fresh.addEventListener('statechange', ended));
    return fresh?.state ?? 'none';
  });

test('a wrong file fails the update, the old version keeps working, and the next visit updates', async ({
  visit,
  host,
}) => {
  host.publish(PREVIOUS_SITE);
  const she = await visit({ site: host.address, serviceWorkers: 'allow', before });
  await waitUntilCached(she);

  replaceSite(host);
  const core = coreFilesOf(DIST)[0]!;
  host.instead.set(core, () => readFileSync(new URL('index.html', DIST), 'utf8'));
  const failed = await installs(she);
  expect(failed).toBe('redundant');
  await she.loadsAgain();
  await she.seesLeader();
  await expect.poll(() => she.notices.filter({ hasText: 'A new version' }).count()).toBe(0);

  host.instead.delete(core);
  host.instead.set('index.html', (file) => file.replace('</body>', '<script></script>$&'));
  // The reload's own attempt may still be failing.
  await expect.poll(() => installs(she)).toBe('installed');
  await she.seesNotice(/A new version of this page/);
  const waits = await she.page.evaluate(async () => (await navigator.serviceWorker.ready).waiting !== null);
  expect(waits, 'an intact version is not replaced unasked').toBe(true);
});

test('a new version replaces a damaged one without being asked, and keeps stored work', async ({
  visit,
  host,
}) => {
  host.publish(PREVIOUS_SITE);
  const she = await visit({ site: host.address, serviceWorkers: 'allow', before });
  const { page } = she;
  await she.picks('More', 'Theme: system');
  await waitUntilCached(she);
  await page.evaluate(async (names) => {
    const cache = await caches.open((await caches.keys())[0]!);
    for (const name of names) await cache.put(name, (await cache.match('index.html'))!);
  }, coreFilesOf(PREVIOUS_SITE));
  await page.reload();
  await page.getByText('The simulation stopped').first().waitFor();

  replaceSite(host);
  await page.evaluate(async () => {
    const replaced = new Promise((done) =>
      navigator.serviceWorker.addEventListener('controllerchange', done),
    );
    await (await navigator.serviceWorker.ready).update();
    await replaced;
  });
  await she.loadsAgain();
  await she.seesLeader();
  await expect.poll(() => she.item('Theme: light').count()).toBe(1);
});
