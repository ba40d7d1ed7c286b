import { expect } from 'vitest';
import { test } from './browser';

test('Reload keeps the open view, its tab and the run under it', async ({ open }) => {
  const page = await open({ at: '#scenario.figure-8' });
  const title = page.locator('.menu-button .title', { hasText: 'Figure 8' });
  await title.waitFor();
  await page.waitForURL(/#1\./);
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
  // Only the first answer counts.
  await page.locator('#one-server').getByRole('button', { name: 'No', exact: true }).click();
  await page.locator('#one-server [data-right]').first().click();
  await page.locator('#one-server .next-activity').click();
  await page.locator('#copies > h2:focus').waitFor();
  await page.locator('#one-server').getByText('Optional practice').click();
  await page.locator('#one-server .chapter-practice a').last().click();
  await page.getByRole('dialog', { name: 'Practice: One server' }).getByRole('link').click();
  await lesson.getByRole('heading', { name: 'Store a value' }).waitFor();

  await she.goesTo('Learn');
  await page.locator('.path-chapter[data-seen="true"]').getByText('0 of 2 questions').waitFor();
  await page.getByRole('searchbox').fill('stop the cluster');
  await page.keyboard.press('Enter');
  await she.seesRun('Stop the cluster');

  await page.goBack();
  await page.getByRole('main', { name: 'Learn' }).waitFor();
  await page.goBack();
  await lesson.waitFor();
  expect(page.url()).toMatch(/#lesson\.01-one-server$/);
});

test('an answer in the search leads to its run', async ({ open }) => {
  const page = await open({ at: '#learn' });
  await page.getByLabel('Search the site').fill('can a heartbeat delete uncommitted logs');
  await page.getByRole('link', { name: 'What if? · Always cut the log' }).click();
  await page.getByRole('heading', { name: 'Always cut the log' }).waitFor();
});
