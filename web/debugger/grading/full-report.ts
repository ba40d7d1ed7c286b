/** The report of a bug in a program, which the command line and the page both show. The core must be loaded. */
import { refusable } from '../../src/engine/core/core';
import {
  full_report,
  type FullReport,
  type Story,
  type LogTable,
  type SourceLine,
  type WritePath,
} from '../core/pkg/raft_debugger.js';
import { protocolOf } from '../protocols/protocols';
import type { FoundSchedule } from './found-schedule';
import { lacksConsequence, NO_CONSEQUENCE } from './report';

export interface ShownReport extends FullReport {
  /** "3 peers, seed 0." */
  cluster: string;
  /** What the bug has led to, and how the CS 3700 tests would show it. */
  notes: string[];
  /** For a recorded test: whether the run links this bug to the test's failure. */
  link?: string;
  /** For a recorded test of a service, what happened to the key or the call. */
  story?: Story;
  /** For a write that a service has lost, where a replay saw its value. */
  path?: WritePath;
}

/** `files` must be the code in which the bug was found. Null if the schedule or its finding is damaged. */
export function fullReportOf(found: FoundSchedule, files: Record<string, string> = {}): ShownReport | null {
  const [{ fault, harm, evidence, inTests }, protocol] = [found, protocolOf(found)];
  const schedule = { ...found, protocol: protocol.toCore(found) };
  const reply = refusable(full_report)(schedule, JSON.stringify({ fault, harm, evidence, files }));
  if ('refused' in reply) return null;
  const notes = [...(lacksConsequence(found) ? [NO_CONSEQUENCE] : []), ...(inTests ? [inTests.text] : [])];
  const { logs } = reply.answer;
  return {
    ...reply.answer,
    ...(logs && { logs: withEntriesAsOnStage(logs) }),
    cluster: protocol.cluster(found),
    notes,
  };
}

/** Whether lines are left out before the `nth` line of an excerpt. */
export const followsGap = (lines: SourceLine[], nth: number): boolean =>
  nth > 0 && lines[nth]!.number > lines[nth - 1]!.number + 1;

/** How often a line ran. Empty if no replay has counted that. */
export function countText({ count }: SourceLine): string {
  if (count === undefined) return '';
  return count === 0 ? 'never' : `${count.toLocaleString('en-US')}×`;
}

export const LOGS_LEGEND =
  'The numbered columns are log indexes, counted from 1. A cell has the entry’s term and command: t3 is term 3.';

/** Reports of earlier versions head their columns "#7", and write an entry as "3:v7". */
function withEntriesAsOnStage({ head, rows, marked }: LogTable): LogTable {
  const rewritten = (cell: string): string =>
    cell
      .replace(/^#/, '')
      .replace(/(^| )([\d?]+):(?:-$)?/, '$1t$2 ')
      .trim();
  if (!head.some((cell) => cell.startsWith('#'))) return { head, rows, marked };
  const cells = rows.map(([name = '', ...rest]) => [name, ...rest.map(rewritten)]);
  return { head: head.map((cell) => cell.replace(/^#/, '')), rows: cells, marked };
}

export const hasEntries = ({ head }: LogTable): boolean => head.some((cell) => /^\d/.test(cell));

/** The messages that explain a bug are no older than this, in µs. */
const [SHORTEST_SPAN, LONGEST_SPAN] = [100_000, 3_000_000];

/** From the last events that explain a bug to just after it, in µs. */
export function spanOf({ events }: FullReport): { from: number; to: number } {
  const bug = events.find(({ kind }) => kind === 'bug')!.at;
  const first = events.find(({ at, kind }) => kind !== 'action' && at >= bug - LONGEST_SPAN)!.at;
  const from = Math.max(0, Math.min(first, bug - SHORTEST_SPAN));
  const margin = Math.round((bug - from) / 10);
  return { from: Math.max(0, from - margin), to: bug + margin };
}
