/** What the page shows for the link of a Rust test with `faults()`. */
import { expect } from 'vitest';
import type { Person } from '../person';
import { changedLink, storedLink } from '../stored-links';
import { test } from './page';

const reads = (she: Person, words: RegExp | string) =>
  expect.poll(() => she.page.locator('.scene-caption').innerText()).toMatch(words);

test('the sentence names the fault, and no failed call blames the cluster', async ({ visit }) => {
  const she = await visit({ at: storedLink('lost-job'), panels: '' });
  await reads(she, /^The test fails with seed 1 and one fault: C1's “put result done” \(\S+\) is lost/);

  const smallLines = await she.page.locator('.failure-aside').allInnerTexts();
  expect(smallLines).toEqual([expect.stringContaining('the job is lost')]);

  await she.history.getByText('hit by a fault').waitFor();
  await expect.poll(() => she.history.innerText()).toContain('put result=done → lost');

  // Only the verdict, which counts the lost request, may speak of a missing answer.
  await expect
    .poll(() => she.history.innerText())
    .not.toMatch(/timed out|without an answer(?! may or may not)/);
});

test('a sentence is only text, and a damaged one leaves the panic', async ({ visit }) => {
  const withFaults = (faults: unknown) =>
    changedLink('lost-job', (run) => ({ ...run, failure: { ...(run.failure as object), faults } }));

  const she = await visit({
    at: await withFaults({ sentence: 'One: <b>two</b>\u202e', firstAt: 0 }),
    panels: '',
  });
  await reads(she, /^One: <b>two<\/b>\s*The test panicked/);

  const he = await visit({ at: await withFaults({ sentence: 7 }), panels: '' });
  await reads(he, /^The test panicked.*put result=done was lost\. A fault dropped it/s);
});

test('at the fault, the sentence and "Why?" are about the request, although there is no leader yet', async ({
  visit,
}) => {
  const request = { do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'x', value: '1' };
  const actions = [
    { at_ms: 1, ...request },
    { at_ms: 2, do: 'give_up', request: 0, reason: 'lost' },
  ];

  const she = await visit({ panels: '' });
  await she.standsAt(2, { title: 'Lost', clients: 1, actions });
  await reads(she, /^C1's put was lost\.\s*Why\?/);

  await she.page.getByRole('button', { name: 'Why is that?' }).click();
  await expect.poll(() => she.page.locator('.why-verdict').innerText()).toBe("C1's put x=1 was lost.");
});
