import { expect } from 'vitest';
import { test } from './page';

/** Registers the tests of a panel that belongs to Debug. */
export function testDebugPanel(at: string, name: string): void {
  test(`${at} belongs to Debug, keeps its address, and closes for Play`, async ({ visit }) => {
    const she = await visit({ panels: '', at });
    const section = () => she.page.locator('.site-sections [aria-current="true"]').innerText();
    const panel = she.page.locator(`aside[aria-label="${name}"]`);
    await panel.waitFor();
    await she.loadsAgain();
    await panel.waitFor();
    await expect.poll(section).toBe('Debug');
    await expect.poll(() => she.page.evaluate(() => document.title)).toBe(`${name} · Raft Playground`);
    await expect.poll(async () => (await she.address()).hash).toBe(at);

    await she.goesTo('Play');
    await panel.waitFor({ state: 'detached' });
    await expect.poll(section).toBe('Play');
  });
}
