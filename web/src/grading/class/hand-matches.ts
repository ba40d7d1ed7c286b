/** The matches that the teacher makes by hand. They are marks, which find their row again in a reordered roster. */
import { digest } from '../../share/digest';
import type { Result } from '../results';
import { segmentsOf } from './gradescope-metadata';
import { indexBy, lookUp } from './index-by';
import {
  keyOfAnswer,
  MAX_ID_LENGTH,
  type Decision,
  type Mark,
  type MatchedRow,
  type MatchId,
  type Marks,
} from './marks';
import { isSameName, keyOfName } from './names';
import type { Roster, RosterEntry } from './roster';
import { idsInCell } from './row-index';
import type { Submitter } from './submitters';
import type { Recipient } from './teams';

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

/** "uploader" confirms work that has a classmate's name where there is no roster. Null takes a match back. */
export type Choice = Recipient | 'nobody' | 'uploader' | null;

const NO_ROW: MatchedRow = { name: '', ids: [], place: '' };

export function handMatches(choices: readonly [Submitter, Choice][], roster: Roster | null): Decision[] {
  const matchedRowOf = roster && rowWriter(roster);

  return choices.flatMap(([{ matchKeys, files }, choice]) => {
    const to = choice && typeof choice === 'object' ? matchedRowOf!(choice) : NO_ROW;
    const share = choice === null ? null : Number(choice !== 'nobody');

    const scopes = new Map(files.map((file) => [scopeOfMatch(file), file]));
    return Array.from(scopes.values(), (file) => ({
      ...matchId(matchKeys[0]!, file),
      to,
      share,
      comment: '',
    }));
  });
}

function rowWriter(roster: Roster): (recipient: Recipient) => MatchedRow {
  const idsOf = idsByEntry(roster);
  const list = digestOf(roster);

  return ({ entries, team }) => {
    if (team !== undefined) return { ...NO_ROW, team: team.slice(0, MAX_ID_LENGTH) };

    const entry = entries[0]!;
    const ids = idsOf.get(entry)!;
    const isAmbiguous =
      ids.length === 0 && roster.entries.filter(({ name }) => isSameName(name, entry.name)).length > 1;
    return {
      name: isAmbiguous ? '' : entry.name.slice(0, MAX_ID_LENGTH),
      ids,
      place: `${list} ${entry.row}`,
    };
  };
}

type MatchMark = Extract<Mark, { kind: 'match' }>;

/** The teacher's latest decision about each submitter's work, by the submitter's key. */
export function matchMarksIn(marks: Marks, submitters: readonly Submitter[]): Map<string, MatchMark> {
  const byName = indexBy(submitters, ({ uploader, typed }) => (uploader ? [] : [keyOfName(typed[0]!)]));

  // Before version 4 of the marks, a match named only the typed name. It cannot tell two students' folders apart.
  function earlierKeysOf(submitter: Submitter): string[] {
    if (submitter.uploader) return [];

    const name = keyOfName(submitter.typed[0]!);
    const folders = new Set(byName.get(name)!.flatMap(({ ownFolder }) => ownFolder ?? []));
    const withFolders = segmentsOf(submitter.files[0]!.file).map((folder) => `typed ${name} in ${folder}`);
    return folders.size > 1 ? withFolders : [`typed ${name}`, ...withFolders];
  }

  const found = new Map<string, MatchMark>();
  if (![...marks.values()].some(({ kind }) => kind === 'match')) return found;

  for (const submitter of submitters) {
    const keys = [...submitter.matchKeys, ...earlierKeysOf(submitter)];
    const own = submitter.files.flatMap((file) =>
      keys.flatMap((key) => marks.get(keyOfAnswer(matchId(key, file))) ?? []),
    );

    const [latest] = own.sort((one, other) => other.at - one.at);
    if (latest?.kind === 'match' && latest.share !== null) found.set(submitter.key, latest);
  }
  return found;
}

/** The rows that the teacher chose, by the submitter's key. A match whose row is gone or unclear does not count. */
export function chosenRows(
  wanted: ReadonlyMap<string, MatchMark>,
  roster: Roster,
): Map<string, RosterEntry[]> {
  if (wanted.size === 0) return new Map();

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

  const chosen = new Map<string, RosterEntry[]>();
  for (const [key, { to, share }] of wanted) {
    const members = roster.entries.filter(({ team }) => team && keyOfName(team) === keyOfName(to.team ?? ''));
    const entries = to.team === undefined ? entriesFor(to) : members;

    if (share === 0) chosen.set(key, []);
    else if (entries.length === 1 || members.length > 0) chosen.set(key, entries);
  }
  return chosen;
}
