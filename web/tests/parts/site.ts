/** The site's header, and the cards of its places. For tests in `page` and `e2e`, and for benchmarks. */
import type { Locator, Page } from 'playwright-core';

export const sectionLink = (page: Page, name: string): Locator =>
  page.locator('.site-sections a', { hasText: name });

export const cardNamed = (page: Page, title: string): Locator =>
  page.locator('a.site-card').filter({ has: page.locator('strong').getByText(title, { exact: true }) });

export async function opensWrite(page: Page): Promise<void> {
  await sectionLink(page, 'Debug').click();
  await cardNamed(page, 'Write Raft').click();
}
