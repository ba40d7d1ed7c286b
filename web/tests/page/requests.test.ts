import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import { test } from './page';

test('a put is answered ok, and a get returns its value', async ({ visit }) => {
  const she = await visit();
  await she.setSpeed('1');
  await she.opens(ORDERLY);
  await she.seesLeader();
  await she.asks('put colour teal');
  await she.seesAnswer(/put colour=teal .*\bok\b/);
  await she.asks('get colour');
  await she.seesAnswer(/get colour .*\bok teal\b/);
});

test('compare-and-set fails on a different value, and a deleted key is gone', async ({ visit }) => {
  const she = await visit();
  await she.setSpeed('1');
  await she.opens(ORDERLY);
  await she.seesLeader();
  await she.asks('put n 1');
  await she.seesAnswer(/put n=1 .*\bok\b/);
  await she.asks('cas n 5 2');
  await expect
    .poll(async () => (await she.answers())[0])
    .toMatch(/cas n=2 if it is 5 .*failed: n was not "5"/);
  await she.asks('delete n');
  await she.seesAnswer(/delete n .*\bok\b/);
  await she.asks('get n');
  await she.seesAnswer(/get n .*\bok not set\b/);
});

test('a mistake keeps its text, an example replaces it, and the up arrow recalls it', async ({ visit }) => {
  const she = await visit({ panels: 'time' });
  await she.standsAt(400, ORDERLY);
  const before = await she.hash();

  await she.asks('put color');
  await she.page.getByRole('alert').getByText('Add a value').waitFor();
  await expect.poll(() => she.request.inputValue()).toBe('put color');
  await expect.poll(() => she.hash()).toBe(before);

  await she.page.getByRole('button', { name: /^put color red/ }).click();
  await she.page.getByRole('button', { name: 'Send' }).click();
  await expect.poll(() => she.request.inputValue()).toBe('');
  await she.request.press('ArrowUp');
  await expect.poll(() => she.request.inputValue()).toBe('put color red');
});

test('the state table marks the store that a partition has left behind', async ({ visit }) => {
  const she = await visit();
  const put = { do: 'request', client: 'C1', to: 'S1', op: 'put', key: 'color' };
  const actions = [
    { at_ms: 1, do: 'time_out', replica: 'S1' },
    { at_ms: 100, ...put, key: 'a', value: '<b>1</b>' },
    { at_ms: 100, ...put, value: 'red' },
    { at_ms: 300, do: 'isolate', replica: 'S3' },
    { at_ms: 300, ...put, value: 'blue' },
  ];
  await she.standsAt(500, { title: 'Behind', replicas: 3, clients: 1, seed: 1, actions });

  await she.client.getByRole('button', { name: 'All stores' }).click();
  const cells = she.page.getByRole('table', { name: 'Stores' }).locator('td');
  await expect
    .poll(async () => (await cells.allTextContents()).map((text) => text.trim()))
    .toEqual(['blue', 'blue', 'red outdated', '<b>1</b>', '<b>1</b>', '<b>1</b>']);
});

test('a follower redirects requests to the leader', async ({ visit }) => {
  const she = await visit();
  await she.setSpeed('1');
  await she.opens(ORDERLY);
  const leader = await she.seesLeader();
  const follower = leader.name === 'S2' ? 'S4' : 'S2';
  await she.asks(`to ${follower}: put a 1`);
  await she.seesAnswer(new RegExp(`put a=1 .*not the leader, ask ${leader.name}`));
});

test('clients send requests while the workload is on, and stop when it is off', async ({ visit }) => {
  const she = await visit();
  await she.setSpeed('1');
  await she.opens(ORDERLY);
  await she.seesLeader();
  const load = await she.opensMenu('Load');
  const asking = load.getByRole('switch', { name: 'Generate load' });
  await asking.click();
  await expect.poll(() => requests(she)).toBeGreaterThan(5);
  await load.getByLabel('Share of gets').fill('1');
  await she.seesAnswer(/get /);

  await asking.click();
  await load.getByLabel('Requests').waitFor({ state: 'detached' });
  // The figures update ten times a second, so pause to get the final ones.
  await she.pause();
  const stopped = await requests(she);
  const then = await she.clock();
  await she.play();
  await she.untilClock(then + 500);
  await she.pause();
  await expect.poll(() => requests(she)).toBe(stopped);
});

async function requests(she: { fact(name: string): { innerText(): Promise<string> } }): Promise<number> {
  return parseInt((await she.fact('requests').innerText()).replaceAll(',', ''), 10);
}

test('a put is sent even if Esc follows before the field has taken it', async ({ visit }) => {
  const she = await visit();
  await she.setSpeed('1');
  await she.opens(ORDERLY);
  await she.seesLeader();

  // Nothing renders between these keys, as on a visit that is still loading the field.
  await she.page.evaluate(
    (keys) => {
      for (const key of keys)
        document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
    },
    ['p', ...'put x 7'.split(''), 'Enter', 'g', 'Escape'],
  );
  await she.seesAnswer(/put x=7 .*\bok\b/);
  await expect.poll(() => she.request.inputValue()).toBe('');
});
