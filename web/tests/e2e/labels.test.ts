/** The stage's labels in seeded random runs, as the browser draws them, with each panel open. */
import { expect } from 'vitest';
import type { Person } from '../person';
import { randomBelow } from '../unit/random';
import { test } from './browser';
import { PHONE } from './tabs';

const SCREENS = [
  { viewport: { width: 1366, height: 768 }, circle: 56 },
  { viewport: PHONE, circle: 40 },
];

/** The shortcut of each panel, and what it opens. */
const PANELS = {
  p: '[data-panel="client"]',
  w: '[data-panel="inspector"]',
  s: '.sheet',
  y: '.history',
  b: '.branches',
  f: '.find',
  0: '.diagram',
};

const REGIONS = {
  regions: { West: ['S1', 'S2', 'C1'], Central: ['S3', 'S4'], East: ['S5', 'C2'] },
  links: [{ between: ['West', 'East'], latency_ms: [40, 40] }],
};

const RUNS = [
  { seed: 1, replicas: 5, clients: 4 },
  { seed: 2, replicas: 7, clients: 4 },
  { seed: 3, replicas: 5, clients: 2, ...REGIONS },
];

function randomFaults(seed: number, replicas: number): object[] {
  const below = randomBelow(7919 * seed);
  return ['isolate', 'crash', 'time_out'].map((kind, nth) => ({
    at_ms: 600 + 100 * nth + below(100),
    do: kind,
    replica: `S${1 + below(replicas)}`,
  }));
}

/** Runs in the page. */
function problemsOnStage(leastCircle: number): string[] {
  const boxesOf = (selector: string) =>
    [...document.querySelectorAll(selector)]
      .map((element) => ({ element, box: element.getBoundingClientRect() }))
      .filter(({ box }) => box.width > 0);
  const gap = (a: DOMRect, b: DOMRect) =>
    Math.hypot(
      Math.max(0, a.left - b.right, b.left - a.right),
      Math.max(0, a.top - b.bottom, b.top - a.bottom),
    );
  // A text's box includes the space between lines.
  const inset = ({ x, y, width, height }: DOMRect, by: number) =>
    new DOMRect(x + by, y + by, width - 2 * by, height - 2 * by);

  const stage = document.querySelector('.scene')!.getBoundingClientRect();
  const bodies = boxesOf('.scene-nodes .body');
  const labels = boxesOf('.replica:not(.unlabelled) .role, .stage-card rect:first-of-type');
  const controls = boxesOf('.toolbar button');
  const problems: string[] = labels.length === 0 ? ['no labels'] : [];

  for (const { element, box } of bodies) {
    const isSeen = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2) === element;
    if (!isSeen) problems.push(`${element.parentElement!.textContent} is hidden`);
    if (element.matches('circle') && box.width < leastCircle) problems.push(`a circle of ${box.width} px`);
  }

  for (const { element, box: outer } of labels) {
    const box = inset(outer, 1);
    const text = element.parentElement!.textContent;
    const margin = Math.min(
      box.left - stage.left,
      box.top - stage.top,
      stage.right - box.right,
      stage.bottom - box.bottom,
    );
    if (margin < 0) problems.push(`${text} leaves the stage`);

    for (const other of [...labels, ...controls, ...bodies]) {
      const radius = other.element.matches('circle') ? other.box.width / 2 : 0;
      const covers = other.element !== element && gap(box, inset(other.box, radius)) <= radius;
      if (covers) problems.push(`${text} covers ${other.element.parentElement!.textContent}`);
    }
  }

  const layerOf = (element: Element) => Number(getComputedStyle(element).zIndex) || 0;
  for (const { element } of boxesOf('[data-card^="link"], [data-card^="region"]')) {
    if (layerOf(element.closest('svg')!) < layerOf(document.querySelector('.scene-canvas')!))
      problems.push(`messages cover ${element.textContent}`);
  }

  if (document.querySelector('#app')!.scrollHeight > innerHeight + 1) problems.push('the page is too high');
  return problems;
}

async function seesClearStage(she: Person, circle: number, message: string): Promise<void> {
  await she.seesPictures(3);
  await expect.poll(() => she.page.evaluate(problemsOnStage, circle), { message }).toEqual([]);
}

for (const { viewport, circle } of SCREENS) {
  test.for(RUNS)(
    `seed $seed has clear labels beside each panel, ${viewport.width} px wide`,
    async (run, { visit }) => {
      const she = await visit({ panels: '', viewport });
      const actions = randomFaults(run.seed, run.replicas);
      await she.standsAt(1000, { ...run, title: 'Random faults', workload: { rate: 30 }, actions });
      const least = run.replicas === 5 ? circle : 0;
      await seesClearStage(she, least, 'no panel');

      for (const [key, panel] of Object.entries(PANELS)) {
        await she.stage.press(key);
        await she.page.locator(panel).waitFor();
        await seesClearStage(she, least, panel);
        await she.stage.press('Escape');
      }
    },
  );

  test(`a task and a panel leave five replicas large, ${viewport.width} px wide`, async ({ visit }) => {
    for (const [at, key] of [
      ['#lesson.06-a-cut-network.5', 'w'],
      ['#exercise.stale-read', 'p'],
    ] as const) {
      const she = await visit({ panels: '', viewport, at });
      await she.page.locator('.guide').waitFor();
      await she.stage.press(key);
      await she.page.locator(PANELS[key]).waitFor();
      await seesClearStage(she, circle, at);
    }
  });
}
