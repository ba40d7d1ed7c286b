import { expect } from 'vitest';
import { chart, standsOnDiagram, times, statusLine } from '../parts/diagram';
import { test } from './page';

test("keys move between messages, and go to a message's start and end", async ({ visit }) => {
  const she = await visit();
  await standsOnDiagram(she, 600);
  await chart(she).focus();
  await she.page.keyboard.press('Home');
  await she.page.keyboard.press('ArrowDown');
  // The current message may still be in flight.
  await expect
    .poll(async () => {
      await she.page.keyboard.press('ArrowUp');
      return statusLine(she).innerText();
    })
    .toContain('RequestVote, S1 → S2');
  const [sent = NaN, arrived = NaN] = times(await statusLine(she).innerText());
  await she.page.keyboard.press('Enter');
  await expect.poll(() => she.clock()).toBe(sent);
  await she.page.keyboard.press('Shift+Enter');
  await expect.poll(() => she.clock()).toBe(arrived);
});
