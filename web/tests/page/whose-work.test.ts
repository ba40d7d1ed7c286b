/** The page's questions about whose work is whose, what a total is out of, and which version grades. */
import { readFile } from 'node:fs/promises';
import { strFromU8, unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { beforeAll, expect } from 'vitest';
import type { Assignment } from '../../src/share/assignment';
import { privateFileOf, readAssignmentFile } from '../../src/share/assignment-link';
import { picksTasks, saved } from '../parts/teach';
import { assignmentFile, KEYS, RIGHT, SALT, sealed, submission } from '../straggler';
import { realCore } from '../unit/real-core';
import { zipOf } from '../zips';
import { test } from './page';

beforeAll(async () => void (await realCore())());

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first().click();

const totals = (page: Page) => () => page.locator('.grades-table tbody th + td').allInnerTexts();

const upload = (name: string, content: string | Uint8Array) => ({
  name,
  mimeType: 'application/json',
  buffer: Buffer.from(content),
});

const drop = (page: Page, name: string, content: string | Uint8Array) =>
  page.getByLabel('Choose files…', { exact: true }).last().setInputFiles(upload(name, content));

/** `when` is the key of the question with a number. */
function privateFile(history: string[], when = 1165): string {
  const keys = { ...KEYS, asks: KEYS.asks.with(1, { id: 'when', value: when }) };
  const assignment = readAssignmentFile(assignmentFile(sealed({}, SALT, keys))) as Assignment;
  return privateFileOf({ assignment: { ...assignment, history }, salt: SALT });
}

function fileOfWei(profile: number, given: Record<string, string>, version = 'first'): string {
  const file = JSON.parse(submission(given, { studentName: 'Wei Zhang' })) as object;
  const made_for = { identity: 'homework-3', title: 'Homework 3', tasks: ['straggler'], version };
  return JSON.stringify({ ...file, made_for, profile: String(profile).repeat(16) });
}

test('namesakes wait for one question, and a comment reaches only its student', async ({ open }) => {
  const page = await open({ at: '#teach.hand-ins' });
  await drop(page, 'homework.private.json', privateFile(['first']));
  await page.getByText(/^Assignment: Homework 3/).waitFor();

  await drop(page, 'wei.zip', zipOf({ 'a.json': fileOfWei(1, RIGHT) }));
  await expect.poll(totals(page)).toEqual(['6']);
  await drop(page, 'wei.zip', zipOf({ 'a.json': fileOfWei(2, RIGHT) }));
  await expect.poll(totals(page)).toEqual(['–', '–']);
  await press(page, '2 students');
  await expect.poll(totals(page)).toEqual(['6', '6']);

  await page.locator('.grades-table tbody button').first().click();
  await press(page, 'Change points: the whole task');
  await page.getByRole('textbox', { name: 'Points' }).fill('10');
  await page.getByRole('textbox', { name: 'Comment' }).fill('hospital stay');
  await press(page, 'Set points');
  await expect.poll(totals(page)).toEqual(['10', '6']);

  const pages = unzipSync(await readFile(await saved(page, () => press(page, 'Feedback per student'))));
  expect(Object.values(pages).map((bytes) => strFromU8(bytes).includes('hospital stay'))).toEqual([
    true,
    false,
  ]);
});

test('a total waits only if the name before a correction is a classmate’s, and says so', async ({ open }) => {
  const stored = (name: string) =>
    readFile(new URL(`../stored/classes/corrections/${name}`, import.meta.url));
  const page = await open({ at: '#teach.hand-ins' });
  await drop(page, 'assignment.json', await stored('assignment.json'));
  await page.getByText(/^Assignment: Week 8/).waitFor();

  await drop(page, 'dana.zip', await stored('class/dana.zip'));
  await expect.poll(totals(page)).toEqual(['13']);

  await drop(page, 'list.csv', 'Name\nDana Fox\nDana Fxo');
  await expect
    .poll(() => page.locator('.matches-warning').allInnerTexts())
    .toEqual(['Corrected from “Dana Fxo”, another student’s name']);
});

test('two accounts swap rows, and the totals are scaled to the maximum in the field', async ({ open }) => {
  const page = await open({ at: '#teach.hand-ins' });
  await drop(page, 'homework.private.json', privateFile(['first']));
  await page.getByText(/^Assignment: Homework 3/).waitFor();

  const download = zipOf({
    'Wei Zhang_502_assignsubmission_file/a.json': fileOfWei(1, RIGHT),
    'Wei Zhang_503_assignsubmission_file/a.json': fileOfWei(2, {}),
  });
  await drop(page, 'all.zip', download);
  await expect.poll(totals(page)).toEqual(['6', '3']);

  const rows = [502, 503].map((number) => `Participant ${number},Wei Zhang,Submitted,,100.00`);
  await drop(page, 'list.csv', ['Identifier,Full name,Status,Grade,Maximum Grade', ...rows].join('\n'));
  await page.getByText('6 of 10 becomes 60.').waitFor();

  await page.getByText(/^Change a match/).click();
  await press(page, 'Change…');
  await page.getByLabel('Who is Wei Zhang?').selectOption({ label: 'Wei Zhang (503, row 3)' });
  await press(page, 'Swap');
  await expect.poll(totals(page)).toEqual(['3', '6']);

  await page.getByLabel('This column is out of').fill('50');
  await page.getByText('(out of 50)').waitFor();
  const gradebook = await readFile(await saved(page, () => press(page, 'Save gradebook')), 'utf8');
  expect(gradebook).toMatch(/502,Wei Zhang,Submitted,15,.*503,Wei Zhang,Submitted,30,/s);
});

test('a corrected key outlasts a reload, and an older file replaces nothing unasked', async ({ open }) => {
  const page = await open({ at: '#teach' });
  const form = await picksTasks(page);
  await form.getByLabel('Add files…').setInputFiles(upload('homework.private.json', privateFile(['first'])));
  await page.getByText('“Homework 3” is open for editing.').waitFor();
  await page.getByRole('radio', { name: 'Submissions' }).check();

  const answer = fileOfWei(1, { ...RIGHT, when: '7' }, 'second');
  await drop(page, 'wei.json', answer);
  await page.getByText('Your private file may be older (1)').waitFor();
  await expect.poll(totals(page)).toEqual(['–']);

  await drop(page, 'new.private.json', privateFile(['first', 'second'], 7));
  await expect.poll(totals(page)).toEqual(['6']);

  await page.reload();
  await drop(page, 'wei.json', answer);
  await expect.poll(totals(page)).toEqual(['6']);

  await drop(page, 'homework.private.json', privateFile(['first']));
  await page.getByText('Which version of “Homework 3” should grade?').waitFor();
  await expect.poll(() => page.getByRole('button', { name: 'Grades as CSV' }).isDisabled()).toBe(true);
  await press(page, 'Keep the version in use');
  await expect.poll(() => page.getByRole('button', { name: 'Grades as CSV' }).isDisabled()).toBe(false);
  await expect.poll(totals(page)).toEqual(['6']);
});

test('saving waits for the column’s maximum, and replaces only the cells that are ticked', async ({
  open,
}) => {
  const page = await open({ at: '#teach.hand-ins' });
  await drop(page, 'homework.private.json', privateFile(['first']));
  await page.getByText(/^Assignment: Homework 3/).waitFor();
  const answers = ['Ann', 'Bo'].map((studentName) => [
    `${studentName}.json`,
    submission(RIGHT, { studentName }),
  ]);
  await drop(page, 'all.zip', zipOf(Object.fromEntries(answers) as Record<string, string>));
  await expect.poll(totals(page)).toEqual(['6', '6']);

  await drop(page, 'list.csv', 'Name,Homework 3\nAnn,48\nBo,0\n');
  await press(page, 'Use these columns');
  await expect.poll(() => page.getByLabel('This column is out of').inputValue()).toBe('');
  await expect.poll(() => page.getByRole('button', { name: 'Save gradebook' }).isDisabled()).toBe(true);
  await page.getByLabel('This column is out of').fill('100');

  const gradebook = async () => readFile(await saved(page, () => press(page, 'Save gradebook')), 'utf8');
  await expect.poll(gradebook).toContain('Ann,48\nBo,0');
  await page.getByRole('checkbox', { name: 'Replace all 2' }).check();
  await expect.poll(gradebook).toContain('Ann,60\nBo,60');
  await page.getByRole('checkbox', { name: 'Ann: replace 48 with 60' }).uncheck();
  await expect.poll(gradebook).toContain('Ann,48\nBo,60');
});

test('one line switches back to an assignment whose file was dropped', async ({ open }) => {
  const page = await open({ at: '#teach.hand-ins' });
  const forNextWeek = (text: string) =>
    text.replace('homework-3', 'homework-4').replace('Homework 3', 'Homework 4');

  // Canvas gives every download the same name.
  await drop(page, 'homework.private.json', privateFile(['first']));
  await page.getByText(/^Assignment: Homework 3/).waitFor();
  await drop(page, 'submissions.zip', zipOf({ 'zhangwei_1_11_a.json': fileOfWei(1, RIGHT) }));
  await expect.poll(totals(page)).toEqual(['6']);

  await drop(page, 'next.private.json', forNextWeek(privateFile(['first'])));
  await page.getByText(/^Assignment: Homework 4/).waitFor();
  await drop(page, 'submissions.zip', zipOf({ 'zhangwei_2_22_a.json': forNextWeek(fileOfWei(2, {})) }));
  await expect.poll(totals(page)).toEqual(['3']);

  await page.getByText('You dropped 1 answer for “Homework 3”. That work is set aside.').waitFor();
  await press(page, 'Grade that assignment instead');
  await expect.poll(totals(page)).toEqual(['6']);
});
