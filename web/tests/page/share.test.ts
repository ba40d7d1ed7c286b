import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { readLink } from '../../src/share/link';
import { ORDERLY } from '../clusters';
import { address } from '../parts/share';
import { test } from './page';

test('a file that was just opened survives a reload', async ({ visit }) => {
  // URL updates are throttled while a run plays, but a newly opened run must not wait.
  const she = await visit({ before: (page) => page.addInitScript(withoutLongTimers) });
  await she.seesLeader();
  await she.drops('mine.json', JSON.stringify({ ...ORDERLY, title: 'Mine' }));
  await expect.poll(async () => titleIn(await she.address())).toBe('Mine');
  await she.loadsAgain();
  await expect.poll(() => she.scenario()).toBe('Mine');
});

function withoutLongTimers(): void {
  const later = globalThis.setTimeout;
  const soon = (does: () => void, ms = 0): unknown => (ms < 1500 ? later(does, ms) : 0);
  globalThis.setTimeout = soon as typeof later;
}

/** The title of the scenario whose text is embedded in a URL. */
async function titleIn(address: URL): Promise<unknown> {
  const read = await readLink(address.hash);
  if ('place' in read || typeof read.scenario === 'string') return null;
  return (JSON.parse(read.scenario.text) as { title?: string }).title;
}

test('a link entered in the address bar opens without a reload', async ({ visit }) => {
  const she = await visit();
  await she.chooses('Split vote');
  await she.seesLeader();
  await she.pause();
  const [hash, link] = [await she.hash(), await address(she)];
  await she.chooses('First election');
  await she.seesLeader();
  // While a run plays, the URL updates periodically.
  await expect.poll(async () => (await she.address()).href).not.toBe(link);
  await she.page.evaluate((fragment) => (location.hash = fragment), new URL(link).hash);
  await she.seesRun('Split vote');
  await expect.poll(() => she.hash()).toBe(hash);
});

test('L copies the link to this moment, and so does the dialog', async ({ visit }) => {
  const she = await visit();
  const copied = () => she.page.evaluate(() => navigator.clipboard.readText());
  await she.seesLeader();
  await she.page.keyboard.press('l');
  await she.seesNotice(/The link to this moment was copied/);
  await expect.poll(() => copied()).toBe(await address(she));
  await she.step();
  await she.page.getByRole('button', { name: 'Share' }).click();
  await she.page.getByRole('button', { name: 'Copy link' }).click();
  await expect.poll(async () => (await copied()) === she.page.url()).toBe(true);
  await expect.poll(() => copied()).toBe(await address(she));
});

test('a run too long for a link is saved as a file, which opens when dropped', async ({ visit }) => {
  const she = await visit();
  // A custom scenario that does not compress.
  const noise = (i: number) => ((i * i * 7919 + i * 104729) % 2147483647).toString(36);
  const actions = Array.from({ length: 1200 }, (_, i) => ({
    at_ms: 100_000 + i,
    do: 'request',
    client: 'C1',
    to: 'leader',
    op: 'put',
    key: noise(i),
    value: noise(i + 5000),
  }));
  await she.seesLeader();
  await she.opens({ ...ORDERLY, actions: [...ORDERLY.actions, ...actions] });
  await she.seesLeader();
  await she.pause();
  await she.crashes('S4');
  const hash = await she.hash();
  await she.page.keyboard.press('l');
  await she.seesNotice(/The run is too long for a link: [\d,]+ characters/);
  await expect.poll(async () => (await she.address()).hash).toBe('');
  const [download] = await Promise.all([
    she.page.waitForEvent('download'),
    she.notices.getByRole('button', { name: 'Save as a file' }).click(),
  ]);
  expect(download.suggestedFilename()).toMatch(/\.raft\.json$/);
  const text = readFileSync(await download.path(), 'utf8');
  await she.opens({ ...ORDERLY, title: 'Another' });
  await she.drops('moment.raft.json', text);
  await she.seesRun(ORDERLY.title);
  await expect.poll(() => she.hash()).toBe(hash);
});

test('a bad link is reported, and the current run continues', async ({ visit }) => {
  const she = await visit();
  await she.seesLeader();
  const title = await she.scenario();
  const before = await she.clock();
  for (const [fragment, expected] of [
    ['#1.eJyrVkrOT0kFAAoYAkw', /The link is damaged or truncated/],
    ['#9.abc', /The link was made by a newer version of Raft Playground/],
  ] as const) {
    await she.page.evaluate((bad) => (location.hash = bad), fragment);
    await she.seesNotice(expected);
  }
  await expect.poll(() => she.scenario()).toBe(title);
  await she.untilClock(before + 1);
  await she.pause();
  await address(she);
});

test('a link with a very long replay can be stopped', async ({ visit }) => {
  const she = await visit();
  await she.chooses('Split vote');
  await she.seesLeader();
  await she.pause();
  const fragment = await she.page.evaluate(async () => {
    const run = {
      scenario: { text: '{"replicas":5,"seed":1,"workload":{"rate":1000}}', name: '' },
      seed: 1,
      actions: [],
      moment: { now: 86_400_000_000, processed: 2_000_000, hash: '0123456789abcdef' },
      view: {},
    };
    const stream = new Blob([JSON.stringify(run)]).stream().pipeThrough(new CompressionStream('deflate'));
    const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
    const letters = btoa(String.fromCharCode(...bytes));
    return `#1.${letters.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}`;
  });
  await she.page.evaluate((hostile) => (location.hash = hostile), fragment);
  await she.page.getByRole('button', { name: 'Stop here' }).click();
  await she.standsStill();
  const stopped = await she.clock();
  expect(stopped).toBeLessThan(86_400_000);
  await she.seesPictures(10);
  await expect.poll(() => she.clock()).toBe(stopped);
});
