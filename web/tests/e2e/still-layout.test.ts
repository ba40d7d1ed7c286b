import { expect } from 'vitest';
import { test } from './browser';

const FRAMES = 20;

test('with load, the client form and Settings, the layout does not flash', async ({ visit }) => {
  const she = await visit({ panels: 'client' });
  await she.page.setViewportSize({ width: 1366, height: 768 });
  await she.seesLeader();

  await (await she.opensMenu('Load')).getByText('Generate load').click();
  await she.page.keyboard.press('Escape');
  await she.pause();
  await she.shows('settings');

  const countLayouts = () =>
    she.stage.evaluate(async (stage, frames) => {
      const boxes = new Set<string>();
      for (let frame = 0; frame < frames; frame++) {
        await new Promise(requestAnimationFrame);
        boxes.add(JSON.stringify(stage.getBoundingClientRect()));
      }
      return boxes.size;
    }, FRAMES);
  await expect.poll(countLayouts).toBe(1);
});
