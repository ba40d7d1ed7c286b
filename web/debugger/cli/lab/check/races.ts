/** Runs tests with Go's race detector: as a stage, and after a failure whose cause is unknown. */
import {
  is_lab_library,
  is_students_race,
  type CheckStage,
  type TestExplanation,
} from '../../../core/pkg/raft_debugger.js';
import type { CheckPart, PartResult } from '../../../grading/check/check';
import { reasonOf } from '../../../../src/workers/serve';
import { cannotRun, goingOnAfterErrors, noRetry } from '../../go/check';
import { excerptText } from '../../search/bug-text';
import { shortPath } from '../../../../cli/paths';
import { Terminal } from '../../../../cli/terminal';
import { problemOfTest } from '../../check/brief';
import type { Code } from '../../go-test/code';
import type { TestRun } from '../../go-test/engine/types';
import { analyze } from '../../go-test/explain/analyze';
import { printingFor, textsOf } from '../../go-test/explain/explain';
import { failureOf } from '../../go-test/explain/failure';
import { prepareWork } from '../../go-test/folder';
import { problemOf, racesIn, type Race } from '../../go-test/problem';
import { isFailure, withPlace, type Group } from '../../go-test/results';
import { resultWithoutReplay, runOnce, type Work } from '../../go-test/runs';
import { goFailureOf, rememberGoFailure, type GoFailure } from '../../go-test/show/failure';
import { SURVEY_SEED } from '../../go-test/slow-places';
import { blockText, counted } from '../../go-test/text';
import type { BadRun, Job, Session } from './session';
import { leastTried, measureRate, noteFailure, notePass } from './turns';

/** Of the processor time that is left. */
const SHARES = { stage: 0.2, cause: 0.15 };

/** For each minute of the budget. The detector makes a test several times slower, and a run that we cut short still shows its races. */
const SECONDS_PER_RUN = 4;

function isOfStudent({ accesses }: Race): boolean {
  return is_students_race({ accesses: accesses.map((frames) => frames.map(({ file }) => file)) });
}

interface FoundRace {
  /** A test can also fail with the detector, without a report of a race. */
  kind: 'race' | 'failure';
  job: Job;
  processorMs: number;
  run: BadRun & { failure: Group };
  replayed: GoFailure;
  /** The failure as `test` prints it, and the lines of both accesses. */
  text: string;
}

type Outcome = FoundRace | { kind: 'no race'; note: string } | { kind: 'no verdict'; reason: string };

/** One check builds only once. A string says why the build has failed. */
const builds = new WeakMap<Session, Promise<Work | string>>();

async function buildWithDetector({ work, workspace, budget }: Session): Promise<Work | string> {
  const { plan, replayOptions, limits } = work.settings;
  const processorSeconds = Math.min(limits.processorSeconds, SECONDS_PER_RUN * budget.minutes);
  const settings = {
    ...work.settings,
    plan: { ...plan, race: true },
    replayOptions: [...replayOptions, '--race'],
    limits: { ...limits, processorSeconds },
  };

  const built = await prepareWork(work.folder, workspace, settings, work.interrupt);
  return 'error' in built ? built.error : { ...work, binary: built.binary, code: built.code, settings };
}

/** A look for the `cause` of a known failure ignores other failures than races, and stays out of the record. */
async function firstRace(
  session: Session,
  jobs: Iterable<Job>,
  purpose: keyof typeof SHARES,
  reportActivity: (activity: string) => void,
): Promise<Outcome> {
  if (!builds.has(session))
    reportActivity('building with the race detector (the first build can take a minute)');
  if (!builds.has(session)) builds.set(session, buildWithDetector(session).catch(reasonOf));
  const work = await builds.get(session)!;
  session.work.interrupt.throwIfAborted();
  if (typeof work === 'string') return { kind: 'no verdict', reason: work };

  const tests = new Set(session.findings.passed.map(({ test }) => test));
  const ended: Job[] = [];
  const unfinished: string[] = [];
  let hasTesterRace = false;

  for (const job of jobs) {
    tests.add(job.test);
    reportActivity(`looking for data races in ${job.test.name}, seed ${job.seed}`);

    const run = await runOnce(work, job.test, job.seed);
    work.interrupt.throwIfAborted();
    const { outcome, output, processorMs } = run!;
    session.budget.charge(processorMs);

    // The simulation may be the cause of such a run's races.
    const races = outcome.kind === 'not tried' ? [] : racesIn(output, work.code);
    const race = races.find(isOfStudent);
    let found = race && (await foundRace(work, job, run!, race));

    if (purpose === 'stage') {
      if (races.length === 0) found = failureWithoutRace(work, job, run!);

      if (found) {
        const { message, key } = found.run.failure;
        noteFailure(session, 'race', job.test, { seed: job.seed, message, key });
      } else if (outcome.kind !== 'not tried') notePass(session, 'race', job);
    }
    if (found) return found;

    if (races.length > 0) hasTesterRace = true;
    if (outcome.kind === 'not tried') unfinished.push(outcome.reason);
    else if (outcome.kind === 'limit reached') unfinished.push(`it reached its ${outcome.limit} limit`);
    else ended.push(job);
  }

  if (ended.length === 0) return { kind: 'no verdict', reason: `no run came to its end: ${unfinished[0]}` };

  const covered = new Set(ended.map(({ test }) => test));
  const notes = [counted(ended.length, 'run'), `${covered.size} of ${counted(tests.size, 'test')}`];
  if (unfinished.length > 0) notes.push(`${unfinished.length} more did not come to an end`);
  if (hasTesterRace) notes.push("not counted: a race within the tester's files");
  return { kind: 'no race', note: notes.join('; ') };
}

function failureWithoutRace(work: Work, job: Job, run: TestRun): FoundRace | undefined {
  const problem = problemOf(run, work.code, work.settings.limits);
  if (!problem || !isFailure(problem)) return undefined;

  const result = resultWithoutReplay(work, job.test, job.seed, run);
  const group = result.groups[0]!;
  return {
    kind: 'failure',
    job,
    processorMs: run.processorMs,
    replayed: goFailureOf(work, job.test, job.seed, run),
    run: { test: job.test.name, seed: job.seed, failure: group, replay: group.replay },
    text: blockText([{ test: result, group }], new Terminal()).trimStart(),
  };
}

async function foundRace(work: Work, { test, seed }: Job, whole: TestRun, race: Race): Promise<FoundRace> {
  // The run may also have a race of the tester's, or fail for another reason.
  const run: TestRun = { ...whole, outcome: { kind: 'failed' }, output: race.report };
  const result = resultWithoutReplay(work, test, seed, run);
  const group = result.groups[0]!;

  const terminal = new Terminal();
  const { explanation, paths } = await explainRace(run, group.message, work.code, work.interrupt);
  const report = explanation.reports[0]?.report;
  const excerpts = (report?.excerpts ?? []).map((one) => excerptText(one, printingFor(paths, terminal)));
  const headline = report ? terminal.paragraph(report.headline, { lead: '  ' }) : '';

  return {
    kind: 'race',
    job: { test, seed },
    processorMs: whole.processorMs,
    replayed: goFailureOf(work, test, seed, whole),
    run: {
      test: test.name,
      seed,
      failure: group,
      explanation: { test: test.name, seed, result: 'explained', ...explanation },
      replay: group.replay,
    },
    text: `${blockText([{ test: result, group }], terminal).trimStart()}\n${headline}${excerpts.join('')}`,
  };
}

/** A race has its own lines, so this needs no recording. */
async function explainRace(
  run: TestRun,
  message: string,
  code: Code,
  signal: AbortSignal,
): Promise<{ explanation: TestExplanation; paths: Record<string, string> }> {
  const paths: Record<string, string> = {};
  const failure = failureOf(run, { kind: 'race', message }, (path) => {
    // The report shows the line that has called a library, and not the library's own.
    if (!code.has(path) || is_lab_library(path)) return undefined;
    paths[shortPath(path)] = path;
    return shortPath(path);
  });

  const asked = { recording: undefined, failure, files: textsOf(paths), wantsPlayback: false, signal };
  return { explanation: (await analyze(asked)).explanation, paths };
}

export function racesPart(session: Session): CheckPart {
  const { work, budget, findings } = session;
  const stage = { id: 'races', title: 'shows no data race' };

  return goingOnAfterErrors(work.interrupt, {
    stages: [{ ...stage, status: 'not-checked' }],
    isSlow: true,
    retry: noRetry,

    async run(reportActivity) {
      if (findings.passed.length === 0) return { stages: [] };

      const jobs = leastTried(session, 'race', () => budget.minutes, SHARES.stage);
      return runWithDetector(session, stage, jobs, reportActivity);
    },
  });
}

export async function runWithDetector(
  session: Session,
  stage: Pick<CheckStage, 'id' | 'title'>,
  jobs: Iterable<Job>,
  reportActivity: (activity: string) => void,
): Promise<PartResult> {
  const outcome = await firstRace(session, jobs, 'stage', reportActivity);
  if (outcome.kind === 'no verdict') return cannotRun(stage, outcome.reason);
  if (outcome.kind === 'no race') return { stages: [{ ...stage, status: 'passed', note: outcome.note }] };

  const { kind, job, processorMs, run } = outcome;
  const attempt = (another: Job) => firstRace(session, [another], 'stage', () => undefined);
  await measureRate(session, 'race', { test: job.test, processorMs }, attempt, reportActivity);

  rememberGoFailure(outcome.replayed);

  session.findings.badRun = run;
  session.findings.report = outcome.text;

  const note = `${run.test} ${kind === 'race' ? 'has a data race' : 'fails under the race detector'} with seed ${run.seed}`;
  const text = `${run.test}, seed ${run.seed}: ${withPlace(run.failure)}`;
  const explanation = run.explanation?.result === 'explained' ? run.explanation : undefined;
  return { stages: [{ ...stage, status: 'failed', note }], problem: problemOfTest(text, explanation) };
}

/** Looks for a race in the run that has failed. If the stage has not run, it also tries the tests that have passed. */
export async function raceBehind(
  session: Session,
  failed: Job,
  reportActivity: (activity: string) => void,
): Promise<{ text: string; race?: BadRun }> {
  const others = builds.has(session)
    ? []
    : session.findings.passed.toSorted((one, other) => one.processorMs - other.processorMs);

  function* jobs(): Generator<Job> {
    const isOutOfTime = session.budget.allow(SHARES.cause);
    yield failed;
    for (const { test } of others) if (!isOutOfTime()) yield { test, seed: SURVEY_SEED };
  }

  const outcome = await firstRace(session, jobs(), 'cause', reportActivity).catch(
    (thrown: unknown): Outcome => {
      session.work.interrupt.throwIfAborted();
      return { kind: 'no verdict', reason: reasonOf(thrown) };
    },
  );

  const terminal = new Terminal();
  switch (outcome.kind) {
    case 'no verdict':
      return { text: terminal.paragraph(`We cannot tell whether there is a data race: ${outcome.reason}`) };
    case 'no race':
      return {
        text: terminal.paragraph(
          `A short look with Go's race detector found no data race (${outcome.note}). That does not rule one out.`,
        ),
      };
    case 'failure':
    case 'race': {
      const heading = 'Also found: a data race. We do not know that it led to this failure.';
      return { text: terminal.paragraph(heading, { colour: 'bold' }) + outcome.text, race: outcome.run };
    }
  }
}
