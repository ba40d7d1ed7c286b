import { readFileSync } from 'node:fs';
import type { WhatIfGallery, WhatIfQuestion } from '../../src/engine/pkg/raft_playground';
import { whatIfFragment } from '../../src/share/what-if-link';
import { median, type Bench } from './page-bench';
import { peakMemory } from './page-explore';

const GALLERY = '../crate/what-if/src/gallery.json';

const HEADLINES = {
  unsafe: /^Loses data$/,
  stalls: /^Gets stuck$/,
  fragile: /^Gets stuck with a minority down$/,
  'nothing found': /^Nothing found/,
};

/** On a new page, from the click to the answer. That includes starting the search's worker. */
async function measure(bench: Bench, { id, change, verdict }: WhatIfQuestion) {
  const page = await bench.browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(bench.address + (await whatIfFragment({ view: 'rules', change })));
  const button = page.getByRole('button', { name: 'See what breaks' });
  await button.click({ trial: true });
  const mbBefore = await peakMemory(bench);
  const { seconds, headline } = await button.evaluate((element: HTMLElement) => {
    const began = performance.now();
    element.click();
    return new Promise<{ seconds: number; headline: string }>((resolve) => {
      new MutationObserver(() => {
        const text = document.querySelector('.whatif-verdict h4, .site-place [role="alert"]')?.textContent;
        if (text) resolve({ seconds: (performance.now() - began) / 1000, headline: text.trim() });
      }).observe(document.body, { childList: true, subtree: true });
    });
  });
  if (!HEADLINES[verdict].test(headline))
    throw new Error(`${id}: expected ${verdict}, but got "${headline}"`);
  const steps = await page.locator('.whatif-steps button').count();
  const mb = await peakMemory(bench);
  await page.close();
  return { verdict, seconds, steps, mb, addedMb: mb - mbBefore };
}

/** Asks each question once: the medians are over the questions. */
export async function whatIf(bench: Bench): Promise<Record<string, number>> {
  const { questions } = JSON.parse(readFileSync(GALLERY, 'utf8')) as WhatIfGallery;
  const all = [];
  for (const question of questions) all.push(await measure(bench, question));
  const found = all.filter(({ verdict }) => verdict !== 'nothing found');
  const empty = all.filter(({ verdict }) => verdict === 'nothing found');
  return {
    counterexamples: found.length,
    'found-seconds': median(found.map(({ seconds }) => seconds)),
    'found-longest-seconds': Math.max(...found.map(({ seconds }) => seconds)),
    steps: median(found.map(({ steps }) => steps)),
    'nothing-seconds': Math.max(...empty.map(({ seconds }) => seconds)),
    mb: Math.max(...all.map(({ mb }) => mb)),
    'added-mb': Math.max(...all.map(({ addedMb }) => addedMb)),
  };
}
