import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import { test } from './browser';

/**
 * Runs in the worker before its own script, and exposes the core's memory so that the test can corrupt it.
 */
const KEEP_MEMORY = `
  WebAssembly.Instance = class extends WebAssembly.Instance {
    constructor(...of) {
      super(...of);
      globalThis.coreMemory ??= this.exports.memory;
    }
  };
`;

test('corrupted core memory is reported and the run is restored', async ({ visit }) => {
  const she = await visit({
    before: (page) =>
      page.route(/\/worker-[^/]*\.js$/, async (route) => {
        const response = await route.fetch();
        await route.fulfill({ response, body: KEEP_MEMORY + (await response.text()) });
      }),
  });
  await she.standsAt(200, ORDERLY);
  await she.crashes('S4');
  await she.standsStill();
  const hash = await she.hash();
  const clock = await she.clock();

  for (const worker of she.page.workers()) {
    await worker.evaluate(() => {
      const { coreMemory } = globalThis as unknown as { coreMemory?: WebAssembly.Memory };
      if (coreMemory) new Uint8Array(coreMemory.buffer).fill(0xff);
    });
  }
  await she.step();
  await she.seesNotice(/The simulation failed: .* The run was rewound to 200\.\d+ ms\./);
  await expect.poll(() => she.clock()).toBe(clock);
  await expect.poll(() => she.replica('S4').getAttribute('aria-label')).toContain('crashed');
  await expect.poll(() => she.hash()).toBe(hash);
  const events = await she.counter('Events');
  await she.step();
  await expect.poll(() => she.counter('Events')).toBe(events + 1);
});

test('a page opened from disk explains how to serve it', async ({ open, problems }) => {
  const page = await open({ site: new URL('../../dist/', import.meta.url).href, at: 'index.html' });
  await page.getByText('python3 -m http.server').waitFor();
  // Browsers treat each local file as its own origin.
  expect(problems.filter((problem) => !/CORS|ERR_FAILED/.test(problem))).toEqual([]);
  problems.length = 0;
});
