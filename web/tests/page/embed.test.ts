import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import { Person } from '../person';
import { test } from './page';

test('an embed shows the stage and the play controls by default, or else the named panels', async ({
  open,
}) => {
  for (const [at, shown] of Object.entries({
    '?embed': ['Stage', 'Playback controls'],
    '?embed=logs': ['Stage'],
    '?embed=logs,stage,events': ['Stage', 'Events'],
  })) {
    const embed = await open({ at, panels: null });
    await embed.getByRole('button', { name: /leader, term/ }).waitFor();
    const layout = () => embed.locator('.scene-field').getAttribute('data-logs');
    await expect.poll(layout).toMatch(at.includes('logs') ? /^table/ : /^ring/);
    await expect.poll(() => regions(embed)).toEqual(shown);
    await expect.poll(() => embed.locator('header.top').count()).toBe(0);
  }
});

test("an embed shows a scenario's captions and the button for the next one", async ({ visit, open }) => {
  const she = await visit();
  await she.chooses('Leader crash');
  await she.pause();
  const embed = await open({ at: `?embed${(await she.address()).hash}`, panels: null });
  const tour = embed.getByRole('region', { name: 'Tour' });
  const before = await tour.locator('.tour-count').innerText();
  await tour.getByRole('button', { name: 'Next caption' }).click();
  await expect.poll(() => tour.locator('.tour-count').innerText()).not.toBe(before);
});

test('an embed shows the scenario that its address names, and keeps its logs', async ({ open }) => {
  // With these options, the tab's storage starts empty.
  const at = '?embed=stage,logs,transport#scenario.figure-7';
  const embed = await open({ at, panels: null, isGuided: true, asksToStore: true });
  const link = embed.getByRole('link', { name: 'Open in Raft Playground' });
  await expect.poll(() => link.getAttribute('title')).toContain('Figure 7');
  await embed.getByRole('region', { name: 'Tour' }).waitFor();
  await expect.poll(() => embed.locator('.scene-field').getAttribute('data-logs')).toMatch(/^table/);
  await expect.poll(() => embed.evaluate(() => localStorage.length + sessionStorage.length)).toBe(0);
});

test('an embed says that it does not have a scenario', async ({ open }) => {
  const embed = await open({ at: '?embed#scenario.figure-77', panels: null });
  await embed
    .getByText(/a scenario that this page does not have/)
    .first()
    .waitFor();
  await embed.getByRole('button', { name: /^S1, / }).waitFor();
});

test.for(['#play', '#learn', '#lesson.02-first-election'])(
  'an embed of %s plays the first election, and shows no error',
  async (fragment, { open }) => {
    const embed = await open({ at: `?embed${fragment}`, panels: null });
    await embed.getByRole('button', { name: /leader, term/ }).waitFor();
    await expect.poll(() => embed.locator('.notice').count()).toBe(0);
  },
);

test('the first frame of an embedded tour names it', async ({ open }) => {
  const embed = await open({ at: '?embed#scenario.figure-8', panels: null });
  await expect.poll(() => embed.locator('.tour-caption').innerText()).toMatch(/Figure 8.*A tour with/s);
});

test.for(['stage,toolbar,sentence,transport', 'stage,toolbar'])(
  'a paused embed with %s answers its reader’s put',
  async (panels, { visit, open }) => {
    const she = await visit();
    await she.standsAt(400, ORDERLY);
    const embed = await open({ at: `?embed=${panels}${(await she.address()).hash}`, panels: null });
    await embed.getByRole('button', { name: /leader, term/ }).waitFor();

    await embed.getByRole('button', { name: /^Put x=/ }).click();
    await expect.poll(() => embed.locator('.announcer').innerText()).toMatch(/^put.*: ok/);
  },
);

test('starting an embed over replays its author’s actions, and removes its reader’s', async ({
  visit,
  open,
}) => {
  const author = await visit();
  await author.standsAt(100, ORDERLY);
  const hash = async () => (await author.address()).hash;
  const untouched = await hash();
  await author.crashes('S2');
  await expect.poll(hash).not.toBe(untouched);

  const reader = new Person(await open({ at: `?embed${await hash()}`, panels: null }));
  const stateOf = (name: string) => expect.poll(() => reader.replica(name).getAttribute('aria-label'));
  await stateOf('S2').toContain('crashed');
  await reader.clicks('S3');
  await reader.stage.getByRole('button', { name: /^Crash/ }).click();
  await stateOf('S3').toContain('crashed');

  await reader.playControls.getByRole('button', { name: 'Start the run over' }).click();
  await stateOf('S2').not.toContain('crashed');

  // The scenario pauses at its end, just before the author's action.
  await reader.standsStill();
  await reader.play();
  await reader.untilClock(200);
  await stateOf('S2').toContain('crashed');
  await stateOf('S3').not.toContain('crashed');
});

test('invalid embed parameters are reported with the valid values, and the rest still apply', async ({
  open,
}) => {
  const embed = await open({ at: '?embed=stage,lgos&theme=blue', panels: null });
  await expect
    .poll(() => embed.getByRole('alert').allInnerTexts())
    .toEqual(
      expect.arrayContaining([
        'embed: "lgos" is not a panel; choose from stage, transport, logs, diagram, history, events, inspector, client, toolbar, sentence',
        'theme: "blue" is not a theme; the themes are light and dark',
      ]),
    );
  await expect.poll(() => regions(embed)).toEqual(['Stage']);
});

test('the share dialog copies the embed HTML for this run', async ({ visit }) => {
  const she = await visit();
  await she.seesLeader();
  await she.page.getByRole('button', { name: 'Share' }).click();
  await she.page.getByRole('button', { name: 'Copy embed HTML' }).click();
  await she.seesNotice(/The HTML for this run was copied/);
  const html = await she.page.evaluate(() => navigator.clipboard.readText());
  const site = she.page.url().split(/[?#]/)[0]!;
  expect(html.startsWith(`<iframe src="${site}?embed=stage,toolbar,sentence,transport#3.`)).toBe(true);
});

const regions = (embed: Page) =>
  embed
    .locator(':is(main, section, footer)[aria-label]')
    .evaluateAll((all) => all.map((one) => one.getAttribute('aria-label')));
