import { readFile } from 'node:fs/promises';
import type { Browser, Page } from 'playwright-core';
import { median } from './page-bench';
import { Threads } from './page-threads';

/** The number of seek targets. They are spread out and unordered. */
const PLACES = 51;
const SPREAD = 0.618034;

/** The latency of a click on the time line, and the memory that the tab holds for the run. */
export async function seek(browser: Browser, page: Page): Promise<Record<string, number>> {
  const threads = new Threads(await page.context().newCDPSession(page));
  await threads.attach();
  await threads.collectGarbage();
  const megabytes = (await resident(browser)) / 1e6;
  await watch(page);
  const filled = await page.locator('.track .ran').boundingBox();
  for (let nth = 1; nth <= PLACES && filled !== null; nth++) {
    const share = (nth * SPREAD) % 1;
    await page.mouse.click(filled.x + filled.width * share, filled.y + filled.height / 2);
    await page.waitForFunction((many) => (window as unknown as Watched).took.length === many, nth);
  }
  const took = await page.evaluate(() => (window as unknown as Watched).took);
  return {
    'seek-mb': megabytes,
    'seek-ms': median(took),
    'seek-longest-ms': Math.max(...took),
  };
}

/**
 * The resident memory of the tab's process, without shared browser files. Only one tab is open, so it is the
 * largest process.
 */
export async function resident(browser: Browser): Promise<number> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  await session.detach();
  const renderers = processInfo.filter(({ type }) => type === 'renderer');
  const sizes = renderers.map(async ({ id }) => {
    const status = await readFile(`/proc/${id}/status`, 'utf8');
    return 1024 * Number(/RssAnon:\s+(\d+) kB/.exec(status)?.[1]);
  });
  return Math.max(...(await Promise.all(sizes)));
}

interface Watched {
  /** Milliseconds from each click to the first frame that shows the moment. */
  took: number[];
}

async function watch(page: Page): Promise<void> {
  await page.evaluate(() => {
    const took: number[] = ((window as unknown as Watched).took = []);
    const bar = document.querySelector<HTMLElement>('.play-controls')!;
    document.querySelector('.track')!.addEventListener(
      'pointerdown',
      () => {
        const start = performance.now();
        let left = false;
        const look = (): void => {
          const still = bar.dataset['still'] === 'true';
          left ||= !still;
          if (left && still) took.push(performance.now() - start);
          else requestAnimationFrame(look);
        };
        // The seek starts in the same task, and its result is drawn in the next frame.
        queueMicrotask(look);
      },
      { capture: true },
    );
  });
}
