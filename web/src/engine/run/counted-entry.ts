/** Chooses the entry whose copies the stage counts, for the built-in Raft and for playbacks alike. */
import type { Core } from '../core/core';
import type { Commit, Mechanisms } from '../protocol/mechanisms';
import { replicaName } from '../protocol/packed';

/** What a leader knows about its log. */
export interface Leading {
  leader: number;
  commitIndex: number;
  lastIndex: number;
  /** The first index that it may commit by counting: where its own term begins (§5.4.2). */
  countsFrom: number;
  /** The matchIndex of each replica, including itself. */
  matched: number[];
  /** For each set of voters, a bit for each replica that counts, and how many are needed. */
  quorums: { voters: number; needs: number }[];
}

/** The term of the leader's entry at an index, and whether a replica really has that entry. */
export type EntryAt = (index: number) => { term: number; isOn: (row: number) => boolean } | undefined;

/**
 * The next entry that the leader can commit by counting, or else its last one. A committed entry is
 * shown only while the leader knows of a majority of copies, but not of all.
 */
export function commitOf(leading: Leading, entryAt: EntryAt): Commit | undefined {
  const { leader, commitIndex, lastIndex, countsFrom, matched, quorums } = leading;
  const index = Math.min(Math.max(countsFrom, commitIndex + 1), lastIndex);
  const entry = entryAt(index);
  if (!entry) return undefined;
  const rows = [...matched.keys()];
  const holders = rows.filter((row) => matched[row]! >= index);
  const stored = rows.filter(entry.isOn);
  const counts = quorums.map(({ voters, needs }) => {
    const count = (these: number[]) => these.filter((row) => (voters >> row) & 1).length;
    return { has: count(holders), exist: count(stored), needs, of: count(rows) };
  });
  let state: Commit['state'] = index < countsFrom ? 'earlier-term' : 'counting';
  if (index <= commitIndex) {
    if (counts.some(({ has, needs }) => has < needs)) return undefined;
    if (counts.every(({ has, of }) => has === of)) return undefined;
    state = 'committed';
  }
  return { leader, index, term: entry.term, holders, stored, counts, state };
}

/** The built-in Raft's facts, with the entry that each leader counts. */
export function mechanismsOf(core: Core): Mechanisms {
  const { leaders, ...facts } = core.mechanisms();
  const commits = leaders.flatMap((leading) => {
    const entryAt: EntryAt = (index) => {
      const entry = core.entry(replicaName(leading.leader), index);
      return entry && { term: entry.term, isOn: (row) => entry.on.includes(replicaName(row)) };
    };
    return commitOf(leading, entryAt) ?? [];
  });
  return { ...facts, commits };
}
