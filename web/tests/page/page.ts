/**
 * The built page in happy-dom and in virtual time, for what it knows and says. Such a test costs a fraction of one
 * in Chromium and is written the same way. There are no styles, no layout and no pixels: those are for `../e2e`.
 */
import type { Page } from 'playwright-core';
import { test as base, expect } from 'vitest';
import { Person } from '../person';
import { SITE } from './simulated/scripts';
import { Tab } from './simulated/tab';

interface Opening {
  /** Only the page's own media queries see it. */
  viewport?: { width: number; height: number };
  /** What follows the page's address, such as '#…' or '?…'. */
  at?: string;
  /** The panels that the last visit left open: by default all but the events, which cost the most. With null it is a first visit. */
  panels?: string | null;
  /** Prepares the tab before the page loads. */
  before?: (page: Page) => Promise<unknown>;
}

export const WITH_EVENTS: Opening = { panels: 'client inspector events time' };

interface Fixtures {
  /** Opens the page in a tab with storage of its own. An error on the page fails the test. */
  open: (opening?: Opening) => Promise<Page>;
  /** The same, with a person in front of it. */
  visit: (opening?: Opening) => Promise<Person>;
}

export const test = base.extend<Fixtures>({
  // oxlint-disable-next-line no-empty-pattern -- Vitest reads a fixture's needs from this pattern.
  open: async ({}, use) => {
    const tabs: Tab[] = [];
    const problems: string[] = [];
    await use(
      async ({
        viewport = { width: 1440, height: 900 },
        at = '',
        panels = 'client inspector time',
        before,
      } = {}) => {
        const tab = new Tab(viewport, problems);
        tabs.push(tab);
        if (panels !== null) tab.profile.localStorage.setItem('raft-playground.panels', panels);
        // A test that calls what a tab lacks fails at that call.
        const page = tab as unknown as Page;
        await before?.(page);
        await tab.goto(SITE + at);
        return page;
      },
    );
    for (const tab of tabs) await tab.close();
    expect(problems, 'problems on the page').toEqual([]);
  },
  visit: async ({ open }, use) => {
    await use(async (opening) => {
      const she = new Person(await open(opening));
      await she.canBegin();
      return she;
    });
  },
});
