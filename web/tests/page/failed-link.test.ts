/** What the page says and offers when a link's program has failed. `cli/failed-call.test.ts` checks the reasons. */
import { expect } from 'vitest';
import type { SharedRun } from '../../src/share/shared-run';
import type { Person } from '../person';
import { changedLink, storedLink } from '../stored-links';
import { test } from './page';

const withoutFailure = ({ failure: _failure, ...run }: SharedRun): SharedRun => run;

const line = (she: Person) => she.page.locator('.scene-caption');
const reads = (she: Person, words: RegExp | string) =>
  expect.poll(() => line(she).innerText()).toMatch(words);
const spoken = (she: Person): Promise<string> => she.page.locator('.announcer').last().innerText();

const smallLines = (she: Person): Promise<string[]> => she.page.locator('.failure-aside').allInnerTexts();

const changedFailure = (name: string, change: object): Promise<string> =>
  changedLink(name, (run) => ({ ...run, failure: { ...(run.failure as object), ...change } }));

const CUT_OFF = 'get x timed out after 10,000 ms. C1 was cut off from S3, the leader.';

test('the sentence, "Why?" and the screen reader tell one story, and the button leads to the answer', async ({
  visit,
}) => {
  const she = await visit({ at: storedLink('failed-get'), panels: '', isGuided: true });
  await reads(she, CUT_OFF);
  await expect.poll(() => spoken(she)).toBe(CUT_OFF);
  await expect.poll(() => she.history.count()).toBe(0);

  await line(she).getByRole('button', { name: 'Why is that?' }).click();
  await expect.poll(() => she.page.locator('.why-verdict').innerText()).toBe(CUT_OFF);

  await she.stage.getByRole('button', { name: 'Heal the links' }).click();
  await reads(she, 'get x is answered: 1.');
  await expect.poll(() => she.playControls.getByLabel('Speed').inputValue()).toBe('guided');

  await she.stage.getByRole('button', { name: /^List/ }).click();
  await she.stage.getByRole('menuitem', { name: /Go to the link’s moment/ }).click();
  await reads(she, CUT_OFF);
});

test('a Rust test’s link quotes its panic after the call that caused it', async ({ visit }) => {
  const she = await visit({ at: storedLink('panic-of-call'), panels: '' });
  await reads(
    she,
    /^put x=2 timed out after 10,000 ms\. S\d and S\d were down.*panicked at \S+\.rs:\d+: “C1's put/s,
  );

  await she.stage.getByRole('button', { name: /^Restart S\d$/ }).click();
  await reads(she, 'put x=2 is answered: ok.');
});

test('a panic for another reason comes first, as plain text', async ({ visit }) => {
  const she = await visit({ at: storedLink('panic-after-timeout'), panels: '' });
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
    const at = await changedFailure('failed-get', change);
    await reads(await visit({ at, panels: '' }), 'C1’s get x waits, because C1 is cut off from S3.');
  }
});

const WENT_ON =
  'put x=2 timed out after 200 ms. S1 had crashed, and the election took too long. The answer came 72 ms too late: ok.';

test('if the program went on, the sentence stays, and its timeout follows without a button', async ({
  visit,
}) => {
  const she = await visit({ at: storedLink('went-on'), panels: '' });
  await reads(she, `Earlier, ${WENT_ON}`);
  await reads(she, /^C1 has its answer: x is 2\./);
  await expect.poll(() => spoken(she)).toBe(`C1 has its answer: x is 2. Earlier, ${WENT_ON}`);
  await expect.poll(() => she.page.locator('.advice').count()).toBe(0);

  await expect.poll(() => she.history.textContent()).toContain('put x=2 → ok, too late');
  await expect.poll(() => she.stage.textContent()).toMatch(/put x=2\s*ok, too late/);

  await line(she).getByRole('button', { name: 'Why did that call fail?' }).click();
  await expect.poll(() => she.page.locator('.why-verdict').innerText()).toBe(WENT_ON);
});

test('one line counts all earlier failures, also after a panic', async ({ visit }) => {
  const panic = { message: 'lost update', isOfCall: false };
  const at = await changedFailure('went-on', { earlierCount: 31, panic });
  const she = await visit({ at, panels: '' });

  await reads(
    she,
    /^The test panicked: “lost update”\s*Earlier, 31 calls failed\. The last: put x=2 timed out/,
  );
  await expect.poll(() => smallLines(she)).toHaveLength(1);
});

test('a wait that gave up shows the cluster’s trouble first, and keeps the failed request', async ({
  visit,
}) => {
  const she = await visit({ at: storedLink('no-leader'), panels: '' });
  await reads(she, /^No leader can be elected\. C1’s put x=2 waits, because S1 and S3 are down\.\s*Why\?/);

  const [quotation, earlier, ...others] = await smallLines(she);
  expect(quotation).toBe('The program stopped waiting: “no leader after 10000 ms”');
  expect(earlier).toContain('Earlier, put x=2 timed out after 1,000 ms. S1 and S3 were down');
  expect(others).toEqual([]);
});

test('damaged earlier failures are left out, and the last call stays', async ({ visit }) => {
  for (const change of [
    { earlier: [7] },
    { earlierCount: 0 },
    { earlier: [{ kind: 'request', request: 9, at: 1 }] },
  ]) {
    const she = await visit({ at: await changedFailure('no-leader', change), panels: '' });
    await reads(she, 'The program stopped waiting');
    await expect.poll(() => smallLines(she)).toHaveLength(1);
  }
});

test('a timeout is not marked in a run that the reader has changed before it', async ({ visit }) => {
  const she = await visit({ at: storedLink('went-on'), panels: '' });
  await expect.poll(() => she.history.textContent()).toContain('too late');

  await she.stage.getByRole('button', { name: /^List/ }).click();
  await she.stage.getByRole('menuitem', { name: /put x=1/ }).click();
  await expect.poll(() => smallLines(she)).toEqual([]);

  // This request gets the number of the one that timed out.
  await she.page.getByRole('button', { name: /^Put x/ }).click();
  await she.play();
  await she.untilClock(800);
  await expect.poll(() => she.stage.textContent()).toMatch(/(put x=\d\s*ok\s*){2}(?!,)/);
});

test('after a repair by hand, the sentence says when the client retries', async ({ visit }) => {
  const she = await visit({
    at: await changedLink('failed-get', withoutFailure),
    panels: '',
    isGuided: true,
  });
  await expect.poll(() => spoken(she)).toContain('because C1 is cut off from S3');

  await she.page.keyboard.press('h');
  await she.play();
  await reads(she, /C1 will try again by 19,2\d\d ms/);
  await she.untilClock(19_300);
});
