/** Code in a student's submission, and in the teacher's class table. */
import { readFile } from 'node:fs/promises';
import { unzipSync } from 'fflate';
import { expect } from 'vitest';
import { askExercise } from '../../../src/engine/jobs/ask-exercise';
import { assignmentFragment } from '../../../src/share/assignment-link';
import { textOfQuestion } from '../../../src/share/single-question';
import { claimsWork } from '../../../tests/learner';
import { dialogOf, saved } from '../../../tests/parts/teach';
import { realCore } from '../../../tests/unit/real-core';
import { test } from '../../../tests/e2e/browser';
import { RECORD_FILE } from '../../../src/share/submission-files';
import { codeSubmissionFile } from '../../../src/share/shared-program';
import { edited } from '../programs/wrong-solutions';

const WHAT_IF = textOfQuestion({
  id: 'any-log',
  title: 'Any log',
  kind: 'what-if',
  task: { question: 'no-log-check' },
});

test('the submission has the checked answer and the latest code, under the name typed last', async ({
  open,
}) => {
  const assignment = {
    title: 'Week 6',
    lessons: [],
    exercises: [{ id: 'shrink-it' }, { text: WHAT_IF }],
    steps: [{ id: 'write-vote' }],
  };
  const page = await open({ at: await assignmentFragment(assignment) });
  const list = page.getByRole('region', { name: 'Assignment', exact: true });
  await list.getByRole('button', { name: /^Any log/ }).click();
  await list.getByRole('radio', { name: 'Loses data' }).check();
  await list.getByText('Needs a run', { exact: true }).waitFor();
  await list.getByRole('button', { name: /^Shrink it/ }).click();
  await page
    .getByRole('region', { name: 'Exercise' })
    .getByRole('button', { name: 'Add to submission' })
    .click();
  await page.getByRole('button', { name: 'Show all tasks' }).click();
  await list.getByRole('button', { name: /^Answer a vote/ }).click();
  await page.getByRole('button', { name: 'JavaScript', exact: true }).click();
  await page.locator('.cm-content').click();
  await page.keyboard.insertText('/* Ada was here */');
  await page.getByRole('link', { name: 'Learn', exact: true }).click();
  await list.getByText('Needs a check').waitFor();
  await list.getByRole('button', { name: 'Save submission' }).click();
  await list.getByText('Enter your name to save a submission.').waitFor();
  await claimsWork(list, 'Ada');
  const zip = await saved(page, () => list.getByRole('button', { name: 'Save submission' }).click());
  await list.getByText(/Your latest code for “Answer a vote” has not passed Check/).waitFor();

  (await realCore())();
  const files = unzipSync(await readFile(zip));
  const textOf = (name: string): string => new TextDecoder().decode(files[name]);
  expect(Object.keys(files)).toEqual(['shrink-it.json', 'any-log.json', 'write-vote.json', RECORD_FILE]);
  expect(askExercise({ ask: 'judge', submission: textOf('shrink-it.json') })).toMatchObject({
    studentName: 'Ada',
    verdict: 'unsolved',
  });
  expect(textOf('write-vote.json')).toMatch(/"tag":"Ada".*Ada was here/);

  // Another computer continues from that file, and saves the same work.
  const elsewhere = await open({ at: await assignmentFragment(assignment) });
  const save = elsewhere.getByRole('button', { name: 'Save submission' });
  await save.evaluate(
    (button, bytes) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([new Uint8Array(bytes)], 'week-6-ada.zip'));
      button.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    },
    [...(await readFile(zip))],
  );
  await elsewhere.getByText('Loaded the submission of Ada.').waitFor();
  await elsewhere.getByText('Needs a run', { exact: true }).waitFor();
  const again = unzipSync(await readFile(await saved(elsewhere, () => save.click())));
  expect(again).toEqual(files);
});

test('a cell of code opens at the method that the student wrote, with its failing line marked', async ({
  open,
}) => {
  const page = await open({ at: '#teach' });
  const dialog = await dialogOf(page);
  await dialog.getByRole('radio', { name: 'Submissions' }).check();
  const program = edited('javascript', 'byIndex) >= 0', 'byIndex) > 0');
  const buffer = Buffer.from(codeSubmissionFile({ step: 'write-vote', studentName: 'Ada', ...program }));
  await dialog
    .locator('input[type=file]:not([webkitdirectory])')
    .first()
    .setInputFiles({ name: 'ada.json', mimeType: 'application/json', buffer });
  await dialog.getByRole('button', { name: /unsolved/ }).click();
  const cell = dialog.getByRole('region', { name: 'Submission', exact: true });
  await cell.getByText('own Check reports this').waitFor();
  await expect.poll(() => cell.locator('pre').innerText()).toMatch(/^\s*onRequestVote\(/);
  await expect.poll(() => cell.locator('mark').innerText()).toContain('voteGranted');
  await cell.getByRole('button', { name: /^Show all/ }).click();
  await cell.getByText('startElection() {').waitFor();
  await expect.poll(() => cell.locator('mark').count()).toBe(1);
});

for (const isAssigned of [true, false]) {
  test(`an edit to saved code asks to save again, ${isAssigned ? 'in' : 'outside'} an assignment`, async ({
    open,
  }) => {
    const assignment = { title: 'Week 6', lessons: [], exercises: [], steps: [{ id: 'write-vote' }] };
    const page = await open({ at: isAssigned ? await assignmentFragment(assignment) : '#step.write-vote' });
    if (isAssigned)
      await page
        .getByRole('region', { name: 'Assignment', exact: true })
        .getByRole('button', { name: /^Answer a vote/ })
        .click();
    await page.getByRole('button', { name: 'JavaScript', exact: true }).click();

    async function edit(): Promise<void> {
      await page.locator('.cm-content').click();
      await page.keyboard.insertText('/* An edit */');
    }

    await edit();
    if (!isAssigned) await page.locator('.workbench').getByRole('button', { name: 'Options' }).click();
    await page.getByText('Submit…').click();
    await claimsWork(page.locator('.workbench'), 'Ada');
    await saved(page, () => page.getByRole('button', { name: 'Save submission' }).click());
    await page.getByText(/Submit the newest file/).waitFor();

    await edit();
    await page.getByText(/save your submission again/).waitFor();
    await expect.poll(() => page.getByText(/Submit the newest file/).count()).toBe(0);
  });
}
