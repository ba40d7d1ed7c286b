/** The logs of a frame as rows to draw, with their markers and notes. */

import type { Repair } from '../../engine/mechanisms';
import { REPLICA, type Frame, type Violation } from '../../engine/protocol';
import { isLeader, leaderRow } from '../../state/roles';
import { ms, withoutMicroseconds } from '../../ui/format';
import { commandOf, isCommitted } from '../entries';
import { replicaName } from '../geometry';
import { hasSymbol, type LegendSymbol } from '../layers';
import { namerOf, type FactFrame, type FactOptions, type RepairPart } from './facts';
import { logNotes } from './log-notes';
import type { LogCell, LogLink, LogRow } from './log-rows';
import { shortened } from './text';

export type LogsFrame = FactFrame & Pick<Frame, 'logs' | 'progress'> & Partial<Pick<Frame, 'violation'>>;

export interface LogOptions extends FactOptions {
  /** The command of an entry. Without it, cells show only terms. */
  textOf?: (row: number, term: number, index: number) => string | undefined;
  /** Whether to mark the entry that a violated invariant is about, and to say what is wrong. */
  showsViolation?: boolean;
  /** The indexes to draw. By default, those of the frame up to the end of the longest log. */
  range?: { first: number; last: number };
}

/** The most characters of a command in a cell. */
const MAX_LETTERS = 13;

/** A membership change is rare, and means little without its names. */
const MAX_OF_CHANGE = 26;

/** "put color=red" as "color=red", cut to the width of a cell. */
export const commandText = (text: string, isChange = false): string =>
  shortened(commandOf(text), isChange ? MAX_OF_CHANGE : MAX_LETTERS);

export function logsOfFrame(
  frame: LogsFrame,
  options: LogOptions = {},
  notes = logNotes(frame, options),
): { rows: LogRow[]; links: LogLink[]; first: number } {
  const { replicas, progress } = frame;
  const { first, last } = options.range ?? {
    first: frame.logs?.first ?? 1,
    last: lastIndex(frame, notes.rows),
  };
  const name = namerOf(options);
  const leader = leaderRow(replicas);
  const shown = (symbol: LegendSymbol, index?: number) =>
    hasSymbol(options.choice ?? {}, symbol) ? index : 0;
  const rows = notes.rows.map(({ repair, ...noted }, row): LogRow => {
    const at = row * REPLICA.STRIDE;
    const part = options.focus && repair?.step === 'accepted' ? options.focus.part : 'appended';
    const cells: (LogCell | null)[] = [];
    for (let index = first; index <= last; index++) {
      const cell = cellAt(frame, row, index, options);
      cells.push(repair ? repairedCell(cell, index, repair, part, options) : cell);
    }
    // Before the new entries are shown, nothing can be committed among them.
    const most = part === 'appended' ? Infinity : repair!.index;
    const isLed = leader >= 0 && leader !== row;
    const end = replicas[at + REPLICA.LAST]!;
    return {
      ...noted,
      name: name(row),
      cells,
      endsAt: end > 0 && end < first ? end : undefined,
      down: !replicas[at + REPLICA.UP],
      leader: isLeader(replicas, row),
      commitIndex: shown('commitIndex', Math.min(most, replicas[at + REPLICA.COMMIT]!)),
      lastApplied: shown('lastApplied', Math.min(most, replicas[at + REPLICA.APPLIED]!)),
      nextIndex: repair?.nextWas ? repair.index + 1 : shown('nextIndex', isLed ? progress[2 * row] : 0),
      nextIndexWas: repair?.nextWas,
      matchIndex: shown('matchIndex', isLed ? progress[2 * row + 1] : 0),
    };
  });
  if (options.showsViolation && frame.violation && !options.focus) markViolation(rows, frame.violation);
  return { rows, links: notes.links, first };
}

function markViolation(rows: LogRow[], { at, index, replicas, text }: Violation): void {
  if (!index) return;
  const named = rows.filter((_, row) => replicas.includes(replicaName(row)));
  for (const row of named) row.marks = [...(row.marks ?? []), { index, kind: 'bad' }];
  // An ordinary count of copies matters less.
  const free = named.find(({ note }) => !note?.tone);
  if (free)
    free.note = {
      text: `Violation at ${ms(at)} ms: ${shortened(withoutMicroseconds(text), 110)}`,
      tone: 'bad',
    };
}

/** The last index of any log, or of removed entries that are still shown. */
export function lastIndex({ replicas }: FactFrame, rows: readonly { repair?: Repair }[]): number {
  let last = 0;
  for (let row = 0; row * REPLICA.STRIDE < replicas.length; row++) {
    const repair = rows[row]?.repair;
    const removed = repair?.removed ? repair.removed[0] + (repair.removedEntries?.length ?? 0) - 1 : 0;
    last = Math.max(last, replicas[row * REPLICA.STRIDE + REPLICA.LAST]!, removed);
  }
  return last;
}

function cellAt(frame: LogsFrame, row: number, index: number, { textOf }: LogOptions): LogCell | null {
  const { logs, replicas } = frame;
  if (!logs || index < logs.first || index >= logs.first + logs.count) return null;
  const at = row * REPLICA.STRIDE;
  const term = logs.terms[row * logs.count + index - logs.first]!;
  if (term === 0) return index < replicas[at + REPLICA.FIRST]! ? { term, style: 'compacted' } : null;
  const text = textOf && (textOf(row, term, index) ?? '');
  if (isCommitted(frame, row, index)) return { term, text };
  return { term, text, style: index <= replicas[at + REPLICA.DURABLE]! ? 'dashed' : 'dotted' };
}

/** A cell of a follower's log, with what the repair has removed there. */
function repairedCell(
  cell: LogCell | null,
  index: number,
  { removed, removedEntries, appended }: Repair,
  part: RepairPart,
  { textOf }: LogOptions,
): LogCell | null {
  const old = removed && removedEntries?.[index - removed[0]];
  const isHidden = part !== 'appended' && appended !== undefined && index >= appended[0];
  if (!old) return isHidden ? null : cell;
  if (cell && !isHidden) return { ...cell, replaced: old.term };
  return {
    term: old.term,
    text: textOf && commandText(old.text),
    style: part === 'match' ? 'dashed' : 'removed',
  };
}
