/** A learner who answers "You are the replica" by Figure 2, from nothing but what the page shows. */
import type { Locator, Page } from 'playwright-core';

export const replicaCard = (page: Page): Locator => page.locator('.replica-card');

/** Runs in the page. It reads only numbers and attributes, so it works in both languages. */
function readCase(card: Element) {
  const all = (selector: string, within = card) => [...within.querySelectorAll(selector)];
  const numbersIn = (element: Element | undefined) => {
    const text = element?.getAttribute('aria-label') ?? element?.textContent ?? '';
    return (text.match(/\d+/g) ?? []).map(Number);
  };
  const numbersAt = (selector: string) => numbersIn(all(selector)[0]);
  const termsAt = (selector: string) => all(selector).map((entry) => numbersIn(entry).at(-1)!);

  const [previous = [], ...carried] = all('.replica-envelope .replica-field [aria-label]').map(numbersIn);
  const [me, term] = numbersAt('.replica-self [role="img"]');
  const [vote, votes] = all('.replica-role p');
  const isSelfVote = /yourself|自己/.test(vote!.textContent);
  const message = card.querySelector<HTMLElement>('.replica-message')!;

  return {
    size:
      3 +
      [/three|三/, /four|四/, /five|五/].findIndex((size) =>
        size.test(all('.replica-prompt')[0]!.textContent),
      ),
    term: term!,
    role: [...card.querySelectorAll<HTMLInputElement>('.replica-roles input')].find(({ checked }) => checked)!
      .value,
    votedFor: isSelfVote ? me : Number(/S(\d)/.exec(vote!.textContent)?.[1] ?? 0),
    votes: numbersIn(votes),
    log: termsAt(
      '.replica-log [data-empty="false"][aria-label], .replica-log [data-empty="false"] > [aria-label]',
    ),
    indexes: all('.replica-index').map((line) => numbersIn(all('[data-current="true"] > b', line)[0])[0]!),
    kind: message.dataset['kind'],
    isYes: message.dataset['no'] !== 'true',
    from: numbersAt('.replica-sender > b')[0]!,
    messageTerm: numbersAt('.replica-term')[0]!,
    sentTerm: numbersAt('.replica-envelope > p, .replica-request > p')[0],
    previous: { index: previous[0] ?? 0, term: previous[1] ?? 0 },
    carried: carried.map((numbers) => numbers.at(-1)!),
    leaderCommit: numbersAt('.replica-leader-commit')[0],
  };
}

type Seen = ReturnType<typeof readCase>;

/** One use of a control: a button or a dot to press, or a role to choose. */
export type ControlUse = { press: string } | { role: string };

export const YES = { press: '.replica-yes' };
export const NO = { press: '.replica-no' };
const DONE = { press: '.replica-bar .primary' };

export const dot = (name: string, value: number): ControlUse => ({
  press: `.replica-index[data-name="${name}"] input[aria-label="${value}"]`,
});

function voteSteps({ term, messageTerm, votedFor, from, log, previous: last }: Seen): ControlUse[] {
  const isFree = messageTerm > term || !votedFor || votedFor === from;
  const lastTerm = log.at(-1) ?? 0;
  const isUpToDate = last.term > lastTerm || (last.term === lastTerm && last.index >= log.length);
  return [messageTerm >= term && isFree && isUpToDate ? YES : NO];
}

function appendSteps(seen: Seen): ControlUse[] {
  const { log, previous, carried, leaderCommit = 0 } = seen;
  if (seen.messageTerm < seen.term) return [NO];

  const steps: ControlUse[] = seen.role === 'follower' ? [] : [{ role: 'follower' }];
  if (previous.index > 0 && log[previous.index - 1] !== previous.term) return [...steps, NO];

  const firstNew = carried.findIndex((term, nth) => log[previous.index + nth] !== term);
  if (firstNew >= 0) {
    const index = previous.index + firstNew + 1;
    if (index <= log.length) steps.push({ press: `.replica-log > :nth-child(${index}) button` });
    for (let nth = firstNew; nth < carried.length; nth++) {
      steps.push({ press: `.replica-entries > :nth-child(${nth + 2}) button` });
    }
  }

  const commitIndex = Math.min(leaderCommit, previous.index + carried.length);
  if (commitIndex > (seen.indexes[0] ?? 0)) steps.push(dot('commitIndex', commitIndex));
  return [...steps, YES];
}

function leaderSteps({ isYes, indexes, previous, carried, log, term, size }: Seen): ControlUse[] {
  const [before = 0, nextIndex = 1, ...others] = indexes;
  const commitIndex = others.pop()!;
  const matchIndex = isYes ? Math.max(before, previous.index + carried.length) : before;
  const steps = [isYes ? dot('matchIndex', matchIndex) : dot('nextIndex', nextIndex - 1)];

  const copied = [log.length, matchIndex, ...others].sort((a, b) => b - a)[Math.floor(size / 2)]!;
  if (copied > commitIndex && log[copied - 1] === term) steps.push(dot('commitIndex', copied));
  return steps;
}

/** The steps of the right answer to the case on screen. The last one submits it. */
export async function rightSteps(card: Locator): Promise<ControlUse[]> {
  await card.locator('.replica-bar').waitFor();
  const seen = await card.evaluate(readCase);
  const isNewer = seen.messageTerm > seen.term;
  const steps: ControlUse[] = isNewer ? [{ press: '.replica-term' }, { role: 'follower' }] : [];

  if (seen.kind === 'request-vote') return [...steps, ...voteSteps(seen)];
  if (seen.kind === 'append-entries') return [...steps, ...appendSteps(seen)];
  if (isNewer || seen.sentTerm !== seen.term) return [...steps, DONE];
  if (seen.kind === 'append-reply') return [...leaderSteps(seen), DONE];

  const hasWon = seen.isYes && new Set([...seen.votes, seen.from]).size > seen.size / 2;
  return hasWon ? [{ role: 'leader' }, DONE] : [DONE];
}

export const controlOf = (card: Locator, step: ControlUse): Locator =>
  card.locator('role' in step ? `.replica-roles input[value="${step.role}"]` : step.press);

export async function takes(card: Locator, steps: ControlUse[]): Promise<void> {
  for (const step of steps) await controlOf(card, step).click();
}

/** Returns the verdict. */
export async function answers(
  card: Locator,
  steps: ControlUse[],
): Promise<{ isRight: boolean; text: string }> {
  await takes(card, steps);
  const verdict = card.locator('.replica-verdict');
  await verdict.waitFor();
  return { isRight: (await verdict.getAttribute('data-right')) === 'true', text: await verdict.innerText() };
}

export async function goesOn(card: Locator): Promise<void> {
  await card.locator('.replica-end > .primary').click();
  await card.locator('.replica-verdict').waitFor({ state: 'detached' });
}

/** Answers cases rightly until one is wanted, and returns the steps of its right answer. */
export async function findsCase(
  card: Locator,
  isWanted: (seen: Seen, steps: ControlUse[]) => boolean,
): Promise<ControlUse[]> {
  for (;;) {
    const steps = await rightSteps(card);
    if (isWanted(await card.evaluate(readCase), steps)) return steps;
    await answers(card, steps);
    await goesOn(card);
  }
}

/** Answers the closing puzzle on screen from its logs alone, and returns whether the page agrees. */
export async function solvesPuzzle(figure: Locator): Promise<boolean> {
  await figure.locator('.puzzle-form:not([disabled])').waitFor();
  const label = await figure.locator('.closing-logs svg').getAttribute('aria-label');
  const logs = label!
    .split(/S\d/)
    .slice(1)
    .map((row) => row.match(/\d+/g)!.map(Number));

  for (const nth of choicesFor((await figure.getAttribute('id'))!, logs)) {
    await figure.locator('input').nth(nth).click();
  }
  await figure.locator('.replica-end > button').click();
  return (await figure.locator('.replica-verdict').getAttribute('data-right')) === 'true';
}

/** The positions of the inputs to choose. */
function choicesFor(id: string, logs: number[][]): number[] {
  const prefix = (log: number[], at: number) => log.slice(0, at + 1).join();

  if (id === 'puzzle-log') {
    if (logs.some((log) => log.some((term, at) => term < (log[at - 1] ?? 0)))) return [1, 2];

    const matches = (one: number[], other: number[]) =>
      one.every((term, at) => term !== other[at] || prefix(one, at) === prefix(other, at));
    return logs.every((one) => logs.every((other) => matches(one, other))) ? [0] : [1, 3];
  }

  const rank = (log: number[]) => 100 * log.at(-1)! + log.length;
  const winners = logs.filter(
    (log) => 2 * logs.filter((voter) => rank(voter) <= rank(log)).length > logs.length,
  );
  if (id === 'puzzle-election-restriction') return winners.map((log) => logs.indexOf(log));

  return [winners[0]!.filter((term, at) => winners.every((log) => log[at] === term)).length];
}
