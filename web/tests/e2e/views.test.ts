import { expect } from 'vitest';
import { CHAPTERS } from '../../src/state/learner/essay';
import { test } from './browser';

test('Reload keeps the open view, its tab and the run under it', async ({ open }) => {
  const page = await open({ at: '#scenario.figure-8' });
  const title = page.locator('.menu-button .title', { hasText: 'Figure 8' });
  await title.waitFor();
  await page.waitForURL(/#3\./);
  await page.evaluate(() => (location.hash = '#puzzles'));
  const dialog = page.getByRole('main', { name: 'Log puzzles' });
  await dialog.getByRole('radio', { name: 'Practice' }).check();
  await page.waitForURL(/#puzzle\.\d/);
  const puzzle = page.url();
  // A reload cancels whatever the page was still loading.
  page.removeAllListeners('requestfailed');
  await page.reload();
  await dialog.getByRole('button', { name: 'Check' }).waitFor();
  expect(page.url()).toBe(puzzle);
  await page.getByRole('link', { name: 'Play', exact: true }).click();
  await title.waitFor();
});

test('Back and Forward go from view to view, and leave the stage alone', async ({ open }) => {
  const page = await open({ at: '#scenario.figure-8' });
  const title = page.locator('.menu-button .title');
  await title.getByText('Figure 8').click();
  const gallery = page.getByRole('main', { name: 'Scenarios' });
  await gallery.getByText('An election, step by step').click();
  await title.getByText('An election').waitFor();
  await page.goBack();
  await gallery.waitFor();
  await page.goBack();
  await gallery.waitFor({ state: 'detached' });
  await page.goForward();
  await gallery.waitFor();
  await expect.poll(() => title.textContent()).toContain('An election');

  page.removeAllListeners('requestfailed');
  await page.goto(new URL('glossary.html', page.url()).href);
  await page.goBack();
  await gallery.waitFor();
  await expect.poll(() => title.textContent()).toContain('An election');
});

test('Next and Back lead between Learn, the essay and a lesson, and the search opens an exercise', async ({
  visit,
}) => {
  const she = await visit({ panels: '' });
  const { page } = she;
  const lesson = page.getByRole('region', { name: 'Lesson' });
  await she.goesTo('Learn');
  await page.getByRole('link', { name: 'Start', exact: true }).click();

  // After a miss, the question takes two right answers, and its choices move.
  const question = page.locator('#one-server .question').first();
  await question.getByRole('button', { name: 'No', exact: true }).click();
  await page.locator('#one-server .chapter-status').getByText('2 right answers in a row').waitFor();
  for (const first of ['It can’t tell', 'Yes']) {
    await question.getByRole('button', { name: 'Ask again' }).click();
    await expect.poll(() => question.getByRole('button').first().textContent()).toBe(first);
    await question.locator('[data-right]').click();
  }
  await expect.poll(() => page.locator('#one-server .chapter-status li').count()).toBe(1);
  await page.locator('#one-server .next-activity').click();
  await page.locator('#copies > h2:focus').waitFor();
  await page.locator('#one-server').getByText('Optional practice').click();
  await page.locator('#one-server .chapter-practice a').last().click();
  await page.getByRole('dialog', { name: 'Practice: One server' }).getByRole('link').click();
  await lesson.getByRole('heading', { name: 'Store a value' }).waitFor();

  await she.goesTo('Learn');
  await page.locator('.path-chapter[data-done="false"]').getByText('1 of 2 questions').waitFor();
  await page.getByRole('searchbox').fill('stop the cluster');
  await page.keyboard.press('Enter');
  await she.seesRun('Stop the cluster');

  await page.goBack();
  await page.getByRole('main', { name: 'Learn' }).waitFor();
  await page.goBack();
  await lesson.waitFor();
  expect(page.url()).toMatch(/#lesson\.01-one-server$/);
});

test('Continue opens a skipped prediction at its chapter’s end, and the last answer ends the course', async ({
  open,
}) => {
  const page = await open({ at: '#learn' });
  const marks = Object.fromEntries(CHAPTERS.map(({ id }) => [id, id !== 'snapshots']));
  await page.evaluate((text) => {
    localStorage.setItem('raft-playground.chapter-marks', text);
    localStorage.setItem('raft-playground.essay', '{"right":["snapshots.1"]}');
  }, JSON.stringify(marks));
  await page.reload();

  await page.getByRole('link', { name: 'Continue', exact: true }).click();
  await page.locator('.from-figure:has(.ask:focus) [data-right]').click();
  await page.locator('#snapshots').getByText('You finished the course.').waitFor();
});

test('an answer in the search leads to its run', async ({ open }) => {
  const page = await open({ at: '#learn' });
  await page.getByLabel('Search the site').fill('can a heartbeat delete uncommitted logs');
  await page.getByRole('link', { name: 'What if? · Always cut the log' }).click();
  await page.getByRole('heading', { name: 'Always cut the log' }).waitFor();
});
