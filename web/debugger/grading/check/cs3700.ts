/** The parts of the check for a CS 3700 program in virtual time. The core must be loaded. */
import {
  milestone_test,
  type ProblemReport,
  type TrialJob,
  type TrialOutcome,
} from '../../core/pkg/raft_debugger.js';
import { ownSeed } from '../../../src/files/test-file';
import type { Program } from '../../../src/files/program';
import type { MilestoneResult, Runner, Setup } from '../../runtimes/service';
import { CS3700 } from '../../protocols/cs3700/descriptor';
import { UNPLAYED, type SharedProgram } from '../../../src/share/shared-program';
import type { Closable, Pool } from '../../../src/workers/pool';
import { FAULTS } from '../../../src/grading/step-checks';
import type { TestResult } from '../run-test';
import { brokenRulesIn, withBrokenRule, type Symptom } from './broken-rule';
import type { CheckPart, PartResult } from './check';
import { withCounts } from './counted-bug';
import { testsPart, type PlayedTest, type Test } from './cs3700-tests';
import { milestoneParts, milestoneRuns, type MilestoneRun, type PlayedMilestones } from './milestones';
import type { CheckRecord } from './record';
import { withFailure } from './saved-failure';
import { problemOfBug, searchPart } from './search';

/** A short search finds most bugs sooner than the tests do. Together, the two searches include every targeted case. */
const SCHEDULES = { beforeTests: 20, afterTests: 40 };

const SHORT_SEARCH = {
  id: 'short-search',
  title: `survives ${SCHEDULES.beforeTests} schedules of rare faults`,
};
const SEARCH = { id: 'search', title: `survives ${SCHEDULES.afterTests} more schedules` };
const RULES = { id: 'rules', title: 'shows no broken rule in the milestones' };

/** A run opens this long before its problem, in µs: a few hops of the grader's network. */
const BEFORE = 500;

/** If one of these milestones fails, a broken rule would only say the same again. */
const SELF_EVIDENT = ['stays-up', 'replicates'];

export interface Cs3700Check<Worker extends Closable> {
  program: Program;
  variables: Record<string, string>;
  tests: readonly Test[];
  record: CheckRecord;
  pool: Pool<Worker>;
  milestones(worker: Worker, setup: Setup, nth: number): Promise<MilestoneResult>;
  test(worker: Worker, setup: Setup, explainsTiers: boolean): Promise<TestResult>;
  trial(worker: Worker, job: TrialJob): Promise<TrialOutcome>;
  annotate(worker: Worker, ...args: Parameters<Runner['annotate']>): ReturnType<Runner['annotate']>;
}

export function cs3700Parts<Worker extends Closable>(check: Cs3700Check<Worker>): CheckPart[] {
  const { program, variables, pool } = check;
  const planOf = (seeds: number) => CS3700.plan({ faults: FAULTS, probes: true, seeds, variables });

  const played: Promise<MilestoneResult>[] = [];
  function play(run: MilestoneRun): Promise<MilestoneResult> {
    const setup = { ...setupOf(program, run, ownSeed(run.text)), protocol: withRulesOn(variables) };
    // Always the same worker, since loading Python takes longer than these runs.
    return (played[run.nth] ??= check.milestones(pool.workers[0]!, setup, run.nth));
  }

  return [
    ...milestoneParts(async (run) => explainable(check, await play(run))),
    rulesPart(check, play),
    searchPart(check, planOf(SCHEDULES.beforeTests), SHORT_SEARCH),
    testsPart({
      ...check,
      play: (worker, test, seed) => playTest(check, worker, test, seed),
      adviceOn: (test, seed) => adviceOn(check, test, seed),
    }),
    searchPart(check, planOf(SCHEDULES.afterTests), SEARCH),
  ];
}

const withRulesOn = (variables: Record<string, string>) => CS3700.toCore({ amongOurs: false }, variables);

/** Without Raft's rules, which would only slow the run down. */
function setupOf(program: Program, { text }: Test, seed: number): Setup {
  return { program, protocol: CS3700.toCore({ amongOurs: false }), test: text, seed };
}

function replayAt(
  program: Program,
  { name, text }: Test,
  seed: number,
  { at }: { at: number },
): SharedProgram {
  return { ...UNPLAYED, ...program, test: { name, text }, seed, now: Math.max(0, at - BEFORE) };
}

/** Starts the run without faults, whose milestones are number 0. */
export function basicsSetup(program: Program): Setup {
  const test = milestone_test(0)!;
  return setupOf(program, test, ownSeed(test.text));
}

function rulesBrokenIn<Worker extends Closable>(
  check: Cs3700Check<Worker>,
  worker: Worker,
  test: string,
  seed: number,
  symptom: Symptom,
) {
  return brokenRulesIn(withRulesOn(check.variables), { test, seed }, symptom, (job) =>
    check.trial(worker, job),
  );
}

function explainable<Worker extends Closable>(
  check: Cs3700Check<Worker>,
  result: MilestoneResult,
): PlayedMilestones {
  const { text, trace, hasBrokenRule } = result;
  const seed = ownSeed(text);

  return {
    ...result,

    async explain(stage) {
      let problem = result.problem!;
      if (hasBrokenRule && !SELF_EVIDENT.includes(stage.id))
        problem = withBrokenRule(
          problem,
          await rulesBrokenIn(check, check.pool.workers[0]!, text, seed, problem),
        );

      const run = replayAt(check.program, { name: `milestone ${stage.id}`, text }, seed, problem);
      return { problem, replay: withFailure(run, trace, { stage, problem }) };
    },
  };
}

/** A program that is half written breaks rules all the time, so a broken rule only counts after the last milestone. */
function rulesPart<Worker extends Closable>(
  check: Cs3700Check<Worker>,
  play: (run: MilestoneRun) => Promise<MilestoneResult>,
): CheckPart {
  async function judgeAll(): Promise<PartResult> {
    for (const run of milestoneRuns()) {
      const result = await play(run);
      if (result.problem) return { stages: [] };

      const failure = result.hasBrokenRule && (await firstBrokenRule(check, run, result));
      if (failure) return failure;
    }
    return { stages: [{ ...RULES, status: 'passed' }] };
  }

  let judged: Promise<PartResult> | undefined;
  const judge = () => (judged ??= judgeAll());

  return {
    stages: [{ ...RULES, status: 'not-checked' }],
    isSlow: false,

    run(reportActivity) {
      reportActivity("Raft's rules");
      return judge();
    },

    async retry({ title }) {
      const { stages, problem } = await judge();
      if (stages.length === 0) return { title, verdict: 'unknown' };
      return { title, verdict: problem ? 'still fails' : 'fixed', problem };
    },
  };
}

/** Reports a broken rule as the search does. */
async function firstBrokenRule<Worker extends Closable>(
  check: Cs3700Check<Worker>,
  { name }: MilestoneRun,
  { text, trace }: MilestoneResult,
): Promise<PartResult | undefined> {
  const { program, pool } = check;
  const worker = pool.workers[0]!;
  const seed = ownSeed(text);

  const { bugs } = await rulesBrokenIn(check, worker, text, seed, { at: trace.end });
  const [bug] = bugs;
  if (!bug) return undefined;

  const { replicas } = JSON.parse(text) as { replicas: number };
  const { finding: fault, consequence: harm, evidence } = bug;
  const found = {
    replicas,
    seed,
    amongOurs: false,
    actions: [],
    fault,
    ...(harm && { harm }),
    ...(evidence !== undefined && { evidence }),
  };

  const stage = { ...RULES, status: 'failed' as const, note: `${fault.name}, in the run ${name}` };
  const run = replayAt(program, { name: `milestones ${name}`, text }, seed, fault);
  const counted = await withCounts(found, program, (...args) => check.annotate(worker, ...args), run);
  const problem = problemOfBug(counted, program);

  return {
    stages: [stage],
    problem,
    failure: { title: RULES.title },
    replay: withFailure(run, trace, { stage, problem }),
  };
}

async function playTest<Worker extends Closable>(
  check: Cs3700Check<Worker>,
  worker: Worker,
  test: Test,
  seed: number,
): Promise<PlayedTest> {
  const { verdict, problems, trace } = await check.test(worker, setupOf(check.program, test, seed), false);

  return {
    report: verdict.report,
    mayBeBadLuck: verdict.mayBeBadLuck,
    problem: problems[0],
    obstacle: verdict.isTried ? undefined : 'not tried',

    async explain(stage, symptom) {
      const problem = withBrokenRule(symptom, await rulesBrokenIn(check, worker, test.text, seed, symptom));
      const run = replayAt(check.program, test, seed, problem);
      return { problem, replay: withFailure(run, trace, { stage, problem }) };
    },
  };
}

async function adviceOn<Worker extends Closable>(
  check: Cs3700Check<Worker>,
  test: Test,
  seed: number,
): Promise<ProblemReport[]> {
  const setup = setupOf(check.program, test, seed);
  const { problems } = await check.pool.run((worker) => check.test(worker, setup, true));
  return problems.map((problem) => ({ ...problem, text: `In ${test.name}, ${problem.text}` }));
}
