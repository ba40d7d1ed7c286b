import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import type { Person } from '../person';
import { test } from './browser';

const track = (she: Person) => she.playControls.getByRole('slider', { name: 'Time' });

/** Clicks the middle of the time line of a 300 ms run, and waits until the run is there. */
async function goesToTheMiddle(she: Person): Promise<void> {
  const box = (await track(she).boundingBox())!;
  await she.page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
  await expect.poll(() => she.clock()).toBeLessThan(160);
  await expect.poll(() => she.clock()).toBeGreaterThan(140);
  await she.standsStill();
}

test('hovering and seeking on the time line reproduce each moment of the run', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(300, ORDERLY);
  const hash = await she.hash();
  const box = (await track(she).boundingBox())!;
  await she.page.mouse.move(box.x + 2, box.y + 5);
  await she.page.locator('.track .ring').getByText('t0').nth(4).waitFor();
  const crown = she.page.locator('.track .ring path[fill="var(--crown)"]');
  await crown.waitFor({ state: 'detached' });
  await she.page.mouse.move(box.x + box.width * 0.8, box.y + 5);
  await crown.waitFor();
  await expect.poll(() => she.hash()).toBe(hash);

  // The pointer can move onto the preview, and Escape closes it (WCAG 1.4.13).
  await she.page.mouse.move(box.x + box.width * 0.8, box.y - 40, { steps: 10 });
  await she.page.locator('.pointed:hover').waitFor();
  await she.page.keyboard.press('Escape');
  await she.page.locator('.pointed').waitFor({ state: 'detached' });

  await track(she).press('Home');
  await expect.poll(() => she.clock()).toBe(0);
  await expect.poll(() => she.leaders()).toEqual([]);
  await track(she).press('End');
  await expect.poll(() => she.clock()).toBe(300);
  await goesToTheMiddle(she);
  const half = [await she.clock(), await she.hash()];
  await track(she).press('End');
  await expect.poll(() => she.clock()).toBe(300);
  await expect.poll(() => she.hash()).toBe(hash);
  await goesToTheMiddle(she);
  await expect.poll(async () => [await she.clock(), await she.hash()]).toEqual(half);
});

test('the marks of the time line are explained at every size', async ({ visit }) => {
  const she = await visit();
  const key = she.page.getByRole('list', { name: 'Timeline legend' });
  for (const [width, height] of [
    [1440, 900],
    [1024, 768],
    [390, 844],
  ] as const) {
    await she.page.setViewportSize({ width, height });
    await she.playControls.getByRole('button', { name: 'Timeline legend' }).click();
    await key.getByText('nothing is committed or answered').waitFor();
    const box = (await key.boundingBox())!;
    expect(Math.min(box.x, box.y, width - box.x - box.width, height - box.y - box.height)).toBeGreaterThan(0);
    await she.page.keyboard.press('Escape');
    await key.waitFor({ state: 'hidden' });
  }
});

test('the playhead stays on the time line when a fast run outlasts its scenario', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(300, ORDERLY);
  await she.setSpeed('100');
  await she.play();
  const beyond = await track(she).evaluate(async (line) => {
    let max = -Infinity;
    for (let pictures = 0; pictures < 30; pictures++) {
      await new Promise(requestAnimationFrame);
      const head = line.querySelector('.head')!.getBoundingClientRect();
      max = Math.max(max, head.left - line.getBoundingClientRect().right);
    }
    return max;
  });
  expect(beyond).toBeLessThanOrEqual(0);
});
