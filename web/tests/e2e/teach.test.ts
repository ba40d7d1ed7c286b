/** The exercise editors, which need a real text cursor and a layout. */
import { expect } from 'vitest';
import { addsQuestion, asksWhoCanWin, editorOf, press } from '../parts/ask';
import { dialogOf, writesExercise } from '../parts/teach';
import { Person } from '../person';
import { violations } from './axe';
import { test } from './browser';

test('the JSON editor locates an error, and the fixed exercise can be tried and added, and allows what it says', async ({
  open,
}) => {
  const page = await open({ at: '#teach' });
  const dialog = await dialogOf(page);
  await writesExercise(page);
  await dialog.getByRole('radio', { name: 'JSON' }).check();
  await dialog.getByText('is ready').waitFor();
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
  await student.asks('put x 1');
  await student.seesNotice(/"My own" does not allow this\. Allowed: only to S1: choose a replica/);
  await student.asks('to S1: put x 1');
  await card.getByText('1 of 4 actions').waitFor();
});

test("a goal built in the form appears in the exercise's JSON", async ({ open }) => {
  const page = await open({ at: '#teach' });
  const dialog = await dialogOf(page);
  await writesExercise(page);
  await dialog.getByRole('radio', { name: 'Other kinds' }).check();
  await dialog.getByRole('button', { name: 'New run to shrink' }).click();
  for (const [name, option] of Object.entries({ Subject: 'S2', Field: 'up', Value: 'false' }))
    await dialog.getByRole('combobox', { name }).selectOption(option);
  await dialog.getByRole('button', { name: 'Insert' }).click();
  await dialog.getByRole('radio', { name: 'JSON' }).check();
  const text = dialog.getByRole('textbox', { name: 'The exercise, as JSON' });
  await expect.poll(() => text.innerText()).toContain('"holds": "S2.up = false"');
});

test('a teacher’s questions pass axe, and take a student’s typing on a phone', async ({ visit }) => {
  const she = await visit();
  const { page } = she;
  const editor = await asksWhoCanWin(she);
  await addsQuestion(editor, 'Written', 'Why?');
  await editor.getByText('Ready.').waitFor();
  await expect.poll(() => violations(page)).toEqual([]);

  await editor.getByLabel('No run').check();
  await press(editor, 'Copy practice link');
  await editor.getByText('Link copied.').waitFor();
  await page.setViewportSize({ width: 390, height: 844 });
  await page.evaluate(async () => void (location.href = await navigator.clipboard.readText()));

  // The second text goes in at the cursor, which saving must not move.
  const answer = page.getByRole('textbox', { name: '2. Why?' });
  await answer.pressSequentially('is behind.');
  await answer.press('Home');
  await page.keyboard.type('S1 ');
  await page.reload();
  await expect.poll(() => answer.inputValue()).toBe('S1 is behind.');
  await expect.poll(() => she.replica('S1').isVisible()).toBe(false);
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  await expect.poll(() => violations(page)).toEqual([]);
});

test('the editor asks before the first answer key, which then stays out of the storage and the history', async ({
  visit,
}) => {
  const she = await visit({
    before: (tab) => Promise.resolve(tab.on('dialog', (dialog) => void dialog.accept())),
  });
  const { page } = she;
  await page.evaluate(() => localStorage.removeItem('raft-playground.may-store-secrets'));
  await she.loadsAgain();
  const storage = () => page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state]));

  await she.picks('Tools', 'Write questions for students');
  await editorOf(she).getByText('May this browser store').waitFor();
  await expect.poll(() => editorOf(she).getByLabel('Title').count()).toBe(0);
  await press(editorOf(she), 'Keep them in files only');
  await she.loadsAgain();

  await (await asksWhoCanWin(she)).getByText('Draft only in this tab').waitFor();
  await page.reload();
  await expect.poll(storage).not.toContain('Who can win the next');
});
