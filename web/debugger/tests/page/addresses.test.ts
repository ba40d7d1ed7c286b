/** The addresses and assignments that lead to the workbench. */
import { ACTIVITIES } from '../../../src/site/catalog';
import { test } from '../../../tests/page/page';
import { dialogOf, linkOfTeacher, writesExercise } from '../../../tests/parts/teach';
import { testDebugPanel } from '../../../tests/page/debug-panel';

testDebugPanel('#write', 'Your program');

test('#write opens its part of the page, which links to the manual', async ({ visit }) => {
  const { page } = await visit({ panels: null, at: '#write' });
  await page.getByRole('heading', { name: 'Write Raft' }).waitFor();
  await page.locator('a[href="manual/programs.html"]').waitFor();
});

const STEPS = ACTIVITIES.filter(({ kind }) => kind === 'code');

test.for(STEPS)('$address opens its activity in a new tab', async ({ address, title }, { open }) => {
  const page = await open({ panels: null, at: address });
  await page.getByRole('button', { name: 'Python' }).click();
  await page.locator('.bench-head h2', { hasText: title }).waitFor();
});

test('a teacher adds a step of her own to an assignment, and a student opens it from the list', async ({
  open,
}) => {
  const teacher = await open({ at: '#teach' });
  const dialog = await dialogOf(teacher);
  await writesExercise(teacher);
  await dialog.getByRole('radio', { name: 'Coding step' }).check();
  await dialog.getByLabel('ID, used in submissions').waitFor();
  await dialog.getByLabel('Title').fill('Vote with care');
  await dialog.getByRole('button', { name: 'Add to the assignment' }).click();
  const link = await linkOfTeacher(teacher);

  for (const title of ['Vote with care', 'Answer a vote']) {
    const page = await open({ at: new URL(link).hash });
    await page.getByRole('region', { name: 'Assignment' }).getByRole('button', { name: title }).click();
    if (title === 'Answer a vote') await page.getByRole('button', { name: 'Python', exact: true }).click();
    await page.getByRole('region', { name: 'Coding step' }).waitFor();
    await page.getByRole('region', { name: 'Assignment' }).waitFor({ state: 'detached' });
    await page.getByRole('heading', { name: title }).first().waitFor();
  }
});
