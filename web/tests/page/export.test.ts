import { expect } from 'vitest';
import figure8 from '../../../crate/scenarios/figure-8.json';
import { call } from '../command-line';
import { dialog, opensExport, saves, textOf } from '../parts/export';
import { test } from './page';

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
