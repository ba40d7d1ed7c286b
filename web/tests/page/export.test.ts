import { readFileSync } from 'node:fs';
import type { Download, Locator } from 'playwright-core';
import { expect } from 'vitest';
import figure8 from '../../../crate/scenarios/figure-8.json';
import { ORDERLY } from '../clusters';
import { call } from '../command-line';
import type { Person } from '../person';
import { test } from './page';

const dialog = (she: Person): Locator => she.page.getByRole('dialog', { name: 'Export' });

/** At a moment with a leader, messages on their way, and C1's put of what no reader of lines must stumble over. */
async function opensExport(she: Person): Promise<void> {
  const put = { at_ms: 200, do: 'request', client: 'C1', to: 'S1', op: 'put', key: 'a\nb', value: '<&"' };
  await she.standsAt(230, { ...ORDERLY, actions: [...ORDERLY.actions, put] });
  await she.page.getByRole('button', { name: 'Share' }).click();
  await she.page.getByRole('button', { name: 'Export…' }).click();
  await dialog(she).waitFor();
}

async function saves(she: Person, row: string, button: string): Promise<Download> {
  const [download] = await Promise.all([
    she.page.waitForEvent('download'),
    dialog(she).getByRole('group', { name: row }).getByRole('button', { name: button }).click(),
  ]);
  return download;
}

const textOf = async (download: Download): Promise<string> => readFileSync(await download.path(), 'utf8');

/** What the command line prints of the scenario that the page saves. */
const traced = async (scenario: string, format: string): Promise<string> =>
  (await call(['trace', '-', '--format', format], scenario)).stdout;

test('scenario, trace and log for ShiViz are what the command line prints of the same run', async ({
  visit,
}) => {
  const she = await visit();
  await opensExport(she);
  const scenario = await textOf(await saves(she, 'Scenario', 'JSON'));
  const trace = await textOf(await saves(she, 'Trace', 'NDJSON'));
  expect(trace).toBe(await traced(scenario, 'ndjson'));
  const log = await saves(she, 'ShiViz', 'Log');
  expect(log.suggestedFilename()).toBe('orderly-shiviz.log');
  const text = await textOf(log);
  expect(text).toBe(await traced(scenario, 'shiviz'));
  await expect.poll(() => dialog(she).locator('.pattern').innerText()).toBe(text.split('\n')[0]);
});

test('the page plays what trace writes', async ({ visit }) => {
  const she = await visit();
  await she.drops('run.jsonl', await traced(JSON.stringify(figure8), 'playback'));
  await expect.poll(() => she.scenario()).toContain('Figure 8');
});
