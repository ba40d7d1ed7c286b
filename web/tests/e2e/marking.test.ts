/** Marking written answers, which needs a real keyboard focus, and filling in a class list. */
import { readFile } from 'node:fs/promises';
import { strFromU8, unzipSync } from 'fflate';
import { beforeAll, expect } from 'vitest';
import { dialogOf, saved } from '../parts/teach';
import { assignmentFile, RIGHT, SALT, sealed, submission } from '../straggler';
import { realCore } from '../unit/real-core';
import { workbookOf } from '../workbooks';
import { violations } from './axe';
import { test } from './browser';

type Page = Parameters<typeof dialogOf>[0];

beforeAll(async () => void (await realCore())());

const MARKUP = '<img src=x> & <b>behind</b>';

/** Only a profile's ID shows that a changed file is from the same student. */
const withProfile = (file: string): string =>
  JSON.stringify({ ...(JSON.parse(file) as object), profile: 'b'.repeat(16) });

const classFiles = (bensText = 'No idea.') => ({
  'ana.json': submission({ ...RIGHT, why: MARKUP }),
  'ben.json': withProfile(submission({ ...RIGHT, why: bensText }, { studentName: 'Ben' })),
  'cy.json': submission(RIGHT, { studentName: 'Cy' }),
});

async function drop(page: Page, texts: Record<string, string | Buffer>): Promise<void> {
  await (await dialogOf(page)).getByRole('radio', { name: 'Submissions' }).check();
  const files = Object.entries(texts).map(([name, text]) => ({
    name,
    mimeType: 'application/json',
    buffer: Buffer.from(text),
  }));
  await page.getByLabel('Choose files…', { exact: true }).last().setInputFiles(files);
}

async function grade(page: Page, texts: Record<string, string>): Promise<void> {
  await drop(page, { 'homework.course.json': assignmentFile() });
  await page.getByText(/^Assignment: Homework 3/).waitFor();
  await page.getByLabel('Salt', { exact: true }).fill(SALT);
  await drop(page, texts);
}

const totals = (page: Page) => () => page.locator('.grades-table tbody th + td').allInnerTexts();

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

test('marks from the keyboard reach the feedback, survive a reload, and move in a file', async ({ open }) => {
  const page = await open({ at: '#teach' });
  await grade(page, classFiles());
  await expect.poll(totals(page)).toEqual(['–', '–', '6']);

  await press(page, 'Mark the next one');
  await page.getByText('Your notes: Voters compare logs.').waitFor();
  await expect.poll(() => page.locator('.mark-form blockquote').innerText()).toBe(MARKUP);
  await page.keyboard.type('5\n');
  await page.getByText('Enter a number from 0 to 4.').waitFor();
  await page.keyboard.type('2,5\n');
  await page.keyboard.press('Shift+Enter');
  await page.keyboard.press('Tab');
  await page.keyboard.type('Which <log>?\n1\n');
  await expect.poll(totals(page)).toEqual(['8.5', '7', '6']);

  const zip = unzipSync(await readFile(await saved(page, () => press(page, 'Feedback per student'))));
  const feedback = strFromU8(zip['ana.html']!);
  expect(feedback).toMatch(/2\.5 of 4.*&lt;img src=x&gt;.*Which &lt;log&gt;\?/);
  expect(feedback).not.toContain('Voters compare');

  await press(page, 'Clear');
  await page.reload();
  await grade(page, classFiles('Now I know.'));
  await expect.poll(totals(page)).toEqual(['8.5', '–', '6']);
  await press(page, 'Mark the next one');
  await page.getByText('The text has changed since you gave 1 of 4.').waitFor();
  const marks = await readFile(await saved(page, () => press(page, 'Save marks')), 'utf8');

  await press(page, 'Clear');
  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await grade(page, { ...classFiles(), 'marks.json': marks });
  await page.getByText(/^marks.json is not a submission/).waitFor();
  await expect.poll(totals(page)).toEqual(['–', '–', '6']);
  await drop(page, { 'other.json': marks.replaceAll('"why"', '"removed"') });
  await page.getByText(/^Your file has 2 marks for a task or question that none/).waitFor();
  await drop(page, { 'marks.json': marks });
  await expect.poll(totals(page)).toEqual(['8.5', '7', '6']);
  await expect.poll(() => page.getByText(/^Your file has/).count()).toBe(0);
});

test('an exercise that was shared by its own link is graded, and its run can be watched', async ({
  open,
}) => {
  const page = await open({ at: '#teach' });
  await page.evaluate(
    (text) => localStorage.setItem('raft-playground.linked-exercise straggler', text),
    sealed({}, ''),
  );
  await drop(page, classFiles());
  await expect.poll(totals(page)).toEqual(['–', '–', '6']);

  await press(page, 'Mark the next one');
  await press(page, 'Watch the run');
  await page.getByText('This is the run that Ana submitted.').first().waitFor();
  await press(page, 'Back to grades');
  await page.getByRole('heading', { name: 'Ana: The straggler' }).waitFor();

  await press(page, 'Watch the run');
  const note = page.getByRole('button', { name: 'Back to grades' }).filter({ hasText: 'Back to grades' });
  await note.waitFor();
  await page.goBack();
  await page.getByRole('heading', { name: 'Ana: The straggler' }).waitFor();
  await expect.poll(() => note.count()).toBe(0);
});

test('the teacher overrules the grader, and releases her answers and reasons', async ({ open }) => {
  const page = await open({ at: '#teach' });
  await grade(page, {
    'ana.json': submission({ who: 's1', when: 'about 1165' }),
    'ben.json': submission({ who: 's1', when: '1165' }, { studentName: 'Ben' }),
  });
  await expect.poll(totals(page)).toEqual(['3', '4']);

  await page.getByRole('button', { name: /^30 %/ }).click();
  await press(page, 'Change points: question 2');
  await page.keyboard.type('0,5');
  await page.keyboard.press('Tab');
  await page.keyboard.type('No <words>.\n');
  await expect.poll(totals(page)).toEqual(['3.5', '4']);

  await page.getByRole('radio', { name: 'Answers', exact: true }).check();
  await press(page, 'Accept for everybody: S1');
  await page.getByRole('radio', { name: 'Students' }).check();
  await expect.poll(totals(page)).toEqual(['5.5', '6']);

  const feedback = async () => {
    const zip = unzipSync(await readFile(await saved(page, () => press(page, 'Feedback per student'))));
    return strFromU8(zip['ana.html']!);
  };
  const plain = await feedback();
  expect(plain).toMatch(/5\.5 of 10.*accepted this answer.*set these points.*No &lt;words&gt;/);
  expect(plain).not.toMatch(/S2, S3|Voters compare|restart S1/);

  await page.getByRole('switch', { name: 'With answers and reasons' }).check();
  const explained = await feedback();
  expect(explained).toMatch(/S2, S3.*1165 ± 5 ms.*At 1,100 ms: restart S1.*Voters compare logs/);
});

test('a class list is decoded, confirmed, matched by hand and saved', async ({ open }) => {
  const page = await open({ at: '#teach' });
  const expectAccessible = async () => {
    const found = await violations(page, true);
    expect(found).toEqual([]);
  };
  const gradebook = async () => readFile(await saved(page, () => press(page, 'Save gradebook')), 'utf8');
  await grade(page, {
    'jo.json': submission(RIGHT, { studentName: 'Jörg Şahin' }),
    'peggy.json': submission(RIGHT, { studentName: 'Peggy' }),
  });
  await expect.poll(totals(page)).toEqual(['6', '6']);

  await drop(page, {
    'class.csv': Buffer.from('Name;ID\nJ\xf6rg \xdeahin;007\nMargaret Lee;008\n', 'latin1'),
  });
  await page.getByText('Jörg Þahin;007').waitFor();
  await expectAccessible();
  await page.getByLabel('Encoding', { exact: true }).selectOption('Turkish (Windows-1254)');
  await page.getByText('Jörg Şahin;007').waitFor();
  await press(page, 'Use this encoding');

  await page.getByText('Students are matched by “Name”, “ID”.').waitFor();
  await expect.poll(() => page.getByRole('button', { name: 'Save gradebook' }).isDisabled()).toBe(true);
  await expectAccessible();
  await press(page, 'Use these columns');

  await press(page, 'Choose the student…');
  await page.getByLabel('Who is Peggy?').selectOption({ label: 'Margaret Lee (008, row 3)' });
  await expectAccessible();
  await press(page, 'Match');
  const fromText = await gradebook();
  expect(fromText).toBe('\ufeffName;ID;Homework 3\r\nJörg Şahin;007;6\r\nMargaret Lee;008;6\r\n');

  const rows = [
    ['Name', 'ID'],
    ['Jörg Şahin', '007'],
    ['Margaret Lee', '008'],
  ];
  await drop(page, { 'class.xlsx': workbookOf({ 'Class B': [['Name'], ['Ulla Berg']], 'Class A': rows }) });
  await page.getByText(/sheet “Class A”.*C1 to C3.*cell C1/).waitFor();
  await page.getByLabel('Worksheet').selectOption('Class B');
  await page.getByText(/0 of 1 student graded/).waitFor();
  await expectAccessible();
  await page.getByLabel('Worksheet').selectOption('Class A');
  const fromWorkbook = await gradebook();
  expect(fromWorkbook).toBe('\ufeffName,ID,Homework 3\r\nJörg Şahin,007,6\r\nMargaret Lee,008,6\r\n');
});
