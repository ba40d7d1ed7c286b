/** Working on a step on a small laptop: room to write, and a stage that matches the code. */
import { expect } from 'vitest';
import { opensWrite } from '../../../tests/parts/site';
import { starter } from '../../runtimes/starters';
import type { Person } from '../../../tests/person';
import { violations } from '../../../tests/e2e/axe';
import { test } from '../../../tests/e2e/browser';

const LAPTOP = { viewport: { width: 1366, height: 768 }, panels: '' };
const SLOW = { timeout: 120_000 };

const button = (she: Person, name: string | RegExp) => she.page.getByRole('button', { name, exact: true });

const reads = (she: Person, selector: string, like: RegExp) =>
  she.page.locator(selector).filter({ hasText: like }).first().waitFor(SLOW);

/** By keyboard. */
async function presses(she: Person, ...names: (string | RegExp)[]): Promise<void> {
  for (const name of names) await button(she, name).first().press('Enter');
}

const opensStep = (she: Person) =>
  opensWrite(she.page).then(() =>
    presses(she, 'Learn by writing it', 'JavaScript', 'Check and append entries'),
  );

const widthOf = async (she: Person, selector: string) =>
  (await she.page.locator(selector).boundingBox())!.width;

/** How many lines and columns the editor shows. */
const editorSize = (she: Person) =>
  she.page.locator('.cm-scroller').evaluate((scroller) => {
    const line = scroller.querySelector('.cm-line')!;
    const { lineHeight, fontSize, fontFamily, paddingLeft, paddingRight } = getComputedStyle(line);
    const font = `${fontSize} ${fontFamily}`;
    const pen = Object.assign(document.createElement('canvas').getContext('2d')!, { font });
    const width = line.clientWidth - parseFloat(paddingLeft) - parseFloat(paddingRight);
    return {
      lines: Math.floor(scroller.clientHeight / parseFloat(lineHeight)),
      columns: Math.floor(width / pen.measureText('m').width),
    };
  });

async function isAccessible(she: Person): Promise<void> {
  const found = await violations(she.page, true);
  expect(found).toEqual([]);
}

async function hasRoom(she: Person): Promise<void> {
  const { lines, columns } = await editorSize(she);
  expect(lines).toBeGreaterThanOrEqual(28);
  expect(columns).toBeGreaterThanOrEqual(88);
}

test('the editor has room, a border that moves, search, replace and completion', async ({ visit }) => {
  const she = await visit(LAPTOP);
  const { page } = she;
  await opensStep(she);
  await reads(she, '.cm-line', /TODO/);
  await expect.poll(() => page.locator(':focus').innerText()).toBe('4. Check and append entries');
  await hasRoom(she);

  const before = await widthOf(she, '.workbench');
  await page.mouse.move(before - 4, 300);
  await page.mouse.down();
  await page.mouse.move(before - 104, 300);
  await page.mouse.up();
  await expect.poll(() => widthOf(she, '.workbench')).toBe(before - 100);
  const border = page.getByRole('separator', { name: 'Editor width' });
  await border.press('ArrowRight');
  await page.reload();
  await expect.poll(() => widthOf(she, '.workbench')).toBe(before - 76);
  await border.press('Enter');
  await expect.poll(() => widthOf(she, '.workbench')).toBe(before);

  await page.locator('.cm-content').press('ControlOrMeta+f');
  await page.keyboard.type('TODO');
  await page.getByRole('textbox', { name: 'Replace' }).pressSequentially('later');
  await presses(she, 'replace all');
  await page.getByRole('textbox', { name: 'Find' }).fill('');
  await page.keyboard.type('// later\n');
  await reads(she, '.cm-searchMatch-selected', /later/);
  await isAccessible(she);
  await page.keyboard.press('Escape');
  await page.keyboard.type('this.votedF');
  await reads(she, '.cm-tooltip-autocomplete [aria-selected]', /^votedFor$/);

  await she.picks('View', 'Details');
  await expect.poll(() => widthOf(she, '.stage')).toBeGreaterThanOrEqual(420);
  await expect.poll(() => page.locator('.replica.unlabelled').count()).toBe(0);
  await presses(she, 'Task');
  await page.getByRole('region', { name: 'Coding step' }).waitFor({ state: 'detached' });
  await hasRoom(she);
});

test('a failure is said once, and leaves the stage with its code', async ({ visit }) => {
  const she = await visit(LAPTOP);
  const { page } = she;
  const visibleWarnings = () =>
    page
      .getByText(/does not respond to the/)
      .and(page.locator(':visible:not(.unseen)'))
      .count();
  await opensStep(she);
  await presses(she, 'Check');
  await reads(she, '.bench-status', /The stage shows this run/);
  await page.locator('.finding .broke > button').press('Enter');
  await page.locator('.violation p').waitFor({ state: 'attached' });
  await expect.poll(visibleWarnings).toBe(1);
  await expect
    .poll(() => page.locator('.replica:has(.yours)').getAttribute('aria-label'))
    .toMatch(/^0000, .*yours/);
  await page.getByRole('region', { name: 'Coding step' }).waitFor();
  // This schedule has no requests.
  await expect.poll(() => page.locator('.client:visible').count()).toBe(0);
  await isAccessible(she);
  await presses(she, 'Code');
  await expect.poll(visibleWarnings).toBe(1);
  await hasRoom(she);

  const editor = page.locator('.cm-content');
  await editor.press('ControlOrMeta+a');
  await editor.evaluate((content, text = '') => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    content.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
  }, starter('javascript', 'complete').files['replica.js']);
  await reads(she, '.say', /This run used an earlier version of your code/);
  await expect.poll(visibleWarnings).toBe(0);
  await presses(she, 'Bugs');
  await reads(she, '.bug-list', /Fixed/);
  await reads(she, '.open-bug', /about your code before the fix/);

  await presses(she, 'Check');
  await reads(she, '.bench-status', /^Solved/);
  await she.seesRun('write-append.js · free play');
  await expect
    .poll(() => page.evaluate(() => localStorage.getItem('raft-playground.task-answer step write-append ')))
    .toContain('"score":1');
  await expect.poll(() => page.locator('.violation p, .finding, .outdated-run').count()).toBe(0);
  await expect
    .poll(() => page.locator('.bench .primary').allInnerTexts())
    .toEqual(['Next: Commit and apply']);
  await presses(she, 'Run', 'Diff');
  await reads(she, '.cm-changedLine', /TODO/);

  await page.getByRole('link', { name: /^Next: / }).click();
  await reads(she, '.empty-stage', /write-commit\.js is not running/);
  await expect.poll(() => page.locator('.yours').count()).toBe(0);
  await presses(she, 'Run');
  await she.seesRun('write-commit.js · free play');
  await presses(she, 'Diff');
  await reads(she, '.bench-hint', /Run your program, change it/);
  await presses(she, 'Steps and programs');
  await isAccessible(she);
});

test('a check that is cancelled while its sandboxes start aborts no request, and leaves no sandbox', async ({
  visit,
}) => {
  const she = await visit(LAPTOP);
  const { page } = she;
  await page.keyboard.press('Space');
  await opensStep(she);
  // This match never ends, so the check is still running when the test cancels it.
  await page.locator('.cm-content').press('ControlOrMeta+Home');
  await page.keyboard.insertText("/(a+)+$/.test('a'.repeat(99) + '!');");
  const check = await button(she, 'Check').first().elementHandle();
  for (const loading of [/sandbox\.html$/, /^blob:/]) {
    await Promise.all([page.waitForRequest(loading, SLOW), check.dispatchEvent('click')]);
    await check.dispatchEvent('click');
    await expect.poll(() => page.frames().length).toBe(1);
  }
});
