/**
 * Simulated learners answer the closing puzzles from the logs alone. To try another wrong rule, add a row to
 * `WRONG_RULES`. `LEARNERS=1000` runs the full sample, and prints how many pass.
 */
import { isDeepStrictEqual } from 'node:util';
import { beforeAll, expect, test } from 'vitest';
import { generate_puzzle } from '../../../src/engine/pkg/raft_playground.js';
import {
  CLOSING_PUZZLES,
  drawClosingPuzzle,
  puzzlesLeftIn,
  recordPuzzle,
  resetClosingPuzzles,
} from '../../../src/puzzles/practice/closing';
import type { GeneratedPuzzle, PuzzleAnswer, PuzzleSpec } from '../../../src/puzzles/logs/types';
import { randomBelow, seeds } from '../random';
import { realCore } from '../real-core';

const LEARNERS = Number(process.env['LEARNERS'] ?? 40);
const MAX_ANSWERS = 10;

/** The terms of its entries. */
type Log = number[];
type Rule = (logs: Log[]) => PuzzleAnswer;

const lastTerm = (log: Log): number => log.at(-1)!;
const rank = (log: Log): number => 100 * lastTerm(log) + log.length;
const shared = (logs: Log[]): number =>
  logs[0]!.filter((term, at) => logs.every((log) => log[at] === term)).length;

const decreases = (logs: Log[]): boolean =>
  logs.some((log) => log.some((term, at) => term < (log[at - 1] ?? 0)));

const breaksMatching = (logs: Log[]): boolean =>
  logs.some((one) =>
    logs.some((other) =>
      one.some((term, at) => at > 0 && term === other[at] && one[at - 1] !== other[at - 1]),
    ),
  );

function possible(hasDecrease: boolean, breaksLogMatching: boolean): PuzzleAnswer {
  if (hasDecrease) return { question: 'possible', possible: false, reason: 'terms_decrease' };
  if (breaksLogMatching) return { question: 'possible', possible: false, reason: 'log_matching' };
  return { question: 'possible', possible: true, reason: null };
}

function winnersBy(
  logs: Log[],
  grants = (voter: Log, candidate: Log) => rank(voter) <= rank(candidate),
): Log[] {
  const votesFor = (log: Log) => logs.filter((voter) => voter === log || grants(voter, log)).length;
  return logs.filter((log) => 2 * votesFor(log) > logs.length);
}

const voting =
  (grants?: (voter: Log, candidate: Log) => boolean): Rule =>
  (logs) => ({ question: 'winners', winners: winnersBy(logs, grants).map((log) => logs.indexOf(log)) });

function lastOnMajority(logs: Log[]): number {
  const copies = (term: number, at: number) => logs.filter((log) => log[at] === term).length;
  return Math.max(...logs.map((log) => log.filter((term, at) => 2 * copies(term, at) > logs.length).length));
}

const safe = (index: number): PuzzleAnswer => ({ question: 'safe', index });

const RAFT: Record<string, Rule> = {
  log: (logs) => possible(decreases(logs), breaksMatching(logs)),
  'election-restriction': voting(),
  'figure-8': (logs) => safe(shared(winnersBy(logs))),
};

const WRONG_RULES: [name: string, chapter: string, rule: Rule][] = [
  ['never check Log Matching', 'log', (logs) => possible(decreases(logs), false)],
  ['never check that terms rise', 'log', (logs) => possible(false, breaksMatching(logs))],
  ['any conflict is impossible', 'log', (logs) => possible(decreases(logs), true)],
  [
    'compare only last terms',
    'election-restriction',
    voting((voter, log) => lastTerm(voter) <= lastTerm(log)),
  ],
  ['compare only lengths', 'election-restriction', voting((voter, log) => voter.length <= log.length)],
  ['refuse an equal log', 'election-restriction', voting((voter, log) => rank(voter) < rank(log))],
  ['the last entry on a majority, less one', 'figure-8', (logs) => safe(lastOnMajority(logs) - 1)],
  ['the last entry on a majority', 'figure-8', (logs) => safe(lastOnMajority(logs))],
  ['what every replica has', 'figure-8', (logs) => safe(shared(logs))],
];

beforeAll(async () => void (await realCore())());

/** Generating is slow, most of all in version 1, so the learners share a pool of puzzles. It grows with their number. */
const poolSize = (version: number): number => (version === 1 ? LEARNERS / 5 : Math.max(100, LEARNERS));
const pool = new Map<string, GeneratedPuzzle>();

function generate(wanted: PuzzleSpec) {
  const spec = { ...wanted, seed: wanted.seed % Math.ceil(poolSize(wanted.version)) };
  const key = JSON.stringify(spec);
  if (!pool.has(key)) pool.set(key, generate_puzzle(spec));
  return Promise.resolve({ answer: pool.get(key)! });
}

/** The kinds that a new learner is asked, until she passes or has given ten answers. */
async function play(chapter: string, rule: Rule, seed: number): Promise<string[]> {
  const below = randomBelow(seed);
  const asked: string[] = [];
  resetClosingPuzzles();

  while (puzzlesLeftIn(chapter) > 0 && asked.length < MAX_ANSWERS) {
    const drawn = await drawClosingPuzzle(chapter, generate, () => below(2 ** 31));
    if ('refused' in drawn) throw new Error(drawn.refused.message);

    const { kind, generated } = drawn.answer;
    const answer = rule(generated.puzzle.replicas.map(({ log }) => log!));
    recordPuzzle(chapter, kind, answer, isDeepStrictEqual(answer, generated.answer));
    asked.push(kind);
  }
  return asked;
}

test(
  'a flawless learner answers eight puzzles, one of each kind, in any order',
  { timeout: 600_000 },
  async () => {
    let total = 0;
    for (const [chapter, rule] of Object.entries(RAFT)) {
      const kinds = Object.keys(CLOSING_PUZZLES[chapter]!.kinds).toSorted();
      const firstKinds = new Set<string>();

      for (const seed of seeds(LEARNERS)) {
        const asked = await play(chapter, rule, seed);
        expect(asked.toSorted(), `${chapter}, seed ${seed}`).toEqual(kinds);
        firstKinds.add(asked[0]!);
      }
      expect([...firstKinds].toSorted()).toEqual(kinds);
      total += kinds.length;
    }
    expect(total).toBe(8);
  },
);

test.for(WRONG_RULES)(
  '"%s" passes for at most one learner in twenty',
  { timeout: 600_000 },
  async ([name, chapter, rule]) => {
    const passed: number[] = [];
    for (const seed of seeds(LEARNERS)) {
      await play(chapter, rule, seed);
      if (puzzlesLeftIn(chapter) === 0) passed.push(seed);
    }

    if (process.env['LEARNERS']) process.stdout.write(`${name}: ${passed.length} of ${LEARNERS} pass\n`);
    expect(passed.length, `seeds ${passed.join(', ')}`).toBeLessThanOrEqual(0.05 * LEARNERS);
  },
);
