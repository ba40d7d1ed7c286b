/**
 * The built page in happy-dom and virtual time, for testing its state and text. These tests cost a fraction
 * of Chromium tests and are written the same way. Tests of styles, layout and pixels belong in `../e2e`.
 */
import type { Page } from 'playwright-core';
import { test as base, expect } from 'vitest';
import { Person } from '../person';
import { SITE } from './simulated/scripts';
import { Tab } from './simulated/tab';

interface Opening {
  /** Only the page's own media queries see it. */
  viewport?: { width: number; height: number };
  /** A URL suffix, such as '#…' or '?…'. */
  at?: string;
  /**
   * The panels left open by the last visit. Defaults to all but the costly event list. Null means a first
   * visit.
   */
  panels?: string | null;
  /** Leaves guided pace on. By default, the tab's reader has switched it off. */
  isGuided?: boolean;
  /** Leaves open whether the browser may store salts. By default, the tab's teacher has allowed that. */
  asksToStore?: boolean;
  /** Prepares the tab before the page loads. */
  before?: (page: Page) => Promise<unknown>;
}

export const WITH_EVENTS: Opening = { panels: 'client inspector events time' };

interface Fixtures {
  /** Opens the page in a tab with its own storage. An error on the page fails the test. */
  open: (opening?: Opening) => Promise<Page>;
  /** Like `open`, but returns a `Person`. */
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
        isGuided = false,
        asksToStore = false,
        before,
      } = {}) => {
        const tab = new Tab(viewport, problems);
        tabs.push(tab);
        if (panels !== null) tab.profile.localStorage.setItem('raft-playground.panels', panels);
        if (!isGuided) tab.profile.sessionStorage.setItem('raft-playground.unguided', 'yes');
        if (!asksToStore) tab.profile.localStorage.setItem('raft-playground.may-store-secrets', 'true');
        // A test fails if it calls a method that `Tab` lacks.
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
