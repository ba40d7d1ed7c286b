import { readFile } from 'node:fs/promises';
import { expect } from 'vitest';
import { chart, standsOnDiagram, times, statusLine } from '../parts/diagram';
import type { Person } from '../person';
import { test } from './browser';

const tip = (she: Person) => she.diagram.getByRole('tooltip');

/** The visible time range, in ms. */
async function seen(she: Person): Promise<[number, number]> {
  const text = (await chart(she).getAttribute('aria-description')) ?? '';
  const [from = NaN, to = NaN] = text.split(' to ').map((part) => parseFloat(part.replaceAll(',', '')));
  return [from, to];
}

test('clicking an arrow goes to its moment, and hovering highlights its subject elsewhere', async ({
  visit,
}) => {
  const she = await visit();
  await standsOnDiagram(she, 600);
  const box = (await chart(she).boundingBox())!;
  // Move down from the leader's line until the pointer hits an arrow.
  const at = { x: box.x + 60, y: box.y + 70 };
  await expect
    .poll(async () => {
      at.x += 3;
      await she.page.mouse.move(at.x, at.y);
      return (await tip(she).count()) > 0 && (await tip(she).innerText());
    })
    .toMatch(/S\d → S\d/);
  const [sent = NaN, ends = NaN] = times(await tip(she).innerText());
  await she.page.mouse.click(at.x, at.y);
  await expect.poll(async () => [sent, ends].includes(await she.clock())).toBe(true);

  await she.replica('S4').locator('.body').hover();
  await she.diagram.locator('.diagram-names [data-hovered="true"]', { hasText: 'S4' }).waitFor();
  await she.diagram.getByRole('button', { name: 'S1', exact: true }).hover();
  await expect.poll(() => she.replica('S1').getAttribute('class')).toContain('hovered');
  const marked = she.events.locator('.event[data-who="S1"]').last();
  await expect
    .poll(() => marked.evaluate((row) => getComputedStyle(row).backgroundColor))
    .not.toBe('rgba(0, 0, 0, 0)');
});

test('the diagram saves as a self-contained SVG, zooms, pans, fits and follows the run again', async ({
  visit,
}) => {
  const she = await visit();
  await standsOnDiagram(she, 600);
  const saved = she.page.waitForEvent('download');
  await she.diagram.getByRole('button', { name: 'SVG' }).click();
  const file = await saved;
  expect(file.suggestedFilename()).toMatch(/diagram\.svg$/);
  const text = await readFile(await file.path(), 'utf8');
  for (const word of ['Eventful', '>S5<', '>C1<', '>leader t1<']) expect(text).toContain(word);
  expect(text).not.toMatch(/var\(|https?:\/\/(?!www\.w3\.org)/);

  await she.diagram.getByRole('button', { name: 'Fit' }).click();
  await expect.poll(async () => (await seen(she))[1]).toBeGreaterThan(600);
  const box = (await chart(she).boundingBox())!;
  await she.page.mouse.move(box.x + box.width / 2, box.y + box.height / 2);
  await she.page.mouse.wheel(0, -600);
  await expect.poll(async () => (await seen(she))[0]).toBeGreaterThan(100);
  const [from] = await seen(she);
  await she.page.mouse.down();
  await she.page.mouse.move(box.x + box.width / 2 - 120, box.y + box.height / 2, { steps: 4 });
  await she.page.mouse.up();
  await expect.poll(async () => (await seen(she))[0]).toBeGreaterThan(from);
  await she.diagram.getByRole('button', { name: 'Follow' }).click();
  await she.page.keyboard.press(' ');
  await expect.poll(async () => (await seen(she))[1]).toBeGreaterThan(700);
  await she.page.keyboard.press('0');
  await she.diagram.waitFor({ state: 'detached' });
});

test('a playback with only messages has a diagram', async ({ visit }) => {
  const she = await visit();
  const lines = [
    { raft_playground_playback: 1, title: 'Only messages', members: ['a', 'b'] },
    { at: 0, type: 'send', id: 1, from: 'a', to: 'b', name: 'Ping\u0007', arrives: 9000 },
    { at: 9000, type: 'receive', id: 1 },
  ];
  await she.drops('run.jsonl', lines.map((line) => JSON.stringify(line)).join('\n'));
  await she.seesRun('Only messages');
  await she.page.keyboard.press('0');
  await statusLine(she).getByText('Click an arrow').waitFor();
  await chart(she).press('ArrowDown');
  await expect.poll(() => statusLine(she).innerText()).toContain('a → b');
  // The PNG is drawn from the SVG, which proves that the SVG is well-formed.
  const saved = she.page.waitForEvent('download');
  await she.diagram.getByRole('button', { name: 'PNG' }).click();
  const file = await saved;
  expect(file.suggestedFilename()).toMatch(/diagram\.png$/);
});

test('a smaller cluster opens while the diagram shows a larger one', async ({ visit, problems }) => {
  const she = await visit();
  await standsOnDiagram(she, 600);

  await she.standsAt(500, { title: 'One replica', replicas: 1, clients: 0 });
  await statusLine(she).getByText('Click an arrow').waitFor();

  expect(problems).toEqual([]);
});
