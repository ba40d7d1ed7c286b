/** The parts of the check for a CS 3700 program. The core must be loaded. */
import {
  milestone_test,
  type MilestoneTest,
  type ProblemReport,
  type TrialJob,
  type TrialOutcome,
} from '../../engine/pkg/raft_playground.js';
import { ownSeed } from '../../engine/test-file';
import type { Program } from '../../../runtimes/guest';
import type { Annotated, MilestoneResult, Runner, Setup } from '../../../runtimes/service';
import { COURSE } from '../../protocols/cs3700/descriptor';
import { UNPLAYED, type SharedProgram } from '../../share/shared-program';
import type { Closable, Pool } from '../../workers/pool';
import { FAULTS } from '../found-schedule';
import type { TestResult } from '../run-test';
import { withBrokenRule } from './broken-rule';
import type { Part, PartResult } from './check';
import { withFailure } from './saved-failure';
import { searchPart } from './search';

/** The first schedules of a search include every targeted case. */
const SCHEDULES = 60;

/** A run opens this long before its problem, in µs: a few hops of the grader's network. */
const BEFORE = 500;

/** A test that may have failed by bad luck has to pass with this many other seeds. */
const OTHER_SEEDS = 2;

/** A program that gets as far as these milestones has the variables that Raft's rules need. */
const OF_LOGS = ['keeps-data', 'repairs-log'];

interface Test {
  name: string;
  text: string;
}

interface MilestoneRun extends MilestoneTest {
  nth: number;
}

export interface CourseCheck<Worker extends Closable> {
  program: Program;
  variables: Record<string, string>;
  tests: readonly Test[];
  pool: Pool<Worker>;
  milestones(worker: Worker, setup: Setup, nth: number): Promise<MilestoneResult>;
  test(worker: Worker, setup: Setup, explainsTiers: boolean): Promise<TestResult>;
  trial(worker: Worker, job: TrialJob): Promise<TrialOutcome>;
  annotate(worker: Worker, ...args: Parameters<Runner['annotate']>): Promise<Annotated>;
}

export function courseParts<Worker extends Closable>(check: CourseCheck<Worker>): Part[] {
  const plan = COURSE.plan({ faults: FAULTS, probes: true, seeds: SCHEDULES, variables: check.variables });
  return [...milestoneParts(check), testsPart(check), searchPart(check, plan)];
}

/** Without Raft's rules, which would only slow the run down. */
function setupOf(program: Program, { text }: Test, seed: number): Setup {
  return { program, protocol: COURSE.toCore({ amongOurs: false }), test: text, seed };
}

function replayAt(
  program: Program,
  { name, text }: Test,
  seed: number,
  { at }: ProblemReport,
): SharedProgram {
  return { ...UNPLAYED, ...program, test: { name, text }, seed, now: Math.max(0, at - BEFORE) };
}

function withRules<Worker extends Closable>(
  check: CourseCheck<Worker>,
  worker: Worker,
  { text }: Test,
  problem: ProblemReport,
): Promise<ProblemReport> {
  const protocol = COURSE.toCore({ amongOurs: false }, check.variables);
  return withBrokenRule(problem, protocol, { test: text, seed: ownSeed(text) }, (job) =>
    check.trial(worker, job),
  );
}

export function milestoneParts<Worker extends Closable>(check: CourseCheck<Worker>): Part[] {
  const runs: MilestoneRun[] = [];
  for (let test = milestone_test(0); test; test = milestone_test(runs.length))
    runs.push({ ...test, nth: runs.length });

  const firstId = (run: MilestoneRun) => run.stages[0]!.id;
  return [...new Set(runs.map(firstId))].map((id) =>
    milestonePart(
      check,
      runs.filter((run) => firstId(run) === id),
    ),
  );
}

/** Starts the run without faults, whose milestones are number 0. */
export function basicsSetup(program: Program): Setup {
  const test = milestone_test(0)!;
  return setupOf(program, test, ownSeed(test.text));
}

const nameOfRun = (milestone: string): string => `milestone ${milestone}`;

/** All `runs` have the same milestones. The first one judges them, and a later one can only make them fail. */
function milestonePart<Worker extends Closable>(check: CourseCheck<Worker>, runs: MilestoneRun[]): Part {
  const { program, pool } = check;
  const test = runs[0]!;

  // Always the same worker, since loading Python takes longer than these runs.
  const play = (run: MilestoneRun) =>
    check.milestones(pool.workers[0]!, setupOf(program, run, ownSeed(run.text)), run.nth);

  async function playAll(): Promise<MilestoneResult> {
    const first = await play(test);
    if (first.problem) return first;

    for (const run of runs.slice(1)) {
      const later = await play(run);
      if (later.problem) return { ...later, warnings: first.warnings };
    }
    return first;
  }

  let judged: Promise<MilestoneResult> | undefined;
  const judge = () => (judged ??= playAll());

  return {
    stages: test.stages,
    isSlow: false,

    async run(reportActivity) {
      reportActivity(`milestones ${test.name}`);
      const { stages, text, trace, problem, obstacle, warnings } = await judge();
      const failed = stages.find(({ status }) => status === 'failed');
      if (!failed || !problem) return { stages, warnings, problem, obstacle };

      const judgedTest = { name: nameOfRun(failed.id), text };
      const needsRules = OF_LOGS.includes(failed.id);
      const whole = needsRules ? await withRules(check, pool.workers[0]!, judgedTest, problem) : problem;
      const run = replayAt(program, judgedTest, ownSeed(text), problem);
      return {
        stages,
        warnings,
        problem: whole,
        replay: withFailure(run, trace, { stage: failed, problem: whole }),
      };
    },

    async retry(earlier) {
      const row = test.stages.findIndex(({ id }) => nameOfRun(id) === earlier.test?.name);
      if (row < 0) return undefined;

      const { title, status } = (await judge()).stages[row]!;
      if (status === 'failed') return { title, verdict: 'still fails' };
      // Its row says how far it has come.
      if (status === 'warning') return undefined;
      return { title, verdict: status === 'passed' ? 'fixed' : 'unknown' };
    },
  };
}

const losesCredit = ({ verdict }: TestResult): boolean =>
  verdict.report.figures.some(({ tier }) => tier === 'partial' || tier === 'none');

function testsPart<Worker extends Closable>(check: CourseCheck<Worker>): Part {
  const { program, pool, tests } = check;
  const stage = { id: 'tests', title: `passes the course’s ${tests.length} tests` };
  const results = new Map<Test, TestResult>();
  const unlucky = new Set<Test>();
  let knownFailure: PartResult | null = null;

  async function passesOtherSeeds(worker: Worker, test: Test): Promise<boolean> {
    for (let nth = 1; nth <= OTHER_SEEDS; nth++) {
      const { verdict } = await check.test(worker, setupOf(program, test, ownSeed(test.text) + nth), false);
      if (!verdict.report.passed) return false;
    }
    return true;
  }

  async function failureOf(worker: Worker, test: Test): Promise<PartResult | null> {
    const seed = ownSeed(test.text);
    const result = results.get(test) ?? (await check.test(worker, setupOf(program, test, seed), false));
    results.set(test, result);

    const { report, isTried } = result.verdict;
    if (report.passed || unlucky.has(test)) return null;

    const problem = result.problems[0] ?? { at: 0, text: report.reasons.join('; '), details: [] };
    if (!isTried) return { stages: [], problem, obstacle: 'not tried' };

    if (result.verdict.mayBeBadLuck && (await passesOtherSeeds(worker, test))) {
      unlucky.add(test);
      return null;
    }

    const failed = { ...stage, status: 'failed' as const, note: `${test.name} fails with seed ${seed}` };
    const whole = await withRules(check, worker, test, problem);
    return {
      stages: [failed],
      problem: whole,
      replay: withFailure(replayAt(program, test, seed, problem), result.trace, {
        stage: failed,
        problem: whole,
      }),
    };
  }

  /** One test's reasons fit the screen, and the other tests usually have the same ones. */
  async function adviceOn(test: Test): Promise<ProblemReport[]> {
    const setup = setupOf(program, test, ownSeed(test.text));
    const { problems } = await pool.run((worker) => check.test(worker, setup, true));
    return problems.map((problem) => ({ ...problem, text: `In ${test.name}, ${problem.text}` }));
  }

  return {
    stages: [{ ...stage, status: 'not-checked' }],
    isSlow: true,

    async run(reportActivity) {
      if (knownFailure) return knownFailure;

      const failure = await pool.firstOf(tests.length, (worker, nth) => {
        reportActivity(`test ${nth + 1} of ${tests.length}, ${tests[nth]!.name}`);
        return failureOf(worker, tests[nth]!);
      });
      if (failure) return failure.result;

      const costly = tests.filter((test) => losesCredit(results.get(test)!));
      const notes = tests
        .filter((test) => unlucky.has(test))
        .map(({ name }) => `${name} fails with 1 of ${OTHER_SEEDS + 1} seeds`);
      if (costly.length > 0) notes.push(`${costly.length} with less than full credit`);

      const status = unlucky.size > 0 ? 'unknown' : 'passed';
      return {
        stages: [{ ...stage, status, ...(notes.length > 0 && { note: notes.join('; ') }) }],
        advice: costly[0] ? await adviceOn(costly[0]) : [],
      };
    },

    async retry(earlier) {
      const test = tests.find(({ name }) => name === earlier.test?.name);
      if (!test) return undefined;

      const title = `the test ${test.name}`;
      knownFailure = await failureOf(pool.workers[0]!, test);
      if (knownFailure?.obstacle || unlucky.has(test)) return { title, verdict: 'unknown' };
      return { title, verdict: knownFailure ? 'still fails' : 'fixed' };
    },
  };
}
