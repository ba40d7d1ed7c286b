/** Ready homeworks beside a teacher's own assignments. */
import { readFile } from 'node:fs/promises';
import { strFromU8, unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { beforeAll, expect } from 'vitest';
import { LECTURE_HOMEWORK, PART_HOMEWORKS } from '../../src/grading/ready-homework';
import { marksFileOf } from '../../src/grading/class/marks/marks-file';
import type { Assignment } from '../../src/share/assignment';
import { assignmentFileOf, readAssignmentFile, readAssignmentLink } from '../../src/share/assignment-link';
import { RECORD_FILE } from '../../src/share/submission-files';
import { call } from '../command-line';
import { answersTo } from '../homework';
import { dialogOf, picksTasks, saved } from '../parts/teach';
import releasedBrowser from '../stored/browser-of-teacher-1.1.json';
import { realCore } from '../unit/real-core';
import { zipOf } from '../zips';
import { test } from './page';

const [FIRST, SECOND, THIRD] = PART_HOMEWORKS as [Assignment, Assignment, Assignment];

const CARDS = [
  ...PART_HOMEWORKS.map((homework, nth) => ({ card: `Part ${nth + 1}`, homework })),
  { card: 'The whole lecture', homework: LECTURE_HOMEWORK },
];

beforeAll(async () => void (await realCore())());

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

const tab = (page: Page, name: string) => page.getByRole('radio', { name });

const totals = (page: Page) => () => page.locator('.grades-table tbody th + td').allInnerTexts();

const BLANK = expect.not.stringMatching(/\d/) as string;

async function drop(page: Page, ...submissions: Record<string, string | Uint8Array>[]): Promise<void> {
  const files = submissions
    .flatMap((one) => Object.entries(one))
    .map(([name, text]) => ({ name, mimeType: 'application/json', buffer: Buffer.from(text) }));
  await tab(page, 'Ready to teach').check();
  await page.locator('.ready input[type="file"]').setInputFiles(files);
}

async function copyOf(page: Page, card: string): Promise<Assignment> {
  await page
    .getByRole('region', { name: card })
    .getByRole('button', { name: 'Make a private copy…' })
    .click();
  const file = await saved(page, () => press(page, 'Save file'));
  return readAssignmentFile(await readFile(file, 'utf8')) as Assignment;
}

test.for(CARDS)(
  'a private copy of $card has a salt, and leaves the original alone',
  async ({ card, homework }, { open }) => {
    const page = await open({ at: '#teach' });
    const copy = await copyOf(page, card);
    const points: unknown = JSON.parse(JSON.stringify(homework.points).replace('replica-v1', 'replica-v2'));
    expect(JSON.stringify(copy)).not.toContain('replica-v1');
    expect(copy).toMatchObject({ points, lessons: homework.lessons });
    expect(copy.key).toHaveLength(64);
    expect(copy.identity).toMatch(/^[0-9a-f]{16}$/);

    await page.getByRole('textbox', { name: 'Points' }).first().fill('1');
    await page
      .getByRole('button', { name: /^Remove / })
      .last()
      .click();
    await tab(page, 'Ready to teach').check();
    await page.getByRole('region', { name: card }).getByRole('button', { name: /^Copy/ }).click();
    const copied = async () =>
      readAssignmentLink(new URL(await page.evaluate(() => navigator.clipboard.readText())).hash);
    await expect.poll(copied).toEqual(homework);
  },
);

test('a task that joins a private copy starts with the points of the others', async ({ open }) => {
  const page = await open({ at: '#teach' });
  const before = await copyOf(page, 'Part 3');
  await press(page, 'Add a task');
  await page.getByRole('checkbox', { name: /^Stop the cluster/ }).check();

  const file = await saved(page, () => press(page, 'Save file'));
  const { points } = readAssignmentFile(await readFile(file, 'utf8')) as Assignment;
  expect(points).toEqual({ ...before.points, 'stop-the-cluster': 10 });
});

test('feedback says how to solve a task only with the answers', async ({ open }) => {
  const page = await open({ at: '#teach' });
  const { 'stale-read.json': _, ...answers } = answersTo(THIRD);
  await drop(page, answers);
  await expect.poll(totals(page)).toEqual(['20']);

  async function feedback(): Promise<string> {
    const zip = await readFile(await saved(page, () => press(page, 'Feedback per student')));
    return strFromU8(Object.values(unzipSync(zip))[0]!);
  }

  await expect.poll(feedback).not.toContain('How to solve it');
  await page.getByRole('switch', { name: 'With answers and reasons' }).check();
  await expect.poll(feedback).toContain('How to solve it');
});

test('a private copy has a salt, even if a reload has lost the one that was never stored', async ({
  open,
}) => {
  const page = await open({ at: '#teach', asksToStore: true });
  await page.getByRole('button', { name: 'Make a private copy…' }).first().click();
  await page.getByRole('button', { name: 'Store them' }).waitFor();
  await page.reload();
  await press(page, 'Store them');

  const file = await saved(page, () => press(page, 'Save file'));
  const copy = readAssignmentFile(await readFile(file, 'utf8')) as Assignment;
  expect(copy.key).toHaveLength(64);
});

test('a ready homework and its private copy are each graded with their own salt', async ({ open }) => {
  const page = await open({ at: '#teach' });
  const copy = await copyOf(page, 'Part 2');

  await drop(page, answersTo(SECOND));
  await expect.poll(totals(page)).toEqual(['50']);

  await drop(page, answersTo(copy, 'Bob'));
  await expect.poll(totals(page)).toEqual(['50']);
  await press(page, 'Grade that assignment instead');
  await expect.poll(totals(page)).toEqual(['20']);

  // In a tie, the teacher's own assignment is graded.
  await press(page, 'Clear');
  await drop(page, answersTo(SECOND), answersTo(copy, 'Bob'));
  await expect.poll(totals(page)).toEqual(['20']);
});

test('of several homeworks in one drop, the most frequent is graded, and the others are offered', async ({
  open,
}) => {
  const page = await open({ at: '#teach' });
  await drop(page, answersTo(SECOND), answersTo(THIRD, 'Bob'), answersTo(THIRD, 'Cy'));
  await expect.poll(totals(page)).toEqual(['30', '30']);

  await press(page, 'Grade that assignment instead');
  await expect.poll(totals(page)).toEqual(['50']);
});

test('next week’s submission is set aside, and each homework has its total', async ({ open }) => {
  const page = await open({ at: '#teach' });
  await drop(page, { 'second.zip': zipOf(answersTo(SECOND)) });
  await expect.poll(totals(page)).toEqual(['50']);

  await drop(page, { 'third.zip': zipOf(answersTo(THIRD)) });
  await page.getByText(/for “Raft homework 3.*”. That work is set aside/).waitFor();
  await expect.poll(totals(page)).toEqual(['50']);
  await press(page, 'Grade that assignment instead');
  await expect.poll(totals(page)).toEqual(['30']);
});

test('old points for a missing task are only offered, unless they come from a file', async ({ open }) => {
  const at = Date.UTC(2020, 2, 1);
  const mark = { assignment: THIRD.identity!, task: 'stale-read', name: 'Ann', share: 1, comment: 'Ill', at };
  const marks = { 'a.marks.json': marksFileOf([{ kind: 'missing', ...mark }]) };
  const { 'stale-read.json': _, ...answers } = answersTo(THIRD);
  const answeredAfter = (...days: number[]) => {
    const tasks = { 'applied-twice': { dates: days.map((day) => at + day * 86_400_000) } };
    return { 'ann.zip': zipOf({ ...answers, [RECORD_FILE]: JSON.stringify({ tasks }) }) };
  };

  const page = await open({ at: '#teach' });
  await drop(page, marks);
  await page.getByText('Read 1 mark from your file').waitFor();
  for (const days of [[365], [], [120, 365]]) {
    await drop(page, answeredAfter(...days));
    await page.getByText(/You gave 10 of 10 for “A stale read” on March 1, 2020/).waitFor();
    await expect.poll(totals(page)).toEqual(['30']);
    await press(page, 'Clear');
  }

  await drop(page, answeredAfter(121, 365));
  await page.getByText(/On March 1, 2020, you gave/).waitFor();
  await expect.poll(totals(page)).toEqual(['–']);
  await press(page, 'Ann');
  await expect.poll(totals(page)).toEqual(['30']);

  // A student who repeats the course has the same account.
  const uploader = 'Canvas 103 leeann';
  await press(page, 'Clear');
  await drop(page, { 'b.marks.json': marksFileOf([{ kind: 'missing', ...mark, uploader, at: at + 2 }]) });
  await page.getByText('Read 1 mark from your file').waitFor();
  await page.reload();
  await drop(page, { 'all.zip': zipOf({ 'leeann_103_9001_ann.zip': answeredAfter(365)['ann.zip'] }) });
  for (const left of [2, 1]) {
    await page.getByText(`Whose is this? (${left})`).waitFor();
    await expect.poll(totals(page)).toEqual(['–']);
    await page.getByRole('button', { name: 'Somebody else' }).first().click();
  }
  await expect.poll(totals(page)).toEqual(['20']);
});

test('the lecture’s box lists its own tasks, and a private copy keeps its order', async ({ open }) => {
  const page = await open({ at: '#teach' });
  const box = page.getByRole('region', { name: 'The whole lecture' });
  await expect.poll(() => box.innerText()).toMatch(/A different homework.*Can it occur\?.*A stale read/s);

  const { exercises } = await copyOf(page, 'Part 1');
  expect(exercises.slice(1)).toEqual(FIRST.exercises.slice(1));
});

test('another browser asks for a private copy’s file and salt, and gives no zero meanwhile', async ({
  open,
}) => {
  const first = await open({ at: '#teach' });
  const copy = await copyOf(first, 'Part 2');
  const salt = await first.getByLabel('Salt', { exact: true }).inputValue();

  const page = await open({ at: '#teach' });
  await drop(page, answersTo(copy));
  await page.getByText(/This browser doesn’t have its tasks and points/).waitFor();
  await expect.poll(totals(page)).toEqual([BLANK]);

  await drop(page, { 'copy.course.json': assignmentFileOf(copy) });
  await page.getByText(/^Enter the salt for/).waitFor();
  await page.getByLabel('Salt', { exact: true }).fill(salt);
  await press(page, 'Regrade with this salt');
  await expect.poll(totals(page)).toEqual(['20']);
});

test('the salt of an assignment that was graded earlier is not used for the next private copy', async ({
  open,
}) => {
  const page = await open({ at: '#teach' });
  const earlier = await copyOf(page, 'Part 3');
  await drop(page, { 'earlier.course.json': assignmentFileOf(earlier) });
  await page.getByText(/earlier\.course\.json/).waitFor();
  await drop(page, answersTo(earlier));
  await expect.poll(totals(page)).toEqual(['30']);
  await press(page, 'Clear');

  await tab(page, 'Ready to teach').check();
  await drop(page, answersTo(await copyOf(page, 'Part 2')));
  await expect.poll(totals(page)).toEqual(['20']);
});

test('a teacher who edited the homework’s file can grade either version', async ({ open }) => {
  const page = await open({ at: '#teach' });
  const form = await picksTasks(page);
  const edited = { ...LECTURE_HOMEWORK, points: { ...LECTURE_HOMEWORK.points, 'figure-8': 40 } };
  const buffer = Buffer.from(assignmentFileOf(edited));
  await form
    .getByLabel('Add files…')
    .setInputFiles([{ name: 'a.course.json', mimeType: 'application/json', buffer }]);
  await form.getByText(/is open for editing/).waitFor();

  await drop(page, answersTo(LECTURE_HOMEWORK));
  await expect.poll(totals(page)).toEqual(['120']);
  await press(page, 'Grade the unchanged homework instead');
  await expect.poll(totals(page)).toEqual(['100']);
  await press(page, 'Grade your own version instead');
  await expect.poll(totals(page)).toEqual(['120']);
});

test('the form lists only the chosen tasks, and shows the salt once a task needs it', async ({ open }) => {
  const page = await open({ at: '#teach' });
  const form = await picksTasks(page);
  const showsSalt = () => form.getByLabel('Salt', { exact: true }).isVisible();

  await form.getByRole('checkbox', { name: /^Stop the cluster/ }).check();
  await form.getByText('1 exercise').waitFor();
  await expect.poll(showsSalt).toBe(false);
  await form.getByRole('checkbox', { name: /^Who can win\?/ }).check();
  await expect.poll(showsSalt).toBe(true);

  await press(page, 'Done');
  await expect
    .poll(() => form.locator('.task-name > span').allInnerTexts())
    .toEqual(['Stop the cluster', 'Who can win?']);
});

test('released addresses open their tabs, and a teacher with an assignment lands on it', async ({ open }) => {
  const page = await open({ at: '#learn' });
  await page.evaluate((stored) => {
    for (const [key, text] of Object.entries(stored)) localStorage.setItem(key, text);
  }, releasedBrowser.localStorage);
  await page.reload();

  for (const [address, name] of [
    ['#teach.hand-ins', 'Submissions'],
    ['#teach.set-up', 'Your assignments'],
    ['#teach.write', 'Write an exercise'],
    ['#teach.exam', 'Print an exam'],
    ['#teach', 'Your assignments'],
  ] as const) {
    await page.evaluate((hash) => (location.hash = hash), address);
    await expect.poll(() => tab(page, name).isChecked()).toBe(true);
  }
  const form = await dialogOf(page);
  await expect.poll(() => form.getByLabel('Title').inputValue()).toBe('Quiz');
  await form.getByRole('button', { name: 'Remove Stop the cluster' }).waitFor();
});

test('verify suggests --homework, and refuses an unknown one or a salt', async () => {
  const answer = answersTo(THIRD)['stale-read.json'];
  for (const [options, message] of [
    [[], 'pass --homework 3'],
    [['--homework', '4'], 'must be one of 1, 2, 3, lecture'],
    [['--homework', '3', '--salt', 'x'], 'has no salt'],
  ] as const) {
    const { stderr } = await call(['verify', '-', ...options], answer);
    expect(stderr).toContain(message);
  }
});
