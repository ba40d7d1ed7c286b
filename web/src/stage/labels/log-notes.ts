/** The marks and notes on the logs: log repair, votes denied because of a log, and the count toward a commit. */

import type { Commit, Denial, Repair } from '../../engine/protocol/mechanisms';
import {
  commitIndexOf,
  durableIndexOf,
  lastIndexOf,
  replicaCount,
  roleOf,
  termOf,
} from '../../engine/protocol/packed';
import { ROLE } from '../../engine/protocol/protocol';
import { copiesText, factsOf, knownText, miscounted, namerOf } from './facts';
import type { FactFrame, FactOptions, Namer, RepairPart } from './facts';
import { repairText } from './repair-text';

interface LogMark {
  index: number;
  kind: 'ok' | 'bad' | 'ask' | 'accent';
}

interface RowNote {
  text: string;
}

export interface RowNotes {
  marks: LogMark[];
  note?: RowNote;
  repair?: Repair;
}

export interface LogNotes {
  rows: RowNotes[];
  /** The indexes that consistency checks compare. */
  checks: LogMark[];
}

export function logNotes(frame: FactFrame, options: FactOptions = {}): LogNotes {
  const name = namerOf(options);
  const rows = Array.from({ length: replicaCount(frame) }, (): RowNotes => ({
    marks: [],
  }));
  const notes: LogNotes = { rows, checks: [] };
  const { focus } = options;
  const focused = focus && frame.mechanisms?.repairs?.find(({ follower }) => follower === focus.follower);
  if (focus && focused) {
    noteRepair(notes, focused, frame, options, focus.part);
    return notes;
  }
  const { repairs, denials, commits } = factsOf(frame, options);
  for (const repair of repairs) noteRepair(notes, repair, frame, options);
  for (const denial of denials) noteDenial(notes, denial, frame, name);
  for (const commit of commits) noteCommit(notes, commit, frame, name);

  const { fullSeats } = options;
  if (fullSeats?.index) mark(notes, fullSeats.row, { index: fullSeats.index, kind: 'ok' });
  return notes;
}

/** A cell keeps its first mark. */
function mark({ rows }: LogNotes, row: number, added: LogMark): void {
  const marks = rows[row]?.marks;
  if (added.index > 0 && !marks?.some(({ index }) => index === added.index)) marks?.push(added);
}

function noteRepair(
  notes: LogNotes,
  repair: Repair,
  frame: FactFrame,
  options: FactOptions,
  part?: RepairPart,
): void {
  const { leader, follower, step, index, removed, appended } = repair;
  const row = notes.rows[follower];
  if (!row) return;
  const accepted = repair.leaderTerm === repair.followerTerm ? 'ok' : 'bad';
  const kind = ({ check: 'ask', rejected: 'bad', retry: 'ask', accepted } as const)[step];
  const compare = (index: number, kind: LogMark['kind']): void => {
    // The leader's entry is never the wrong one.
    mark(notes, leader, { index, kind: kind === 'bad' ? 'accent' : kind });
    mark(notes, follower, { index, kind });
    if (index > 0) notes.checks.push({ index, kind });
  };
  // Once the log has grown again, a ring would seem to be about the new entries.
  const isOver = !part && appended !== undefined && lastIndexOf(frame, follower) > appended[1];
  if (part === 'removed' && removed) compare(removed[0], 'bad');
  else if (!isOver) compare(index, kind);

  row.repair = repair;
  row.note = { text: repairText(repair, frame, options, part) };
}

/** The election restriction compares the last entries of both logs (§5.4.1). */
function noteDenial(
  notes: LogNotes,
  { voter, candidate, candidateLast, voterLast }: Denial,
  frame: FactFrame,
  name: Namer,
): void {
  const row = notes.rows[voter];
  if (!candidateLast || !voterLast || !row) return;
  const [[index, term], [ownIndex, ownTerm]] = [candidateLast, voterLast];
  const theirs = { row: candidate, index: Math.max(1, index) };
  mark(notes, candidate, { index: theirs.index, kind: 'bad' });
  mark(notes, voter, { index: ownIndex, kind: 'accent' });
  let why = `${name(candidate)}'s last entry has term ${term}, and its own has term ${ownTerm}`;
  if (index === 0) why = `${name(candidate)}'s log is empty`;
  else if (term === ownTerm)
    why = `${name(candidate)}'s log ends at entry ${index}, and its own at ${ownIndex}`;
  const vote = roleOf(frame, candidate) === ROLE.PRE_CANDIDATE ? 'pre-vote' : 'vote';
  row.note ??= { text: `${name(voter)} denies its ${vote}: ${why}.` };
}

function noteCommit(notes: LogNotes, commit: Commit, frame: FactFrame, name: Namer): void {
  const { leader, index, term, holders, state } = commit;
  const row = notes.rows[leader];
  if (!row || row.note) return;
  const copies = `${copiesText(commit, frame)}; ${name(leader)} ${knownText(commit)}.`;
  const note: RowNote = { text: copies };
  if (state === 'committed') {
    note.text += ' It is committed.';
  } else if (state === 'earlier-term') {
    const own = termOf(frame, leader);
    note.text += ` It is from term ${term}, so ${name(leader)} may commit it only with an entry of term ${own}.`;
  } else if (!holders.includes(leader) && durableIndexOf(frame, leader) < index) {
    note.text += ' Its own copy is not on disk yet.';
  } else if (index - 1 > commitIndexOf(frame, leader)) {
    note.text += ' That also commits the entries before it.';
  }
  const lacking = miscounted(commit);
  if (lacking.length > 0) {
    note.text += ` The count wrongly includes ${lacking.map(name).join(', ')}.`;
  }
  row.note = note;
}
