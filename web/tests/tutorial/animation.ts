/** Films the README's animation. `img2webp`, from libwebp, must be on the PATH. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import { test } from '../e2e/browser';

const ANIMATION = fileURLToPath(new URL('../../docs/stage.webp', import.meta.url));

/** The page plays at most this many real ms in one of its own frames. */
const TICK_MS = 100;

/** Few enough frames to keep the file under 1 MB. */
const FRAME_MS = 125;

/** Ends the filming if the last sentence never comes. */
const MAX_FRAMES = 250;

/** How long the animation rests on its last frame. */
const REST_MS = 4000;

/** In virtual time. */
const [ISOLATE_MS, PUT_MS] = [400, 410];

/** It names S1, or else the client would soon try the new leader. */
const TYPED = 'to S1: put x 2';

/** How long the first frame and the typed line can be read. */
const READING_MS = 1000;

const put = (at_ms: number, key: string, value: string) => ({
  at_ms,
  do: 'request',
  client: 'C1',
  to: 'S1',
  op: 'put',
  key,
  value,
});

const SCENARIO = {
  title: 'The leader is cut off',
  seed: 6,
  // With an end, the timeline keeps one scale.
  end_ms: 1400,
  network: { ordered: true },
  actions: [
    { at_ms: 20, do: 'time_out', replica: 'S1' },
    put(150, 'x', '1'),
    { at_ms: ISOLATE_MS, do: 'isolate', replica: 'S1' },
  ],
};

/** Takes over the page's clocks, so that a slow machine films the same pace. Runs in the page. */
function manualClocks() {
  const nextFrame = requestAnimationFrame;
  let frameTime = 1e9;
  let textTime = Math.ceil(performance.now());

  globalThis.requestAnimationFrame = (draw) => nextFrame(() => draw(frameTime));
  performance.now = () => textTime;

  return {
    advance(ms: number): void {
      frameTime += ms;
      // The page updates its texts every 100 ms, and each of our frames needs its own.
      textTime += 100;
    },
  };
}

test("the README's animation", async ({ visit, onTestFinished }) => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-animation-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));

  const viewport = { width: 1200, height: 740 };
  const she = await visit({ viewport, panels: '', colorScheme: 'light', painted: true, isGuided: true });
  const clocks = await she.page.evaluateHandle(manualClocks);
  await she.opens(SCENARIO);
  await she.page.mouse.move(0, 0);

  async function playFor(ms: number): Promise<void> {
    for (let left = ms; left > 0; left -= TICK_MS) {
      await clocks.evaluate((it, tick) => it.advance(tick), Math.min(left, TICK_MS));
      await she.seesPictures(2);
    }
  }

  const says = async (words: string) =>
    (await she.page.locator('.scene-caption').innerText()).includes(words);
  while ((await she.clock()) < PUT_MS) await playFor(TICK_MS);

  const frames: { path: string; ms: number }[] = [];
  async function film(ms: number): Promise<void> {
    const path = join(folder, `${frames.length}.png`);
    await she.page.screenshot({ path, animations: 'disabled' });
    frames.push({ path, ms });
  }

  // A viewer that does not animate shows only this frame, so the field's examples must not cover it.
  await film(READING_MS);

  // The clocks stand still meanwhile.
  await she.request.focus();
  for (const letter of TYPED) {
    await she.page.keyboard.type(letter);
    await film(FRAME_MS);
  }
  await film(READING_MS);

  await she.page.keyboard.press('Enter');
  await expect.poll(() => she.request.inputValue()).toBe('');
  await she.request.blur();

  for (let isExplained = false; !isExplained;) {
    expect(frames.length, 'the sentence should say why the put waits').toBeLessThan(MAX_FRAMES);
    // The put also waits before the election.
    isExplained = (await says('term 2')) && (await says('waits at S1'));
    await playFor(FRAME_MS);
    await film(isExplained ? REST_MS : FRAME_MS);
  }

  const timed = frames.flatMap(({ path, ms }) => ['-d', String(ms), path]);
  execFileSync('img2webp', ['-kmax', '0', '-lossy', '-q', '60', '-m', '5', ...timed, '-o', ANIMATION]);
});
