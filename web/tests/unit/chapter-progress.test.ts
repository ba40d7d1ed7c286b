/** What earns a chapter's "Got it right", and what does not. */
import { afterAll, beforeEach, expect, test, vi } from 'vitest';
import { QUESTIONS, type ChapterQuestion } from '../../build/site/questions';
import {
  hasMark,
  isMet,
  requirementsOf,
  resetChapters,
  storeMark,
} from '../../src/lessons/path/chapter-progress';
import { progressOf } from '../../src/lessons/path/path-progress';
import { choicesToShow } from '../../src/lessons/rules/choices';
import { puzzlesLeftIn, recordPuzzle } from '../../src/puzzles/closing';
import { branchesOf, ideasOf } from '../../src/replica/branches';
import { recordCase } from '../../src/replica/progress';
import { CORE } from '../../src/site/catalog';
import { markWon } from '../../src/site/position';
import { isAnsweredRight, markChapterRead, recordAnswer } from '../../src/state/essay';
import { randomBelow, seeds } from './random';

const storage = new Map<string, string>();
vi.stubGlobal('localStorage', {
  getItem: (key: string) => storage.get(key) ?? null,
  setItem: (key: string, text: string) => storage.set(key, text),
  removeItem: (key: string) => storage.delete(key),
});
beforeEach(() => storage.clear());
afterAll(() => vi.unstubAllGlobals());

const marked = (): string[] => CORE.filter(hasMark).map(({ id }) => id);

const storeMarks = (): void => CORE.forEach(storeMark);

/** A new learner opens the essay, reads it all, and wins every level. */
function doesAllButAnswer(): void {
  storeMarks();
  for (const { id, levels = [] } of CORE) {
    markChapterRead(id);
    for (const level of levels) markWon(level.id, false);
  }
}

type Strategy = (choices: ChapterQuestion['choices']) => ChapterQuestion['choices'][number];

/** Answers as on the rules page, where a question returns until it is earned. */
function answers(strategy: Strategy, rounds: number): void {
  for (let round = 0; round < rounds; round++) {
    for (const question of QUESTIONS.en.filter(({ id }) => !isAnsweredRight(id))) {
      recordAnswer(question.id, strategy(choicesToShow(question)).isRight);
    }
  }
}

const KNOWS: Strategy = (choices) => choices.find(({ isRight }) => isRight)!;
const MISSES: Strategy = (choices) => choices.find(({ isRight }) => !isRight)!;
const says =
  (word: string): Strategy =>
  (choices) =>
    choices.find(({ html }) => html === word) ?? MISSES(choices);

test.for<[string, Strategy]>([
  ['the first choice', (choices) => choices[0]!],
  ['the second choice', (choices) => choices[1]!],
  ['the last choice', (choices) => choices.at(-1)!],
  ['"Yes"', says('Yes')],
  ['"No"', says('No')],
])('always taking %s earns no chapter', ([, strategy]) => {
  doesAllButAnswer();
  answers(strategy, 10);
  expect(marked()).toEqual([]);
});

test('random guesses leave most chapters unmarked, even if the guesser keeps trying', () => {
  const guessers = seeds(40);
  let [atFirst, atLast] = [0, 0];

  for (const seed of guessers) {
    const below = randomBelow(seed);
    const guesses: Strategy = (choices) => choices[below(choices.length)]!;
    storage.clear();
    doesAllButAnswer();

    answers(guesses, 1);
    atFirst += marked().length;
    answers(guesses, 12);
    atLast += marked().length;
    expect(marked().length, `seed ${seed}`).toBeLessThanOrEqual(CORE.length / 2);
  }

  // Seven chapters have questions. Their number of choices lets about 1.2 through at first, and 2.3 in the end.
  expect(atFirst / guessers.length).toBeLessThan(2);
  expect(atLast / guessers.length).toBeLessThan(3);
});

test('a missed question is earned later, by two right answers in a row', () => {
  doesAllButAnswer();
  answers(MISSES, 1);
  answers(KNOWS, 1);
  expect(marked()).toEqual([]);

  answers(KNOWS, 1);
  expect(marked()).toEqual(CORE.filter(({ questions = [] }) => questions.length > 0).map(({ id }) => id));
});

test('the cases and puzzles decide chapters 4 to 8, and an optional level does not', () => {
  doesAllButAnswer();
  recordAnswer('log.1', true);
  markWon('two-leaders', false);
  expect(marked()).toEqual([]);

  for (const branch of branchesOf([5, 6].flatMap(ideasOf))) recordCase(branch);
  expect(marked()).toEqual(['commit']);

  recordPuzzle('log', { question: 'possible', possible: true, reason: null }, true);
  recordPuzzle('log', { question: 'possible', possible: false, reason: 'log_matching' }, true);
  expect(marked()).toEqual(['log', 'commit']);
});

test('a chapter that lacks only its level says so', () => {
  const chapter = CORE.find(({ id }) => id === 'log')!;
  storeMarks();
  markChapterRead(chapter.id);
  expect(progressOf(chapter).label).toBe('Seen');

  for (const branch of branchesOf(ideasOf(5))) recordCase(branch);
  recordPuzzle('log', { question: 'possible', possible: true, reason: null }, true);
  recordPuzzle('log', { question: 'possible', possible: false, reason: 'log_matching' }, true);
  expect(progressOf(chapter).label).toBe('Level left to win');

  for (const { id } of chapter.levels!) markWon(id, true);
  expect(progressOf(chapter).label).toBe('Assisted win');
});

test('no fixed answer solves a closing puzzle, however often it is right', () => {
  for (const seed of seeds(20)) {
    storage.clear();
    const below = randomBelow(seed);
    for (let nth = 0; nth < 100; nth++)
      recordPuzzle('figure-8', { question: 'safe', index: 2 }, below(4) > 0);
    expect(puzzlesLeftIn('figure-8'), `seed ${seed}`).toBeGreaterThan(0);
  }
});

test('a wrong answer on a second reading takes no mark away', () => {
  doesAllButAnswer();
  answers(KNOWS, 1);
  storeMarks();
  recordAnswer('one-server.1', false);
  storeMarks();
  expect(marked()).toContain('one-server');
});

test('a chapter that was earned in version 1.4 stays earned, and counts as full', () => {
  const learned = [10, 11, 12].map((idea) => [`idea ${idea}`, { traps: 0, twins: 0 }]);
  storage.set('raft-playground.replica', JSON.stringify(Object.fromEntries(learned)));
  storage.set('raft-playground.earlier-marks', '{"chapters":["log"]}');
  storage.set('raft-playground.essay', '{"read":["log","election-restriction","figure-8"]}');
  markWon('figure-8', false);
  expect(marked()).toEqual(['log', 'figure-8']);

  // Chapter 7 was not earned then, so it needs its puzzle now.
  storeMarks();
  markWon('stale-leader', false);
  expect(marked()).toEqual(['log', 'figure-8']);
  expect(CORE.filter(hasMark).flatMap(requirementsOf).every(isMet)).toBe(true);
});

test('the marks of an earlier release stay until they are reset, and no new ones come by its rule', () => {
  const ids = ['copies', 'elections', 'log', 'commit'];
  storage.set('raft-playground.essay', JSON.stringify({ read: ids, right: ids.map((id) => `${id}.1`) }));
  markWon('two-leaders', false);
  markWon('commit-alone', true);
  expect(marked()).toEqual(['copies', 'elections']);

  storeMarks();
  markWon('vote-twice', false);
  recordAnswer('copies.1', false);
  storeMarks();
  expect(marked()).toEqual(['copies', 'elections']);

  resetChapters();
  expect(marked()).toEqual([]);
});

test.for(['null', '[1]', '{"missed":7,"chapters":3}', '{"missed":{"copies.1":{"misses":"x","streak":-4}}}'])(
  'damaged progress %s counts as none',
  (text) => {
    storage.set('raft-playground.essay', text);
    storage.set('raft-playground.earlier-marks', text);
    storage.set('raft-playground.chapter-marks', text);
    storage.set('raft-playground.closing-puzzles', text);
    expect(marked()).toEqual([]);

    recordAnswer('copies.1', true);
    expect(isAnsweredRight('copies.1')).toBe(true);
  },
);
