import { expect } from 'vitest';
import { readLink } from '../../src/share/link';
import type { Person } from '../person';
import { test } from './browser';
import { withoutCalm } from './tabs';

/** The address, once it holds what is on screen: what the page says of it in the link is what it says of itself. */
async function address(she: Person, view = {}): Promise<string> {
  await she.standsStill();
  const held = async () => {
    const read = await readLink(new URL(she.page.url()).hash);
    return 'place' in read ? read : { hash: read.moment.hash.slice(0, 8), view: read.view };
  };
  await expect.poll(held).toEqual({ hash: await she.hash(), view });
  return she.page.url();
}

async function crashes(she: Person, name: string): Promise<void> {
  await she.clicks(name);
  await she.inspector.getByRole('button', { name: 'Crash', exact: true }).click();
  await expect.poll(() => she.replica(name).getAttribute('aria-label')).toContain('crashed');
}

test('the address bar holds the run: scenario, seed, actions, moment and view', async ({ visit }) => {
  const she = await visit();
  await she.seesLeader();
  await she.pause();
  await crashes(she, 'S4');
  await she.step();
  await she.standsStill();
  const [hash, clock, replicas] = [await she.hash(), await she.clock(), await she.replicas()];
  const link = await address(she, { selected: 'S4' });

  await she.page.goto('about:blank');
  await she.page.goto(link);
  await expect.poll(() => she.hash()).toBe(hash);
  await she.standsStill();
  await expect.poll(async () => [await she.clock(), await she.replicas()]).toEqual([clock, replicas]);
  await expect.poll(() => she.inspector.getByRole('heading', { level: 2 }).innerText()).toContain('S4');
  await expect.poll(() => she.notices.count()).toBe(0);
});

test('while a run plays, the address follows it and nothing is fetched again for that', async ({ visit }) => {
  const she = await visit({ before: (page) => page.addInitScript(withoutCalm) });
  const hash = () => new URL(she.page.url()).hash;
  for (let times = 0; times < 3; times++) {
    const before = hash();
    await expect.poll(hash).not.toBe(before);
  }
  const fetched = await she.page.evaluate(() =>
    performance.getEntriesByType('resource').map(({ name }) => name),
  );
  expect(fetched.filter((name, nth) => fetched.indexOf(name) < nth)).toEqual([]);
});
