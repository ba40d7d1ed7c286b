import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import { violations } from './axe';
import { test } from './browser';
import { PHONE } from './tabs';

/** Without frames, a step plays until it is skipped, however slow the machine is. */
const stopFrames = (page: Page) => page.evaluate(() => void (window.requestAnimationFrame = () => 0));

const pressIn = (figure: Locator, name: string) =>
  figure.getByRole('button', { name, disabled: false }).press('Enter');

async function skipThrough(figure: Locator, steps: string[], skip = 'Skip ahead'): Promise<void> {
  await stopFrames(figure.page());
  for (const name of steps) {
    await pressIn(figure, name);
    await pressIn(figure, skip);
  }
}

test('only a figure that the reader has used speaks to a screen reader', async ({ open }) => {
  const page = await open({ at: 'raft.html#figure-votes', reducedMotion: 'reduce' });
  const next = page.locator('#figure-votes .next:enabled');
  const speaking = () =>
    page
      .locator('figure:has(.figure-view [aria-live="polite"])')
      .evaluateAll((figures) => figures.map(({ id }) => id));

  await next.waitFor();
  await expect.poll(speaking).toEqual([]);
  await next.focus();
  await expect.poll(speaking).toEqual(['figure-votes']);
});

test('the essay reads without the core, and a figure breaks and is fixed by keyboard', async ({ open }) => {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  const page = await open({
    at: 'raft.html#figure-votes',
    before: async (tab) => {
      await tab.emulateMedia({ reducedMotion: 'reduce' });
      await tab.route('**/*.wasm', (route) => released.then(() => route.continue()));
    },
  });
  const figure = page.getByRole('figure', { name: 'Two candidates' });
  await page.getByText('Each replica votes at most once per term.').waitFor();
  await figure.getByText('Loading the simulation').waitFor();
  release();

  await skipThrough(figure, ['Let S1 and S3 time out', 'Skip the question', 'Write A to S1, B to S3']);
  await figure.getByText('Broken.').waitFor();
  await figure.getByRole('img', { name: /S1, leader, term 1, x=A.*S3, leader, term 1, x=B/ }).waitFor();
  await pressIn(figure, 'Turn on the rule');
  await skipThrough(figure, ['Let S1 and S3 time out', 'Write A to S1, B to S3']);
  await figure.getByText('Safe, but a client waits.').waitFor();
  // A figure that was never in view has not run.
  await expect.poll(() => page.locator('#figure-disk .figure-wait').count()).toBe(1);

  await page.getByRole('button', { name: 'The one sent first' }).press('Enter');
  await page.getByText('Not quite.').waitFor();
  await expect
    .poll(() => page.evaluate(() => localStorage.getItem('raft-playground.essay')))
    .toContain('"copies"');
  await expect.poll(() => violations(page, true)).toEqual([]);

  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await expect.poll(() => page.locator('#figure-disk .on-paper .scene').count()).toBe(2);

  const link = await figure.getByRole('link', { name: 'Open in the playground' }).getAttribute('href');
  await page.goto(new URL(link!, page.url()).href);
  await page.getByText('the link between S1 and S3 is cut').first().waitFor();
});

test('a clicker leads through the lecture, and the homework is one click away', async ({ open }) => {
  const page = await open({
    at: 'lecture.html#6',
    before: (tab) => tab.emulateMedia({ reducedMotion: 'reduce' }),
  });
  const shown = page.locator('.slide:visible');
  const clicks = async (key: string, text: string): Promise<void> => {
    await page.keyboard.press(key);
    await shown.getByText(text).waitFor();
  };
  await clicks('PageDown', 'C1 talks to S1');
  await shown.getByRole('img').waitFor();
  await stopFrames(page);
  // The first click plays a step, and the second skips to its end.
  const skipsTo = async (key: string, text: string): Promise<void> => {
    await clicks(key, 'Skip ahead');
    await clicks(key, text);
  };
  await skipsTo('PageDown', 'end up with?');
  await skipsTo('PageDown', 'Broken.');
  await clicks('PageDown', 'with the crown');
  await clicks('PageUp', 'Broken.');
  await clicks('n', 'with the crown');
  await skipsTo('n', 'Fixed.');
  await expect.poll(() => violations(page)).toEqual([]);
  await clicks('PageDown', 'Rule 1');
  await clicks('PageDown', 'must come first?');
  await expect.poll(() => shown.getByText('Neither was confirmed').isVisible()).toBe(false);
  await clicks('PageDown', 'Neither was confirmed');

  const link = await page.getByRole('link', { name: 'Homework for the whole lecture' }).getAttribute('href');
  await page.goto(new URL(link!, page.url()).href);
  await page.getByText('Raft from scratch: homework').first().waitFor();
});

test('a prediction waits for the state that it assumes, and a figure can be paused', async ({ open }) => {
  const page = await open({ at: 'lecture.html#27', reducedMotion: 'reduce' });
  const shown = page.locator('.slide:visible');
  await shown.getByRole('img').waitFor();
  await stopFrames(page);
  for (const text of ['B is stuck', 'The others commit C', 'What will S1 apply?']) {
    await page.keyboard.press('PageDown');
    await page.keyboard.press('PageDown');
    await shown.getByText(text).waitFor();
  }
  const picture = await shown.getByRole('img').getAttribute('aria-label');
  expect(picture).toContain('S3, leader');
  expect(picture).not.toContain('cannot reach');

  await page.keyboard.press('PageDown');
  await shown.getByRole('button', { name: 'Pause' }).press('Enter');
  await shown.getByRole('button', { name: 'Continue' }).waitFor();
});

test.for([{ width: 1366, height: 768 }, PHONE])(
  'a prediction that is earned stays earned after a wrong guess at $width px',
  async (viewport, { open }) => {
    const page = await open({
      at: 'raft.html#figure-stale-read',
      viewport,
      reducedMotion: 'reduce',
      before: (tab) =>
        tab.addInitScript(() =>
          localStorage.setItem(
            'raft-playground.essay',
            '{"read":["failover"],"right":["failover.1","clients.1"]}',
          ),
        ),
    });
    const figure = page.getByRole('figure', { name: 'An old leader answers a read' });
    const press = (name: string) => pressIn(figure, name);
    const stored = () => page.evaluate(() => localStorage.getItem('raft-playground.essay'));
    const steps = ['Cut off S1', 'Write x = B', 'Read x from S1'];
    await page.locator('.contents .right[href="#failover"]').waitFor();

    await skipThrough(figure, [...steps, 'Skip the question']);
    await figure.getByText('Broken.').waitFor();
    await expect.poll(stored).toContain('"right":["failover.1","clients.1"]');

    await press('Replay');
    await skipThrough(figure, steps);
    await figure.getByText('break our promise?').waitFor();
    await expect.poll(() => violations(page, true)).toEqual([]);
    await press('No');
    await figure.getByText(/Not quite. Its value was committed/).waitFor();
    await figure.locator('button:focus', { hasText: 'Continue' }).waitFor();
    await expect.poll(stored).toContain('"right":["failover.1","clients.1"]');
  },
);

const minFontIn = (figure: Locator): Promise<number> =>
  figure
    .locator('.scene text')
    .evaluateAll((texts: SVGTextElement[]) =>
      Math.min(...texts.map((text) => Number(text.getAttribute('font-size')) * text.getScreenCTM()!.a)),
    );

test.for([
  { width: 1366, height: 768, min: 20 },
  { width: 844, height: 390, min: 11 },
  { ...PHONE, min: 11 },
])(
  'at $width px, the lecture has the site’s header, and no figure has text under $least px',
  async ({ min, ...viewport }, { open }) => {
    const page = await open({ at: 'lecture.html', viewport, reducedMotion: 'reduce' });
    await page.getByRole('navigation', { name: 'Site' }).waitFor();

    for (const slide of await page.locator('.with-figure').all()) {
      await slide.evaluate(({ dataset }) => void (location.hash = dataset['number']!));
      await slide.getByRole('img').waitFor();
      await expect.poll(() => minFontIn(slide), { message: page.url() }).toBeGreaterThanOrEqual(min);
    }
  },
);

test('an optional level keeps its address, loads when it comes into view, and reacts to a click on a replica', async ({
  open,
}) => {
  const page = await open({ at: 'raft.html#challenge-commit-alone', reducedMotion: 'reduce' });
  const figure = page.getByRole('figure', { name: 'commit alone' });
  await figure.getByRole('button', { name: /^S3/ }).click();
  await figure.getByRole('button', { name: 'Time out' }).click();
  await figure.getByRole('button', { name: /^S3.*candidate/ }).waitFor();
  await expect.poll(() => page.locator('#challenge-figure-8 button').count()).toBe(0);
});

test.for([{ width: 1366, height: 768 }, PHONE, { width: 320, height: 568 }])(
  'a paused figure says what is moving, in legible text at $width px',
  async (viewport, { open }) => {
    const page = await open({ at: 'raft.html#figure-figure-8', viewport, reducedMotion: 'reduce' });
    const figure = page.getByRole('figure', { name: 'An old entry on a majority' });
    await figure.getByRole('img').waitFor();
    await figure.getByRole('slider').fill('674');
    await figure.getByText('S3 rejects S5’s message. Its entry 1 is from another term.').waitFor();
    await figure.getByText('The consistency check fails').waitFor();

    await expect.poll(() => minFontIn(figure)).toBeGreaterThanOrEqual(11);
  },
);

test.for([{ width: 1366, height: 768 }, PHONE])(
  'a comparison does not resize a level at $width px',
  async (viewport, { open }) => {
    const page = await open({ at: 'raft.html#challenge-figure-8', viewport, reducedMotion: 'reduce' });
    const level = page.locator('#challenge-figure-8');
    const height = () => level.locator('.whatif-scene').evaluate((scene) => scene.clientHeight);
    await level.getByRole('button', { name: /^S1,/ }).click();
    const before = await height();

    await level.getByRole('button', { name: 'Send x=1 to S2', exact: true }).click();
    await level.getByRole('button', { name: 'Send a heartbeat to S3', exact: true }).click();
    await level.getByText('S1 expects').waitFor();
    await expect.poll(height).toBe(before);
  },
);

test('on a phone, the header has one row, and a menu holds its other links', async ({ open }) => {
  const page = await open({ at: 'glossary.html', viewport: PHONE });
  const header = page.locator('.site-header');
  await expect.poll(() => header.evaluate((row) => row.clientHeight)).toBeLessThan(50);

  await header.getByRole('button', { name: 'More' }).click();
  await header.getByRole('link', { name: 'Help' }).waitFor();
});

test('a Chinese browser gets the translation at the same place, until its reader switches', async ({
  open,
}) => {
  const page = await open({ at: 'favicon.svg', locale: 'zh-CN', reducedMotion: 'reduce' });
  const site = page.url();
  // A redirect cancels whatever the English page was still loading.
  page.removeAllListeners('requestfailed');
  await page.goto(new URL('raft.html#figure-one-server', site).href, { waitUntil: 'commit' });
  await page.waitForURL(/raft-zh\.html#figure-one-server$/);
  const figure = page.getByRole('figure', { name: '服务器崩溃' });
  await skipThrough(figure, ['写入 x = A', '让 S1 崩溃', '读取 x'], '跳过动画');
  await figure.getByText('卡住了。').waitFor();
  await expect.poll(() => figure.getByRole('img').textContent()).toContain('已崩溃');

  await page.goto(new URL('manual/rules.html#two-votes', site).href, { waitUntil: 'commit' });
  await page.waitForURL(/rules-zh\.html#two-votes$/);
  await page.getByRole('link', { name: 'English' }).click();
  await page.waitForURL(/rules\.html\?lang=en#two-votes$/);
  await page.goto(new URL('glossary.html', site).href);
  await page.getByRole('link', { name: '中文' }).click();
  await page.getByRole('heading', { name: '术语表' }).waitFor();
});

test('a link to a paragraph that is gone opens its chapter', async ({ open }) => {
  const page = await open({ at: 'raft.html#log-p999', reducedMotion: 'reduce' });
  const isInView = (heading: Element) => {
    const { top } = heading.getBoundingClientRect();
    return top >= 0 && top < innerHeight;
  };
  await expect.poll(() => page.locator('#log > h2').evaluate(isInView)).toBe(true);

  await page.evaluate(() => void (location.hash = '#commit-p999'));
  await expect.poll(() => page.locator('#commit > h2').evaluate(isInView)).toBe(true);
});

test('with all cards mounted, no ID repeats, and no radio group spans two cards', async ({ open }) => {
  const page = await open({ at: 'raft.html', reducedMotion: 'reduce' });
  await page.evaluate(() => document.querySelectorAll('details').forEach((details) => (details.open = true)));

  for (const card of await page.locator('figure.challenge, figure.cases, figure.closing-puzzle').all()) {
    await card.scrollIntoViewIfNeeded();
    await card.locator('button').first().waitFor({ state: 'attached' });
  }

  const { ids, groups } = await page.evaluate(() => {
    const groupsIn = (card: Element) =>
      new Set(Array.from(card.querySelectorAll<HTMLInputElement>('[type="radio"]'), ({ name }) => name));
    const cards = [...document.querySelectorAll(':is(figure, .ask):not(figure *, .ask *)')];
    return {
      ids: Array.from(document.querySelectorAll('[id]'), ({ id }) => id),
      groups: cards.flatMap((card) => [...groupsIn(card)]),
    };
  });
  const repeated = (names: string[]) => names.filter((name, nth) => names.indexOf(name) < nth);

  expect(groups.length).toBeGreaterThanOrEqual(5);
  expect({ ids: repeated(ids), groups: repeated(groups) }).toEqual({ ids: [], groups: [] });
});
