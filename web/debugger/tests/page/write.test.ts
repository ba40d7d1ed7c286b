/** The workbench, as far as it needs no sandbox. Runs, checks and layout are in `debugger/tests/e2e/workbench.test.ts`. */
import { expect } from 'vitest';
import { opensWrite } from '../../../tests/parts/site';
import { starter } from '../../runtimes/starters';
import { assignmentFileOf } from '../../../src/share/assignment-link';
import { programFile } from '../../../src/share/shared-program';
import type { Person } from '../../../tests/person';
import { test } from '../../../tests/page/page';

const bench = (she: Person) => she.page.locator('.bench');
const button = (she: Person, name: string | RegExp) => bench(she).getByRole('button', { name, exact: true });
const link = (she: Person, name: string) => bench(she).getByRole('link', { name, exact: true });
const primary = (she: Person) =>
  bench(she).locator('button.primary').filter({ visible: true }).allInnerTexts();
const heading = (she: Person) => bench(she).locator('.bench-head h2').innerText();

async function writes(she: Person, ...names: (string | RegExp)[]): Promise<void> {
  await opensWrite(she.page);
  for (const name of names) await button(she, name).click();
}

test('Write begins with two choices, and asks for the language once', async ({ visit }) => {
  const she = await visit();
  await writes(she);
  await button(she, 'Bring your own').waitFor();
  await expect.poll(() => bench(she).locator('.overview button').count()).toBe(2);
  await button(she, 'Learn by writing it').click();
  await button(she, 'JavaScript').click();
  await button(she, 'Check and append entries').click();
  await expect.poll(() => heading(she)).toBe('4. Check and append entries');

  await button(she, 'Steps and programs').click();
  await button(she, 'Back to write-append.js').waitFor();
  await button(she, 'Bring your own').click();
  await button(she, 'Complete Raft').click();
  await expect.poll(() => heading(she)).toBe('replica.js');

  await button(she, 'Steps and programs').click();
  await bench(she).getByRole('radio', { name: 'Python' }).click();
  await button(she, 'Complete Raft').click();
  await expect.poll(() => heading(she)).toBe('replica.py');
  await expect
    .poll(() => she.page.evaluate(() => localStorage.getItem('raft-playground.language')))
    .toBe('python');
});

test('More leads to her own program: it asks for one, and then opens its bugs', async ({ visit }) => {
  const she = await visit();
  await she.goesTo('Debug', 'Python or JavaScript');
  await button(she, 'Choose files…').waitFor();
  await button(she, 'JavaScript').click();
  await button(she, 'Complete Raft').click();
  await button(she, 'Close your program').click();
  await she.goesTo('Debug', 'Python or JavaScript');
  await button(she, 'Find bugs').waitFor();
});

test('the stage is empty beside her code, and the earlier run comes back afterwards', async ({ visit }) => {
  const she = await visit();
  await she.standsAt(400, { title: 'Mine', replicas: 3 });
  await writes(she, 'Bring your own', 'Python', 'Complete Raft');
  await she.page.getByText('replica.py is not running').waitFor();
  await expect.poll(() => she.page.locator('.replica').count()).toBe(0);
  await button(she, 'Close your program').click();
  await she.seesRun('Mine');
  await expect.poll(() => she.page.locator('.replica').count()).toBe(3);
  await expect.poll(() => she.clock()).toBe(400);
});

test('the options of the search fold away, and a test takes the place of the faults', async ({ visit }) => {
  const she = await visit();
  await writes(she, 'Bring your own', 'Python', 'Complete Raft', 'Bugs');
  await button(she, 'Find bugs').waitFor();
  await expect.poll(() => bench(she).getByRole('checkbox').count()).toBe(0);
  await button(she, 'Search options').click();
  await expect.poll(() => bench(she).getByRole('checkbox').count()).toBe(8);
  await bench(she).getByLabel('Mimic a test').selectOption('crash-3');
  await expect.poll(() => bench(she).getByRole('checkbox').count()).toBe(0);
  await button(she, 'Search options').click();
  await expect.poll(() => bench(she).locator('.search-bar').innerText()).toContain('schedules like crash-3');
});

test('the task names the methods to write and those to call, in her language', async ({ visit }) => {
  const she = await visit();
  await writes(she, 'Learn by writing it', 'Python', 'Check and append entries');
  const names = (list: string) =>
    bench(she).getByRole('list', { name: list }).getByRole('button').allInnerTexts();
  await expect.poll(() => names('Write')).toEqual(['on_append_entries', 'take_entries']);
  await expect
    .poll(() => names('Call'))
    .toEqual(['send', 'reset_timer', 'has', 'retry_waiting', 'commit', 'save']);
});

test('the task folds away, and a solved step offers the next', async ({ visit }) => {
  const she = await visit();
  await she.page.evaluate(() => localStorage.setItem('raft-playground.steps-solved', 'write-vote'));
  await she.loadsAgain();
  await writes(she, 'Learn by writing it', 'Python');
  await button(she, /^Start an election\s+Up next/).waitFor();
  await button(she, /^Answer a vote\s+Solved/).click();
  const task = bench(she).getByRole('region', { name: 'Coding step' });
  await expect.poll(() => task.innerText()).toContain('A candidate sends');
  await button(she, 'Task').click();
  await expect.poll(() => task.count()).toBe(0);
  // The code in the editor has not passed yet.
  await expect.poll(() => primary(she)).toEqual(['Check']);

  await link(she, 'Next: Start an election').click();
  await expect.poll(() => task.innerText()).toContain('Your timer has fired');
  await expect.poll(() => link(she, 'Next: Send heartbeats').getAttribute('class')).not.toContain('primary');
});

test('in an assignment, a solved step offers the assignment’s next step', async ({ visit }) => {
  const she = await visit();
  const step = { id: 'week-2', title: 'Our own', text: 'Vote.', checks: [], faults: [], schedules: 1 };
  const run = { test: null, seed: 1, amongOurs: true, meanings: {}, actions: [], now: 0 };
  const text = programFile({ main: 'week-2.js', files: { 'week-2.js': '// TODO' }, step, ...run });
  const steps = [{ id: 'write-vote' }, { text }, { id: 'write-crash' }];
  await she.page.evaluate(() => localStorage.setItem('raft-playground.steps-solved', 'write-vote week-2'));
  await she.drops('a.course.json', assignmentFileOf({ title: 'Week 2', lessons: [], exercises: [], steps }));
  await she.goesTo('Play');
  await writes(she, 'Learn by writing it', 'JavaScript', /^Answer a vote/);
  await link(she, 'Next: Our own').click();
  await link(she, 'Next: Survive a crash').click();
  await expect.poll(() => heading(she)).toBe('6. Survive a crash');
});

test('each tab has one primary button', async ({ visit }) => {
  const she = await visit();
  await writes(she, 'Bring your own', 'Python', 'Complete Raft');
  const wanted = {
    Code: 'Run',
    Progress: 'Check',
    Variables: 'Run',
    Tests: 'Run 17 tests',
    Bugs: 'Find bugs',
  };
  for (const [tab, name] of Object.entries(wanted)) {
    await button(she, tab).click();
    await expect.poll(() => primary(she)).toEqual([name]);
  }
});

/** As release 2.0 stored it. It is text, so that renaming a field in the code cannot change it. */
const STORED_TALLY = JSON.parse(`{
  "seeds": 1, "passed": 1,
  "figures": [
    {
      "name": "total_msgs", "bounds": [1200, 3000, 5000], "range": { "least": 1500, "most": 1500 },
      "tiers": { "bonus": 0, "full": 1, "partial": 0, "none": 0 }
    },
    {
      "name": "failures", "bounds": [0, 1, 2], "range": { "least": 0, "most": 0 },
      "tiers": { "bonus": 0, "full": 1, "partial": 0, "none": 0 }
    }
  ],
  "linearizable": 1, "notLinearizable": 0, "violated": 0, "storms": 0,
  "withoutRedirects": { "least": 0.0004, "most": 0.0004 },
  "findings": [], "found": 0, "warnings": [], "lost": 0
}`) as object;

test.for([
  { failing: 0, which: 'complete', isOffered: true },
  { failing: 1, which: 'complete', isOffered: false },
  { failing: 0, which: 'elections', isOffered: false },
] as const)(
  'Tests explains the tiers, and offers the search only once this code has passed: %j',
  async ({ failing, which, isOffered }, { visit }) => {
    const she = await visit();
    await writes(she, 'Bring your own', 'JavaScript', 'Complete Raft', 'Tests');
    await button(she, 'Run 17 tests').waitFor();
    const names = await bench(she).locator('.program-tests b').allInnerTexts();
    const { main, files } = starter('javascript', which);
    const results = {
      version: 1,
      code: JSON.stringify([main, files, false]),
      byTest: names.map((name, nth) => [
        name,
        { tally: { ...STORED_TALLY, passed: +(nth >= failing) }, faults: {} },
      ]),
    };
    await she.page.evaluate(
      (text) => localStorage.setItem('raft-playground.program-results', text),
      JSON.stringify(results),
    );
    await she.loadsAgain();
    await writes(she, 'Bring your own', 'Complete Raft', 'Tests');
    await expect
      .poll(() => bench(she).locator('.figures').first().innerText())
      .toMatch(/1500 messages full, bonus is below 1200\s*0 failures full, below 1/);
    await expect.poll(() => primary(she)).toEqual([isOffered ? 'Find bugs' : 'Run 17 tests']);
  },
);

test('a teacher’s ticks stay with another solution, and a step with nothing to write is not ready', async ({
  open,
}) => {
  const page = await open({ at: '#teach.write' });
  await page.getByRole('radio', { name: 'Coding step' }).check();
  await page.getByLabel('Your solution', { exact: true }).selectOption('Complete Raft in JavaScript');
  await page.getByText(/is ready: 1 method to write/).waitFor();

  await page
    .getByRole('group', { name: 'Part to write' })
    .getByText('onRequestVote', { exact: true })
    .click();
  await page.getByText(/^Tick at least one method/).waitFor();
  await expect.poll(() => page.getByRole('button', { name: 'Copy link' }).count()).toBe(0);
});
