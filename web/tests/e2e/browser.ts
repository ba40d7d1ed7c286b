import { type Browser, type Page, chromium } from 'playwright-core';
import { test as base, expect, inject } from 'vitest';
import { Person } from '../person';
import { type TabOptions, Tabs } from './tabs';

/** Chromium's own traffic (updates, sync) would add noise. Its sandbox does not work as root. */
const FLAGS = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  // A test ends before V8's best compilers pay off. Node, Firefox and WebKit still run optimised code.
  ...(process.env['OPTIMISE'] === undefined ? ['--js-flags=--liftoff-only --no-turbofan'] : []),
];

export interface Opening extends TabOptions {
  /** The site's URL. Defaults to the shared server. */
  site?: string;
  /** A URL suffix, such as '#…' or '?…'. */
  at?: string;
  /** The panels left open by the last visit. Defaults to all side panels. Null means a first visit. */
  panels?: string | null;
  /** Leaves guided pace on, as a first visit and an embed do. By default, the tab's reader has switched it off. */
  isGuided?: boolean;
}

interface Fixtures {
  browser: Browser;
  tabs: Tabs;
  /**
   * Problems on this test's pages: uncaught errors, console errors (including content security policy
   * violations), failed requests, and requests that leave the site. Any left at the end fail the test. A test
   * that provokes them asserts them and empties the list.
   */
  problems: string[];
  /** Opens the page in a tab with its own storage, by default at 1440×900. */
  open: (opening?: Opening) => Promise<Page>;
  /** Like `open`, but returns a `Person`. */
  visit: (opening?: Opening) => Promise<Person>;
}

export const test = base.extend<Fixtures>({
  browser: [
    // oxlint-disable-next-line no-empty-pattern -- Vitest reads a fixture's needs from this pattern.
    async ({}, use) => {
      const browser = await chromium.launch({
        executablePath: process.env['CHROMIUM'] ?? '/usr/bin/chromium',
        args: FLAGS,
      });
      await use(browser);
      await browser.close();
    },
    { scope: 'worker' },
  ],
  tabs: [
    // They are closed with the browser.
    ({ browser }, use) => use(new Tabs(browser, inject('pageAddress'))),
    { scope: 'worker' },
  ],
  problems: async ({ onTestFinished }, use) => {
    const problems: string[] = [];
    // Not after `use`: Vitest would report a failed teardown again for the retry, even if that passes.
    onTestFinished(() => expect(problems, 'problems on the page').toEqual([]));
    await use(problems);
  },
  open: async ({ tabs, problems, task }, use) => {
    const opened: Page[] = [];
    await use(
      async ({
        site = inject('pageAddress'),
        at = '',
        panels = 'client inspector events time',
        isGuided = false,
        ...options
      } = {}) => {
        const page = await tabs.take(site, options);
        if (panels !== null && site === inject('pageAddress') && !at.includes('embed')) {
          if (!page.url().startsWith(site)) await page.goto(`${site}favicon.svg`);
          await page.evaluate((open) => localStorage.setItem('raft-playground.panels', open), panels);
          await page.evaluate(() => localStorage.setItem('raft-playground.may-store-secrets', 'true'));
          if (!isGuided) await page.evaluate(() => sessionStorage.setItem('raft-playground.unguided', 'yes'));
        }
        opened.push(page);
        listen(page, site, problems);
        await page.goto(site + at);
        return page;
      },
    );
    // Leaving a page aborts its requests, which is not an error.
    for (const page of opened) for (const event of HEARD) page.removeAllListeners(event);
    await tabs.release(task.result?.state === 'fail');
  },
  visit: async ({ open }, use) => {
    await use(async (opening) => {
      const page = await open(opening);
      const she = new Person(page);
      await she.canBegin();
      return she;
    });
  },
});

const HEARD = ['pageerror', 'console', 'requestfailed', 'response', 'request'];

function listen(page: Page, site: string, problems: string[]) {
  page.on('pageerror', (error) => problems.push(`uncaught: ${error.stack ?? error.message}`));
  page.on('console', (message) => {
    if (message.type() === 'error') problems.push(`console: ${message.text()} (${message.location().url})`);
  });
  page.on('requestfailed', (request) => {
    // The browser cancelled it: a link or a redirect left the page while it was loading, or it was a HEAD
    // request. A missing file still fails by its status below, and a blocked one by its console error.
    if (request.failure()?.errorText === 'net::ERR_ABORTED') return;
    problems.push(`failed: ${request.url()} ${request.failure()?.errorText ?? ''}`);
  });
  page.on('response', (response) => {
    if (response.status() >= 400) problems.push(`${response.status()}: ${response.url()}`);
  });
  page.on('request', (request) => {
    const url = request.url();
    const own = url.startsWith(site) || url.startsWith('data:') || url.startsWith('blob:');
    if (!own) problems.push(`leaves the site: ${url}`);
  });
}
