/** A wrong value or a lost log often comes seconds after the mistake, which only Raft's rules can show. */
import {
  baseline_job,
  type AnyProtocol,
  type ProblemReport,
  type RunSetup,
  type TrialJob,
  type TrialOutcome,
} from '../../engine/pkg/raft_playground.js';
import { blamedPlace } from '../report';

/** These rules would only repeat the problem. */
const SYMPTOMS = ['Progress', 'ReadFresh'];

/** Runs up to the problem again with the rules on, and adds the first broken one to its details. */
export async function withBrokenRule(
  problem: ProblemReport,
  protocol: AnyProtocol,
  setup: RunSetup,
  trial: (job: TrialJob) => Promise<TrialOutcome>,
): Promise<ProblemReport> {
  const job = baseline_job(protocol);
  const baseline = job && (await trial(job)).baseline;
  if (!job || !baseline) return problem;

  const { bugs } = await trial({
    protocol,
    plan: { ...job.plan, setup: { ...setup, baseline }, purpose: 'Search', until: problem.at, traces: true },
  });
  const finding = bugs
    .map((bug) => bug.finding)
    .find(({ rule }) => rule !== undefined && !SYMPTOMS.includes(rule));
  if (!finding) return problem;

  const place = blamedPlace(finding);
  const detail = {
    at: finding.at,
    text: `A rule was broken at ${(finding.at / 1e6).toFixed(3)} s, which may be the cause: ${finding.text}`,
    ...(place && { excerpt: { place, lines: [], facts: [] } }),
    details: [],
  };
  return { ...problem, details: [detail, ...problem.details] };
}
