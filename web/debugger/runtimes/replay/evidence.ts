/** What replays keep in a bug's evidence, which is a JSON object that otherwise belongs to the core. */
import type { BugReport } from '../../core/pkg/raft_debugger.js';
import type { CuttableTrace, RunTrace } from './trace';

interface ReplayEvidence {
  /** Of the trial that has found the bug. */
  trace?: RunTrace | undefined;
  /** The report's excerpts with their counts, as JSON. */
  counted?: string;
  /** The core writes this one. */
  stall?: { to: number };
}

/** Only for the evidence of a running search: a file may hold any text. */
export const readEvidence = (evidence = '{}'): ReplayEvidence => JSON.parse(evidence) as ReplayEvidence;

export function extendEvidence(evidence: string | undefined, more: ReplayEvidence): string {
  return JSON.stringify({ ...readEvidence(evidence), ...more });
}

/** The trace ends with the bug. After that, a trial may begin a recovery that is not among the schedule's actions. */
export function withTrace(bug: BugReport, trace: CuttableTrace): BugReport {
  const { finding, consequence, evidence } = bug;
  const recovery = readEvidence(evidence).stall?.to ?? 0;
  const end = Math.max(finding.at, consequence?.at ?? 0, recovery - 1);
  return { ...bug, evidence: extendEvidence(evidence, { trace: trace.until(end) }) };
}
