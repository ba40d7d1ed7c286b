/** Films the README's animation. `img2webp`, from libwebp, must be on the PATH. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from '../e2e/browser';

const ANIMATION = fileURLToPath(new URL('../../docs/stage.webp', import.meta.url));
const FRAME_MS = 80;
/** In virtual time: requests succeed, the leader crashes, and the clients wait for its successor. */
const [START_MS, END_MS] = [900, 1400];

const SCENARIO = {
  title: 'The leader crashes',
  seed: 6,
  network: { ordered: true },
  asking: { retry_ms: 300, sessions: true },
  workload: { rate: 20, gets: 0 },
  actions: [{ at_ms: 1000, do: 'fault', kind: 'crash', target: 'leader' }],
};

/** Stops the time that the page's frames see, so that a slow machine films at the same pace. */
function manualClock() {
  const nextFrame = requestAnimationFrame;
  let now = 1e9;
  globalThis.requestAnimationFrame = (draw) => nextFrame(() => draw(now));
  return {
    async advance(ms: number): Promise<void> {
      now += ms;
      // One frame asks the engine, and a later one draws its reply.
      for (let i = 0; i < 3; i++) await new Promise(nextFrame);
    },
  };
}

test("the README's animation", async ({ visit, onTestFinished }) => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-animation-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const viewport = { width: 1200, height: 740 };
  const she = await visit({ viewport, panels: '', colorScheme: 'light', painted: true });
  await she.setSpeed('1/20');
  const clock = await she.page.evaluateHandle(manualClock);
  await she.opens(SCENARIO);
  await she.page.mouse.move(0, 0);

  const frames: string[] = [];
  for (let now = 0; now < END_MS; now = await she.clock()) {
    await clock.evaluate((it) => it.advance(100));
    if (now < START_MS) continue;
    const path = join(folder, `${frames.length}.png`);
    await she.page.screenshot({ path });
    frames.push(path);
  }
  const last = frames.pop()!;
  const options = ['-kmax', '0', '-lossy', '-q', '70', '-d', String(FRAME_MS)];
  execFileSync('img2webp', [...options, ...frames, '-d', '1500', last, '-o', ANIMATION]);
});
