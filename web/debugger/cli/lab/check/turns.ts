/** Chooses the next test and seed from the folder's record, and adds each run to that record. */
import type { SelectedTest } from '../../go-test/pattern';
import { lastingNameOf } from '../../go-test/recorded-failures';
import { SURVEY_SEED } from '../../go-test/slow-places';
import { needsMoreFailures, type Mode, type OpenFailure, type SeenError } from '../../record/go-tests';
import type { Job, PassedTest, Session } from './session';

/** What a run costs besides the test itself, in ms. */
const COST_OF_START = 20;

/** For each minute of the budget: how often a test runs again after it has failed. */
const MAX_SAMPLE = 40;

/** A test that has failed in any way gets this many times its usual runs. */
const PRIORITY_AFTER_FAILURE = 4;

type SeedFilter = (seed: number) => boolean;

export function freshJob({ record }: Session, mode: Mode, test: SelectedTest, fits: SeedFilter): Job {
  const entry = record.of(test, mode);

  let seed = entry.nextSeed;
  while (!fits(seed) || (mode === 'plain' && seed === SURVEY_SEED)) seed += 1;

  entry.nextSeed = seed + 1;
  return { test, seed };
}

/** The seeds that measure a failure: those with their slow place in the same function, or else all, as in `test`. */
export function seedsLike(
  { work, findings }: Session,
  mode: Mode,
  test: SelectedTest,
  failure: OpenFailure,
): SeedFilter {
  if (mode !== 'slow') return () => true;

  const places = findings.passed.find((passed) => passed.test === test)?.places ?? [];
  const fitting = places.map((place) => lastingNameOf(work, place) === failure.place);

  // The edit may have removed that place.
  return fitting.includes(true) ? (seed) => fitting[seed % fitting.length]! : () => true;
}

/** New runs of the tests that pass, beginning with those that this code has run least. */
export function* leastTried(
  session: Session,
  mode: Mode,
  maxRuns: (passed: PassedTest) => number,
  share: number,
): Generator<Job> {
  const { work, budget, findings, record } = session;
  const isOutOfTime = budget.allow(share);

  const priorityOf = ({ test }: PassedTest): number => (record.hasFailed(test) ? PRIORITY_AFTER_FAILURE : 1);

  const turns = findings.passed.map((passed) => ({
    test: passed.test,
    runs: record.of(passed.test, mode).passed,
    left: maxRuns(passed),
    // With equal counts, one slow test would use all the time. With equal times, it would hardly run.
    weight: Math.sqrt(passed.processorMs + COST_OF_START) / priorityOf(passed),
  }));

  while (!isOutOfTime()) {
    const [next] = turns
      .filter(({ left }) => left > 0)
      .sort((a, b) => a.runs * a.weight - b.runs * b.weight || a.weight - b.weight);
    if (!next) return;

    next.runs += 1;
    next.left -= 1;

    // The tests begin at different places, so that a short check covers them all.
    const firstSlowSeed = 1 + 3 * work.tests.indexOf(next.test);
    // Odd seeds have none of our delays, so there a missed deadline is the code's own.
    yield freshJob(session, mode, next.test, (seed) =>
      mode === 'slow' ? seed >= firstSlowSeed : seed % 2 === 1,
    );
  }
}

export function notePass(session: Session, mode: Mode, { test, seed, isRepeat, testsFix }: Job): void {
  const entry = session.record.of(test, mode);
  const { failure, passed } = entry;
  if (isRepeat && (passed > 0 || failure?.code === entry.code)) return;

  // After an edit elsewhere, an old seed may give the very same run again.
  const isFirstPass =
    isRepeat === true && failure?.passedSince === 0 && seedsLike(session, mode, test, failure)(seed);
  session.record.addPass(entry, testsFix ?? isFirstPass);
}

export function noteFailure(
  { record, failedNow }: Session,
  mode: Mode,
  test: SelectedTest,
  error: SeenError,
): void {
  const entry = record.of(test, mode);
  record.addFailure(entry, error);
  failedNow.add(entry);
}

/**
 * Runs a test whose failure will be reported a few more times. Without its failure rate, no later check could tell a
 * fix from luck. `attempt` has to note how its run has ended.
 */
export async function measureRate(
  session: Session,
  mode: Mode,
  { test, processorMs }: { test: SelectedTest; processorMs: number },
  attempt: (job: Job) => Promise<unknown>,
  reportActivity: (activity: string) => void,
): Promise<void> {
  const { record, budget, reported } = session;
  const entry = record.of(test, mode);
  const failure = entry.failure!;

  record.putFirst(entry);
  reported.add(entry);
  if (!budget.isSmall(processorMs)) return;

  reportActivity(`counting how often ${test.name} fails`);
  const fits = seedsLike(session, mode, test, failure);
  const isOutOfTime = budget.allow(0);

  for (
    let runs = 0;
    runs < MAX_SAMPLE * budget.minutes && needsMoreFailures(failure) && !isOutOfTime();
    runs++
  )
    await attempt(freshJob(session, mode, test, fits));
}
