/** Time holds only for a sentence that is in view, which depends on the real styles. */
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { lesson } from '../learner';
import { ORDERLY } from '../clusters';
import { randomBelow } from '../unit/random';
import { test } from './browser';
import { DESKTOP, PHONE } from './tabs';

/**
 * Notes every visible sentence, and the heights of their line. These tabs play several times faster than real time,
 * so a sentence can come and go between two looks from outside.
 */
async function recordSentences(page: Page) {
  const record = await page.evaluateHandle(() => {
    const [sentences, heights] = [new Set<string>(), new Set<number>()];
    const note = (): void => {
      heights.add(document.querySelector('.say')!.clientHeight);
      for (const words of document.querySelectorAll('.scene-words')) {
        if (words.checkVisibility({ visibilityProperty: true })) sentences.add(words.textContent);
      }
    };

    note();
    new MutationObserver(note).observe(document.body, { childList: true, subtree: true });
    return { sentences, heights };
  });

  return {
    text: () => record.evaluate(({ sentences }) => [...sentences].join('\n')),
    heights: () => record.evaluate(({ heights }) => [...heights]),
  };
}

test.for([DESKTOP, PHONE])(
  'at $width px, a lesson shows its steps, and its stage keeps its size',
  async (viewport, { visit }) => {
    const she = await visit({ isGuided: true, panels: '', viewport, at: '#lesson.05-what-is-committed' });
    const release = she.page.getByRole('button', { name: 'Release them' });
    await release.waitFor();
    const seen = await recordSentences(she.page);

    await lesson(she).getByRole('button', { name: 'Put x = 1' }).click();
    await expect.poll(seen.text).toContain('so S1 commits it');

    await she.standsStill();
    await release.waitFor();
    await she.page.locator('.scene-words:visible', { hasText: 'C1 has its answer' }).waitFor();
    await expect.poll(seen.heights).toHaveLength(1);
  },
);

test.for([DESKTOP, PHONE])(
  'at $width px, a tour shows the steps before its caption',
  async (viewport, { visit }) => {
    const she = await visit({ isGuided: true, panels: '', viewport, at: '#scenario.figure-8' });
    const seen = await recordSentences(she.page);
    await she.page.getByRole('button', { name: 'Next caption' }).click();

    await expect.poll(seen.text).toContain('voted for S1');
    await she.page.locator('.tour-caption:visible', { hasText: 'S1 leads term 1' }).waitFor();
    await expect.poll(() => she.page.locator('.scene-words:visible').count()).toBe(0);
  },
);

/** Runs in the page: whether all of the sentence can be seen, with nothing in front of it. */
function showsSentence(): boolean {
  const words = document.querySelector('.say .scene-words');
  if (!words?.checkVisibility({ visibilityProperty: true })) return false;

  const box = words.getBoundingClientRect();
  const isInFront = document
    .elementFromPoint(box.x + box.width / 2, box.y + box.height / 2)
    ?.closest('.scene-caption');
  // A text's box is a few pixels taller than its line.
  return Boolean(isInFront) && box.bottom - words.parentElement!.getBoundingClientRect().bottom < 6;
}

test.for([
  [DESKTOP, 1000],
  [PHONE, 8919],
] as const)(
  'at %o, no random control takes the sentence’s place (seed %i)',
  async ([viewport, seed], { visit }) => {
    const she = await visit({ isGuided: true, panels: null, viewport });
    const keys =
      (...all: string[]) =>
      async () => {
        for (const key of all) await she.page.keyboard.press(key);
      };
    const startsFault = (kind: string, command: string) => async () => {
      const menu = await she.opensMenu('Faults');
      await menu.getByRole('radio', { name: kind }).check();
      await menu.getByRole('button', { name: command }).click();
      if (await menu.isVisible()) await she.page.keyboard.press('Escape');
    };
    const controls = [
      startsFault('Rolling restart', 'Restart each replica in turn'),
      startsFault('Random faults', 'Start random faults'),
      () => she.drops('run.json', JSON.stringify(ORDERLY)),
      () => she.drops('broken.json', '{'),
      () => she.toolbar.getByRole('button', { name: /^Put/ }).click(),
      ...['k', 'u', 'r', '.', 'Space'].map((key) => keys(key)),
      keys('1', 'c'),
      keys('2', 'i'),
    ];

    // The visitor leaves the introduction by crashing its leader.
    await she.page.getByText('something to store').waitFor();
    const seen = await recordSentences(she.page);
    await keys((await she.seesLeader()).name.slice(1), 'c')();
    await expect.poll(seen.text).toMatch(/S\d crashes.*voted for/s);

    const below = randomBelow(seed);
    while (controls.length > 0) {
      const [press] = controls.splice(below(controls.length), 1);
      await press!();
      await she.seesPictures(2);
      await expect
        .poll(() => she.page.evaluate(showsSentence), { message: `${controls.length} left` })
        .toBe(true);
    }
  },
);

test('on a phone, a notice takes the place of the note on held timers', async ({ visit }) => {
  const she = await visit({ panels: '', viewport: PHONE, at: '#lesson.05-what-is-committed' });
  const release = she.page.getByRole('button', { name: 'Release them' });
  await release.waitFor();
  await she.standsStill();
  const seen = await recordSentences(she.page);

  // An error stays until it is closed.
  await she.drops('broken.json', '{');
  await release.waitFor({ state: 'hidden' });
  await she.notices.getByRole('button').last().click();

  await release.waitFor();
  await expect.poll(seen.heights).toHaveLength(1);
});
