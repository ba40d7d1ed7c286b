/** A wrong value or a lost log often comes seconds after the mistake, which only Raft's rules can show. */
import {
  baseline_job,
  type AnyProtocol,
  type BugReport,
  type FindingReport,
  type ProblemReport,
  type RunSetup,
  type TrialJob,
  type TrialOutcome,
} from '../../engine/pkg/raft_playground.js';
import { blamedPlace } from '../report';

/** These rules would only repeat the problem. */
const SYMPTOMS = ['Progress', 'ReadFresh'];

const breaksRule = ({ rule }: FindingReport): boolean => rule !== undefined && !SYMPTOMS.includes(rule);

/** Runs again up to the time `until`, with the rules on and with the line behind each change. */
export async function brokenRulesIn(
  protocol: AnyProtocol,
  setup: RunSetup,
  until: number,
  trial: (job: TrialJob) => Promise<TrialOutcome>,
): Promise<BugReport[]> {
  const job = baseline_job(protocol);
  const baseline = job && (await trial(job)).baseline;
  if (!job || !baseline) return [];

  const { bugs } = await trial({
    protocol,
    plan: {
      ...job.plan,
      setup: { ...setup, baseline },
      purpose: 'Search',
      until,
      traces: true,
      explains: true,
    },
  });
  return bugs.filter(({ finding }) => breaksRule(finding));
}

/** Adds one of the rules that the problem's run has broken to its details. */
export function withBrokenRule(problem: ProblemReport, bugs: readonly BugReport[]): ProblemReport {
  // A bug's first finding may be about another value than its later ones.
  const findings = bugs.flatMap(({ finding, consequence, followers }) =>
    [finding, consequence ?? [], followers].flat(),
  );
  const broken = findings.filter(breaksRule);
  const linked = broken.find(({ at }) => problem.linkedTimes?.includes(at));
  const finding = linked ?? broken[0];
  if (!finding) return problem;

  const time = `${(finding.at / 1e6).toFixed(3)} s`;
  const lead = linked
    ? `A rule was broken at ${time}, just as a replica handled this value, so it may be the cause`
    : `A rule was also broken at ${time}, but we found no link to this failure`;

  const place = blamedPlace(finding);
  const detail = {
    at: finding.at,
    text: `${lead}: ${finding.text}`,
    ...(place && { excerpt: { place, lines: [], facts: [] } }),
    details: [],
  };
  return { ...problem, details: [...problem.details, detail] };
}
