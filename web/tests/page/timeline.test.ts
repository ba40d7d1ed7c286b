import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import type { Person } from '../person';
import { test, WITH_EVENTS } from './page';

const track = (she: Person) => she.playControls.getByRole('slider', { name: 'Time' });
const branches = (she: Person) => she.page.getByRole('region', { name: 'Branches' });

async function crashesS2(she: Person): Promise<void> {
  await she.page.keyboard.press('2');
  await she.page.keyboard.press('c');
  await expect.poll(async () => (await she.replicas())[1]).toContain('down');
  await she.standsStill();
}

test('an event can be stepped back and replayed', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(300, ORDERLY);
  const [events, hash] = [await she.counter('Events'), await she.hash()];
  await she.page.keyboard.press(',');
  await expect.poll(() => she.counter('Events')).toBe(events - 1);
  await she.playControls.getByRole('button', { name: 'Step back' }).click();
  await expect.poll(() => she.counter('Events')).toBe(events - 2);
  await she.step();
  await she.step();
  await expect.poll(() => she.hash()).toBe(hash);
});

test('an action in the past starts a branch, and the old branch stays intact', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(300, ORDERLY);
  const first = await she.hash();
  while ((await she.clock()) >= 160) await she.page.keyboard.press(',');
  await she.standsStill();
  await crashesS2(she);
  await she.playControls.getByRole('button', { name: 'Branches: 2' }).click();
  const rows = branches(she).getByRole('listitem');
  await expect.poll(() => rows.count()).toBe(2);
  await rows.first().getByRole('button', { name: 'Side by side' }).click();
  await expect
    .poll(() => branches(she).innerText())
    .toMatch(/They diverge at\s+1[45]\d\.\d+ ms\s*: crash S2 on Branch 1\./);
  await rows.first().getByRole('button', { name: 'First run', exact: true }).click();
  await expect.poll(() => she.hash()).toBe(first);
  // The stage replaces the comparison again.
  await expect.poll(async () => (await she.replicas())[1]).not.toContain('down');
  await rows.nth(1).getByRole('button', { name: 'Delete Branch 1' }).click();
  await rows.nth(1).getByRole('button', { name: 'Delete it for good?' }).click();
  await expect.poll(() => rows.count()).toBe(1);
});

test('undo and redo report when there is nothing to do', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(200, ORDERLY);
  for (const [name, said] of [
    ['Undo', /nothing to undo before this moment/],
    ['Redo', /nothing to redo/],
  ] as const) {
    await she.page.getByRole('button', { name }).click();
    await she.seesNotice(said);
  }
});

test('shortcuts undo and redo actions', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(300, ORDERLY);
  await crashesS2(she);
  const crashed = await she.hash();
  await she.page.keyboard.press('Control+z');
  await expect.poll(async () => (await she.replicas())[1]).not.toContain('down');
  await she.page.keyboard.press('Control+Shift+z');
  await expect.poll(async () => (await she.replicas())[1]).toContain('down');
  await expect.poll(() => she.hash()).toBe(crashed);
});

test('jumps reach the election from both directions', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(300, ORDERLY);
  await she.playControls.getByRole('button', { name: 'Previous election' }).click();
  await expect.poll(() => she.leaders()).toHaveLength(1);
  await she.standsStill();
  const elected = await she.clock();
  expect(elected).toBeLessThan(300);
  await track(she).press('Home');
  await expect.poll(() => she.leaders()).toEqual([]);
  await she.page.keyboard.press(']');
  await expect.poll(() => she.clock()).toBe(elected);
  await expect.poll(() => she.leaders()).toHaveLength(1);
});

test('each branch has its own events, and Escape cancels a rename', async ({ visit }) => {
  const she = await visit(WITH_EVENTS);
  await she.standsAt(200, ORDERLY);
  await crashesS2(she);
  await she.page.keyboard.press('u');
  await expect.poll(async () => (await she.replicas())[1]).not.toContain('down');
  await she.page.keyboard.press('3');
  await she.page.keyboard.press('c');
  await she.events.getByText('S3 crashes').waitFor();
  await she.page.keyboard.press('b');
  await branches(she).getByRole('button', { name: 'First run', exact: true }).click();
  await she.events.getByText('S2 crashes').waitFor();
  await expect.poll(() => she.events.getByText('S3 crashes').count()).toBe(0);

  const rename = branches(she).getByRole('button', { name: 'Rename Branch 1' });
  await rename.click();
  const field = branches(she).getByRole('textbox', { name: 'Branch name' });
  await field.fill('No way');
  await field.press('Escape');
  await rename.waitFor();
  await expect.poll(() => rename.evaluate((button) => button === document.activeElement)).toBe(true);
});
