/** The first stages of a lab's check: each test once, part by part. */
import type { CheckStage } from '../../../core/pkg/raft_debugger.js';
import type { CheckPart, PartResult } from '../../../grading/check/check';
import { cannotRun, noRetry } from '../../go/check';
import { replayOf } from '../../go-test/runs';
import { SURVEY_SEED, turnsOf } from '../../go-test/slow-places';
import { counted } from '../../go-test/text';
import {
  explainedFailure,
  failedRow,
  failedStage,
  firstFailure,
  holdBack,
  reportOf,
  type EndedRun,
  type FailedRun,
} from './first-failure';
import { labPartsOf, whyNotBegun, type LabPart } from './lab-parts';
import type { ExplainedFailure, NextStep, Session } from './session';

export function testParts(session: Session): CheckPart[] {
  const parts = labPartsOf(session.work.tests);
  return parts.map((part) => testPart(session, part, parts));
}

/** Ends the check with the first failure that was held back. Its row is already printed. */
export const overLimitPart = ({ findings }: Session): CheckPart => ({
  stages: [],
  isSlow: false,
  retry: noRetry,

  run() {
    const failure = findings.overLimit.shift();
    if (!failure) return Promise.resolve({ stages: [] });

    findings.badRun = failure.run;
    findings.report = reportOf(failure);
    return Promise.resolve({ stages: [], problem: failure.problem });
  },
});

/** The code cannot tell whether a challenge was attempted. So its failure comes last, where it hides no other bug. */
export const failedChallengePart = ({ findings }: Session): CheckPart => ({
  stages: [],
  isSlow: false,
  retry: noRetry,
  run: (reportActivity) => findings.failedChallenge?.(reportActivity) ?? Promise.resolve({ stages: [] }),
});

function idOf({ name, isOptional }: LabPart): string {
  if (isOptional) return 'challenges';
  return name === undefined ? 'tests' : `tests-${name}`;
}

function titleOf({ name, tests, isOptional }: LabPart, all: readonly LabPart[]): string {
  if (isOptional) return `passes ${counted(tests.length, 'test')} of the optional challenges`;
  if (name !== undefined) return `passes ${counted(tests.length, 'test')} of part ${name}`;

  const hasNamedParts = all.some((part) => part.name !== undefined);
  return `passes ${counted(tests.length, hasNamedParts ? 'other test' : 'test')}`;
}

/** `--run` may have left out an earlier part that is not begun either. */
async function missingBefore(
  { name }: LabPart,
  { work }: Session,
): Promise<Pick<NextStep, 'part' | 'reason'> | undefined> {
  const { folder, tests } = work.binary;
  const selected = labPartsOf(work.tests).map((part) => part.name);

  for (const earlier of labPartsOf(tests.map((test) => ({ name: test })))) {
    if (earlier.name === undefined || earlier.name === name) break;
    if (selected.includes(earlier.name)) continue;

    const reason = await whyNotBegun(earlier, folder, tests);
    if (reason !== undefined) return { part: earlier.name, reason };
  }
  return undefined;
}

/** Makes the part the student's next step, if they have not begun it. */
async function asNextStep(
  session: Session,
  part: LabPart,
  stage: Pick<CheckStage, 'id' | 'title'>,
  failed?: FailedRun,
): Promise<PartResult | undefined> {
  const { work, findings } = session;
  const reason = await whyNotBegun(part, work.binary.folder, work.binary.tests);
  if (reason === undefined) return undefined;

  const next = (await missingBefore(part, session)) ?? { part: part.name ?? null, reason };
  findings.nextStep = { ...next, ...(failed && { test: failed.test.name, message: failed.problem.message }) };

  for (const test of part.tests) session.record.forget(test);

  // Some of its tests may pass by luck, and would then fail with another seed.
  findings.passed = findings.passed.filter((one) => !part.tests.includes(one.test));
  return { stages: [{ ...stage, status: 'not-checked', note: 'not begun' }] };
}

function testPart(session: Session, part: LabPart, all: readonly LabPart[]): CheckPart {
  const { work, findings } = session;
  const stage = { id: idOf(part), title: titleOf(part, all) };

  return {
    stages: [{ ...stage, status: 'not-checked' }],
    isSlow: false,
    retry: noRetry,

    async run(reportActivity) {
      // Later parts build on the one that is missing.
      if (findings.nextStep) return { stages: [] };

      const haveFailed = part.tests.filter((test) => session.record.of(test, 'plain').failure);
      const left = new Set([...haveFailed, ...part.tests]);
      function* jobs() {
        for (const test of left) {
          reportActivity(test.name);
          yield { test, seed: SURVEY_SEED, isRepeat: true };
        }
      }

      const undecided: string[] = [];
      const onRun = ({ test, seed, run, problem }: EndedRun): void => {
        left.delete(test);
        if (problem?.kind === 'no verdict') findings.limitedRun ??= replayOf(work, test, seed);

        if (problem) undecided.push(`${test.name}: ${problem.message}`);
        else if (run.outcome.kind === 'skipped') undecided.push(`${test.name} was skipped`);
        else
          findings.passed.push({
            test,
            processorMs: run.processorMs,
            places: turnsOf(run, work.binary.folder),
          });
      };

      let heldBack: ExplainedFailure | undefined;
      while (left.size > 0) {
        const failed = await firstFailure(session, work, jobs(), onRun);
        if (!failed) break;

        if (part.isOptional && all.length > 1) {
          findings.failedChallenge = async (reportLater) =>
            failedStage(
              session,
              stage,
              await explainedFailure(session, work, failed, reportLater),
              reportLater,
            );
          return { stages: [] };
        }

        const notBegun = await asNextStep(session, part, stage, failed);
        if (notBegun) return notBegun;

        const failure = await explainedFailure(session, work, failed, reportActivity);
        if (!holdBack(session, failure)) return failedStage(session, stage, failure, reportActivity);

        heldBack ??= failure;
        left.delete(failed.test);
        // The failure has stopped the runs that began after it.
        for (const test of left) work.surveys.delete(test);
      }

      // `--run` may have chosen only those tests of a part that pass without it.
      const whole = labPartsOf(work.binary.tests.map((name) => ({ name }))).find(
        ({ name }) => name === part.name,
      );
      if (part.name !== undefined && part.tests.length < whole!.tests.length) {
        const notBegun = await asNextStep(session, part, stage);
        if (notBegun) return notBegun;
      }

      if (part.name !== undefined) findings.lastPart = part.name;
      if (heldBack) return { stages: [failedRow(stage, heldBack)] };
      if (undecided.length === 0) return { stages: [{ ...stage, status: 'passed' }] };

      const more = undecided.length > 1 ? `, and ${undecided.length - 1} more have no verdict` : '';
      return cannotRun(stage, undecided[0]! + more);
    },
  };
}
