import { readFileSync } from 'node:fs';
import { opensWrite } from '../parts/site';
import { basename } from 'node:path';
import type { Bench } from './page-bench';
import { Threads } from './page-threads';

/** A Python program from its first Run to the 17 tests, in seconds: the file that PROGRAM names, or the starter. */
export async function program({ browser, address, rounds }: Bench): Promise<Record<string, number>> {
  const path = process.env['PROGRAM'] ?? 'debugger/runtimes/python/starter.py';
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  page.setDefaultTimeout(0);
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const until = (selector: string, text: string) =>
    page.waitForFunction(
      ([where, what]) => document.querySelector(where!)?.textContent.includes(what!),
      [selector, text],
      { polling: 30 },
    );
  const timed = async (button: string, done: () => Promise<unknown>): Promise<number> => {
    const began = performance.now();
    await press(button);
    await done();
    return (performance.now() - began) / 1000;
  };
  /** Waits until the processes have run, which shows in the variable that each version adds. */
  const ready = async (version: number): Promise<number> => {
    const chooser = page.waitForEvent('filechooser');
    await press('Choose files…');
    const buffer = Buffer.from(`version_${version} = 1\n${readFileSync(path, 'utf8')}`);
    await (await chooser).setFiles({ name: basename(path), mimeType: 'text/plain', buffer });
    await page.locator('.cm-line', { hasText: `version_${version}` }).waitFor();
    await press('Variables');
    return timed('Run', () => until('.copies', `version_${version}`));
  };

  await page.goto(`${address}#stage`);
  await opensWrite(page);
  await press('Bring your own');
  const first = await ready(1);
  await press('Steps and programs');
  const edit = await ready(2);

  const threads = new Threads(await page.context().newCDPSession(page));
  await threads.attach();
  const before = await threads.inPage();
  await page.getByLabel('What to run').selectOption('advanced-4');
  await press('Run');
  await until('.menu-button', 'advanced-4');
  await press('Pause');
  await page
    .getByLabel('Speed')
    .selectOption({ index: (await page.getByLabel('Speed').locator('option').count()) - 1 });
  const watched = await timed('Play', () => until('footer', '40,000'));
  const mb = ((await threads.inPage()) - before) / 1e6;

  await press('Tests');
  await page.getByLabel('Seeds').fill(String(rounds));
  const tests = await timed('Run 17 tests', () => until('.bench-page [role="status"]', 'passed'));
  await page.close();
  return { first, edit, 'virtual-second': watched / 40, mb, tests };
}
