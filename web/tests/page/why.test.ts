import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import type { Person } from '../person';
import { test, WITH_EVENTS } from './page';

/** Figure 8 (c) of the paper: S1 leads again in term 3, and has an entry of term 1 on a majority. */
const FIGURE_8 = {
  title: 'Figure 8',
  replicas: 5,
  clients: 1,
  seed: 1,
  raft: { election_timeout_ms: [1500, 3000], heartbeat_ms: 200, no_op: false },
  network: { latency_ms: [20, 20] },
  actions: [
    { at_ms: 50, do: 'time_out', replica: 'S1' },
    {
      at_ms: 200,
      do: 'partition',
      groups: [
        ['S1', 'S2'],
        ['S3', 'S4', 'S5'],
      ],
    },
    { at_ms: 210, do: 'request', client: 'C1', to: 'S1', op: 'put', key: 'x', value: '1' },
    { at_ms: 300, do: 'crash', replica: 'S1' },
    { at_ms: 310, do: 'time_out', replica: 'S5' },
    { at_ms: 400, do: 'isolate', replica: 'S5' },
    { at_ms: 500, do: 'crash', replica: 'S5' },
    { at_ms: 510, do: 'heal' },
    { at_ms: 520, do: 'restart', replica: 'S1' },
    { at_ms: 530, do: 'time_out', replica: 'S1' },
    { at_ms: 600, do: 'time_out', replica: 'S1' },
  ],
};

const verdict = (she: Person): Promise<string> => she.inspector.getByRole('status').innerText();
const says = (she: Person, like: RegExp): Promise<void> => expect.poll(() => verdict(she)).toMatch(like);

test('explains why there is no leader, and since when there is one', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(5, { ...ORDERLY, actions: [] });
  await she.page.keyboard.press('w');
  await says(she, /^There is no leader yet: the replicas are waiting for an election timer/);
  await she.play();
  await she.seesLeader();
  // The answer stays fixed while the run plays.
  await says(she, /^There is no leader/);
  await she.inspector.getByRole('button', { name: 'Ask again' }).click();
  await says(she, /^S\d leads/);
  await she.pause();
  await says(she, /^S\d leads term \d+, since \d+ ms\.$/);
});

test('explains why an entry on a majority is not committed, with the rule and a link to the moment', async ({
  visit,
}) => {
  const she = await visit();
  await she.standsAt(735, FIGURE_8);
  await she.page.keyboard.press('1');
  await she.inspector.getByRole('button', { name: 'What is it waiting for?' }).click();
  await says(she, /^S1 is waiting for an entry of its own term, 3: /);
  await she.page.keyboard.press('Escape');
  await she.stage.getByRole('application').focus();
  await she.page.keyboard.press('Home');
  await she.page.keyboard.press('Enter');
  await she.inspector.getByRole('button', { name: 'Why?' }).click();
  await says(she, /is not committed: it is on 4 of 5, but it is from term 1, and the leader is in term 3\.$/);
  await she.inspector.getByText('only for entries of its own term (§5.4.2)').click();
  await she.inspector.getByText('CommitOnlyCurrentTerm').waitFor();

  const link = she.inspector.getByRole('button', {
    name: /^720 ms S1 did not commit entry 1 by counting/,
  });
  await link.click();
  await expect.poll(() => she.clock()).toBe(720);
  await says(she, /and the leader is in term 3\.$/);
  await she.inspector.getByRole('button', { name: 'Go back there' }).click();
  await expect.poll(() => she.clock()).toBe(735);
});

test('shows three reasons, and the others after "More"', async ({ visit }) => {
  const she = await visit();
  const actions = ['S3', 'S4', 'S5'].map((replica) => ({ at_ms: 1, do: 'crash', replica }));
  await she.standsAt(60, { ...FIGURE_8, actions: [...actions, FIGURE_8.actions[0]] });
  await she.page.keyboard.press('1');
  await she.inspector.getByRole('button', { name: 'What is it waiting for?' }).click();

  const reasons = she.inspector.getByRole('list', { name: 'Reasons' }).getByRole('listitem');
  await expect.poll(() => reasons.count()).toBe(3);
  await she.inspector.getByRole('button', { name: 'More' }).click();
  await she.inspector.getByText('S5 has been down since 1 ms.').waitFor();
  await she.inspector.getByRole('button', { name: 'Less' }).click();
  await expect.poll(() => reasons.count()).toBe(3);
});

test('explains why a replica refused its vote', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(590, FIGURE_8);
  await she.page.keyboard.press('3');
  await she.inspector.getByRole('button', { name: 'How did it vote?' }).click();
  await says(she, /^550 ms: S3 rejected the vote request from S1: S3 had voted for S5 in term 2\.$/);
  await she.inspector.getByText('may vote only once per term (§5.2)').waitFor();
});

/** S1 transfers leadership to S3, and the user clicks the event in which S1 steps down. */
async function asksWhyS1SteppedDown(she: Person): Promise<void> {
  const actions = [...ORDERLY.actions, { at_ms: 120, do: 'transfer', replica: 'S3' }];
  await she.standsAt(300, { ...ORDERLY, actions });
  await she.events.getByText('S1 steps down: term 2 has begun').click();
}

test('a click on the event explains why a leader stepped down, even while another answer is open', async ({
  visit,
}) => {
  const she = await visit(WITH_EVENTS);
  await asksWhyS1SteppedDown(she);
  await says(she, /^[\d.]+ ms: S1 stepped down: term 2 had begun\.$/);
  await she.inspector.getByText('Earlier, S1 was the leader, and transferred leadership to S3.').waitFor();
  await she.events.getByText('S3 wins term 2').click();
  await says(she, /^[\d.]+ ms: S3 won term 2/);
  // The click also selects the event's subject.
  await she.page.keyboard.press('Escape');
  await expect.poll(() => she.inspector.getByRole('heading', { level: 2 }).innerText()).toContain('S3');
});

test('closing an answer that replaced the event list brings the list back', async ({ visit }) => {
  const she = await visit({ panels: '', viewport: { width: 1024, height: 768 } });
  await she.standsAt(300, ORDERLY);
  await she.picks('View', 'Events');
  await she.events.getByText('S1 wins term 1').click();
  await says(she, /S1 won term 1/);
  await she.page.getByRole('button', { name: 'Close the answer' }).click();
  await she.events.getByText('S1 wins term 1').waitFor();
});

test('an answer about an event closes when the run takes another branch', async ({ visit }) => {
  const she = await visit(WITH_EVENTS);
  await asksWhyS1SteppedDown(she);
  await she.inspector.getByRole('button', { name: /S1 began to hand over to S3$/ }).click();
  await expect.poll(() => she.clock()).toBe(120);
  await says(she, /S1 stepped down/);
  await she.page.keyboard.press('c');
  await expect.poll(() => she.inspector.getByRole('heading', { level: 2 }).innerText()).toMatch(/^S1/);
});

test('explains why a client gets no answer', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(450, FIGURE_8);
  await she.client.getByRole('button', { name: 'Why?' }).first().click();
  await says(
    she,
    /^C1's put x=1 waits: S1 is down, and the network is split into \{S2\}, \{S3, S4\} and \{S5\}, so S5 has no majority\.$/,
  );
  await she.inspector.getByText('S1 crashed. It lost its pending requests.').waitFor();
});

test("a replica's question can be asked directly on the stage", async ({ visit }) => {
  const she = await visit({ viewport: { width: 1024, height: 768 } });
  await she.standsAt(590, FIGURE_8);
  await she.clicks('S3', 'right');
  await she.page.getByRole('menuitem', { name: 'What is it waiting for?' }).click();
  await says(she, /^S3 is waiting /);
  await she.clicks('S3', 'right');
  await she.page.getByRole('menuitem', { name: 'How did it vote?' }).click();
  await says(she, /S3 had voted for S5 in term 2\.$/);
});

test('an answer looks outdated once the run plays on, and a lost put says so', async ({ visit }) => {
  const she = await visit();
  const put = { at_ms: 200, do: 'request', client: 'C1', to: 'S2', op: 'put', key: 'x', value: '1' };
  const crash = { at_ms: 210, do: 'crash', replica: 'S2' };
  await she.setSpeed('1/20');
  await she.opens({ ...ORDERLY, actions: [...ORDERLY.actions, put, crash] });
  await she.seesAnswer(/put x=1 .*no answer coming/);

  await she.pause();
  await she.client.getByRole('button', { name: /^Why/ }).first().click();
  await she.inspector.getByText('is lost, and can no longer commit.').waitFor();
  await expect.poll(() => she.inspector.innerText()).not.toContain('outdated');

  await she.play();
  await she.inspector.getByText('This may be outdated.').waitFor();
  await she.pause();
  await expect.poll(() => she.inspector.innerText()).not.toContain('outdated');
});
