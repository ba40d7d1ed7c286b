/** A coding step with Tab and Enter alone, and under axe-core. */
import { expect } from 'vitest';
import { starter } from '../../runtimes/starters';
import { test } from '../../../tests/e2e/browser';
import { follows, hasFocus, isAccessible, LAPTOP, presses, reaches, SLOW } from '../../../tests/e2e/tab-key';

test('a student gets from a failure to its line, mends it there and solves the step', async ({ visit }) => {
  const she = await visit(LAPTOP);
  const { page } = she;
  const { keyboard } = page;
  const editor = page.locator('.cm-content');
  await keyboard.press('Space');
  await follows(page, 'Debug');
  await follows(page, /^Write Raft/);
  await expect.poll(() => hasFocus(page.getByRole('heading', { name: 'Write Raft' }))).toBe(true);
  for (const name of ['Learn by writing it', 'JavaScript', 'Check and append entries'])
    await presses(page, name);

  const right = 'let index = msg.prevLogIndex;';
  const code = starter('javascript', 'complete').files['replica.js']!;
  await reaches(editor);
  await keyboard.press('Tab');
  await expect.poll(() => hasFocus(editor), { message: 'Tab passes through' }).toBe(false);
  await reaches(editor, 'Shift+Tab');
  await keyboard.press('ControlOrMeta+a');
  await keyboard.insertText(code.replace(right, `${right} this.log.splice(index + 1);`));
  await keyboard.press('Escape');
  await presses(page, 'Check', 'Shift+Tab');
  await reaches(page.getByRole('button', { name: /^write-append\.js:\d+ in takeEntries/ }));
  // The check sees only a later refusal. The story adds the line that lost the entry.
  await page.locator('.finding', { hasText: /had entry \d+, and removed it.*splice/ }).waitFor();
  // A screen reader hears the failure once.
  const spoken = page.locator(':is([role="status"], [role="alert"]):visible', { hasText: '(§5.' });
  await expect.poll(() => spoken.count()).toBe(1);
  await keyboard.press('Enter');
  await expect.poll(() => hasFocus(editor)).toBe(true);
  const line = code.split('\n').findIndex((text) => text.includes(right)) + 1;
  await page.getByRole('button', { name: `When did line ${line} run?` }).waitFor();
  await isAccessible(page);

  await keyboard.press('Shift+End');
  await keyboard.insertText(right);
  await keyboard.press('Escape');
  await presses(page, 'Check', 'Shift+Tab');
  await page.getByText(/^Solved/).waitFor(SLOW);
  await isAccessible(page);
});

test('axe-core finds no violations in a coding step that has just opened', async ({ visit }) => {
  const she = await visit({ panels: '', reducedMotion: 'reduce' });
  await she.page.evaluate(() => (location.hash = '#step.write-vote'));
  await she.page.getByRole('dialog').getByRole('button', { name: 'JavaScript' }).click();
  await she.page.locator('.cm-content').waitFor();
  await she.seesPictures(3);
  await isAccessible(she.page);
});
