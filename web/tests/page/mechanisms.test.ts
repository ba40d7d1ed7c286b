import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import { test } from './page';

test('switching a rule off restarts the run, and the property that it protects breaks', async ({ visit }) => {
  const she = await visit();
  await she.setSpeed('10');
  await she.chooses('Half of the cluster decides');
  await she.page.getByRole('alert').filter({ hasText: 'Commit without a majority' }).waitFor();
  await she.page.keyboard.press('s');
  await she.settings.getByText(/^1 of \d+ off$/).waitFor();
  await she.settings.getByRole('switch', { name: /^Every decision needs a majority/ }).click();
  await she.settings.getByText('All on', { exact: true }).waitFor();
  await she.standsStill();
  await expect.poll(() => she.page.locator('div.violation').innerText()).toBe('');
});

test('the inspector removes a replica from the cluster and adds it again', async ({ visit }) => {
  const she = await visit();
  await she.setSpeed('1');
  // A removed replica is not notified and requests votes. With PreVote it deposes nobody.
  await she.opens({ ...ORDERLY, raft: { ...ORDERLY.raft, pre_vote: true } });
  await she.seesLeader();
  await she.clicks('S4');
  await she.inspector.getByRole('button', { name: 'Remove' }).click();
  await she.inspector.getByText('outside the cluster').waitFor();
  await she.inspector.getByRole('button', { name: 'Add as a voter' }).click();
  await expect.poll(() => she.replica('S4').getAttribute('aria-label')).toContain('S4, follower');
  await expect.poll(() => she.fact('voters').innerText()).toBe('S1 S2 S3 S4 S5');
});

test('the members dialog changes the whole configuration', async ({ visit }) => {
  const she = await visit();
  await she.setSpeed('1');
  await she.opens(ORDERLY);
  await she.seesLeader();
  // Step event by event: a removed replica is not notified, and soon starts an election.
  await she.pause();
  await she.page.keyboard.press('m');
  const dialog = she.page.getByRole('dialog', { name: 'Change members' });
  const part = (name: string) => dialog.getByRole('group', { name: `Role of ${name}` });
  await part('S4').getByRole('radio', { name: 'Learner' }).check();
  await part('S5').getByRole('radio', { name: 'Outside' }).check();
  await dialog.getByText('Quorum: 2 of 3').waitFor();
  await dialog.getByRole('button', { name: 'Change' }).click();
  await dialog.waitFor({ state: 'detached' });
  await expect
    .poll(async () => {
      await she.step();
      await she.standsStill();
      return (await she.replicas()).join('; ');
    })
    .toMatch(/S4, learner.*S5, non-member/);
  await expect.poll(() => she.fact('quorum').innerText()).toBe('2 of 3');
});

test('a log is compacted, and the inspector shows its snapshot', async ({ visit }) => {
  const she = await visit();
  await she.setSpeed('1');
  await she.opens(ORDERLY);
  await she.seesLeader();
  await she.asks('put x 1');
  await she.seesAnswer(/put x=1 .*\bok\b/);
  await she.clicks('S1');
  await she.inspector.getByRole('button', { name: 'Compact now' }).click();
  await expect.poll(() => she.fact('snapshot').innerText()).toMatch(/^up to index \d+, term 1, \d+ bytes$/);
});

test('with PreVote, an isolated replica polls before it starts a new term', async ({ visit }) => {
  const she = await visit();
  await she.setSpeed('1');
  await she.opens(ORDERLY);
  await she.seesLeader();
  await she.page.keyboard.press('s');
  await she.settings.getByRole('switch', { name: 'PreVote' }).click();
  await she.settings.getByRole('button', { name: 'Close' }).click();
  await she.clicks('S5');
  await she.page.keyboard.press('i');
  await expect
    .poll(() => she.replica('S5').getAttribute('aria-label'))
    .toContain('S5, pre-candidate, term 1');
});
