/** The first stages of a lab's check: each test once, part by part. */
import type { Part } from '../../../grading/check/check';
import { cannotRun, noRetry } from '../../go/check';
import { replayOf } from '../../test/runs';
import { SURVEY_SEED } from '../../test/slow-places';
import { counted } from '../../test/text';
import { failedStage, firstFailure } from './first-failure';
import { labPartsOf, whyNotBegun, type LabPart } from './lab-parts';
import type { NextStep, Session } from './session';

export function testParts(session: Session): Part[] {
  const parts = labPartsOf(session.work.tests);
  return parts.map((part) => testPart(session, part, parts));
}

/** The code cannot tell whether a challenge was attempted. So its failure comes last, where it hides no other bug. */
export const failedChallengePart = ({ findings }: Session): Part => ({
  stages: [],
  isSlow: false,
  retry: noRetry,
  run: (tell) => findings.failedChallenge?.(tell) ?? Promise.resolve({ stages: [] }),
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

function testPart(session: Session, part: LabPart, all: readonly LabPart[]): Part {
  const { work, findings } = session;
  const stage = { id: idOf(part), title: titleOf(part, all) };

  return {
    stages: [{ ...stage, status: 'not-checked' }],
    isSlow: false,
    retry: noRetry,

    async run(tell) {
      // Later parts build on the one that is missing.
      if (findings.nextStep) return { stages: [] };

      function* jobs() {
        for (const test of part.tests) {
          tell(test.name);
          yield { test, seed: SURVEY_SEED };
        }
      }

      const undecided: string[] = [];
      const failed = await firstFailure(session, work, jobs(), ({ test, seed, run, problem }) => {
        if (problem?.kind === 'no verdict') findings.limitedRun ??= replayOf(work, test, seed);

        if (problem) undecided.push(`${test.name}: ${problem.message}`);
        else if (run.outcome.kind === 'skipped') undecided.push(`${test.name} was skipped`);
        else findings.passed.push({ test, processorMs: run.processorMs, seeds: [seed] });
      });

      if (failed && part.isOptional && all.length > 1) {
        findings.failedChallenge = (tellLater) => failedStage(session, work, stage, failed, tellLater);
        return { stages: [] };
      }

      if (failed) {
        const reason = await whyNotBegun(part, work.binary.folder, work.binary.tests);
        if (reason === undefined) return failedStage(session, work, stage, failed, tell);

        const { test, problem } = failed;
        const next = (await missingBefore(part, session)) ?? { part: part.name ?? null, reason };
        findings.nextStep = { ...next, test: test.name, message: problem.message };
        // Some of its tests may pass by luck, and would then fail with another seed.
        findings.passed = findings.passed.filter((one) => !part.tests.includes(one.test));
        return { stages: [{ ...stage, status: 'not-checked', note: 'not begun' }] };
      }

      if (part.name !== undefined) findings.lastPart = part.name;
      if (undecided.length === 0) return { stages: [{ ...stage, status: 'passed' }] };

      const more = undecided.length > 1 ? `, and ${undecided.length - 1} more have no verdict` : '';
      return cannotRun(stage, undecided[0]! + more);
    },
  };
}
