/** Solves bundled exercises of every kind, as a student would. */
import { expect } from 'vitest';
import { call } from '../command-line';
import { claimsWork, chooses, exercise, listed, signs, worksAt } from '../learner';
import { does, leads, met, puts, splitsTheVote, stepsUntil } from '../parts/solutions';
import type { Person } from '../person';
import { test } from './page';

async function looksAt(she: Person, name: string): Promise<void> {
  await she.page.keyboard.press(name.slice(1));
  await she.inspector.getByRole('heading', { name, level: 2 }).waitFor();
  await she.standsStill();
}

/** Saves the submission under a name, and expects this verdict from the command line. */
async function submits(she: Person, name: string, judged: RegExp): Promise<void> {
  await she.picks('Options', 'Save a submission');
  // An exercise that depends on her name already has it.
  const hasName = (await exercise(she).getByLabel('Name or ID').inputValue()) === name;
  if (!hasName) await claimsWork(exercise(she), name);

  const [download] = await Promise.all([
    she.page.waitForEvent('download'),
    exercise(she).getByRole('button', { name: 'Save submission' }).click(),
  ]);
  const { stdout } = await call(['verify', await download.path()]);
  expect(stdout).toMatch(judged);
}

test('exercise 3: the vote is split as the text describes, not by aligning all timers', async ({ visit }) => {
  const she = await visit();
  await worksAt(she, 'A split vote');
  await she.page.keyboard.press('a');
  await she.seesNotice(/"A split vote" does not allow this/);
  await splitsTheVote(she);
  await submits(she, 'Ada', /: solved, split-vote of Ada/);
});

test('exercise 4: two leaders, by mouse and keyboard, and the command line finds it solved', async ({
  visit,
}) => {
  const she = await visit();
  await worksAt(she, 'Two leaders at once');
  await stepsUntil(she, leads(she, 'S1'));
  await she.clicks('S2');
  // A disabled button still gives its reason when pressed.
  await she.inspector
    .getByRole('button', { name: 'Crash', exact: true, disabled: true })
    .click({ force: true });
  await she.seesNotice(/"Two leaders at once" does not allow this. Allowed: isolate, partition, cut, heal/);

  await does(she, 'S1', 'i');
  await does(she, 'S3', 't');
  await stepsUntil(she, leads(she, 'S3'));
  await she.stage.getByText(/voted for S3, so it leads term 2/).waitFor();
  await puts(she, 'S1', '1');
  // The old leader commits nothing even without any action, so that part is met only with the others.
  await stepsUntil(she, async () => (await met(she).count()) === 2);
  await exercise(she).getByText(': true for now').waitFor();
  await she.picks('Network', 'Heal all');
  await she.standsStill();
  // Her last key went into the field, so an action with the mouse returns the focus there.
  await she.stage.focus();
  await stepsUntil(she, async () => (await met(she).count()) === 4);
  await exercise(she).getByRole('button', { name: 'Check' }).click();
  await exercise(she).getByText('Solved').waitFor();
  await submits(she, 'Ada', /: solved, two-leaders of Ada/);
  await exercise(she)
    .getByRole('link', { name: /^Next: / })
    .click();
  await exercise(she).getByRole('heading', { name: 'An entry survives its leader' }).waitFor();
});

test('exercise 9: Figure 8 overwrites a committed entry', async ({ visit }) => {
  const she = await visit();
  await worksAt(she, 'Figure 8');
  const holdsOne = async (): Promise<boolean> =>
    (await she.fact('last entry').innerText()).startsWith('index 1');
  await does(she, 'S1', 't');
  await stepsUntil(she, leads(she, 'S1'));
  for (const name of ['S3', 'S4', 'S5']) await does(she, name, 'i');
  await puts(she, 'S1', '1');
  await looksAt(she, 'S2');
  await stepsUntil(she, holdsOne);
  await does(she, 'S1', 'c');
  await she.page.keyboard.press('h');
  await does(she, 'S5', 't');
  await stepsUntil(she, leads(she, 'S5'));
  await does(she, 'S5', 'i');
  await puts(she, 'S5', '2');
  await looksAt(she, 'S5');
  await stepsUntil(she, holdsOne);
  await does(she, 'S5', 'c');
  await she.page.keyboard.press('h');
  await does(she, 'S1', 'c');
  // The others have already voted in its first term.
  for (let nth = 0; nth < 2; nth++) await does(she, 'S1', 't');
  await stepsUntil(she, leads(she, 'S1'));
  await looksAt(she, 'S1');
  await stepsUntil(she, async () => (await she.fact('commitIndex').innerText()).startsWith('1'));
  await does(she, 'S1', 'c');
  await does(she, 'S5', 'c');
  for (let nth = 0; nth < 2; nth++) await does(she, 'S5', 't');
  await stepsUntil(she, async () => (await met(she).count()) === 3);
  await submits(she, 'Ada', /: solved, figure-8 of Ada/);
  // Saving the submission marks it as solved, without a check.
  await she.page.keyboard.press('j');
  await (await listed(she, 'Figure 8')).getByText('Solved').waitFor();
});

test('exercise 1: the run continues only after the prediction, then shows the result', async ({ visit }) => {
  // In tests, the page's random draws are 0, 1, 2. The first submission takes one for the profile's ID.
  const she = await visit();
  const card = exercise(she);
  await chooses(she, 'Who wins?');
  await signs(she, 'ada');
  await she.setSpeed('1');
  await expect.poll(() => she.clock(), { message: 'it stands where the questions begin' }).toBe(300);
  await she.play();
  await she.seesNotice(/Answer first/);
  await she.standsStill();
  await expect.poll(() => she.clock(), { message: 'nobody looks ahead' }).toBe(300);
  const goOn = card.getByRole('button', { name: 'Continue the run' });
  await card.getByLabel('Who leads at 4000 ms?').selectOption('S2');
  await card.getByLabel('In which term?').fill('7');
  await expect.poll(() => goOn.isDisabled(), { message: 'one question is open' }).toBe(true);
  await card.getByLabel("last index of S5's log").fill('3');
  await card.getByLabel('Name or ID').fill('ada l');
  await card.getByLabel('Name or ID').press('Enter');
  await card.getByRole('button', { name: 'Keep “ada”' }).click();
  await goOn.click();
  await she.setSpeed('100');
  await expect.poll(() => card.getByText('Right.').count()).toBe(2);
  await card.getByText('No. The answer is 4.').waitFor();
  await expect.poll(() => she.clock()).toBe(4000);
  await expect
    .poll(() => card.getByLabel('In which term?').isEditable(), { message: 'what was said stays' })
    .toBe(false);
  await submits(she, 'ada', /: unsolved, who-wins of ada.*In which term/);

  // Reopening restores the exercise.
  await chooses(she, 'Who wins?');
  await card.getByText('No. The answer is 4.').waitFor();
  await expect.poll(() => she.clock()).toBe(4000);
  // Starting over gives another run, so the known answer is useless.
  await card.getByRole('button', { name: 'Start over' }).click();
  await card.getByRole('button', { name: 'Clear your work?' }).click();
  await expect.poll(() => she.clock()).toBe(300);
  await card.getByLabel('Who leads at 4000 ms?').selectOption('S2');
  await card.getByLabel('In which term?').fill('4');
  await card.getByLabel("last index of S5's log").fill('3');
  const save = card.getByRole('button', { name: 'Save submission' });
  await expect
    .poll(() => save.isDisabled(), { message: 'what can still be changed is not submitted' })
    .toBe(true);
  await goOn.click();
  await submits(she, 'ada', /: solved, who-wins of ada/);
});

test('exercise 5: settings are tried on practice seeds until they meet the limits', async ({ visit }) => {
  const she = await visit();
  const card = exercise(she);
  await chooses(she, 'Tune the timeouts');
  const check = card.getByRole('button', { name: 'Check' });
  await check.click();
  await card.getByText('Not met: A run sends at most 1250 messages.').waitFor();
  await expect.poll(() => met(she).count(), { message: 'the usual timeouts say too much' }).toBe(2);
  const sets = async (label: string, ms: string): Promise<void> => {
    await card.getByLabel(label).fill(ms);
    await card.getByLabel(label).press('Enter');
  };
  await sets('Max election timeout', '600');
  await sets('Min election timeout', '200');
  await sets('Heartbeat interval', '70');
  await expect
    .poll(() => card.getByText('Not met').count(), { message: 'what was said counts no more' })
    .toBe(0);
  await expect.poll(() => card.getByText('Another run is on the stage').count()).toBe(0);
  await card.getByText('Solved, on practice seeds').waitFor();
  await submits(she, 'Ada', /: solved, tune-timeouts of Ada/);

  const interval = card.getByLabel('Heartbeat interval');
  await interval.fill('abc');
  await expect
    .poll(() => card.locator('.verdict').count(), { message: 'it was on what stood there' })
    .toBe(0);
  await interval.press('Enter');
  await card.getByText(/^Enter a number/).waitFor();
  await check.click();
  await expect.poll(() => interval.evaluate((field) => field === document.activeElement)).toBe(true);
});

test('exercise 13: an invariant breaks, the missing rule is named, and a guess does not count', async ({
  visit,
}) => {
  const she = await visit();
  await worksAt(she, 'Find the bug', 'student-0'); // Both are candidates in the same term, so nobody may vote for both.
  await does(she, 'S1', 't');
  await does(she, 'S3', 't');
  await stepsUntil(she, () => she.page.getByRole('alert').getByText('Two votes in one term').isVisible());
  await expect.poll(() => met(she).count(), { message: 'it breaks, and not on a correct Raft' }).toBe(2);
  const rule = exercise(she).getByLabel('The missing rule');
  await rule.selectOption('KeepVoteInTerm');
  await exercise(she).getByRole('button', { name: 'Check' }).click();
  await exercise(she).getByText('Not met: You name the rule that is missing.').waitFor();
  await rule.selectOption('VoteOncePerTerm');
  await exercise(she).getByText('Solved').waitFor();
  await submits(she, 'student-0', /: solved, find-the-bug of student-0/);
  // The run never reveals the rule, even after the exercise is closed.
  await she.page.keyboard.press('l');
  await she.seesNotice(/would give away/);
  await exercise(she).getByRole('button', { name: 'Close' }).click();
  await she.page.keyboard.press('s');
  const hidden = she.settings.getByText('One rule is missing.');
  await hidden.waitFor();
  // Nor does a new cluster of the same Raft.
  await she.settings.getByLabel('Replicas', { exact: true }).fill('2');
  await she.settings.getByRole('button', { name: 'Start over' }).click();
  await expect.poll(async () => (await she.replicas()).length).toBe(2);
  await hidden.waitFor();
});

test('outside an assignment, a prediction needs no name', async ({ visit }) => {
  const she = await visit({ at: '#exercise.who-wins' });
  const card = exercise(she);
  await card.getByLabel('Who leads at 4000 ms?').selectOption('S2');
  await expect.poll(() => card.getByLabel('Name or ID').count()).toBe(0);

  await card.getByLabel('In which term?').fill('1,165');
  await card.getByText(/^This counts as 1165/).waitFor();
  await card.getByLabel("last index of S5's log").fill('3');
  await card.getByRole('button', { name: 'Continue the run' }).click();
  await she.setSpeed('100');
  await card
    .getByText(/^No\. The answer is/)
    .first()
    .waitFor();
});

test('exercise 14: removing an action shows at once whether the run still fails', async ({ visit }) => {
  const she = await visit();
  await worksAt(she, 'Shrink it');
  const actions = exercise(she).getByRole('list', { name: 'Actions' }).getByRole('checkbox');
  await exercise(she).getByText('17 of 17 actions are left').waitFor();
  const needed = [0, 5, 6, 10, 11];
  for (let nth = 16; nth >= 0; nth--) if (!needed.includes(nth)) await actions.nth(nth).uncheck();
  await exercise(she).getByText('5 of 17 actions are left').waitFor();
  await expect.poll(() => met(she).count(), { message: 'it still fails, and needs every action' }).toBe(2);
  await actions.nth(11).uncheck();
  await expect.poll(() => met(she).count(), { message: 'it fails no more' }).toBe(0);
  await actions.nth(11).check();
  await actions.nth(12).check();
  await exercise(she).getByRole('button', { name: 'Check' }).click();
  await exercise(she).getByText('Action 6 can be removed').waitFor();
  await actions.nth(12).uncheck();
  await exercise(she).getByText('Solved', { exact: true }).waitFor();
  await submits(she, 'Ada', /: solved, shrink-it of Ada/);
});
