import { beforeEach, expect, test } from 'vitest';
import {
  judge_replica,
  replica_case,
  replica_consequence,
  type ReplicaBranch,
} from '../../../src/engine/pkg/raft_playground.js';
import { answerIn, answerText, blankAnswer, isRequest, ROLES } from '../../../src/replica/answer';
import { branchesOf, CHAPTERS_WITH_IDEAS, ideaOf, ideasOf, ideasUpTo } from '../../../src/replica/branches';
import { REPLICA_WORDS } from '../../../src/replica/chinese';
import type { Planned, Random } from '../../../src/replica/plan';
import { casesLeftIn, hasLearned, recordCase, resetIdeas } from '../../../src/replica/progress';
import { recordResult, startSeries, withNextCase } from '../../../src/replica/series';
import { storyOf } from '../../../src/replica/story';
import english from '../../../src/replica/words.json';
import { RULE_LINES } from '../../../src/site/rule-lines';
import { writeProgress } from '../../../src/state/learner/progress';
import { momentAt } from '../../../src/what-if/figure/moment';
import { lossNote } from '../../../src/what-if/figure/notes';
import figureWords from '../../../src/what-if/figure/words.json';
import { randomBelow, sampleSize } from '../random';
import { realCore } from '../real-core';

beforeEach(resetIdeas);

const STEPS = 2 ** 30;

function seeded(seed: number): Random {
  const below = randomBelow(1_000_003 * (seed + 1));
  return () => below(STEPS) / STEPS;
}

const hasLearnedIdeasOf = (chapter: number): boolean => ideasOf(chapter).every(hasLearned);

const ALL_BRANCHES = branchesOf(ideasUpTo(8));

/** Gives the branch whose rule she breaks in a case, if any. */
type Learner = (branch: ReplicaBranch, random: Random) => ReplicaBranch | undefined;

/** Plays a series from no progress, until it ends or reaches the limit. */
function play(chapter: number, learner: Learner, random: Random, { isEndless = false, limit = 100 } = {}) {
  resetIdeas();
  const played: (Planned & { broken: ReplicaBranch | undefined })[] = [];
  let series = startSeries({ chapter, ideas: ideasOf(chapter), isEndless }, random);

  while (series.current && played.length < limit) {
    const broken = learner(series.current.branch, random);
    played.push({ ...series.current, broken });
    series = withNextCase(recordResult(series, broken, random), random);
  }
  return played;
}

test.for(CHAPTERS_WITH_IDEAS)('chapter %i ends with one case for each branch, shuffled', (chapter) => {
  const expected = branchesOf(ideasOf(chapter));
  const firstCases = new Set<string>();

  for (let seed = 0; seed < 100; seed++) {
    const branches = play(chapter, () => undefined, seeded(seed)).map(({ branch }) => branch);
    expect(branches.toSorted(), `seed ${seed}`).toEqual(expected.toSorted());
    expect(hasLearnedIdeasOf(chapter)).toBe(true);
    firstCases.add(branches[0]!);
  }
  expect(firstCases.size).toBe(expected.length);
});

// The core's `wrong_rafts.rs` shows that each wrong Raft always fails some branch.
test.for(CHAPTERS_WITH_IDEAS)(
  'always failing one branch leaves chapter %i open after 100 cases',
  (chapter) => {
    const branches = branchesOf(ideasOf(chapter));

    const learners = sampleSize(100, 2 * branches.length);
    for (let seed = 0; seed < learners; seed++) {
      const failed = branches[seed % branches.length]!;
      const charged = seed < learners / 2 ? failed : 'higher-term-request';
      const played = play(chapter, (branch) => (branch === failed ? charged : undefined), seeded(seed));
      expect([played.length, hasLearnedIdeasOf(chapter)], `${failed}, seed ${seed}`).toEqual([100, false]);
    }
  },
);

/** How many cases all five chapters take, in the median of this many learners. */
function medianLength(learner: Learner, count: number): number {
  const lengths = Array.from({ length: count }, (_, seed) => {
    const random = seeded(seed);
    return CHAPTERS_WITH_IDEAS.flatMap((chapter) => play(chapter, learner, random, { limit: 1_000 })).length;
  });
  return lengths.toSorted((one, other) => one - other)[Math.floor(count / 2)]!;
}

test.for<[string, ReplicaBranch | undefined]>([
  ['the case’s own rule', undefined],
  ['another rule', 'higher-term-request'],
])('the course is short, unless she guesses, when her misses break %s', ([, charged]) => {
  const missing =
    (share: number): Learner =>
    (branch, random) =>
      random() < share ? (charged ?? branch) : undefined;

  expect(medianLength(missing(0), 1)).toBeLessThanOrEqual(42);
  expect(medianLength(missing(0.1), sampleSize(201, 41))).toBeLessThanOrEqual(55);
  expect(medianLength(missing(0.5), sampleSize(21, 5))).toBeGreaterThan(300);
});

test('a miss brings back the rule that she broke, with new details and after another case', () => {
  for (let seed = 0; seed < 100; seed++) {
    let hasSlipped = false;
    const forgetsTermOnce: Learner = (branch) => {
      if (hasSlipped || branch !== 'lower-and-longer') return undefined;
      hasSlipped = true;
      return 'higher-term-request';
    };
    const played = play(7, forgetsTermOnce, seeded(seed));
    const after = played.slice(played.findIndex(({ broken }) => broken) + 1).map(({ branch }) => branch);

    expect(after.indexOf('higher-term-request'), `seed ${seed}`).toBeOneOf([1, 2]);
    expect(
      after.filter((branch) => branch === 'lower-and-longer'),
      `seed ${seed}`,
    ).toHaveLength(1);
    expect(new Set(played.map((one) => one.seed)).size, `seed ${seed}`).toBe(played.length);
  }
});

test('practice never ends, and a missed branch returns within three cases', () => {
  const guesses: Learner = (branch, random) => (random() < 0.4 ? branch : undefined);

  for (let seed = 0; seed < 30; seed++) {
    const played = play(CHAPTERS_WITH_IDEAS[seed % 5]!, guesses, seeded(seed), { isEndless: true });
    expect(played).toHaveLength(100);

    for (const [nth, { broken }] of played.slice(0, -3).entries()) {
      // Another miss may put its own return first.
      if (played[nth + 1]!.broken) continue;

      const following = played.slice(nth + 1, nth + 4).map(({ branch }) => branch);
      if (broken) expect(following, `seed ${seed}, case ${nth}`).toContain(broken);
    }
  }
});

test('a reload forgives no miss, and a later miss takes no mark away', () => {
  const [old, own] = ['old-entry-on-majority', 'own-entry-on-majority'] as const;
  recordCase(old, old);
  const { current, upcoming } = startSeries({ chapter: 8, ideas: [12], isEndless: false }, seeded(1));
  const plan = [current!, ...upcoming].map(({ branch }) => branch);
  expect(plan.toSorted()).toEqual([old, old, own]);

  for (const branch of plan) recordCase(branch);
  recordCase(old, old);
  expect(hasLearnedIdeasOf(8)).toBe(true);
});

test('cases that were finished in version 1.5 stay finished, and unfinished ones get the added case', () => {
  const passed = branchesOf([5, 7].flatMap(ideasOf)).filter(
    (branch) =>
      !['stale-leader-at-follower', 'voted-for-other-with-logs', 'equal-and-longer'].includes(branch),
  );
  const stored = passed.map((branch) => [`branch ${branch}`, { needed: 0, misses: 0 }]);
  writeProgress('replica', JSON.stringify(Object.fromEntries(stored)));

  recordCase('equal-and-longer');
  expect([5, 7].map((chapter) => casesLeftIn(ideasOf(chapter)))).toEqual([0, 1]);
});

test.for<[ReplicaBranch, RegExp]>([
  [
    'old-entry-on-majority',
    /^As S\d, you set commitIndex to \d\. Then S\d won without x=\d, because .* you had applied/,
  ],
  ['lower-and-longer', /^As S\d, you granted the vote\. With your vote, S\d won term \d without/],
  ['previous-differs', /^As S\d, you accepted the request.* Your leftover/],
  ['stale-vote', /^As S\d, you became the leader\. So .*you.* could both lead/],
])('two sentences lead from a mistake in %s to its harm, and the picture agrees', async ([branch, story]) => {
  (await realCore())();
  for (let seed = 0; seed < 3; seed++) {
    const practice = replica_case({ branch, seed, isExample: true });
    const answer = practice.misconception!;
    const judged = { practice, answer, verdict: judge_replica(practice.spec, answer) };
    const harm = replica_consequence(practice.spec, answer);
    if (harm.kind !== 'harm') throw new Error(`no harm with seed ${seed}`);

    const text = storyOf(judged, harm, english).join(' ');
    expect(text).toMatch(story);
    expect(storyOf(judged, harm, REPLICA_WORDS).join('')).not.toMatch(/[{}]|undefined/);

    const end = momentAt(harm.run, harm.run.steps.length, harm.setup);
    const first = end.loss?.first.replica;
    if (first === undefined || end.stores[first] !== undefined) continue;
    expect(lossNote(end, first, { notes: figureWords.notes })!.text).toContain('then restarted');
    expect(text).toContain('before a restart');
  }
});

test.for(['[', 'null', '{"idea 12": 0}', '{"idea 12": {"traps": -1, "twins": 1}}'])(
  'damaged progress such as %s earns nothing',
  (text) => {
    writeProgress('replica', text);
    expect(hasLearnedIdeasOf(8)).toBe(false);
  },
);

test('whatever a draft holds, the core judges it, and both languages have its rule', async () => {
  (await realCore())();
  const random = seeded(7);
  const pick = (values: readonly unknown[]) => values[Math.floor(random() * values.length)];
  const junk = [undefined, null, -1, 0, 1, 2, 3, 1.5, 1e9, 'x', true, false, [0], [1, 0, 0, 7], {}];

  for (const [seed, branch] of ALL_BRANCHES.entries()) {
    const { spec, case: given, idea } = replica_case({ branch, seed });
    expect(idea, branch).toBe(ideaOf(branch));
    expect(answerIn(pick(junk), given)).toEqual(blankAnswer(given));

    for (let attempt = 0; attempt < 15; attempt++) {
      const fields = ['keeps', 'appends', 'commitIndex', 'matchIndex', 'nextIndex'];
      const stored = {
        ...Object.fromEntries(fields.map((name) => [name, pick(junk)])),
        term: pick([given.message.term, given.message.term, 'x']),
        role: pick([...ROLES, 'x']),
        reply: isRequest(given) ? random() < 0.5 : pick(junk),
      };
      const answer = answerIn(stored, given);
      const { line, raft } = judge_replica(spec, answer);

      const place = JSON.stringify({ spec, stored });
      expect(answerText(given, answer, english), place).not.toMatch(/undefined|NaN/);
      // A heartbeat without logs has no controls for entries.
      const asked = given.log ? raft : { ...raft, keeps: undefined, appends: undefined };
      expect(answerIn(raft, given), place).toMatchObject(JSON.parse(JSON.stringify(asked)) as object);
      expect(Object.keys(REPLICA_WORDS.lines!), place).toContain(line);
    }
  }
});

/** Each text's path, with the names that it fills in. */
function placeholdersOf(words: object, path = ''): string[] {
  return Object.entries(words).flatMap(([key, value]: [string, unknown]) => {
    if (typeof value !== 'string') return placeholdersOf(value as object, `${path}${key}.`);
    return `${path}${key} ${(value.match(/\{\w+\}/g) ?? []).toSorted().join('')}`;
  });
}

test('the Chinese has every text, and only lines and clauses that the rules have', () => {
  const { facts: _, lines = {}, ...texts } = REPLICA_WORDS;
  expect(placeholdersOf(texts)).toEqual(placeholdersOf(english));
  expect(RULE_LINES.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(lines)));

  const rules = RULE_LINES.map(({ sentence }) => sentence).join('\n');
  for (const clause of Object.values(english.verdict.stress)) expect(rules).toContain(clause);
  for (const clause of Object.values(texts.verdict.stress))
    expect(Object.values(lines).join()).toContain(clause);
});
