import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import type { Person } from '../person';
import { test, WITH_EVENTS } from './page';

const list = (she: Person) => she.events.getByRole('listbox', { name: 'Events, newest last' });

/** The rows of the event list, each as one line of text. */
async function rows(she: Person): Promise<string[]> {
  const texts = await list(she).getByRole('option').allInnerTexts();
  return texts.map((text) => text.replace(/\s+/g, ' '));
}

test('the event list belongs to the current run', async ({ visit }) => {
  const she = await visit(WITH_EVENTS);
  await expect.poll(() => rows(she)).not.toEqual([]);
  await she.standsAt(200, ORDERLY);
  await expect.poll(async () => (await rows(she)).at(-1)).toContain('120.0 S5 commits up to entry 1');
  await expect
    .poll(async () => (await rows(she))[0])
    .toContain("10.0 S1's election timer is forced to expire");
});

test('events are filtered by kind and by replica', async ({ visit }) => {
  const she = await visit(WITH_EVENTS);
  await she.standsAt(200, ORDERLY);
  await expect.poll(async () => (await rows(she)).join('\n')).toMatch(/S3 follows S1 in term 1/);
  await she.events.getByLabel('Kind').selectOption('Elections');
  await expect.poll(async () => (await rows(she)).join('\n')).not.toMatch(/appends|commits/);
  await she.events.getByLabel('Replica').selectOption('S3');
  await expect
    .poll(async () => (await rows(she)).every((row) => /^[\d,.]+ S3 /.test(row)) && rows(she))
    .toContain('70.0 S3 follows S1 in term 1');
  await she.events.getByLabel('Kind').selectOption('Violations');
  await she.events.getByText('No events match the filter yet.').waitFor();
});

test("an event names its rule and the rule's source: the paper or the dissertation", async ({ visit }) => {
  const she = await visit(WITH_EVENTS);
  const leaves = { at_ms: 200, do: 'remove', replica: 'S1' };
  const tooSoon = { at_ms: 210, do: 'remove', replica: 'S2' };
  await she.standsAt(300, { ...ORDERLY, actions: [...ORDERLY.actions, leaves, tooSoon] });
  await expect
    .poll(async () => (await rows(she)).join('\n'))
    .toMatch(/A membership change waits for the previous one to commit \(dissertation §4\.1\)$/m);
  await expect
    .poll(async () => (await rows(she)).join('\n'))
    .toMatch(/Every decision needs a majority \(§5\.2\)$/m);
});

test('hovering an event highlights its replica on the stage, and a click selects it', async ({ visit }) => {
  const she = await visit(WITH_EVENTS);
  await she.standsAt(200, ORDERLY);
  const row = list(she).getByRole('option').filter({ hasText: 'S4 follows S1 in term 1' });
  await row.hover();
  await expect.poll(() => she.stage.locator('.replica.hovered').getAttribute('data-name')).toBe('S4');
  await row.click();
  await expect.poll(() => she.inspector.getByRole('heading', { level: 2 }).innerText()).toMatch(/^S4/);
});
