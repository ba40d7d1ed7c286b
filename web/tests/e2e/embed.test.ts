import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Frame, Page } from 'playwright-core';
import { expect, inject } from 'vitest';
import { Person } from '../person';
import { test as base } from './browser';

interface How {
  width?: number;
  height?: number;
  host?: string;
}

interface Fixtures {
  /**
   * Embeds the page, with this URL suffix, in another origin: another site, where browsers deny all storage,
   * or another port of this one.
   */
  embeds: (at: string, how?: How) => Promise<{ page: Page; frame: Frame }>;
}

const test = base.extend<Fixtures>({
  embeds: async ({ tabs, problems }, use) => {
    const site = inject('pageAddress');
    const server = createServer((request, response) => {
      const given = new URL(request.url!, 'http://elsewhere').searchParams;
      response.setHeader('content-type', 'text/html');
      response.end(
        `<!doctype html><title>A course</title><iframe src="${site}${given.get('at')}" width="${given.get('width')}" height="${given.get('height')}"></iframe>`,
      );
    });
    await new Promise<void>((ready) => server.listen(0, ready));
    const { port } = server.address() as AddressInfo;
    await use(async (at, { width = 640, height = 400, host = '127.0.0.1' } = {}) => {
      const page = await tabs.take(`http://${host}:${port}/`, { serviceWorkers: 'allow' });
      page.on('pageerror', (error) => problems.push(`uncaught: ${error.message}`));
      const query = new URLSearchParams({ at, width: String(width), height: String(height) });
      await page.goto(`http://${host}:${port}/?${query.toString()}`);
      const frame = page.frames().find((one) => one !== page.mainFrame())!;
      await frame.locator('.embed').waitFor();
      return { page, frame };
    });
    await tabs.release(false);
    server.close();
  },
});

test("an embed stores nothing, registers no service worker and leaves the host page's URL alone", async ({
  embeds,
}) => {
  const { page, frame } = await embeds('?embed&theme=dark', { host: 'localhost' });
  const address = page.url();
  await frame.getByRole('button', { name: /leader, term/ }).waitFor();
  await frame.getByRole('button', { name: 'Pause' }).click();
  await expect.poll(() => new URL(frame.url()).hash).toMatch(/^#1\./);
  const stored = await frame.evaluate(async () => ({
    local: localStorage.length,
    session: sessionStorage.length,
    cookies: document.cookie,
    workers: (await navigator.serviceWorker.getRegistrations()).length,
    caches: (await caches.keys()).length,
    databases: (await indexedDB.databases()).length,
    theme: document.documentElement.dataset['theme'],
  }));
  expect(stored).toEqual({
    local: 0,
    session: 0,
    cookies: '',
    workers: 0,
    caches: 0,
    databases: 0,
    theme: 'dark',
  });
  expect(page.url()).toBe(address);
});

test('an embed runs in another origin, and its link opens the full page at the same run', async ({
  embeds,
}) => {
  const { page, frame } = await embeds('?embed', { width: 320, height: 240 });
  await frame.getByRole('button', { name: /leader, term/ }).waitFor();
  await frame.getByRole('button', { name: 'Pause' }).click();
  await frame.locator('.transport[data-still="true"]').waitFor();
  const clock = await frame.locator('.digits').innerText();
  const link = frame.getByRole('link', { name: 'Open in Raft Playground' });
  await link.hover();
  await expect.poll(() => link.getAttribute('href')).toMatch(/\/#1\./);
  const [opened] = await Promise.all([page.context().waitForEvent('page'), link.click()]);
  const she = new Person(opened);
  await expect.poll(() => she.transport.locator('.digits').innerText()).toBe(clock);
  expect(new URL(opened.url()).search).toBe('');
  await expect.poll(() => opened.evaluate(() => window.opener as unknown)).toBeNull();
});

test('panels without a stage take the full width', async ({ open }) => {
  for (const panels of ['events', 'events,inspector,client']) {
    const page = await open({ at: `?embed=${panels}`, viewport: { width: 900, height: 400 } });
    const widths = () =>
      page
        .locator('.embed-side > *')
        .evaluateAll((all) => all.reduce((sum, one) => sum + one.getBoundingClientRect().width, 0));
    await expect.poll(widths, { message: panels }).toBe(900);
  }
});
