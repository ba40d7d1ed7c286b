/**
 * Writes and reads the matches that the teacher makes by hand. A match says which row of the class list gets an upload,
 * or which uploads are from one student. It is stored among her marks (her manual grading decisions), and so has a
 * mark's fields. It records the row's name and IDs, so it still works after the list is reordered.
 */
import { digest } from '../../../share/digest';
import type { Result } from '../../results';
import { segmentsOf } from '../submissions/gradescope-metadata';
import { indexBy, lookUp } from '../names/index-by';
import { areOfOneKind, isSameName, keyOfName } from '../names/names';
import type { ClassList, ListEntry } from '../class-list/class-list';
import { idIn } from '../class-list/cells';
import { idsInCell } from '../class-list/row-index';
import { NamesakeRows } from './namesake-rows';
import type { Recipient } from './teams';
import type { Upload } from '../submissions/uploads';

export const MAX_ID_LENGTH = 1_000;

/** The row of the class list that gets an upload. */
export interface MatchedRow {
  name: string;
  ids: string[];
  /** Set if all members of this team get the work. */
  team?: string | undefined;
  /** The list's digest and the row's index. */
  place: string;
  /** For a row that neither its name nor an ID identifies, as in `NamesakeRows`. */
  signs?: string[] | undefined;
  /** Set instead of a row. Uploads with the same text here are one student's, and those with different texts are not. */
  student?: string | undefined;
}

/** The teacher's decision about one upload. `task` is empty, because a match applies to all tasks. */
export interface MatchDecision {
  kind: 'match';
  assignment: string;
  task: string;
  /** One of the upload's keys. */
  submitter: string;
  to: MatchedRow;
  /** 0 if the teacher gave the upload to nobody, null if she took the match back, and otherwise 1. */
  share: number | null;
  comment: string;
}

export type MatchMark = MatchDecision & { at: number };

/** Equal for two matches to the same student. Undefined for one that names no single student. */
export function personIn({ to: { student, name, ids, place } }: MatchMark): string | undefined {
  if (student !== undefined) return `student ${student}`;
  if (place === '') return undefined;
  return ids.length > 0 ? `row ${keyOfName(name)} ${ids[0]}` : `row ${place}`;
}

/** Whether two matches name the same student. Undefined if that is unknown, as with two unrelated class lists. */
export function isSamePerson(one: MatchMark, other: MatchMark): boolean | undefined {
  if (personIn(one) === undefined || personIn(other) === undefined) return undefined;
  if (personIn(one) === personIn(other)) return true;

  const listOf = ({ to }: MatchMark): string => to.place.split(' ')[0]!;
  if (listOf(one) === listOf(other)) return false;

  const [ids, otherIds] = [one.to.ids.map(idIn), other.to.ids.map(idIn)];
  if (ids.length > 0 && ids[0] === otherIds[0]) return true;

  // A row may also have a partner's ID, so a shared one proves nothing.
  if (ids.some((id) => otherIds.includes(id))) return undefined;
  return ids.some((id) => otherIds.some((otherId) => areOfOneKind(id, otherId))) ? false : undefined;
}

/** A match holds for one assignment, because the next one's "Ann" may be another student. */
export const scopeOfMatch = ({ made_for, exercise }: Result): string => made_for?.identity ?? exercise;

const MAX_IDS = 20;

/**
 * Each entry's IDs, in whichever column. Leaves out what others have too, and numbers that may count the rows or be
 * grades.
 */
function idsByEntry({ rows, entries }: ClassList): Map<ListEntry, string[]> {
  const canIdentify = (id: string): boolean =>
    id.length <= MAX_ID_LENGTH && !/^\d{1,3}([.,]\d+)?(%|\/\d{1,3})?$/.test(id);
  const cellsOf = ({ row }: ListEntry) =>
    rows[row]!.flatMap((cell, column) => idsInCell(cell).map((id) => ({ id, key: `${column} ${id}` })));
  const owners = indexBy(entries, (entry) => cellsOf(entry).map(({ key }) => key));

  return new Map(
    entries.map((entry) => {
      const own = cellsOf(entry).filter(({ id, key }) => canIdentify(id) && owners.get(key)!.length === 1);
      return [entry, own.slice(0, MAX_IDS).map(({ id }) => id)];
    }),
  );
}

const digestOf = ({ rows }: ClassList): string => digest(JSON.stringify(rows));

/**
 * Who gets an upload:
 * - A `Recipient`: this row or team of the class list.
 * - `{ student }`: the same student as all other uploads with this text.
 * - "nobody": no row.
 * - "uploader": the account that uploaded it, although it has a classmate's name. For use without a class list.
 * - Null: takes an earlier match back.
 */
export type Choice = Recipient | { student: string } | 'nobody' | 'uploader' | null;

/** The teacher's choice for some uploads. */
export type Chosen = [{ uploads: readonly Upload[] }, Choice];

const NO_ROW: MatchedRow = { name: '', ids: [], place: '' };

/** Turns the teacher's choices into decisions to store: one for each upload and assignment. */
export function handMatches(choices: readonly Chosen[], classList: ClassList | null): MatchDecision[] {
  const matchedRowOf = classList && rowWriter(classList);
  function targetOf(choice: Choice): MatchedRow {
    if (choice === null || typeof choice === 'string') return NO_ROW;
    return 'student' in choice
      ? { ...NO_ROW, student: choice.student.slice(0, MAX_ID_LENGTH) }
      : matchedRowOf!(choice);
  }

  return choices.flatMap(([{ uploads }, choice]) => {
    const share = choice === null ? null : Number(choice !== 'nobody');
    const decision = { kind: 'match', task: '', to: targetOf(choice), share, comment: '' } as const;

    return uploads.flatMap(({ keys, files }) =>
      Array.from(new Set(files.map(scopeOfMatch)), (assignment) => ({
        ...decision,
        assignment,
        submitter: keys[0]!.slice(0, MAX_ID_LENGTH),
      })),
    );
  });
}

/** Says that these are one student. */
export function asOneStudent(all: readonly Chosen[0][]): Chosen[] {
  const student = digest(JSON.stringify(all.flatMap(({ uploads }) => uploads.map(({ keys }) => keys[0]))));
  return all.map((one) => [one, { student }]);
}

/** Says that each of these is another student. */
export const asDifferentStudents = (all: readonly Chosen[0][]): Chosen[] =>
  all.flatMap((one) => asOneStudent([one]));

/** Returns a function that describes a row so that `chosenRows` can find it again. */
function rowWriter(classList: ClassList): (recipient: Recipient) => MatchedRow {
  const idsOf = idsByEntry(classList);
  const list = digestOf(classList);
  const namesakeRows = new NamesakeRows(classList);

  return ({ entries, team }) => {
    if (team !== undefined) return { ...NO_ROW, team: team.slice(0, MAX_ID_LENGTH) };

    const entry = entries[0]!;
    const ids = idsOf.get(entry)!;
    // Without an ID, a name that two rows share could find the wrong one.
    const isAmbiguous =
      ids.length === 0 && classList.entries.filter(({ name }) => isSameName(name, entry.name)).length > 1;
    return {
      name: isAmbiguous ? '' : entry.name.slice(0, MAX_ID_LENGTH),
      ids,
      place: `${list} ${entry.row}`,
      ...(isAmbiguous && { signs: namesakeRows.signsOf(entry) }),
    };
  };
}

/** The teacher's latest decision about each upload. */
export function matchesByUpload(
  matches: readonly MatchMark[],
  uploads: readonly Upload[],
): Map<Upload, MatchMark> {
  const byName = indexBy(uploads, ({ uploader, typed }) => (uploader ? [] : [keyOfName(typed[0]!)]));

  // Before version 4 of the marks, a match named only the typed name. It cannot tell two students' folders apart.
  function earlierKeysOf(upload: Upload): string[] {
    if (upload.uploader) return [];

    const name = keyOfName(upload.typed[0]!);
    const folders = new Set(byName.get(name)!.flatMap(({ ownFolder }) => ownFolder ?? []));
    const withFolders = segmentsOf(upload.files[0]!.file).map((folder) => `typed ${name} in ${folder}`);
    return folders.size > 1 ? withFolders : [`typed ${name}`, ...withFolders];
  }

  const found = new Map<Upload, MatchMark>();
  if (matches.length === 0) return found;

  const byKey = indexBy(matches, ({ submitter }) => [submitter]);
  for (const upload of uploads) {
    const keys = [...upload.keys, ...earlierKeysOf(upload)].map((key) => key.slice(0, MAX_ID_LENGTH));
    const scopes = upload.files.map(scopeOfMatch);
    const own = lookUp(byKey, keys).filter(({ assignment }) => scopes.includes(assignment));

    const [latest] = own.sort((one, other) => other.at - one.at);
    if (latest && latest.share !== null) found.set(upload, latest);
  }
  return found;
}

/** The rows that the teacher chose, by the submitter's key. A match whose row is gone or unclear does not count. */
export function chosenRows(
  wanted: ReadonlyMap<string, MatchMark>,
  classList: ClassList,
): Map<string, ListEntry[]> {
  if (wanted.size === 0) return new Map();

  const list = digestOf(classList);
  const idsOf = idsByEntry(classList);
  const byId = indexBy(classList.entries, (entry) => idsOf.get(entry)!);
  let namesakeRows: NamesakeRows | undefined;

  function entriesFor({ name, ids, place, signs }: MatchedRow): ListEntry[] {
    // In the very same list, even two equal rows are told apart.
    if (place.startsWith(`${list} `))
      return classList.entries.filter(({ row }) => place === `${list} ${row}`);

    if (signs) return (namesakeRows ??= new NamesakeRows(classList)).withSigns(signs);

    const hasName = (entry: ListEntry): boolean => entry.names.some((own) => isSameName(own, name));
    const withId = lookUp(byId, ids.map(idIn)).filter(
      (entry) => name === '' || entry.name === '' || hasName(entry),
    );
    if (withId.length > 0) return withId;

    // The same name with another ID may be another person.
    return classList.entries.filter(
      (entry) => hasName(entry) && (ids.length === 0 || idsOf.get(entry)!.length === 0),
    );
  }

  const chosen = new Map<string, ListEntry[]>();
  for (const [key, { to, share }] of wanted) {
    const members = classList.entries.filter(
      ({ team }) => team && keyOfName(team) === keyOfName(to.team ?? ''),
    );
    const entries = to.team === undefined ? entriesFor(to) : members;

    if (share === 0) chosen.set(key, []);
    else if (entries.length === 1 || members.length > 0) chosen.set(key, entries);
  }
  return chosen;
}
