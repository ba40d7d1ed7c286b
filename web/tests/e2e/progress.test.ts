/** A learner's progress: its file, and the clicks that could count wrongly. */
import { readFile } from 'node:fs/promises';
import type { Locator, Page } from 'playwright-core';
import { expect, inject } from 'vitest';
import { controlOf, findsCase, replicaCard, rightSteps, takes, YES } from '../parts/replica';
import { Person } from '../person';
import { test } from './browser';

const SAVED = await readFile(new URL('../stored/raft-progress-2.0.json', import.meta.url), 'utf8');

/** It has the same name, but another profile. */
const SAVED_ELSEWHERE = await readFile(
  new URL('../stored/raft-progress-profile.json', import.meta.url),
  'utf8',
);

const dropsProgress = (page: Page, target: string, text = SAVED) =>
  new Person(page).dropsAll([['raft-progress-dana-fox.json', text]], page.locator(target));

test.for([
  ['#play', '.stage'],
  ['#learn', '.learn'],
  ['#course-tests', '.site-place'],
  ['#teach.set-up', '.set-up'],
  ['raft.html', 'main'],
  ['manual/learn.html', 'main'],
] as const)('a progress file that is dropped on %s opens on Learn', async ([at, target], { open }) => {
  const page = await open({ at });
  const she = new Person(page);
  if (at.startsWith('#')) await she.canBegin();
  await page.locator(target).waitFor();
  await she.seesPictures(3);

  await dropsProgress(page, target);
  await she.seesNotice(/Opened the progress of Dana Fox: 1 finished chapter and 1 program/);
  await page.getByText('1 of 12 chapters done').waitFor();
});

test('an open essay does not show the last student’s answer to the next one', async ({ open }) => {
  const learn = await open({ at: '#learn' });
  const essay = await learn.context().newPage();
  await essay.goto(new URL('raft.html', learn.url()).href);
  const question = essay.locator(':has(> .ask-again)').first();
  const choice = question.locator('.choices button').first();
  await choice.click();
  await expect.poll(() => choice.getAttribute('aria-disabled')).toBe('true');

  await learn.bringToFront();
  await learn.getByRole('button', { name: 'Someone else?' }).click();
  await learn.getByLabel('Start as someone else').fill('Bob');
  await learn.getByRole('button', { name: 'Start', exact: true }).click();

  await essay.bringToFront();
  await expect.poll(() => choice.getAttribute('aria-disabled')).toBe('false');
});

test('the grader says that a progress file is no submission', async ({ visit }) => {
  const she = await visit({ at: '#teach.hand-ins' });
  await she.page.locator('.submissions').waitFor();
  await she.seesPictures(3);

  await dropsProgress(she.page, '.submissions');
  await she.page.getByText('this is a learner’s progress, not a submission').waitFor();
});

test('with a full storage, the essay says so at once and offers the file', async ({ open, visit }) => {
  const page = await open({
    at: 'raft.html',
    acceptDownloads: true,
    before: (tab) =>
      tab.addInitScript(() => {
        if (!location.pathname.endsWith('raft.html')) return;
        Storage.prototype.setItem = () => {
          throw new DOMException('full', 'QuotaExceededError');
        };
      }),
  });
  const warning = page.getByRole('alert').filter({ hasText: 'cannot save your progress' });
  const question = page.locator('#one-server [id^="question-"]').last().locator('..');
  await question.waitFor();
  await expect.poll(() => warning.count()).toBe(0);

  await question.getByRole('button').first().click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    warning.getByRole('button', { name: 'Save my progress' }).click(),
  ]);
  await warning.waitFor({ state: 'detached' });

  const she = await visit({ at: '#learn' });
  await dropsProgress(she.page, '.learn', await readFile(await download.path(), 'utf8'));
  await she.seesNotice(/Opened your progress/);
  await she.page.getByRole('link', { name: 'Read the chapter from its start' }).waitFor();
});

test('with a full storage, practice says so at once and offers the file', async ({ visit }) => {
  const she = await visit({ at: '#practice', acceptDownloads: true });
  await she.page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('full', 'QuotaExceededError');
    };
  });
  await she.page.getByRole('button', { name: 'Show the solution' }).click();
  await she.seesNotice(/cannot save your progress/);

  const [download] = await Promise.all([
    she.page.waitForEvent('download'),
    she.notices.getByRole('button', { name: 'Save my progress' }).click(),
  ]);
  const file = await readFile(await download.path(), 'utf8');
  expect(file).toContain('winners easy');
});

/** The page's timers stand still meanwhile, so the second click always counts as part of a double click. */
async function doubleClicks(button: Locator, appears: Locator): Promise<void> {
  const page = button.page();
  await button.click({ trial: true });
  const { x, y, width, height } = (await button.boundingBox())!;

  await page.evaluate(() => {
    const real = window.setTimeout;
    const held: TimerHandler[] = [];
    Object.assign(window, {
      setTimeout: (run: TimerHandler, ms = 0) => (ms < 100 ? real(run, ms) : held.push(run) * 0),
      releaseTimers() {
        window.setTimeout = real;
        for (const run of held) real(run, 0);
      },
    });
  });
  await page.mouse.click(x + width / 2, y + height / 2);
  await appears.waitFor();

  const isCovered = await page.evaluate(
    ([left, top]) => document.elementFromPoint(left!, top!)!.closest('.replica-card, .working-as') === null,
    [x + width / 2, y + height / 2],
  );
  expect(isCovered).toBe(true);
  await page.mouse.click(x + width / 2, y + height / 2);
  await page.evaluate('releaseTimers()');
}

test('a double click neither skips a verdict nor answers the next case', async ({ visit }) => {
  const she = await visit({ at: '#replica' });
  const card = replicaCard(she.page);

  for (let answered = 1; answered <= 3; answered++) {
    const steps = await rightSteps(card);
    await takes(card, steps.slice(0, -1));
    await doubleClicks(controlOf(card, steps.at(-1)!), card.locator('.replica-verdict'));
    await doubleClicks(card.locator('.replica-end > .primary'), card.locator('.replica-bar'));
    await expect
      .poll(() => card.locator('.replica-results').getAttribute('aria-label'))
      .toContain(`of ${answered}`);
  }
});

test('a replica that accepts entries and appends none is told that rule', async ({ visit }) => {
  const she = await visit({ at: '#replica' });
  const card = replicaCard(she.page);
  const isAppending = (step: object): boolean => JSON.stringify(step).includes('.replica-entries');

  const steps = await findsCase(card, (_, right) => right.some(isAppending));
  await takes(card, [...steps.slice(0, steps.findIndex(isAppending)), YES]);
  await card.getByText('To practice again: Append exactly the entries that you lack').waitFor();
});

test('a puzzle whose solution was shown does not count after a reload', async ({ visit }) => {
  const she = await visit({ at: '#practice' });
  const progress = she.page.locator('.puzzle-progress');
  await she.page.getByRole('button', { name: 'Show the solution' }).click();
  await expect.poll(() => progress.innerText()).toContain('0 of 1 right');

  await she.loadsAgain();
  await she.page.locator('.puzzle-form input').first().click();
  await she.page.getByRole('button', { name: 'Check' }).click();
  await she.page.getByText('this answer does not count').waitFor();
  await expect.poll(() => progress.innerText()).toContain('0 of 1 right');
});

test('switching the language stays in the chapter', async ({ open }) => {
  const page = await open({ at: 'raft.html' });
  await page.locator('#figure-8 > h2').evaluate((heading) => heading.scrollIntoView());

  // Playwright's own click would first scroll the page toward the header.
  const { x, y } = (await page.locator('a.language').boundingBox())!;
  await page.mouse.click(x + 10, y + 10);

  await page.waitForURL(`${inject('pageAddress')}raft-zh.html#figure-8`);
  await expect.poll(() => page.locator('.contents [aria-current]').getAttribute('href')).toBe('#figure-8');
});

async function holdsEnter(button: Locator): Promise<void> {
  const { keyboard } = button.page();
  await button.focus();
  for (let repeat = 0; repeat < 4; repeat++) await keyboard.down('Enter');
  await keyboard.up('Enter');
}

test('neither a double click nor a held key resets the progress', async ({ open }) => {
  const page = await open({ at: '#learn' });
  const done = page.getByText('1 of 12 chapters done');
  await page.locator('.learn').waitFor();
  await new Person(page).canBegin();
  await dropsProgress(page, '.learn');
  await done.waitFor();

  const reset = page.getByRole('button', { name: 'Reset progress' });
  const question = page.getByRole('button', { name: 'Reset chapters, levels and questions?' });
  await reset.dblclick();
  await question.press('Escape');

  await holdsEnter(reset);
  await question.waitFor();
  await done.waitFor();

  await question.click();
  await done.waitFor({ state: 'detached' });
});

const presses = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

/** Somebody without a name is working, and the browser has Dana Fox's work too. So each is worth a question. */
async function besideDana(page: Page): Promise<void> {
  await page.evaluate(() =>
    localStorage.setItem('raft-playground.essay', '{"right":["copies.1"],"missed":{}}'),
  );
  await page.reload();
  await page.locator('.learn').waitFor();
  await new Person(page).canBegin();

  await dropsProgress(page, '.learn');
  await presses(page, 'No, keep them apart');
  await page.getByText('Working as Dana Fox').waitFor();

  await presses(page, 'Someone else?');
  await presses(page, 'Open the work without a name');
  await page.getByText('No name yet').waitFor();
}

test.for([
  { slip: 'a double click', slips: doubleClicks },
  { slip: 'a held key', slips: holdsEnter },
])('$slip answers only one question about a file’s author', async ({ slips }, { open }) => {
  const page = await open({ at: '#learn' });
  await besideDana(page);

  await dropsProgress(page, '.learn', SAVED_ELSEWHERE);
  await page.getByText('already has work under the name “Dana Fox”').waitFor();
  const secondQuestion = page.getByText('already has work without a name');
  await slips(page.getByRole('button', { name: 'No, keep them apart' }), secondQuestion);

  await expect.poll(() => secondQuestion.count()).toBe(1);
});

test('a double click answers only one question about a typed name', async ({ open }) => {
  const page = await open({ at: '#learn' });
  await besideDana(page);

  await presses(page, 'Add yours');
  await page.getByLabel('Name or ID').fill('Dana Fox');
  await presses(page, 'Save name');
  const secondQuestion = page.getByText('This browser already has work. Is it yours?');
  await doubleClicks(page.getByRole('button', { name: 'Another person' }), secondQuestion);

  await expect.poll(() => secondQuestion.count()).toBe(1);
});

test('a chapter and “Write Raft” say whose work they show', async ({ open }) => {
  const page = await open({ at: '#learn' });
  await page.getByRole('button', { name: 'Add yours' }).click();
  await page.getByLabel('Name or ID').fill('Ann');
  await page.getByRole('button', { name: 'Save name' }).click();

  await page.goto(new URL('#write', page.url()).href);
  await page.locator('.bench').getByText('Working as Ann').waitFor();
  await page.goto(new URL('raft.html#log', page.url()).href);
  await page.locator('#log').getByText('Working as Ann').waitFor();
});
