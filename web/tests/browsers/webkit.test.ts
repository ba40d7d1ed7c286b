import { readdirSync } from 'node:fs';
import { onTestFinished } from 'vitest';
import { DIST, plainHost } from '../e2e/plain-host';
import { everyday } from './everyday';
import { Visitor } from './visitor';
import { webkit } from './webkit';

const test = everyday(() => webkit());

test('a script that failed to load once works after a reload', async ({ browser }) => {
  const host = await plainHost();
  onTestFinished(host.close);
  const she = new Visitor(browser, host.address);

  // Without the service worker, every script comes from the host.
  const scripts = readdirSync(new URL('assets', DIST)).filter((name) => name.startsWith('teach-'));
  for (const name of ['service-worker.js', ...scripts.map((script) => `assets/${script}`)])
    host.missing.add(name);
  await she.goes(`${host.address}#teach`);
  await she.sees('body', /could not be loaded/);

  for (const script of scripts) host.missing.delete(`assets/${script}`);
  await she.goes(`${host.address}?again#teach`);
  await she.sees('body', /Your assignments/);
});
