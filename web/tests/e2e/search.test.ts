import { expect } from 'vitest';
import { test } from './browser';

test('the check of a step shows the smallest schedule in which its starter fails', async ({ visit }) => {
  const she = await visit();
  for (const name of ['Write', 'Answer a vote in JavaScript', 'Check'])
    await she.page.getByRole('button', { name, exact: true }).first().click();
  await she.seesRun('write-vote.js · found schedule');
  await expect
    .poll(() => she.page.getByRole('region', { name: 'The fault' }).innerText())
    .toMatch(/3 replicas, 0 actions.*0000 does not respond to the RequestVote/s);
});
