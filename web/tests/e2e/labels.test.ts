/** The stage's labels in seeded random runs, as the browser draws them, with each panel open. */
import { expect } from 'vitest';
import type { Person } from '../person';
import { randomBelow } from '../unit/random';
import { test } from './browser';
import { problemsOnStage, REGIONS } from './clear-stage';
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

async function seesClearStage(she: Person, circle: number, message: string): Promise<void> {
  await she.seesPictures(3);

  const problems = async () => {
    // Like a menu, the request field's examples lie over the stage for as long as the field has the focus.
    await she.stage.focus();
    return she.page.evaluate(problemsOnStage, circle);
  };
  await expect.poll(problems, { message }).toEqual([]);
}

for (const { viewport, circle } of SCREENS) {
  test.for(RUNS)(
    `seed $seed has clear labels beside each panel, ${viewport.width} px wide`,
    async (run, { visit }) => {
      const she = await visit({ panels: '', viewport });
      const actions = randomFaults(run.seed, run.replicas);
      await she.standsAt(1000, { ...run, title: 'Random faults', workload: { rate: 30 }, actions });
      const min = run.replicas === 5 ? circle : 0;
      await seesClearStage(she, min, 'no panel');

      for (const [key, panel] of Object.entries(PANELS)) {
        await she.stage.press(key);
        if (key === 'p' && viewport !== PHONE)
          await she.page.getByRole('button', { name: 'Show all answers' }).click();
        await she.page.locator(panel).waitFor();
        await seesClearStage(she, min, panel);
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
