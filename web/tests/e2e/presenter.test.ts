import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import { chooses, lesson } from '../learner';
import { test } from './browser';

test('presenter mode has a large stage, few controls and one key for each command', async ({ visit }) => {
  const she = await visit({ viewport: { width: 1920, height: 1080 } });
  await she.opens({ ...ORDERLY, actions: [...ORDERLY.actions, { at_ms: 2000, do: 'crash', replica: 'S1' }] });
  await she.seesLeader();
  await she.pause();
  const circle = she.replica('S1').locator('.body');
  const before = (await circle.boundingBox())!.width;

  await she.page.locator('body').press('z');
  const bar = she.page.getByRole('contentinfo', { name: 'Presenter' });
  await expect.poll(() => bar.isVisible()).toBe(true);
  await expect.poll(() => she.inspector.isVisible()).toBe(false);
  await expect.poll(() => she.logsOnStage()).toMatch(/^ring of [34]$/);
  await expect.poll(async () => (await circle.boundingBox())!.width).toBeGreaterThan(before * 1.2);

  // Clicks still hit their target on the enlarged stage.
  const box = (await she.replica('S2').locator('.body').boundingBox())!;
  await she.page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
  await expect.poll(() => she.replica('S2').getAttribute('class')).toContain('selected');

  // The next scripted action is the crash.
  await she.page.locator('body').press('n');
  await she.page.locator('body').press('n');
  await expect.poll(() => she.replica('S1').getAttribute('aria-label')).toContain('crashed');
  // All others become candidates at once, so nobody wins.
  await she.page.locator('body').press('a');
  await bar.getByRole('button', { name: 'Faster' }).click();
  await bar.getByRole('button', { name: 'Play' }).click();
  await expect
    .poll(async () => (await she.replicas()).filter((said) => said.includes('candidate')).length)
    .toBeGreaterThanOrEqual(2);

  // Explanations and the client form appear beside the stage while needed.
  await she.page.locator('body').press('w');
  await she.inspector.getByText(/S2/).first().waitFor();
  await she.page.locator('body').press('p');
  await expect.poll(() => she.inspector.isVisible()).toBe(false);
  await she.asks('put x 7');
  await she.seesAnswer(/put x=7/);
  await bar.getByRole('button', { name: 'Client' }).click();
  await expect.poll(() => she.client.isVisible()).toBe(false);

  await bar.getByRole('button', { name: 'Exit' }).click();
  await expect.poll(() => she.inspector.isVisible()).toBe(true);
  await expect.poll(() => bar.count()).toBe(0);
});

test('a clicker goes one caption a press, below the title and the layout switch', async ({ visit }) => {
  const she = await visit();
  await she.seesLeader();
  await she.page.keyboard.press('q');
  await she.page.getByRole('link', { name: /^Figure 8: an old entry/ }).click();
  const tour = she.page.getByRole('region', { name: 'Tour' });
  await tour.getByText('A tour with 7 captions').waitFor();
  await she.page.locator('body').press('z');
  // The ordinary page has this title and switch too, but does not listen to a clicker.
  await she.page.getByRole('contentinfo', { name: 'Presenter' }).waitFor();
  await she.page.getByRole('heading', { name: 'Figure 8: an old entry is not counted' }).waitFor();
  await she.page
    .getByRole('group', { name: 'Ring or table' })
    .getByRole('img', { name: 'Table is shown' })
    .waitFor();
  // The last press goes back before the run has reached the third caption.
  for (const key of ['PageDown', 'PageDown', 'PageDown', 'PageUp']) await she.page.keyboard.press(key);
  await tour.getByText('(b) S1 has crashed').waitFor();
  await she.standsStill();
  await expect.poll(() => tour.innerText()).toContain('2 / 7');
});

test.for([
  [844, 390],
  [390, 844],
  [1440, 900],
])(
  'at %i×%i a lesson is presented beside the stage, and a button hides it',
  async ([width, height], { visit }) => {
    const she = await visit({ viewport: { width: width!, height: height! } });
    await chooses(she, 'The first election');
    await she.page.locator('body').press('z');
    const share = async (): Promise<number> => {
      const stage = (await she.page.locator('.stage-row').boundingBox())!;
      return (stage.width * stage.height) / (width! * height!);
    };
    await she.page.getByRole('contentinfo', { name: 'Presenter' }).waitFor();
    const button = she.page.getByRole('button', { name: 'Lesson', exact: true });
    await lesson(she).getByRole('heading', { name: 'Whose timer runs out first?' }).waitFor();
    await expect.poll(share).toBeGreaterThan(0.3);
    await she.replica('S1').click({ trial: true });

    // The client form replaces the lesson while it is open.
    const client = she.page.getByRole('contentinfo').getByRole('button', { name: 'Client' });
    await client.click();
    await expect.poll(() => lesson(she).isVisible()).toBe(false);
    await client.click();
    await expect.poll(() => lesson(she).isVisible()).toBe(true);
    await button.click();
    await expect.poll(() => lesson(she).isVisible()).toBe(false);
    await expect.poll(share).toBeGreaterThan(0.5);
    await button.click();
    await lesson(she).getByRole('button', { name: 'Close the lesson' }).click();
    await expect.poll(share, { message: 'its room is the stage’s again' }).toBeGreaterThan(0.5);
  },
);
