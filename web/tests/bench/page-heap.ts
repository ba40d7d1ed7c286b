import { clock, counter, openWith, setSpeed, type Bench } from './page-bench';
import { Threads } from './page-threads';

/** One request per second at 1×, like a page left running. */
const SCENARIO = { replicas: 5, clients: 1, seed: 1, workload: { rate: 1, gets: 0.5 } };

/** Virtual ms until one-time allocations are over. */
const WARM_UP = 600_000;

/** Bytes in use after garbage collection. */
interface Usage {
  page: number;
  /** All workers: objects and array buffers, including the core's memory. */
  workers: number;
  events: number;
}

/** Heap samples per measurement. The page keeps running, so any one sample includes fresh allocations. */
const LOOKS = 12;

async function min(look: () => Promise<number>): Promise<number> {
  let found = Infinity;
  for (let nth = 0; nth < LOOKS; nth++) found = Math.min(found, await look());
  return found;
}

/** Heap growth over a run, in kB per minute and bytes per event. */
export async function heap(bench: Bench): Promise<Record<string, number>> {
  const page = await openWith(bench, SCENARIO);
  const threads = new Threads(await page.context().newCDPSession(page));
  await threads.attach();
  // Warm up first: one-time setup and compilation are not growth, and most happen during the first requests.
  await setSpeed(page, '10');
  while ((await clock(page)) < WARM_UP) await page.waitForTimeout(100);
  await setSpeed(page, '1');
  const look = async (): Promise<Usage> => ({
    page: await min(() => threads.inPage()),
    workers: await min(() => threads.inWorkers()),
    events: await counter(page, 'Events'),
  });
  const before = await look();
  await page.waitForTimeout(1000 * bench.seconds);
  const after = await look();
  await page.close();
  const minutes = bench.seconds / 60;
  return {
    'heap-page-kb': before.page / 1000,
    'heap-workers-kb': before.workers / 1000,
    'heap-page-kb-a-minute': (after.page - before.page) / 1000 / minutes,
    'heap-workers-kb-a-minute': (after.workers - before.workers) / 1000 / minutes,
    'heap-minutes': minutes,
    'heap-events': after.events - before.events,
  };
}
