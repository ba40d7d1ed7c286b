/** The learning path's practice and its end, and the address of every activity. */
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { generate_puzzle } from '../../src/engine/pkg/raft_playground.js';
import { PRACTICE_GOAL } from '../../src/puzzles/practice/progress';
import { readPuzzleLink } from '../../src/share/puzzle-link';
import type { Activity } from '../../src/site/activity';
import { ACTIVITIES, activityAfter, CORE, practiceOf } from '../../src/site/catalog';
import { RULE_LINES } from '../../src/site/rule-lines';
import { BUILT } from '../built-files';
import { lesson } from '../learner';
import { readsStaleValue, splitsTheVote, stopsTheCluster } from '../parts/solutions';
import { Person } from '../person';
import { sampleSize } from '../unit/random';
import { realCore } from '../unit/real-core';
import { test } from './page';

/** Without the marks around names that a browser must not translate. */
const ESSAY = readFileSync(new URL('raft.html', BUILT), 'utf8').replace(
  /<span translate="no">(.*?)<\/span>/g,
  '$1',
);

/** The essay is another page, which these tests read without running it. `e2e/views.test.ts` presses its Next. */
const chapterOf = (id: string): string =>
  ESSAY.split('<section').find((html) => html.startsWith(` id="${id}"`)) ?? '';

/** Without styles, a lesson's card stays visible behind a place, which comes later in the page. */
const card = (she: Person) => she.page.locator('.activity').last();

const focusedClass = (she: Person) => she.page.evaluate(() => document.activeElement?.className);

async function seesActivity(she: Person, { kind, key, title, isExperiment }: Activity): Promise<void> {
  if (kind === 'scenario') await she.seesRun(title);

  // This scenario is free play, whose captions stay below the stage.
  if (key === 'scenario first-election') return;

  // An experiment opens with its comparison instead of a card.
  if (isExperiment) return;

  if (kind === 'lesson') await card(she).locator('.eyebrow', { hasText: title }).waitFor();
  else await card(she).getByRole('heading', { name: title, exact: true }).waitFor();
}

/** In virtual time. Pressing the button any sooner would start its search for the result again. */
const FRAMES_TO_PREPARE_TASK = 20;

/** Answers each question with its first option. The main button does each task, skips to its result, and goes on. */
async function takesLesson(she: Person, { steps = 0 }: Activity): Promise<void> {
  for (let presses = 0; !(await card(she).locator('.next-activity').isVisible()); presses++) {
    const text = await lesson(she).innerText();
    expect(presses, text).toBeLessThan(steps * 5);

    const main = lesson(she).locator('.guide-end .primary');
    const isAsking = await main.isDisabled();
    await (isAsking ? lesson(she).locator('.guide-options button').first() : main).click();
    await she.seesPictures(isAsking ? 1 : FRAMES_TO_PREPARE_TASK);
  }
}

async function solvesPuzzles(she: Person): Promise<void> {
  (await realCore())();
  const button = (name: string) => card(she).getByRole('button', { name, exact: true });
  let solved = '#practice.winners';

  for (let count = 0; count < PRACTICE_GOAL; count++) {
    if (count > 0) await button('Another puzzle').click();
    await expect.poll(async () => (await she.address()).hash).not.toBe(solved);
    solved = (await she.address()).hash;

    const link = await readPuzzleLink(solved);
    const answer = 'practice' in link ? generate_puzzle(link.practice).answer : null;
    if (answer?.question !== 'winners') throw new Error(`${solved} does not ask who can win`);

    for (const winner of answer.winners)
      await card(she)
        .getByRole('checkbox', { name: `S${winner + 1}` })
        .click();
    await button('Check').click();
    await button('Another puzzle').waitFor();
  }
}

const SOLUTIONS: Record<string, (she: Person) => Promise<void>> = {
  'stop-the-cluster': stopsTheCluster,
  'split-vote': splitsTheVote,
  'stale-read': readsStaleValue,
};

async function doesTask(she: Person, activity: Activity): Promise<void> {
  const { kind, id } = activity;
  if (kind === 'lesson') return takesLesson(she, activity);

  await expect.poll(() => card(she).locator('.next-activity.primary').count(), { message: id }).toBe(0);
  if (kind === 'exercise') await SOLUTIONS[id]!(she);
  if (kind === 'puzzle') await solvesPuzzles(she);
  if (kind === 'what-if') await card(she).locator('.whatif-choice').first().click();
}

const PRACTICE = ACTIVITIES.filter(
  ({ kind, id, key }) =>
    kind === 'lesson' ||
    (kind === 'exercise' && id in SOLUTIONS) ||
    ['puzzle winners', 'what-if length-first'].includes(key),
);

test.for(PRACTICE)(
  '$key can be finished, and then leads on',
  { timeout: 120_000 },
  async (activity, { visit }) => {
    const she = await visit({ panels: '', at: activity.address });
    await seesActivity(she, activity);
    await expect.poll(() => focusedClass(she)).toBe('activity-title');
    await doesTask(she, activity);

    // The button stands out only once the task is done.
    const next = card(she).locator('.next-activity.primary');
    await expect.poll(() => next.count()).toBe(1);
    await expect.poll(() => next.getAttribute('href')).toBe(activityAfter(activity.key)!.address);
  },
);

test('Continue leads to a missed question, and the finished path suggests what to do next', async ({
  visit,
}) => {
  const she = await visit({ panels: '', at: '#learn' });
  const { page } = she;
  const button = (name: string) => page.getByRole('button', { name, exact: true });

  const read = CORE.map(({ id }) => id);
  const right = CORE.flatMap(({ tasks = [] }) => tasks.map(({ id }) => id)).filter(
    (id) => id !== 'one-server.1',
  );
  await page.evaluate(
    (text) => localStorage.setItem('raft-playground.essay', text),
    JSON.stringify({ read, right }),
  );
  await she.loadsAgain();
  await page.getByText('4 of 12 chapters done').waitFor();
  await page.getByText('1 of 2 questions').waitFor();
  const goOn = page.getByRole('link', { name: 'Continue', exact: true });
  await expect.poll(() => goOn.getAttribute('href')).toBe('raft.html#question-one-server.1');

  await page.evaluate(
    (text) => localStorage.setItem('raft-playground.chapter-marks', text),
    JSON.stringify(Object.fromEntries(read.map((id) => [id, true]))),
  );
  await she.loadsAgain();
  await page.getByText('You finished the course').waitFor();
  await page.getByRole('link', { name: 'The rules of Raft', exact: true }).click();
  await page.getByText('12 of 12 chapters done').waitFor();
  await expect.poll(() => page.locator('.rules-line[data-added="true"]').count()).toBe(RULE_LINES.length);

  await she.goesTo('Learn');
  await button('Reset progress').click();
  await button('Reset chapters, levels and questions?').click();
  await page.getByText('0 of 12 chapters done').waitFor();
  await page.getByRole('link', { name: 'Start', exact: true }).waitFor();
});

test('the map shows where the reader is and how levels were won, and opens a chapter’s practice', async ({
  visit,
}) => {
  const she = await visit({ panels: '', at: '#learn' });
  await she.page.evaluate(() => {
    localStorage.setItem('raft-playground.essay', '{"read":["one-server"]}');
    localStorage.setItem('raft-playground.what-if-answered vote-twice', 'yes');
    localStorage.setItem('raft-playground.what-if-answered figure-8', 'assisted');
    localStorage.setItem('raft-playground.what-if-answered commit-alone', 'assisted');
  });
  await she.loadsAgain();

  const map = she.page.getByRole('region', { name: 'Chapters' });
  await map.locator('[aria-current="step"]', { hasText: 'One server' }).waitFor();
  await map.getByRole('link', { name: 'Vote twice (done)' }).waitFor();
  await map.getByRole('link', { name: 'Overwrite a majority · assisted (required)' }).waitFor();
  await map.getByRole('link', { name: 'Cases: 10 to go (required)' }).waitFor();

  // Twelve chapters, seven pairs of questions, six required levels, five sets of cases and three puzzles.
  await expect.poll(() => map.getByRole('link').count()).toBe(33);
  await expect.poll(() => she.page.locator('.learn progress').count()).toBe(1);

  await map.getByRole('button', { name: 'Practice: The log' }).click();
  const practice = she.page.getByRole('dialog', { name: 'Practice: The log' });
  await expect.poll(() => practice.getByRole('link').count()).toBe(3);
  await practice.getByRole('button', { name: /^\d+ more/ }).click();
  await expect.poll(() => practice.getByRole('link').count()).toBe(practiceOf('log').length);
  await practice.getByRole('button', { name: 'Close' }).click();
  await practice.waitFor({ state: 'detached' });
  await map.waitFor();
});

test('a line of the rules has an address, and leads to what breaks without it', async ({ visit }) => {
  const she = await visit({ panels: '', at: '#rules.restart.vote' });
  await she.page.locator('[data-linked="true"]').getByRole('link', { name: 'Break it' }).click();
  await card(she)
    .getByRole('heading', { name: /store the vote/ })
    .waitFor();
});

// Each experiment starts hundreds of runs. `cli/experiments.test.ts` runs them all, with either size of sample.
const EXPERIMENTS = ACTIVITIES.filter(({ isExperiment }) => isExperiment);
const OTHERS = ACTIVITIES.filter(({ kind, isExperiment }) => kind !== 'code' && !isExperiment);

/** Each activity but a chapter opens a new page, so the small sample has only the first few of each kind. */
function isInSample(activity: Activity): boolean {
  const sameKind = OTHERS.filter(({ kind }) => kind === activity.kind);
  return activity.kind === 'read' || sameKind.indexOf(activity) < sampleSize(sameKind.length, 3);
}

const WITHOUT_CODE = [
  ...OTHERS.filter(isInSample),
  ...EXPERIMENTS.slice(0, sampleSize(EXPERIMENTS.length, 1)),
];

test.for(WITHOUT_CODE)('$address opens its activity in a new tab', async (activity, { open }) => {
  if (activity.kind === 'read') {
    expect(chapterOf(activity.address.replace('raft.html#', ''))).toContain(`>${activity.title}</a></h2>`);
    return;
  }

  const she = new Person(await open({ panels: null, at: activity.address }));
  await seesActivity(she, activity);
});
