/** A step's code that was saved in another browser. */
import { expect } from 'vitest';
import { programFile, UNPLAYED } from '../../../src/share/shared-program';
import { test } from '../../../tests/e2e/browser';
import type { Person } from '../../../tests/person';

function dropsCode(she: Person, code: string): Promise<void> {
  const program = {
    ...UNPLAYED,
    typed: true,
    step: 'write-vote',
    main: 'write-vote.js',
    files: { 'write-vote.js': code },
  };
  return she.dropsAll([['write-vote.program.json', programFile(program)]], she.page.locator('body'));
}

test('dropped on Learn, it shows and becomes the step’s code, and other code raises a question', async ({
  visit,
}) => {
  const she = await visit({ at: '#learn', panels: '' });
  const editor = she.page.locator('.cm-content');
  await she.page.locator('.learn').waitFor();

  await dropsCode(she, '// from the laptop');
  await editor.getByText('// from the laptop').waitFor();
  await expect.poll(() => she.page.locator('.site-place').count()).toBe(0);

  await dropsCode(she, '// from the library');
  await she.page.getByRole('button', { name: 'This browser’s code' }).click();
  await editor.getByText('// from the laptop').waitFor();

  await she.page.getByRole('button', { name: /^Steps/ }).click();
  await expect.poll(() => she.page.getByRole('button', { name: 'Open write-vote.js' }).count()).toBe(2);
  await expect.poll(() => she.page.getByText('Opened, but not edited here').count()).toBe(0);
});

test('on a short phone, the replicas are whole above the panel', async ({ visit }) => {
  const she = await visit({ at: '#write', panels: '', viewport: { width: 360, height: 640 } });
  const panel = she.page.locator('.workbench');
  await panel.waitFor();

  async function lowestEdge(): Promise<number> {
    const circles = she.stage.locator('[data-name^="S"] .body');
    const edges = await circles.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().bottom));
    return edges.length === 5 ? Math.max(...edges) : Infinity;
  }

  const { y: top } = (await panel.boundingBox())!;
  await expect.poll(lowestEdge).toBeLessThan(top);
});
