import { expect } from 'vitest';
import { assignmentFileOf } from '../../src/share/assignment-link';
import { chooses, exercise, lesson, listed, signs, worksAt } from '../learner';
import { does, leads, met, stepsUntil } from '../parts/solutions';
import type { Person } from '../person';
import { test } from './page';

const nextStep = (she: Person) => she.page.getByRole('region', { name: 'Next step' });

test("a submission holds the exercise's run and the student's name", async ({ visit }) => {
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

  const reminder = exercise(she).getByText(/save your submission again/);
  await she.seesNotice(/Submit the newest file/);
  await expect.poll(() => reminder.count()).toBe(0);
  await she.clicks('S3');
  await she.page.keyboard.press('c');
  await reminder.waitFor();
  await expect.poll(() => she.page.getByText(/Submit the newest file/).count()).toBe(0);
});

test("a reload and its address restore a lesson's position, but a link to its run does not open the lesson", async ({
  visit,
}) => {
  const she = await visit();
  await chooses(she, 'Crash the only server');
  await she.setSpeed('1');
  await she.asks('put x 1');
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
  for (const [title, name] of [['Find the bug', 'ada'], ['Two leaders at once']] as const) {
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
  await she.drops('week.course.json', assignmentFileOf({ title: 'Week 1', lessons: [], exercises }));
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
  await chooses(she, 'Crash the only server');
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
  await she.asks('put x 7');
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

test('the next step follows what was skipped, and not what was read', async ({ visit }) => {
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
  await she.page
    .locator('.path-chapter[data-next="true"][data-done="false"]', { hasText: 'Make copies' })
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
  await chooses(she, 'How timeouts break a tie');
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
  await she.seesRun('Lesson: The first election');
});
