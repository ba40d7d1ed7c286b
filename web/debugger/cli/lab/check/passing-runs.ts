/** The stage that records runs which have passed, and checks the rules in them. */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { CheckStage, TestExplanation, TestReport } from '../../../core/pkg/raft_debugger.js';
import type { CheckPart, PartResult } from '../../../grading/check/check';
import { cannotRun, goingOnAfterErrors, noRetry } from '../../go/check';
import { Terminal } from '../../../../cli/terminal';
import { problemOfTest } from '../../check/brief';
import { analyze } from '../../go-test/explain/analyze';
import { printingFor, textsOf } from '../../go-test/explain/explain';
import { explanationText } from '../../go-test/explain/text';
import { problemOf } from '../../go-test/problem';
import { buildRecorded, recordingRequest, type BuiltForRecording } from '../../go-test/record';
import { goFailureOf } from '../../go-test/show/failure';
import { addFacts } from '../../go-test/show/report';
import { replayOf, requestOf } from '../../go-test/runs';
import { counted } from '../../go-test/text';
import { runStage } from './rare-failures';
import type { Job, Session } from './session';
import { leastTried, measureRate, noteFailure, notePass } from './turns';

type Stage = Pick<CheckStage, 'id' | 'title'>;

/** Of the processor time that is left. */
const SHARE = 0.35;

/** If there are more tests than this, each still gets one run per minute of the budget. */
const RUNS_PER_MINUTE = 10;

/** Both stages of a check use one build. */
const builds = new WeakMap<Session, Promise<BuiltForRecording>>();

export function passingRunsPart(session: Session): CheckPart {
  const { work, findings, budget } = session;
  const stage = { id: 'rules', title: 'keeps the rules in passing runs' };

  return goingOnAfterErrors(work.interrupt, {
    stages: [{ ...stage, status: 'not-checked' }],
    isSlow: true,
    retry: noRetry,

    async run(reportActivity) {
      if (findings.passed.length === 0) return { stages: [] };

      const maxRuns = budget.minutes * Math.ceil(RUNS_PER_MINUTE / findings.passed.length);
      return checkRules(
        session,
        stage,
        leastTried(session, 'rules', () => maxRuns, SHARE),
        reportActivity,
      );
    },
  });
}

/** A run that does not pass gets no analysis. */
async function recordedRun(session: Session, built: BuiltForRecording & { kind: 'built' }, job: Job) {
  const { work, workspace, budget } = session;
  const recording = join(workspace.folder, 'passing.jsonl');

  await rm(recording, { force: true });
  const run = await built.binary.run(recordingRequest(requestOf(work, job.test, job.seed), recording));
  budget.charge(run.processorMs);
  if (run.outcome.kind !== 'passed') return { run };

  const files = textsOf(built.files);
  const analysis = await analyze({
    recording,
    failure: undefined,
    files,
    wantsPlayback: false,
    signal: work.interrupt,
  });

  const broken = analysis.explanation.reports[0]?.report;
  if (broken)
    noteFailure(session, 'rules', job.test, { seed: job.seed, message: broken.title, key: broken.title });
  else notePass(session, 'rules', job);

  return { run, analysis };
}

export async function checkRules(
  session: Session,
  stage: Stage,
  jobs: Iterable<Job>,
  reportActivity: (activity: string) => void,
): Promise<PartResult> {
  const { work, workspace, findings } = session;

  reportActivity('building the recorder');
  const { variables } = work.settings;
  if (!builds.has(session)) builds.set(session, buildRecorded(work.folder, workspace, { variables }));
  const built = await builds.get(session)!;
  if (built.kind !== 'built') return cannotRun(stage, built.reason);

  const gaps: string[][] = [];
  const unchecked: string[] = [];

  for (const job of jobs) {
    reportActivity(`checking the rules in ${job.test.name}, seed ${job.seed}`);

    const { run, analysis } = await recordedRun(session, built, job);
    if (run.outcome.kind === 'failed' || run.outcome.kind === 'hang') {
      // No other stage may have tried this seed.
      const plain = await runStage(session, work, stage, [{ ...job, isRepeat: true }], reportActivity);
      if (plain.stages[0]?.status === 'failed') return plain;
    }

    if (!analysis) {
      const message = problemOf(run, work.code, work.settings.limits)?.message ?? 'it was skipped';
      const reason =
        run.outcome.kind === 'limit reached' ? `it reached its ${run.outcome.limit} limit` : message;
      unchecked.push(`${job.test.name}, seed ${job.seed}: ${reason}`);
      continue;
    }

    const { explanation } = analysis;
    if (explanation.reports.length > 0) {
      await addFacts(analysis, goFailureOf(work, job.test, job.seed, run), workspace, work.interrupt);

      const attempt = (another: Job) => recordedRun(session, built, another);
      await measureRate(
        session,
        'rules',
        { test: job.test, processorMs: run.processorMs },
        attempt,
        reportActivity,
      );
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
  const terminal = new Terminal();
  const replay = `${replayOf(work, test, seed)} --open`;
  const printing = printingFor(paths, terminal);
  const heading = `${test.name} passes with seed ${seed}, but that run breaks a rule`;

  findings.badRun = {
    test: test.name,
    seed,
    explanation: { test: test.name, seed, result: 'explained', ...explanation },
    replay,
  };
  findings.report =
    terminal.paragraph(heading, { colour: 'bold' }) +
    `    Replay:\n      ${terminal.paint(undefined, replay)}\n\n` +
    explanationText(explanation, { seed, hasFailed: false }, printing);

  const { report } = explanation.reports[0]!;
  return {
    stages: [{ ...stage, status: 'failed', note: report.title }],
    problem: problemOfTest(heading, explanation, printing.pathOf),
  };
}
