/** What earns a chapter's "Got it right", and what does not. */
import { afterAll, beforeEach, expect, test, vi } from 'vitest';
import { questionsOf, readDocument, type Question } from '../../../build/essay/text.ts';
import {
  anchorOf,
  hasMark,
  requirementsOf,
  resetChapters,
  storeMark,
  unmetIn,
} from '../../../src/lessons/path/chapter-progress';
import { activityToContinue, progressOf, skip } from '../../../src/lessons/path/path-progress';
import { CLOSING_PUZZLES, puzzlesLeftIn, recordPuzzle } from '../../../src/puzzles/practice/closing';
import { branchesOf, ideasOf } from '../../../src/replica/branches';
import { recordCase } from '../../../src/replica/progress';
import type { Activity } from '../../../src/site/activity';
import { CORE } from '../../../src/site/catalog';
import { markWon, setLastActivity } from '../../../src/site/position';
import {
  chapterNumber,
  choicesToShow,
  isAnsweredRight,
  markChapterRead,
  recordAnswer,
} from '../../../src/state/learner/essay';
import { randomBelow, seeds } from '../random';

const storage = new Map<string, string>();
vi.stubGlobal('localStorage', {
  getItem: (key: string) => storage.get(key) ?? null,
  setItem: (key: string, text: string) => storage.set(key, text),
  removeItem: (key: string) => storage.delete(key),
});
beforeEach(() => storage.clear());
afterAll(() => vi.unstubAllGlobals());

const QUESTIONS = readDocument('essay').sections.flatMap(questionsOf);

const YES = { question: 'possible', possible: true, reason: null } as const;

const kindsOf = (chapter: string): string[] => Object.keys(CLOSING_PUZZLES[chapter]?.kinds ?? {});

const idsOf = ({ tasks = [] }: Activity, kind: string): string[] =>
  tasks.filter((task) => task.kind === kind).map(({ id }) => id);

const marked = (): string[] => CORE.filter(hasMark).map(({ id }) => id);

const storeMarks = (): void => CORE.forEach(storeMark);

/** A new learner opens the essay, reads it all, and wins every level. */
function doesAllButAnswer(): void {
  storeMarks();
  for (const chapter of CORE) {
    markChapterRead(chapter.id);
    for (const level of idsOf(chapter, 'level')) markWon(level, false);
  }
}

type Strategy = (choices: Question['choices']) => Question['choices'][number];

/** Answers as at a chapter's end, where a question returns until it is earned. */
function answers(strategy: Strategy, rounds: number): void {
  for (let round = 0; round < rounds; round++) {
    for (const question of QUESTIONS.filter(({ id }) => !isAnsweredRight(id))) {
      recordAnswer(question.id, strategy(choicesToShow(question.id, question.choices)).isRight);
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
  expect(marked()).toEqual(
    CORE.filter((chapter) => idsOf(chapter, 'question').length > 0).map(({ id }) => id),
  );
});

test('the cases and puzzles decide chapters 4 to 8, and an optional level does not', () => {
  doesAllButAnswer();
  recordAnswer('log.1', true);
  markWon('two-leaders', false);
  expect(marked()).toEqual([]);

  for (const branch of branchesOf([5, 6].flatMap(ideasOf))) recordCase(branch);
  expect(marked()).toEqual(['commit']);

  for (const kind of kindsOf('log')) recordPuzzle('log', kind, YES, true);
  expect(marked()).toEqual(['log', 'commit']);
});

test('a chapter that lacks only its level says so', () => {
  const chapter = CORE.find(({ id }) => id === 'log')!;
  storeMarks();
  markChapterRead(chapter.id);
  expect(unmetIn(chapter).map(anchorOf)).toEqual(['challenge-vote-twice', 'cases-log', 'puzzle-log']);

  for (const branch of branchesOf(ideasOf(5))) recordCase(branch);
  for (const kind of kindsOf('log')) recordPuzzle('log', kind, YES, true);
  expect(unmetIn(chapter).map(anchorOf)).toEqual(['challenge-vote-twice']);

  markWon('vote-twice', true);
  expect(unmetIn(chapter).map(anchorOf)).toEqual(['challenge-vote-twice']);
});

test('no fixed answer solves a closing puzzle, however often it is right', () => {
  for (const seed of seeds(20)) {
    storage.clear();
    const below = randomBelow(seed);
    for (let nth = 0; nth < 100; nth++)
      recordPuzzle('figure-8', kindsOf('figure-8')[below(3)]!, { question: 'safe', index: 2 }, below(4) > 0);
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
  expect(unmetIn(CORE[4]!)).toEqual([]);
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

test('the puzzles of version 1.5 keep their counts, and its marks stay', () => {
  const puzzles = { log: { needed: 0 }, 'election-restriction': { needed: 3 }, 'figure-8': { needed: 1 } };
  storage.set('raft-playground.closing-puzzles', JSON.stringify(puzzles));
  storage.set('raft-playground.chapter-marks', '{"log":false,"figure-8":true}');
  expect(Object.keys(puzzles).map(puzzlesLeftIn)).toEqual([0, 3, 1]);
  expect(marked()).toEqual(['figure-8']);
});

/** Answers on the page, and keeps its own account of what that has earned. */
class Learner {
  readonly earned = new Set<string>();
  /** By question, level or branch. */
  readonly #results = new Map<string, boolean[]>();
  readonly #puzzlesLeft = new Map(CORE.map(({ id }) => [id, kindsOf(id)]));

  /** Whether the last answers are right, and outnumber all misses. */
  #hasPassed(id: string, mostNeeded = Infinity): boolean {
    const results = this.#results.get(id) ?? [];
    const streak = results.length - 1 - results.lastIndexOf(false);
    return streak >= Math.min(mostNeeded, 1 + results.filter((isRight) => !isRight).length);
  }

  #note(id: string, isRight: boolean): void {
    this.#results.set(id, [...(this.#results.get(id) ?? []), isRight]);
  }

  #branchesLeft = ({ id }: Activity) =>
    branchesOf(ideasOf(chapterNumber(id))).filter((branch) => !this.#hasPassed(`branch ${branch}`, 4));

  answer(chapter: Activity, anchor: string, isRight: boolean): void {
    const [, kind, id = ''] = /^(\w+)-(.*)/.exec(anchor)!;
    const [branch] = this.#branchesLeft(chapter);
    const [puzzle, ...laterPuzzles] = this.#puzzlesLeft.get(chapter.id)!;

    if (kind === 'question') {
      recordAnswer(id, isRight);
      if (!this.#hasPassed(id)) this.#note(id, isRight);
    } else if (kind === 'challenge') {
      markWon(id, !isRight);
      if (isRight) this.#note(id, true);
    } else if (kind === 'cases' && branch) {
      recordCase(branch, isRight ? undefined : branch);
      this.#note(`branch ${branch}`, isRight);
    } else if (kind === 'puzzle' && puzzle) {
      recordPuzzle(id, puzzle, YES, isRight);
      this.#puzzlesLeft.set(id, isRight ? laterPuzzles : [...kindsOf(id), puzzle]);
    }

    // The essay does this after each answer.
    setLastActivity(chapter.key);
    storeMark(chapter);

    const left = this.#branchesLeft(chapter).length + this.#puzzlesLeft.get(chapter.id)!.length;
    if (left === 0 && chapter.tasks!.every((task) => this.#hasPassed(task.id))) this.earned.add(chapter.id);
  }

  /** Does what Continue opens. In a new chapter, she reads on to its first requirement. */
  continues(isRight: boolean): void {
    const chapter = activityToContinue()!;
    const opened = chapter.address.split('#')[1]!;
    const anchor = opened === chapter.id ? anchorOf(requirementsOf(chapter)[0]!) : opened;
    this.answer(chapter, anchor, isRight);
  }
}

/** `WALKS=100` runs a larger sample. */
const WALKS = Number(process.env['WALKS'] ?? 5);

test.for(seeds(WALKS))(
  'only earned chapters are green, and Continue finishes the course: seed %i',
  (seed) => {
    const below = randomBelow(seed);
    const she = new Learner();
    const expectHerMarks = () =>
      expect(new Set(CORE.filter((chapter) => progressOf(chapter).isDone).map(({ id }) => id))).toEqual(
        she.earned,
      );

    storeMarks();
    markChapterRead('one-server');
    for (let steps = below(120); steps > 0; steps--) {
      const chapter = CORE[below(CORE.length)]!;
      const anchors = requirementsOf(chapter).map(anchorOf);
      const before = activityToContinue()?.address;

      const action = below(8);
      if (action === 0) markChapterRead(chapter.id);
      else if (action === 1) storeMarks();
      else if (action === 2) skip(chapter);
      else she.answer(chapter, anchors[below(anchors.length)]!, below(4) > 0);

      // Scrolling and reloading change nothing.
      if (action <= 1) expect(activityToContinue()?.address).toBe(before);
      expectHerMarks();
    }

    for (let presses = 0; activityToContinue(); presses++) {
      expect(presses).toBeLessThan(1000);
      she.continues(below(10) > 0);
      expectHerMarks();
    }
    expect(she.earned.size).toBe(12);
  },
);

test('Continue returns to the chapter of the last answer, and then to the first unfinished one', () => {
  const she = new Learner();
  she.answer(CORE[3]!, 'cases-elections', true);
  for (let left = 12; left > 0; left--) {
    expect(activityToContinue()!.address).toBe('raft.html#cases-elections');
    she.continues(true);
  }
  expect(activityToContinue()!.address).toBe('raft.html#one-server');
});

test.for([true, false])('Continue opens a chapter’s text until her first answer in it is %s', (isRight) => {
  for (const chapter of CORE) {
    for (const anchor of requirementsOf(chapter).map(anchorOf)) {
      storeMarks();
      setLastActivity(chapter.key);
      markChapterRead(chapter.id);
      expect(activityToContinue()!.address).toBe(`raft.html#${chapter.id}`);

      new Learner().answer(chapter, anchor, isRight);
      expect(activityToContinue()!.address, anchor).toBe(`raft.html#${anchorOf(unmetIn(chapter)[0]!)}`);
      storage.clear();
    }
  }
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
