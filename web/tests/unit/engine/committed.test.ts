import { beforeEach, expect, test } from 'vitest';
import { realPage, type RealPage } from '../real-page';

/** S1 leads from 50 ms on; at 90 ms only S1 knows what it has committed. */
const SCENARIO = JSON.stringify({
  replicas: 5,
  clients: 1,
  seed: 7,
  network: { latency_ms: [20, 20] },
  raft: { election_timeout_ms: [1500, 3000], heartbeat_ms: 50 },
  actions: [{ at_ms: 10, do: 'time_out', replica: 'S1' }],
});

let page: RealPage;
const committed = (): number => page.run.frame.value!.counters.committed;

beforeEach(async () => {
  page = await realPage();
  await page.run.open(SCENARIO);
  page.run.pause();
});

const at = async (ms: number): Promise<number> => {
  await page.moment.goTo(ms * 1000);
  return committed();
};

test('an entry stays committed when the only replica that knows it crashes', async () => {
  expect([await at(80), await at(90)]).toEqual([0, 1]);
  await page.run.act({ do: 'crash', replica: 'S1' });
  expect(committed()).toBe(1);
  expect(await at(200)).toBe(1);
});

test('the committed entries at a moment are the same on every visit', async () => {
  await at(90);
  await page.run.act({ do: 'crash', replica: 'S1' });
  await at(200);
  expect([await at(80), await at(150)]).toEqual([0, 1]);
});

test('commits on one branch or run do not leak into another', async () => {
  await at(90);
  await page.run.act({ do: 'crash', replica: 'S1' });
  await at(200);
  await at(80);
  await page.run.act({ do: 'crash', replica: 'S1' });
  expect(await at(200)).toBe(0);
  await page.moment.goTo(200_000, 0);
  expect(committed()).toBe(1);
  await page.run.restart();
  expect(committed()).toBe(0);
});
