/** Asks the core for cases and verdicts, in a worker. */
import type { Refusable } from '../engine/core/core';
import type {
  ReplicaAnswer,
  ReplicaPractice,
  ReplicaSpec,
  ReplicaVerdict,
} from '../engine/pkg/raft_playground';
import { quickly } from '../puzzles/logs/solver';

/** An answer to the case with this spec. */
export interface Attempt {
  spec: ReplicaSpec;
  answer: ReplicaAnswer;
}

export interface Judged {
  practice: ReplicaPractice;
  answer: ReplicaAnswer;
  verdict: ReplicaVerdict;
}

let prepared: { key: string; result: Promise<Refusable<ReplicaPractice>> } | undefined;

const generate = (spec: ReplicaSpec) => quickly((worker) => worker.call('replicaCase', [spec]));

/** Starts on a case that `loadCase` will be asked for. */
export function prepareCase(spec: ReplicaSpec): void {
  const key = JSON.stringify(spec);
  if (prepared?.key !== key) prepared = { key, result: generate(spec) };
}

export async function loadCase(spec: ReplicaSpec): Promise<Refusable<ReplicaPractice>> {
  const result = prepared?.key === JSON.stringify(spec) ? await prepared.result : undefined;
  return result && 'answer' in result ? result : generate(spec);
}

export const judge = ({ spec, answer }: Attempt) =>
  quickly((worker) => worker.call('judgeReplica', [spec, answer]));

export const findConsequence = ({ spec, answer }: Attempt) =>
  quickly((worker) => worker.call('replicaConsequence', [spec, answer]));
