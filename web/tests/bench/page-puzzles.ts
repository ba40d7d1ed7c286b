import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { puzzleFragment } from '../../src/share/puzzle-link';
import { median, type Bench } from './page-bench';

/** Each line has a generated puzzle, between its spec and its answer. */
const GENERATED = '../crate/puzzle/src/tests/pinned.txt';

const FIGURE_7 = `leader: 1 1 1 4 4 5 5 6 6 6 (leader of term 8)
a: 1 1 1 4 4 5 5 6 6
b: 1 1 1 4
c: 1 1 1 4 4 5 5 6 6 6 6
d: 1 1 1 4 4 5 5 6 6 6 7 7
e: 1 1 1 4 4 4 4
f: 1 1 1 2 2 2 3 3 3 3 3`;

/** The generated logs of five replicas that can occur. The others break a rule, and need no search. */
function fiveReplicas(): string[] {
  const lines = readFileSync(GENERATED, 'utf8').split('\n');
  const possible = lines.filter((line) => !line.includes('"possible":false'));
  const logs = possible.map((line) => /} (.*) {/.exec(line)?.[1]?.split('; ') ?? []);
  return logs.filter((replicas) => replicas.length === 5).map((replicas) => replicas.join('\n'));
}

async function openPuzzles({ browser, address }: Bench): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(address + (await puzzleFragment({ logs: '-\n-\n-', topic: 'possible' })));
  await page.locator('.puzzle-card[aria-busy="false"]').waitFor();
  return page;
}

/** The ms from typing the logs until the page has all three answers, with a replayed run. */
async function timeAnswers(page: Page, logs: string): Promise<number> {
  const took = await page.evaluate(async (text) => {
    const field = document.querySelector<HTMLTextAreaElement>('textarea[aria-label="Logs as text"]')!;
    const card = document.querySelector('.puzzle-card')!;
    const answered = new Promise<void>((resolve) => {
      const observer = new MutationObserver(() => {
        if (card.getAttribute('aria-busy') === 'true') return;
        observer.disconnect();
        resolve();
      });
      observer.observe(card, { attributeFilter: ['aria-busy'] });
    });
    const began = performance.now();
    field.value = text;
    field.dispatchEvent(new Event('input', { bubbles: true }));
    await answered;
    return performance.now() - began;
  }, logs);
  const verdict = await page.locator('.puzzle-brief').first().innerText();
  if (verdict !== 'Yes') throw new Error(`these logs can occur, but the page says "${verdict}":\n${logs}`);
  return took;
}

export async function puzzles(bench: Bench): Promise<Record<string, number>> {
  const [five, seven] = [[] as number[], [] as number[]];
  const samples = fiveReplicas();
  for (let round = 0; round < bench.rounds; round++) {
    const page = await openPuzzles(bench);
    // Figure 7 comes first, while the browser has not optimized the solver yet.
    seven.push(await timeAnswers(page, FIGURE_7));
    for (const logs of samples) five.push(await timeAnswers(page, logs));
    await page.close();
  }
  return {
    puzzles: samples.length,
    'five-ms': median(five),
    'five-longest-ms': Math.max(...five),
    'figure-7-ms': median(seven),
  };
}
