import { expect } from 'vitest';
import { opensWrite } from '../../../tests/parts/site';
import { starter } from '../../runtimes/starters';
import { programFragment } from '../../../src/share/shared-program';
import type { Person } from '../../../tests/person';
import { test } from '../../../tests/e2e/browser';
import { plainHost } from '../../../tests/e2e/plain-host';

const presses = (she: Person, name: string) =>
  she.page.locator('.bench').getByRole('button', { name, exact: true }).click();

const reads = (she: Person, selector: string, like: RegExp) =>
  she.page.locator(selector).filter({ hasText: like }).first().waitFor({ timeout: 120_000 });

const crowned = (she: Person) =>
  she.page.locator('.replica[data-state="leader"]').waitFor({ timeout: 120_000 });

test('dropped Python files run on the stage, also after an offline reload', async ({ visit }) => {
  const host = await plainHost();
  const she = await visit({ site: host.address, serviceWorkers: 'allow', panels: '' });
  try {
    await she.dropsAll([
      ['replica.py', starter('python', 'complete').files['replica.py']!],
      [
        '3700kvstore',
        '#!/usr/bin/env python3\r\nimport sys, replica\r\nreplica.Replica(int(sys.argv[1]), sys.argv[2], sys.argv[3:]).run()',
      ],
      ['README.md', '# My Raft'],
    ]);
    await expect.poll(() => she.page.locator('.bench .primary:visible').allInnerTexts()).toEqual(['Check']);
    await presses(she, 'Run');
    await crowned(she);
    await presses(she, 'Variables');
    await reads(she, '.copies tr', /^role.*'leader'/);
    await she.picks('View', 'Events');
    await reads(she, '.event', /000\d: leads in term \d \(replica\.py:\d+\)/);
    await expect
      .poll(() => she.page.evaluate(() => navigator.serviceWorker.controller?.state))
      .toBe('activated');
    await she.page.context().setOffline(true);
  } finally {
    await host.close();
  }
  await she.page.reload();
  await presses(she, 'Run');
  await reads(she, '.menu-button', /3700kvstore/);
  await crowned(she);
});

test('a failed seed opens before its failure, an edit reruns and compares it, and results persist', async ({
  visit,
}) => {
  const she = await visit();
  await opensWrite(she.page);
  for (const name of ['Bring your own', 'JavaScript', 'Elections only']) await presses(she, name);
  await presses(she, 'Tests');
  await presses(she, 'Test crash-3');
  await reads(she, '.program-tests', /Show seed 1/);
  await presses(she, 'Show seed 1 of crash-3');
  await reads(she, '.program-tests', /answers ok to put .* which only 1 of 5 replicas holds/);
  await reads(she, '.bench-status', /The stage shows seed 1 of crash-3\. Go to/);
  const status = await she.page.locator('.bench-status').innerText();
  const before = Number(/Go to ([\d,.]+)/.exec(status)![1]!.replace(',', '')) - 0.5;
  const digits = she.playControls.locator('.digits');
  const shownTime = async () => parseFloat((await digits.innerText()).replace(/[,\s]/g, ''));
  await expect.poll(shownTime).toBeCloseTo(before);

  await she.drops('replica.js', starter('javascript', 'complete').files['replica.js']!);
  await reads(she, '.bench-status', /You changed the code/);
  await presses(she, 'Run');
  await presses(she, 'Diff');
  await reads(she, '.versions mark', /"entries":\[\]/);
  await reads(she, '.cm-changedLine', /TODO/);
  await expect.poll(shownTime).toBeCloseTo(before);

  await she.page.reload();
  await presses(she, 'Tests');
  await reads(she, '.bench-page', /0 of 1 passed, before your last change/);
});

test('Check names the next thing to fix, shows its run, and notices the fix', async ({ visit }) => {
  const she = await visit();
  await she.drops('replica.js', starter('javascript', 'elections').files['replica.js']!);
  await presses(she, 'Check');
  await reads(she, '.check-page h3', /Next to fix: replicates before answering/);
  await reads(she, '.check-page mark', /type: 'ok'/);
  await presses(she, 'Watch this run');
  await reads(she, '.bench-status', /The stage shows this run/);

  // The run is now stored with its report.
  await she.page.reload();
  await presses(she, 'Progress');
  await reads(she, '.check-page mark', /\d×.*type: 'ok'/);
  await she.page.locator('.check-page .bug-time').first().click();
  await reads(she, '.bench-status', /The stage shows this run/);

  await she.drops('replica.js', starter('javascript', 'replication').files['replica.js']!);
  await reads(she, '.check-page', /You changed the code/);
  await presses(she, 'Check');
  await reads(she, '.check-page', /Next to fix: elects again.*Fixed: replicates before answering/s);
});

test('Check goes on after a warning, and opens the report of a bug that its search finds', async ({
  visit,
}) => {
  const she = await visit();
  const complete = starter('javascript', 'complete').files['replica.js']!;
  const namesNoLeader = complete.replace("type: 'redirect', MID", "$&, leader: 'FFFF'");
  await she.drops('replica.js', namesNoLeader.replace(' && isFree', ''));
  await presses(she, 'Check');

  await reads(she, '.check-stages [data-status="warning"]', /sends clients.*Warning.*name no leader/s);
  await reads(she, '.check-page p', /and names no leader.*replica\.js:\d+/s);

  await reads(she, '.check-page h3', /Next to fix: survives 20 schedules/);
  await reads(she, '.check-stages [data-status="passed"]', /shows no broken rule/);
  await reads(she, '.check-stages [data-status="failed"]', /survives.*Fails.*Two votes/s);
  await reads(she, '.check-page mark', /this\.votedFor = msg\.src/);

  await presses(she, 'Watch this run');
  await reads(she, '.bench-page:not(.check-page) mark', /this\.votedFor = msg\.src/);
});

test('a search that stalls marks the line of the milestone to fix first', async ({ visit }) => {
  const she = await visit();
  const complete = starter('javascript', 'complete').files['replica.js']!;
  await she.drops('replica.js', complete.replace('this.votes.size', 'this.votes.length'));
  await presses(she, 'Bugs');
  await presses(she, 'Search options');
  await she.page.getByLabel('Schedules').fill('1');
  await presses(she, 'Find bugs');
  await reads(she, '.bench-page', /the milestone “elects a leader” fails even in a run without faults/i);
  await reads(she, '.bench-page mark', /this\.votes\.length/);
});

test('a program in a link waits for Run, and reaches neither storage nor the network', async ({
  visit,
  problems,
}) => {
  const she = await visit();
  const code = `const outcome = (attempt) => { try { attempt(); return 'open'; } catch { return 'closed'; } };
const request = new XMLHttpRequest();
request.open('GET', '${new URL('favicon.svg', she.page.url()).href}', false);
throw new Error([origin, ...[() => indexedDB.open('x'), () => caches.keys(), () => request.send()].map(outcome)].join());`;
  const shared = { test: null, seed: 7, amongOurs: false, meanings: {}, actions: [], now: 0 };
  const fragment = await programFragment({ main: 'a.js', files: { 'a.js': code }, ...shared });
  const answered: string[] = [];
  she.page.on('response', (response) => answered.push(response.url()));
  await she.page.evaluate((hash) => (location.hash = hash), fragment);
  await reads(she, '.bench-status', /Run starts a\.js/);
  expect(she.page.frames()).toHaveLength(1);
  await presses(she, 'Run');
  await reads(she, '.bench-status', /throws Error: null,closed,closed,closed/);
  await reads(she, '.cm-lintRange-error', /throw/);
  expect(answered.filter((url) => url.includes('favicon'))).toEqual([]);
  // The policy blocked the request before it left, rather than CORS afterwards.
  expect(problems.splice(0).filter((problem) => !/Content Security Policy|csp/.test(problem))).toEqual([]);
});

test('the check of a step shows the smallest schedule in which its starter fails', async ({ visit }) => {
  const she = await visit();
  await opensWrite(she.page);
  for (const name of ['Learn by writing it', 'JavaScript', 'Answer a vote Start here', 'Check'])
    await she.page.getByRole('button', { name, exact: true }).first().click();
  await she.seesRun('write-vote.js · found schedule');
  await expect
    .poll(() => she.page.getByRole('region', { name: 'Report' }).innerText())
    .toMatch(
      /0000 does not respond to the RequestVote.*3 replicas, seed 1\.\s+\d+ ms\s+No response\s+Save as a test/s,
    );
});

test('the search leaves restarts out for a program that never loads, and says so', async ({ visit }) => {
  const she = await visit();
  const forgetful = starter('javascript', 'complete').files['replica.js']!.replace('this.restore();', '');
  await she.drops('replica.js', forgetful);
  await presses(she, 'Bugs');
  await presses(she, 'Search options');
  await she.page.getByLabel('Schedules').fill('2');
  await presses(she, 'Find bugs');
  await reads(she, '.bench-page', /Nothing broke in 2 schedules.*Restarts and slow disks were skipped/s);
  await presses(she, 'Search options');
  await expect.poll(() => she.page.getByRole('checkbox', { name: 'restarts' }).isChecked()).toBe(false);
});

test.for([
  ['node.js', 'const net = require("net");', '.search-outcome.fails', /^Not tried: .*Node modules/],
  ['grows.py', 'kept = []\nwhile True: kept.append(bytes(10**7))', '.finding', /500 MB.*grows\.py:2/],
] as const)('the search says what keeps %s from running', async ([name, code, selector, said], { visit }) => {
  const she = await visit();
  await she.dropsAll([[name, code]]);
  await presses(she, 'Bugs');
  await presses(she, 'Find bugs');
  await reads(she, selector, said);
  await expect.poll(() => she.page.locator('.search-outcome.passes').count()).toBe(0);
});

test('a test does not fail a program for what our runtime lacks', async ({ visit }) => {
  const she = await visit();
  await she.dropsAll([['node.js', 'const net = require("net");']]);
  await presses(she, 'Tests');
  await presses(she, 'Test simple-1');
  await reads(she, '.bench', /Not tried: .*Node modules/);
  await expect.poll(() => she.page.locator('.program-tests .fails').count()).toBe(0);
});
