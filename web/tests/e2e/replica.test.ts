import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import { CLOSING_PUZZLES } from '../../src/puzzles/practice/closing';
import {
  answers,
  controlOf,
  dot,
  findsCase,
  goesOn,
  replicaCard,
  rightSteps,
  solvesPuzzle,
  type ControlUse,
} from '../parts/replica';
import { violations } from './axe';
import { test } from './browser';
import { PHONE } from './tabs';

const TARGET = 44;
const MAX_TABS = 40;
const LAPTOP = { width: 1366, height: 768 };

/** The page draws the same cases each time, from Park and Miller's generator. */
async function seedsCases(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const [multiplier, modulus] = [48_271, 2 ** 31 - 1];
    let state = 7919;
    Math.random = () => (state = (state * multiplier) % modulus) / modulus;
  });
}

/** Whether its top and its bottom are on screen, with nothing in front of them. */
const isInView = (part: Locator): Promise<boolean> =>
  part.evaluate((element) => {
    const { left, width, top, bottom } = element.getBoundingClientRect();
    return [top + 2, bottom - 2].every((y) =>
      element.contains(document.elementFromPoint(left + width / 2, y)),
    );
  });

const hasFocus = (control: Locator) => control.evaluate((element) => element === document.activeElement);

async function pressesUntil(card: Locator, key: string, isThere: () => Promise<boolean>): Promise<void> {
  for (let presses = 0; !(await isThere()); presses++) {
    expect(presses, key).toBeLessThan(MAX_TABS);
    await card.page().keyboard.press(key);
  }
}

/** Tab goes forward or back to the control, without leaving the card. */
async function tabsTo(card: Locator, control: Locator): Promise<void> {
  const isAhead = await control.evaluate(
    (element) =>
      (document.activeElement!.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING) > 0,
  );
  await pressesUntil(card, isAhead ? 'Tab' : 'Shift+Tab', () => hasFocus(control));
}

async function typesStep(card: Locator, step: ControlUse): Promise<void> {
  const control = controlOf(card, step);
  if ('role' in step || step.press.includes('input')) {
    await tabsTo(card, control.locator('../..').locator(':checked'));
    await pressesUntil(card, 'ArrowRight', () => control.isChecked());
  } else {
    await tabsTo(card, control);
    await card.page().keyboard.press('Space');
  }
}

async function expectsToFit(card: Locator): Promise<void> {
  const page = card.page();
  const small = await card.locator('button, a, input').evaluateAll(
    (controls, min) =>
      controls
        .filter((control) => {
          const { width, height } = control.getBoundingClientRect();
          return Math.round(Math.min(width, height)) < min;
        })
        .map(({ outerHTML }) => outerHTML),
    TARGET,
  );
  const overflow = await card.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth);

  // axe takes a control that has scrolled behind the header for one that is too small.
  await page.evaluate(() => scrollTo(0, 0));
  const found = await violations(page, true);
  expect({ small, overflow, found }).toEqual({ small: [], overflow: 0, found: [] });
}

test('a chapter’s cases work in Chinese, on a phone, and with the keyboard alone', async ({ open }) => {
  const page = await open({ viewport: PHONE, at: 'raft-zh.html#cases-commit', deviceScaleFactor: 0.25 });
  const card = page.locator('#cases-commit .replica-card');

  // No right answer in this chapter leaves her a candidate.
  const [submit] = (await rightSteps(card)).slice(-1);
  await expectsToFit(card);
  const mistake = await answers(card, [{ role: 'candidate' }, submit!]);
  expect(mistake.isRight).toBe(false);
  await card.locator('.replica-outcome, .replica-no-run > strong').waitFor();
  await expectsToFit(card);
  await expect.poll(() => card.innerText()).not.toMatch(/\b(the|your|is|term \d)\b/i);
  await goesOn(card);

  const next = card.locator('.replica-end > .primary');
  for (let isLast = false; !isLast;) {
    for (const step of await rightSteps(card)) await typesStep(card, step);
    const verdict = await answers(card, []);
    expect(verdict.isRight, verdict.text).toBe(true);

    isLast = (await next.innerText()) === '结束';
    await expect.poll(() => hasFocus(card.locator('.replica-verdict'))).toBe(true);
    await tabsTo(card, next);
    await page.keyboard.press('Enter');
    await expect.poll(() => hasFocus(card.locator('.replica-prompt, .replica-summary'))).toBe(true);
  }

  await card.getByText('提交需要多数派').waitFor();
  await expectsToFit(card);
});

test.for([
  { id: 'elections', level: undefined },
  { id: 'log', level: 'vote-twice' },
  { id: 'commit', level: undefined },
  { id: 'election-restriction', level: 'stale-leader' },
  { id: 'figure-8', level: 'figure-8' },
])(
  'the cases and puzzle of the chapter $id earn its mark, but not before the last one',
  async ({ id, level }, { open }) => {
    const page = await open({
      at: `raft.html#cases-${id}`,
      reducedMotion: 'reduce',
      deviceScaleFactor: 0.25,
    });
    if (level)
      await page.evaluate(
        (key) => localStorage.setItem(key, 'yes'),
        `raft-playground.what-if-answered ${level}`,
      );
    const card = page.locator(`#cases-${id} .replica-card`);
    const mark = page.locator(`.contents .right[href="#${id}"]`);

    for (let isLast = false; !isLast;) {
      const steps = await rightSteps(card);
      await expect.poll(() => mark.count()).toBe(0);
      await answers(card, steps);
      isLast = (await card.getByRole('button', { name: 'Finish' }).count()) > 0;
      await goesOn(card);
    }

    // The chapters with a level also have a puzzle, which takes a right answer for each kind.
    const puzzle = page.locator(`#puzzle-${id}`);
    for (let left = Object.keys(CLOSING_PUZZLES[id]?.kinds ?? {}).length; left > 0; left--) {
      await expect.poll(() => mark.count()).toBe(0);
      await puzzle.scrollIntoViewIfNeeded();
      const isRight = await solvesPuzzle(puzzle);
      expect(isRight).toBe(true);
      await puzzle.getByRole('button', { name: 'New logs' }).click();
    }
    await mark.waitFor({ state: 'attached' });
  },
);

test('a missed puzzle gets new logs, in Chinese and on a phone', async ({ open }) => {
  const page = await open({ viewport: PHONE, at: 'raft-zh.html#puzzle-figure-8', deviceScaleFactor: 0.25 });
  const card = page.locator('#puzzle-figure-8 .replica-card');
  const logs = () => card.locator('.closing-logs svg').getAttribute('aria-label');

  // Some entry is always safe.
  await card.locator('input').first().click();
  await card.getByRole('button', { name: '检查' }).click();
  await card.getByText('还剩 4 题').waitFor();
  await expect.poll(() => card.innerText()).not.toMatch(/[a-z]{2}/);
  await expectsToFit(card);

  const missed = await logs();
  await card.getByRole('button', { name: '换一组日志' }).click();
  await expect.poll(logs).not.toBe(missed);
});

test('a missed case leaves its chapter open, also after a reload', async ({ open }) => {
  const page = await open({ at: 'raft.html#cases-commit', reducedMotion: 'reduce', deviceScaleFactor: 0.25 });
  const card = page.locator('#cases-commit .replica-card');
  const [submit] = (await rightSteps(card)).slice(-1);
  await answers(card, [{ role: 'candidate' }, submit!]);
  await goesOn(card);

  // Without the miss, these would be all of the chapter's cases.
  for (let nth = 0; nth < 9; nth++) {
    const verdict = await answers(card, await rightSteps(card));
    expect(verdict.isRight, verdict.text).toBe(true);
    await goesOn(card);
  }
  await page.locator('#commit .next-activity').click();
  await page.reload();
  await page
    .locator('#commit .chapter-status')
    .getByText(/\d to go/)
    .waitFor();
  await expect.poll(() => page.locator('.contents .right').count()).toBe(0);
});

test('a long log scrolls on a phone, and the page does not', async ({ open }) => {
  const page = await open({ viewport: PHONE, at: '#replica.log', deviceScaleFactor: 0.25 });
  const card = replicaCard(page);
  const scroller = card.locator('.replica-scroller');
  const last = card.locator('.replica-log button').last();

  await findsCase(card, ({ log, carried }) => log.length + carried.length >= 6);
  for (const entry of await card.locator('.replica-entries button').all()) await entry.click();
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(PHONE.width);

  const scrolled = () => scroller.evaluate(({ scrollLeft }) => scrollLeft);
  const changes = () => card.locator('.replica-bar > p').innerText();
  const before = await changes();
  await expect.poll(scrolled).toBe(0);
  await scroller.hover();

  // The browser aims the wheel by its last frame, which may be from before the log grew.
  const turnWheel = () => page.mouse.wheel(PHONE.width, 0).then(scrolled);
  await expect.poll(turnWheel).toBeGreaterThan(0);
  await last.click();
  await expect.poll(changes).not.toBe(before);
});

test('a leader’s first case, and a mistake in it, fit a laptop’s screen', async ({ open }) => {
  const page = await open({
    viewport: LAPTOP,
    at: 'raft.html#cases-figure-8',
    reducedMotion: 'reduce',
    before: seedsCases,
  });
  const card = page.locator('#cases-figure-8 .replica-card');
  const bottomOf = (selector: string) =>
    card.locator(selector).evaluate((part) => part.getBoundingClientRect().bottom);

  await card.locator('.replica-guide').waitFor();
  await expect.poll(() => bottomOf('.replica-bar')).toBeLessThanOrEqual(LAPTOP.height);

  let covered = 0;
  const steps = await findsCase(card, ({ previous, carried, log, term }) => {
    covered = previous.index + carried.length;
    return log[covered - 1]! < term;
  });
  await answers(card, [steps[0]!, dot('commitIndex', covered), steps.at(-1)!]);
  await card.locator('.replica-outcome').waitFor();

  // The last row stays at the screen's edge, and must hide neither her indexes nor the run.
  for (const part of ['[data-name="commitIndex"]', '.whatif-picture']) {
    await expect.poll(() => isInView(card.locator(part)), { message: part }).toBe(true);
  }
});

test('a mistake with five replicas fits a laptop’s screen', async ({ open }) => {
  const page = await open({
    viewport: LAPTOP,
    at: '#replica.commit',
    reducedMotion: 'reduce',
    before: seedsCases,
  });
  const card = replicaCard(page);

  // She commits her whole log, where Raft only moves matchIndex.
  let lastIndex = 0;
  const steps = await findsCase(card, ({ size, kind, isYes, log }, right) => {
    lastIndex = log.length;
    return size === 5 && kind === 'append-reply' && isYes && right.length === 2;
  });
  await answers(card, [steps[0]!, dot('commitIndex', lastIndex), steps.at(-1)!]);
  await card.locator('.replica-outcome').waitFor();

  for (const part of ['.replica-verdict', '.replica-view', '.whatif-picture', '.whatif-caption']) {
    await expect.poll(() => isInView(card.locator(part)), { message: part }).toBe(true);
  }
});

test('a phone’s first screen has the guide, and the buttons come after all that decides the case', async ({
  open,
}) => {
  const page = await open({
    viewport: PHONE,
    at: '#replica.figure-8',
    reducedMotion: 'reduce',
    before: seedsCases,
  });
  const card = replicaCard(page);

  for (const part of ['.replica-prompt', '.replica-guide', '.replica-envelope']) {
    await expect.poll(() => isInView(card.locator(part)), { message: part }).toBe(true);
  }

  const [picture, bar] = await Promise.all(
    ['.replica-picture', '.replica-bar'].map((part) => card.locator(part).boundingBox()),
  );
  expect(bar!.y).toBeGreaterThanOrEqual(picture!.y + picture!.height);

  for (const control of await card.locator('input:checked').all()) {
    await tabsTo(card, control);
    await expect.poll(() => isInView(control)).toBe(true);
  }
});
