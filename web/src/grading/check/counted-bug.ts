/** Adds a replay's counts and values to a bug that the check's search has found in a CS 3700 program. */
import type { FindingReport, Excerpt, ReportFocus } from '../../engine/pkg/raft_playground.js';
import type { Runner } from '../../../runtimes/service';
import type { FoundSchedule } from '../found-schedule';
import { fullReportOf } from '../full-report';
import type { PartResult } from './check';
import { scriptedRunIn, withFailure } from './saved-failure';

/** Counting ends when a line did its harm, so that its last values are the ones that matter. */
function partsOf({ at, replica, causedAt, blamesAlso }: FindingReport, excerpts: Excerpt[]): ReportFocus[] {
  const second = excerpts.findIndex(({ intro }, nth) => nth > 0 && intro !== undefined);
  const own = { ...(replica !== undefined && { replica }), to: at };
  const earlier = { to: causedAt ?? at };
  if (second < 0) return [{ filter: own, excerpts }];

  return [
    { filter: blamesAlso ? earlier : own, excerpts: excerpts.slice(0, second) },
    { filter: blamesAlso ? own : earlier, excerpts: excerpts.slice(second) },
  ];
}

export async function withCounts(
  failure: PartResult,
  found: FoundSchedule,
  annotate: Runner['annotate'],
): Promise<PartResult> {
  const replay = failure.replay!;
  const report = fullReportOf(found, replay.files);
  if (!report) return failure;

  const end = Math.max(...report.events.map(({ at }) => at));
  const { trace, facts } = await annotate(scriptedRunIn(replay), end, partsOf(found.fault, report.excerpts));
  const excerpts = facts.flatMap((part) => part.excerpts);
  const [excerpt, ...more] = excerpts;

  const evidence = { ...(JSON.parse(found.evidence ?? '{}') as object), counted: JSON.stringify(excerpts) };
  return {
    ...failure,
    problem: {
      ...failure.problem!,
      ...(excerpt && { excerpt, more }),
      next: facts[0]!.next,
      bug: { ...report, excerpts },
    },
    replay: withFailure({ ...replay, test: { ...replay.test!, evidence: JSON.stringify(evidence) } }, trace),
  };
}
