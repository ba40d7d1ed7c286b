/** The places under the header, the activities' addresses, and the path that joins them. */
import { expect } from 'vitest';
import { courseFileOf } from '../../src/share/course-link';
import type { Activity } from '../../src/site/activity';
import { ACTIVITIES, CORE } from '../../src/site/catalog';
import { exercise, lesson } from '../learner';
import type { Person } from '../person';
import { test } from './page';

/** In virtual time. Pressing the button any sooner would start its search for the result again. */
const FRAMES_TO_PREPARE_TASK = 40;

const hashOf = async (she: Person): Promise<string> => (await she.address()).hash;

async function seesActivity(she: Person, { kind, title }: Activity): Promise<void> {
  if (kind === 'scenario') await she.seesRun(title);
  else if (kind === 'lesson') await lesson(she).locator('.eyebrow', { hasText: title }).waitFor();
  else if (kind === 'puzzle')
    await expect.poll(() => she.page.getByRole('radio', { name: title }).isChecked()).toBe(true);
  else await she.page.locator('h2, h3', { hasText: title }).first().waitFor();
}

/** Does a lesson's last step, whose button does the earlier tasks too. */
async function finishesLesson(she: Person): Promise<void> {
  const card = lesson(she);
  await card.locator('.guide-steps button').last().click();

  // The same button starts the task, steps through a repair, and skips to its result.
  for (let presses = 0; !(await card.locator('.next-activity').isVisible()); presses++) {
    const text = await card.innerText();
    expect(presses, text).toBeLessThan(10);
    await card.evaluate((box) =>
      box.querySelector<HTMLElement>('.guide-options button, button.primary')?.click(),
    );
    await she.seesPictures(FRAMES_TO_PREPARE_TASK);
  }
}

test('Next leads through the whole main path in order', async ({ visit }) => {
  const she = await visit({ panels: '' });
  // Without styles, a lesson's card stays visible behind a place.
  const next = she.page.locator('.next-activity').last();

  for (const [index, activity] of CORE.entries()) {
    // The essay is another page. `unit/essay-text.test.ts` checks where its chapters lead.
    if (activity.kind === 'read') continue;
    if (CORE[index - 1]!.kind === 'read') await she.page.goto(new URL(activity.address, she.page.url()).href);
    else await next.click();

    await seesActivity(she, activity);
    if (activity.kind === 'lesson') await finishesLesson(she);
    await expect.poll(() => next.getAttribute('href')).toBe(CORE[index + 1]?.address ?? '#learn');
  }
});

test.for(['lesson', 'exercise', 'puzzle', 'what-if', 'code', 'scenario'])(
  'the address of the last %s opens it on a first visit',
  async (kind, { visit }) => {
    const activity = ACTIVITIES.findLast((one) => one.kind === kind)!;
    await seesActivity(await visit({ panels: null, at: activity.address }), activity);
  },
);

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
  await she.drops('week.course.json', courseFileOf({ title: 'Week 1', lessons: [], exercises }));
  await she.page.getByRole('button', { name: /^A stale read/ }).click();
  await exercise(she).getByRole('link', { name: 'Next: A split vote' }).click();
  await exercise(she).getByRole('link', { name: 'Back to the assignment' }).click();
  await she.page.getByRole('region', { name: 'Assignment' }).waitFor();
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
