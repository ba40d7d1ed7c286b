import { expect } from 'vitest';
import { chooses, exercise, lesson, worksAt } from '../learner';
import type { Person } from '../person';
import { test } from './page';

const line = (she: Person) => she.page.locator('.scene-caption');
const reads = (she: Person, words: RegExp) => line(she).getByText(words).first().waitFor();
const spoken = (she: Person): Promise<string> => she.page.locator('.announcer').last().innerText();

test('free play is guided: a step is spoken, and "Why?" explains it', async ({ visit }) => {
  const she = await visit({ isGuided: true, panels: '' });
  await expect.poll(() => she.playControls.getByLabel('Speed').inputValue()).toBe('guided');
  await reads(she, /voted for S3/);
  await she.stage.getByRole('button', { name: /^Put/ }).click();

  await reads(she, /so S3 commits it/);
  await expect.poll(() => spoken(she)).toMatch(/^Three of five confirmed x=1, so S3 commits it/);
  await line(she).getByRole('button', { name: 'Why is that?' }).click();
  await she.page.getByRole('heading', { name: 'Is entry 2 committed?' }).waitFor();
});

test("the tab remembers the reader's choice of pace", async ({ visit }) => {
  const she = await visit({ isGuided: true });
  const speed = she.playControls.getByLabel('Speed');

  await she.setSpeed('1/4');
  await she.loadsAgain();
  await expect.poll(() => speed.inputValue()).toBe('0.25');

  await speed.selectOption({ label: 'Guided pace' });
  await she.loadsAgain();
  await expect.poll(() => speed.inputValue()).toBe('guided');
});

test('a tour tells the steps between its captions, in place of the last caption', async ({ visit }) => {
  const she = await visit({ isGuided: true, at: '#scenario.figure-8' });
  const text = she.page.locator('.tour-text');

  await she.page.getByRole('button', { name: 'Next caption' }).click();
  await she.page.locator('.tour-text[data-between="true"] .scene-words').waitFor();
  await she.page.locator('.tour-text[data-between="false"]').waitFor();
  await she.standsStill();
  await expect.poll(() => text.innerText()).toContain('S1 leads term 1');

  const atCaption = await she.clock();
  await she.page.getByRole('button', { name: 'Watch again' }).click();
  await text.getByText(/voted for S1/).waitFor();
  await she.standsStill();
  await expect.poll(() => she.clock()).toBe(atCaption);

  // Play goes through the captions, and holds on each.
  await she.play();
  await she.page.locator('.tour-count', { hasText: /^2/ }).waitFor();
  await she.seesPictures(3);
  const isBetween = await text.getAttribute('data-between');
  expect(isBetween).toBe('false');
});

test('a lesson tells its steps, but none while a question is open', async ({ visit }) => {
  const she = await visit({ isGuided: true });
  await chooses(she, 'What is committed');
  await lesson(she).getByRole('button', { name: 'Put x = 1' }).click();

  await reads(she, /so S1 commits it/);
  // The next step asks whether three copies are enough.
  const sentence = await line(she).innerText();
  expect(sentence).not.toMatch(/enough|Why/);

  await lesson(she).getByRole('button', { name: /^Next/ }).click();
  await expect.poll(() => line(she).innerText()).toBe('');
});

test('an exercise is guided', async ({ visit }) => {
  const she = await visit({ isGuided: true });
  await worksAt(she, 'Stop the cluster');
  await she.play();

  await reads(she, /voted for S\d, so it leads/);
  const heldAt = await she.clock();
  await she.seesPictures(5);
  const later = await she.clock();
  expect(later).toBe(heldAt);
  await exercise(she)
    .getByText(/^0 of 6 actions/)
    .waitFor();
});

test('the introduction teaches that a majority commits, and leaves no notice behind', async ({ visit }) => {
  const she = await visit({ isGuided: true, panels: null });
  const story = she.page.getByRole('region', { name: 'Introduction' });

  await story.getByText(/something to store/).waitFor();
  await story.getByRole('button', { name: 'Put color=red' }).click();
  await story.getByText(/so S\d commits it/).waitFor();
  await story.getByText('Every log has color=red').waitFor();

  await story.getByRole('button', { name: 'Watch again' }).click();
  await story.getByText(/so S\d commits it/).waitFor();
  await story.getByRole('button', { name: 'Back to now' }).click();

  for (const next of ['Every log has color=red', 'Crash two more', 'Crash one more']) {
    await story.getByText(next).waitFor();
    await story.getByRole('button', { name: /^Crash/ }).click();
  }
  await story.getByRole('button', { name: 'Learn' }).click();
  await she.page.getByRole('main', { name: 'Learn' }).waitFor();
  const notices = await she.notices.count();
  expect(notices).toBe(0);
});

test('after the introduction, the sentence explains the restarts', async ({ visit }) => {
  const she = await visit({ isGuided: true, panels: null });
  const story = she.page.getByRole('region', { name: 'Introduction' });

  for (const words of [
    'You are the client, C1',
    'Now crash the leader',
    'begins a new term',
    'Crash one more',
  ]) {
    await story.getByText(words).waitFor();
    await story.getByRole('button', { name: /^(Put|Crash)/ }).click();
  }
  await story.getByRole('button', { name: 'Play freely' }).click();
  await reads(she, /S\d, S\d and S\d restart as followers/);
});

test('the introduction offers a crash only with the sentence that asks for it', async ({ visit }) => {
  const she = await visit({ isGuided: true, panels: null });
  const story = she.page.getByRole('region', { name: 'Introduction' });
  const crash = story.getByRole('button', { name: /^Crash/ });

  await story.getByRole('button', { name: 'Put color=red' }).click();
  await crash.click();
  await story.getByText(/so it leads term/).waitFor();
  const early = await crash.count();
  expect(early).toBe(0);

  await story.getByText('Crash two more').waitFor();
  await crash.waitFor();
});
