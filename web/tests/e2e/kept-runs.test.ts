/** No single action loses a run: not a dropped file, a reload, or a look at another run in Compare. */
import { expect } from 'vitest';
import type { SavedRun } from '../../src/panels/share/saved-run';
import { ORDERLY } from '../clusters';
import type { Person } from '../person';
import { test } from './browser';

const OTHER = JSON.stringify({ title: 'Other', replicas: 3 });

const branchRows = (she: Person) => she.page.locator('.branches-rows > li');

const titleInHistory = (she: Person) =>
  she.page.evaluate(() => (history.state as { run?: { title: string } }).run?.title);

async function expectRun(she: Person, hash: string, branches: number): Promise<void> {
  await she.seesRun(ORDERLY.title);
  await expect.poll(() => she.hash()).toBe(hash);
  if ((await branchRows(she).count()) === 0) {
    // A field of Compare would take the key.
    await she.page.evaluate(() => (document.activeElement as HTMLElement).blur());
    await she.page.keyboard.press('b');
  }

  await expect.poll(() => branchRows(she).count()).toBe(branches);
}

/** Crashes S3 on one branch, and S4 on a second. Returns the run's hash. */
async function makesTwoBranches(she: Person): Promise<string> {
  await she.standsAt(300, ORDERLY);
  await she.crashes('S3');
  await she.page.keyboard.press('ControlOrMeta+z');
  await expect.poll(() => she.replica('S3').getAttribute('aria-label')).not.toContain('crashed');
  await she.crashes('S4');
  await she.standsStill();
  return she.hash();
}

test.for(['on the stage', 'on Learn'])(
  'Back returns to a run that a file dropped %s has replaced',
  async (where, { visit }) => {
    const she = await visit();
    const hash = await makesTwoBranches(she);

    if (where === 'on Learn') await she.goesTo('Learn');
    await she.dropsAll([['other.json', OTHER]], she.page.locator('body'));
    await she.seesRun('Other');
    await expect.poll(() => she.page.locator('.site-place').count()).toBe(0);
    await expect.poll(() => titleInHistory(she)).toBe('Other');

    await she.page.goBack();
    await expectRun(she, hash, 2);

    await she.page.goForward();
    await she.seesRun('Other');
    await she.page.goBack();
    await expectRun(she, hash, 2);
  },
);

test('Back returns to a pasted scenario, and to changed settings, without a step for each change', async ({
  visit,
}) => {
  const she = await visit();
  await she.opens(ORDERLY);
  const pasted = await she.replicas();

  await she.shows('settings');
  for (const count of [6, 7]) {
    await she.settings.getByLabel('Replicas').fill(String(count));
    await she.settings.getByRole('button', { name: 'Start over' }).click();
    await expect.poll(() => she.replicas()).toHaveLength(count);
  }
  await she.settings.getByRole('button', { name: 'Close' }).click();
  await she.opens({ title: 'Other', replicas: 3 });
  await expect.poll(() => titleInHistory(she)).toBe('Other');

  for (const count of [7, pasted.length]) {
    await she.page.goBack();
    await expect.poll(() => she.replicas()).toHaveLength(count);
    await she.standsStill();
  }
});

test('a run that is too long for the address survives a reload, and so do branches', async ({ visit }) => {
  const she = await visit();
  await makesTwoBranches(she);

  // Digits that do not compress.
  const value = Array.from({ length: 1650 }, (_, nth) =>
    Math.sin(nth + 1)
      .toString(36)
      .slice(4, 10),
  ).join('');
  await she.asks(`put x ${value}`);
  await expect.poll(() => new URL(she.page.url()).hash).toBe('');
  await she.standsStill();
  const hash = await she.hash();

  await she.loadsAgain();
  await expectRun(she, hash, 2);
  await she.seesAnswer(/put x=/);
});

test('Compare gives the run back as it was, and Add load keeps its branches', async ({ visit }) => {
  const she = await visit();
  const hash = await makesTwoBranches(she);

  await she.picks('Tools', 'Compare');
  const panel = she.page.getByRole('complementary', { name: 'Compare' });
  await she.page.getByLabel('Seeds').selectOption('20');
  await she.page.getByLabel('Vary').selectOption('replicas');
  await expect.poll(() => panel.innerText()).toContain('Finished');
  await panel
    .getByRole('button', { name: /Watch the worst run/ })
    .first()
    .click();
  await panel.getByRole('button', { name: 'Back to the original' }).click();
  await expectRun(she, hash, 2);

  await she.page.getByLabel('Vary').selectOption('raft.reads');
  await panel.getByRole('button', { name: 'Add load' }).click();
  await expect.poll(() => panel.innerText()).toContain('Get latency');
  await expect.poll(() => branchRows(she).count()).toBe(2);

  // The crash is still the reader's action, so starting over leaves it out.
  await she.playControls.getByRole('button', { name: 'Start the run over' }).click();
  await expect.poll(() => branchRows(she).count()).toBe(3);
  await expect.poll(() => she.clock()).toBe(300);
  await expect.poll(() => she.replica('S4').getAttribute('aria-label')).not.toContain('crashed');
});

test('Back returns to a run from a playback, from a bundled scenario, and from a lesson', async ({
  visit,
}) => {
  const she = await visit();
  const hash = await makesTwoBranches(she);

  await she.goesTo('Learn');
  const header = { raft_playground_playback: 1, title: 'Others', members: ['ann', 'bob', 'cy'] };
  await she.dropsAll([['others.jsonl', `${JSON.stringify(header)}\n`]], she.page.locator('body'));
  await she.seesRun('Others');
  await expect.poll(() => she.page.locator('.site-place').count()).toBe(0);
  await expect.poll(() => new URL(she.page.url()).hash).toBe('');
  await she.page.goBack();
  await expectRun(she, hash, 2);

  for (const address of ['#scenario.figure-7', '#lesson.02-first-election']) {
    await she.page.evaluate((fragment) => (location.hash = fragment), address);
    await expect.poll(() => she.scenario()).not.toBe(ORDERLY.title);
    await she.standsStill();
    await she.page.goBack();
    await expectRun(she, hash, 2);
  }
});

test('three quick presses of Back keep four runs, and so does a file that is dropped then', async ({
  visit,
}) => {
  const she = await visit();
  const titles = ['One', 'Two', 'Three', 'Four'];
  for (const title of titles) {
    await she.standsAt(300, { ...ORDERLY, title });
    await she.asks(`put run ${title}`);
    // The field would take the next scenario. Without a key, it gets the focus back when the request arrives.
    await she.page.keyboard.press('Shift');
    await she.request.blur();
    await expect.poll(() => titleInHistory(she)).toBe(title);
  }

  await she.page.evaluate(async () => {
    for (let presses = 0; presses < 3; presses++) {
      history.back();
      await new Promise((moved) => addEventListener('popstate', moved, { once: true }));
    }
  });
  await she.seesRun('One');
  await she.standsStill();
  await she.loadsAgain();
  await she.dropsAll([['other.json', OTHER]]);
  await expect.poll(() => titleInHistory(she)).toBe('Other');

  const seen = new Set<string>();
  while (seen.size < titles.length) {
    await she.page.goBack();
    const title = (await titleInHistory(she))!;
    await she.seesRun(title);
    await she.seesAnswer(new RegExp(`put run=${title}`));
    seen.add(title);
  }
});

test('a reload keeps a deleted branch deleted, and a rewound branch at its length', async ({ visit }) => {
  const she = await visit();
  const branchesInHistory = () =>
    she.page.evaluate(() => (history.state as { run: SavedRun }).run.branches.all.map(({ end }) => end.now));

  await she.standsAt(300, ORDERLY);
  for (let steps = 0; steps < 3; steps++) await she.page.keyboard.press(',');
  await she.standsStill();
  const hash = await she.hash();
  await expect
    .poll(() => she.page.evaluate(() => (history.state as { run?: SavedRun }).run?.moment.now))
    .toBe(Math.round((await she.clock()) * 1000));

  await she.loadsAgain();
  await expectRun(she, hash, 1);
  await she.standsStill();
  await expect.poll(branchesInHistory).toEqual([300_000]);

  for (const replica of ['S3', 'S4']) {
    await she.page.keyboard.press(',');
    await she.crashes(replica);
  }
  await expect.poll(branchesInHistory).toHaveLength(3);
  await branchRows(she)
    .nth(1)
    .getByRole('button', { name: /Delete/ })
    .click();
  await she.page.getByRole('button', { name: 'Delete it for good?' }).click();
  await expect.poll(branchesInHistory).toHaveLength(2);
});

test('Back to the original leads to her run after another Raft, a reload and a new replica', async ({
  visit,
}) => {
  const she = await visit({ viewport: { width: 1280, height: 800 } });
  const hash = await makesTwoBranches(she);

  await she.picks('Tools', 'Compare');
  const panel = she.page.getByRole('complementary', { name: 'Compare' });
  const back = panel.getByRole('button', { name: 'Back to the original' });
  await she.page.getByLabel('Which Raft').selectOption('etcd');
  await back.waitFor();
  // This change waits for the last one, so its result cannot be one of the first Raft.
  await she.page.getByLabel('Seeds').selectOption('20');
  await expect.poll(() => panel.innerText()).toContain('Finished 20 runs');

  // Otherwise the worst run would play if it has an outage, and stand if it has none.
  await she.page.emulateMedia({ reducedMotion: 'reduce' });
  await panel
    .getByRole('button', { name: /Watch the worst run/ })
    .first()
    .click();
  await panel.locator('[data-watching="true"]').waitFor();
  await she.standsStill();
  await she.loadsAgain();
  await panel.locator('[data-watching="true"]').waitFor();

  await she.picks('View', 'Request history');
  await she.page.locator('.logs-panel.history').waitFor();

  await she.play();
  await she.seesLeader();
  await she.pause();
  await she.page.keyboard.press('m');
  await she.page.getByRole('button', { name: 'Add S6' }).click();
  await she.standsStill();
  await she.page.keyboard.press('Escape');

  await back.click();
  await expectRun(she, hash, 2);
});

test('after Back, an entered address adds only its own entry, and Back returns to her run', async ({
  visit,
}) => {
  // A tab that is not reused has a short history.
  const she = await visit({ before: () => Promise.resolve() });
  await she.standsAt(300, ORDERLY);
  await she.crashes('S3');
  await she.drops('other.json', OTHER);
  await she.seesRun('Other');
  await expect.poll(() => titleInHistory(she)).toBe('Other');

  // To the browser, Playwright's own queries count as input. So the rest uses its protocol, and the mouse's Back button.
  const browser = await she.page.context().newCDPSession(she.page);
  const pressBack = async (): Promise<void> => {
    for (const type of ['mousePressed', 'mouseReleased'] as const)
      await browser.send('Input.dispatchMouseEvent', { type, button: 'back', x: 1, y: 1, clickCount: 1 });
  };
  const titles = async (): Promise<unknown> => {
    const expression =
      "[document.querySelector('.menu-button .title')?.innerText, history.state?.run?.title]";
    return (await browser.send('Runtime.evaluate', { expression, returnByValue: true })).result.value;
  };

  await pressBack();
  await expect.poll(titles).toEqual([ORDERLY.title, ORDERLY.title]);
  const { currentIndex } = await browser.send('Page.getNavigationHistory');

  const url = new URL('#scenario.figure-7', she.page.url()).href;
  await browser.send('Page.navigate', { url, transitionType: 'typed' });
  await expect.poll(titles).toContainEqual(expect.stringContaining('Figure 7'));

  await pressBack();
  await expect.poll(titles).toEqual([ORDERLY.title, ORDERLY.title]);

  const { entries } = await browser.send('Page.getNavigationHistory');
  expect(entries.slice(currentIndex + 1)).toHaveLength(1);
});
