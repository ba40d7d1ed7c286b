import { expect, inject } from 'vitest';
import type * as Library from '../../src/library/index';
import { BUILT } from '../built-files';
import { racingClients } from '../cluster-program';
import { test } from './browser';

const library = (await import(new URL('raft-playground.mjs', BUILT).href)) as typeof Library;

const SEEDS = [1, 2, 3];

test('a program has the same hash in a browser as in Node, and its link opens that run', async ({
  open,
  visit,
}) => {
  const site = inject('pageAddress');
  const page = await open({ at: 'favicon.svg' });

  // Vitest would rewrite the `import` in a function.
  const inBrowser = await page.evaluate<{ hash: string; link: string }[]>(`(async () => {
    const library = await import('${site}raft-playground.mjs');
    return Promise.all(${JSON.stringify(SEEDS)}.map(async (seed) => {
      const { cluster } = await (${racingClients.toString()})(library, seed);
      return { hash: cluster.hash, link: await cluster.link('${site}') };
    }));
  })()`);

  for (const [nth, seed] of SEEDS.entries()) {
    const { cluster: inNode } = await racingClients(library, seed);
    expect(inBrowser[nth]!.hash, `seed ${seed}`).toBe(inNode.hash);
  }

  const { hash, link } = inBrowser[0]!;
  const she = await visit({ at: new URL(link).hash });
  await expect.poll(() => she.hash()).toContain(hash.slice(0, 8));
  await she.standsStill();
  await expect.poll(() => she.notices.count()).toBe(0);
});
