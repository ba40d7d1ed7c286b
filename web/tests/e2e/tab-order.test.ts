/** A teacher's first job with Tab and Enter alone: no pointer, and no focus set from outside. */
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import { test } from './browser';
import { follows, isAccessible, LAPTOP, presses, reaches, SLOW } from './tab-key';

test('a teacher creates an assignment with a step, reads what a salt is, and sees who is missing what', async ({
  visit,
}) => {
  const { page } = await visit(LAPTOP);
  const { keyboard } = page;
  await keyboard.press('Space');
  await follows(page, 'Teach');
  await reaches(page.getByRole('radio', { name: 'Ready to teach' }));
  await keyboard.press('ArrowRight');
  await presses(page, 'Add a task');
  for (const name of [/^Two leaders at once/, /^Check and append entries/]) {
    await reaches(page.getByRole('checkbox', { name }));
    await keyboard.press('Space');
  }
  await page.getByText(/^A salt is a secret/).waitFor();
  await reaches(page.getByLabel('Salt', { exact: true }));
  await reaches(page.getByRole('radio', { name: 'Your assignments' }));
  await keyboard.press('ArrowRight');
  // Playwright turns on its interception without waiting for it, and a key could get there first.
  const choosing = page.waitForEvent('filechooser', SLOW);
  await reaches(page.getByRole('main').getByRole('button', { name: 'Choose files…' }));
  await keyboard.press('Space');
  const chooser = await choosing;
  await chooser.setFiles(fileURLToPath(new URL('../stored/submissions/two-leaders.json', import.meta.url)));
  await presses(page, /^100 %/);
  await page.getByRole('heading', { name: 'ada: Two leaders at once' }).waitFor();
  const texts = (row: number) => page.getByRole('row').nth(row).locator('th, td').allInnerTexts();
  await expect
    .poll(() => texts(0))
    .toEqual(['Student', 'Total of 2', 'Missing', 'Two leaders at once', 'Check and append entries']);
  await expect.poll(() => texts(1)).toEqual(['ada', '1', '1', expect.stringMatching(/^100 %/), 'missing']);
  await isAccessible(page);
});
