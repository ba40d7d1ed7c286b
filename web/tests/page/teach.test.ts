/** An assignment's round trip from the teacher to a student and back. */
import { readFile } from 'node:fs/promises';
import { unzipSync } from 'fflate';
import type { Locator } from 'playwright-core';
import { expect } from 'vitest';
import type { Assignment } from '../../src/share/assignment';
import { readAssignmentLink } from '../../src/share/assignment-link';
import { claimsWork } from '../learner';
import { call } from '../command-line';
import { dialogOf, linkOfTeacher, SALT, saved, writesExercise } from '../parts/teach';
import { Person } from '../person';
import { test } from './page';

const part = (card: Locator, says: string): Locator =>
  card.getByRole('list', { name: 'Goal' }).getByRole('listitem').filter({ hasText: says });

const seesMet = (card: Locator, says: string) =>
  expect.poll(() => part(card, says).innerText(), { message: says }).toMatch(/: met$/);

/**
 * Isolates the leader S1, makes S3 a candidate, sends S1 a put, and heals. Each action happens while paused.
 */
async function solves(she: Person, card: Locator): Promise<void> {
  await she.setSpeed('1/4');
  await she.play();
  await she.seesLeader();
  await she.pause();
  await she.clicks('S1');
  await she.page.keyboard.press('i');
  await expect.poll(() => she.sides()).not.toEqual([]);
  await she.clicks('S3');
  await she.page.keyboard.press('t');
  await she.play();
  await expect.poll(() => she.leaders()).toHaveLength(2);
  await she.pause();
  await she.asks('to S1: put x 1');
  await she.play();
  await seesMet(card, 'the older leader has an uncommitted entry');
  await she.pause();
  await she.picks('Network', 'Heal');
  await she.play();
  await seesMet(card, 'In the end one replica leads');
  await she.pause();
  await seesMet(card, 'In the end one replica leads');
}

test('a teacher makes a link, a student solves its exercise, and the submission is judged', async ({
  visit,
  open,
}) => {
  const teacher = await open({ at: '#teach' });
  const link = await linkOfTeacher(teacher);
  const dialog = await dialogOf(teacher);
  const assignment = await saved(teacher, () => dialog.getByRole('button', { name: 'Save file' }).click());

  const she = await visit({ at: new URL(link).hash });
  const list = she.page.getByRole('region', { name: 'Assignment' });
  await list.getByText('Due: Friday, 18:00').waitFor();
  await list.getByRole('button', { name: /^Two leaders at once/ }).click();
  const card = she.page.getByRole('region', { name: 'Exercise' });
  await card.getByText(/of 5 actions/).waitFor();
  await solves(she, card);
  await claimsWork(card, 'ada');
  const submission = await saved(she.page, () =>
    card.getByRole('button', { name: 'Save submission' }).click(),
  );

  await she.page.getByText(/The file has no answer for “Answer a vote”/).waitFor();
  const ofAssignment = await readFile(assignment);
  const whole = Buffer.from(unzipSync(await readFile(submission))['two-leaders.json']!);
  const files = {
    'week.course.json': ofAssignment,
    'ada.json': whole,
    'broken.json': whole.subarray(0, 100),
  };
  await dialog.getByRole('radio', { name: 'Submissions' }).check();
  await dialog
    .getByLabel('Choose files…', { exact: true })
    .last()
    .setInputFiles(
      Object.entries(files).map(([name, buffer]) => ({ name, buffer, mimeType: 'application/json' })),
    );
  const rows = dialog.getByRole('row');
  await dialog.getByRole('button', { name: /^100 %/ }).click();
  const opened = dialog.getByRole('region', { name: 'Submission' });
  await opened.getByRole('heading', { name: 'ada: Two leaders at once' }).waitFor();
  await opened.getByText('isolate S1', { exact: true }).waitFor();
  await dialog.getByText('1 file without a student or an exercise.').waitFor();
  const grades = await saved(teacher, () => dialog.getByRole('button', { name: 'Grades as CSV' }).click());
  const [head, ada] = (await readFile(grades, 'utf8')).split('\r\n');
  expect(head).toBe('\ufeffStudent,Two leaders at once,Answer a vote,Total,Out of,Missing,Notes');
  expect(ada).toBe('ada,1,missing,1,2,Answer a vote,');

  await dialog.getByRole('radio', { name: 'Files' }).check();
  await expect
    .poll(() => rows.filter({ hasText: 'two-leaders' }).innerText())
    .toMatch(/^ada.*solved\s+100 %\s+4/s);
  await expect.poll(() => rows.filter({ hasText: 'truncated' }).count()).toBe(1);
  await expect.poll(() => dialog.getByText('This is not the salt').count()).toBe(0);
  const table = await saved(teacher, () => dialog.getByRole('button', { name: 'Files as CSV' }).click());
  const lines = await readFile(table, 'utf8');
  expect(lines).toMatch(/,ada,two-leaders,solved,1,4,/);

  const { status, stdout } = await call(['verify', submission, '--exercise', assignment, '--salt', SALT]);
  expect(stdout).toMatch(/: solved, two-leaders of ada/);
  expect(status).toBe(0);
});

test("the teachers' dialog reopens after a reload, until it is closed", async ({ open }) => {
  const page = await open({ at: '#teach' });
  const dialog = page.getByRole('main', { name: 'For teachers' });
  await dialog.waitFor();
  await page.reload();
  await page.getByRole('link', { name: 'Play', exact: true }).click();
  await dialog.waitFor({ state: 'detached' });
  await page.reload();
  await page.getByRole('link', { name: 'Learn', exact: true }).click();
  await page.getByRole('main', { name: 'Learn' }).waitFor();
  await expect.poll(() => dialog.count()).toBe(0);
});

test('an assignment is stored until the student leaves it, and a damaged assignment link is reported', async ({
  open,
}) => {
  const teacher = await open({ at: '#teach' });
  const link = await linkOfTeacher(teacher);
  const page = await open({ at: new URL(link).hash });
  const list = page.getByRole('region', { name: 'Assignment' });
  // Wait until the whole list has loaded.
  await page.getByRole('region', { name: 'Chapters' }).waitFor();
  await new Person(page).loadsAgain();
  await page.keyboard.press('j');
  await list.getByRole('button', { name: 'Leave the assignment' }).click();
  await expect.poll(() => list.count()).toBe(0);
  await page.keyboard.press('Escape');
  await page.evaluate((hash) => (location.hash = hash), new URL(link).hash.slice(0, -8));
  await page.locator('.notice', { hasText: 'The link is damaged or truncated' }).waitFor();
});

test('a teacher builds an exercise from actions on the stage, tries it and shares it as a link', async ({
  visit,
}) => {
  const she = await visit();
  const { page } = she;
  const leader = await she.seesLeader();
  await she.pause();
  await page.keyboard.press(leader.name.slice(1));
  await page.keyboard.press('c');
  await she.standsStill();
  await page.keyboard.press('j');
  await page.getByRole('link', { name: 'Teach', exact: true }).click();
  const dialog = await dialogOf(page);
  await writesExercise(page);
  await dialog.getByRole('radio', { name: 'Other kinds' }).check();
  await dialog.getByRole('button', { name: 'New prediction' }).click();
  await dialog.getByText('Still missing: exercise.text').waitFor();

  await dialog.getByLabel('Title').fill('Without a leader');
  await expect.poll(() => dialog.getByLabel('ID, used in links').inputValue()).toMatch(/^[0-9a-f]{16}$/);
  await dialog
    .getByLabel('Instructions, in Markdown')
    .fill('Crash the leader.\n\nNothing is *committed* then (§5.3).');
  await dialog.getByText(/^Each student gets another seed/).waitFor();
  await dialog.getByLabel('What students do').selectOption('bug');
  await dialog.getByText(/^All students get your seed, but the missing rule/).waitFor();

  await dialog.getByLabel('What students do').selectOption('shrink');
  await dialog.getByRole('button', { name: 'Use the run on the stage' }).click();
  await dialog.getByLabel('Part 1, as students see it').fill('The leader is down.');
  await dialog.getByRole('combobox', { name: 'Subject' }).selectOption(leader.name);
  await dialog.getByRole('combobox', { name: 'Field' }).selectOption('up');
  await dialog.getByRole('combobox', { name: 'Value' }).selectOption('false');
  await dialog.getByRole('button', { name: 'Insert' }).click();
  await dialog.getByText('is ready').waitFor();

  // Switch to JSON and back.
  await dialog.getByRole('radio', { name: 'JSON' }).check();
  const text = dialog.getByRole('textbox', { name: 'The exercise, as JSON' });
  await expect.poll(() => text.textContent()).toContain('"title": "Without a leader"');
  await dialog.getByRole('radio', { name: 'Other kinds' }).check();
  await expect
    .poll(() => dialog.getByLabel('Instructions, in Markdown').inputValue())
    .toMatch(/^Crash the leader\.\n\nNothing/);

  await dialog.getByRole('button', { name: 'Copy link' }).click();
  await dialog.getByText('Link copied.').waitFor();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  const { exercises } = (await readAssignmentLink(new URL(link).hash)) as Assignment;
  expect(exercises).toMatchObject([{ text: expect.stringContaining(`${leader.name}.up = false`) as string }]);
  await dialog.getByRole('button', { name: 'Try it' }).click();
  const card = page.getByRole('region', { name: 'Exercise' });
  await card.getByRole('heading', { name: 'Without a leader' }).waitFor();
  await card.getByRole('button', { name: 'Back to editing' }).click();
  await dialog.getByText('is ready').waitFor();

  const student = await visit({ at: new URL(link).hash });
  await student.page
    .getByRole('region', { name: 'Assignment' })
    .getByRole('button', { name: /^Without/ })
    .click();
  await student.page.getByText('Crash the leader.').waitFor();
});
