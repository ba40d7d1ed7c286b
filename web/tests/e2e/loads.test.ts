import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, inject } from 'vitest';
import { BUILT } from '../built-files';
import { test } from './browser';

const CS3700_TEST = readFileSync(
  new URL('../../../crate/scenarios/course/crash-3.json', import.meta.url),
  'utf8',
);

/** Two max election timeouts, which leaves time for a second election after a split vote. */
const TWO_TIMEOUTS = 600;

test('under any path, five replicas elect a leader without a click, with the clock and messages visible', async ({
  visit,
}) => {
  const she = await visit({ painted: true });
  const leader = await she.seesLeader();
  await expect.poll(() => she.clock()).toBeLessThan(TWO_TIMEOUTS);
  await expect.poll(() => she.replicas()).toHaveLength(5);
  await expect
    .poll(async () =>
      (await she.replicas()).filter((said) => said.includes(`follower, term ${leader.term}, up`)),
    )
    .toHaveLength(4);

  expect(new URL(she.page.url()).pathname).not.toBe('/');
  await expect.poll(() => she.page.title()).toContain('Raft Playground');

  const before = await she.clock();
  await she.untilClock(before + 5);
  await expect.poll(() => she.counter('Messages')).toBeGreaterThan(0);
});

/** In bytes after gzip: what a first visit may load before the page is usable. */
const FIRST_LOAD_BUDGET = 420_000;

function gzippedSize(address: string): number {
  const path = address.slice(inject('pageAddress').length) || 'index.html';
  return gzipSync(readFileSync(new URL(path, BUILT)), { level: 9 }).length;
}

test('a first visit can use the page after loading no more than the budget', async ({ visit, annotate }) => {
  const fetched = new Set<string>();
  const she = await visit({
    panels: null,
    painted: true,
    before: (page) => Promise.resolve(page.on('request', (request) => fetched.add(request.url()))),
  });

  const firstButton = she.page.getByRole('button', { name: 'Put color=red' });
  await firstButton.waitFor();
  await expect.poll(() => [...fetched].join()).toContain('painter');
  await expect.poll(() => [...fetched].join()).toContain('.woff2');

  const sizes = [...fetched].map((address) => ({ address, bytes: gzippedSize(address) }));
  const total = sizes.reduce((sum, { bytes }) => sum + bytes, 0);
  await annotate(`The first load is ${total} bytes`);
  expect(total, JSON.stringify(sizes, null, 1)).toBeLessThanOrEqual(FIRST_LOAD_BUDGET);

  // No further file arrives, so the button must work with those that were counted.
  await she.page.route('**', () => {});
  await firstButton.click();
  await she.page.getByText('Every log has color=red').waitFor();
});

test('the rest of the core is fetched when it is first needed', async ({ visit }) => {
  const fetched: string[] = [];
  const she = await visit({
    panels: 'client',
    before: (page) => Promise.resolve(page.on('request', (request) => fetched.push(request.url()))),
  });
  const rest = () => fetched.filter((url) => url.includes('_rest-'));
  await she.seesLeader();
  await she.asks('put x 1');
  await she.seesAnswer(/put x=1 .*\bok\b/);
  expect(rest()).toEqual([]);
  await she.drops('crash-3.json', CS3700_TEST);
  await she.seesRun('crash-3');
  expect(rest()).toHaveLength(1);
});

test('the npm module runs a replica and checks a history in a browser', async ({ open }) => {
  const page = await open();
  const call = { client: 'C1', key: 'x', outcome: 'ok' };
  const stale = [
    { ...call, op: 'put', value: '1', invoked: 0, returned: 1 },
    { ...call, op: 'get', result: null, invoked: 2, returned: 3 },
  ];
  // Passed as text, or Vitest would rewrite `import`.
  const answers = await page.evaluate(`
    import(new URL('raft-playground.mjs', document.baseURI).href).then(({ Replica, checkLinearizable }) => [
      new Replica({ id: '0000', peers: ['0001'], create: true }, performance.now()).hello().messages,
      checkLinearizable({ operations: ${JSON.stringify(stale)} }).verdict,
    ])`);
  expect(answers).toMatchObject([[{ type: 'hello' }], 'not linearizable']);
});

test('the page is installable: its manifest has a name, a start URL and existing icons', async ({
  visit,
}) => {
  const she = await visit();
  const manifest = await she.page.evaluate(async () => {
    const link = document.querySelector<HTMLLinkElement>('link[rel="manifest"]')!;
    const read = (await (await fetch(link.href)).json()) as { name: string; icons: { src: string }[] };
    const icons = await Promise.all(read.icons.map(({ src }) => fetch(new URL(src, link.href))));
    return { name: read.name, icons: icons.map(({ ok }) => ok) };
  });
  expect(manifest).toEqual({ name: 'Raft Playground', icons: [true, true] });
});
