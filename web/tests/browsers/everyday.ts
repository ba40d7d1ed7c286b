/** Everyday use of the page, which must work in every browser. */
import { readFileSync } from 'node:fs';
import { expect, inject } from 'vitest';
import type { Driver } from './driver';
import type { Visitor } from './visitor';
import { testIn } from './test-in';

/** Links made in Chromium, each with the hash of its run. */
const LINKS = new Map(
  readFileSync(new URL('../unit/links.txt', import.meta.url), 'utf8')
    .split('\n')
    .map((line) => line.split(' '))
    .map(([name = '', hash = '', link = '']) => [name, { hash: hash.slice(0, 8), link }]),
);
const CRASH = LINKS.get('leader-crash')!;

/** The current leader and its term. */
async function leader(she: Visitor): Promise<[name: string, term: number] | undefined> {
  const said = await she.names('.stage .replica');
  const found = said.map((name) => /^(S\d), leader, term (\d+)/.exec(name)).find((one) => one !== null);
  return found ? [found[1]!, Number(found[2])] : undefined;
}

const underlineOf = (she: Visitor, selector: string): Promise<string> =>
  she.runs((wanted) => {
    const style = getComputedStyle(document.querySelector(wanted)!);
    return `${style.textDecorationLine} ${style.textDecorationStyle}`;
  }, selector);

/** Registers these tests for one browser instance, and returns `test` for adding more. */
export function everyday<D extends Driver>(start: () => Promise<D>) {
  const test = testIn(start);

  test('a cluster elects a leader, answers a put, and elects another when that one crashes', async ({
    she,
  }) => {
    await she.opens();
    // Speed the run up.
    await she.types('++++');
    await expect.poll(() => leader(she)).toBeDefined();
    const [first, term] = (await leader(she))!;
    await she.types('p');
    await she.sees('.command-popup');
    await she.types('put colour green');
    await she.presses('Enter');
    await she.sees('.command:not(:has(.command-popup))');
    await she.clicks('.command input', 'Request');
    await she.clicks('.command-popup button', 'Show all answers');
    await she.sees('.answers li', /put colour=green\s.*ok/s);
    await she.presses('Escape');
    await she.types(`${first.slice(1)}c`);
    await expect.poll(async () => ((await leader(she)) ?? ['', 0])[1]).toBeGreaterThan(term);
  });

  test('a link opens the same run at the same moment, the diagram and Find work, and the run continues', async ({
    she,
  }) => {
    await she.opens(CRASH.link);
    await she.sees('.hash .mono', new RegExp(CRASH.hash));
    expect(await she.texts('.notice')).toEqual([]);
    await she.types('0');
    await she.sees('.diagram [role="status"]', /Click an arrow/);
    await she.types('f');
    await she.clicks('.find label', 'Predicate');
    await she.fills('.find input:not([type=radio])', 'Predicate', 'S1.term = 1');
    await she.presses('Enter');
    await she.sees('.find-list button', /ms/);
    await she.presses('Escape');
    const before = await she.clock();
    await she.types(' ');
    await expect.poll(() => she.clock()).toBeGreaterThan(before);
  });

  test('a run can be copied as a link and as HTML, and a CS 3700 test runs and is graded', async ({
    she,
  }) => {
    await she.opens();
    await she.types('l');
    await she.sees('.notice', /The link to this moment was copied/);
    await she.clicks('button', 'Share');
    await she.clicks('dialog button', 'Copy embed HTML');
    await she.sees('.notice', /The HTML for this run was copied/);
    await she.presses('Escape');
    await she.types('v');
    await she.clicks('.site-place button', 'Run simple-1');
    await she.sees('.site-place tr', /simple-1.*passed/s);
  });

  test('a figure in the essay runs until its rule breaks', async ({ she }) => {
    await she.goes(`${inject('pageAddress')}raft.html#figure-votes`);
    await she.sees('#figure-votes [role="img"]');
    for (const name of ['Let S1 and S3 time out', 'Skip the question', 'Write A to S1, B to S3'])
      await she.activates('#figure-votes button', name);
    await she.sees('#figure-votes', /Broken\./);
    expect(await underlineOf(she, 'a.term')).toBe('underline dotted');
  });

  test('a lesson marks its glossary terms, and checks a prediction', async ({ she }) => {
    await she.opens('#lesson.02-first-election');
    await she.sees('.guide-options', /S1/);
    expect(await underlineOf(she, '.lesson a[href^="glossary"]')).toBe('underline dotted');
    await she.activates('.guide-options button', 'S1');
    await she.sees('.lesson', /has more time left than S3/);
  });

  test('a drawn puzzle is solved, and a generated one shows its solution', async ({ she }) => {
    await she.opens('#puzzles');
    await she.sees('.site-place [role="status"]', /Can it occur\? Yes/);
    await she.clicks('.site-place label', 'Practice');
    await she.activates('.site-place button', 'Show the solution');
    await she.sees('.puzzle-solution', /Answer: \S/);
  });

  test('a teacher asks about a paused run, and her practice link checks the answers', async ({ she }) => {
    await she.opens(CRASH.link);
    await she.sees('.hash .mono', new RegExp(CRASH.hash));
    const moment = await she.clock();

    await she.clicks('button', 'Tools');
    await she.activates('[role="menuitem"]', 'Write questions for students');
    // The site is not at its host's root. Without this answer, the browser would ask before she leaves.
    await she.activates('aside button', 'Store them');
    await she.fills('aside input', 'Title', 'After the crash');
    await she.activates('aside button', '+ Choice');
    await she.fills('aside :is(input, textarea)', 'Question', 'Who leads?');
    await she.clicks('aside input', 'S1 is right');
    await she.sees('aside', /doing nothing earns 0/);
    const link = await she.copiesWith('aside button', 'Copy practice link');

    await she.opens(new URL(link).hash);
    await she.sees('.task-question', /Who leads\?/);
    await expect.poll(() => she.clock()).toBe(moment);

    await she.clicks('.task-question input', 'S1');
    await she.activates('[aria-label="Exercise"] button', 'Check');
    await she.sees('.task-question', /Right/);

    await she.clicks('.task-question input', 'S2');
    await she.activates('[aria-label="Exercise"] button', 'Check');
    await she.sees('.task-question', /Not right/);
  });

  return test;
}
