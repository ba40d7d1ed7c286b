import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import type { Person } from '../person';
import { test } from './browser';
import { problemsOnStage, REGIONS } from './clear-stage';
import { DESKTOP, PHONE } from './tabs';

const FRAMES = 20;

const countLayouts = (she: Person): Promise<number> =>
  she.stage.evaluate(async (stage, frames) => {
    const boxes = new Set<string>();
    for (let frame = 0; frame < frames; frame++) {
      await new Promise(requestAnimationFrame);
      const parts = [stage, stage.querySelector('.scene')!];
      boxes.add(JSON.stringify(parts.map((part) => part.getBoundingClientRect())));
    }
    return boxes.size;
  }, FRAMES);

test('with load, the client form and Settings, the layout does not flash', async ({ visit }) => {
  const she = await visit({ panels: 'client' });
  await she.page.setViewportSize({ width: 1366, height: 768 });
  await she.seesLeader();

  await (await she.opensMenu('Load')).getByText('Generate load').click();
  await she.page.keyboard.press('Escape');
  await she.pause();
  await she.shows('settings');

  await expect.poll(() => countLayouts(she)).toBe(1);
});

const SCREENS = [{ width: 1366, height: 768 }, { width: 1280, height: 720 }, DESKTOP, PHONE];

/** Each panel's name in the menus, and its element. */
const SIDE_PANELS = {
  Client: '[data-panel="client"]',
  Details: '[data-panel="inspector"]',
  Events: '[data-panel="events"]',
  Settings: '.sheet',
};
const BOTTOM_PANELS = {
  'Message diagram': '.diagram',
  'Request history': '.history',
  Branches: '.branches',
  Find: '.find',
};
const PANELS: Record<string, string> = { ...SIDE_PANELS, ...BOTTOM_PANELS };

/** Clicks a tab or a menu's item directly. Opening the menu each time would take most of the test's time. */
async function toggles(she: Person, name: string): Promise<void> {
  await she.page.evaluate((text) => {
    const buttons = (parent: string) => [...document.querySelectorAll<HTMLElement>(`${parent} button`)];
    const tab = buttons('.tabs').find(({ textContent }) => textContent === text);
    const item = buttons('.run-bar .menu').find(({ textContent }) => textContent.startsWith(text));
    (tab ?? item)!.click();
  }, name);
}

const isOpen = (she: Person, name: string): Promise<boolean> =>
  she.page.evaluate((selector) => document.querySelector(selector) !== null, PANELS[name]!);

async function setsOpen(she: Person, name: string, wanted: boolean): Promise<void> {
  if ((await isOpen(she, name)) !== wanted) await toggles(she, name);
  await expect.poll(() => isOpen(she, name), { message: name, interval: 10 }).toBe(wanted);
}

/** Runs in the page. Finds parts of the page that move, overlap or leave the window. */
async function problemsOfLayout(): Promise<string[]> {
  const parts = `.top, .run-bar > *, .toolbar > *, .scene, .say, .left, .right, .sheet, .bottom-sheet,
    #app > .bottom-panels > *, .play-controls, .tabs`;
  const measure = (selector: string) =>
    [...document.querySelectorAll(selector)]
      .filter((element) => element.checkVisibility({ visibilityProperty: true }))
      .map((element) => ({ name: element.getAttribute('class'), box: element.getBoundingClientRect() }));

  const layouts = new Set<string>();
  for (let frame = 0; frame < 3; frame++) {
    await new Promise(requestAnimationFrame);
    layouts.add(JSON.stringify(measure(`${parts}, .scene-nodes .body, .replica .role, .stage-card`)));
  }
  const problems = layouts.size > 1 ? ['the layout moves'] : [];

  const boxes = measure(parts);
  for (const [nth, { name, box }] of boxes.entries()) {
    const margin = Math.min(box.left, box.top, innerWidth - box.right, innerHeight - box.bottom);
    if (margin < -1) problems.push(`${name} leaves the window`);

    for (const other of boxes.slice(nth + 1)) {
      const width = Math.min(box.right, other.box.right) - Math.max(box.left, other.box.left);
      const height = Math.min(box.bottom, other.box.bottom) - Math.max(box.top, other.box.top);
      if (width > 1 && height > 1) problems.push(`${name} overlaps ${other.name}`);
    }
  }
  return problems;
}

async function seesStillLayout(she: Person, message: string): Promise<void> {
  const problems = async () => [
    ...(await she.page.evaluate(problemsOfLayout)),
    ...(await she.page.evaluate(problemsOnStage, 0)),
  ];
  await expect.poll(problems, { message }).toEqual([]);
}

test.for(SCREENS)(
  'with load, regions and any two panels, the layout is still and clear at $width×$height',
  async (viewport, { visit }) => {
    const she = await visit({ panels: '', viewport });
    await she.standsAt(600, { ...ORDERLY, ...REGIONS, clients: 2, workload: { rate: 30 } });
    await seesStillLayout(she, 'no panel');

    const names = Object.keys(PANELS);
    for (const [nth, first] of names.entries()) {
      await setsOpen(she, first, true);
      await seesStillLayout(she, first);

      for (const second of names.slice(nth + 1)) {
        // On a phone, the second panel takes the place of the first.
        const isSplit = first in BOTTOM_PANELS && viewport !== PHONE;
        await setsOpen(she, first, true);
        if (isSplit) await toggles(she, 'Two side by side');
        await setsOpen(she, second, true);
        if (viewport !== PHONE) await expect.poll(() => isOpen(she, first), { message: first }).toBe(true);
        await seesStillLayout(she, `${first} and ${second}`);
        await setsOpen(she, second, false);
      }
      await setsOpen(she, first, false);
    }
  },
);

test('on a phone, the editor and Table keep the layout still while the run plays', async ({ visit }) => {
  const she = await visit({ panels: '', viewport: PHONE });
  await she.standsAt(600, { ...ORDERLY, ...REGIONS, clients: 2 });
  await she.picks('Tools', 'Write questions for students');
  await she.page.getByRole('complementary', { name: 'Write questions for students' }).waitFor();
  await toggles(she, 'Logs as a table');
  await she.play();

  // A table fits at some of these heights only with the room that regions get.
  for (const height of [700, 740, 780, PHONE.height]) {
    await she.page.setViewportSize({ width: PHONE.width, height });
    await expect.poll(() => countLayouts(she), { message: `${height}` }).toBe(1);
  }
});

test('at 200% zoom and on a phone held sideways, the stage keeps its logs', async ({ visit }) => {
  const she = await visit({ panels: '', at: '#play' });
  for (const [width, height] of [
    [683, 384],
    [844, 390],
    [740, 330],
  ] as const) {
    await she.page.setViewportSize({ width, height });
    await expect.poll(() => she.logsOnStage(), { message: `${width}` }).toMatch(/^ring of [34]$/);
  }
});

test('zooming in folds the chart, and the logs stay if the reader opens it again', async ({ visit }) => {
  const she = await visit({ panels: '' });
  await she.standsAt(300, { ...ORDERLY, workload: { rate: 30 } });
  const chart = she.page.getByRole('region', { name: 'What clients see' });
  await chart.waitFor();

  await she.page.setViewportSize({ width: 683, height: 384 });
  await chart.waitFor({ state: 'hidden' });

  await she.playControls.getByRole('button', { name: 'What clients see' }).click();
  await chart.waitFor();
  await she.seesPictures(3);
  await expect.poll(() => she.logsOnStage()).toMatch(/^ring of [34]$/);
});

test('above the diagram, a laptop shows the whole sentence', async ({ visit }) => {
  const she = await visit({ panels: 'diagram', viewport: { width: 1366, height: 768 } });
  const put = { at_ms: 200, do: 'request', client: 'C1', to: 'S1', op: 'put', key: 'x', value: '1' };
  await she.standsAt(225, { ...ORDERLY, actions: [...ORDERLY.actions, put] });

  const words = she.page.locator('.scene-words', { hasText: 'S1 copies' });
  const cutOff = () =>
    words.evaluate(
      (it) => it.getBoundingClientRect().bottom - it.parentElement!.getBoundingClientRect().bottom,
    );
  await expect.poll(cutOff).toBeLessThanOrEqual(1);
});

test('a long command moves nothing', async ({ visit }) => {
  const she = await visit({ panels: '', viewport: { width: 1366, height: 768 } });
  await she.standsAt(100, ORDERLY);
  const places = () => Promise.all([she.logsOnStage(), she.placeOf('S2'), she.placeOf('S4')]);
  const before = await places();

  await she.asks('put color ultramarine');
  await she.page.getByRole('group', { name: 'Examples' }).waitFor({ state: 'hidden' });
  await she.play();
  await expect
    .poll(() => she.stage.locator('.scene-cards').getAttribute('aria-label'))
    .toContain("S2's store: color");
  await expect.poll(places).toEqual(before);
});

test('with load, regions and two panels, the actions of a replica cover no circle or label', async ({
  visit,
}) => {
  const she = await visit({ panels: 'inspector diagram', viewport: { width: 1366, height: 768 } });
  await she.standsAt(600, {
    ...ORDERLY,
    ...REGIONS,
    regions: { ...REGIONS.regions, East: ['S5'] },
    workload: { rate: 30 },
  });
  const hiddenRows = () =>
    she.diagram.locator('.diagram-field').evaluate((field) => field.scrollHeight - field.clientHeight);
  await expect.poll(hiddenRows).toBeLessThanOrEqual(1);

  for (const number of '12345') {
    await she.stage.press(number);
    await she.stage.locator(`[aria-label='Actions for S${number}']`).waitFor({ state: 'attached' });
    await seesStillLayout(she, `S${number}`);
  }
});

test('a wide stage has both bars in one row, until a panel opens beside it', async ({ visit }) => {
  const she = await visit({ panels: '', viewport: { width: 1366, height: 768 } });
  await she.standsAt(100, ORDERLY);
  const middleOf = async (name: RegExp) => {
    const box = await she.stage.getByRole('button', { name }).boundingBox();
    return box!.y + box!.height / 2;
  };
  const distance = async () => Math.abs((await middleOf(/^Load$/)) - (await middleOf(/^Tools$/)));
  await expect.poll(distance).toBeLessThan(2);

  await she.stage.getByRole('button', { name: 'Why is that?' }).click();
  await she.inspector.waitFor();
  await expect.poll(distance).toBeGreaterThan(30);
});
