/** What the page says and offers when a link's program has failed. `cli/failed-call.test.ts` checks the reasons. */
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { fragmentOf, readLink } from '../../src/share/link';
import type { SharedRun } from '../../src/share/shared-run';
import type { Person } from '../person';
import { test } from './page';

const LINKS = readFileSync(new URL('../stored/links.txt', import.meta.url), 'utf8').split('\n');

const stored = (name: string): string => LINKS.find((line) => line.startsWith(`${name} `))!.split(' ')[2]!;

async function changed(name: string, change: (run: SharedRun) => SharedRun): Promise<string> {
  const run = await readLink(stored(name));
  if ('place' in run) throw new Error(run.message);
  return fragmentOf(change(run));
}

const withoutFailure = ({ failure: _failure, ...run }: SharedRun): SharedRun => run;

const line = (she: Person) => she.page.locator('.scene-caption');
const reads = (she: Person, words: RegExp | string) =>
  expect.poll(() => line(she).innerText()).toMatch(words);
const spoken = (she: Person): Promise<string> => she.page.locator('.announcer').last().innerText();

const CUT_OFF = 'get x timed out after 10,000 ms. C1 was cut off from S3, the leader.';

test('the sentence, "Why?" and the screen reader tell one story, and the button leads to the answer', async ({
  visit,
}) => {
  const she = await visit({ at: stored('failed-get'), panels: '', isGuided: true });
  await reads(she, CUT_OFF);
  await expect.poll(() => spoken(she)).toBe(CUT_OFF);
  await expect.poll(() => she.history.count()).toBe(0);

  await line(she).getByRole('button', { name: 'Why is that?' }).click();
  await expect.poll(() => she.page.locator('.why-verdict').innerText()).toBe(CUT_OFF);

  await she.stage.getByRole('button', { name: 'Heal the links' }).click();
  await reads(she, 'get x is answered: 1.');
  await expect.poll(() => she.transport.getByLabel('Speed').inputValue()).toBe('guided');

  await she.stage.getByRole('button', { name: /^List/ }).click();
  await she.stage.getByRole('menuitem', { name: /Go to the link’s moment/ }).click();
  await reads(she, CUT_OFF);
});

test('a Rust test’s link quotes its panic after the call that caused it', async ({ visit }) => {
  const she = await visit({ at: stored('panic-of-call'), panels: '' });
  await reads(
    she,
    /^put x=2 timed out after 10,000 ms\. S\d and S\d were down.*panicked at \S+\.rs:\d+: “C1's put/s,
  );

  await she.stage.getByRole('button', { name: /^Restart S\d$/ }).click();
  await reads(she, 'put x=2 is answered: ok.');
});

test('a panic for another reason comes first, as plain text', async ({ visit }) => {
  const she = await visit({ at: stored('panic-after-timeout'), panels: '' });
  await reads(
    she,
    /^The test panicked at \S+\.rs:\d+: “assertion.*<b>2<\/b>.*Its last call: put x=2 timed out/s,
  );
  await she.history.waitFor();
});

test('a failure that is damaged, or belongs to another moment, is left out', async ({ visit }) => {
  for (const change of [
    { hash: '0'.repeat(16) },
    { call: { kind: 'request', request: 0, at: 999_999 } },
    { call: 7 },
  ]) {
    const at = await changed('failed-get', (run) => ({
      ...run,
      failure: { ...(run.failure as object), ...change },
    }));
    await reads(await visit({ at, panels: '' }), 'C1’s get x waits, because C1 is cut off from S3.');
  }
});

test('after a repair by hand, the sentence says when the client retries', async ({ visit }) => {
  const she = await visit({ at: await changed('failed-get', withoutFailure), panels: '', isGuided: true });
  await expect.poll(() => spoken(she)).toContain('because C1 is cut off from S3');

  await she.page.keyboard.press('h');
  await she.play();
  await reads(she, /C1 will try again by 19,2\d\d ms/);
  await she.untilClock(19_300);
});
