import { expect } from 'vitest';
import { chart, standsOnDiagram, times, told } from '../parts/diagram';
import { test } from './page';

test('by keys: from message to message, to when it was sent, and to its end', async ({ visit }) => {
  const she = await visit();
  await standsOnDiagram(she, 600);
  await chart(she).focus();
  await she.page.keyboard.press('Home');
  await she.page.keyboard.press('ArrowDown');
  // What is seen now may still be under way.
  await expect
    .poll(async () => {
      await she.page.keyboard.press('ArrowUp');
      return told(she).innerText();
    })
    .toContain('RequestVote, S1 → S2');
  const [sent = NaN, arrived = NaN] = times(await told(she).innerText());
  await she.page.keyboard.press('Enter');
  await expect.poll(() => she.clock()).toBe(sent);
  await she.page.keyboard.press('Shift+Enter');
  await expect.poll(() => she.clock()).toBe(arrived);
});
