import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import index from '../../../crate/scenarios/index.json';
import { readLink } from '../../src/share/link';
import { ORDERLY } from '../clusters';
import type { Person } from '../person';
import { test, WITH_EVENTS } from './page';

const CS3700_TEST = readFileSync(
  new URL('../../../crate/scenarios/course/crash-3.json', import.meta.url),
  'utf8',
);

/** Waits until the URL holds the run with this name, and returns it. */
async function linkOf(she: Person, name: string): Promise<string> {
  await she.pause();
  const held = async () => {
    const run = await readLink((await she.address()).hash);
    return 'scenario' in run && typeof run.scenario !== 'string' ? run.scenario.name : null;
  };
  await expect.poll(held).toBe(name);
  return she.page.url();
}

test('a dropped CS 3700 test runs to its end', async ({ visit }) => {
  const she = await visit();
  await she.setSpeed('100');
  await she.drops('crash-3.json', CS3700_TEST);
  await she.seesRun('crash-3');
  await she.seesNotice(/Opened crash-3\.json/);
  // It sends 400 requests in 30 s, kills its leader at 10 s, then waits for the last answers.
  await she.untilClock(30_000);
  await she.standsStill();
  await expect
    .poll(async () => (await she.replicas()).filter((said) => said.includes('crashed')))
    .toHaveLength(1);
  await expect.poll(() => she.leaders()).toHaveLength(1);
  const [asked = 0, ok = 0] = (await she.fact('requests').innerText()).match(/\d+/g)?.map(Number) ?? [];
  expect(asked).toBe(400);
  expect(ok).toBeGreaterThan(100);
});

test('a dropped CS 3700 test joins the bundled ones in the menu', async ({ visit }) => {
  const she = await visit();
  await she.drops('mine.json', CS3700_TEST);
  await she.seesRun('mine');
  // It replaces a bundled test of the same name.
  await she.drops('crash-3.json', CS3700_TEST);
  await she.seesRun('crash-3');
  await she.chooses('mine');
  await she.chooses('crash-3');
});

test('test files opened on the stage join the CS 3700 tests, each once', async ({ visit }) => {
  const she = await visit();
  const another = CS3700_TEST.replace('"lifetime"', ' "lifetime"');
  for (let times = 0; times < 2; times++) {
    await she.drops('mine.json', CS3700_TEST);
    await she.seesRun('mine');
    await she.pastes(another);
    await she.seesRun('pasted-1');
  }
  await she.page.keyboard.press('v');
  for (const name of ['mine', 'pasted-1']) {
    await she.grader.getByRole('button', { name: `Run ${name}`, exact: true }).waitFor();
  }
  await she.grader.getByRole('button', { name: 'own files', exact: true }).click();
  await she.grader.getByText(/2 runs in [\d.]+ s/).waitFor();
});

test("a user's test files and the speed survive a reload, until the files are removed", async ({ visit }) => {
  const she = await visit();
  await she.drops('mine.json', CS3700_TEST);
  await she.seesRun('mine');
  await she.pastes(CS3700_TEST.replace('"lifetime"', ' "lifetime"'));
  await she.seesRun('pasted-1');
  await she.setSpeed('1/4');
  await linkOf(she, 'pasted-1');
  await she.page.reload();
  await she.seesRun('pasted-1');
  const speed = she.playControls.getByLabel('Speed');
  await expect.poll(() => speed.inputValue()).toBe('0.25');

  await she.page.keyboard.press('v');
  const runs = (name: string) => she.grader.getByRole('button', { name: `Run ${name}`, exact: true });
  await runs('pasted-1').waitFor();
  await she.grader.getByRole('button', { name: 'Remove mine' }).click();
  await runs('mine').waitFor({ state: 'detached' });
  await she.page.reload();
  await she.seesRun('pasted-1');
  await she.page.keyboard.press('v');
  await runs('pasted-1').waitFor();
  await expect.poll(() => runs('mine').count()).toBe(0);
  // The run stays in the URL, but a reload must not bring back its removed test.
  await she.grader.getByRole('button', { name: 'Remove pasted-1' }).click();
  await she.page.reload();
  await she.seesRun('pasted-1');
  await she.page.keyboard.press('v');
  await runs('crash-3').waitFor();
  await expect.poll(() => runs('pasted-1').count()).toBe(0);
});

test('a test file from a link joins the CS 3700 tests without replacing any', async ({ visit }) => {
  const other = await visit();
  // Change the text, or the link would name the bundled test by its id.
  await other.drops('mine.json', CS3700_TEST.replace('"lifetime"', '  "lifetime"'));
  await other.seesRun('mine');
  const link = await linkOf(other, 'mine');

  const she = await visit();
  await she.drops('mine.json', CS3700_TEST.replace('"lifetime"', ' "lifetime"'));
  await she.seesRun('mine');
  await she.pause();
  await she.page.goto(link);

  // A link that is still opening would close the CS 3700 tests again.
  await expect
    .poll(() => she.page.evaluate(() => localStorage.getItem('raft-playground.own-tests')))
    .toContain('mine-2');
  await she.page.keyboard.press('v');
  for (const name of ['mine', 'mine-2']) {
    await she.grader.getByRole('button', { name: `Run ${name}`, exact: true }).waitFor();
  }
});

test('broken files among several dropped ones are named', async ({ visit }) => {
  const she = await visit();
  await she.dropsAll([
    ['broken.json', '{\n  "replicas": 5,\n  "seed": \n}'],
    ['one.json', CS3700_TEST],
    ['many.json', '{"replicas": 99}'],
    ['two.json', CS3700_TEST.replace('"lifetime"', ' "lifetime"')],
  ]);
  await she.seesRun('two');
  await she.seesNotice(/broken\.json: line 4.*; many\.json: scenario\.replicas: /);
  await she.chooses('one');
});

test('a broken file is refused with a reason, and the current run stays', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(300, ORDERLY);
  const before = await she.hash();
  const events = await she.counter('Events');

  await she.drops('broken.json', '{\n  "replicas": 5,\n  "seed": \n}');
  await she.seesNotice(/^broken\.json: line 4/m);
  await she.drops('too-many.json', '{"replicas": 99}');
  await she.seesNotice(/^too-many\.json: scenario\.replicas: .*1 to 21/m);

  await expect.poll(() => she.scenario()).toBe(ORDERLY.title);
  await expect.poll(() => she.hash()).toBe(before);
  await she.step();
  await expect.poll(() => she.counter('Events')).toBe(events + 1);
  await expect.poll(() => she.hash()).not.toBe(before);
});

test('a scenario can be pasted anywhere, or into the paste dialog', async ({ visit }) => {
  const she = await visit();
  await she.opens({ ...ORDERLY, title: 'Pasted', replicas: 3 });
  await expect.poll(() => she.replicas()).toHaveLength(3);

  await she.page.getByRole('button', { name: /^Scenario: / }).click();
  await she.page.getByRole('button', { name: 'Paste…' }).click();
  const dialog = she.page.getByRole('dialog', { name: 'Paste a scenario' });
  await dialog.getByRole('textbox').fill('{"replicas": 0}');
  await dialog.getByRole('button', { name: 'Open' }).click();
  await dialog.getByText(/replicas: /).waitFor();
  await dialog.getByRole('textbox').fill(JSON.stringify({ ...ORDERLY, title: 'Typed' }));
  await dialog.getByRole('button', { name: 'Open' }).click();
  await dialog.waitFor({ state: 'detached' });
  await she.seesRun('Typed');
});

test('a scenario opened late in another run starts at time 0', async ({ visit }) => {
  const she = await visit();
  await she.setSpeed('100');
  await she.untilClock(5_000);
  await she.opens({ ...ORDERLY, end_ms: 300 });
  await she.standsStill();
  await expect.poll(() => she.clock()).toBe(300);
});

// The unit tests open all scenarios. This one picks the last of each group from the menu; the gallery's test opens a real bug.
// The experiment's runs take a busy machine minutes, and only a hang should fail.
test('scenarios of every group of the menu open and run', { timeout: 480_000 }, async ({ visit }) => {
  const she = await visit(WITH_EVENTS);
  await she.setSpeed('1');
  const listed = index.filter(({ group }) => group !== 'Experiments');
  const ends = listed.filter(({ group }, nth) => listed[nth + 1]?.group !== group && group !== 'Real bugs');

  // An experiment starts hundreds of runs, so the shortest one stands for its group, and comes last.
  const experiment = index.find(({ id }) => id === 'leader-placement-etcd')!;
  for (const { title, group } of [...ends, experiment]) {
    await she.chooses(title);
    // Where a rule is broken there may never be a leader.
    if (group === 'Broken rules') await she.untilClock(50);
    else await she.seesLeader();
    await expect.poll(() => she.page.locator('.notice.bad').allInnerTexts(), { message: title }).toEqual([]);
  }
});

test('a saved run reopens with all its actions', async ({ visit }) => {
  const she = await visit();
  await she.opens(ORDERLY);
  await she.seesLeader();
  await she.pause();
  await she.crashes('S4');
  const crashed = await she.replica('S4').getAttribute('aria-label');
  await she.page.getByRole('button', { name: 'Share' }).click();
  const [download] = await Promise.all([
    she.page.waitForEvent('download'),
    she.page.getByRole('button', { name: 'Save run' }).click(),
  ]);
  const text = readFileSync(await download.path(), 'utf8');

  await she.opens({ ...ORDERLY, title: 'Another' });
  await expect.poll(() => she.replica('S4').getAttribute('aria-label')).toContain('up');
  await she.drops('saved.json', text);
  await she.seesRun(ORDERLY.title);
  await expect.poll(() => she.replica('S4').getAttribute('aria-label')).toBe(crashed);
});

test.for(['table', 'ring', undefined])('a saved run keeps the view %s', async (view, { visit }) => {
  const she = await visit();
  const scenario = { ...ORDERLY, view };
  await she.opens(scenario);
  await she.page.getByRole('button', { name: 'Share' }).click();
  const [download] = await Promise.all([
    she.page.waitForEvent('download'),
    she.page.getByRole('button', { name: 'Save run' }).click(),
  ]);
  const text = readFileSync(await download.path(), 'utf8');
  expect((JSON.parse(text) as { view?: string }).view).toBe(view);

  await she.opens({ ...ORDERLY, title: 'Another' });
  await she.drops('saved.json', text);
  await she.seesRun(ORDERLY.title);
  await expect.poll(() => she.page.locator('.view-switch').getAttribute('data-view')).toBe(view ?? 'ring');
});
