/** An assignment with puzzles and points, from the teacher's form to one submission file and its grades. */
import { readFile } from 'node:fs/promises';
import { unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { askExercise } from '../../src/engine/jobs/ask-exercise';
import type { Assignment } from '../../src/share/assignment';
import { assignmentFragment, readAssignmentFile } from '../../src/share/assignment-link';
import { call } from '../command-line';
import { picksTasks, SALT, saved, usesSalt } from '../parts/teach';
import { test } from './page';

const PUZZLES = 'puzzles-v2-winners-easy-2';

const assignmentOn = (page: Page) => page.getByRole('region', { name: 'Assignment' });

test('a student answers her own puzzles, and one file earns their points', async ({ open }) => {
  const teacher = await open({ at: '#teach' });
  const dialog = await picksTasks(teacher);
  await dialog.getByLabel('Title').fill('Week 5');
  await usesSalt(teacher);
  await dialog.getByRole('checkbox', { name: /^Who can win\?/ }).check();
  await dialog.getByRole('textbox', { name: 'Points' }).fill('6');
  await dialog.getByRole('textbox', { name: 'Puzzles' }).fill('2');
  await dialog.getByLabel('Difficulty').selectOption('easy');
  await dialog.getByRole('checkbox', { name: /^Stop the cluster/ }).check();
  await dialog.getByText('2 exercises · 12 points').waitFor();
  await dialog.getByRole('textbox', { name: 'Points' }).first().fill('1');
  await dialog.getByRole('textbox', { name: 'Points' }).first().press('Enter');
  await dialog.getByText('2 exercises · 7 points').waitFor();
  const assignmentFile = await saved(teacher, () =>
    dialog.getByRole('button', { name: 'Save file' }).click(),
  );
  const assignment = readAssignmentFile(await readFile(assignmentFile, 'utf8')) as Assignment;
  expect(assignment.points).toEqual({ 'stop-the-cluster': 1, [PUZZLES]: 6 });

  const student = await open({ at: await assignmentFragment(assignment) });
  const list = assignmentOn(student);
  await list.getByRole('button', { name: /^Who can win\? \(2 easy puzzles\)/ }).click();
  await list.getByText(/Type your name/).waitFor();
  await list.getByLabel('Name or ID').fill('Ann');
  await student.keyboard.press('Tab');
  const [first] = askExercise({
    ask: 'puzzles',
    exercise: PUZZLES,
    key: assignment.key!,
    studentName: 'Ann',
  });
  const winners = first!.answer.question === 'winners' ? first!.answer.winners : [];
  for (const winner of winners) {
    await list.getByRole('checkbox', { name: first!.puzzle.replicas[winner]!.name }).check();
  }
  await list.getByText('1 of 2 answered').waitFor();
  await list.getByLabel('Name or ID').fill('Annabelle');
  await student.keyboard.press('Tab');
  await list.getByRole('button', { name: 'Correct my name' }).click();
  await list.getByRole('button', { name: 'Go back to “Ann”' }).click();
  await list.getByText('1 of 2 answered').waitFor();
  const zip = await saved(student, () => list.getByRole('button', { name: 'Save submission' }).click());
  await list.getByText(/no answer for “Stop the cluster”\. Not fully solved: “Who can win/).waitFor();

  // The simulated browser cannot unpack a zip; `e2e` tests that.
  const answers = unzipSync(await readFile(zip))[`${PUZZLES}.json`];
  await dialog.getByRole('radio', { name: 'Submissions' }).check();
  await dialog
    .getByLabel('Choose files…', { exact: true })
    .last()
    .setInputFiles([{ name: 'ann.json', buffer: Buffer.from(answers!), mimeType: 'application/json' }]);
  await dialog.getByRole('button', { name: /^50 %/ }).click();
  await dialog.getByText('Puzzle 2, with the answer and the solution').waitFor();
  const grades = await saved(teacher, () => dialog.getByRole('button', { name: 'Grades as CSV' }).click());
  const [head, ann] = (await readFile(grades, 'utf8')).split('\r\n');
  expect(head).toBe(
    '\ufeffStudent,Stop the cluster,Who can win? (2 easy puzzles),Total,Out of,Missing,Notes',
  );
  expect(ann).toBe('Ann,missing,3,3,7,Stop the cluster,');

  await dialog
    .getByLabel('Choose files…', { exact: true })
    .last()
    .setInputFiles([
      { name: 'class.csv', buffer: Buffer.from('Name\nAnn <i>Lee\nBob\n'), mimeType: 'text/csv' },
    ]);
  await dialog.getByRole('button', { name: 'Confirm all with a single candidate (1)' }).click();
  await dialog.getByText('typed “Ann”').waitFor();
  await expect.poll(() => dialog.getByRole('button', { name: 'Save gradebook' }).isDisabled()).toBe(true);
  await dialog.getByRole('button', { name: 'Use these columns' }).click();
  const gradebook = await saved(teacher, () =>
    dialog.getByRole('button', { name: 'Save gradebook' }).click(),
  );
  const filled = await readFile(gradebook, 'utf8');
  expect(filled).toBe('Name,Week 5\nAnn <i>Lee,3\nBob,\n');

  await dialog.getByRole('switch', { name: 'With answers and reasons' }).check();
  const feedback = await saved(teacher, () =>
    dialog.getByRole('button', { name: 'Feedback per student' }).click(),
  );
  const pages = Object.values(unzipSync(await readFile(feedback))).map((bytes) =>
    Buffer.from(bytes).toString(),
  );
  expect(pages).toEqual([expect.stringContaining('Ann &lt;i&gt;Lee <span>3 of 7')]);
  expect(pages[0]).toContain(first!.solution[0]!.text);

  const { stdout } = await call(['verify', zip, '--exercise', assignmentFile, '--salt', SALT, '--csv', '-']);
  expect(stdout).toMatch(/,points,max_points\r\n.*,Ann,puzzles-v2-winners-easy-2,unsolved,0\.5,.*,3,6\r\n$/);
});

test('after an answer changes, the page says to save again, and then to submit the newest file', async ({
  open,
}) => {
  const exercises = [{ id: PUZZLES }, { id: 'stop-the-cluster' }];
  const page = await open({ at: await assignmentFragment({ title: 'Week 5', lessons: [], exercises }) });
  const list = assignmentOn(page);
  const reminder = /save your submission again/;

  async function save(): Promise<void> {
    await saved(page, () => page.getByRole('button', { name: 'Save submission' }).click());
    await page.getByText(/Submit the newest file/).waitFor();
    await expect.poll(() => page.getByText(reminder).count()).toBe(0);
  }

  await list.getByLabel('Name or ID').fill('Ann');
  await page.keyboard.press('Tab');
  await list.getByRole('button', { name: /^Who can win/ }).click();
  await list.getByRole('checkbox', { name: 'S1' }).check();
  await save();

  await list.getByRole('checkbox', { name: 'S2' }).check();
  await list.getByText(reminder).waitFor();
  await expect.poll(() => page.getByText(/Saved as/).count()).toBe(0);
  await page.reload();
  await list.getByText(reminder).waitFor();
  await save();

  await list.getByLabel('Name or ID').fill('Annabelle');
  await page.keyboard.press('Tab');
  await list.getByRole('button', { name: 'Correct my name' }).click();
  await list.getByText(reminder).waitFor();
  await list.getByRole('button', { name: 'Go back to “Ann”' }).click();
  await expect.poll(() => page.getByText(reminder).count()).toBe(0);

  // The reminder follows the student to an exercise's card, and back.
  await list.getByRole('button', { name: /^Stop the cluster/ }).click();
  await page.getByRole('button', { name: 'Add to submission' }).click();
  await page.locator('.submission').getByText(reminder).waitFor();
  await page.getByRole('button', { name: 'Show all tasks' }).click();
  await list.getByText(reminder).waitFor();
});

test('each task says how long it takes and what protects it, and has a preview', async ({ open }) => {
  const dialog = await picksTasks(await open({ at: '#teach' }));
  const task = (title: string) => dialog.locator('.task-row', { hasText: title });
  await expect.poll(() => task('Stop the cluster').innerText()).toMatch(/5 min.*Same for all/s);
  await expect.poll(() => task('Answer a vote').innerText()).toContain('Page can reveal it');
  await expect
    .poll(() => task('Find the bug').innerText())
    .toMatch(/Varies by student.*Page hides the solution/s);
  await dialog.getByRole('button', { name: 'Preview of Stop the cluster' }).click();
  await task('Stop the cluster').getByRole('list', { name: 'Goal' }).waitFor();
  await task('Stop the cluster')
    .getByText(/a copied answer passes under another name/)
    .waitFor();
});
