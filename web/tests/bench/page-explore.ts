import { globSync, readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { openWith, type Bench } from './page-bench';

const RULES = '../crate/scenarios/rules';

async function pick(page: Page, item: string): Promise<void> {
  await page.getByRole('button', { name: 'Tools', exact: true }).click();
  await page.locator('button:visible', { hasText: item }).click();
}

/** Seconds from the menu until the search has ended. */
async function seconds(page: Page, method: 'Every schedule' | 'Random schedules'): Promise<number> {
  const began = performance.now();
  await pick(page, 'Search for a failure');
  const panel = page.getByRole('complementary', { name: 'Search for a failure' });
  await panel.getByRole('radio', { name: method }).check();
  await panel.getByRole('button', { name: /Try every schedule|Find a bug/ }).click();
  await panel.locator('.finding, .search-outcome:not(:empty)').first().waitFor({ timeout: 0 });
  return (performance.now() - began) / 1000;
}

/** The peak resident memory of the largest renderer, in MB. It holds the page and its workers. Needs Linux. */
export async function peakMemory({ browser }: Bench): Promise<number> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  const peaks = processInfo
    .filter(({ type }) => type === 'renderer')
    .map(({ id }) => Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))?.[1]));
  return (Math.max(...peaks) * 1024) / 1e6;
}

/** The usual bounds with all rules on. Then the seconds to a fault without each rule, as `found-NAME`. */
export async function explore(bench: Bench): Promise<Record<string, number>> {
  const sound = await openWith(bench, {});
  const figures: Record<string, number> = { seconds: await seconds(sound, 'Every schedule') };
  const verdict = await sound.locator('.search-outcome').innerText();
  figures['states'] = Number(/([\d,]+) states/.exec(verdict)?.[1]?.replaceAll(',', ''));
  figures['mb'] = await peakMemory(bench);
  await sound.close();
  for (const file of globSync('*', { cwd: RULES })) {
    const { rules_off } = JSON.parse(readFileSync(`${RULES}/${file}`, 'utf8')) as { rules_off: string[] };
    const page = await openWith(bench, { rules_off });
    const isFound = () => page.locator('.finding').isVisible();
    let took = await seconds(page, 'Every schedule');
    if (!(await isFound())) took += await seconds(page, 'Random schedules');
    if (await isFound()) figures[`found-${rules_off.join()}`] = took;
    await page.close();
  }
  return figures;
}
