import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import { test, WITH_EVENTS } from './page';

test('restarting with seven replicas elects a leader', async ({ visit }) => {
  const she = await visit();
  await she.shows('settings');
  await she.settings.getByLabel('Replicas').fill('7');
  await she.settings.getByRole('button', { name: 'Start over' }).click();
  await expect.poll(() => she.replicas()).toHaveLength(7);
  await she.setSpeed('1');
  await she.seesLeader();
});

test('a number out of range is refused beside its field', async ({ visit }) => {
  const she = await visit();
  await she.shows('settings');
  await she.settings.getByLabel('Replicas').fill('22');
  await she.settings.getByRole('button', { name: 'Start over' }).click();
  await she.settings.getByText(/from 1 to 21/).waitFor();
  await expect.poll(() => she.replicas()).toHaveLength(5);
});

test('a slow heartbeat is flagged beside its field, and a new cluster drops the old description', async ({
  visit,
}) => {
  const she = await visit();
  await she.shows('settings');
  await she.inspector.getByText(/^Five replicas/).waitFor();
  await she.settings.getByLabel('Heartbeat interval').fill('400');
  await she.settings.getByLabel('Heartbeat interval').press('Enter');
  await she.settings.getByText(/^The heartbeat interval is not shorter/).waitFor();
  await she.settings.getByLabel('Replicas').fill('4');
  await she.settings.getByRole('button', { name: 'Start over' }).click();
  await expect.poll(() => she.replicas()).toHaveLength(4);
  await she.settings.getByText(/^The heartbeat interval is not shorter/).waitFor();
  await expect.poll(() => she.notices.allInnerTexts()).toEqual([]);
  await expect.poll(() => she.inspector.getByText(/^Five replicas/).count()).toBe(0);
});

test('a new latency applies to the next message', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(60, ORDERLY);
  await she.shows('settings');
  await she.settings.getByLabel('One-way latency, to').fill('44');
  await she.settings.getByLabel('One-way latency, to').press('Enter');
  await she.settings.getByLabel('One-way latency, from').fill('44');
  await she.settings.getByLabel('One-way latency, from').press('Enter');
  await she.settings.getByRole('button', { name: 'Close' }).click();
  // The answers to the first entries are sent when those arrive, at 70 ms.
  await she.step();
  await expect.poll(async () => (await she.inFlight()).join()).toMatch(/S\d to S1, due in 44\.0 ms/);
});

test("one replica's disk can get its own speed, and be reset", async ({ visit }) => {
  const she = await visit(WITH_EVENTS);
  await she.standsAt(60, { ...ORDERLY, disk: { sync_ms: 3 } });
  await she.shows('settings');
  await she.settings.getByLabel('Set the disk speed of').selectOption('S2');
  const own = she.settings.getByLabel('On S2 after');
  await own.fill('40');
  await own.press('Enter');
  await she.page.getByText('A write is durable on S2 after: 3 → 40 ms').first().waitFor();
  await she.settings.getByRole('button', { name: 'Reset S2' }).click();
  await own.waitFor({ state: 'detached' });
  await she.page.getByText('A write is durable on S2 after: 40 → 3 ms').first().waitFor();
  // From now on it follows the common setting.
  const all = she.settings.getByLabel('A write is durable after');
  await all.fill('7');
  await all.press('Enter');
  await she.page.getByText('A write is durable after: 3 → 7 ms', { exact: true }).first().waitFor();
  await she.settings.getByRole('button', { name: 'Close' }).click();
  for (let times = 0; times < 2; times++) await she.page.keyboard.press('Control+z');
  await she.shows('settings');
  await expect.poll(() => own.inputValue()).toBe('40');
});

test('each changed setting is named in the event list', async ({ visit }) => {
  const she = await visit(WITH_EVENTS);
  await she.standsAt(5, { ...ORDERLY, network: { latency_ms: [10, 20] }, actions: [] });
  await she.shows('settings');
  const newest = she.page.locator('.event .text').last();
  const expectChangeLogged = async (name: string) => {
    await expect.poll(() => newest.textContent()).toMatch(new RegExp(`^${name}: .+ → `));
  };
  // Settings in other groups start a new run.
  const groups = she.settings.locator('.group').filter({
    has: she.page.getByRole('heading', { name: /^(Network|Timers|Disk|Elections|Reads|Snapshots)/ }),
  });
  await expect.poll(() => groups.count()).toBe(6);
  const numbers = await groups.locator('input[type="text"]').all();
  expect(numbers.length).toBeGreaterThan(10);
  for (const number of numbers) {
    const label = await number.evaluate(
      (input: HTMLInputElement) => input.getAttribute('aria-label') ?? input.labels![0]!.textContent,
    );
    await number.fill(String(Number(await number.inputValue()) + 1));
    await number.press('Enter');
    await expectChangeLogged(label.replace(/, (from|to|0 for .+)$/, ''));
  }
  const switches = await groups.getByRole('switch').all();
  expect(switches.length).toBeGreaterThan(5);
  for (const one of switches) {
    await one.click();
    await expectChangeLogged(await one.evaluate((input: HTMLInputElement) => input.labels![0]!.textContent));
  }
});

test('a new seed gives another run', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(400, { ...ORDERLY, actions: [] });
  const hash = await she.hash();
  await she.shows('settings');
  const seed = she.settings.getByLabel('Seed', { exact: true });
  await expect.poll(() => seed.inputValue()).toBe('7');
  await she.settings.getByRole('button', { name: 'New seed' }).click();
  await expect.poll(() => seed.inputValue()).not.toBe('7');
  await she.settings.getByRole('button', { name: 'Start over' }).click();
  await expect.poll(async () => (await she.clock()) === 400 && (await she.hash()) !== hash).toBe(true);
});

test('a network that drops every message elects nobody', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(5, { ...ORDERLY, actions: [] });
  await she.shows('settings');
  await she.settings.getByLabel('Loss').fill('1');
  await she.settings.getByText('100%').waitFor();
  await she.setSpeed('10');
  await she.play();
  await she.untilClock(3000);
  await expect.poll(() => she.leaders()).toEqual([]);
});

test('a rule that is off has a label on the stage, whose switch works both ways', async ({ visit }) => {
  const she = await visit();
  await she.opens({ title: 'Two votes', replicas: 3, seed: 1, rules_off: ['VoteOncePerTerm'] });
  const label = she.stage.locator('.rules-off button');
  for (const state of ['off', 'on', 'off']) {
    await expect.poll(() => label.innerText()).toBe(`Rule ${state}: A replica may vote only once per term`);
    await label.click();
  }
  await she.opens({ title: 'All rules', replicas: 3, seed: 1 });
  await expect.poll(() => label.count()).toBe(0);
});
