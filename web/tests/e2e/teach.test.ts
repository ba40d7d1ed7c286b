/** The exercise editor, which needs a real text cursor. */
import { expect } from 'vitest';
import { dialogOf } from '../parts/teach';
import { Person } from '../person';
import { test } from './browser';

test('the JSON editor locates an error, and the fixed exercise can be tried and added, and allows what it says', async ({
  open,
}) => {
  const page = await open({ at: '#teach' });
  const dialog = await dialogOf(page);
  await dialog.getByRole('radio', { name: 'Write an exercise' }).check();
  await dialog.getByText('is ready').waitFor();
  await dialog.getByRole('radio', { name: 'JSON' }).check();
  const text = dialog.getByRole('textbox', { name: 'The exercise, as JSON' });
  // The editor renders only visible lines, after it has measured them.
  await expect.poll(() => text.innerText()).toContain('"some A: A.role');
  const example = await text.innerText();
  const writes = async (changed: string) => {
    await text.click();
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.insertText(changed);
  };
  await writes(example.replace('"some A: A.role', '"some A: A.rule'));
  const wrong = dialog.getByRole('alert').filter({ hasText: 'exercise.goal[2].holds' });
  await wrong.getByText(/rule/).waitFor();
  await wrong.getByRole('button').click();
  const focused = () => page.evaluate(() => document.activeElement?.shadowRoot?.activeElement?.role);
  await expect.poll(focused).toBe('textbox');
  const onlyToS1 = example.replace(/("do": "request",\s*)"most": 1/, '$1"replicas": ["S1"]');
  await writes(onlyToS1.replace('A put survives its leader', 'My own'));
  await dialog.getByText('is ready').waitFor();
  await dialog.getByRole('button', { name: 'Add to the assignment' }).click();
  await dialog.getByRole('button', { name: 'Try it' }).click();
  const card = page.getByRole('region', { name: 'Exercise' });
  await card.getByRole('heading', { name: 'My own' }).waitFor();

  const student = new Person(page);
  await student.seesRun('My own');
  await student.asks('put', { Key: 'x', Value: '1' });
  await student.seesNotice(/"My own" does not allow this\. Allowed: only to S1: choose a replica/);
  await student.client.getByLabel('To', { exact: true }).selectOption('S1');
  await student.asks('put', { Key: 'x', Value: '1' });
  await card.getByText('1 of 4 actions').waitFor();
});

test("a goal built in the form appears in the exercise's JSON", async ({ open }) => {
  const dialog = await dialogOf(await open({ at: '#teach' }));
  await dialog.getByRole('radio', { name: 'Write an exercise' }).check();
  await dialog.getByRole('button', { name: 'New, from the run on the stage' }).click();
  for (const [name, option] of Object.entries({ Subject: 'S2', Field: 'up', Value: 'false' }))
    await dialog.getByRole('combobox', { name }).selectOption(option);
  await dialog.getByRole('button', { name: 'Insert' }).click();
  await dialog.getByRole('radio', { name: 'JSON' }).check();
  const text = dialog.getByRole('textbox', { name: 'The exercise, as JSON' });
  await expect.poll(() => text.innerText()).toContain('"holds": "S2.up = false"');
});
