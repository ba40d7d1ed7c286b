/** A teacher edits an assignment that a student has already answered twice. */
import { expect } from 'vitest';
import { askExercise } from '../../src/engine/jobs/ask-exercise';
import { picksTasks, SALT, saved, usesSalt } from '../parts/teach';
import { realCore } from '../unit/real-core';
import { test } from './page';

function upload(exercise: string, hour: number, isRight: boolean) {
  const key = askExercise({ ask: 'key', salt: SALT });
  const answers = askExercise({ ask: 'puzzles', exercise, key, studentName: 'Ann' }).map(({ answer }) =>
    isRight ? answer : { question: 'winners' as const, winners: [] },
  );
  return {
    name: `Week 5_alee_attempt_2026-12-04-${hour}-00-00_a.json`,
    mimeType: 'application/json',
    buffer: Buffer.from(askExercise({ ask: 'submission', exercise, key, studentName: 'Ann', answers })),
  };
}

test('the form warns of the edit, and the total waits for the teacher’s decisions', async ({ open }) => {
  (await realCore())();
  const teacher = await open({ at: '#teach' });
  const dialog = await picksTasks(teacher);
  const warning = dialog.getByRole('region', { name: 'Changes since you shared' });
  await dialog.getByLabel('Title').fill('Week 5');
  await usesSalt(teacher);
  await dialog.getByRole('checkbox', { name: /^Who can win\?/ }).check();
  await dialog.getByLabel('Difficulty').selectOption('easy');
  await saved(teacher, () => dialog.getByRole('button', { name: 'Save file' }).click());

  await dialog.getByLabel('Title').fill('Week 6');
  await dialog.getByRole('textbox', { name: 'Points' }).fill('6');
  await dialog.getByRole('textbox', { name: 'Points' }).press('Enter');
  await dialog.getByText('1 exercise · 6 points').waitFor();
  await expect.poll(() => warning.count()).toBe(0);

  await dialog.getByRole('textbox', { name: 'Puzzles' }).fill('1');
  await dialog.getByRole('textbox', { name: 'Puzzles' }).press('Enter');
  await warning.getByText('Removed: Who can win? (3 easy puzzles)').waitFor();

  await dialog.getByRole('radio', { name: 'Submissions' }).check();
  await dialog
    .getByLabel('Choose files…', { exact: true })
    .last()
    .setInputFiles([
      upload('puzzles-v2-winners-easy-3', 10, true),
      upload('puzzles-v2-winners-easy-1', 11, false),
      upload('puzzles-v2-winners-easy-1', 12, true),
    ]);
  const total = () => dialog.locator('.grades-table tbody td').first().innerText();
  await dialog.getByRole('switch', { name: /^Count the latest upload/ }).check();
  await expect.poll(total).toBe('–');

  await dialog.getByRole('button', { name: /^Accept 6 of 6/ }).click();
  await expect.poll(total).toBe('6');
});
