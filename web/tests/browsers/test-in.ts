/** The fixtures of the tests in Firefox and WebKit. */
import { test as base, inject } from 'vitest';
import type { Driver } from './driver';
import { Visitor } from './visitor';

/** A `test` whose file shares one browser instance. */
export function testIn<D extends Driver>(start: () => Promise<D>) {
  return base.extend<{ browser: D; she: Visitor }>({
    browser: [
      // oxlint-disable-next-line no-empty-pattern -- Vitest reads a fixture's needs from this pattern.
      async ({}, use) => {
        const browser = await start();
        await use(browser);
        await browser.ends();
      },
      { scope: 'file' },
    ],
    she: async ({ browser }, use) => {
      await use(new Visitor(browser, inject('pageAddress')));
    },
  });
}
