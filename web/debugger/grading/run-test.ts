/** Runs one of the CS 3700 tests on a program, and words the causes of its result. */
import type { ProblemReport } from '../core/pkg/raft_debugger.js';
import type { RunTrace } from '../runtimes/replay/trace';
import type { Runner, Setup, Verdict } from '../runtimes/service';

export interface TestResult {
  verdict: Verdict;
  trace: RunTrace;
  /** Why the test has failed, or else why it earns less than full credit. */
  problems: ProblemReport[];
}

/** A failure is always explained. Explaining a tier takes a replay too, so that is optional. */
export async function runTest(runner: Runner, setup: Setup, explainsTiers: boolean): Promise<TestResult> {
  const started = await runner.start({ ...setup, explains: true }, false);
  if ('place' in started) throw new Error(`The test cannot be read. ${started.place}: ${started.message}`);
  while (!(await runner.run(Infinity, false)).over);

  const verdict = await runner.verdict();
  const trace = await runner.trace();
  const isWanted = explainsTiers || !verdict.report.passed;
  return { verdict, trace, problems: isWanted ? await runner.explain(setup) : [] };
}
