/** Two learners at one browser, without an assignment. */
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { test } from './page';

const line = (page: Page) => page.getByRole('region', { name: 'Who is working' });

const presses = (page: Page, name: string) => line(page).getByRole('button', { name, exact: true }).click();

async function types(page: Page, label: string, name: string): Promise<void> {
  await line(page).getByLabel(label).fill(name);
  await line(page).locator('button[type="submit"]').click();
  await line(page).getByText(`Working as ${name}`).waitFor();
}

const visits = (page: Page, fragment: string) => page.goto(page.url().split('#')[0]! + fragment);

const logsField = (page: Page) => page.getByLabel('Logs as text');

const logs = (page: Page) => logsField(page).inputValue();

async function opensPuzzles(page: Page): Promise<void> {
  await visits(page, '#puzzles');
  await page.getByText('Type or paste the logs').click();
  await expect.poll(() => logs(page)).not.toBe('');
}

test('the next learner starts empty, and the first one returns to her drawn logs', async ({ open }) => {
  const page = await open({ at: '#learn' });
  await presses(page, 'Add yours');
  await types(page, 'Name or ID', 'Ann');

  await opensPuzzles(page);
  const example = await logs(page);
  await logsField(page).fill('S1: 7 7 7\nS2: 7\nS3: 7');
  await expect
    .poll(() => page.evaluate(() => localStorage.getItem('raft-playground.drawn-logs')))
    .toContain('7 7 7');

  await visits(page, '#learn');
  await presses(page, 'Someone else?');
  await types(page, 'Start as someone else', 'Bob');
  await opensPuzzles(page);
  await expect.poll(() => logs(page)).toBe(example);

  await visits(page, '#learn');
  await presses(page, 'Someone else?');
  await presses(page, 'Continue as Ann');
  await line(page).getByText('Working as Ann').waitFor();
  await opensPuzzles(page);
  await expect.poll(() => logs(page)).toContain('7 7 7');
});

test('a new person with a name that is taken chooses whether to start empty', async ({ open }) => {
  const page = await open({ at: '#learn' });
  await presses(page, 'Add yours');
  await types(page, 'Name or ID', 'Ann');

  await presses(page, 'Someone else?');
  await types(page, 'Start as someone else', 'Ann');
  await presses(page, 'Start empty with the same name');
  await line(page).getByLabel('Start as someone else').waitFor({ state: 'detached' });

  await presses(page, 'Someone else?');
  await line(page).getByRole('button', { name: 'Continue as Ann (1)' }).waitFor();
  await line(page).getByText('Working as Ann (2)').waitFor();
});

test('the last learner’s run of an exercise leaves the stage with her', async ({ visit }) => {
  const she = await visit({ at: '#exercise.stop-the-cluster' });
  await she.seesRun('Stop the cluster');

  await visits(she.page, '#learn');
  await presses(she.page, 'Someone else?');
  await types(she.page, 'Start as someone else', 'Bob');

  await she.goesTo('Play');
  await she.seesRun('Free play');
});

async function drawsAsAnn(page: Page): Promise<void> {
  await presses(page, 'Add yours');
  await types(page, 'Name or ID', 'Ann');
  await opensPuzzles(page);
  await logsField(page).fill('S1: 7 7 7\nS2: 7\nS3: 7');
  await expect
    .poll(() => page.evaluate(() => localStorage.getItem('raft-playground.drawn-logs')))
    .toContain('7 7 7');
  await visits(page, '#learn');
}

test('a namesake who adds her name is asked, and does not get the other’s work', async ({ open }) => {
  const page = await open({ at: '#learn' });
  await drawsAsAnn(page);
  await presses(page, 'Someone else?');
  await presses(page, 'Start');

  await presses(page, 'Add yours');
  await line(page).getByLabel('Name or ID').fill('Ann');
  await presses(page, 'Save name');
  await presses(page, 'Another person');
  await line(page).getByText('Working as Ann (2)').waitFor();

  await opensPuzzles(page);
  await expect.poll(() => logs(page)).not.toContain('7 7 7');
});

test('a name that two others have raises the question which of them is meant', async ({ open }) => {
  const page = await open({ at: '#learn' });
  await drawsAsAnn(page);
  await presses(page, 'Someone else?');
  await types(page, 'Start as someone else', 'Ann');
  await presses(page, 'Start empty with the same name');
  await line(page).getByText('Working as Ann (2)').waitFor();
  await presses(page, 'Someone else?');
  await types(page, 'Start as someone else', 'Bob');

  await presses(page, 'Someone else?');
  await presses(page, 'Change my name…');
  await line(page).getByLabel('Name or ID').fill('Ann');
  await presses(page, 'Save name');
  await line(page).getByRole('alert').getByRole('button', { name: 'Continue as Ann (1)' }).click();
  await line(page).getByText('Working as Ann (1)').waitFor();

  await opensPuzzles(page);
  await expect.poll(() => logs(page)).toContain('7 7 7');
});

test('the first name on existing work raises a question, and two people can become one', async ({ open }) => {
  const page = await open({ at: '#learn' });
  const draws = async (text: string) => {
    await logsField(page).fill(text);
    const stored = () =>
      page.evaluate(() =>
        Array.from({ length: localStorage.length }, (_, nth) =>
          localStorage.getItem(localStorage.key(nth)!),
        ).join(),
      );
    await expect.poll(stored).toContain(text.slice(4, 9));
    await visits(page, '#learn');
  };

  await opensPuzzles(page);
  await draws('S1: 7 7 7\nS2: 7\nS3: 7');
  await presses(page, 'Add yours');
  await line(page).getByLabel('Name or ID').fill('Mira');
  await presses(page, 'Save name');
  await presses(page, 'No, start empty');
  await opensPuzzles(page);
  await expect.poll(() => logs(page)).not.toContain('7 7 7');
  await draws('S1: 8 8 8\nS2: 8\nS3: 8');

  await presses(page, 'Someone else?');
  await presses(page, 'I am listed twice…');
  await presses(page, 'Combine with the work without a name');
  await presses(page, 'Combine both for good?');
  await page.getByText('Opened your progress').waitFor();

  await opensPuzzles(page);
  for (const [button, shown] of [
    ['Undo', '7 7 7'],
    ['Redo', '8 8 8'],
  ] as const) {
    await page.getByRole('main').getByRole('button', { name: button }).click();
    await expect.poll(() => logs(page)).toContain(shown);
  }
});
