import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';
import { expect, inject } from 'vitest';
import { Person } from '../person';
import { everyday } from './everyday';
import { firefox } from './firefox';

const test = everyday(() => firefox());

test('a span of the run exports as a playable film', async ({ she, browser }) => {
  await she.opens();
  await she.clicks('button', 'Share');
  await she.clicks('dialog button', 'Export…');
  await she.fills('.film input', 'From', '0');
  await she.fills('.film input', 'To', '20');
  await she.sees('.film-length', /^The video will be [\d.]+ s long\.$/);
  await she.clicks('.film button', 'Record');
  await she.sees('.export-end', /^Saved free-play-stage\.webm\.$/);
  const film = join(browser.downloads, 'free-play-stage.webm');
  // The name can exist before its content.
  await expect.poll(async () => (await stat(film)).size).toBeGreaterThan(0);
  await she.goes(pathToFileURL(film).href);
  await expect.poll(() => she.runs(() => document.querySelector('video')?.videoWidth)).toBeGreaterThan(0);
});

test('progress moves from Firefox to Chromium, with its code', async ({ she, browser }) => {
  // The tests share one profile. With their work in it, the page would ask whose work that is.
  await she.opens();
  await she.runs(() => localStorage.clear());

  await she.opens('#learn');
  await she.sees('.learn');
  await she.drops(
    'progress.json',
    await readFile(new URL('../stored/raft-progress-2.0.json', import.meta.url), 'utf8'),
  );
  await she.sees('.path-totals', /1 of 12/);
  await she.activates('.learn-end button', 'Save my progress');

  const file = join(browser.downloads, 'raft-progress-dana-fox.json');
  await expect.poll(() => readFile(file, 'utf8')).toMatch(/\}\n$/);

  const executablePath = process.env['CHROMIUM'] ?? '/usr/bin/chromium';
  const other = await chromium.launch({ executablePath, args: ['--no-sandbox'] });
  try {
    const he = new Person(await other.newPage());
    await he.page.goto(`${inject('pageAddress')}#learn`);
    const [chooser] = await Promise.all([
      he.page.waitForEvent('filechooser'),
      he.page.getByRole('button', { name: 'Open my progress…' }).click(),
    ]);
    await chooser.setFiles(file);
    await he.page.getByText('1 of 12 chapters done').waitFor();

    await he.page.goto(`${inject('pageAddress')}#step.write-vote`);
    await he.page.getByRole('dialog').getByText('JavaScript').first().click();
    await he.page.getByText('// Dana’s code').waitFor();
  } finally {
    await other.close();
  }
});
