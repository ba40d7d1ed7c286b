import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { test } from './page';

const FIGURE_7 = JSON.parse(
  readFileSync(new URL('../../../crate/scenarios/figure-7.json', import.meta.url), 'utf8'),
) as { title: string };

test('stepping through the repair of Figure 7 stops at each step, for one follower at a time', async ({
  visit,
}) => {
  const she = await visit();
  await she.standsAt(1090, { ...FIGURE_7, captions: [] });
  await she.stage.getByRole('button', { name: /^Step through/ }).click();
  const bar = she.stage.getByRole('group', { name: 'Step through the repair' });
  const said = () => expect.poll(() => bar.locator('p').innerText());
  await said().toContain('asks if S7 has entry 10 of term 6');
  for (const step of [
    'its entry 10 has term 3, not 6',
    'nextIndex jumps back to 4',
    'both logs have entry 3 of term 1',
    'S7 removes entries 4–11',
    "S7 appends S1's entries 4–10",
  ]) {
    await bar.getByRole('button', { name: 'Next' }).click();
    await said().toContain(step);
  }
  for (let back = 0; back < 3; back++) await bar.getByRole('button', { name: 'Back' }).click();
  await said().toContain('nextIndex jumps back to 4');
  await expect.poll(() => she.clock()).toBe(1045);

  await bar.getByRole('combobox', { name: 'Follower' }).selectOption({ label: 'Repair of S3' });
  await said().toContain('asks if S3 has entry 10 of term 6');
  await bar.getByRole('button', { name: 'Next' }).click();
  await said().toContain('it has no entry 10');

  await she.play();
  await bar.waitFor({ state: 'detached' });
});

test('a repair that is long over is no longer offered', async ({ visit }) => {
  const she = await visit();
  const offer = she.stage.getByRole('button', { name: /^Step through/ });
  await she.standsAt(1090, { ...FIGURE_7, captions: [] });
  await offer.waitFor();

  await she.standsAt(2000, { ...FIGURE_7, captions: [], end_ms: undefined });
  await offer.waitFor({ state: 'detached' });
});

test('screen readers get the tallies and the notes on the logs', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(1015, { ...FIGURE_7, captions: [] });
  await expect
    .poll(() => she.page.locator('.scene-cards').getAttribute('aria-label'))
    .toContain('S1: 1 of 7 votes, needs 4.');
  await she.stage
    .getByText(/S4 denies its vote: S1's log ends at entry 10/)
    .first()
    .waitFor({ state: 'attached' });
});

test('a scenario chooses the table, and the timeline has its terms', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(1090, { ...FIGURE_7, captions: [] });
  await expect.poll(() => she.logsOnStage()).toMatch(/^table/);
  await expect.poll(() => she.playControls.locator('.term-band').count()).toBe(8);

  await she.opens({ title: 'No view' });
  await expect.poll(() => she.logsOnStage()).toMatch(/^ring/);

  await she.pastes(JSON.stringify({ view: 'grid' }));
  await she.seesNotice(/view.*"ring" or "table"/);
});
