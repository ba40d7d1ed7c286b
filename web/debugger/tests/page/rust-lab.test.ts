/** A failure's file from the Rust lab, on the page. */
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { test } from '../../../tests/page/page';
import type { Person } from '../../../tests/person';

const stored = (name: string): string =>
  readFileSync(new URL(`../../../tests/stored/programs/${name}.jsonl`, import.meta.url), 'utf8');

/** At 1.024 s, 0000 gets a response from 0001, and commits with two of four replicas. */
const FAILURE = stored('playback-of-lab-with-report');

const reportOf = (she: Person) => she.page.getByRole('complementary', { name: 'Your report' });
const hasResponse = async (she: Person) =>
  (await she.inFlight()).some((line) => line.includes('AppendEntriesResponse') && line.includes('0001'));

test('the file opens at its call, lists it, and keeps its message in the picture', async ({ visit }) => {
  const she = await visit({ panels: '' });
  await she.drops('failed-step-4.jsonl', FAILURE);

  await reportOf(she).getByRole('heading', { name: 'Commit without a majority' }).waitFor();
  await expect.poll(() => she.clock()).toBe(1024);

  const lines = await reportOf(she).getByRole('listitem').allInnerTexts();
  expect(lines).toEqual([
    expect.stringMatching(/^has role: Leader, /),
    'has log: [index 1 of term 1]',
    expect.stringMatching(/^gets from 0001: AppendEntriesResponse \{ term: 1, success: true, /),
    expect.stringMatching(/^answers the Put .* \(src\/lib\.rs:248\)$/),
    'ends with commit_index: 1',
  ]);
  await expect.poll(() => hasResponse(she)).toBe(true);
});

test('the report leads to a later failure and back to its call', async ({ visit }) => {
  const she = await visit({ panels: '' });
  await she.drops(
    'failed.jsonl',
    FAILURE.replace('"failsAt":1024000', '"failsAt":1100000').replace('{', '{"end":1100000,'),
  );

  await reportOf(she).getByRole('button', { name: 'Go to the failure' }).click();
  await expect.poll(() => she.clock()).toBe(1100);
  await expect.poll(() => hasResponse(she)).toBe(false);

  await reportOf(she).getByRole('button', { name: 'Go to this call' }).click();
  await expect.poll(() => she.clock()).toBe(1024);
  await expect.poll(() => hasResponse(she)).toBe(true);
});

test('an older file opens at its failure, and closes the report of the run before it', async ({ visit }) => {
  const she = await visit({ panels: '' });
  await she.drops('failed-step-4.jsonl', FAILURE);
  await reportOf(she).waitFor();

  await she.drops('failed-step-1.jsonl', stored('playback-of-lab'));
  await she.seesRun('Your Raft in step 1');
  await expect.poll(() => she.clock()).toBe(442.624);
  await expect.poll(() => reportOf(she).count()).toBe(0);
});

test('a file with a damaged report still shows its run', async ({ visit }) => {
  const she = await visit({ panels: '' });
  await she.drops('failed.jsonl', FAILURE.replace('"got":', '"got":7,"was":'));

  await she.seesNotice(/The report in this file is damaged/);
  await expect.poll(() => she.clock()).toBe(1024);
  await expect.poll(() => reportOf(she).count()).toBe(0);
});
