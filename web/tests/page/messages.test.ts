import { expect } from 'vitest';
import { HEARTBEATS_HALF_WAY, ORDERLY } from '../clusters';
import type { Person } from '../person';
import { test } from './page';

/** Selects the heartbeat from S1 to S3, half-way along its path on the stage. */
async function clicksHeartbeat(she: Person): Promise<void> {
  const { x, y } = await she.onTheWay('S1', 'S3', 0.5);
  await she.page.mouse.click(x, y);
  await she.fact('sent').waitFor();
}

test('a dropped message never arrives', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(HEARTBEATS_HALF_WAY, ORDERLY);
  await clicksHeartbeat(she);
  await she.inspector.getByRole('button', { name: 'Drop' }).click();
  await she.inspector.getByText(/Dropped manually at 110\.000 ms/).waitFor();
  await expect.poll(() => she.inFlight()).toHaveLength(3);
  await expect.poll(async () => (await she.inFlight()).join()).not.toContain('S1 to S3');
  await she.playControls.getByRole('slider', { name: 'Time' }).press('Home');
  await she.inspector.getByText(/not been sent yet/).waitFor();
});

test('a message delivered early is answered at once', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(HEARTBEATS_HALF_WAY, ORDERLY);
  await clicksHeartbeat(she);
  await she.inspector.getByRole('button', { name: 'Deliver now' }).click();
  await she.inspector.getByText(/no longer in flight/).waitFor();
  await expect.poll(async () => (await she.inFlight()).join()).toContain('S3 to S1, due in 20.0 ms');
});

test('a duplicated message is in flight twice', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(HEARTBEATS_HALF_WAY, ORDERLY);
  await clicksHeartbeat(she);
  await she.inspector.getByRole('button', { name: 'Duplicate' }).click();
  await expect
    .poll(async () => (await she.inFlight()).filter((line) => line.includes('S1 to S3')))
    .toHaveLength(2);
});

test('the keyboard can list, open, delay and drop messages', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(HEARTBEATS_HALF_WAY, ORDERLY);
  await expect.poll(() => she.inFlight()).toHaveLength(4);
  const { keyboard } = she.page;
  await keyboard.press('ArrowDown');
  await keyboard.press('Enter');
  await expect.poll(async () => (await she.message()).due).toBe(120);
  await keyboard.press('ArrowLeft');
  await expect.poll(async () => (await she.message()).due).toBe(122);
  await keyboard.press('Delete');
  await she.inspector.getByText(/Dropped manually/).waitFor();
});
