import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import type { Person } from '../person';
import { test } from './page';

const chart = (she: Person) => she.page.getByRole('region', { name: 'What clients see' });

const S1_LEADS = { at_ms: 0, do: 'time_out', replica: 'S1' };

const LOADED = { title: 'Loaded', workload: { rate: 20, gets: 0 }, actions: [S1_LEADS] };
const CRASH = { ...LOADED, actions: [S1_LEADS, { at_ms: 500, do: 'crash', replica: 'S1' }] };

test('without load, the chart stays folded until the reader opens it', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(300, ORDERLY);
  await expect.poll(() => chart(she).count()).toBe(0);

  await she.picks('View', 'What clients see');
  await chart(she).getByRole('button', { name: 'As text' }).click();
  await expect.poll(() => chart(she).innerText()).toMatch(/S\d, term 1: \d+ ms to 300 ms/);
});

test('an embed has no chart and no new menus, even under load', async ({ visit, open }) => {
  const she = await visit();
  await she.standsAt(300, LOADED);
  await chart(she).waitFor();

  const embed = await open({ at: `?embed${(await she.address()).hash}`, panels: null });
  await embed.locator('.play-controls[data-still="true"] .digits[data-us="300000"]').waitFor();
  await expect.poll(() => embed.locator('.client-chart, .chart-button').count()).toBe(0);
  await expect.poll(() => embed.getByRole('button', { name: /^(Load|Faults|Compare)$/ }).count()).toBe(0);
});

test('an open chart does not follow the reader into a lesson', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(300, LOADED);
  await chart(she).waitFor();

  await she.page.evaluate(() => (location.hash = '#lesson.04-the-log'));
  await she.page.locator('.guide').waitFor();
  await expect.poll(() => she.page.locator('.client-chart, .chart-button').count()).toBe(0);
});

test('the introduction has no chart and no new menus', async ({ visit }) => {
  const she = await visit({ panels: null });
  await she.page.getByRole('region', { name: 'Introduction' }).waitFor();
  await she.playControls.waitFor();

  await expect.poll(() => she.page.locator('.client-chart, .chart-button').count()).toBe(0);
  await expect.poll(() => she.page.getByRole('button', { name: /^(Load|Faults|Compare)$/ }).count()).toBe(0);
});

test('an outage leads to its explanation, and the chart keeps the whole run', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(1200, CRASH);
  await chart(she)
    .getByRole('button', { name: /outage · Why\?/ })
    .click();

  await expect.poll(() => she.page.locator('.why').innerText()).toContain('The leader crashed at 500 ms');
  await expect.poll(() => she.clock()).toBeLessThan(1200);

  await chart(she).getByRole('button', { name: 'As text' }).click();
  await expect.poll(() => chart(she).innerText()).toContain('to 1,200 ms');
});

test('the answer about an outage keeps its cause when the run goes on', async ({ visit }) => {
  const crashes = ['S3', 'S4', 'S5'].map((replica, nth) => ({
    at_ms: 200 + 100 * nth,
    do: 'crash',
    replica,
  }));
  const actions = [S1_LEADS, ...crashes, { at_ms: 1200, do: 'restart', replica: 'S5' }];
  const she = await visit();
  await she.standsAt(1600, { ...LOADED, actions });
  await chart(she)
    .getByRole('button', { name: /outage · Why\?/ })
    .click();

  const why = she.page.locator('.why');
  const cause = 'S3, S4 and S5 are down, so S1 has no majority.';
  await expect.poll(() => why.innerText()).toContain(cause);

  await she.play();
  await expect.poll(() => she.clock()).toBe(1600);
  await she.standsStill();
  await expect.poll(() => why.innerText()).toContain(cause);

  await why.getByRole('button', { name: 'Ask here' }).click();
  await expect.poll(() => why.innerText()).toContain('No request succeeded for');

  // After a repair at the answer's own moment, its cause would be false.
  await chart(she)
    .getByRole('button', { name: /outage · Why\?/ })
    .click();
  await expect.poll(() => why.innerText()).toContain(cause);
  await (await she.opensMenu('Faults')).getByRole('button', { name: 'Repair everything' }).click();
  await expect.poll(() => why.innerText()).not.toContain(cause);
});

test('the keyboard selects a request, whose parts add up', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(400, LOADED);
  await chart(she).getByRole('slider').press('Home');

  const card = chart(she).getByRole('group', { name: 'Where the time went' });
  await expect.poll(() => card.innerText()).toContain('Replicating to a majority');

  const times = [...(await card.innerText()).matchAll(/(\d+\.\d) ms/g)].map((match) => Number(match[1]));
  const [total, , ...parts] = times;
  expect(parts.reduce((sum, part) => sum + part)).toBeCloseTo(total!, 5);
});

test('two branches show which of them had an outage', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(1200, LOADED);
  for (let presses = 0; presses < 6; presses++) {
    await she.playControls.getByRole('slider', { name: 'Time' }).press('PageDown');
    await she.standsStill();
  }

  await she.page.keyboard.press('1');
  await she.page.keyboard.press('c');
  await she.play();
  await she.untilClock(1200);
  await she.playControls.getByRole('button', { name: 'Branches: 2' }).click();
  await she.page.getByRole('button', { name: 'Side by side', exact: true }).first().click();

  await expect
    .poll(() => she.page.locator('.comparison').innerText())
    .toMatch(/Longest outage\s*\d+ ms.*Longest outage\s*none/s);
});

test('a slow cluster under load still lists answers', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(2600, {
    ...LOADED,
    workload: { rate: 40, gets: 0 },
    network: { latency_ms: [250, 250] },
    raft: { election_timeout_ms: [1000, 2000], heartbeat_ms: 100, window: 64 },
  });

  await expect.poll(async () => (await she.answers()).slice(0, 4).join()).toMatch(/1\.\d\d s\s*ok/);
});

test('Settings warns if nobody can win an election', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(50, { title: 'Slow', network: { latency_ms: [240, 260] } });
  await she.picks('Tools', 'Settings');

  await expect.poll(() => she.page.locator('.timing-warning').innerText()).toContain('at least 480 ms');
});

test('the chart names a rule that is off, and "Which Raft" ignores it', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(300, { ...LOADED, rules_off: ['ApplyOnce'] });

  await chart(she).getByRole('button', { name: 'As text' }).click();
  await chart(she).getByText('with the rule ApplyOnce switched off').waitFor();

  await she.shows('settings');
  await expect.poll(() => she.settings.getByLabel('Which Raft').inputValue()).toBe('paper');
});

test('the chart does not name the rule that an exercise hides', async ({ visit }) => {
  const she = await visit({ at: '#exercise.find-the-bug' });
  await she.page.getByText('A rule is off. Find out which.').waitFor();
  await she.page.getByRole('button', { name: 'Close the exercise' }).click();

  await she.picks('View', 'What clients see');
  await chart(she).getByRole('button', { name: 'As text' }).click();
  await chart(she).getByText('with a rule switched off').waitFor();
});
