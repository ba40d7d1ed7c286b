/** The matches that the teacher makes by hand. They are marks, which find their row again in a reordered roster. */
import { digest } from '../../share/digest';
import type { Result } from '../results';
import { indexBy, lookUp } from './index-by';
import {
  keyOfAnswer,
  MAX_ID_LENGTH,
  type Decision,
  type MatchedRow,
  type MatchId,
  type Marks,
} from './marks';
import { isSameName } from './names';
import type { Roster, RosterEntry } from './roster';
import { idsInCell } from './row-index';

/** A match holds for one assignment, because the next one's "Ann" may be another student. */
export const scopeOfMatch = ({ made_for, exercise }: Result): string => made_for?.identity ?? exercise;

const matchId = (submitter: string, file: Result): MatchId => ({
  kind: 'match',
  assignment: scopeOfMatch(file),
  task: '',
  submitter: submitter.slice(0, MAX_ID_LENGTH),
});

const MAX_IDS = 20;

/**
 * Each entry's IDs, in whichever column. Leaves out what others have too, and numbers that may count the rows or be
 * grades.
 */
function idsByEntry({ rows, entries }: Roster): Map<RosterEntry, string[]> {
  const canIdentify = (id: string): boolean => id.length <= MAX_ID_LENGTH && !/^\d{1,3}([.,]\d+)?$/.test(id);
  const cellsOf = ({ row }: RosterEntry) =>
    rows[row]!.flatMap((cell, column) => idsInCell(cell).map((id) => ({ id, key: `${column} ${id}` })));
  const owners = indexBy(entries, (entry) => cellsOf(entry).map(({ key }) => key));

  return new Map(
    entries.map((entry) => {
      const own = cellsOf(entry).filter(({ id, key }) => canIdentify(id) && owners.get(key)!.length === 1);
      return [entry, own.slice(0, MAX_IDS).map(({ id }) => id)];
    }),
  );
}

const digestOf = ({ rows }: Roster): string => digest(JSON.stringify(rows));

/** Null takes the match back. `files` are the submitter's. */
export function handMatch(
  submitter: string,
  files: readonly Result[],
  roster: Roster,
  entry: RosterEntry | null,
): Decision[] {
  let to: MatchedRow = { name: '', ids: [], place: '' };
  if (entry) {
    const ids = idsByEntry(roster).get(entry)!;
    const isAmbiguous =
      ids.length === 0 && roster.entries.filter(({ name }) => isSameName(name, entry.name)).length > 1;
    const name = isAmbiguous ? '' : entry.name.slice(0, MAX_ID_LENGTH);
    to = { name, ids, place: `${digestOf(roster)} ${entry.row}` };
  }
  return files.map((file) => ({ ...matchId(submitter, file), to, share: entry ? 1 : null, comment: '' }));
}

/** The rows that the teacher chose, by the submitter's key. A match whose row is gone or unclear does not count. */
export function handMatchesIn(
  marks: Marks,
  filesByKey: ReadonlyMap<string, Result[]>,
  roster: Roster,
): Map<string, RosterEntry> {
  const wanted = [...filesByKey].flatMap(([key, files]) => {
    const own = files.flatMap((file) => marks.get(keyOfAnswer(matchId(key, file))) ?? []);
    const [latest] = own.sort((one, other) => other.at - one.at);
    return latest?.kind === 'match' && latest.share !== null ? [{ key, to: latest.to }] : [];
  });
  if (wanted.length === 0) return new Map();

  const list = digestOf(roster);
  const idsOf = idsByEntry(roster);
  const byId = indexBy(roster.entries, (entry) => idsOf.get(entry)!);

  function entriesFor({ name, ids, place }: MatchedRow): RosterEntry[] {
    // In the very same list, even two equal rows are told apart.
    if (place.startsWith(`${list} `)) return roster.entries.filter(({ row }) => place === `${list} ${row}`);

    const hasName = (entry: RosterEntry): boolean => entry.names.some((own) => isSameName(own, name));
    const withId = lookUp(byId, ids).filter((entry) => name === '' || entry.name === '' || hasName(entry));
    if (withId.length > 0) return withId;

    // The same name with another ID may be another person.
    return roster.entries.filter(
      (entry) => hasName(entry) && (ids.length === 0 || idsOf.get(entry)!.length === 0),
    );
  }

  return new Map(
    wanted.flatMap(({ key, to }) => {
      const entries = entriesFor(to);
      return entries.length === 1 ? [[key, entries[0]!] as const] : [];
    }),
  );
}
