import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import type { Person } from '../person';
import { test } from './page';

/** S1 leads from 50 ms on, C1 puts, and S3 is down for a while. */
const EVENTFUL = {
  ...ORDERLY,
  title: 'Eventful',
  actions: [
    ...ORDERLY.actions,
    { at_ms: 200, do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'x', value: '1' },
    { at_ms: 300, do: 'crash', replica: 'S3' },
    { at_ms: 400, do: 'restart', replica: 'S3' },
    { at_ms: 500, do: 'crash', replica: 'S3' },
    { at_ms: 550, do: 'restart', replica: 'S3' },
  ],
};

const field = (she: Person) => she.find.getByRole('combobox', { name: /Predicate|Words/ });
const moments = (she: Person) => she.find.getByRole('list', { name: 'Moments found' }).getByRole('button');
const matches = async (she: Person) =>
  (await moments(she).allInnerTexts()).map((text) => text.replace(/\s+/g, ' '));
const says = (she: Person) => she.find.getByRole('status');

async function finds(she: Person, ms = 700): Promise<void> {
  await she.standsAt(ms, EVENTFUL);
  await she.page.keyboard.press('f');
  await she.find.getByRole('radio', { name: 'Predicate' }).check();
  await field(she).focus();
}

test('Find lists the moments when a predicate becomes true, and keys step through them', async ({
  visit,
}) => {
  const she = await visit();
  await finds(she);
  await field(she).fill('not S3.up');
  await field(she).press('Enter');
  await she.find.getByText('No later match so far.').waitFor();
  await expect.poll(() => matches(she)).toEqual(['300.0 ms S3 crashes', '500.0 ms S3 crashes']);
  await field(she).press('Shift+Enter');
  await expect.poll(() => she.clock()).toBe(500);
  await field(she).press('Shift+Enter');
  await expect.poll(() => she.clock()).toBe(300);
  await she.standsStill();
  await expect.poll(() => she.replica('S3').getAttribute('aria-label')).toContain('crashed');
  await she.find.getByRole('button', { name: 'Next' }).click();
  await expect.poll(() => she.clock()).toBe(500);
  await moments(she).first().click();
  await expect.poll(() => she.clock()).toBe(300);
});

test('Find searches words by default, and predicates are one click away', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(700, EVENTFUL);
  await she.shows('find');
  await field(she).fill('wins term 1');
  await expect.poll(() => she.find.getAttribute('data-empty')).toBe('true');
  await field(she).press('Shift+Enter');
  await expect.poll(() => she.clock()).toBe(50);
  await expect.poll(() => matches(she)).toEqual(['50.0 ms S1 wins term 1 with votes from S1, S2, S3']);
  await field(she).fill('not S3.up');
  await expect.poll(() => she.find.getAttribute('data-empty')).toBe('false');
  await she.find.getByRole('button', { name: 'Treat it as a predicate' }).click();
  await expect.poll(() => she.clock()).toBe(300);
});

test('completion works by keyboard', async ({ visit }) => {
  const she = await visit();
  await finds(she);
  await field(she).pressSequentially('S3.commi');
  await she.find.getByRole('option', { name: /^commitIndex the/ }).waitFor();
  await field(she).press('ArrowDown');
  await field(she).press('Enter');
  await expect.poll(() => field(she).inputValue()).toBe('S3.commitIndex ');
  await she.find.getByRole('option', { name: /is at least/ }).waitFor();
  await field(she).pressSequentially('>= 2');
  await field(she).press('Shift+Enter');
  await expect.poll(() => moments(she).count()).toBeGreaterThan(0);
  await expect.poll(() => she.clock()).toBeLessThan(700);
});

test('a predicate can be built from menus', async ({ visit }) => {
  const she = await visit();
  await finds(she);
  const menus = she.find.getByRole('group', { name: 'Build from menus' });
  await menus.getByRole('combobox', { name: 'Subject' }).selectOption('S1');
  await menus.getByRole('button', { name: 'Insert' }).click();
  await menus.getByRole('combobox', { name: 'Subject' }).selectOption('all replicas');
  await menus.getByRole('combobox', { name: 'Field' }).selectOption('commitIndex');
  await menus.getByRole('combobox', { name: 'Comparison' }).selectOption('>=');
  await menus.getByRole('textbox', { name: 'Value' }).fill('2');
  await menus.getByRole('button', { name: 'And' }).click();
  await expect.poll(() => field(she).inputValue()).toBe('S1.role = leader and (all S: S.commitIndex >= 2)');
  await she.find.getByRole('button', { name: 'Previous' }).click();
  await expect.poll(() => moments(she).count()).toBeGreaterThan(0);
});

test('an error appears under the field, with its column and the valid options', async ({ visit }) => {
  const she = await visit();
  await finds(she);
  await field(she).fill('S3.rol = leader');
  await field(she).press('Enter');
  await she.find.getByText('column 4: a replica has no "rol"; its fields are up, role,').waitFor();
  await expect.poll(() => field(she).getAttribute('aria-invalid')).toBe('true');
});

test('text that is not a predicate can be searched as words', async ({ visit }) => {
  const she = await visit();
  await finds(she);
  await field(she).fill('commits');
  await field(she).press('Enter');
  await she.find.getByRole('button', { name: 'Look for “commits” in the event text' }).click();
  await expect.poll(() => she.find.getByRole('radio', { name: 'Event text' }).isChecked()).toBe(true);
  await expect.poll(() => moments(she).count()).toBeGreaterThan(1);
});

test('"Run until" plays until the predicate is true, then pauses', async ({ visit }) => {
  const she = await visit();
  await finds(she, 100);
  await field(she).fill('S5.commitIndex >= 100');
  await she.find.getByRole('button', { name: 'Run until' }).click();
  await says(she).getByText('The predicate does not become true by 100.0 ms.').waitFor();

  // Leave the field, or the paste would go into it.
  await field(she).blur();
  await she.opens({ ...EVENTFUL, title: 'Endless' });
  await she.pause();
  await field(she).fill('time >= 5000 and leader = S1');
  await she.find.getByRole('button', { name: 'Run until' }).click();
  await expect.poll(() => she.clock()).toBeGreaterThanOrEqual(5000);
  await she.standsStill();
  await expect.poll(() => she.clock()).toBeLessThan(5100);
});

test('watched expressions show their values at every moment, and survive a reload', async ({ visit }) => {
  const she = await visit();
  await finds(she);
  await she.find.getByRole('textbox', { name: 'Expression to watch' }).fill('count(S: S.up)');
  await she.find.getByRole('textbox', { name: 'Expression to watch' }).press('Enter');
  const value = she.find.locator('.find-values dd');
  await expect.poll(() => value.innerText()).toBe('5');
  await field(she).fill('not S3.up');
  await field(she).press('Shift+Enter');
  await expect.poll(() => value.innerText()).toBe('4');
  // A later visit, without the run's link, which might open the panel itself.
  await she.page.goto(`${she.page.url().split('#')[0]}?again`);
  await she.canBegin();
  await expect.poll(() => value.innerText()).toBe('5');
  await she.find.getByRole('button', { name: 'Stop watching count(S: S.up)' }).click();
  await expect.poll(() => value.count()).toBe(0);
});

test('closing Find brings back the logs', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(100, ORDERLY);
  await she.picks('View', 'Find');
  await she.find.getByRole('button', { name: 'Close find' }).click();
  await she.find.waitFor({ state: 'detached' });
});
