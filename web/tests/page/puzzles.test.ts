import { expect } from 'vitest';
import { generate_puzzle } from '../../src/engine/pkg/raft_playground.js';
import { puzzleFragment, type Topic } from '../../src/share/puzzle-link';
import { textOf } from '../parts/export';
import type { Person } from '../person';
import { realCore } from '../unit/real-core';
import { test } from './page';

const dialog = (she: Person) => she.page.getByRole('main', { name: 'Log puzzles' });
const button = (she: Person, name: string) => dialog(she).getByRole('button', { name, exact: true });
const answers = (she: Person) => dialog(she).locator('[aria-busy="false"] .puzzle-brief').allInnerTexts();
const textBox = (she: Person) => dialog(she).locator('textarea');
const feedback = (she: Person) => dialog(she).locator('.puzzle-feedback').innerText();
const linkTo = (logs: string, topic: Topic = 'possible') => puzzleFragment({ logs, topic });

async function picks(she: Person, menu: string, name: string): Promise<void> {
  await button(she, menu).click();
  await dialog(she).getByRole('menuitem', { name, exact: true }).click();
}

test('the answers follow the keyboard, the mouse and pasted text', async ({ visit }) => {
  const she = await visit({ at: await linkTo('1\n1\n1') });
  await expect.poll(() => answers(she)).toEqual(['Yes', 'S1, S2, S3', 'Up to index 1']);
  await dialog(she).getByRole('gridcell', { name: 'S1, index 2: empty' }).pressSequentially('32');
  await expect.poll(() => answers(she)).toContain('No');
  await dialog(she).getByRole('gridcell', { name: 'S1, index 3: term 2, marked with a cross' }).waitFor();
  await she.page.keyboard.press('Backspace');
  await dialog(she).getByRole('gridcell', { name: 'S2, index 3: empty' }).click();
  await button(she, 'Down').click();
  await expect.poll(() => textBox(she).inputValue()).toBe('S1: 1 3\nS2: 1 1 1 (down)\nS3: 1');
  await expect.poll(() => answers(she)).toEqual(['Yes', 'S1', 'Up to index 1']);

  await she.pastes('[1,201]\n[1]\n[1]');
  await she.seesNotice(/line 1.*200/);
  await she.pastes('[5,6,7]\n[5,8]\n[5,8]');
  await expect.poll(() => answers(she)).toEqual(['Yes', 'S2, S3', 'Up to index 2']);
  await button(she, 'Undo').click();
  await expect.poll(() => textBox(she).inputValue()).toContain('S2: 1 1 1 (down)');

  const download = she.page.waitForEvent('download');
  await picks(she, 'Share', 'In black and white');
  const svg = await textOf(await download);
  expect(svg.match(/>t\d</g)).toHaveLength(6);
  expect(svg).not.toContain('var(');
});

test('the run ends in the drawn logs, and the stage gives them back', async ({ visit }) => {
  const logs = 'S1: 1 2 4 (leader of term 4)\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3';
  const she = await visit({ at: await linkTo(logs) });
  await button(she, 'Continue from these logs').click();
  await she.page.getByRole('button', { name: 'Back to the puzzle' }).click();
  await picks(she, 'Start from', 'Empty logs');
  await expect.poll(() => textBox(she).inputValue()).toContain('S1: -');
  await picks(she, 'Start from', 'The logs on the stage');
  await expect.poll(() => textBox(she).inputValue()).toBe(logs);

  await dialog(she).getByRole('button', { name: 'Which entries are safe?' }).click();
  await button(she, 'Overwrite entry 2 of term 2').click();
  await expect.poll(() => she.scenario()).toContain('lost');
});

test('a game explains wrong moves, and ends when the logs are repaired', async ({ visit }) => {
  const she = await visit({ at: await linkTo('S1: 1 3\nS2: 1 2\nS3: 1 3', 'play') });
  await button(she, 'Play the leader').click();
  await button(she, 'Send').click();
  await expect.poll(() => feedback(she)).toMatch(/^Allowed.*S2 rejects/);
  await dialog(she).getByLabel('prevLogIndex').selectOption('1');
  await button(she, 'Send').click();
  await expect.poll(() => feedback(she)).toMatch(/^Not allowed.*prevLogTerm/);
  await button(she, 'Hint').click();
  await button(she, 'Send').click();
  await expect.poll(() => feedback(she)).toMatch(/^Allowed.*S2 accepts/);
  await expect
    .poll(() => dialog(she).locator('.puzzle-picture').textContent())
    .toMatch(/matchIndex.*nextIndex/);
  await dialog(she).getByLabel('Commit up to index').selectOption('2');
  await button(she, 'Commit').click();
  await expect.poll(() => feedback(she)).toMatch(/^Not allowed.*earlier term/);

  await button(she, 'Back to drawing').click();
  await she.pastes('S1: 1 3 (leader of term 3)\nS2: 1 2\nS3: 1 (down)');
  await expect.poll(() => answers(she)).toContain('S1');
  await button(she, 'Play the follower').click();
  await button(she, 'Accept').click();
  await expect.poll(() => feedback(she)).toMatch(/^Not allowed.*S2 must reject/);
  await button(she, 'Reject').click();
  await expect.poll(() => feedback(she)).toMatch(/^Allowed/);
  await dialog(she).getByLabel("S2's log afterward").fill('1 3');
  await button(she, 'Accept').click();
  await dialog(she).getByRole('heading', { name: 'Finished, with 1 mistake' }).waitFor();
});

test('practice grades an answer, shows the solution, and keeps the count', async ({ visit }) => {
  (await realCore())();
  const spec = { version: 1, question: 'winners', difficulty: 'easy', seed: 5 } as const;
  const { answer, solution } = generate_puzzle(spec);
  const she = await visit({ at: await puzzleFragment({ practice: spec }) });
  for (const winner of answer.question === 'winners' ? answer.winners : []) {
    await dialog(she)
      .getByRole('checkbox', { name: `S${winner + 1}` })
      .click();
  }
  await expect.poll(() => dialog(she).innerText()).not.toContain(solution[0]!.text);
  await button(she, 'Check').click();
  await button(she, solution[0]!.text).waitFor();
  await button(she, 'Another puzzle').click();
  await button(she, 'Show the solution').click();
  const progress = () => dialog(she).locator('.puzzle-progress').innerText();
  await expect.poll(progress).toContain('Easy: 1 of 2 right');

  await she.loadsAgain();
  await she.page.goto(`${she.page.url().split('#')[0]!}#practice.winners`);
  await expect.poll(progress).toContain('1 of 3 solved');
});

test('exams are printed without their answers and seed, and keys with them', async ({ visit }) => {
  const she = await visit({ at: '#puzzles' });
  await she.page.evaluate(() => void (window.print = () => undefined));
  await dialog(she).getByRole('radio', { name: 'Print an exam' }).click();
  for (const number of [3, 1]) {
    await button(she, `Remove question ${number}`).click();
    await button(she, 'Remove it?').click();
  }
  await dialog(she).getByLabel('Seed').fill('654321');
  await dialog(she).getByLabel('Variants').fill('2');
  await she.page.keyboard.press('Enter');
  const pages = () => she.page.locator('.exam-print .exam-sheet').allTextContents();
  await button(she, 'Print 2 exams').click();
  await expect.poll(pages).toHaveLength(2);
  const exams = (await pages()).join();
  expect(exams).not.toMatch(/654321|can win\./);
  await button(she, 'Print answer keys').click();
  await expect.poll(pages).toHaveLength(3);
  const [, , key] = await pages();
  expect(key).toMatch(/Seed 654321.*can win\./s);
  expect(key).toContain(`code ${/Code (\d{3})/.exec(exams)![1]!}, variant 2`);
});

test('a tab that is chosen while the solver loads stays open', async ({ visit }) => {
  const she = await visit();
  const shownAtClick = await she.page.evaluate(async () => {
    location.hash = '#puzzles';

    const findTab = () => document.querySelector<HTMLElement>('.puzzles input[value="exam"]');
    while (!findTab()) await new Promise((resume) => setTimeout(resume));

    const shown = document.querySelector('.puzzles')!.textContent;
    findTab()!.click();
    return shown;
  });
  expect(shownAtClick).toContain('Loading the solver');

  await expect.poll(() => she.page.url()).toMatch(/#exam$/);
  await button(she, 'Print answer keys').waitFor();
});
