/** The stage with real mouse and touch input. */
import { expect } from 'vitest';
import { HEARTBEATS_HALF_WAY, ORDERLY } from '../clusters';
import { test } from './browser';
import { PHONE, TABLET } from './tabs';

test('a message can be clicked for its fields, dragged along its path and dropped on its receiver', async ({
  visit,
}) => {
  const she = await visit({ painted: true });
  await she.standsAt(HEARTBEATS_HALF_WAY, ORDERLY);
  const { x, y } = await she.onTheWay('S1', 'S3', 0.5);
  await she.page.mouse.click(x, y);
  await expect.poll(() => she.message()).toMatchObject({ from: 'S1', to: 'S3', due: 120 });
  const names = await she.inspector.locator('.facts dt').allInnerTexts();
  expect(names).toEqual(expect.arrayContaining(['term', 'prevLogIndex', 'prevLogTerm', 'leaderCommit']));

  await she.drags(await she.onTheWay('S1', 'S3', 0.5), await she.onTheWay('S1', 'S3', 0.25));
  await expect.poll(async () => (await she.message()).due).toBeCloseTo(125, 0);
  await she.drags(await she.onTheWay('S1', 'S3', 0.25), await she.onTheWay('S1', 'S3', 0.75));
  await expect.poll(async () => (await she.message()).due).toBeCloseTo(115, 0);

  await she.drags(await she.onTheWay('S1', 'S3', 0.75), await she.placeOf('S3'));
  await expect.poll(async () => (await she.inFlight()).join()).toContain('S3 to S1, due in 20.0 ms');
});

test('a finger selects a small sign, and drops it with the button beside it', async ({ visit }) => {
  const she = await visit({ panels: '', viewport: PHONE, hasTouch: true });
  await she.standsAt(HEARTBEATS_HALF_WAY, ORDERLY);
  const { x, y } = await she.onTheWay('S1', 'S3', 0.5);
  await she.page.touchscreen.tap(x, y + 14);
  await she.page.locator('.near').getByRole('button', { name: 'Drop' }).tap();
  await expect.poll(() => she.inFlight()).toHaveLength(3);
});

test('the wheel and the arrow keys reach early entries, and a button returns to the newest', async ({
  visit,
}) => {
  const she = await visit({ panels: '' });
  await she.standsAt(900, { ...ORDERLY, workload: { rate: 50 } });
  const newest = she.stage.getByRole('button', { name: 'Newest entries' });

  await she.replica('S1').locator('.body').hover();
  await she.page.mouse.wheel(0, -300);
  await newest.click();
  await newest.waitFor({ state: 'detached' });

  await she.stage.getByRole('application').press('Home');
  await she.stage.getByText('S1, index 1: no-op, term 1, applied, on S1, S2').waitFor({ state: 'attached' });
  await newest.waitFor();
});

test('dragging the crown onto a replica makes it the next leader', async ({ visit }) => {
  const she = await visit();
  await she.setSpeed('1/4');
  await she.opens(ORDERLY);
  const first = await she.seesLeader();
  const circle = (await she.stage.locator('[data-state="leader"] .body').boundingBox())!;
  const crown = { x: circle.x + circle.width / 2, y: circle.y - 0.1 * circle.height };
  await she.drags(crown, await she.placeOf('S3'));
  const second = await she.seesLeader(first.term);
  expect(second).toEqual({ name: 'S3', term: first.term + 1 });
});

test('a line drawn across the stage cuts the links that it crosses, and the button heals them', async ({
  visit,
}) => {
  const she = await visit();
  const heal = she.item('Heal all');
  await expect.poll(() => heal.isDisabled()).toBe(true);
  await she.picks('Network', 'Cut links');
  // A V around S1, which crosses only its four links.
  const top = await she.placeOf('S1');
  const beside = await she.placeOf('S2');
  const reach = beside.x - top.x;
  const below = { x: top.x, y: top.y + (beside.y - top.y) * 0.8 };
  await she.drags({ x: top.x - reach, y: top.y }, below, { x: top.x + reach, y: top.y });
  await expect.poll(() => she.sides()).toHaveLength(2);
  await she.page.keyboard.press('Escape');
  await she.clicks('S1');
  await she.inspector.getByRole('button', { name: 'Reconnect' }).waitFor();

  await she.picks('Network', 'Heal all');
  await expect.poll(() => she.sides()).toEqual([]);
  await expect.poll(() => heal.isDisabled()).toBe(true);
});

test('on a touch screen, a long press opens a menu that stays open, and a tap picks an entry', async ({
  visit,
}) => {
  const she = await visit({ viewport: PHONE, hasTouch: true, isMobile: true });
  const finger = await she.page.context().newCDPSession(she.page);
  await finger.send('Input.dispatchTouchEvent', {
    type: 'touchStart',
    touchPoints: [await she.placeOf('S2')],
  });
  const menu = she.page.getByRole('menu', { name: 'S2' });
  await menu.waitFor();
  await finger.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await she.seesPictures(2);
  await menu.getByRole('menuitem', { name: 'Crash', exact: true }).tap();
  await expect.poll(() => she.replica('S2').getAttribute('aria-label')).toContain('crashed');
  await expect.poll(() => menu.count()).toBe(0);

  await she.page.setViewportSize(TABLET);
  await she.standsAt(300, ORDERLY);
  // The first entry is right beside the circle.
  const box = (await she.replica('S1').locator('.body').boundingBox())!;
  await she.page.touchscreen.tap(box.x + box.width + 30, box.y + box.height / 2);
  await expect.poll(() => she.inspector.getByRole('heading', { level: 2 }).innerText()).toMatch(/^no-op/);
});
