/** The members dialog changes what the user chose, and nothing else. */
import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import type { Person } from '../person';
import { test } from './page';

const dialog = (she: Person) => she.page.getByRole('dialog', { name: 'Change members' });

const presses = (she: Person, name: string) => dialog(she).getByRole('button', { name, exact: true }).click();

async function opensDialog(she: Person): Promise<void> {
  await dialog(she).waitFor({ state: 'detached' });
  await she.page.keyboard.press('m');
  await dialog(she).waitFor();
}

const choosesOutside = (she: Person, replica: string) =>
  dialog(she)
    .getByRole('group', { name: `Role of ${replica}` })
    .getByRole('radio', { name: 'Outside' })
    .click();

async function waits(she: Person, ms: number): Promise<void> {
  await she.untilClock((await she.clock()) + ms);
}

async function stateTable(she: Person): Promise<string> {
  await she.picks('View', 'State as a table');
  const table = she.page.getByRole('dialog', { name: 'State as a table' });
  await table.getByText('Membership').waitFor();
  await she.standsStill();
  return (await table.innerText()).replace(/\s+/g, ' ');
}

async function ledCluster(she: Person): Promise<void> {
  await she.setSpeed('1/20');
  await she.opens(
    // With PreVote, a removed replica cannot disturb the others.
    { ...ORDERLY, raft: { ...ORDERLY.raft, pre_vote: true } },
  );
  await she.untilClock(300);
}

test.for([
  ['while the new replica catches up', 45],
  ['after the new replica is promoted', 400],
] as const)('a removal %s leaves it a voter', async ([, ms], { visit }) => {
  const she = await visit();
  await ledCluster(she);
  await opensDialog(she);
  await presses(she, 'Add S6');

  await opensDialog(she);
  await choosesOutside(she, 'S3');
  await waits(she, ms);
  await presses(she, 'Change');
  await dialog(she).waitFor({ state: 'detached' });
  await she.setSpeed('1');
  await waits(she, 600);

  const table = await stateTable(she);
  expect(table).toContain('Membership voter voter not a member voter voter voter');
});

test('Add also makes the other changes, and the stores of the members agree', async ({ visit }) => {
  const she = await visit();
  await ledCluster(she);
  await opensDialog(she);
  await choosesOutside(she, 'S3');
  await presses(she, 'Add S6');
  await dialog(she).waitFor({ state: 'detached' });
  await she.setSpeed('1');
  await waits(she, 600);
  await she.asks('to S1: put x 1');
  await she.seesAnswer(/put x=1 .*\bok\b/);
  await waits(she, 600);

  const table = await stateTable(she);
  expect(table).toContain('Membership voter voter not a member voter voter voter');
  expect(table).toContain('The stores are equal, with 1 key. S3 was removed, so it is not compared.');
});

test.for([
  ['without a leader', 5, /only a leader can add it/],
  ['while the leader has committed nothing', 60, /not added\. S\d refuses .* is committed yet/],
] as const)('Add %s leaves nothing behind', async ([, ms, reason], { visit }) => {
  const she = await visit();
  await she.standsAt(ms, ORDERLY);
  const hash = await she.hash();

  await opensDialog(she);
  await presses(she, 'Add S6');
  await expect.poll(() => dialog(she).innerText()).toMatch(reason);
  await presses(she, 'Cancel');
  await expect.poll(() => she.replicas()).toHaveLength(5);
  await expect.poll(() => she.hash()).toBe(hash);
});

test('the dialog and the details show a pending removal, and the next Add keeps it', async ({ visit }) => {
  const she = await visit();
  await ledCluster(she);
  await opensDialog(she);
  await choosesOutside(she, 'S3');
  await presses(she, 'Add S6');
  await dialog(she).waitFor({ state: 'detached' });
  await she.pause();

  await she.clicks('S3');
  await she.page.getByText('voter, about to be removed').waitFor();
  await opensDialog(she);
  await dialog(she).getByText('Your last change is still pending for S3, S6.').waitFor();
  await presses(she, 'Cancel');

  await she.play();
  await waits(she, 40);
  await opensDialog(she);
  await presses(she, 'Add S7');
  await dialog(she).waitFor({ state: 'detached' });
  await she.setSpeed('1');
  await waits(she, 600);
  await expect
    .poll(() => stateTable(she))
    .toContain('Membership voter voter not a member voter voter voter voter');
});

test('the dialog stays open when a follower refuses, and says why', async ({ visit }) => {
  const she = await visit();
  await ledCluster(she);
  await she.setSpeed('1');
  const follower = (await she.seesLeader()).name === 'S2' ? 'S4' : 'S2';

  await opensDialog(she);
  await choosesOutside(she, 'S3');
  await dialog(she).getByLabel('Ask').selectOption(follower);
  await presses(she, 'Change');
  await expect.poll(() => dialog(she).innerText()).toMatch(`${follower} refuses to change the configuration`);
});
