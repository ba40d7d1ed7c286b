/** Does what the debugger's tutorials tell their readers to do, and takes their pictures. */
import { spawn } from 'node:child_process';
import { expect } from 'vitest';
import { test } from '../../../tests/e2e/browser';
import { Person } from '../../../tests/person';
import { quoted, unpackLab } from './go-tutorial';
import { CHECK, CORRECT, WRONG } from './page-tutorial';
import { save } from '../../../tests/tutorial/save';

const [WIDTH, HEIGHT] = [1366, 900];
/** Where the workbench ends, and the width of the handle that resizes it. */
const [SPLIT, SPLITTER] = [744, 6];
/** The workbench and the stage, each about as wide as the manual's text. */
const BENCH = { x: 0, y: 48, width: SPLIT - SPLITTER, height: HEIGHT - 48 - 56 };
const STAGE = { ...BENCH, x: SPLIT, width: WIDTH - SPLIT };

test('the tutorial leads from a failing test to "Fixed"', async ({ visit }) => {
  const screen = { viewport: { width: WIDTH, height: HEIGHT }, deviceScaleFactor: 2 };
  const she = await visit({ ...screen, panels: '', colorScheme: 'light', painted: true });
  const { page } = she;
  page.setDefaultTimeout(300_000);
  const presses = (name: string | RegExp) =>
    page.locator('.bench').getByRole('button', { name, exact: true }).first().click();
  const reads = (selector: string, like: string) =>
    page.locator(selector).filter({ hasText: like }).first().waitFor();
  expect(WRONG).not.toBe(CORRECT);

  await she.drops('replica.py', WRONG);
  await presses('Tests');
  await presses('Test partition-2');
  await reads('.program-tests .fails', 'failed');
  const failed = page.locator('.program-tests li:has(.fails)');
  await failed.evaluate((row) => row.scrollIntoView({ block: 'center' }));
  const { y: top, height } = (await failed.boundingBox())!;
  // With one row above it and one below.
  await save(page, 'debug-test', { ...BENCH, y: top - 34, height: height + 68 });

  await presses('Bugs');
  await presses('Search options');
  const usual = await page.getByLabel('Schedules').inputValue();
  await page.getByLabel('Schedules').fill('3');
  await presses('Find bugs');
  await reads('.search-bar', 'Search again');
  await reads('.bench-status', 'The stage shows this run');
  // Three schedules find this bug, but the picture shows the default.
  await presses('Search options');
  await page.getByLabel('Schedules').fill(usual);
  await presses('Search options');
  await save(page, 'debug-report', BENCH);

  await presses('Show in the diagram');
  await page.locator('.diagram-chart[aria-description]').waitFor();
  await she.standsStill();
  const [, voter, candidate] = /(\d{4}) votes for (\d{4})/.exec(await page.locator('.open-bug').innerText())!;
  const { x, y } = await she.findsMessage(`S${Number(candidate) + 1}`, `S${Number(voter) + 1}`);
  await page.mouse.click(x, y);
  await reads('.near-fields', 'lastLogTerm');
  await save(page, 'debug-stage', STAGE);

  await page.locator('.bug-source button').first().click();
  await presses('End walkthrough');
  await page.locator('.cm-line', { hasText: 'and self.voted_for in' }).click();
  await page.keyboard.press('End');
  await page.keyboard.insertText(`\n            ${CHECK}`);
  await reads('.bug-strip', 'Search again');
  await save(page, 'debug-fixed', BENCH);
});

test('the Go tutorial opens its failing run', async ({ open, onTestFinished }) => {
  const { argumentsOf, cwd, env } = unpackLab();
  const command = quoted('sh').find((line) => line.includes('--open'))!;
  const child = spawn(process.execPath, argumentsOf(command), { cwd, env });
  onTestFinished(() => void child.kill('SIGINT'));
  let printed = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => (printed += text));
  const address = /(http:\/\/(?:localhost|127\.0\.0\.1):\d+\/)(\S*)\s/;
  await expect.poll(() => printed, { timeout: 300_000 }).toMatch(address);
  const [, site = '', at = ''] = address.exec(printed)!;
  const viewport = { width: WIDTH, height: HEIGHT };
  const page = await open({
    site,
    at,
    viewport,
    deviceScaleFactor: 1.5,
    colorScheme: 'light',
    painted: true,
  });
  await page.locator('.bug-source').first().waitFor();
  await new Person(page).standsStill();
  await save(page, 'go-tutorial', { x: 0, y: BENCH.y, width: WIDTH, height: HEIGHT - BENCH.y });
});
