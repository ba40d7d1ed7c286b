import { expect } from 'vitest';
import { branchesOf, ideasUpTo } from '../../src/replica/branches';
import words from '../../src/replica/words.json';
import { assignmentFragment } from '../../src/share/assignment-link';
import { answers, dot, findsCase, goesOn, NO, replicaCard, rightSteps, takes, YES } from '../parts/replica';
import { test } from './page';

const IDEA_NAMES = Object.values(words.ideas);

test('the page shows all that Figure 2 needs, and right answers earn every idea', async ({ visit }) => {
  const she = await visit({ panels: '', at: '#replica' });
  const card = replicaCard(she.page);
  const named: string[] = [];
  let guides = 0;

  for (let nth = 0; nth < branchesOf(ideasUpTo(8)).length; nth++) {
    const steps = await rightSteps(card);
    const shown = await card.innerText();
    expect(IDEA_NAMES.filter((name) => shown.includes(name))).toEqual([]);
    guides += await card.locator('.replica-guide').count();

    const { isRight, text } = await answers(card, steps);
    expect(isRight, `${shown}\n${text}`).toBe(true);
    named.push(...IDEA_NAMES.filter((name) => text.includes(name)));
    await goesOn(card);
  }

  expect(new Set(named)).toEqual(new Set(IDEA_NAMES));
  // Four kinds of message, and two of them also without logs.
  expect(guides).toBe(6);

  await she.loadsAgain();
  await she.page.getByText('Ideas learned: 12 of 12').waitFor();
});

test('a mistake shows its rule and a run that loses data, which Raft’s answer prevents', async ({
  visit,
}) => {
  const she = await visit({ panels: '', at: '#replica.election-restriction' });
  const card = replicaCard(she.page);

  // She votes for a candidate whose log is behind.
  const steps = await findsCase(card, ({ votedFor, term, messageTerm }, right) => {
    const hasFreeVote = messageTerm > term || !votedFor;
    return hasFreeVote && right.at(-1) === NO;
  });
  const { isRight, text } = await answers(card, [...steps.slice(0, -1), { press: '.replica-yes' }]);
  expect(isRight).toBe(false);
  expect(text).toMatch(/Refuse\..*at least as up to date/s);
  const rule = card.getByRole('link', { name: 'Rules: RequestVote RPC, §5.4.1' });
  await expect.poll(() => rule.getAttribute('href')).toBe('index.html#rules.vote.upToDate');

  await card.getByText(words.consequence.loss).waitFor();
  await card.locator('.whatif-badge', { hasText: 'You' }).waitFor();
  await card.getByRole('button', { name: 'Raft’s answer' }).click();
  await card.getByText(words.consequence.prevented).waitFor();
  await card.getByRole('button', { name: 'Step 1', exact: true }).click();
  await card.getByText(/handle the message: .*refused the vote/).waitFor();
});

test('a heartbeat’s case explains only the controls that it has', async ({ visit }) => {
  const she = await visit({ panels: '', at: '#replica.log' });
  const card = replicaCard(she.page);
  const lettersIn = (part: string) =>
    card
      .locator(`${part} [data-letter]`)
      .evaluateAll((all) => all.map((one) => one.getAttribute('data-letter')!).toSorted());

  // After one answer, the guide starts closed.
  await answers(card, await rightSteps(card));
  await goesOn(card);
  await findsCase(card, ({ carried, log }) => carried.length === 0 && log.length > 0);
  await expect
    .poll(() => card.locator('.replica-hint').innerText())
    .toBe('Tap the message’s term to adopt it, or your entry to delete from there.');

  await card.getByRole('button', { name: words.help }).click();
  await expect.poll(() => lettersIn('.replica-guide')).toEqual(['A', 'B', 'C']);
  await expect.poll(() => lettersIn('.replica-picture')).toEqual(['A', 'B', 'C']);
});

test('a screen reader gets a new case’s prompt, and its changes only once she makes some', async ({
  visit,
}) => {
  const she = await visit({ panels: '', at: '#replica.elections' });
  const card = replicaCard(she.page);
  const live = card.locator('[aria-live="polite"]');

  await answers(card, await rightSteps(card));
  await goesOn(card);
  const prompt = card.getByRole('group', { name: /^You are S\d/ });
  await expect.poll(() => prompt.evaluate((group) => group === document.activeElement)).toBe(true);
  await expect.poll(() => live.count()).toBe(0);

  await card.getByRole('radio', { name: 'leader' }).click();
  await expect.poll(() => live.innerText()).toMatch(/^So far:/);
});

test('chapter 4 speaks only of heartbeats and votes', async ({ visit }) => {
  const she = await visit({ panels: '', at: '#replica.elections' });
  const card = replicaCard(she.page);

  for (let nth = 0; nth < branchesOf(ideasUpTo(4)).length; nth++) {
    await answers(card, await rightSteps(card));
    await expect.poll(() => card.innerText()).not.toMatch(/\blog|entr|commit|index/i);
    await goesOn(card);
  }
});

test('a wrong term does not hide a wrong vote', async ({ visit }) => {
  const she = await visit({ panels: '', at: '#replica.election-restriction' });
  const card = replicaCard(she.page);

  await findsCase(card, ({ term, messageTerm }, steps) => messageTerm > term && steps.includes(NO));
  await answers(card, [YES]);
  await expect
    .poll(() => card.locator('.replica-verdict').innerText())
    .toMatch(/Your term becomes.*Also: Refuse\./s);
});

test('a run says which entries her answer makes her apply', async ({ visit }) => {
  const she = await visit({ panels: '', at: '#replica.figure-8' });
  const card = replicaCard(she.page);

  // She commits an entry of an earlier term.
  let covered = 0;
  const steps = await findsCase(card, ({ kind, previous, carried, log, term }) => {
    covered = previous.index + carried.length;
    return kind === 'append-reply' && log[covered - 1]! < term;
  });
  await answers(card, [steps[0]!, dot('commitIndex', covered), steps.at(-1)!]);
  await card.getByRole('button', { name: /^Step 1\b/ }).click();
  await card.getByText(/moved commitIndex to \d\. You apply x=\d/).waitFor();
});

test('a needless refusal is only slower', async ({ visit }) => {
  const she = await visit({ panels: '', at: '#replica.election-restriction' });
  const card = replicaCard(she.page);

  let steps = await rightSteps(card);
  while (!JSON.stringify(steps.at(-1)).includes('yes')) {
    await answers(card, steps);
    await goesOn(card);
    steps = await rightSteps(card);
  }
  await answers(card, [...steps.slice(0, -1), { press: '.replica-no' }]);
  await card.getByText(words.consequence.slower).waitFor();
});

test('a mistake in which we find no harm leads to one that does harm', async ({ visit }) => {
  const she = await visit({ panels: '', at: '#replica.elections' });
  const card = replicaCard(she.page);
  const example = card.getByRole('button', { name: words.consequence.example });

  // She replies as Raft does, but takes the wrong role.
  for (let isFirst = true; (await example.count()) === 0; isFirst = false) {
    if (!isFirst) await goesOn(card);
    const steps = await rightSteps(card);
    await answers(card, [{ role: 'candidate' }, steps.at(-1)!]);
    await card.locator('.replica-solved, .replica-outcome, .replica-no-run > strong').waitFor();
  }
  await expect.poll(() => card.innerText()).not.toContain('harmless');

  await example.click();
  await card.getByText(words.verdict.viewWith.mistaken).waitFor();
  await card.locator('.replica-outcome[data-tone="bad"]').waitFor();
  await card.getByRole('button', { name: words.consequence.back }).click();
  await card.getByText(words.consequence.noHarm).waitFor();
});

test('an assignment gives no feedback, and keeps answers and drafts over a reload', async ({ visit }) => {
  const assignment = { title: 'Week 3', lessons: [], exercises: [{ id: 'replica-v1-log-6' }] };
  const she = await visit({ panels: '', at: await assignmentFragment(assignment) });
  const list = she.page.getByRole('region', { name: 'Assignment' });
  const card = replicaCard(she.page);
  const button = (name: string) => list.getByRole('button', { name, exact: true });
  const changes = () => card.locator('.replica-bar > p').innerText();

  await list.getByRole('button', { name: /^You are the replica/ }).click();
  await list.getByLabel('Name or ID').fill('Ann');
  await she.page.keyboard.press('Tab');
  await takes(card, await rightSteps(card));
  await list.getByText('1 of 6 answered').waitFor();
  await card.getByText('Case 2 of 6').waitFor();
  await expect
    .poll(() => list.getByRole('link', { name: 'the rules of Raft' }).getAttribute('href'))
    .toBe('index.html#rules');

  await card.locator('.replica-log button').first().click();
  await takes(card, [{ role: 'leader' }]);
  await expect.poll(changes).toMatch(/deleted from index 1/);
  await card.getByRole('button', { name: /tap to put back/ }).click();
  await expect.poll(changes).not.toMatch(/deleted/);
  await button('Undo').click();
  const draft = await changes();
  expect(draft).toMatch(/deleted from index 1/);

  await she.loadsAgain();
  await card.getByText('Case 2 of 6').waitFor();
  await expect.poll(changes).toBe(draft);
  await button('Start over').click();
  await expect.poll(changes).toMatch(/no changes/);

  await button('Case 1, answered').click();
  await card.getByText(/^In your submission: .*(accepted|rejected)\.$/).waitFor();
  const page = await she.page.evaluate(() => document.body.innerHTML + JSON.stringify(localStorage));
  for (const secret of [...IDEA_NAMES, 'previous-missing', 'replica-verdict', 'replica-mark']) {
    expect(page).not.toContain(secret);
  }
});
