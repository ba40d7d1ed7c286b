import { expect } from 'vitest';
import { activityAfter } from '../../src/site/catalog';
import { test } from './page';

test('the gallery opens, filters and navigates by keyboard, and its scenarios open as tours', async ({
  visit,
}) => {
  const she = await visit();
  await she.seesLeader();
  await she.page.keyboard.press('q');
  const gallery = she.page.getByRole('main', { name: 'Scenarios' });
  const cards = gallery.locator('a.site-card');
  await expect.poll(() => cards.count()).toBeGreaterThanOrEqual(20);
  // Each has a picture of its cluster.
  await expect
    .poll(() => gallery.locator('.gallery-picture text').filter({ hasText: /^S\d$/ }).count())
    .toBeGreaterThan(60);

  await she.page.keyboard.type('figure');
  await expect
    .poll(() => cards.locator('strong').allInnerTexts())
    .toEqual([
      'Figure 7: six followers',
      'Figure 8: an old entry is not counted',
      'Commit old entries by counting',
      'Figure 16: how much randomness do timeouts need?',
      // These two cite Figure 2.
      'Commit up to the end of the log',
      'An old answer overrides a new one',
    ]);
  await she.page.keyboard.press('ArrowDown');
  await she.page.keyboard.press('ArrowRight');
  await she.page.keyboard.press('Enter');
  await she.seesRun('Figure 8: an old entry is not counted');

  const tour = she.page.getByRole('region', { name: 'Tour' });
  await expect.poll(() => tour.innerText()).toContain('A tour with 7 captions');
  // The tour waits for the user, then plays to the next caption and pauses.
  await expect.poll(() => she.clock()).toBe(0);
  await she.setSpeed('1');
  await tour.getByRole('button', { name: 'Next caption' }).click();
  await expect.poll(() => tour.innerText()).toContain('(a) S1 leads term 1');
  await she.standsStill();
  const first = await she.clock();
  await she.page.locator('body').press('n');
  await expect.poll(() => tour.innerText()).toContain('(b) S1 has crashed');
  await she.standsStill();
  await expect.poll(() => she.clock()).toBeGreaterThan(first);
  // Going back shows that moment's caption again.
  await tour.getByRole('button', { name: 'Previous caption' }).click();
  await expect.poll(() => tour.innerText()).toContain('(a) S1 leads term 1');
  await expect.poll(() => she.clock()).toBe(first);
});

test('a real bug has its source, a run that breaks, and the same run fixed', async ({ visit }) => {
  const she = await visit();
  const title = 'Xraft: a vote from an earlier term';
  const bug = she.page.getByRole('group', { name: title });
  await she.page.keyboard.press('q');
  await expect
    .poll(() => bug.getByRole('link', { name: /^Source/ }).getAttribute('href'))
    .toContain('xraft/issues/33');
  await bug.getByRole('button', { name: 'The same run, fixed' }).click();
  await she.seesRun(`${title}, fixed`);
  await she.setSpeed('1');
  await she.chooses(title);
  await she.page.getByText('Election Safety is violated').first().waitFor();
});

test('a story opens with what happened, and ends with the cure', async ({ visit }) => {
  const she = await visit();
  const title = 'Xraft: a vote from an earlier term';
  await she.page.keyboard.press('j');
  await she.page.getByRole('link', { name: 'All practice', exact: true }).click();
  await she.page.getByRole('link', { name: /^Bugs that really happened/ }).click();
  await expect
    .poll(() => she.page.evaluate(() => document.activeElement?.textContent))
    .toContain('two single-server changes');
  await she.page.getByText(title, { exact: true }).click();
  const tour = she.page.getByRole('region', { name: 'Tour' });
  await tour.getByText('In 2023 Xraft’s candidate').waitFor();
  await she.setSpeed('1');
  const next = tour.getByRole('button', { name: 'Next caption' });
  for (const nth of [1, 2, 3, 4]) {
    await next.click();
    await tour.getByText(`${nth} / 4`).waitFor();
    await she.standsStill();
  }
  await next.click();
  await tour.getByText('A candidate counts only votes from its own term').waitFor();
  await expect
    .poll(() => tour.getByRole('link', { name: /^Source/ }).getAttribute('href'))
    .toContain('xraft/issues/33');
  await tour.getByRole('button', { name: 'Previous caption' }).click();
  await tour.getByText('That term now has two leaders').waitFor();
  await next.click();
  await tour.getByRole('button', { name: 'The same run, fixed' }).click();
  await she.seesRun(`${title}, fixed`);
  await tour.getByText('The same run, fixed:').waitFor();

  // The fixed run ends the tour, which then leads on along its branch of the path.
  await she.play();
  await tour.getByText(/^(\d+) \/ \1$/).waitFor();
  await next.click();
  const following = activityAfter('scenario xraft-stale-vote')!;
  await expect
    .poll(() => tour.getByRole('link', { name: /^Next: / }).getAttribute('href'))
    .toBe(following.address);

  // The key for the next caption goes where that link leads.
  await she.page.keyboard.press('n');
  await she.seesRun(following.title);
});

test('the scenario menu opens the gallery, which searches all names', async ({ visit }) => {
  const she = await visit();
  await she.seesLeader();

  await she.page.getByRole('button', { name: /^Scenario:/ }).click();
  const gallery = she.page.getByRole('main', { name: 'Scenarios' });
  await gallery.getByText('95 scenarios').waitFor();
  await gallery.getByRole('searchbox').fill('crash-3');
  await expect.poll(() => gallery.locator('section button').allInnerTexts()).toEqual(['crash-3']);
  await gallery.getByRole('searchbox').fill('no such thing');
  await expect.poll(() => gallery.innerText()).toContain('No scenarios match');
});

test('the pictures keep their own names while the stage has others', async ({ visit }) => {
  const she = await visit();
  const header = { raft_playground_playback: 1, title: 'Others', members: ['ann', 'bob', 'cy'] };
  await she.drops('others.jsonl', `${JSON.stringify(header)}\n{"at":5,"type":"crash","member":"bob"}\n`);
  await she.seesRun('Others');
  await she.page.keyboard.press('q');
  const names = she.page.locator('.gallery-picture text').filter({ hasText: /^S\d$/ });
  await expect.poll(async () => (await names.allInnerTexts()).slice(0, 3)).toEqual(['S1', 'S2', 'S3']);
});
