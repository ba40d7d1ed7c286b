/** Links name a bundled scenario by its id, so the text that they were made with must stay available. */
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { earlierTexts } from '../../../src/share/earlier';
import { scenarios } from '../../../src/state/run/scenario-list';

/** Keys that do not affect the run. The list is the core's, because any other key changes an exercise's version. */
const core = readFileSync(new URL('../../../../crate/src/exercise/named.rs', import.meta.url), 'utf8');
const WORDS = JSON.parse(/const WORDS: .* = (\[.*\]);/.exec(core)![1]!) as string[];

/** A digest of the keys that affect the run. */
function runOf(text: string): string {
  const parts = Object.entries(JSON.parse(text) as object).filter(([key]) => !WORDS.includes(key));
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 16);
}

/** The id and the digest of every scenario that the page ever had. `RECORD=1` adds those that are new. */
const file = new URL('../scenario-runs.txt', import.meta.url);
const recorded = readFileSync(file, 'utf8').trim().split('\n').filter(Boolean);

test('a bundled scenario whose run changed keeps the earlier text for old links', async () => {
  const now = new Map<string, string>();
  for (const { id, loadFile } of scenarios) now.set(id, runOf(await loadFile()));
  const isThere = (id: string, run: string): boolean =>
    now.get(id) === run || earlierTexts(id).some((text) => runOf(text) === run);
  const gone = recorded.filter((line) => {
    const [id = '', run = ''] = line.split(' ');
    return !isThere(id, run);
  });
  expect(
    gone,
    'put the text that it had before (git show HEAD:crate/scenarios/…) into web/src/share/earlier/ID.N.json, N being the next number',
  ).toEqual([]);
  const missing = [...now].map((line) => line.join(' ')).filter((line) => !recorded.includes(line));
  if (process.env['RECORD'] === '1') writeFileSync(file, [...recorded, ...missing, ''].join('\n'));
  else expect(missing, 'RECORD=1 cargo xtask test web earlier --dev takes note of them').toEqual([]);
});

test('earlier texts come with the latest first', () => {
  const [second, first] = earlierTexts('candidate-log-up-to-date');
  expect([second, first].map((text) => (JSON.parse(text!) as { end_ms: number }).end_ms)).toEqual([545, 900]);
  expect(earlierTexts('first-election')).toEqual([]);
});
