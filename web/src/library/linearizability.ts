import { check_linearizable } from '../engine/pkg/raft_playground.js';
import type {
  History,
  LinearizabilityOptions,
  LinearizabilityReport,
} from '../engine/pkg/raft_playground.js';
import { doubtAboutAnswers } from '../sources/histories/readings';
import './core';
import { refusing } from './refused';

export type {
  History,
  HistoryOperation,
  KeyReport,
  LinearizabilityOptions,
  LinearizabilityReport,
  LinearizationPoint,
} from '../engine/pkg/raft_playground.js';

/**
 * Checks whether a client history (an object or its JSON) is linearizable. Throws a `Refused` if the history
 * or an option is invalid. If no operation has succeeded, the verdict is unknown, and `doubt` says so.
 */
export function checkLinearizable(
  history: History | string,
  options?: LinearizabilityOptions,
): LinearizabilityReport & { doubt?: string } {
  const report = refusing(() => check_linearizable(history, options));

  const { operations } = typeof history === 'string' ? (JSON.parse(history) as History) : history;
  const doubt = doubtAboutAnswers(operations);
  return doubt === undefined ? report : { verdict: 'unknown', keys: [], doubt };
}
