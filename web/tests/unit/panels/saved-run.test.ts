/** A restore that is stopped, saved on its way, or overtaken by another. */
import { expect, test } from 'vitest';
import { realPage } from '../real-page';
import { busy } from '../small-scenarios';

// Every look at the clock ends a time slice, so a replay takes many requests.
let looks = 0;
const { run, moment, hash } = await realPage(() => (looks += 100));
const { restoreRun, saveRun } = await import('../../../src/panels/share/saved-run');

const END = 5_000_000;

async function longRun(seed: number, at: number) {
  await run.open(busy(seed), { to: 0 });
  await moment.goTo(END);
  await moment.goTo(at);
  return { saved: (await saveRun())!, hash: hash() };
}

async function untilOnTheWay(): Promise<void> {
  while (run.undrawnFrame.value === null) await new Promise((resolve) => setImmediate(resolve));
}

test('Stop here ends a restore', async () => {
  const { saved } = await longRun(1, END);
  const restoring = restoreRun(saved);
  await untilOnTheWay();

  moment.stopSeeking();
  await restoring;
  expect(run.frame.value!.now).toBeLessThan(END / 2);
});

test('a run that is saved during its replay keeps its moment and its length', async () => {
  const { saved } = await longRun(1, END / 2);
  const restoring = restoreRun(saved);
  await untilOnTheWay();

  const again = (await saveRun())!;
  expect([again.moment, again.branches.all[0]!.end]).toEqual([saved.moment, saved.branches.all[0]!.end]);
  await restoring;
});

test('an older restore neither moves nor stops the run that overtakes it', async () => {
  const older = await longRun(1, 1000);
  const newer = await longRun(2, END);

  const first = restoreRun(older.saved);
  await untilOnTheWay();
  await Promise.all([first, restoreRun(newer.saved)]);
  expect(hash()).toBe(newer.hash);
});
