/** The stages that run the passing tests again and again: with more seeds, and with one slow place per seed. */
import type { CheckStage } from '../../../core/pkg/raft_debugger.js';
import type { CheckPart, PartResult } from '../../../grading/check/check';
import { cannotRun, noRetry } from '../../go/check';
import { Terminal } from '../../../../cli/terminal';
import { resultWithoutReplay, type Work } from '../../go-test/runs';
import { keyOfPlace, placeOfSeed } from '../../go-test/slow-places';
import { blockText, counted } from '../../go-test/text';
import {
  explainedFailure,
  failedRow,
  failedStage,
  firstFailure,
  holdBack,
  type EndedRun,
} from './first-failure';
import { withSlowPlaces, type ExplainedFailure, type Job, type PassedTest, type Session } from './session';
import { leastTried } from './turns';

/** Of the processor time that is left when each stage begins. */
const SHARES = { seeds: 0.2, slowPlaces: 0.6 };

/** For each test and each minute of the budget. They end the check of a small lab early. */
const MAX_SEEDS = 50;
const MAX_ROUNDS = 4;

type Stage = Pick<CheckStage, 'id' | 'title'>;

/** A stage that has nothing to do while no test passes. */
function partOf(session: Session, stage: Stage, run: CheckPart['run']): CheckPart {
  return {
    stages: [{ ...stage, status: 'not-checked' }],
    isSlow: true,
    retry: noRetry,
    run: (reportActivity) =>
      session.findings.passed.length > 0 ? run(reportActivity) : Promise.resolve({ stages: [] }),
  };
}

/** `notesOn` may add to the row of a stage in which nothing has failed. */
export async function runStage(
  session: Session,
  work: Work,
  stage: Stage,
  jobs: Iterable<Job>,
  reportActivity: (activity: string) => void,
  notesOn: (passed: readonly Job[]) => string[] = () => [],
): Promise<PartResult> {
  const passed: Job[] = [];
  const undecided: string[] = [];
  const inconclusive: EndedRun[] = [];
  const excused: string[] = [];
  const onRun = ({ test, seed, run, problem }: EndedRun): void => {
    if (run.isInconclusive) inconclusive.push({ test, seed, run, problem });
    else if (problem) undecided.push(problem.message);
    else if (run.excused) excused.push(`${test.name}, seed ${seed}: ${run.excused.message}`);
    else passed.push({ test, seed });
    reportActivity(`${stage.title}: ${counted(passed.length, 'run')}`);
  };

  const stillPasses = ({ test }: Job): boolean => session.findings.passed.some((one) => one.test === test);
  function* remainingJobs(): Generator<Job> {
    for (const job of jobs) if (stillPasses(job)) yield job;
  }

  const remaining = remainingJobs();
  let heldBack: ExplainedFailure | undefined;
  for (;;) {
    const failed = await firstFailure(session, work, remaining, onRun);
    if (!failed) break;

    const failure = await explainedFailure(session, work, failed, reportActivity);
    if (!holdBack(session, failure)) return failedStage(session, stage, failure, reportActivity);
    heldBack ??= failure;
  }

  if (heldBack) return { stages: [failedRow(stage, heldBack)] };
  if (inconclusive.length > 0) return inconclusiveStage(session, work, stage, inconclusive, passed.length);
  if (passed.length === 0) return cannotRun(stage, undecided[0] ?? 'every run failed only with our pause');

  const notes = [counted(passed.length, 'run'), ...notesOn(passed)];
  if (excused.length > 0)
    notes.push(
      `not counted: ${counted(excused.length, 'run')} that failed only with our pause, such as ${excused[0]!}`,
    );
  if (undecided.length > 0) notes.push(`${undecided.length} more had no verdict`);

  const leftOut = session.findings.overLimit.map(({ job }) => job.test.name);
  if (leftOut.length > 0) notes.push(`without ${leftOut.join(', ')}, which failed above`);

  return { stages: [{ ...stage, status: 'passed', note: notes.join('; ') }] };
}

/** Such a hang may be a bug, so the stage does not pass, and the student gets what they need to look at it. */
function inconclusiveStage(
  { findings }: Session,
  work: Work,
  stage: Stage,
  hangs: readonly EndedRun[],
  passedRuns: number,
): PartResult {
  const { test, seed, run } = hangs[0]!;
  const result = resultWithoutReplay(work, test, seed, run);
  findings.inconclusive ??= blockText(
    [{ test: result, group: result.groups[0]! }],
    new Terminal(),
  ).trimStart();

  const counts = `${counted(passedRuns, 'run')} passed, and ${hangs.length} hung only with our pause`;
  return cannotRun(stage, `${counts}, such as ${test.name} with seed ${seed}`);
}

export function moreSeedsPart(session: Session): CheckPart {
  const { work, budget } = session;
  const stage = { id: 'seeds', title: 'passes with more seeds' };

  return partOf(session, stage, (reportActivity) => {
    const jobs = leastTried(session, 'plain', () => MAX_SEEDS * budget.minutes, SHARES.seeds);
    return runStage(session, work, stage, jobs, reportActivity);
  });
}

export function slowPlacesPart(session: Session): CheckPart {
  const { budget, findings } = session;
  const work = withSlowPlaces(session.work);
  const stage = { id: 'slow-places', title: 'passes with one slow place per seed' };

  return partOf(session, stage, async (reportActivity) => {
    const placesOf = new Map(findings.passed.map(({ test, places }) => [test, places]));
    const reached = new Set([...placesOf.values()].flat().map(keyOfPlace));
    if (reached.size === 0) return cannotRun(stage, 'the tests reach no lock, send or go statement of yours');

    const maxRuns = ({ places }: PassedTest): number => MAX_ROUNDS * budget.minutes * places.length;
    const jobs = leastTried(session, 'slow', maxRuns, SHARES.slowPlaces);

    return runStage(session, work, stage, jobs, reportActivity, (runs) => {
      const covered = new Set(
        runs.map(({ test, seed }) => keyOfPlace(placeOfSeed(placesOf.get(test)!, seed)!)),
      );
      return [`${covered.size} of ${counted(reached.size, 'place')}`];
    });
  });
}
