/** The steps of `docs/plan.md`, with the labels that it names. */
import { expect } from 'vitest';
import type { Person } from '../person';

/** Follows the tutorial until the stage shows the worst run. */
export async function planCluster(she: Person): Promise<void> {
  const { page } = she;
  const panel = page.getByRole('complementary', { name: 'Compare' });
  const reads = (text: RegExp) => expect.poll(() => panel.innerText()).toMatch(text);
  const finishes = (runs: number) => panel.getByText(`Finished ${runs} runs`).waitFor();

  const network = await she.opensMenu('Network');
  await network.getByLabel('Layout').selectOption('Three regions, 2+2+1');
  await page.keyboard.press('Escape');

  const load = await she.opensMenu('Load');
  await load.getByRole('switch', { name: 'Generate load' }).click();
  await page.keyboard.press('Escape');

  await page.getByRole('button', { name: 'Compare', exact: true }).click();
  await panel.getByLabel('Vary').selectOption({ label: "First leader's region" });
  await finishes(600);
  await reads(/West\s*3[12].*Central\s*6[12].*East\s*142/s);

  await panel.getByRole('group', { name: 'Keep a value' }).getByRole('button', { name: 'West' }).click();
  await finishes(200);
  await panel.getByRole('button', { name: 'Add a leader crash' }).click();
  await reads(/Crash the leader/);
  await panel.getByLabel('Vary').selectOption({ label: 'Election timeout' });
  await finishes(600);

  await panel
    .getByRole('button', { name: /Watch the worst run/ })
    .nth(1)
    .click();
  await reads(/The stage shows a repeated run/);
}
