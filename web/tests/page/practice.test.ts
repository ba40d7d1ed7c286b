/** Every activity has one home, and the addresses of the lists that it replaced still open. */
import type { Locator } from 'playwright-core';
import { expect } from 'vitest';
import { kindNameOf, PRACTICE_VERBS, verbOf, type Activity } from '../../src/site/activity';
import { ACTIVITIES, CORE, gallerySections, practiceOf } from '../../src/site/catalog';
import { listed } from '../learner';
import { button } from '../parts/what-if';
import { test } from './page';

const PRACTICE = CORE.flatMap(({ id }) => practiceOf(id));

const cardOf = (activity: Activity) => [activity.address, activity.title, verbOf(activity)].join(' ');

const cardsIn = (list: Locator): Promise<string[]> =>
  list.evaluate((element) =>
    [...element.querySelectorAll('.site-card-end b')].map((verb) => {
      const card = verb.closest('a')!;
      return [card.getAttribute('href'), card.querySelector('strong')!.textContent, verb.textContent].join(
        ' ',
      );
    }),
  );

async function seesInAnyOrder(list: Locator, activities: Activity[]): Promise<void> {
  await expect.poll(async () => (await cardsIn(list)).sort()).toEqual(activities.map(cardOf).sort());
}

test('two clicks from Learn show any activity, with its one title, verb and chapter', async ({ visit }) => {
  const she = await visit({ panels: '', at: '#learn' });
  const { page } = she;
  await expect
    .poll(() => page.locator('.site-sections a').allInnerTexts())
    .toEqual(['Learn', 'Play', 'Debug', 'Teach']);
  await expect
    .poll(() => page.locator('.path-read strong').allInnerTexts())
    .toEqual(CORE.map(({ title }) => title));

  await page.getByRole('link', { name: 'All practice' }).click();
  for (const { id, title } of CORE.filter((chapter) => practiceOf(chapter.id).length > 0)) {
    const list = page.getByRole('region', { name: title, exact: true });
    const cards = practiceOf(id).map(cardOf);
    await list.waitFor();

    const { length } = await cardsIn(list);
    expect(length, title).toBeLessThanOrEqual(3);
    if (length < cards.length) await list.getByRole('button').click();
    await expect.poll(() => cardsIn(list)).toEqual(cards);
  }

  await page.getByRole('link', { name: /^All scenarios/ }).click();
  const scenarios = gallerySections().flatMap(({ activities }) => activities);
  await seesInAnyOrder(page.getByRole('main', { name: 'Scenarios' }), scenarios);

  expect(new Set([...CORE, ...PRACTICE, ...scenarios]).size).toBe(ACTIVITIES.length);
});

test('each filter shows its activities, and Back returns to it', async ({ open }) => {
  const page = await open({ at: '#challenges' });
  const list = page.getByRole('main', { name: 'All practice' });

  for (const verb of PRACTICE_VERBS) {
    await button(list, verb).click();
    await seesInAnyOrder(
      list,
      PRACTICE.filter((activity) => verbOf(activity) === verb),
    );
  }

  await button(list, 'Steer').click();
  await button(list, 'Level').click();
  await list.getByRole('link', { name: /^Two leaders in one term/ }).click();
  const level = page.getByRole('main', { name: 'Level' });
  await expect.poll(() => level.innerText()).not.toMatch(/What if|Break it yourself/);

  await level.getByRole('link', { name: 'Back to All practice' }).click();
  await seesInAnyOrder(
    list,
    PRACTICE.filter(({ isLevel }) => isLevel),
  );
});

test('#what-if lists the questions', async ({ open }) => {
  const page = await open({ at: '#what-if' });
  const questions = ACTIVITIES.filter((activity) => kindNameOf(activity) === 'What if?');
  await seesInAnyOrder(page.getByRole('main', { name: 'All practice' }), questions);
});

test.for([
  ['#challenges', 'All practice'],
  ['#learn.practice.log', 'Practice: The log'],
  ['#what-if.rules', 'Change a rule yourself'],
  ['#puzzles', 'Log puzzles'],
  ['#practice', 'Log puzzles'],
  ['#exam', 'Log puzzles'],
  ['#replica', 'Apply all the rules'],
  ['#rules', 'The rules of Raft'],
] as const)('the released address %s opens "%s" under Learn', async ([at, name], { open }) => {
  const page = await open({ at });
  await page.getByRole('heading', { name, exact: true }).waitFor();
  await expect.poll(() => page.locator('.site-sections [aria-current="true"]').innerText()).toBe('Learn');
});

test('a chapter’s practice starts the repair of Figure 7, which counts once it is finished', async ({
  visit,
}) => {
  const she = await visit({ panels: '', at: '#learn' });
  await she.page.getByRole('button', { name: 'Practice: The log' }).click();
  await she.page.getByRole('link', { name: /^Repair these logs/ }).click();
  const game = she.page.getByRole('main', { name: 'Repair game' });
  await game.getByRole('heading', { name: /^You are a, in term/ }).waitFor();

  await game.getByRole('radio', { name: 'Leader' }).check();
  await button(game, "Append a client's command").click();
  await game.getByText('Allowed.', { exact: true }).waitFor();
  for (const [nth, follower] of ['a', 'b', 'c', 'd', 'e', 'f'].entries()) {
    await game.getByLabel('To', { exact: true }).selectOption(String(nth + 1));
    await game.getByLabel('prevLogIndex').selectOption('3');
    await game.getByLabel('prevLogTerm').selectOption('1');
    await button(game, 'Send').click();
    await game.getByText(`${follower}: nextIndex 12`).waitFor();

    // Now a majority has the new entry.
    if (follower !== 'c') continue;
    await game.getByLabel('Commit up to index').selectOption('11');
    await button(game, 'Commit').click();
    await game.getByText('4 earlier moves').waitFor();
  }
  await game.locator('.next-activity.primary').waitFor();

  await she.goesTo('Learn');
  await (await listed(she, 'Repair these logs')).getByText('Done').waitFor();
  await she.page.getByRole('link', { name: /^Draw your own logs/ }).click();
  await she.page.getByRole('main', { name: 'Log puzzles' }).getByText('Type or paste the logs').waitFor();
});
