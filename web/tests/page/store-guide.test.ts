/** Free play gives the answers that `docs/store.md` shows. */
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { test } from './page';

const GUIDE = readFileSync('docs/store.md', 'utf8');

test('each line in the guide’s tables gets the answer beside it', async ({ visit }) => {
  const rows = [...GUIDE.matchAll(/^\| `(.+?)` +\| `(.+?)` +\|$/gm)];
  expect(rows).toHaveLength(8);

  const she = await visit({ at: '#play' });
  await she.setSpeed('1');
  for (const [nth, [, line, answer]] of rows.entries()) {
    await she.asks(line!);
    await expect.poll(() => she.answers()).toHaveLength(nth + 1);
    await expect.poll(async () => (await she.answers())[0]).toMatch(new RegExp(` ${answer!} C\\d`));
  }
});

test('a put waits without a majority, and succeeds after a restart', async ({ visit }) => {
  const she = await visit({ at: '#play' });
  await she.setSpeed('1');
  for (const replica of ['S1', 'S2', 'S3']) await she.crashes(replica);

  await she.asks('put order paid');
  await she.untilClock((await she.clock()) + 1000);
  await she.seesAnswer(/put order=paid .*\bwaiting\b/);

  await she.clicks('S1', 'right');
  await she.page.getByRole('menuitem', { name: 'Restart' }).click();
  await she.seesAnswer(/put order=paid .*\bok\b/);
});
