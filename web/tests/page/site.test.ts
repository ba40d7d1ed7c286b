/** The places under the header, and how activities lead on. `path.test.ts` follows the whole path. */
import { expect } from 'vitest';
import { assignmentFileOf } from '../../src/share/assignment-link';
import { findActivity } from '../../src/site/catalog';
import { exercise, lesson } from '../learner';
import type { Person } from '../person';
import { test } from './page';
import { testDebugPanel } from './debug-panel';

const WHAT_IF_TASK = {
  text: JSON.stringify({
    id: 'what-if-no-log-check',
    title: 'What if: Vote without comparing logs',
    kind: 'what-if',
    task: { question: 'no-log-check' },
    version: 1,
  }),
};

const hashOf = async (she: Person): Promise<string> => (await she.address()).hash;

test('a place has an address and a title, and the run waits behind it', async ({ visit }) => {
  const she = await visit({ panels: '' });
  await she.goesTo('Debug');
  await expect.poll(() => hashOf(she)).toBe('#debug');
  await expect.poll(() => she.page.evaluate(() => document.title)).toBe('Debug · Raft Playground');

  const before = await she.clock();
  await she.page.keyboard.press('.');
  await she.seesPictures(10);
  await expect.poll(() => she.clock()).toBe(before);

  await she.goesTo('Play');
  await she.untilClock(before + 1);
});

testDebugPanel('#logs', 'Your logs');

test('a later visit continues with the activity that was open', async ({ visit }) => {
  const she = await visit({ panels: '', at: '#exercise.split-vote' });
  await she.seesRun('A split vote');
  await expect.poll(() => hashOf(she)).toBe('#exercise.split-vote');

  await she.page.goto(she.page.url().split('#')[0]!);
  await she.page.locator('.run-continue').click();
  await exercise(she).getByRole('heading', { name: 'A split vote' }).waitFor();
});

test('in an assignment, Next follows its tasks and ends at its page', async ({ visit }) => {
  const she = await visit({ panels: '' });
  const exercises = [{ id: 'stale-read' }, { id: 'split-vote' }];
  await she.drops('week.course.json', assignmentFileOf({ title: 'Week 1', lessons: [], exercises }));
  await she.page.getByRole('button', { name: /^A stale read/ }).click();
  await exercise(she).getByRole('link', { name: 'Next: A split vote' }).click();
  await exercise(she).getByRole('link', { name: 'Back to the assignment' }).click();
  await she.page.getByRole('region', { name: 'Assignment' }).waitFor();
});

test("Next leads through an assignment's puzzles and questions", async ({ visit }) => {
  const she = await visit({ panels: '' });
  const exercises = [
    { id: 'split-vote' },
    { id: 'puzzles-v2-winners-easy-2' },
    WHAT_IF_TASK,
    { id: 'stale-read' },
  ];
  await she.drops('week.course.json', assignmentFileOf({ title: 'Week 1', lessons: [], exercises }));
  await she.page.getByLabel('Name or ID').fill('Ann');
  await she.page.keyboard.press('Tab');
  await she.page.getByRole('button', { name: /^A split vote/ }).click();
  await exercise(she).getByRole('link', { name: 'Next: Who can win? (2 easy puzzles)' }).click();

  const puzzles = she.page.getByRole('region', { name: 'Log puzzles' });
  await puzzles.getByRole('checkbox', { name: 'S2' }).check();
  await expect.poll(() => hashOf(she)).toBe('#learn.puzzles-v2-winners-easy-2');
  await puzzles.getByRole('button', { name: 'Next puzzle' }).click();
  await puzzles.locator('h4:focus', { hasText: 'Puzzle 2 of 2' }).waitFor();
  await puzzles.getByRole('checkbox', { name: 'S1' }).check();
  await puzzles.locator('.next-activity.primary').click();

  const question = she.page.getByRole('region', { name: 'What if?' });
  await question.getByRole('radio', { name: 'Loses data' }).waitFor();
  await expect.poll(() => puzzles.count()).toBe(0);
  await question.getByRole('link', { name: 'Next: A stale read' }).click();
  await exercise(she).getByRole('heading', { name: 'A stale read' }).waitFor();
});

test("a tour has a card with its goal, which stays in the reader's own run and can be closed", async ({
  visit,
}) => {
  const { address, title, summary } = findActivity('scenario figure-8')!;
  const she = await visit({ panels: '', at: address });
  const tour = she.page.getByRole('region', { name: 'Tour' });
  await tour.getByRole('heading', { name: title }).waitFor();
  await tour.getByText(summary).waitFor();
  await tour.getByText('A tour with 7 captions').waitFor();

  await she.page.keyboard.type('1c');
  await tour.locator('.next-activity:not(.primary)').waitFor();
  await she.page.getByRole('button', { name: 'Back to the story' }).click();
  await tour.getByRole('button', { name: 'Next caption' }).waitFor();

  await tour.getByRole('button', { name: 'Close the tour' }).click();
  await she.page.locator('.say .tour').getByText('A tour with 7 captions').waitFor();
  await expect.poll(() => tour.getByRole('heading').count()).toBe(0);
});

test('a scenario without captions has the card too, and its title takes the focus', async ({ visit }) => {
  const she = await visit({ panels: '', at: '#scenario.term-durable-with-entries' });
  await she.page.getByRole('region', { name: 'Tour' }).getByText('This run has no captions').waitFor();
  await expect.poll(() => she.page.evaluate(() => document.activeElement?.className)).toBe('activity-title');
});

test("a file with a bundled tour's title has its captions below the stage", async ({ visit }) => {
  const she = await visit({ panels: '' });
  const { title } = findActivity('scenario figure-8')!;
  await she.opens({ title, replicas: 3, captions: [{ at_ms: 0, text: 'My own caption.' }] });
  await she.page.locator('.say .tour').getByText('My own caption.').waitFor();
});

test("a lesson's goal counts when another move reaches it", async ({ visit }) => {
  const she = await visit({ panels: '', at: '#lesson.04-the-log.5' });
  await lesson(she).getByRole('button', { name: 'Elect S2 and reconnect S3' }).waitFor();
  await she.standsStill();
  await she.clicks('S2', 'right');
  await she.page.getByRole('menuitem', { name: 'Make it leader' }).click();
  await lesson(she).getByText('Any way to the goal counts').waitFor();

  await she.setSpeed('1/4');
  await she.play();
  await she.seesLeader(1);
  await she.page.keyboard.press('h');
  await lesson(she).getByText('Done', { exact: true }).waitFor();
});

test("Put sends what a lesson's step asks for", async ({ visit }) => {
  const she = await visit({ panels: '', at: '#lesson.04-the-log' });
  await lesson(she).waitFor();
  await she.standsStill();
  for (const name of ['Put x=1', 'Put y=1']) await she.toolbar.getByRole('button', { name }).click();
  await lesson(she).getByText('Done', { exact: true }).waitFor();
});

test('in free play, each put has a new value, and the first one stops the scripted requests', async ({
  visit,
}) => {
  const she = await visit({ panels: 'client' });
  await she.seesLeader();
  for (const name of ['Put x=1', 'Put x=2', 'Get']) await she.toolbar.getByRole('button', { name }).click();

  await she.setSpeed('1');
  await she.untilClock(3000);
  await expect
    .poll(() => she.answers())
    .toEqual([/get x/, /put x=2/, /put x=1/].map((like): unknown => expect.stringMatching(like)));
});

test("a place's heading takes the focus, and an address opens a tool of the current run", async ({
  visit,
}) => {
  const she = await visit({ panels: '' });
  await she.goesTo('Debug');
  await expect
    .poll(() => she.page.evaluate(() => document.activeElement?.textContent))
    .toBe('What do you have?');

  await she.page.evaluate(() => (location.hash = '#play.diagram'));
  await she.diagram.waitFor();
  await expect.poll(() => hashOf(she)).not.toMatch(/^#play/);
});
