import { expect } from 'vitest';
import { test } from './page';

test('a bug is found without a rule, is kept as a test, and is fixed with the rule', async ({ visit }) => {
  const she = await visit();
  await she.opens({ title: 'Broken', replicas: 3, rules_off: ['CandidateLogUpToDate'] });
  await she.picks('Tools', 'Search for a failure');
  await she.page.getByRole('button', { name: 'Find a bug' }).click();
  await she.seesRun('Found: LeaderCompleteness (a leader lacks a committed entry)');
  const press = (name: string) => she.page.getByRole('button', { name, exact: true }).click();
  const savedTests = () => she.page.getByRole('region', { name: 'Saved tests' }).innerText();
  await press('Save as a test');
  await press('Run again');
  await expect.poll(savedTests).toContain('Still fails');
  await she.page.getByLabel('Rule to switch off').selectOption('');
  await expect.poll(savedTests).not.toContain('Still fails');
  await press('Run again');
  await expect.poll(savedTests).toContain('Fixed');

  const list = she.page.getByRole('region', { name: 'Saved tests' });
  await list.getByRole('button', { name: /^Remove Leader/ }).click();
  await press('Remove it?');
  await list.waitFor({ state: 'detached' });
});

test('a canceled search says how far it got', async ({ visit }) => {
  const she = await visit();
  await she.opens({ title: 'Correct', replicas: 3 });
  await she.picks('Tools', 'Search for a failure');
  await she.page.getByRole('button', { name: 'Find a bug' }).click();
  await she.page.getByRole('button', { name: 'Cancel', exact: true }).click();
  await expect
    .poll(() => she.page.locator('.search-outcome').innerText())
    .toMatch(/^Stopped after [\d,]+ of 5,000 schedules\.$/);
});
