/** The stage for the tests that have failed before, and what a check says about them at its end. */
import type { CheckState, CheckPart, PartResult, Retry } from '../../../grading/check/check';
import { goingOnAfterErrors, noRetry } from '../../go/check';
import type { SelectedTest } from '../../go-test/pattern';
import { counted } from '../../go-test/text';
import { nameOf, type Mode, type OpenFailure, type TestEntry } from '../../record/go-tests';
import { checkRules } from './passing-runs';
import { runWithDetector } from './races';
import { runStage } from './rare-failures';
import { withSlowPlaces, type Job, type Session } from './session';
import { freshJob, seedsLike } from './turns';

/** Of the processor time that is left: while a test may still fail often, and afterward. */
const SHARES = { barelyTried: 0.7, later: 0.15 };

/** For each failure and each minute of the budget. */
const MAX_RUNS = 100;

/** The stage's row names no more tests than this. */
const MAX_NAMED = 3;

const IN_MODE: Record<Mode, string> = {
  plain: '',
  race: ' with the race detector',
  slow: ' with a slow place',
  rules: ' with the rules checked',
};

export interface EarlierFailure {
  test: SelectedTest;
  entry: TestEntry;
  /** It stays here even if the entry gets a newer one. */
  failure: OpenFailure;
}

const titleOf = ({ name, mode }: TestEntry): string => name + IN_MODE[mode];

/** The open failures of the selected tests, beginning with the one that was reported last. Call it before any run. */
export function earlierFailures({ work, record }: Session): EarlierFailure[] {
  return record.failing().flatMap((entry) => {
    const test = work.tests.find((selected) => nameOf(selected) === entry.name);
    return test ? [{ test, entry, failure: entry.failure! }] : [];
  });
}

export function earlierFailureParts(session: Session, earlier: readonly EarlierFailure[]): CheckPart[] {
  const { work, budget, findings, record } = session;
  if (earlier.length === 0) return [];

  const names = [...new Set(earlier.map(({ entry }) => entry.name))];
  const title =
    names.length === 1
      ? `passes ${names[0]!}, which failed earlier`
      : `passes the ${names.length} tests that failed earlier`;
  const stage = { id: 'last-failure', title };

  const run: CheckPart['run'] = async (reportActivity) => {
    const due = earlier.filter(({ test }) => findings.passed.some((passed) => passed.test === test));
    if (due.length === 0) return { stages: [] };

    const isUrgent = due.some(({ failure }) => record.verdictOn(failure) !== 'too early');
    const isOutOfTime = budget.allow(isUrgent ? SHARES.barelyTried : SHARES.later);

    const runners: Record<Mode, (jobs: Iterable<Job>) => Promise<PartResult>> = {
      plain: (jobs) => runStage(session, work, stage, jobs, reportActivity),
      slow: (jobs) => runStage(session, withSlowPlaces(work), stage, jobs, reportActivity),
      race: (jobs) => runWithDetector(session, stage, jobs, reportActivity),
      rules: (jobs) => checkRules(session, stage, jobs, reportActivity),
    };

    // A failure that is held back, or runs without a verdict.
    let setback: PartResult | undefined;
    const leastTriedFirst = due.toSorted((one, other) => one.failure.passedSince - other.failure.passedSince);

    for (const mode of new Set(leastTriedFirst.map(({ entry }) => entry.mode))) {
      const ofMode = due.filter(({ entry }) => entry.mode === mode);
      const result = await runners[mode](jobsFor(session, ofMode, isOutOfTime));
      if (result.problem) return result;

      const { status } = result.stages[0]!;
      if (status === 'failed' || (status === 'unknown' && !setback)) setback = result;
    }
    if (setback) return setback;

    const open = due.filter(({ failure }) => record.verdictOn(failure) !== 'fixed');
    const named = open.length > 0 ? open : due;
    const notes = named
      .slice(0, MAX_NAMED)
      .map((one) => `${earlier.length > 1 ? titleOf(one.entry) : 'it'} ${evidenceOn(session, one)}`);
    if (named.length > MAX_NAMED) notes.push(`${named.length - MAX_NAMED} more`);

    return { stages: [{ ...stage, status: open.length > 0 ? 'unknown' : 'passed', note: notes.join('; ') }] };
  };

  const part: CheckPart = {
    stages: [{ ...stage, status: 'not-checked' }],
    isSlow: true,
    retry: noRetry,
    run,
  };
  return [goingOnAfterErrors(work.interrupt, part)];
}

/** Each seed that has failed, and then new ones until there are enough to tell. */
function* jobsFor(
  session: Session,
  due: readonly EarlierFailure[],
  isOutOfTime: () => boolean,
): Generator<Job> {
  const { record, budget } = session;
  for (const { test, failure } of due) yield { test, seed: failure.seed, isRepeat: true };

  const turns = due.map((earlier) => ({ ...earlier, left: MAX_RUNS * budget.minutes }));
  const isSettled = (failure: OpenFailure): boolean =>
    ['fixed', 'too rare'].includes(record.verdictOn(failure));

  while (!isOutOfTime()) {
    const open = turns.filter(({ failure, left }) => left > 0 && !isSettled(failure));
    const [next] = open.sort((one, other) => one.failure.passedSince - other.failure.passedSince);
    if (!next) return;

    const { test, entry, failure } = next;
    next.left -= 1;

    const job = freshJob(session, entry.mode, test, seedsLike(session, entry.mode, test, failure));
    yield { ...job, testsFix: true };
  }
}

const rateOf = ({ failed, passed }: OpenFailure): string => `${failed} of ${failed + passed}`;

function evidenceOn({ record }: Session, { entry, failure }: EarlierFailure): string {
  const verdict = record.verdictOn(failure);
  if (verdict === 'same code')
    return `failed ${failure.failed} of ${counted(failure.failed + failure.passed, 'run')} of this same code`;

  const before = `failed ${rateOf(failure)} before`;
  if (entry.failure && entry.failure !== failure) return `${before}, ${rateOf(entry.failure)} now`;
  if (failure.passedSince === 0) return `${before}, and has not run that way since`;

  const when = failure.passedSince > entry.passed ? 'since, over several edits' : 'now';
  const counts = `${before}, 0 of ${failure.passedSince} ${when}`;
  return verdict === 'too rare' ? `${counts}; that is too rare for check to follow any longer` : counts;
}

function retryOf(session: Session, earlier: EarlierFailure): Retry | undefined {
  const { entry, failure } = earlier;
  // Its part has turned out not to be begun.
  if (!entry.failure) return undefined;

  const retry = { title: titleOf(entry), evidence: evidenceOn(session, earlier) };
  if (!session.failedNow.has(entry))
    return { ...retry, verdict: session.record.verdictOn(failure) === 'fixed' ? 'fixed' : 'unknown' };

  const isDifferent =
    failure.keys.length > 0 && !entry.failure.keys.some((key) => failure.keys.includes(key));
  return { ...retry, verdict: 'still fails', ...(isDifferent && { isProgress: true }) };
}

/** Adds the verdict on the last failing test, and lists the other failures that are still open. */
export function withEarlierFailures(
  session: Session,
  [last]: readonly EarlierFailure[],
  state: CheckState,
): CheckState {
  const { work, record, reported } = session;
  const retry = last && !state.previous ? retryOf(session, last) : undefined;
  const otherFailures = [...(state.otherFailures ?? [])];

  for (const entry of record.failing()) {
    const failure = entry.failure!;
    const isMentioned = reported.has(entry) || (retry !== undefined && entry === last?.entry);
    const exists = work.binary.tests.includes(entry.name.split('/')[0]!);

    if (exists && !isMentioned && record.verdictOn(failure) !== 'fixed')
      otherFailures.push({ title: titleOf(entry), message: failure.message });
  }
  return { ...state, previous: state.previous ?? retry, otherFailures };
}

/** The test that this code has run least, among those that pass. */
export function leastRun({ findings, record }: Session): { test: string; runs: number } | undefined {
  const all = findings.passed.map(({ test }) => ({ test: test.name, runs: record.passedRuns(test) }));
  return all.sort((one, other) => one.runs - other.runs)[0];
}
