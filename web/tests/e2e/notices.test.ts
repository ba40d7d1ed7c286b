import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import { writesExercise } from '../parts/teach';
import { ORDERLY } from '../clusters';
import { test } from './browser';

test('showing or hiding a notice restyles only the elements that make room for it', async ({ visit }) => {
  const she = await visit();
  // The count grows with the run, so pause at a fixed moment.
  await she.standsAt(100, ORDERLY);
  const styled = await styledIn(she.page, async () => {
    await she.playControls.getByRole('button', { name: /^Run/ }).click();
    await she.seesNotice(/copied|hash/);
    await she.seesPictures(4);
    await she.notices.getByRole('button', { name: 'Dismiss' }).click();
    await expect.poll(() => she.notices.count()).toBe(0);
    await she.seesPictures(4);
  });
  expect(styled.length).toBeGreaterThan(0);
  expect(Math.max(...styled)).toBeLessThan(60);
});

test('an error in a place or a dialog appears inside it, covers and moves nothing, and can be dismissed', async ({
  visit,
}) => {
  const she = await visit();
  await she.pause();
  for (const [width, height] of [
    [1440, 900],
    [1024, 768],
    [390, 844],
  ] as const) {
    await she.page.setViewportSize({ width, height });
    await she.page.keyboard.press('j');
    await she.page.getByRole('link', { name: 'Teach', exact: true }).click();
    const dialog = she.page.getByRole('main', { name: 'For teachers' });
    await writesExercise(she.page);
    const top = async () => (await dialog.boundingBox())!.y;
    const before = await top();
    const picture = {
      name: 'photo.json',
      mimeType: 'application/json',
      buffer: Buffer.from([0xff, 0xd8, 0xff]),
    };
    await dialog.locator('input[type="file"]').first().setInputFiles([picture]);
    // The stage is hidden, also for screen readers.
    const status = dialog.getByRole('status').filter({ hasText: 'photo.json' });
    await status.waitFor();
    await expect
      .poll(() => isBelow(status, dialog.locator('.place-body')), { message: `${width}` })
      .toBe(true);
    await expect.poll(top, { message: `${width}` }).toBe(before);
    await dialog.press('Escape');
    await dialog.waitFor({ state: 'detached' });
    await she.seesNotice(/photo\.json/);

    await she.page.keyboard.press('g');
    await she.page
      .getByRole('dialog', { name: 'Partition the network' })
      .getByRole('button', { name: 'Dismiss' })
      .click();
    await expect.poll(() => she.notices.count()).toBe(0);
    await she.page.keyboard.press('Escape');
  }
});

async function isBelow(one: Locator, other: Locator): Promise<boolean> {
  const [below, above] = await Promise.all([one.boundingBox(), other.boundingBox()]);
  return below!.y >= above!.y + above!.height;
}

/** The number of elements in each style recalculation during `does`, as Chromium counts them. */
async function styledIn(page: Page, does: () => Promise<void>): Promise<number[]> {
  const devtools = await page.context().newCDPSession(page);
  const styled: number[] = [];
  devtools.on('Tracing.dataCollected', ({ value }) => {
    for (const { name, args } of value as { name?: string; args?: { elementCount?: number } }[]) {
      if (name === 'UpdateLayoutTree' && args?.elementCount !== undefined) styled.push(args.elementCount);
    }
  });
  await devtools.send('Tracing.start', { transferMode: 'ReportEvents', categories: 'devtools.timeline' });
  await does();
  const complete = new Promise((resolve) => devtools.once('Tracing.tracingComplete', resolve));
  await devtools.send('Tracing.end');
  await complete;
  return styled;
}
