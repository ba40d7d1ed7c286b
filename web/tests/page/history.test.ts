import { expect } from 'vitest';
import earlyRead from '../../../crate/scenarios/rules/read-after-own-commit.json';
import { ASKED } from '../clusters';
import { chart, standsOnHistory, statusLine, verdict } from '../parts/history';
import { test } from './page';

test("the history shows the clients' operations and the faults during them", async ({ visit }) => {
  const she = await visit();
  await standsOnHistory(she, 800, ASKED);
  await verdict(she).getByText('3 operations on 2 keys').waitFor();
  await expect.poll(() => she.history.locator('.h-client').allTextContents()).toEqual(['C1', 'C2']);
  await expect
    .poll(() => she.history.locator('.h-band-name text').allTextContents())
    .toEqual(['S3 down', 'S1 S2 S3 S4 | S5']);
  await expect
    .poll(() => she.history.locator('.history-rows .h-point').getAttribute('d'))
    .toMatch(/^(M[^M]+){3}$/);
});

test("keys move between operations, and Enter goes to an operation's moment", async ({ visit }) => {
  const she = await visit();
  await standsOnHistory(she, 800, ASKED);
  const end = await she.hash();
  await chart(she).focus();
  await she.page.keyboard.press('ArrowRight');
  await statusLine(she).getByText('C1 put x=1, sent at 200.0 ms').waitFor();
  await she.page.keyboard.press('ArrowDown');
  await statusLine(she).getByText('C2 get x → 1').waitFor();
  await she.page.keyboard.press('Enter');
  await expect.poll(() => she.clock()).toBe(300);
  await she.standsStill();
  await expect.poll(() => she.replica('S3').getAttribute('aria-label')).toContain('crashed');

  // Later operations stay known, and recur when the run plays on.
  await verdict(she).getByText('3 operations').waitFor();
  await she.play();
  await expect.poll(() => she.clock()).toBe(800);
  await expect.poll(() => she.hash()).toBe(end);
});

test('an action after going back replaces the later actions', async ({ visit }) => {
  const she = await visit();
  await standsOnHistory(she, 800, ASKED);
  await she.crashes('S2');
  await chart(she).focus();
  await she.page.keyboard.press('ArrowRight');
  await she.page.keyboard.press('Enter');
  await expect.poll(() => she.clock()).toBe(200);
  await expect.poll(() => she.replica('S2').getAttribute('aria-label')).toContain('up');
  await she.crashes('S4');
  await she.setSpeed('1');
  await she.play();
  await expect.poll(() => she.clock()).toBe(800);
  await expect.poll(() => she.replica('S2').getAttribute('aria-label')).toContain('up');
  await expect.poll(() => she.replica('S4').getAttribute('aria-label')).toContain('crashed');
});

test('a history that is not linearizable says why, and links to the offending operation', async ({
  visit,
}) => {
  const she = await visit();
  await she.setSpeed('1');
  await she.opens(earlyRead);
  // A broken invariant pauses the run. Continue until the answer has arrived.
  await she.page.getByRole('alert').getByText('Unsafe read', { exact: true }).waitFor();
  await she.standsStill();
  await she.play();
  await expect.poll(() => she.clock()).toBe(1200);
  await she.page.keyboard.press('y');
  await verdict(she).getByText('Not linearizable').waitFor();
  await expect
    .poll(() => verdict(she).innerText())
    .toMatch(
      /Key x: the longest valid order covers 1 of 2 operations\. After that, C2 get x → not set fits nowhere\./,
    );
  await expect.poll(() => she.history.locator('.history-rows .h-misplaced.h-bar').count()).toBeGreaterThan(0);
  await verdict(she).getByRole('button', { name: 'C2 get x → not set' }).click();
  await expect.poll(() => she.clock()).toBe(400);
});

test('closing the history brings back the logs', async ({ visit }) => {
  const she = await visit();
  await standsOnHistory(she, 800, ASKED);
  await she.history.getByRole('button', { name: 'Close the history' }).click();
  await she.history.waitFor({ state: 'detached' });
  await she.client.getByRole('button', { name: 'Request history' }).click();
  await she.history.waitFor();
});

test('the history tells of a stall', async ({ visit }) => {
  const she = await visit();
  const put = { at_ms: 500, do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'x', value: '1' };
  const actions = [{ at_ms: 400, do: 'tune', disk: { sync_ms: 5000 } }, put];
  await she.standsAt(1600, { title: 'Stall', replicas: 3, actions });
  await she.page.keyboard.press('y');
  await she.history.getByText('For 1,100 ms, from 500 ms to the end, a majority (S1, S2, S3)').waitFor();
  await she.history.getByRole('button', { name: 'Go to its start' }).click();
  await expect.poll(() => she.clock()).toBe(500);
});
