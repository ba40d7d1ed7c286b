/** What the page shows for the link of a Rust test with its own state machine. */
import { expect } from 'vitest';
import type { Person } from '../person';
import { changedLink, storedLink } from '../stored-links';
import { test } from './page';

const reads = (she: Person, words: RegExp | string) =>
  expect.poll(() => she.page.locator('.scene-caption').innerText()).toMatch(words);

const table = (she: Person) => she.page.getByRole('region', { name: 'Your machine' });

const cells = (she: Person, row: string) => table(she).locator(`tbody > ${row} > td`).allInnerTexts();

test('the sentence names the cause, and the table has the row that differs', async ({ visit }) => {
  const she = await visit({ at: storedLink('machine-old-state'), panels: '' });
  await reads(she, /^restore keeps some of the old state: .* has an extra "ann": 5 in accounts\./);

  await expect
    .poll(() => cells(she, ':nth-child(3)'))
    .toEqual(['Close("ann")', '5', 'Bank { accounts: {"bob": 7} }', 'S3']);
  await expect
    .poll(() => cells(she, '.differs'))
    .toEqual(['Restored over entry 3', '', 'Bank { accounts: {"ann": 5, "bob": 7} }', 'a spare copy']);
  await expect
    .poll(() => table(she).locator('mark').allInnerTexts())
    .toEqual([expect.stringContaining('"ann": 5')]);
});

test('nothing speaks of keys or of a store', async ({ visit }) => {
  const she = await visit({ at: storedLink('machine-old-state'), panels: 'client inspector events time' });
  await reads(she, /^restore keeps/);
  await she.replica('S3').click();
  await expect.poll(() => she.answers()).toContainEqual(expect.stringMatching(/Deposit\("bob", 7\).*7/s));

  await she.picks('View', 'State as a table');
  await she.page.getByRole('dialog').waitFor();
  const wholePage = await she.page.locator('#app').innerText();
  expect(wholePage).not.toMatch(/\b(?:stores?|keys?|put|linearizable)\b/i);
  expect(wholePage).not.toMatch(/\d bytes|: ok\b/);
});

test('a panic shows its fault and its message, and a failed assertion shows both executions', async ({
  visit,
}) => {
  const she = await visit({ at: storedLink('machine-panic'), panels: '' });
  await reads(she, /^apply panics: .*entry 5.*one fault.*the job exists/s);

  const he = await visit({ at: storedLink('machine-retry'), panels: '' });
  await reads(he, /its answer is lost/);
  await expect.poll(() => table(he).getByText('Deposit { reference: "C1", amount: 10 }').count()).toBe(2);
});

test('the table goes once the reader has changed the run', async ({ visit }) => {
  const she = await visit({ at: storedLink('machine-old-state'), panels: '' });
  await table(she).getByText('Restored over entry 3').waitFor();

  await she.replica('S1').click();
  await she.page
    .getByRole('button', { name: /^Crash/ })
    .first()
    .click();
  await expect.poll(() => table(she).innerText()).toContain('You have changed the run.');
});

test('a machine’s texts are only text, and a damaged record leaves the panic', async ({ visit }) => {
  const withEntries = (entries: unknown) =>
    changedLink('machine-old-state', (run) => ({ ...run, machine: { ...(run.machine as object), entries } }));

  const entry = { index: 4, request: 3, command: '<b>x</b>\u202e' };
  const she = await visit({ at: await withEntries([entry]), panels: '' });
  await expect.poll(() => cells(she, ':first-child')).toEqual(['<b>x</b>', '', '', 'S3']);

  const he = await visit({ at: await withEntries([{ index: -1 }]), panels: '' });
  await reads(he, /^The test panicked at tests\/bank.rs/);
  await expect.poll(() => table(he).innerText()).toContain('not the test’s own link');
});

test('a fault has a row below the call that it has hit, and a command keeps its backticks', async ({
  visit,
}) => {
  const at = await changedLink('machine-old-state', (run) => {
    const machine = run.machine as { finding: object };
    const finding = { ...machine.finding, detail: 'at `` Say("a`b`c") ``, it fails.' };
    return {
      ...run,
      machine: { ...machine, finding, faults: [{ index: 2, text: "C1's `Deposit` is <b>slow</b>" }] },
    };
  });

  const she = await visit({ at, panels: '' });
  await reads(she, /: at Say\("a`b`c"\), it fails\./);
  await expect.poll(() => cells(she, '.its-fault:nth-child(2)')).toEqual(["C1's “Deposit” is <b>slow</b>"]);
});

test('the fault in a test’s own link has a row between the two executions', async ({ visit }) => {
  const she = await visit({ at: storedLink('machine-fault'), panels: '' });

  await expect
    .poll(() => cells(she, '.its-fault:nth-child(2)'))
    .toEqual([expect.stringMatching(/^C1's .*Deposit\("ann", 5\).* takes effect, but its answer is lost/)]);
  await expect
    .poll(() => cells(she, ':first-child'))
    .toEqual(expect.arrayContaining(['Deposit("ann", 5)', '5']));
  await expect
    .poll(() => cells(she, ':nth-child(3)'))
    .toEqual(expect.arrayContaining(['Deposit("ann", 5)', '10']));
});
