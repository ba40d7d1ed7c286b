/** "You are the replica" for a teacher: from the form to the class table and the feedback. */
import { readFile } from 'node:fs/promises';
import { strFromU8, unzipSync } from 'fflate';
import { expect } from 'vitest';
import { askExercise } from '../../src/engine/jobs/ask-exercise';
import type { Assignment } from '../../src/share/assignment';
import { readAssignmentFile } from '../../src/share/assignment-link';
import { picksTasks, saved, usesSalt } from '../parts/teach';
import { realCore } from '../unit/real-core';
import { test } from './page';

const CASES = 'replica-v2-log-4';

test('the feedback shows the missed cases, and Raft’s answers only if the teacher releases them', async ({
  open,
}) => {
  (await realCore())();
  const teacher = await open({ at: '#teach' });
  const dialog = await picksTasks(teacher);
  const press = (name: string) => dialog.getByRole('button', { name }).click();
  await dialog.getByLabel('Title').fill('Week 6');
  await usesSalt(teacher);
  await press('Preview of You are the replica: the log');
  await dialog.getByText(/sends (a heartbeat|an AppendEntries) with term/).waitFor();

  await dialog.getByRole('checkbox', { name: /^You are the replica: the log/ }).check();
  await dialog.getByRole('textbox', { name: 'Points' }).fill('8');
  await dialog.getByLabel('Cases', { exact: true }).selectOption('4');
  const assignmentFile = await saved(teacher, () => press('Save file'));
  const assignment = readAssignmentFile(await readFile(assignmentFile, 'utf8')) as Assignment;
  expect(assignment.points).toEqual({ [CASES]: 8 });

  // Ann rejects every request, and leaves out the last case.
  const task = { exercise: CASES, key: assignment.key!, studentName: 'Ann' };
  const answers = askExercise({ ask: 'cases', ...task }).map(({ term, role, message }, nth) =>
    nth < 3 ? { term: Math.max(term, message.term), role, reply: false } : null,
  );
  const reviews = askExercise({ ask: 'review_cases', ...task, answers });
  const right = reviews.filter(({ isRight }) => isRight).length;
  const wrong = reviews.find(({ isRight, answer }) => !isRight && answer)!;
  const buffer = Buffer.from(askExercise({ ask: 'submission', ...task, answers }));

  await dialog.getByRole('radio', { name: 'Submissions' }).check();
  await dialog
    .getByLabel('Choose files…', { exact: true })
    .last()
    .setInputFiles([{ name: 'ann.json', buffer, mimeType: 'application/json' }]);
  await dialog.getByRole('button', { name: new RegExp(`^${25 * right} %`) }).click();
  await dialog.getByText('Case 4, with the student’s answer and Raft’s').waitFor();

  const feedback = async (): Promise<string> => {
    const zip = await saved(teacher, () => press('Feedback per student'));
    return strFromU8(Object.values(unzipSync(await readFile(zip)))[0]!);
  };
  const withheld = await feedback();
  expect(withheld).toContain(`You are the replica: the log (4 cases) <span>${2 * right} of 8`);
  expect(withheld.match(/<article>/g)).toHaveLength(4 - right);
  expect(withheld).toContain(wrong.answer);
  expect(withheld).not.toMatch(/Raft’s answer|The rule/);
  expect(withheld).not.toContain(wrong.reasons[0]!.text);

  await dialog.getByRole('switch', { name: 'With answers and reasons' }).click();
  const released = await feedback();
  expect(released).toContain(`<b>Raft’s answer:</b> ${wrong.raft}.`);
  expect(released).toContain(wrong.reasons[0]!.text);
  expect(released.split('<article>').filter((part) => /<b>The rule:<\/b> \S/.test(part))).toHaveLength(
    4 - right,
  );
});
