/** The Faults and Network menus, and the editor of regions. */
import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import { test } from './page';

test('a repeating fault hits the leader, and ends when it is stopped', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(200, ORDERLY);
  const faults = await she.opensMenu('Faults');
  await faults.getByRole('radio', { name: 'Repeatedly' }).check();
  await faults.getByRole('button', { name: 'Crash the leader' }).click();
  await expect.poll(async () => (await she.replicas())[0]).toContain('crashed');

  await she.opensMenu('Faults');
  await faults.getByRole('button', { name: /^Stop: / }).click();
  await expect.poll(async () => (await she.replicas())[0]).not.toContain('crashed');
});

test('regions can be chosen, changed and crashed in mid-run', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(200, ORDERLY);
  await she.picks('Network', 'Regions and links…');
  const editor = she.page.getByRole('dialog', { name: 'Regions and links' });
  await editor.getByLabel('Layout').selectOption('Two regions, 3+2');
  await editor.getByLabel('Region of S3').selectOption('East');

  const summary = editor.locator('summary', { hasText: 'West – East' });
  await summary.click();
  const longest = editor.getByRole('group', { name: 'West – East' }).getByLabel('One-way latency, to');
  await longest.fill('50');
  await longest.press('Enter');
  await expect.poll(() => summary.innerText()).toContain('80–100 ms round trip');

  await editor.locator('summary', { hasText: 'S3, S4, S5' }).click();
  await editor
    .getByRole('group', { name: 'East', exact: true })
    .getByRole('button', { name: 'Crash' })
    .click();
  const crashed = async () => (await she.replicas()).map((label) => label.includes('crashed'));
  await expect.poll(crashed).toEqual([false, false, true, true, true]);
});

test('a lesson has neither Load nor Faults', async ({ visit }) => {
  const she = await visit({ at: '#lesson.04-the-log' });
  await she.toolbar.getByRole('button', { name: 'Network' }).waitFor();
  await expect.poll(() => she.toolbar.getByRole('button', { name: /^(Load|Faults)$/ }).count()).toBe(0);
});

test('the Network button shows that messages get lost', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(200, { ...ORDERLY, network: { loss: 0.3 } });
  await she.toolbar.getByText('30% loss').waitFor();
});
