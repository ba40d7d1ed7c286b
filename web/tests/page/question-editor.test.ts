/** "Write questions for students", from the teacher's paused run to her students and back. */
import { readFile } from 'node:fs/promises';
import type { Locator } from 'playwright-core';
import { expect } from 'vitest';
import {
  actsOn,
  addsQuestion,
  asksWhoCanWin,
  editorOf,
  makesS1Lead,
  press,
  writesTheStraggler,
} from '../parts/ask';
import { claimsWork } from '../learner';
import { dialogOf, saved, writesExercise } from '../parts/teach';
import type { Person } from '../person';
import { test } from './page';

async function copiedFragment({ page }: Person, within: Locator, button: string): Promise<string> {
  await press(within, button);
  await within.getByText('Link copied.').waitFor();
  return new URL(await page.evaluate(() => navigator.clipboard.readText())).hash;
}

async function shares(teacher: Person): Promise<string> {
  await press(editorOf(teacher), /^(Add to|Update in)/);
  await press(editorOf(teacher), 'Share the assignment');

  const teach = await dialogOf(teacher.page);
  await teach.getByLabel('Title').fill('Homework 3');
  return copiedFragment(teacher, teach, 'Copy link');
}

async function opensTask({ page }: Person, title = /^The straggler/): Promise<Locator> {
  await press(page.getByRole('region', { name: 'Assignment' }), title);
  const card = page.getByRole('region', { name: 'Exercise' });
  await card.locator('.task-question').first().waitFor();
  return card;
}

test('a paused run becomes a task, and a student’s answers reach the gradebook', async ({ visit }) => {
  const teacher = await visit();
  const editor = await writesTheStraggler(teacher);
  await press(editor, '1,700.0 ms');
  await teacher.standsStill();
  await teacher.loadsAgain();
  await editor
    .getByText(
      'Your solution: restart S1, then force an election timeout at S2, then force an election timeout at S1.',
    )
    .waitFor();

  await press(editor, 'Try it');
  const preview = teacher.page.getByRole('region', { name: 'Exercise' });
  await press(preview, 'Show the answer');
  await press(preview, 'Watch it');
  await expect.poll(() => teacher.leaders()).toMatchObject([{ name: 'S1' }]);
  await press(preview, 'Back to editing');

  const ada = await visit({ at: await shares(teacher) });
  const card = await opensTask(ada);
  await expect.poll(() => ada.clock()).toBe(1700);
  await expect.poll(() => card.getByRole('button', { name: 'Show the answer' }).count()).toBe(0);

  await ada.playControls.getByRole('slider', { name: 'Time' }).press('Home');
  await actsOn(ada, 'S1', 't');
  await ada.seesNotice(/starts at 1,700.0 ms/);
  await press(card, 'Go to that moment');

  for (const name of ['S2', 'S4', 'S5']) await card.getByRole('checkbox', { name }).check();
  await makesS1Lead(ada);
  await ada.seesNotice(/You reached the goal/);
  await press(card, 'Start over');
  await press(card, 'Clear your run?');
  await card.getByText(/^0 of 6 actions/).waitFor();

  const why = card.getByRole('textbox', { name: /Why can S1 win later/ });
  await why.fill('长'.repeat(5001));
  await ada.loadsAgain();
  await card.getByText(/The limit is 5,000 characters/).waitFor();
  await expect.poll(() => why.inputValue()).toHaveLength(5001);

  await why.fill('<b>S2</b> repairs its log.');
  await card.getByText('In your submission: answered.').waitFor();
  await claimsWork(card, 'Ada Lovelace');
  const zip = await saved(ada.page, () => press(card, 'Save submission'));

  const teach = await dialogOf(teacher.page);
  await teach.getByRole('radio', { name: 'Submissions' }).check();
  await teach
    .getByLabel('Choose files…', { exact: true })
    .last()
    .setInputFiles([
      { name: 'ada.zip', mimeType: 'application/zip', buffer: await readFile(zip) },
      {
        name: 'gradebook.csv',
        mimeType: 'text/csv',
        buffer: Buffer.from('Name,Homework 3\nAda Lovelace,\n'),
      },
    ]);
  const total = () => teach.locator('.grades-table tbody td').first().innerText();
  await expect.poll(total).toBe('–');

  await press(teach, 'Mark the next one');
  await teach.locator('.mark-form').getByText('<b>S2</b> repairs its log.').waitFor();
  await teach.getByRole('textbox', { name: 'Points' }).fill('2');
  await press(teach, 'Done');
  await expect.poll(total).toBe('7');
  await press(teach, 'Use these columns');
  await teach.getByRole('button', { name: /^Use the assignment’s/ }).click();
  const gradebook = await saved(teacher.page, () => press(teach, 'Save gradebook'));
  const rows = await readFile(gradebook, 'utf8');
  expect(rows).toContain('Ada Lovelace,7');
});

test('a practice link opens the teacher’s run, stops there, and checks and shows answers, also in Present', async ({
  visit,
}) => {
  const teacher = await visit();
  await teacher.page.locator('.view-switch').getByText('Table').click();
  const editor = await asksWhoCanWin(teacher);
  const seen = await teacher.hash();
  await editor.getByLabel('None is right').check();
  await press(editor, 'Take from the stage');
  await teacher.item('Up: S2, S4, S5').click();

  const number = await addsQuestion(editor, 'Number', 'What time is it?');
  await press(number, 'Take from the stage');
  await teacher.item('The time: 1,700.0 ms').click();
  await number.getByLabel('Tolerance').fill('3,5');

  await press(editor, 'Try it');
  await press(teacher.page.getByRole('region', { name: 'Exercise' }), 'Back to editing');

  const ben = await visit({ at: await copiedFragment(teacher, editor, 'Copy practice link') });
  const card = ben.page.getByRole('region', { name: 'Exercise' });
  await card.getByRole('button', { name: 'Show the answer' }).waitFor();
  await expect.poll(() => ben.hash()).toBe(seen);
  await ben.page.locator('.scene-field[data-logs^="table"]').waitFor();
  await ben.play();
  await ben.seesNotice(/The run ends here/);
  await ben.loadsAgain();
  await card.getByRole('checkbox', { name: 'S1' }).check();
  await ben.step();
  await ben.standsStill();
  await expect.poll(() => ben.clock()).toBe(1700);

  for (const unreadable of ['soon', '1/2', '1.165 s']) {
    await card.getByRole('textbox', { name: /What time/ }).fill(unreadable);
    await card.getByText(/^This is not read as a number, so it earns no points. Enter one number/).waitFor();
    await card.getByRole('textbox', { name: /What time/ }).fill('1.703');
    await card.getByText(/If you mean 1703/).waitFor();
  }
  await card.getByRole('textbox', { name: /What time/ }).fill('1,703');
  await card.getByText(/This counts as 1703/).waitFor();
  await press(card, 'Check');
  await card
    .getByRole('group', { name: /Who can win/ })
    .getByText('Not right.')
    .waitFor();
  await card
    .getByRole('group', { name: /What time/ })
    .getByText(/^Right/)
    .waitFor();

  await press(card, 'Present');
  await ben.page.locator('.presenter').waitFor();
  await ben.seesPictures(2);
  await ben.page.keyboard.press('PageDown');
  await card.getByText('Answer: S2, S4, S5').waitFor();
  await expect.poll(() => card.innerText()).not.toMatch(/What time|Answer: 1700/);
  await ben.page.keyboard.press('PageDown');
  await card.getByText(/What time is it/).waitFor();
  await expect.poll(() => card.innerText()).not.toMatch(/Who can win|Answer:/);
  await ben.page.keyboard.press('PageDown');
  await card.getByText('Answer: 1700 ± 3.5').waitFor();
  await press(card, 'Play on');
  await ben.seesLeader(1);

  await press(editor, 'Add to the assignment');
  await editor.getByText(/You also shared “The straggler” for practice/).waitFor();
});

test('Undo brings back the changes that she has discarded from a draft', async ({ visit }) => {
  const teacher = await visit({ at: '#teach.write' });
  const teach = await dialogOf(teacher.page);
  await press(teach, /^No run/);

  const editor = editorOf(teacher);
  const title = () => editor.getByLabel('Title').inputValue();
  await editor.getByLabel('Title').fill('Quorums');
  await addsQuestion(editor, 'Written', 'Why a majority?');
  await press(editor, 'Add to the assignment');
  await editor.getByText(/is now in your assignment/).waitFor();
  await editor.getByLabel('Title').fill('Majorities');

  await teacher.page.evaluate(() => (location.hash = '#teach.set-up'));
  await press(teach, 'Edit Quorums');
  await press(teacher.page.locator('body'), 'Discard its changes');
  await expect.poll(title).toBe('Quorums');

  await teacher.page.getByText('Undo', { exact: true }).click();
  await expect.poll(title).toBe('Majorities');
});

test('two tasks without a run stay apart, and an edit from the assignment keeps a student’s answer', async ({
  visit,
}) => {
  const teacher = await visit({ at: '#teach.write' });
  const teach = await dialogOf(teacher.page);
  await press(teach, /^No run/);
  await expect.poll(() => teacher.page.locator('.announcer').count()).toBe(0);

  const editor = editorOf(teacher);
  await editor.getByLabel('Title').fill('Raft 选举');
  await addsQuestion(editor, 'Written', 'Why a majority?');
  await press(editor, 'Add to the assignment');
  await editor.getByText(/is now in your assignment/).waitFor();
  await editor.getByLabel('Title').fill('Raft 日志');
  await press(editor, 'Add as a new task');
  await editor.getByText(/日志” is now in your assignment/).waitFor();

  const cy = await visit({ at: await shares(teacher) });
  const card = await opensTask(cy, /^Raft 选举/);
  const why = card.getByRole('textbox', { name: /Why a majority/ });
  await why.fill('Any two overlap.');

  await teach.getByRole('button', { name: 'Edit Raft 日志' }).waitFor();
  await press(teach, 'Edit Raft 选举');
  await expect.poll(() => editor.getByLabel('Title').inputValue()).toBe('Raft 选举');
  const choice = await addsQuestion(editor, 'Choice', 'Is two of four enough?');
  await choice.getByRole('textbox', { name: 'Option 1' }).fill('Yes');
  await choice.getByRole('textbox', { name: 'Option 2' }).fill('No');
  await editor.getByText(/Tick the right answer to question 2/).waitFor();
  await choice.getByLabel('Option 2 is right').check();

  await cy.page.evaluate((fragment) => (location.hash = fragment), await shares(teacher));
  await opensTask(cy, /^Raft 选举/);
  await card.getByText('In your submission: 1 of 2 answered.').waitFor();
  await expect.poll(() => why.inputValue()).toBe('Any two overlap.');

  await press(teach, 'Edit Raft 选举');
  await press(editor, 'Remove 1 Written');
  await cy.page.evaluate((fragment) => (location.hash = fragment), await shares(teacher));
  await opensTask(cy, /^Raft 选举/);
  await why.waitFor({ state: 'detached' });
  await expect.poll(() => teacher.page.getByText('Removed question 1.').count()).toBe(0);
  await card.getByRole('radio', { name: 'No' }).check();
  await claimsWork(card, 'Cy');
  const zip = await saved(cy.page, () => press(card, 'Save submission'));

  // Cy's tick must follow its text to the other row.
  await press(teach, 'Edit Raft 选举');
  await editor.getByRole('textbox', { name: 'Option 1' }).fill('No');
  await editor.getByRole('textbox', { name: 'Option 2' }).fill('Yes');
  await editor.getByLabel('Option 1 is right').check();
  await shares(teacher);

  await teach.getByRole('radio', { name: 'Submissions' }).check();
  const upload = { name: 'cy.zip', mimeType: 'application/zip', buffer: await readFile(zip) };
  await teach.getByLabel('Choose files…', { exact: true }).last().setInputFiles([upload]);
  await expect.poll(() => teach.locator('.grades-table tbody td').first().innerText()).toBe('1');
});

test('new words: the teacher is asked, the old answer keeps its key, and the student answers again', async ({
  visit,
}) => {
  const teacher = await visit({ at: '#teach.write' });
  const teach = await dialogOf(teacher.page);
  await press(teach, /^No run/);

  const editor = editorOf(teacher);
  await editor.getByLabel('Title').fill('Votes');
  const number = await addsQuestion(editor, 'Number', 'How many votes win among three?');
  await number.getByLabel('Right answer').fill('2');

  const cy = await visit({ at: await shares(teacher) });
  const card = await opensTask(cy, /^Votes/);
  const answer = card.getByRole('group', { name: /How many votes/ }).getByRole('textbox');
  await answer.fill('2');
  await claimsWork(card, 'Cy');
  const savesZip = async () => readFile(await saved(cy.page, () => press(card, 'Save submission')));
  const first = await savesZip();

  await press(teach, 'Edit Votes');
  await number.getByLabel('Right answer').fill('3');
  await number.getByLabel('Points').fill('2');
  await press(editor, /^Update in/);
  await editor.getByText(/save the file again/).waitFor();
  await press(editor, 'Share the assignment');

  // Cy's link is still the one to compare with.
  await press(teach.getByRole('region', { name: 'Changes since you shared' }), 'Dismiss');
  await press(teach, 'Edit Votes');
  await number.getByRole('textbox').first().fill('How many votes win among five?');
  await press(editor, /^Update in/);
  await editor.getByText('Is question 1 a new question?').waitFor();
  await press(editor, 'It is a new question');

  // She changed the key first, so the earlier question needs its own back.
  const earlierKey = editor.getByRole('group', { name: /among three/ }).getByLabel('Earlier answer');
  await expect.poll(() => earlierKey.inputValue()).toBe('3');
  await earlierKey.fill('2');
  await press(editor, 'Share the assignment');

  // A later correction shows the earlier keys again.
  await press(teach, 'Edit Votes');
  await editor.locator('.question-editor-earlier-keys').evaluate((keys) => keys.removeAttribute('open'));
  await number.getByLabel('Right answer').fill('5');
  await press(editor, /^Update in/);
  await editor.locator('.question-editor-earlier-keys[open]').waitFor();
  await press(editor, 'Share the assignment');
  const link = await copiedFragment(teacher, teach, 'Copy link');

  await teach.getByRole('radio', { name: 'Submissions' }).check();
  const picker = teach.getByLabel('Choose files…', { exact: true }).last();
  const total = () => teach.locator('.grades-table tbody td').first().innerText();
  await picker.setInputFiles([{ name: 'first.zip', mimeType: 'application/zip', buffer: first }]);
  await teach.getByText('Counted after an edit (1)').waitFor();
  await expect.poll(total).toBe('2');

  await cy.page.evaluate((fragment) => (location.hash = fragment), link);
  await cy.seesNotice(/replaces the one that you had/);
  await opensTask(cy, /^Votes/);
  await cy.seesNotice(/Answer question 1 again/);
  await expect.poll(() => cy.notices.filter({ hasText: 'replaces the one' }).count()).toBe(0);
  await expect.poll(() => answer.inputValue()).toBe('');
  await answer.fill('4');
  await picker.setInputFiles([{ name: 'second.zip', mimeType: 'application/zip', buffer: await savesZip() }]);
  await expect.poll(total).toBe('0');
});

test('Undo brings back the run that “Ask about a run” replaced', async ({ visit }) => {
  const teacher = await visit();
  await teacher.standsAt(900, { title: 'My run', replicas: 3, seed: 7 });
  const hash = await teacher.hash();

  await teacher.page.getByRole('link', { name: 'Teach', exact: true }).click();
  const teach = await dialogOf(teacher.page);
  await writesExercise(teacher.page);
  await press(teach, /^Ask about a run/);
  await editorOf(teacher).getByText('Start here, at 0.0 ms').waitFor();

  await press(teacher.notices, 'Undo');
  await editorOf(teacher).getByText('Start here, at 900.0 ms').waitFor();
  await expect.poll(() => teacher.hash()).toBe(hash);
});

test('drawn logs, a table, a reason and a new order reach the student', async ({ visit }) => {
  const teacher = await visit({ at: '#puzzles' });
  await press(teacher.page.getByRole('main'), 'Ask students about these logs');

  const editor = editorOf(teacher);
  await editor.getByRole('table', { name: 'Logs' }).waitFor({ state: 'attached' });
  await addsQuestion(editor, 'Written', 'Why?');
  const number = await addsQuestion(
    editor,
    'Number',
    'How many *votes*?\n| Voter | Vote |\n|-|-|\n| S2 | <b>S1</b> |',
  );
  await number.getByLabel('Right answer').fill('2,250');
  await number.getByText('Right answer: This counts as 2250. For decimals, use a point.').waitFor();
  await number.getByLabel('Right answer').fill('2');
  await number.getByLabel('Reason').fill('A candidate votes for itself.');
  await press(editor, 'Move 2 Number up');
  await editor.getByRole('group', { name: '1 Number' }).waitFor();

  const ben = await visit({ at: await copiedFragment(teacher, editor, 'Copy practice link') });
  const card = ben.page.getByRole('region', { name: 'Exercise' });
  await card.getByRole('table', { name: 'Logs' }).waitFor({ state: 'attached' });
  const question = card.getByRole('group', { name: /^1\. How many \*votes\*/ });
  await question.getByRole('cell', { name: '<b>S1</b>' }).waitFor();

  await press(card, 'Check');
  await question.getByText('Not answered yet.').waitFor();
  await question.getByRole('textbox').fill('1');
  await expect.poll(() => question.innerText()).not.toContain('votes for itself');
  await press(card, 'Check');
  await question.getByText('A candidate votes for itself.').waitFor();

  await teacher.page.getByRole('link', { name: 'Teach', exact: true }).click();
  const teach = await dialogOf(teacher.page);
  await writesExercise(teacher.page);
  await press(teach, /^Ask about a run/);
  await editor.getByText('Start here, at 0.0 ms').waitFor();
  await teacher.play();
  await teacher.seesLeader(0);
});

test('the teacher’s list has her own task where students get it, after the bundled ones', async ({
  visit,
}) => {
  const teacher = await visit();
  const editor = await asksWhoCanWin(teacher);
  await press(editor, /^Add to/);
  await press(editor, 'Share the assignment');

  const teach = await dialogOf(teacher.page);
  await teach.getByLabel('Title').fill('Homework 3');
  await press(teach, 'Add a task');
  await teach.getByRole('checkbox', { name: /^Two leaders at once/ }).check();
  await press(teach, 'Done');

  const inOrder = /Two leaders at once.*The straggler/s;
  await expect.poll(() => teach.locator('.task-group').innerText()).toMatch(inOrder);

  const ada = await visit({ at: await copiedFragment(teacher, teach, 'Copy link') });
  await expect.poll(() => ada.page.getByRole('region', { name: 'Assignment' }).innerText()).toMatch(inOrder);
});
