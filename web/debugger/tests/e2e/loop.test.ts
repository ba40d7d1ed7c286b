/** From a search to "Fixed", with a Raft in JavaScript that has two bugs. */
import { expect } from 'vitest';
import { starter } from '../../runtimes/starters';
import type { Person } from '../../../tests/person';
import { violations } from '../../../tests/e2e/axe';
import { test } from '../../../tests/e2e/browser';

const CORRECT = starter('javascript', 'complete').files['replica.js']!;
const LOCAL_READ =
  "if (this.role === 'leader' && type === 'get') return this.send({ dst: src, type: 'ok', MID, value: this.store.get(key) ?? '' }); //";
const STALE_READS = CORRECT.replace('// Gets go', LOCAL_READ);
const BOTH = STALE_READS.replace(' && isUpToDate', '');

/** This only ends a test that hangs. */
const WAITING = { timeout: 120_000 };

const presses = (she: Person, name: string | RegExp) =>
  she.page.locator('.bench').getByRole('button', { name, exact: true }).click();

const reads = (she: Person, selector: string, like: RegExp | string) =>
  she.page.locator(selector).filter({ hasText: like }).first().waitFor(WAITING);

const verdicts = (she: Person, within: string) =>
  expect.poll(() => she.page.locator(`${within} .verdict-badge`).allInnerTexts(), WAITING);

async function searches(she: Person, source: string): Promise<void> {
  await she.drops('replica.js', source);
  await presses(she, 'Bugs');
  await presses(she, 'Search options');
  await she.page.getByLabel('Schedules').fill('4');
  await presses(she, 'Find bugs');
  await reads(she, '.search-bar', 'Search again');
  await reads(she, '.bench-status', 'The stage shows this run');
}

async function types(she: Person, source: string): Promise<void> {
  const editor = she.page.locator('.cm-content');
  await editor.press('ControlOrMeta+a');
  await editor.evaluate((content, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    content.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
  }, source);
}

/** The diagram opens on the messages of the bug, and one click on a message shows its fields. */
async function looksAtTheVote(she: Person): Promise<void> {
  const now = await she.clock();
  await presses(she, 'Show in the diagram');
  const chart = she.page.locator('.diagram-chart[aria-description]');
  const range = (await chart.getAttribute('aria-description'))!.replaceAll(',', '');
  const [from = 0, to = 0] = range.match(/[\d.]+/g)!.map(Number);
  expect([from < now, now < to, to - from < 4000]).toEqual([true, true, true]);

  const [, voter, candidate] = /(\d{4}) votes for (\d{4})/.exec(
    await she.page.locator('.open-bug').innerText(),
  )!;
  const { x, y } = await she.findsMessage(`S${Number(candidate) + 1}`, `S${Number(voter) + 1}`);
  await she.page.mouse.click(x, y);
  await reads(she, '.near-fields', /RequestVote.*lastLogTerm\d/s);
}

test('each bug is checked again after an edit, and gets a verdict of its own', async ({ visit }) => {
  const she = await visit({ panels: '', painted: true });
  await searches(she, BOTH);
  await reads(she, '.bug-list', /2 bugs most likely first.*Stale read.*Happens with.*Vote for an older log/s);
  await reads(she, '.bug-list [aria-current="true"]', 'Stale read');
  await presses(she, /^Vote for an older log/);
  await reads(she, '.bench-status', 'The stage shows this run');
  await reads(she, '.bug-list [aria-current="true"]', 'Vote for an older log');
  const found = await violations(she.page, true);
  expect(found).toEqual([]);
  await looksAtTheVote(she);
  await presses(she, /^Stale read/);
  await reads(she, '.open-bug h3', 'Stale read');
  await presses(she, 'Save as a test');

  await presses(she, 'Code');
  await types(she, `${STALE_READS} (`);
  await reads(she, '.bug-strip', 'Does not compile');
  await types(she, STALE_READS);
  await verdicts(she, '.bug-strip').toEqual(['Still fails', 'Fixed']);

  await she.loadsAgain();
  await presses(she, 'Bugs');
  await verdicts(she, '.bug-list').toEqual(['Still fails', 'Fixed']);
  // An error that ends each run must not pass for a fix.
  await she.drops('replica.js', CORRECT.replace('// Gets go', "throw new Error('bye'); //"));
  await verdicts(she, '.bug-list').toEqual(['Unknown', 'Unknown', 'New']);
  await verdicts(she, '.kept-tests').toEqual(['Unknown']);

  await she.drops('replica.js', CORRECT);
  await reads(she, '.bugs', 'Both known bugs are fixed');
  await verdicts(she, '.kept-tests').toEqual(['Fixed']);
  await presses(she, 'Search options');
  await she.page.getByLabel('Schedules').fill('2');
  await presses(she, 'Code');
  await presses(she, 'Search again');
  await reads(she, '.bugs', 'Nothing broke in 2 schedules');
});
