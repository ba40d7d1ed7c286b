/** Everyday use of the debugger, which must work in every browser. */
import { expect, inject } from 'vitest';
import { ms } from '../../../src/ui/format';
import type { Driver } from '../../../tests/browsers/driver';
import { testIn } from '../../../tests/browsers/test-in';

export function everyday(start: () => Promise<Driver>): void {
  const test = testIn(start);

  test("a user's program runs, or the page names the browsers that can run Python", async ({ she }) => {
    await she.opens();
    await she.clicks('.site-sections a', 'Debug');
    await she.clicks('.site-card strong', 'Write Raft');
    const canSuspend = await she.runs(() => 'Suspending' in WebAssembly);
    for (const name of ['Bring your own', 'Python', 'Complete Raft']) await she.clicks('button', name);
    await she.clicks('button', 'Run');
    if (!canSuspend) {
      await she.sees('.bench-status', /Chrome and Edge 137, Firefox 153/);
      await she.clicks('button', 'Steps and programs');
      await she.clicks('input', 'JavaScript');
      await she.clicks('button', 'Complete Raft');
      await she.clicks('button', 'Run');
    }
    await she.clicks('button', 'Variables');
    await she.sees('.copies', /['"]leader['"]/);
    await she.clicks('button', 'Close your program');
  });

  test('a fault that was found in Go runs from its file as in Node', async ({ she }) => {
    const { file, text, at } = inject('goFault');
    await she.opens();
    await she.drops('found.program.json', file);
    await she.clicks('button', 'Run');
    const status = () => expect.poll(async () => (await she.texts('.bench-status')).join());
    await status().toContain('Your Raft is on the stage');
    await she.clicks('button', 'Play');
    await status().toContain(`Go to ${ms(at)} ms`);
    await status().toContain(text);
    await she.clicks('button', 'Close your program');
  });
}
