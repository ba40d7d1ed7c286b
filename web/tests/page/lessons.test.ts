import { expect } from 'vitest';
import { courseFileOf } from '../../src/share/course-link';
import { call } from '../command-line';
import { chooses, exercise, lesson, listed, signs, worksAt } from '../learner';
import { does, leads, met, puts, splitsTheVote, stepsUntil } from '../parts/solutions';
import type { Person } from '../person';
import { test } from './page';

const nextStep = (she: Person) => she.page.getByRole('region', { name: 'Next step' });

async function looksAt(she: Person, name: string): Promise<void> {
  await she.page.keyboard.press(name.slice(1));
  await she.inspector.getByRole('heading', { name, level: 2 }).waitFor();
  await she.standsStill();
}

/** Saves the hand-in under a name, and expects this verdict from the command line. */
async function handsIn(she: Person, name: string, judged: RegExp): Promise<void> {
  await she.picks('Options', 'Save a submission');
  await exercise(she).getByLabel('Name or ID').fill(name);
  const [download] = await Promise.all([
    she.page.waitForEvent('download'),
    exercise(she).getByRole('button', { name: 'Save submission' }).click(),
  ]);
  const { stdout } = await call(['verify', await download.path()]);
  expect(stdout).toMatch(judged);
}

test("a hand-in holds the exercise's run and the student's name", async ({ visit }) => {
  const she = await visit();
  await worksAt(she, 'Stop the cluster');
  await she.picks('Options', 'Save a submission');
  await exercise(she).getByLabel('Name or ID').fill('李娜');
  await she.clicks('S4');
  await she.page.keyboard.press('c');
  await exercise(she)
    .getByText(/^1 of 6 actions/)
    .waitFor();
  await she.chooses('Joint consensus');
  await exercise(she).getByRole('button', { name: 'Save submission' }).click();
  await she.seesNotice(/Another run is on the stage/);
  await exercise(she).getByRole('button', { name: 'Return to the exercise’s run' }).click();
  await she.seesRun('Stop the cluster');
  // The student's work is still there.
  await exercise(she)
    .getByText(/^1 of 6 actions/)
    .waitFor();
  const [saved] = await Promise.all([
    she.page.waitForEvent('download'),
    exercise(she).getByRole('button', { name: 'Save submission' }).click(),
  ]);
  expect(saved.suggestedFilename()).toBe('stop-the-cluster-李娜.json');
});

test('a lesson explains a step once it is done, and progress survives a reload', async ({ visit }) => {
  const she = await visit();
  await chooses(she, 'The first election');
  await lesson(she).getByRole('button', { name: 'S3', exact: true }).click();
  await lesson(she).getByText('S3 picked the shortest').waitFor();
  await lesson(she).getByRole('button', { name: 'Next' }).click();
  await lesson(she).getByRole('heading', { name: 'Watch it win' }).waitFor();
  // The run has waited for the prediction.
  await expect.poll(() => she.clock()).toBe(450);
  await she.play();
  await she.seesLeader();
  await lesson(she).getByText('now wears the crown').waitFor();
  await lesson(she).getByRole('button', { name: 'Close the lesson' }).click();
  await she.loadsAgain();
  await she.page.keyboard.press('j');
  // The lesson that was begun continues with its earlier tasks done.
  await (await listed(she, 'The first election')).getByText('2 of 6').waitFor();
  await (await listed(she, 'The first election')).click();
  await lesson(she).getByRole('heading', { name: 'How many votes?' }).waitFor();
  await expect.poll(() => she.leaders()).toEqual([{ name: 'S3', term: 1 }]);
});

test("a reload and its address restore a lesson's position, but a link to its run does not open the lesson", async ({
  visit,
}) => {
  const she = await visit();
  await chooses(she, 'One server');
  await she.setSpeed('1');
  await she.asks('put', { Key: 'x', Value: '1' });
  await lesson(she).getByRole('button', { name: 'Next' }).click();
  const second = lesson(she).getByRole('heading', { name: 'What survives a crash?' });
  await second.waitFor();
  await she.standsStill();
  const hash = await she.hash();
  await she.loadsAgain();
  await second.waitFor();
  await expect.poll(() => she.hash()).toBe(hash);

  const newTab = await visit({ at: (await she.address()).hash });
  await lesson(newTab).getByRole('heading', { name: 'What survives a crash?' }).waitFor();

  await she.page.keyboard.press('l');
  await she.seesNotice(/copied/);
  const link = await she.page.evaluate(() => navigator.clipboard.readText());
  const other = await visit({ at: new URL(link).hash });
  await expect.poll(() => other.hash()).toBe(hash);
  await expect.poll(() => lesson(other).count()).toBe(0);
});

test('a reload restores an exercise with all its work, even if its run fits in no link', async ({
  visit,
}) => {
  const she = await visit();
  for (const [title, name] of [['Two leaders at once'], ['Find the bug', 'ada']] as const) {
    await worksAt(she, title, name);
    await does(she, 'S3', 'i');
    await exercise(she)
      .getByRole('button', { name: /^Hint 1/ })
      .click();
    await exercise(she)
      .getByText(/^1 of \d+ actions/)
      .waitFor();
    await she.standsStill();
    const hash = await she.hash();
    await she.loadsAgain();
    await exercise(she).getByRole('heading', { name: title }).waitFor();
    await exercise(she)
      .getByText(/^1 of \d+ actions/)
      .waitFor();
    await exercise(she)
      .getByRole('button', { name: /^Hint 2/ })
      .waitFor();
    await expect.poll(() => she.hash()).toBe(hash);
  }
});

test('in an assignment, a bug hunt waits for the name, and its rule waits for Check', async ({ visit }) => {
  const she = await visit();
  const exercises = [{ id: 'find-the-bug' }];
  await she.drops('week.course.json', courseFileOf({ title: 'Week 1', lessons: [], exercises }));
  await she.page.getByRole('button', { name: /^Find the bug/ }).click();
  await she.seesRun('Find the bug');
  await she.standsStill();
  await does(she, 'S3', 'i');
  await she.seesNotice(/Type your name or ID first/);
  await she.play();
  await she.standsStill();
  await expect.poll(() => she.clock()).toBe(0);
  await signs(she, 'student-0');
  await she.page.keyboard.press('Escape');

  for (const name of ['S1', 'S3']) await does(she, name, 't');
  await stepsUntil(she, async () => (await met(she).count()) === 2);
  await exercise(she).getByLabel('The missing rule').selectOption('VoteOncePerTerm');
  await she.seesPictures(20);
  await expect.poll(() => exercise(she).locator('.verdict, .next-activity.primary').count()).toBe(0);

  await exercise(she).getByRole('button', { name: 'Check' }).click();
  await exercise(she).locator('.verdict.good').waitFor();
});

test('a task stops at the same result, whether by its button or by hand', async ({ visit }) => {
  const she = await visit();
  const card = lesson(she);
  await chooses(she, 'One server');
  await she.setSpeed('1');
  await card.getByRole('button', { name: 'Put x = 1' }).click();
  await card.getByText('Done', { exact: true }).waitFor();
  await she.standsStill();
  // Two messages of 20 ms and a write of 150 ms. The button acts 1 ms after the lesson's start.
  await expect.poll(() => she.clock()).toBe(891);

  await she.page.keyboard.press('u');
  await card.getByText('You completed this earlier').waitFor();
  await she.page.keyboard.press('Escape');
  await card.getByRole('button', { name: 'Start over' }).click();
  await card.getByRole('button', { name: 'Clear your progress?' }).click();
  await card.getByText('Press the button below').waitFor();
  await she.asks('put', { Key: 'x', Value: '7' });
  await card.getByText('Done', { exact: true }).waitFor();
  await expect.poll(() => she.clock()).toBe(890);
  await she.standsStill();
});

test("an experiment stops a lesson's text and script, and each step brings back its own run", async ({
  visit,
}) => {
  const she = await visit({ at: '#lesson.08-earlier-terms' });
  const card = lesson(she);
  await card.getByText('This run has three').waitFor();
  await she.standsStill();
  await does(she, 'S3', 'c');
  await card.getByText('This is your run now.').waitFor();
  await expect.poll(() => card.innerText()).not.toContain('This run has three');
  await she.setSpeed('1');
  await she.play();
  await she.untilClock(600);
  await she.pause();
  await expect.poll(() => she.replica('S5').getAttribute('aria-label')).not.toContain('crashed');
  await card.getByRole('button', { name: 'Back to the story' }).click();
  await card.getByText('This run has three').waitFor();

  await card.getByRole('button', { name: /^6: / }).click();
  await expect.poll(() => she.replica('S1').getAttribute('aria-label')).toContain('crashed');
  await card.getByRole('button', { name: /^2: / }).click();
  await expect.poll(() => she.leaders()).toEqual([{ name: 'S1', term: 3 }]);
});

test.for(['another move', 'a reload', 'free play', 'Learn and Back'])(
  'a task that is interrupted by %s can be finished',
  async (interruption, { visit }) => {
    const she = await visit({ panels: '', at: '#lesson.05-what-is-committed.3' });
    const card = lesson(she);
    const task = card.getByRole('button', { name: 'Crash S4 and S5, then put x = 2' });
    const goBack = () => she.page.evaluate(() => history.back());

    await card.getByRole('heading', { name: 'Crash two' }).waitFor();
    await she.standsStill();
    await task.click();
    await card.getByRole('button', { name: 'Skip ahead' }).waitFor();
    await she.pause();

    if (interruption === 'another move') await does(she, 'S1', 'c');
    if (interruption === 'a reload') await she.loadsAgain();
    if (interruption === 'free play') {
      await she.goesTo('Play');
      await card.waitFor({ state: 'detached' });
      await chooses(she, 'What is committed');
    }
    if (interruption === 'Learn and Back') {
      await she.goesTo('Learn');
      await nextStep(she).waitFor();
      await goBack();
      await nextStep(she).waitFor({ state: 'detached' });
    }

    await card.getByRole('heading', { name: 'Crash two' }).waitFor();
    await she.standsStill();
    await card.locator('.guide-end .primary').click();
    await card.getByText('Three of five copies were enough').waitFor();

    await card.getByRole('button', { name: 'Next', exact: true }).click();
    await card.getByText('What happens to the next put?').waitFor();
    await expect.poll(() => she.leaders()).toEqual([{ name: 'S1', term: 1 }]);
  },
);

test('held timers run once the reader leaves the story, and one Undo holds them again', async ({ visit }) => {
  const she = await visit({ panels: '', at: '#lesson.05-what-is-committed.3' });
  const held = she.page.getByText('This story holds the election timers.');
  await held.waitFor();
  await she.standsStill();

  await does(she, 'S1', 'c');
  await she.page.getByText('election timers run again').waitFor();
  await she.setSpeed('1');
  await she.play();
  await expect.poll(() => she.leaders()).toEqual([{ name: 'S2', term: 2 }]);
  await she.pause();
  await expect.poll(() => she.clock()).toBeLessThan(10_000);

  await she.page.keyboard.press('u');
  await held.waitFor();
  await expect.poll(() => she.leaders()).toEqual([{ name: 'S1', term: 1 }]);
});

test('a dead end is named, and a practice run past the limit does not count', async ({ visit }) => {
  const she = await visit({ panels: '', at: '#exercise.stop-the-cluster' });
  const card = exercise(she);
  await she.seesRun('Stop the cluster');
  await stepsUntil(she, leads(she, 'S1'));
  for (const name of ['S3', 'S4', 'S5']) {
    await does(she, name, 'c');
    await she.toolbar.getByRole('button', { name: /^Put x/ }).click();
  }
  await card.getByText('Dead end.').waitFor();
  await card.getByRole('button', { name: 'Check' }).click();
  await card.getByText('Now restart one replica.').waitFor();

  await does(she, 'S4', 'c');
  await she.setSpeed('1');
  await she.play();
  await card.getByText('You reached the goal in a practice run.').waitFor();
  await card.getByRole('button', { name: 'Check' }).click();
  await card.getByText('Now try it within the limit').waitFor();
  await expect.poll(() => card.locator('.next-activity.primary').count()).toBe(0);

  await card.getByRole('button', { name: 'Undo' }).click();
  await card.getByText('Dead end.').waitFor();
});

test('a wasted restart is a dead end at once, and Check’s advice opens the client’s form', async ({
  visit,
}) => {
  const she = await visit({ panels: '', at: '#exercise.stop-the-cluster' });
  const card = exercise(she);
  await she.seesRun('Stop the cluster');
  await does(she, 'S3', 'c');
  await expect.poll(() => she.replica('S3').getAttribute('aria-label')).toContain('crashed');
  await she.page.keyboard.press('c');
  await card.getByText('You used your only restart').waitFor();

  await card.getByRole('button', { name: 'Undo' }).click();
  await card.getByText('Dead end.').waitFor({ state: 'detached' });
  await card.getByRole('button', { name: 'Check' }).click();
  await card.getByRole('button', { name: 'Open Client' }).click();
  await she.client.waitFor();
});

test('a link opens a lesson, which closes the open panels and defines its terms', async ({ visit }) => {
  const she = await visit({ at: '#lesson.01-one-server' });
  await lesson(she).getByRole('link', { name: 'client' }).click();
  await lesson(she).getByText('Client:').waitFor();
  await expect.poll(() => she.inspector.count()).toBe(0);
  await expect.poll(() => she.client.count()).toBe(0);

  const lost = await visit({ at: '#lesson.no-such-lesson' });
  await lost.seesNotice(/points to a lesson that this page does not have/);
});

test('lesson 4 steps through the repair, and explains it only at its end', async ({ visit }) => {
  const she = await visit({ at: '#lesson.04-the-log' });
  const card = lesson(she);
  const repair = she.stage.getByRole('group', { name: 'Step through the repair' });
  await card.getByRole('button', { name: /^5: / }).click();
  await she.setSpeed('1');
  await card.getByRole('button', { name: 'Elect S2 and reconnect S3' }).click();
  await card.getByRole('button', { name: 'Step through the repair' }).click();
  await repair.getByText('Step 1:').waitFor();
  for (const step of [2, 3, 4, 5]) {
    await card.getByRole('button', { name: 'Next step of the repair' }).click();
    await repair.getByText(`Step ${step}:`).waitFor();
  }
  await expect.poll(() => card.innerText()).not.toContain('This time the check passed');
  await card.getByRole('button', { name: 'Continue' }).click();
  await card.getByText('This time the check passed').waitFor();
});

test('with a defense off, a frozen leader gives a stale read', async ({ visit }) => {
  const she = await visit({ at: '#lesson.11-what-raft-assumes' });
  // Going straight to a step does the earlier tasks first.
  await lesson(she).getByRole('button', { name: /^6: / }).click();
  await expect
    .poll(async () => (await she.replicas()).filter((said) => said.includes('leader')).length)
    .toBe(2);
  await she.setSpeed('1');
  await lesson(she).getByRole('button', { name: 'Get x from S1, then unfreeze it' }).click();
  await lesson(she).getByText('S1 trusted a lease').waitFor();
  await expect.poll(() => she.page.locator('div.violation').innerText()).toMatch(/S1/);
});

test('the next step follows what was read, skipped and watched', async ({ visit }) => {
  const she = await visit();
  await she.page.keyboard.press('j');
  await expect.poll(() => nextStep(she).getByRole('link').getAttribute('href')).toBe('raft.html');
  await nextStep(she).getByRole('button', { name: 'Skip' }).click();
  await nextStep(she).getByText('Next · Chapter 2').waitFor();
  await she.page.evaluate(() => localStorage.setItem('raft-playground.essay', '{"read":["copies"]}'));

  await (await listed(she, 'Xraft: a vote from an earlier term')).click();
  await she.seesRun('Xraft: a vote from an earlier term');
  await expect.poll(() => she.inspector.count(), { message: 'a tour closes the panels' }).toBe(0);
  await she.setSpeed('1');
  await she.play();
  await she.page.getByRole('region', { name: 'Tour' }).getByText('4 / 4').waitFor();
  await she.page.keyboard.press('j');
  await nextStep(she)
    .getByText(/^1 of \d+ chapters seen/)
    .waitFor();
  await (await listed(she, 'Xraft: a vote from an earlier term')).getByText('Seen').waitFor();
});

test('a clicker gives the answers of a presented lesson, does its tasks, and takes them back', async ({
  visit,
}) => {
  const she = await visit();
  const card = lesson(she);
  const clicks = async (key: string, until: string): Promise<void> => {
    await she.page.keyboard.press(key);
    await card.getByText(until).waitFor();
  };
  const crashed = async () => (await she.replicas()).filter((said) => said.includes('crashed')).length;
  await chooses(she, 'Split votes');
  await she.setSpeed('1');
  await she.page.locator('body').press('z');
  await she.page.getByRole('contentinfo', { name: 'Presenter' }).waitFor();
  await clicks('PageDown', 'Two of three replicas are a majority');
  await expect.poll(crashed).toBe(1);
  await clicks('PageDown', 'Who wins that term?');
  await clicks('PageDown', 'The answer is “Nobody”');

  // The steps stay done in the stored progress, but the audience sees them open again.
  await she.page.keyboard.press('PageUp');
  await expect.poll(() => card.innerText()).not.toContain('The answer is');
  await clicks('PageUp', 'Take the leader away');
  await clicks('PageUp', 'Press the button below');
  await expect.poll(crashed).toBe(0);

  // Step 3 needs the crash of step 1, so the clicker does that too.
  await card.getByRole('button', { name: /^3: / }).click();
  await clicks('PageDown', 'Neither one voted for the other');
  await expect.poll(crashed).toBe(1);
});

test('a question closes when its run leaves the stage, and returns with it', async ({ visit }) => {
  const she = await visit();
  const question = lesson(she).getByText('Who will start an election first?');
  await chooses(she, 'The first election');
  await question.waitFor();
  await she.chooses('Split vote');
  await expect.poll(() => question.count()).toBe(0);
  await lesson(she).getByRole('button', { name: 'Return to the lesson’s run' }).click();
  await question.waitFor();
  await she.seesRun('Lesson 2: The first election');
});

test('exercise 3: the vote is split as the text describes, not by aligning all timers', async ({ visit }) => {
  const she = await visit();
  await worksAt(she, 'A split vote');
  await she.page.keyboard.press('a');
  await she.seesNotice(/"A split vote" does not allow this/);
  await splitsTheVote(she);
  await handsIn(she, 'Ada', /: solved, split-vote of Ada/);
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
  await she.stage.getByText('S3 leads term 2. S1 thinks it still leads.').waitFor();
  await puts(she, 'S1', '1');
  // The old leader commits nothing even without any action, so that part is met only with the others.
  await stepsUntil(she, async () => (await met(she).count()) === 2);
  await exercise(she).getByText(': true for now').waitFor();
  await she.picks('Network', 'Heal all');
  await she.standsStill();
  await stepsUntil(she, async () => (await met(she).count()) === 4);
  await exercise(she).getByRole('button', { name: 'Check' }).click();
  await exercise(she).getByText('Solved').waitFor();
  await handsIn(she, 'Ada', /: solved, two-leaders of Ada/);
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
  await handsIn(she, 'Ada', /: solved, figure-8 of Ada/);
  // Saving the hand-in marks it as solved, without a check.
  await she.page.keyboard.press('j');
  await (await listed(she, 'Figure 8')).getByText('Solved').waitFor();
});

test('exercise 1: the run continues only after the prediction, then shows the result', async ({ visit }) => {
  // In tests, the page's random draws are 0, 1, 2.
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
  await handsIn(she, 'ada', /: unsolved, who-wins of ada.*In which term/);

  // Reopening restores the exercise.
  await chooses(she, 'Who wins?');
  await card.getByText('No. The answer is 4.').waitFor();
  await expect.poll(() => she.clock()).toBe(4000);
  // Starting over gives another run, so the known answer is useless.
  await card.getByRole('button', { name: 'Start over' }).click();
  await card.getByRole('button', { name: 'Clear your work?' }).click();
  await expect.poll(() => she.clock()).toBe(300);
  await card.getByLabel('Who leads at 4000 ms?').selectOption('S3');
  await card.getByLabel('In which term?').fill('3');
  await card.getByLabel("last index of S5's log").fill('3');
  const save = card.getByRole('button', { name: 'Save submission' });
  await expect
    .poll(() => save.isDisabled(), { message: 'what can still be changed is not handed in' })
    .toBe(true);
  await goOn.click();
  await handsIn(she, 'ada', /: solved, who-wins of ada/);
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
  await handsIn(she, 'Ada', /: solved, tune-timeouts of Ada/);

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
  await handsIn(she, 'student-0', /: solved, find-the-bug of student-0/);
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

  await card.getByLabel('In which term?').fill('99');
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
  await handsIn(she, 'Ada', /: solved, shrink-it of Ada/);
});
