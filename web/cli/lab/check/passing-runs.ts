/** The stage that records runs which have passed, and checks the rules in them. */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { CheckStage, TestExplanation, TestReport } from '../../../src/engine/pkg/raft_playground.js';
import type { Part, PartResult } from '../../../src/grading/check/check';
import { cannotRun, goingOnAfterErrors, noRetry } from '../../go/check';
import { Terminal } from '../../terminal';
import { analyze } from '../../go-test/explain/analyze';
import { printingFor, textsOf } from '../../go-test/explain/explain';
import { explanationText } from '../../go-test/explain/text';
import { problemOf } from '../../go-test/problem';
import { buildRecorded, recordingRequest, type BuiltForRecording } from '../../go-test/record';
import { goFailureOf } from '../../go-test/show/failure';
import { addFacts } from '../../go-test/show/report';
import { replayOf, requestOf } from '../../go-test/runs';
import { counted } from '../../go-test/text';
import { forgetRareFailure, storeRareFailure, lastRareFailure } from './last-failure';
import { passedJobs, type Job, type PassedTest, type Session } from './session';

type Stage = Pick<CheckStage, 'id' | 'title'>;

/** Of the processor time that is left when each stage begins. */
const SHARES = { lastFailure: 0.15, rules: 0.35 };

const RETRIES = 30;

/** If there are more tests than this, each still gets one run per minute of the budget. */
const RUNS_PER_MINUTE = 10;

/** Both stages of a check use one build. */
const builds = new WeakMap<Session, Promise<BuiltForRecording>>();

const jobsOf = (passed: readonly PassedTest[], minutes: number): Job[] =>
  passedJobs(passed, minutes * Math.ceil(RUNS_PER_MINUTE / Math.max(1, passed.length)));

const partOf = ({ work }: Session, stage: Stage, run: Part['run']): Part =>
  goingOnAfterErrors(work.interrupt, {
    stages: [{ ...stage, status: 'not-checked' }],
    isSlow: true,
    retry: noRetry,
    run,
  });

export function passingRunsPart(session: Session): Part {
  const { findings, budget } = session;
  const stage = { id: 'rules', title: 'keeps the rules in passing runs' };

  return partOf(session, stage, (reportActivity) =>
    checkRuns(session, stage, jobsOf(findings.passed, budget.minutes), SHARES.rules, reportActivity),
  );
}

/** The usual stage may have no time for the run in which an earlier check has seen a broken rule. */
export function lastBrokenRuleParts(session: Session): Part[] {
  const { work, findings } = session;
  const last = lastRareFailure(work.folder);
  const test = work.tests.find(({ name }) => name === last?.test);
  if (!last?.breaksRule || !test) return [];

  const stage = {
    id: 'last-failure',
    title: `keeps the rules in ${test.name}, which broke one in an earlier check`,
  };
  const run: Part['run'] = async (reportActivity) => {
    if (!findings.passed.some((one) => one.test === test)) return { stages: [] };

    // Odd seeds stay odd, and so have none of our delays.
    const jobs = Array.from({ length: RETRIES }, (_, nth) => ({ test, seed: last.seed + 2 * nth }));
    const result = await checkRuns(session, stage, jobs, SHARES.lastFailure, reportActivity);
    if (result.stages[0]?.status === 'passed') forgetRareFailure(work.folder);
    return result;
  };
  return [partOf(session, stage, run)];
}

async function checkRuns(
  session: Session,
  stage: Stage,
  jobs: readonly Job[],
  share: number,
  reportActivity: (activity: string) => void,
): Promise<PartResult> {
  const { work, workspace, budget, findings } = session;
  if (jobs.length === 0) return { stages: [] };

  reportActivity('building the recorder');
  const { variables } = work.settings;
  if (!builds.has(session)) builds.set(session, buildRecorded(work.folder, workspace, { variables }));
  const built = await builds.get(session)!;
  if (built.kind !== 'built') return cannotRun(stage, built.reason);

  const files = textsOf(built.files);
  const recording = join(workspace.folder, 'passing.jsonl');
  const isOutOfTime = budget.allow(share);
  const gaps: string[][] = [];
  const unchecked: string[] = [];

  for (const job of jobs) {
    if (isOutOfTime()) break;
    reportActivity(`checking the rules in ${job.test.name}, seed ${job.seed}`);

    await rm(recording, { force: true });
    const run = await built.binary.run(recordingRequest(requestOf(work, job.test, job.seed), recording));
    budget.charge(run.processorMs);
    if (run.outcome.kind !== 'passed') {
      const message = problemOf(run, work.code, work.settings.limits)?.message ?? 'it was skipped';
      const reason =
        run.outcome.kind === 'limit reached' ? `it reached its ${run.outcome.limit} limit` : message;
      unchecked.push(`${job.test.name}, seed ${job.seed}: ${reason}`);
      continue;
    }

    const asked = { recording, failure: undefined, files, wantsPlayback: false, signal: work.interrupt };
    const analysis = await analyze(asked);
    const { explanation } = analysis;
    if (explanation.reports.length > 0) {
      await addFacts(analysis, goFailureOf(work, job.test, job.seed, run), workspace, work.interrupt);
      return brokenRule(session, stage, job, explanation, built.files);
    }

    if (explanation.groups.length > 0) gaps.push(explanation.notChecked);
    for (const lead of explanation.leads ?? []) addLead(session, job, lead);
  }

  const uncheckedNote = `${counted(unchecked.length, 'recorded run')} did not pass, such as ${unchecked[0]}`;
  if (gaps.length === 0)
    return cannotRun(stage, unchecked.length > 0 ? uncheckedNote : 'no Raft was recorded in these tests');

  const notes = [counted(gaps.length, 'run')];
  if (findings.leads.length > 0) notes.push(counted(findings.leads.length, 'lead'));
  if (unchecked.length > 0) notes.push(uncheckedNote);
  // What one run could not show, another may have.
  const neverChecked = gaps[0]!.filter((gap) => gaps.every((ofRun) => ofRun.includes(gap)));
  if (neverChecked.length > 0) notes.push(`not checked: ${neverChecked.join(' ')}`);
  return { stages: [{ ...stage, status: 'passed', note: notes.join('; ') }] };
}

function addLead({ work, findings }: Session, { test, seed }: Job, lead: TestReport): void {
  const keyOf = ({ report }: TestReport): string => {
    const place = report.excerpts[0]?.place;
    return JSON.stringify([report.title, place?.file, place?.line]);
  };
  if (findings.leads.some((known) => keyOf(known) === keyOf(lead))) return;

  findings.leads.push({ ...lead, test: test.name, seed, replay: `${replayOf(work, test, seed)} --open` });
}

function brokenRule(
  { work, findings }: Session,
  stage: Stage,
  { test, seed }: Job,
  explanation: TestExplanation,
  paths: Record<string, string>,
): PartResult {
  storeRareFailure(work.folder, { test: test.name, seed, isSlow: false, breaksRule: true });

  const terminal = new Terminal();
  const replay = `${replayOf(work, test, seed)} --open`;
  const heading = `${test.name} passes with seed ${seed}, but that run breaks a rule`;

  findings.badRun = {
    test: test.name,
    seed,
    explanation: { test: test.name, seed, result: 'explained', ...explanation },
    replay,
  };
  findings.report =
    terminal.paragraph(heading, { colour: 'bold' }) +
    `    ${terminal.paint(undefined, `Replay: ${replay}`)}\n\n` +
    explanationText(explanation, { seed, hasFailed: false }, printingFor(paths, terminal));

  const { at, report } = explanation.reports[0]!;
  return {
    stages: [{ ...stage, status: 'failed', note: report.title }],
    problem: { at, text: `${heading}: ${report.headline}`, details: [] },
  };
}
