/** Finds the failure to show a teacher for a submission of code, and its lines. It never changes the verdict. */
import type { FindingReport, SourceLocation, TrialJob, TrialOutcome } from '../core/pkg/raft_debugger.js';
import type { Stamped } from '../../src/engine/protocol/protocol';
import type { FailedRun } from '../grading/failed-run';
import { searchProgram } from '../grading/search-program';
import { planOf } from '../grading/step-code';
import type { Program } from '../../src/files/program';
import type { Line } from '../runtimes/probe';
import type { Runner } from '../runtimes/service';
import { Replay } from '../workbench/walk/replay';
import { Pool } from '../../src/workers/pool';

export interface FirstFailure {
  finding: FindingReport;
  /** Whether the student's own Check reports it. Otherwise it is the judge's finding. */
  isOfCheck: boolean;
  /** If the finding names no line: the lines that its replica ran at that moment, for each step. */
  steps: Line[][];
}

/**
 * The judge does not shrink, so its finding can differ from what the student saw. So this repeats the student's Check. If the judge
 * failed the program later, such as in a hidden schedule, this repeats that run instead.
 */
export async function firstFailure(
  runner: Runner,
  program: Program,
  { step, job, isInCheck }: FailedRun,
  reason: string,
): Promise<FirstFailure | null> {
  let last: { job: TrialJob; outcome: TrialOutcome } | undefined;
  const trial = async (next: TrialJob): Promise<TrialOutcome> => {
    last = { job: next, outcome: await runner.trial(program, next) };
    return last.outcome;
  };
  const pool = new Pool(() => ({ isOpen: true, close: () => undefined }), 1);
  const found = isInCheck ? (await searchProgram(pool, (_, next) => trial(next), planOf(step))).found : null;
  const finding =
    found?.fault ??
    (await trial({ ...job, plan: { ...job.plan, traces: true } })).bugs.find((bug) =>
      reason.includes(bug.finding.text),
    )?.finding;
  if (!finding || !last) return null;
  const steps = finding.place ? [] : await linesAt(runner, program, finding, last.job, last.outcome);
  return { finding, isOfCheck: found !== null, steps };
}

/** Empty unless the replay has the same finding. */
async function linesAt(
  runner: Runner,
  program: Program,
  { replica, at, text }: FindingReport,
  { protocol, plan }: TrialJob,
  outcome: TrialOutcome,
): Promise<Line[][]> {
  if (replica === undefined) return [];
  // A targeted run makes its actions as it goes.
  const actions = plan.actions.length > 0 ? plan.actions : (outcome.actions as Stamped[]);
  const replay = new Replay(runner, { ...plan.setup, program, protocol });
  const { steps } = await replay.find({ member: replica, at }, actions, at, () => true);
  const { fault } = await runner.verdict();
  return fault?.text === text ? steps.map(({ lines }) => lines) : [];
}

/** What to mark in a file, by line number. */
export interface Marks {
  /** `named` by the finding; the line that `sent` a message at that moment; or the `last` that ran then. */
  kind: 'named' | 'sent' | 'last';
  failing: number[];
  /** The student's lines that ran at that moment, or that called the named line. */
  ran: number[];
}

/** A finding about messages names no line. Then only `own` lines are marked, since the others were given. */
export function marksOf(
  { finding: { place }, steps }: FirstFailure,
  file: string,
  own: number[],
): Marks | null {
  const isOwn = new Set(own);
  const ownLinesIn = (places: SourceLocation[]): number[] =>
    places.flatMap((one) => (one.file === file && isOwn.has(one.line) ? one.line : []));
  if (place)
    return place.file === file
      ? { kind: 'named', failing: [place.line], ran: ownLinesIn(place.callers ?? []) }
      : null;
  const ownLineOf = ({ place: at }: Line): number[] => ownLinesIn([at, ...(at.callers ?? [])]).slice(0, 1);
  const starts = steps.flat().flatMap(ownLineOf);
  if (starts.length === 0) return null;
  const statements = steps.flat().filter((line) => line.place.file === file);
  const ran = own.filter(
    (line) => starts.includes(line) || statements.some((one) => one.place.line <= line && line <= one.last),
  );
  const sends = steps.flatMap((lines) => lines.filter(({ sent }, nth) => sent > (lines[nth - 1]?.sent ?? 0)));
  const senders = [...new Set(sends.flatMap(ownLineOf))];
  return senders.length > 0
    ? { kind: 'sent', failing: senders, ran }
    : { kind: 'last', failing: starts.slice(-1), ran };
}
