/** How a visit begins, and what the page remembers of the last one. */
import { expect } from 'vitest';
import { ORDERLY } from '../clusters';
import type { Person } from '../person';
import { test } from './page';

const story = (she: Person) => she.page.getByRole('region', { name: 'Introduction' });

test('Esc and a second visit skip the story, and More plays it again', async ({ visit }) => {
  const she = await visit({ panels: null });
  await story(she).waitFor();
  await she.page.keyboard.press('Escape');
  await story(she).waitFor({ state: 'detached' });
  await she.page.goto(she.page.url().split('#')[0]!);
  await she.seesRun('Free play');
  await expect.poll(() => story(she).count()).toBe(0);
  await she.picks('More', 'Play the introduction');
  await story(she).waitFor();
});

test('the bare address stays bare until the reader acts', async ({ visit }) => {
  const she = await visit({ panels: null });
  const put = story(she).getByRole('button', { name: 'Put color=red' });
  await put.waitFor();
  const untouched = await she.address();
  expect(untouched.hash).toBe('');

  await put.click();
  await expect.poll(async () => (await she.address()).hash).toMatch(/^#\d/);
});

test.for([
  ['#learn', 'Learn Raft', 'learn.html'],
  ['#logs', 'Why is there no leader?', 'logs.html'],
] as const)(
  '%s opens its part of the page, which links to the manual',
  async ([at, name, target], { visit }) => {
    const she = await visit({ panels: null, at });
    await she.page.getByRole('heading', { name }).waitFor();
    await she.page.locator(`a[href="manual/${target}"]`).waitFor();
  },
);

test('a link opens no other run first, even on a first visit', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(100, ORDERLY);
  await she.page.keyboard.press('l');
  await she.seesNotice(/copied/);
  const link = await she.page.evaluate(() => navigator.clipboard.readText());
  const he = await visit({
    panels: null,
    at: new URL(link).hash,
    before: (page) => page.addInitScript(noteOpened),
  });
  await he.seesRun(ORDERLY.title);
  const opened = await he.page.evaluate(() => sessionStorage.getItem('opened'));
  expect(opened).toBe(JSON.stringify({ ...ORDERLY, end_ms: 100 }));
  await expect.poll(() => story(he).count()).toBe(0);
});

/** Records the text of each scenario that the page opens in its worker. */
function noteOpened(): void {
  globalThis.Worker = class extends Worker {
    override postMessage(message: { args?: ({ text?: string } | null)[] }): void {
      sessionStorage.setItem(
        'opened',
        (sessionStorage.getItem('opened') ?? '') + (message.args?.[0]?.text ?? ''),
      );
      super.postMessage(message);
    }
  };
}

test('single keys can be switched off, and stay off', async ({ visit }) => {
  const she = await visit();
  const sheet = she.page.getByRole('dialog', { name: 'Keyboard shortcuts' });
  const flips = async () => {
    await she.picks('More', 'Keyboard shortcuts');
    await sheet.getByRole('switch', { name: /without Ctrl or Alt/ }).click();
    await she.page.keyboard.press('Escape');
    await sheet.waitFor({ state: 'detached' });
  };
  await flips();
  await she.loadsAgain();
  await she.page.keyboard.press('?');
  await she.page.keyboard.press('F6');
  await she.seesPictures(2);
  await expect.poll(() => she.page.getByRole('dialog').count()).toBe(0);
  await flips();
  await she.page.keyboard.press('?');
  await sheet.waitFor();
});
