import type { Page } from 'playwright-core';
import { median, type Bench } from './page-bench';
import { resident } from './page-seek';
import { Threads } from './page-threads';

const TESTS = 17;

/** Ten times as many seeds must not take more memory. */
const FEW = 5;
const MANY = 50;

/** Seconds for all CS 3700 tests with one seed each in the page's workers, cold and warm. */
export async function grader(bench: Bench): Promise<Record<string, number>> {
  const page = await opened(bench);
  const first = await run(page, 1);
  const warm: number[] = [];
  for (let round = 0; round < bench.rounds; round++) warm.push(await run(page, 1));
  await page.close();
  return { 'grader-first': first, grader: median(warm) };
}

/** Memory of the page, its workers and the tab's process, after few seeds and after many. */
export async function graderMemory(bench: Bench): Promise<Record<string, number>> {
  const page = await opened(bench);
  const threads = new Threads(await page.context().newCDPSession(page));
  await threads.attach();
  const measured: Record<string, number> = {};
  for (const seeds of [FEW, MANY]) {
    await run(page, seeds);
    measured[`grader-page-kb-${seeds}`] = (await threads.inPage()) / 1000;
    measured[`grader-workers-kb-${seeds}`] = (await threads.inWorkers()) / 1000;
    measured[`grader-tab-mb-${seeds}`] = (await resident(bench.browser)) / 1e6;
  }
  await page.close();
  return measured;
}

async function opened({ browser, address }: Bench): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(address);
  await page.locator('[aria-label*=", leader, "]').first().waitFor({ state: 'attached' });
  // Pause the stage, so that it does not affect the measurement.
  await page.keyboard.press('Space');
  await page.keyboard.press('v');
  return page;
}

/** Runs all tests with this many seeds, and returns the time that the page reports. */
async function run(page: Page, seeds: number): Promise<number> {
  const dialog = page.getByRole('main', { name: 'Course tests' });
  await dialog.getByRole('row').filter({ hasText: 'advanced-4' }).waitFor();
  await dialog.getByLabel('Seeds', { exact: true }).fill(String(seeds));
  await dialog.getByRole('button', { name: 'Run all' }).click();
  const done = dialog.getByText(new RegExp(`${seeds * TESTS} runs in [\\d.]+ s`));
  const said = await done.innerText({ timeout: 0 });
  return Number(/in ([\d.]+) s/.exec(said)?.[1]);
}
