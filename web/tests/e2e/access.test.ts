import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { picksTasks, writesExercise } from '../parts/teach';
import { listed } from '../learner';
import type { Person } from '../person';
import { violations } from './axe';
import { test } from './browser';
import { DESKTOP, PHONE, TABLET } from './tabs';

/** axe reads styles, not pixels, so paint as few pixels as possible. */
const LIGHT = { colorScheme: 'light', deviceScaleFactor: 0.25 } as const;

/** Opens each part whose layout depends on the screen size. */
async function* panels(she: Person, phone: boolean): AsyncGenerator<string> {
  const { page } = she;
  yield 'the page';
  const { name } = await she.seesLeader();
  await she.clicks(name);
  if (phone) {
    for (const panel of ['Details', 'Events', 'Client']) {
      await page.getByRole('navigation', { name: 'Panels' }).getByRole('button', { name: panel }).click();
      await page.getByRole('region', { name: panel }).waitFor();
      yield `the sheet ${panel}`;
    }
    await page.keyboard.press('Escape');
    await page.keyboard.press('Escape');
  } else {
    if (!(await she.inspector.isVisible())) await she.picks('View', 'Details');
    await page.getByRole('button', { name: 'Deselect' }).waitFor();
    yield 'a replica';
  }
  await page.keyboard.press('y');
  await page
    .getByRole('region', { name: 'Request history' })
    .getByText('Linearizable', { exact: true })
    .waitFor();
  yield 'the history';
  await page.keyboard.press('y');
  if (phone) await page.keyboard.press('Escape');
  await page.keyboard.press('v');
  await page.getByRole('button', { name: 'Run simple-1' }).click();
  await page.getByText(/^(passed|failed)$/).waitFor();
  yield 'the course tests';
  await page.keyboard.press('Escape');
  await page.getByRole('main', { name: 'Course tests' }).waitFor({ state: 'detached' });
}

/** The dialogs and menus. */
async function* dialogs(she: Person): AsyncGenerator<string> {
  const { page } = she;
  for (const [key, name] of Object.entries({
    s: 'Settings',
    g: 'Partition the network',
    '?': 'Keyboard shortcuts',
  })) {
    await page.keyboard.press(key);
    await page.getByRole('dialog', { name }).waitFor();
    yield name;
    await page.keyboard.press('Escape');
    await page.getByRole('dialog', { name }).waitFor({ state: 'detached' });
  }
  await page.keyboard.press('o');
  await page.getByRole('button', { name: 'Paste…' }).waitFor();
  yield 'the menu of scenarios';
  await page.getByRole('button', { name: 'Paste…' }).click();
  await page.getByRole('dialog', { name: 'Paste a scenario' }).waitFor();
  yield 'the dialog to paste';
  await page.keyboard.press('Escape');
  await she.clicks('S1', 'right');
  await page.getByRole('menu', { name: 'S1' }).waitFor();
  yield 'the menu of a replica';
  await page.keyboard.press('Escape');
}

/** A lesson, an exercise and the teachers' dialog. */
async function* lessons(she: Person): AsyncGenerator<string> {
  const { page } = she;
  await page.keyboard.press('j');
  await listed(she, 'Shrink it');
  yield 'the list';
  await (await listed(she, 'The first election')).click();
  const lesson = page.getByRole('region', { name: 'Lesson' });
  await lesson.getByRole('button', { name: 'S1', exact: true }).click();
  await lesson.getByText('Not quite.').waitFor();
  yield 'a lesson';
  await page.keyboard.press('j');
  await (await listed(she, 'Who wins?')).click();
  const card = page.getByRole('region', { name: 'Exercise' });
  await card.getByRole('button', { name: 'Hint 1 of 3' }).click();
  yield 'a prediction';
  await page.keyboard.press('j');
  await (await listed(she, 'Shrink it')).click();
  await card.getByRole('list', { name: 'Actions' }).getByRole('checkbox').first().uncheck();
  await card.getByRole('button', { name: 'Check' }).click();
  await card.getByText('Not solved yet').waitFor();
  yield 'an exercise that is not solved yet';
  await she.goesTo('Debug');
  await page.getByRole('heading', { name: 'What do you have?' }).waitFor();
  yield 'Debug';
  await she.goesTo('Learn');
  await page.getByRole('link', { name: 'All practice' }).click();
  await page.getByRole('button', { name: 'Predict', exact: true }).click();
  await page.getByRole('button', { name: 'Log puzzles' }).click();
  yield 'All practice';
  await page.getByRole('link', { name: 'Teach', exact: true }).click();
  await page.getByRole('heading', { name: 'Teach Raft this week' }).waitFor();
  yield 'the ready lecture';
  const dialog = await picksTasks(page);
  await dialog.getByRole('checkbox', { name: /^Two leaders at once/ }).check();
  yield 'creating an assignment';
  await dialog.getByRole('radio', { name: 'Submissions' }).check();
  const broken = { name: 'ada.json', mimeType: 'application/json', buffer: Buffer.from('{ "hand_in": 1') };
  const buffer = readFileSync(new URL('../stored/submissions/two-leaders.json', import.meta.url));
  await dialog
    .getByLabel('Choose files…', { exact: true })
    .last()
    .setInputFiles([broken, { ...broken, name: 'whole.json', buffer }]);
  await dialog.getByRole('button', { name: /^100 %/ }).click();
  await dialog.getByText('Answer', { exact: true }).waitFor();
  yield 'the class table';
  await dialog.getByRole('radio', { name: 'Files' }).check();
  await dialog.getByRole('button', { name: 'truncated' }).click();
  yield 'the table of submissions';
  await writesExercise(page);
  await dialog.getByRole('button', { name: 'Ask about a run' }).waitFor();
  yield 'the ways to write a task';
  await dialog.getByRole('radio', { name: 'Other kinds' }).check();
  await dialog.getByRole('button', { name: 'New prediction' }).click();
  await dialog.getByLabel('Instructions, in Markdown').fill('Who wins?');
  await dialog.getByText('is ready').waitFor();
  yield 'an exercise as a form';
  await dialog.getByLabel('ID, used in links').fill('No id');
  await dialog.getByText('Something is wrong').waitFor();
  yield 'what is wrong with it';
  await dialog.getByRole('radio', { name: 'JSON' }).check();
  await dialog.getByRole('textbox', { name: 'The exercise, as JSON' }).waitFor();
  yield 'the same as its text';
}

/** The kinds of activity and the tools that no other test gives to axe. */
async function* others(she: Person): AsyncGenerator<string> {
  const { page } = she;
  const assignment = readFileSync(new URL('../stored/assignment-link.txt', import.meta.url), 'utf8').trim();
  const parts: [name: string, address: string, shown: string][] = [
    ['a tour', '#scenario.figure-8', '.tour-text'],
    ['an assignment', assignment, '[aria-label="Assignment"]'],
    ['the form for server logs', '#logs', 'aside[aria-label="Your logs"]'],
    ['the choice of a language', '#step.write-vote', 'dialog'],
  ];

  for (const [name, address, shown] of parts) {
    await page.evaluate((fragment) => (location.hash = fragment), address);
    await page.locator(shown).waitFor();
    yield name;
  }
}

async function passes(she: Person, where: string, parts: AsyncGenerator<string>, alsoDark = false) {
  const found: Record<string, string[]> = {};
  for await (const part of parts) {
    // A part or a new window size can take room from the stage, whose labels are cut off until it is drawn again.
    await she.seesPictures(3);
    const here = await violations(she.page, alsoDark);
    if (here.length > 0) found[part] = here;
  }
  expect(found, where).toEqual({});
}

test('axe-core finds no violations on a desktop and a tablet, light and dark', async ({ visit }) => {
  const she = await visit(LIGHT);
  await she.seesLeader();
  await she.pause();
  await passes(she, 'desktop', panels(she, false), true);
  await passes(she, 'dialogs', dialogs(she), true);
  await she.page.setViewportSize(TABLET);
  await passes(she, 'tablet', panels(she, false), true);
  await passes(she, 'dialogs on a tablet', dialogs(she), true);
  await she.page.setViewportSize(DESKTOP);
  await passes(she, 'lessons', lessons(she));

  // Check that axe would catch low contrast, even if only in the dark theme.
  await she.page
    .getByRole('heading', { name: 'For teachers' })
    .evaluate((title) => (title.style.color = 'black'));
  const faint = await violations(she.page, true);
  expect(faint).toEqual([expect.stringMatching(/^color-contrast: <h2/)]);
});

test('axe-core finds no violations in the state table and the other kinds of activity', async ({ visit }) => {
  const she = await visit({ panels: '', reducedMotion: 'reduce' });
  await she.page.keyboard.press(']');
  await she.seesLeader();
  await she.picks('View', 'State as a table');
  await she.page.getByRole('cell', { name: /^no-op term 1/ }).waitFor();
  const inTable = await violations(she.page, true);
  expect(inTable).toEqual([]);

  await she.page.keyboard.press('Escape');
  await passes(she, 'others', others(she));
});

test('axe-core finds no violations on a phone, light and dark', async ({ visit }) => {
  const she = await visit({ viewport: PHONE, ...LIGHT });
  await she.seesLeader();
  await she.pause();
  await passes(she, 'panels', panels(she, true), true);
  await passes(she, 'dialogs', dialogs(she), true);
  await she.page.emulateMedia({ colorScheme: 'dark' });
  await passes(she, 'lessons', lessons(she));
});
