import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import type { Person } from '../person';
import { test } from './browser';

test('logs of 10,000 entries draw only the visible ones, from the newest to the first', async ({ visit }) => {
  const she = await visit();
  await she.picks('View', 'Whole logs');
  await she.setSpeed('10');
  await she.opens({
    title: 'Long logs',
    replicas: 3,
    clients: 26,
    seed: 1,
    network: { latency_ms: [0.1, 0.2] },
    workload: { rate: 10_000, gets: 0 },
  });
  await expect.poll(() => lastIndex(she), { timeout: 45_000 }).toBeGreaterThan(10_000);
  await she.page.keyboard.press('Space');
  await she.standsStill();

  const drawn = await she.logs.evaluate((panel) => {
    const [canvas, scroller] = [panel.querySelector('canvas')!, panel.querySelector('.logs-scroller')!];
    return {
      elements: panel.querySelectorAll('*').length,
      canvas: canvas.width * canvas.height,
      panel: scroller.clientWidth * scroller.clientHeight * devicePixelRatio ** 2,
      whole: scroller.scrollWidth / scroller.clientWidth,
    };
  });
  expect(drawn.whole).toBeGreaterThan(100);
  expect(drawn.elements).toBeLessThan(120);
  expect(drawn.canvas).toBeLessThanOrEqual(drawn.panel);

  await she.logs.getByRole('application').focus();
  await she.page.keyboard.press('Home');
  await she.logs.getByText(/S1, index 1: no-op/).waitFor({ state: 'attached' });
});

test('the logs show the newest entries at any speed', async ({ visit }) => {
  const she = await visit();
  await she.picks('View', 'Whole logs');
  await she.opens({ ...ORDERLY, title: 'Busy', clients: 3, workload: { rate: 30, gets: 0 } });
  await she.setSpeed('100');
  await expect.poll(() => lastIndex(she)).toBeGreaterThan(100);
  // The painted share of the canvas in each of many frames. Missing entries leave only their separators.
  const drawn = await she.logs.locator('canvas').evaluate(async (canvas: HTMLCanvasElement) => {
    const shares: number[] = [];
    for (let pictures = 0; pictures < 30; pictures++) {
      await new Promise((resolve) => requestAnimationFrame(resolve));
      const { data } = canvas.getContext('2d')!.getImageData(0, 0, canvas.width, canvas.height);
      shares.push(data.filter((alpha, at) => at % 4 === 3 && alpha > 0).length / (data.length / 4));
    }
    return shares;
  });
  expect(Math.min(...drawn)).toBeGreaterThan(0.2);
});

async function lastIndex(she: Person): Promise<number> {
  const [, last = '0'] = (await she.fact('committed').innerText()).split(' of ');
  return Number(last.replaceAll(',', ''));
}
