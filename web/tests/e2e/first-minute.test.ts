import type { Locator, Page, Route } from 'playwright-core';
import { expect } from 'vitest';
import votesTwice from '../../../crate/scenarios/rules/vote-once-per-term.json';
import { HEARTBEATS_HALF_WAY, ORDERLY } from '../clusters';
import { chooses } from '../learner';
import { Person } from '../person';
import { violations } from './axe';
import { test, type Opening } from './browser';
import { textsOnStage, textsUnder, WITH_CANVAS } from './canvas';

const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 844 };

const story = (she: Person) => she.page.getByRole('region', { name: 'Introduction' });
const near = (she: Person) => she.stage.getByRole('group', { name: /^Actions for/ });
const boxes = (of: Locator) =>
  of.evaluateAll((all) => all.map((one) => JSON.stringify(one.getBoundingClientRect())));

test("Enter alone drives the first visit's story, which ends with a working cluster", async ({ visit }) => {
  const she = await visit({ panels: null, viewport: LAPTOP });
  const stage = await boxes(she.stage);
  for (const sentence of [
    'something to store',
    'Every log has color=red',
    'Crash two more',
    'Crash one more',
  ]) {
    await story(she).getByText(sentence).waitFor();
    await she.page.locator('.story-next:focus').waitFor();
    await she.page.keyboard.press('Enter');
  }
  await story(she).getByText('2 of 5 are up; 3 are needed.').waitFor();
  const found = await violations(she.page);
  expect(found).toEqual([]);
  await story(she).getByRole('button', { name: 'Play freely' }).click();
  await she.seesLeader(2);
  await expect.poll(() => boxes(she.stage)).toEqual(stage);
});

test('the introduction resumes after a reload, with its button in the same place', async ({ visit }) => {
  const she = await visit({ panels: null, viewport: PHONE });
  await story(she).getByRole('button', { name: 'Put color=red' }).click();
  await story(she).getByText('Every log has color=red').waitFor();
  await expect.poll(() => she.logsOnStage()).toBe('ring of 2');
  await she.pause();
  await she.page.waitForURL(/#\d/);

  await she.page.reload();
  await story(she)
    .getByRole('button', { name: /^Crash S/ })
    .waitFor();

  await story(she).getByRole('button', { name: 'Skip' }).click();
  await she.page.reload();
  await she.stage.getByRole('button', { name: /^Get\b/ }).waitFor();
});

/** Opens the page at this address, and drops a scenario before the drop area has loaded. */
async function dropsEarly(open: (opening: Opening) => Promise<Page>, at: string): Promise<Person> {
  const held: Route[] = [];
  const page = await open({
    at,
    panels: null,
    before: (loading) => loading.route(/\/controls-[^/]*\.js$/, (route) => void held.push(route)),
  });
  await expect.poll(() => held.length).toBe(1);

  const she = new Person(page);
  await she.dropsAll([['orderly.json', JSON.stringify(ORDERLY)]], page.locator('body'));
  await held[0]!.continue();
  return she;
}

test('a file that is dropped during loading opens instead of the introduction', async ({ open }) => {
  const she = await dropsEarly(open, '');

  await she.seesRun(ORDERLY.title);
  await expect.poll(() => story(she).count()).toBe(0);
});

test.for(['#teach.hand-ins', '#lesson.04-the-log'])(
  'while %s loads, the page asks to drop a file again',
  async (at, { open }) => {
    const she = await dropsEarly(open, at);

    await she.canBegin();
    await she.seesNotice(/drop your files again/);
  },
);

test('a file that is dropped on the request field opens too', async ({ visit }) => {
  const she = await visit({ panels: '' });

  await she.dropsAll([['orderly.json', JSON.stringify(ORDERLY)]], she.request);
  await she.seesRun(ORDERLY.title);
});

test('the default page has the request field and at most 15 other controls below its header, and remembers its panels', async ({
  visit,
}) => {
  const she = await visit({ panels: '' });
  await she.stage.getByText(/leads term 1/).waitFor();
  const controls = she.page.locator(
    ':is(button, input, select, a:not(.skip), [role="slider"]):not(.top *, .command input):visible',
  );
  await she.request.waitFor();
  for (const size of [PHONE, LAPTOP]) {
    await she.page.setViewportSize(size);
    await she.seesPictures(2);
    await expect.poll(() => controls.count()).toBeLessThanOrEqual(15);
  }
  await she.picks('View', 'Events');
  await she.page.getByRole('button', { name: 'View', exact: true }).click();
  await she.page.getByRole('menuitemcheckbox', { name: 'Client', exact: true }).click();
  await she.page.getByRole('button', { name: 'Close Client' }).click();
  // A dialog that opens closes any menu, so wait for it.
  await she.shows('settings');
  await she.picks('View', 'Find');
  const seesBoth = () =>
    Promise.all([she.page.getByRole('dialog', { name: 'Settings' }).waitFor(), she.find.waitFor()]);
  await seesBoth();
  await she.page.goto(she.page.url().split('#')[0]!);
  await she.events.waitFor();
  await expect.poll(() => she.client.count()).toBe(0);
  await seesBoth();
  // A reload opens the link in the URL, which names neither of these.
  await she.seesLeader();
  await she.pause();
  await she.step();
  await she.page.waitForURL(/#\d/);
  await she.page.reload();
  await she.seesLeader();
  await seesBoth();
  await she.page.keyboard.press('p');
  await she.page.getByRole('button', { name: 'Show all answers' }).click();
  await she.client.waitFor();
});

test.for([LAPTOP, PHONE])(
  'at $width px, actions appear beside their subject and stay in place',
  async (viewport, { visit }) => {
    const she = await visit({ panels: '', viewport });
    await she.standsAt(HEARTBEATS_HALF_WAY, ORDERLY);
    const { x, y } = await she.onTheWay('S1', 'S3', 0.5);
    await she.page.mouse.click(x, y);
    await near(she).getByRole('button', { name: 'Drop' }).click();
    await expect.poll(() => she.inFlight()).toHaveLength(3);

    await she.clicks('S4');
    await near(she).getByRole('button', { name: 'Time out now' }).click();
    await near(she).waitFor({ state: 'detached' });
    await she.clicks('S4');
    await near(she).waitFor();
    const buttons = () => boxes(near(she).getByRole('button'));
    const before = await buttons();
    await she.play();
    await expect.poll(() => she.leaders()).toEqual([{ name: 'S4', term: 2 }]);
    await expect.poll(buttons).toEqual(before);
    await near(she).getByRole('button', { name: 'Crash' }).press('Enter');
    await near(she).getByRole('button', { name: 'Restart' }).waitFor();
    await expect.poll(buttons).toEqual(before);
    await she.clicks('S2');
    await she.page.keyboard.press('c');
    await near(she).waitFor({ state: 'detached' });
  },
);

test('violations and notices cause no layout shift', async ({ visit }) => {
  const she = await visit({ viewport: LAPTOP });
  await she.standsAt(1, votesTwice);
  const parts = () => boxes(she.page.locator('.scene, .panel, .logs-panel, .play-controls'));
  const before = await parts();
  await she.play();
  await she.stage.getByRole('alert').getByText('Two votes in one term').waitFor();
  await she.page.keyboard.press('k');
  await she.seesNotice(/nothing to redo/);
  await expect.poll(parts).toEqual(before);
  await she.page.setViewportSize(PHONE);
  await she.stage.getByRole('alert').getByText('Two votes in one term').click({ trial: true });
  await she.seesNotice(/nothing to redo/);

  // The sentence stands beside the banner, at the violation and after it.
  await she.stage.locator('.scene-words').waitFor();
  await she.page.keyboard.type('....');
  await she.stage.locator('.scene-words').waitFor();
});

test('without a majority, the stage and a waiting replica say so', async ({ visit }) => {
  const she = await visit({ panels: '' });
  await she.standsAt(100, ORDERLY);
  // The focus moves from the clicked replica to the one whose number is pressed.
  await she.clicks('S1');
  await she.page.keyboard.type('c2c3c4w');
  await she.inspector.getByText(/^S4 is waiting .* No leader can be elected/).waitFor();
  await she.stage.getByText('S3 crashes. No leader can be elected.').waitFor();
  const place = await she.placeOf('S5');
  await she.clicks('S5');
  await she.inspector.getByRole('heading', { name: 'S5', level: 2 }).waitFor();
  await expect.poll(() => she.placeOf('S5'), { message: 'it stays under the pointer' }).toEqual(place);
});

test('a lesson and the long exercises need no scrolling on a laptop', async ({ visit }) => {
  const she = await visit({ panels: '', viewport: LAPTOP });
  for (const title of ['The first election', 'Figure 8', 'Tune the timeouts', 'Shrink it']) {
    await chooses(she, title);
    await expect
      .poll(() => she.page.locator('.guide-body').evaluate((body) => body.scrollHeight - body.clientHeight))
      .toBe(0);
  }
});

test('no text on the presented stage is smaller than 24 px at 1080p', async ({ visit }) => {
  const she = await visit({ ...WITH_CANVAS, panels: '', viewport: { width: 1920, height: 1080 } });
  await she.standsAt(100, ORDERLY);
  await she.picks('Tools', 'Present');
  await expect.poll(() => textsUnder(she, 24)).toEqual([]);
  await expect.poll(async () => (await textsOnStage(she)).length).toBeGreaterThan(20);
});

/** S2 misses a put, is denied its votes, and is then repaired by S3. */
const EVENTFUL = [
  ...ORDERLY.actions,
  { at_ms: 80, do: 'isolate', replica: 'S2' },
  { at_ms: 90, do: 'request', client: 'C1', to: 'S1', op: 'put', key: 'x', value: '1' },
  { at_ms: 199, do: 'crash', replica: 'S1' },
  { at_ms: 200, do: 'heal' },
  { at_ms: 230, do: 'time_out', replica: 'S2' },
  { at_ms: 280, do: 'time_out', replica: 'S3' },
];

test.for([120, 260, 350])(
  'at %i ms, no text is under 14 px on a laptop, 20 in Present, or 11 on a phone',
  async (ms, { visit }) => {
    const she = await visit({ ...WITH_CANVAS, panels: '', viewport: { width: 1366, height: 768 } });
    await she.standsAt(ms, { ...ORDERLY, actions: EVENTFUL });
    await expect.poll(async () => (await textsOnStage(she)).map(({ text }) => text)).toContain('no-op');

    for (const next of ['Table', 'Ring']) {
      await expect.poll(() => textsUnder(she, 14)).toEqual([]);
      await she.stage.press('z');
      await expect.poll(() => textsUnder(she, 20)).toEqual([]);
      await she.stage.press('z');
      await she.stage.getByRole('button', { name: next, exact: true }).click();
    }

    await she.page.setViewportSize(PHONE);
    await expect.poll(() => textsUnder(she, 11)).toEqual([]);
  },
);
