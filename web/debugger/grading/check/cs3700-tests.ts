/** The CS 3700 tests as a part of the check, in virtual time or in real time. */
import type { GradeReport } from '../../../src/engine/jobs/cs3700-tests';
import type { CheckStage, ProblemReport } from '../../core/pkg/raft_debugger.js';
import { ownSeed } from '../../../src/files/test-file';
import type { Closable, Pool } from '../../../src/workers/pool';
import type { CheckPart, PartResult } from './check';
import { titleOfTest, type CheckRecord } from './record';

/** A test that may have failed by bad luck has to pass with this many other seeds. */
const OTHER_SEEDS = 2;

export interface Test {
  name: string;
  text: string;
}

export interface PlayedTest extends Pick<PartResult, 'problem' | 'playback' | 'obstacle'> {
  report: GradeReport;
  mayBeBadLuck: boolean;
  /** Set if a busy computer could explain the failure. */
  mayBeLag?: boolean;
  /** Adds what only a report needs, and takes time. */
  explain?(failed: CheckStage, problem: ProblemReport): Promise<Partial<PartResult>>;
}

interface Tester<Worker extends Closable> {
  tests: readonly Test[];
  record: CheckRecord;
  pool: Pool<Worker>;
  play(worker: Worker, test: Test, seed: number): Promise<PlayedTest>;
  /** Why a test earns less than full credit. */
  adviceOn?(test: Test, seed: number): Promise<ProblemReport[]>;
}

const losesCredit = ({ figures }: GradeReport): boolean =>
  figures.some(({ tier }) => tier === 'partial' || tier === 'none');

export function testsPart<Worker extends Closable>(tester: Tester<Worker>): CheckPart {
  const { tests, record, pool } = tester;
  const stage = { id: 'tests', title: `passes the course’s ${tests.length} tests` };

  const firstOffset = record.rounds * (OTHER_SEEDS + 1);
  const seedOf = (test: Test): number => ownSeed(test.text) + firstOffset;

  const passed = new Map<Test, { seed: number; report: GradeReport }>();
  /** Why a test has no verdict. */
  const undecided = new Map<Test, string>();
  let knownFailure: PartResult | null = null;

  async function failsOtherSeeds(worker: Worker, test: Test, seed: number): Promise<boolean> {
    for (let nth = 1; nth <= OTHER_SEEDS; nth++) {
      const { report, mayBeLag } = await tester.play(worker, test, seed + nth);
      if (!report.passed && !mayBeLag) return true;
    }
    return false;
  }

  async function failureOf(worker: Worker, test: Test, seed: number): Promise<PartResult | null> {
    if (passed.has(test) || undecided.has(test)) return null;

    const played = await tester.play(worker, test, seed);
    const { report, obstacle, playback } = played;
    if (report.passed) {
      passed.set(test, { seed, report });
      return null;
    }

    const problem = played.problem ?? { at: 0, text: report.reasons.join('; '), details: [] };
    if (obstacle) return { stages: [], problem, obstacle, mayRunInRealTime: true };

    if (played.mayBeLag) {
      undecided.set(test, `${test.name} fails, but this computer was too busy to keep time`);
      return null;
    }
    if (played.mayBeBadLuck && !(await failsOtherSeeds(worker, test, seed))) {
      undecided.set(test, `${test.name} fails with 1 of ${OTHER_SEEDS + 1} seeds`);
      return null;
    }

    const failed = { ...stage, status: 'failed' as const, note: `${test.name} fails with seed ${seed}` };
    const failure = { title: titleOfTest(test.name), seed };
    return { stages: [failed], problem, playback, failure, ...(await played.explain?.(failed, problem)) };
  }

  return {
    stages: [{ ...stage, status: 'not-checked' }],
    isSlow: true,

    async run(reportActivity) {
      if (knownFailure) return knownFailure;

      const failure = await pool.firstOf(tests.length, (worker, nth) => {
        const test = tests[nth]!;
        reportActivity(`test ${nth + 1} of ${tests.length}, ${test.name}`);
        return failureOf(worker, test, seedOf(test));
      });
      if (failure) return failure.result;
      record.rounds += 1;

      const costly = tests.filter((test) => passed.has(test) && losesCredit(passed.get(test)!.report));
      const notes = tests.flatMap((test) => undecided.get(test) ?? []);
      if (costly.length > 0) notes.push(`${costly.length} with less than full credit`);
      if (record.rounds > 1) notes.push(`each has now run with ${record.rounds} seeds`);

      // One test's reasons fit the screen, and the other tests usually have the same ones.
      const [example] = costly;
      const advice = example && (await tester.adviceOn?.(example, passed.get(example)!.seed));

      const status = undecided.size > 0 ? 'unknown' : 'passed';
      return {
        stages: [{ ...stage, status, ...(notes.length > 0 && { note: notes.join('; ') }) }],
        advice: advice ?? [],
      };
    },

    async retry({ title, seed }) {
      const test = tests.find(({ name }) => titleOfTest(name) === title);
      if (!test) return undefined;

      knownFailure = await failureOf(pool.workers[0]!, test, seed ?? seedOf(test));
      if (knownFailure?.obstacle) return { title, verdict: 'unknown' };

      const evidence = undecided.get(test);
      if (evidence !== undefined) return { title, verdict: 'unknown', evidence };

      return { title, verdict: knownFailure ? 'still fails' : 'fixed', problem: knownFailure?.problem };
    },
  };
}
