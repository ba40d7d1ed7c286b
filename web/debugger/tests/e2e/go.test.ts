import { expect } from 'vitest';
import { ms } from '../../../src/ui/format';
import { goFault } from '../browsers/go-fault';
import type { Person } from '../../../tests/person';
import { BUGS } from '../programs/lab-folders';
import { openLab, PRINTS } from '../programs/open-lab';
import { violations } from '../../../tests/e2e/axe';
import { test } from '../../../tests/e2e/browser';

/** These only end a test that hangs: Go may first have to compile its library. */
const [WAITING, TEST_TIME] = [120_000, 600_000];

const presses = (she: Person, name: string) =>
  she.page.locator('.bench').getByRole('button', { name, exact: true }).click();

const reads = (she: Person, selector: string, like: RegExp | string) =>
  she.page.locator(selector).filter({ hasText: like }).first().waitFor({ timeout: WAITING });

test(
  'a bug that was found in Go runs from its file as in Node',
  { timeout: TEST_TIME },
  async ({ visit, problems }) => {
    const { file, text, at } = goFault();
    const she = await visit({ panels: '' });
    await she.drops('raft.go', 'package raft\n\nimport "6.5840/labrpc"\n');
    await reads(she, '.with-go', 'raft-playground open');
    // A plain build has no npm package.
    expect(problems.splice(0).filter((problem) => !problem.includes('.tgz'))).toEqual([]);
    await she.drops('found.program.json', file);
    await reads(she, '.open-bug', 'Press Run to replay it');
    await reads(she, '.open-bug', text.split('. ')[0]!);
    await presses(she, 'Code');
    await presses(she, 'Run');
    await reads(she, '.bench-status', 'Your Raft is on the stage');
    await she.play();
    await reads(she, '.bench-status', `${text} Go to ${ms(at)} ms`);
  },
);

test(
  'open shows a Raft in Go, follows each save, and searches it',
  { timeout: TEST_TIME },
  async ({ visit, problems }) => {
    const lab = await openLab(...PRINTS);
    try {
      const guessed = await fetch(`${lab.site}builds/0`);
      expect(guessed.status).toBe(404);
      const she = await visit({ site: lab.site, at: lab.at, panels: '' });
      await reads(she, '.bench-status', 'Your Raft is on the stage');
      await she.page.locator('.replica[data-state="leader"]').waitFor({ timeout: WAITING });
      await she.pause();
      await she.picks('View', 'Events');
      await reads(she, '.event', /Peer \d: wins term \d/);

      lab.save(['rf.last(); index >', 'rf.lats(); index >']);
      await reads(she, '.build-state', /raft\.go:\d+:\d+: rf\.lats undefined/);
      const found = await violations(she.page, true);
      expect(found).toEqual([]);
      lab.save(BUGS.unsavedVote.edit);
      await reads(she, '.build-state', 'Each time you save');
      await presses(she, 'Bugs');
      await presses(she, 'Search options');
      await she.page.getByLabel('Schedules').fill('24');
      await presses(she, 'Find bugs');
      await reads(she, '.finding h3', 'Vote forgotten');
      await she.page.locator('.finding-place button').first().click();
      await she.page.locator('.cm-current').waitFor();
      await she.loadsAgain();
      lab.save(['type Entry struct', '// saved after a reload\ntype Entry struct']);
      await reads(she, '.cm-line', 'saved after a reload');
      await presses(she, 'Bugs');
      await reads(she, '.finding h3', 'Vote forgotten');
      lab.save();
      await reads(she, '.bug-list', /Vote forgotten.*Fixed/);
      await reads(she, '.bugs', 'The known bug is fixed');
      await presses(she, 'Code');
      await lab.close();
      await reads(she, '.build-state', 'Go code is read-only here');
      await she.page.goto('about:blank');
      // The browser reports the end of the stream of builds.
      expect(problems.splice(0).filter((problem) => !problem.includes('/builds/'))).toEqual([]);
    } finally {
      await lab.close();
    }
  },
);
