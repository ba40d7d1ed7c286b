/** What the stages of one check of a lab share. */
import type { TestReport } from '../../../core/pkg/raft_debugger.js';
import type { CheckPart } from '../../../grading/check/check';
import type { BriefedProblem } from '../../check/brief';
import type { Budget } from '../../go/budget';
import type { Workspace } from '../../go/workspace';
import type { TestEntry, TestRecord } from '../../record/go-tests';
import type { CodePlace } from '../../go-test/engine/types';
import type { ExplanationJson } from '../../go-test/explain/explain';
import type { SelectedTest } from '../../go-test/pattern';
import type { Group } from '../../go-test/results';
import type { Work } from '../../go-test/runs';

export interface Job {
  test: SelectedTest;
  seed: number;
  /** Set if an earlier check may have made and counted this run. */
  isRepeat?: boolean;
  /** Set if a pass is evidence of a fix. Most stages leave out the seeds with delays, so their passes are not. */
  testsFix?: true;
}

export interface PassedTest {
  test: SelectedTest;
  /** Of its first run. */
  processorMs: number;
  /** In the order in which seeds make them slow. */
  places: CodePlace[];
}

/** A part that is not written yet. */
export interface NextStep {
  part: string | null;
  /** What its code lacks. */
  reason: string;
  /** One of its tests that fails, and how. Missing if none has failed. */
  test?: string;
  message?: string;
}

/** The run that has ended the check: its test has failed, or it has broken a rule. */
export interface BadRun {
  test: string;
  seed: number;
  /** Missing if the test has passed. */
  failure?: Group;
  explanation?: ExplanationJson;
  replay: string;
  /** A run with a data race, which may be the cause of a failure that is otherwise unexplained. */
  race?: BadRun;
}

export interface ExplainedFailure {
  job: Job;
  run: BadRun;
  /** For the row of its stage. */
  note: string;
  problem: BriefedProblem;
  /** For the terminal: the test's message and the Replay line. */
  block: string;
  explanation: string;
}

/** A departure from Figure 2 that has done no harm in its run. */
export interface Lead extends TestReport {
  test: string;
  seed: number;
  replay: string;
}

export interface Findings {
  passed: PassedTest[];
  /** The last part of which all selected tests have passed. If they could not run, the last part before `nextStep`. */
  lastPart?: string;
  nextStep?: NextStep;
  /** The command for the first test that has reached a limit. Only `test` has options to raise those. */
  limitedRun?: string;
  /** For the terminal: the first run that hung only with our pause, and has no verdict. */
  inconclusive?: string;
  /** Reports the failure of an optional challenge, once the other stages have passed. */
  failedChallenge?: CheckPart['run'];
  /** Tests that have failed only on a count of RPCs or bytes. The check goes on without them. */
  overLimit: ExplainedFailure[];
  badRun?: BadRun;
  /** The report on `badRun`, for the terminal. */
  report?: string;
  leads: Lead[];
}

export interface Session {
  work: Work;
  workspace: Workspace;
  budget: Budget;
  findings: Findings;
  record: TestRecord;
  /** What has failed in this check. */
  failedNow: Set<TestEntry>;
  /** Those among them that the output has a report on. */
  reported: Set<TestEntry>;
}

export const hasNothingFinished = ({ nextStep, lastPart, passed }: Findings): boolean =>
  nextStep !== undefined && lastPart === undefined && passed.length === 0;

/** The same tests, as `test --slow-places` runs them. */
export function withSlowPlaces(work: Work): Work {
  const { plan, replayOptions } = work.settings;
  const settings = {
    ...work.settings,
    plan: { ...plan, slowPlaces: true as const },
    replayOptions: [...replayOptions, '--slow-places'],
  };
  return { ...work, settings };
}
