/** A teacher's drawing and "What if?" tasks, from the form to the grades. */
import { readFile } from 'node:fs/promises';
import { strFromU8, unzipSync } from 'fflate';
import { expect } from 'vitest';
import type { Assignment } from '../../src/share/assignment';
import { assignmentFragment, readAssignmentFile } from '../../src/share/assignment-link';
import { claimsWork } from '../learner';
import { picksTasks, saved } from '../parts/teach';
import { test } from './page';

test('a drawing and a change go into an assignment, and come back graded with solutions', async ({
  open,
}) => {
  const teacher = await open({ at: '#teach' });
  const dialog = await picksTasks(teacher);
  const press = (name: string | RegExp) => dialog.getByRole('button', { name }).click();
  await dialog.getByLabel('Title').fill('Week 6');
  await press('Add your own drawing…');
  await dialog.getByLabel('Logs, or a link to a drawing').fill('1 2\n1 2\n?\nno later term');
  await dialog.getByLabel('Question', { exact: true }).selectOption('winners');
  await dialog.getByText(/depends on an unknown log/).waitFor();
  await dialog.getByLabel('Question', { exact: true }).selectOption('safe');
  await dialog.getByText(/Up to index 2/).waitFor();
  await press('Add this question');
  await dialog.getByRole('button', { name: 'What if?', exact: true }).click();
  await dialog.getByRole('checkbox', { name: /^Vote without comparing logs/ }).check();
  await dialog.getByText('2 exercises').waitFor();
  const assignment = readAssignmentFile(
    await readFile(await saved(teacher, () => press('Save file')), 'utf8'),
  ) as Assignment;

  const student = await open({ at: await assignmentFragment(assignment) });
  const list = student.getByRole('region', { name: 'Assignment' });
  await list.getByRole('button', { name: /^What if: Vote without/ }).click();
  await list.getByRole('radio', { name: 'Loses data' }).check();
  await list.getByText('Needs a run', { exact: true }).waitFor();
  await list.getByRole('button', { name: /^What if: Vote without/ }).click();
  await list.getByRole('button', { name: /drawing 1/ }).click();
  await list.getByRole('radio', { name: '2', exact: true }).check();
  await list.getByText('1 of 1 answered').waitFor();
  // Everyone gets the same drawing, so its answer stays when the name changes.
  await claimsWork(list, 'Somebody');
  await list.getByLabel('Name or ID').fill('Ann');
  await student.keyboard.press('Tab');
  await list.getByRole('button', { name: 'Correct my name' }).click();
  const zip = await saved(student, () => list.getByRole('button', { name: 'Save submission' }).click());
  await list.getByText(/Not fully solved: “What if/).waitFor();

  const files = Object.entries(
    unzipSync(await readFile(zip), { filter: ({ name }) => name.endsWith('.json') }),
  ).map(([name, bytes]) => ({
    name,
    buffer: Buffer.from(bytes),
    mimeType: 'application/json',
  }));
  expect(files.map(({ buffer }) => (JSON.parse(String(buffer)) as { tag: string }).tag)).toEqual([
    'Ann',
    'Ann',
  ]);
  await dialog.getByRole('radio', { name: 'Submissions' }).check();
  await dialog.getByLabel('Choose files…', { exact: true }).last().setInputFiles(files);
  await press(/^50 %/);
  await dialog.getByText('Answered:').waitFor();
  await dialog.getByRole('switch', { name: 'With answers and reasons' }).check();
  const feedback = await saved(teacher, () => press('Feedback per student'));
  const page = strFromU8(Object.values(unzipSync(await readFile(feedback)))[0]!);
  expect(page).toMatch(/1\.5 of 2.*No term after 2.*Expected answer:<\/b> Loses data.*In Raft/s);
});
