import { globSync, readFileSync } from 'node:fs';
import { opensWrite } from '../parts/site';
import type { Page } from 'playwright-core';
import { openWith, type Bench } from './page-bench';

const RULES = '../crate/scenarios/rules';

/** Seconds from a press of "Find bugs" until the search has ended. */
async function seconds(page: Page): Promise<number> {
  const began = performance.now();
  await page.locator('button:visible', { hasText: /Find bugs|Find a bug/ }).click();
  await page.locator('.finding, .search-outcome:not(:empty)').first().waitFor({ timeout: 0 });
  return (performance.now() - began) / 1000;
}

/** The search without each rule, in seconds: as `found-NAME` or `missed-NAME`. Then that on the Python starter. */
export async function search(bench: Bench): Promise<Record<string, number>> {
  const figures: Record<string, number> = {};
  for (const file of globSync('*', { cwd: RULES })) {
    const { rules_off } = JSON.parse(readFileSync(`${RULES}/${file}`, 'utf8')) as { rules_off: string[] };
    const page = await openWith(bench, { rules_off });
    await page.getByRole('button', { name: 'Tools', exact: true }).click();
    await page.getByRole('menuitem', { name: 'Search for a failure' }).click();
    const took = await seconds(page);
    figures[`${(await page.locator('.finding').isVisible()) ? 'found' : 'missed'}-${rules_off.join()}`] =
      took;
    await page.close();
  }
  const page = await bench.browser.newPage();
  await page.goto(`${bench.address}#stage`);
  await opensWrite(page);
  for (const name of ['Bring your own', 'Python', 'Complete Raft', 'Bugs'])
    await page.getByRole('button', { name, exact: true }).click();
  figures['program'] = await seconds(page);
  await page.getByText('Nothing broke in 100 schedules').waitFor();
  await page.close();
  return figures;
}
