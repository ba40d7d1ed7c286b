import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import type { Person } from '../person';
import { test } from './page';

const label = (she: Person, name: string) => expect.poll(() => she.replica(name).getAttribute('aria-label'));

async function chooses(she: Person, replica: string, ...items: string[]): Promise<void> {
  await she.clicks(replica, 'right');
  const menu = she.page.getByRole('menu', { name: replica });
  for (const name of items) await menu.getByRole('menuitem', { name, exact: true }).click();
}

test('a frozen leader is replaced, and follows once it runs again', async ({ visit }) => {
  const she = await visit();
  await she.setSpeed('1');
  await she.opens(ORDERLY);
  const first = await she.seesLeader();
  await chooses(she, first.name, 'Freeze');
  await label(she, first.name).toContain('frozen');
  await she.seesLeader(first.term);
  await chooses(she, first.name, 'Unfreeze');
  await label(she, first.name).toMatch(/follower, term/);
});

test('a wiped replica refuses to start, and its menu replaces it by the spare', async ({ visit }) => {
  const she = await visit();
  await she.setSpeed('1');
  await she.opens({ ...ORDERLY, replicas: 4, voters: 3 });
  await she.seesLeader();
  await chooses(she, 'S2', 'Disk', 'Wipe its disk');
  await label(she, 'S2').toContain('empty disk, refuses to start');
  await chooses(she, 'S2', 'Replace it with S4');
  await label(she, 'S4').toMatch(/^S4, follower, term 1/);
});

test('a removed replica rejoins with an empty disk, and is added again', async ({ visit }) => {
  const she = await visit();
  await she.setSpeed('1');
  const actions = [
    ...ORDERLY.actions,
    { at_ms: 200, do: 'wipe', replica: 'S2' },
    { at_ms: 300, do: 'remove', replica: 'S2' },
  ];
  await she.standsAt(600, { ...ORDERLY, actions });

  await chooses(she, 'S2', 'Rejoin with an empty disk');
  await label(she, 'S2').toMatch(/term 1, up/);
  await chooses(she, 'S2', 'Add it again');
  await label(she, 'S2').toContain('learner');
});

test('a defense that is switched off in the settings lets a wiped replica start', async ({ visit }) => {
  const she = await visit();
  const actions = [...ORDERLY.actions, { at_ms: 200, do: 'wipe', replica: 'S2' }];
  await she.standsAt(210, { ...ORDERLY, actions });
  await label(she, 'S2').toContain('refuses to start');
  await she.shows('settings');
  await she.settings.getByText(/^Defenses against/).click();
  await she.settings.getByRole('switch', { name: 'A replica refuses to start with an empty disk' }).click();
  await label(she, 'S2').toMatch(/wiped disk, term \d, up/);
});

test("a replica's menu has one item for its clock, which the arrow keys open and leave", async ({
  visit,
}) => {
  const she = await visit();
  await she.standsAt(100, ORDERLY);
  await she.clicks('S2', 'right');
  const items = she.page.getByRole('menu', { name: 'S2' }).getByRole('menuitem');
  const focused = () => she.page.evaluate(() => document.activeElement?.textContent);
  await expect.poll(() => items.count()).toBe(11);
  await items.filter({ hasText: 'Clock' }).press('ArrowRight');
  await expect.poll(focused).toBe('Run at half speed');
  await she.page.keyboard.press('ArrowLeft');
  await expect.poll(focused).toBe('Clock');
  await items.filter({ hasText: 'Clock' }).click();
  await items.filter({ hasText: 'Run at half speed' }).click();
  await label(she, 'S2').toMatch(/clock/);
});
