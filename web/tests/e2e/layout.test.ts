import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import figure7 from '../../../crate/scenarios/figure-7.json';
import { ORDERLY } from '../clusters';
import { worksAt } from '../learner';
import { address } from '../parts/share';
import { test } from './browser';
import { textsOnStage, WITH_CANVAS } from './canvas';
import { DESKTOP, PHONE } from './tabs';

const SIZES = { '1440×900': [1440, 900], '1024×768': [1024, 768], '390×844': [390, 844] } as const;

test('the whole page fits at 1440×900, and no size scrolls sideways', async ({ visit }) => {
  const she = await visit();
  await she.seesLeader();
  await she.pause();
  await expect.poll(() => overflow(she.page)).toEqual({ x: 0, y: 0 });
  const fitsAtEverySize = async (part: string) => {
    for (const [name, [width, height]] of Object.entries(SIZES)) {
      const message = `${part} at ${name}`;
      await she.page.setViewportSize({ width, height });
      await she.seesPictures(2);
      await expect.poll(() => overflow(she.page), { message }).toMatchObject({ x: 0 });
      await expect.poll(() => beyondTheEdge(she.page), { message }).toEqual([]);
    }
  };
  await fitsAtEverySize('the page');
  for (const key of ['s', '?', 'g', 'v', 'o']) {
    await she.page.keyboard.press(key);
    await she.page.locator('dialog, .site-place :is(.grader, .gallery)').waitFor();
    await fitsAtEverySize(key);
    await she.page.keyboard.press('Escape');
    await she.page.locator('dialog, .site-place :is(.grader, .gallery)').waitFor({ state: 'detached' });
  }
});

test('while the stage is resized, every frame shows the role of each replica', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(600, ORDERLY);
  const scene = she.stage.locator('.scene');
  await scene.locator('.scene-cards').waitFor({ state: 'attached' });

  const counts = await scene.evaluate(async (root) => {
    const countVisibleRoles = () => {
      const edge = root.getBoundingClientRect().right;
      const roles = [...root.querySelectorAll('.replica .role')];
      return roles.filter((role) => role.textContent !== '' && role.getBoundingClientRect().left < edge)
        .length;
    };

    // This observer is called after the stage's own, and before the browser paints.
    const countAfterResize = (width: number) =>
      new Promise<number>((resolve) => {
        const sizes = new ResizeObserver(() => {
          sizes.disconnect();
          resolve(countVisibleRoles());
        });
        sizes.observe(root);
        root.style.width = `${width}px`;
      });

    const seen: number[] = [];
    for (const width of [1000, 500, 1000, 500]) {
      seen.push(await countAfterResize(width));
      await new Promise(requestAnimationFrame);
      seen.push(countVisibleRoles());
    }
    return seen;
  });

  expect(counts).toEqual([5, 5, 5, 5, 5, 5, 5, 5]);
});

test('on a laptop, one press lines up all of Figure 7, and a link keeps the table', async ({ visit }) => {
  const she = await visit({ panels: '' });
  await she.page.setViewportSize({ width: 1366, height: 768 });
  await she.standsAt(1025, { ...figure7, view: 'ring', captions: [] });
  await she.stage.getByRole('button', { name: 'Table' }).click();
  await expect.poll(() => she.logsOnStage()).toMatch(/^table of 1[2-6]$/);
  const circle = await she.replica('S7').locator('.body').boundingBox();
  expect(circle!.height).toBeGreaterThanOrEqual(56);

  await she.picks('View', 'More timeline buttons');
  const link = await address(she, { layout: 'table' });
  const other = await visit({ panels: '', at: new URL(link).hash });
  await expect.poll(() => other.logsOnStage()).toMatch(/^table/);
});

test('on a laptop, five replicas stay large when the request field takes the focus', async ({ visit }) => {
  for (const at of ['#play', '#lesson.06-a-cut-network', '#exercise.two-leaders']) {
    const she = await visit({ panels: '', at, viewport: { width: 1366, height: 768 } });
    if (at !== '#play') await she.page.locator('.guide').waitFor();
    await she.seesPictures(3);
    const ring = () => she.stage.locator('.scene').boundingBox();
    const before = await ring();

    await she.page.keyboard.press('p');
    await she.page.getByRole('group', { name: 'Examples' }).waitFor();
    await she.seesPictures(3);
    await expect.poll(ring, { message: at }).toEqual(before);
    const circle = await she.stage.locator('[data-name="S5"] .body').boundingBox();
    expect(circle!.width, at).toBeGreaterThanOrEqual(56);
  }
});

test('21 replicas fit at every size', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(1, { title: 'A crowd', replicas: 21, clients: 3, seed: 1 });
  await expect.poll(() => she.replicas()).toHaveLength(21);
  for (const [width, height] of Object.values(SIZES)) {
    await she.page.setViewportSize({ width, height });
    await she.seesPictures(3);
    const outside = () =>
      she.stage.evaluate((stage) => {
        const room = stage.getBoundingClientRect();
        const circles = [...stage.querySelectorAll('.replica .body, .client .body')];
        return circles.filter((circle) => {
          const { left, right, top, bottom } = circle.getBoundingClientRect();
          return left < room.left || right > room.right || top < room.top || bottom > room.bottom;
        }).length;
      });
    await expect.poll(outside, { message: `${width}` }).toBe(0);
    await expect.poll(() => she.logsOnStage(), { message: `${width}` }).toBe('ring of 1');
  }
});

test('nothing covers a replica or its role', async ({ visit }) => {
  const she = await visit();
  const covered = () =>
    overlaps(she.page, '.toolbar > *, .scene-caption, .hint', '.replica :is(.body, .role)');
  for (const replicas of [5, 9]) {
    await she.page.setViewportSize({ width: 1440, height: 900 });
    await she.standsAt(400, { title: `${replicas} replicas`, replicas, clients: 1, seed: 1 });
    for (const [width, height] of [
      ...Object.values(SIZES),
      [1280, 800],
      [1280, 720],
      [390, 664],
      [844, 390],
    ] as const) {
      const message = `${replicas} at ${width}×${height}`;
      await she.page.setViewportSize({ width, height });
      await she.seesPictures(3);
      await expect.poll(covered, { message }).toEqual([]);
      await she.page.keyboard.press('x');
      await she.stage.getByText('Draw a line across links to cut them.').waitFor();
      await expect.poll(covered, { message: `${message}, cutting` }).toEqual([]);
      await she.page.keyboard.press('Escape');
    }
  }
});

test('labels of cut links cover no replica or other label', async ({ visit }) => {
  const she = await visit();
  const links = ['S1 S3', 'S1 S4', 'S2 S5', 'S4 S2'].map((link) => link.split(' '));
  const groups = ['S1 S2', 'S3 S4 S5'].map((group) => group.split(' '));
  for (const [title, cut] of Object.entries({
    'One way': { do: 'cut', links },
    'Both ways': { do: 'partition', groups },
  })) {
    await she.page.setViewportSize({ width: 1440, height: 900 });
    await she.standsAt(300, { ...ORDERLY, title, actions: [...ORDERLY.actions, { at_ms: 200, ...cut }] });
    for (const [name, [width, height]] of Object.entries(SIZES)) {
      await she.page.setViewportSize({ width, height });
      for (const below of ['the logs', 'the diagram']) {
        const message = `${title} at ${name} above ${below}`;
        await she.seesPictures(3);
        // Without room for labels, dashes mark the cuts.
        const dashed = she.stage.locator('.link.cut, .lane.cut');
        await expect.poll(() => dashed.count(), { message }).toBe(cut.do === 'cut' ? 4 : 0);
        const labels = cut.do === 'cut' ? '[data-card^="cut"]' : '[data-card^="side"]';
        if (below === 'the logs')
          await expect.poll(() => she.stage.locator(labels).count(), { message }).toBeGreaterThan(0);
        const covered = () => overlaps(she.page, labels, `${labels}, .replica :is(.body, .role)`);
        await expect.poll(covered, { message }).toEqual([]);
        await she.page.keyboard.press('0');
      }
    }
  }
});

test('notices cover nothing, even during an exercise', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(300, ORDERLY);
  const all = '.scene, .toolbar, .logs-panel, .play-controls, .top, .tabs, .panel';
  for (const [name, [width, height]] of Object.entries({ ...SIZES, '844×390': [844, 390] as const })) {
    await she.page.setViewportSize({ width, height });
    await she.playControls.getByRole('button', { name: 'Undo' }).click();
    await she.seesNotice(/nothing to undo before this moment/);
    const covered = () => overlaps(she.page, '.notice', all);
    await expect.poll(covered, { message: name }).toEqual([]);
    if (width === 390) {
      await she.page.getByRole('button', { name: 'Events', exact: true }).click();
      await expect.poll(covered, { message: `${name}, with a sheet` }).toEqual([]);
    } else if (height > 480) {
      await she.page.keyboard.press(';');
      await expect.poll(() => she.page.locator('.two').count()).toBe(1);
      await expect.poll(covered, { message: `${name}, with two panels below the stage` }).toEqual([]);
      await she.page.keyboard.press(';');
    }
    await expect.poll(() => she.notices.count()).toBe(1);
  }

  await she.page.setViewportSize({ width: 1440, height: 900 });
  await worksAt(she, 'Stop the cluster');
  for (const [name, [width, height]] of Object.entries({ ...SIZES, '844×390': [844, 390] as const })) {
    await she.page.setViewportSize({ width, height });
    await she.page.keyboard.press('ControlOrMeta+z');
    await she.seesNotice(/nothing to undo before this moment/);
    const covered = () => overlaps(she.page, '.notice', '.guide-head, .guide-body, .scene, .play-controls');
    await expect.poll(covered, { message: name }).toEqual([]);
  }
});

test('buttons in the bottom bar do not move when pressed', async ({ visit }) => {
  const she = await visit();
  const boxes = () =>
    she.page
      .locator('.play-controls button, .play-controls .clock, .stage-box')
      .evaluateAll((all) => all.map((one) => JSON.stringify(one.getBoundingClientRect())));
  for (const width of [320, 360, 390, 768, 1024, 1440]) {
    await she.page.setViewportSize({ width, height: 844 });
    await she.seesPictures(3);
    const playing = await boxes();
    await she.pause();
    await expect.poll(boxes, { message: `${width}` }).toEqual(playing);
    await she.play();
    await she.playControls.getByRole('button', { name: 'Pause' }).waitFor();
  }
});

test('the clock shows every digit of a long time', async ({ visit }) => {
  const she = await visit();
  // Nothing happens for twenty minutes.
  const [down, up] = [
    { at_ms: 1, do: 'crash', replica: 'S1' },
    { at_ms: 1_193_141.39, do: 'restart', replica: 'S1' },
  ];
  await she.opens({ title: 'Alone', replicas: 1, clients: 0, seed: 1, actions: [down, up] });
  await she.pause();
  while ((await she.clock()) < 1_000_000) {
    await she.step();
    await she.standsStill();
  }
  for (const width of [1440, 390, 320]) {
    await she.page.setViewportSize({ width, height: 844 });
    const hidden = () =>
      she.playControls.locator('.digits').evaluate((digits) => digits.scrollWidth - digits.clientWidth);
    await expect.poll(hidden, { message: `${width}` }).toBe(0);
  }
});

test('on a phone the whole ring is visible above the diagram, and no tab is marked as current', async ({
  visit,
}) => {
  const she = await visit();
  for (const height of [844, 664]) {
    await she.page.setViewportSize({ width: 390, height });
    await she.seesPictures(2);
    await she.page.keyboard.press('0');
    await she.diagram.waitFor();
    await expect.poll(() => overlaps(she.page, '.bottom-sheet', '.replica .body')).toEqual([]);
    const current = she.page.locator('.tabs [aria-expanded="true"]');
    await expect.poll(() => current.count()).toBe(0);
    await she.page.getByRole('button', { name: 'Events', exact: true }).click();
    await she.events.waitFor();
    await expect.poll(() => current.allTextContents()).toEqual(['Events']);
  }
});

test('on a phone a long caption above a sheet is fully readable, with no line clipped', async ({ visit }) => {
  const she = await visit();
  const actions = [
    ...ORDERLY.actions,
    { at_ms: 80, do: 'isolate', replica: 'S2' },
    { at_ms: 90, do: 'request', client: 'C1', to: 'S1', op: 'put', key: 'x', value: '1' },
    { at_ms: 199, do: 'crash', replica: 'S1' },
    { at_ms: 200, do: 'heal' },
    { at_ms: 230, do: 'time_out', replica: 'S2' },
  ];
  await she.standsAt(260, { ...ORDERLY, actions });
  await she.page.setViewportSize(PHONE);
  await she.seesPictures(2);
  await she.page.keyboard.press('0');
  await she.diagram.waitFor();
  const caption = she.page.locator('.scene-caption', { hasText: 'rejects the vote request from S2' });
  const parts = [she.page.locator('.say'), caption, caption.locator('.scene-rule')];
  const [room, seen, rule] = await Promise.all(
    parts.map((part) => part.evaluate((one) => one.getBoundingClientRect().toJSON() as DOMRect)),
  );
  expect(seen!.top).toBeGreaterThanOrEqual(room!.top);
  expect(seen!.bottom).toBeLessThanOrEqual(room!.bottom);
  expect(rule!.bottom).toBeLessThanOrEqual(seen!.bottom);
  const lines =
    seen!.height / (await caption.evaluate((one) => parseFloat(getComputedStyle(one).lineHeight)));
  expect(lines).toBeCloseTo(Math.round(lines), 1);
});

test("the table's markers and the diagram's legend are complete at every size", async ({ visit }) => {
  const she = await visit(WITH_CANVAS);
  await she.standsAt(400, ORDERLY);
  await she.picks('View', 'Index markers');
  /** The list's items that are not clipped. */
  const seen = (marks: Locator) =>
    marks.getByRole('listitem').evaluateAll((items) =>
      items
        .filter((item) => {
          const [own, list] = [item, item.parentElement!].map((one) => one.getBoundingClientRect());
          const panel = item.closest('section')!.getBoundingClientRect();
          const isWithin = (room: DOMRect) => own!.right <= room.right + 1 && own!.bottom <= room.bottom + 1;
          return item.checkVisibility() && isWithin(list!) && isWithin(panel);
        })
        .map((item) => item.textContent),
    );
  for (const [width, height] of Object.values(SIZES)) {
    await she.page.setViewportSize({ width, height });
    const message = `${width}`;
    await expect
      .poll(async () => (await textsOnStage(she)).map(({ text }) => text), { message })
      .toEqual(expect.arrayContaining(['commitIndex', 'lastApplied', 'nextIndex', 'matchIndex']));
    await she.page.keyboard.press('0');
    await expect
      .poll(() => seen(she.diagram.getByRole('list', { name: 'Diagram legend' })), { message })
      .toEqual([
        ...['leader', 'candidate', 'follower', 'down', 'bar color = term', 'arrives', 'lost', 'links cut'],
        ...['heartbeat', 'entries', 'accepted', 'rejected', 'vote request', 'vote', 'client'],
      ]);
    await she.page.keyboard.press('0');
  }
});

test('the title and close button of the settings stay in view', async ({ visit }) => {
  const she = await visit();
  await she.pause();
  for (const viewport of [DESKTOP, PHONE]) {
    await she.page.setViewportSize(viewport);
    await she.shows('settings');
    // The fields appear once the core has declared them.
    await she.settings.getByLabel('Snapshot chunk size').waitFor();
    await she.settings.evaluate((sheet) => sheet.scrollTo(0, sheet.scrollHeight));
    await expect.poll(() => she.settings.evaluate((sheet) => sheet.scrollTop)).toBeGreaterThan(100);
    const top = (await she.settings.boundingBox())!.y;
    const title = she.settings.getByRole('heading', { name: 'Settings' });
    await expect.poll(async () => (await title.boundingBox())!.y).toBeGreaterThan(top);
    await she.settings.getByRole('button', { name: 'Close' }).click();
    await she.settings.waitFor({ state: 'detached' });
  }
});

test('long lines in an answer to “Why?” stay inside the panel', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(100, ORDERLY);
  await she.page.keyboard.press('w');
  const moment = she.inspector.getByRole('button', { name: /won term \d+ with votes from/ });
  const [panel, link] = [await she.inspector.boundingBox(), await moment.boundingBox()];
  expect(link!.x + link!.width).toBeLessThan(panel!.x + panel!.width);
});

test('the theme follows the system, and a chosen theme survives a reload', async ({ visit }) => {
  const she = await visit({ colorScheme: 'light' });
  const background = () => she.page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  const light = await background();
  await she.page.emulateMedia({ colorScheme: 'dark' });
  const dark = await background();
  expect(dark).not.toBe(light);

  await she.picks('More', 'Theme');
  await expect.poll(background).toBe(light);
  await she.loadsAgain();
  await expect.poll(() => she.item('Theme').textContent()).toBe('Theme: light');
  await expect.poll(background).toBe(light);
});

test('nothing is animated with reduced motion', async ({ visit }) => {
  const she = await visit({ reducedMotion: 'reduce', painted: true });
  await she.play();
  await she.seesLeader();
  await she.page.keyboard.press('s');
  await she.settings.waitFor();
  const longest = await she.page.evaluate(() => {
    const seconds = (list: string) => Math.max(...list.split(',').map((time) => parseFloat(time)));
    const all = [...document.querySelectorAll('*')].map((element) => getComputedStyle(element));
    return Math.max(
      ...all.map(({ transitionDuration, animationDuration }) =>
        Math.max(seconds(transitionDuration), seconds(animationDuration)),
      ),
    );
  });
  expect(longest).toBeLessThanOrEqual(0.01);
});

/** Pixels by which the page exceeds the viewport. */
async function overflow(page: Page): Promise<{ x: number; y: number }> {
  return page.evaluate(() => {
    const { scrollWidth, clientWidth, scrollHeight, clientHeight } = document.documentElement;
    return { x: scrollWidth - clientWidth, y: scrollHeight - clientHeight };
  });
}

/** Describes each overlap of an `above` element with a `below` element. */
async function overlaps(page: Page, above: string, below: string): Promise<string[]> {
  return page.evaluate(
    ([over, under]) => {
      const seen = (selector: string) =>
        [...document.querySelectorAll(selector)].filter((one) =>
          one.checkVisibility({ visibilityProperty: true }),
        );
      return seen(over).flatMap((a) =>
        seen(under)
          .filter((b) => {
            if (a === b) return false;
            const [p, q] = [a.getBoundingClientRect(), b.getBoundingClientRect()];
            return p.left < q.right && q.left < p.right && p.top < q.bottom && q.top < p.bottom;
          })
          .map((b) => `“${a.textContent}” over ${b.closest('[data-name]')?.getAttribute('data-name')}`),
      );
    },
    [above, below] as const,
  );
}

/** Buttons and fields that stick out of the screen's sides. */
async function beyondTheEdge(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [...document.querySelectorAll('button, input, select, textarea, h2, h3')]
      .filter((element) => {
        const { left, right, width } = element.getBoundingClientRect();
        return width > 1 && (left < 0 || right > innerWidth);
      })
      .map((element) => element.outerHTML.slice(0, 80)),
  );
}

test('on a phone, a button brings back the logs that a panel leaves no room for', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(260, { ...ORDERLY, replicas: 21 });
  await she.page.setViewportSize(PHONE);
  await she.page.getByRole('navigation', { name: 'Panels' }).getByRole('button', { name: 'Events' }).click();
  await she.page.locator('[data-logs="none"]').waitFor();

  const button = she.page.getByRole('button', { name: 'Show logs' });
  await button.click();
  await she.page.locator('[data-logs="ring of 1"]').waitFor();
  await expect.poll(() => button.count()).toBe(0);
});
