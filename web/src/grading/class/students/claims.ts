/**
 * Finds the row of the class list that one submitter's names and IDs point to. A submitter is a group of uploads that
 * seem to be from one person. The result is only a "claim", because another submitter may point to the same row.
 * `matching.ts` compares the claims.
 */
import {
  areOfOneKind,
  isSameName,
  isSimilarName,
  keyOfName,
  lettersOf,
  plainWordsOf,
  withoutIds,
} from '../names/names';
import { PLATFORMS } from '../submissions/platforms';
import { OtherSheets } from './other-sheets';
import { schoolIdsOf, type ClassList, type ListEntry } from '../class-list/class-list';
import { fitsEntry, ListIndex, type Reading } from '../class-list/list-index';
import { idsInCell } from '../class-list/row-index';
import type { Submitter } from './submitters';
import { areTeammates, teamFinder, type Recipient } from './teams';
import type { Uploader } from '../submissions/uploaders';

export interface Claim {
  /** The one student or team that an ID or a whole name fits. Undefined if other evidence contradicts that. */
  proven?: Recipient | undefined;
  /** The kind of evidence that was used. */
  by: 'platform ID' | 'ID' | 'name';
  /** Everybody to whom an ID, a whole name or a folder points. Without a proof, these become suggestions. */
  leads: Recipient[];
  /** Set if the work may be from a student on another sheet of the workbook. */
  caution?: string;
}

/** A shorter text is more likely a student's initials, unless it is spelled exactly as a team's name. */
const MIN_TYPED_TEAM_LENGTH = 3;

/** Matches "s2026100" or an email address. Other cells with digits, such as "95" or "2026-03-01", do not match. */
const LONG_ID = /^[a-z]*\d{4,}[a-z]*$|@/;

const asRecipient = (entry: ListEntry): Recipient => ({ entries: [entry] });

const onlyOne = <One>(all: readonly One[]): One | undefined => (all.length === 1 ? all[0] : undefined);

/** Canvas writes Ann Lee as "leeann". So a name of one word only has to start or end with a word from the row. */
function sharesAWord(name: string, { names }: ListEntry): boolean {
  const words = plainWordsOf(name);
  const isShared = (own: string): boolean =>
    words.length === 1 ? words[0]!.startsWith(own) || words[0]!.endsWith(own) : words.includes(own);
  return names.flatMap(plainWordsOf).some((own) => own.length > 1 && isShared(own));
}

const isLatin = (name: string): boolean => /\p{Script=Latin}/u.test(name);

/** False if only one name is in Latin letters, because "张伟" and "Wei Zhang" may be the same person. */
function isUnrelatedName(name: string, entry: ListEntry): boolean {
  const canCompare = name !== '' && entry.names.some((own) => isLatin(own) === isLatin(name));
  return canCompare && !fitsEntry(name, entry) && !sharesAWord(name, entry);
}

export class Claims {
  readonly index: ListIndex;
  readonly #classList: ClassList;
  readonly #teamsNamed: (name: string) => Recipient[];
  readonly #otherSheets: OtherSheets;

  constructor(classList: ClassList) {
    this.index = new ListIndex(classList);
    this.#classList = classList;
    this.#teamsNamed = teamFinder(classList);
    this.#otherSheets = new OtherSheets(classList, this.index);
  }

  /** A team's name decides first, then the platform's ID, and then the other names and IDs. */
  of(submitter: Submitter): Claim {
    const { uploader } = submitter;
    const byNameOrId = this.#withOtherSheets(this.#byNameOrId(submitter), submitter);
    const onPlatform = uploader && this.#byPlatformId(uploader);
    const team = this.#byTeamName(submitter, onPlatform);

    const claim = team ?? onPlatform ?? byNameOrId;
    return { ...claim, leads: [...claim.leads, ...byNameOrId.leads] };
  }

  /** Removes the proof if a student on another sheet may fit too. After a proof by ID, she has to fit better. */
  #withOtherSheets(claim: Claim, { uploader, typed }: Submitter): Claim {
    const entry = claim.proven?.entries[0];
    const texts = [...(uploader ? [uploader.name, ...uploader.ids] : []), ...typed];
    const rival =
      entry && claim.by === 'ID'
        ? this.#otherSheets.betterFit(typed.map(withoutIds), entry)
        : this.#otherSheets.whoMightType(texts, entry !== undefined);
    return rival ? { ...claim, proven: undefined, caution: `It may also be ${rival}.` } : claim;
  }

  /** Looks up the uploader's platform ID. Undefined unless the class list comes from the same platform. */
  #byPlatformId(uploader: Uploader): Claim | undefined {
    const { platform, platformId, ids, name } = uploader;
    const { matchBy } = PLATFORMS[platform];
    const hasId = matchBy === 'username' || (matchBy !== 'name' && /^\d+$/.test(platformId));
    if (platform !== this.#classList.platform || !hasId) return undefined;

    const rows = this.index.withPlatformId(matchBy === 'username' ? ids : [platformId]);
    const own = rows.filter((entry) => matchBy !== 'number and name' || this.#hasName(entry, name));
    const plausible = rows.filter((entry) => own.includes(entry) || sharesAWord(name, entry));
    return { proven: onlyOne(own.map(asRecipient)), by: 'platform ID', leads: plausible.map(asRecipient) };
  }

  /**
   * Whether the row has the uploader's name. In Moodle, a team and a student can have the same number, so the name must
   * fit too. The name's heading may be in any language, so this tries every cell except the team's. With anonymous
   * marking, the name is Moodle's word for "Participant", and the cell has that word and the number.
   */
  #hasName({ row, platformId, team }: ListEntry, name: string): boolean {
    const isSpelling = (cell: string): boolean =>
      isSameName(cell, name) ||
      isSimilarName(name, cell) ||
      lettersOf(cell) === lettersOf(name + platformId) ||
      lettersOf(cell) === lettersOf(name);

    const cells = this.#classList.rows[row]!.map((cell) => cell.trim());
    const teamColumn = team === undefined ? -1 : cells.lastIndexOf(team);
    return name === '' || cells.some((cell, column) => column !== teamColumn && isSpelling(cell));
  }

  /** Undefined if the work does not have a team's name. */
  #byTeamName({ uploader, typed }: Submitter, onPlatform: Claim | undefined): Claim | undefined {
    const hasTeamUploads = uploader?.platform === 'Canvas' || uploader?.platform === 'Moodle';
    const isExact = (one: string): boolean =>
      one.length > 1 && this.#teamsNamed(one).some(({ team = '' }) => keyOfName(team) === keyOfName(one));
    const typedName = typed.find(
      (one) => /\p{L}/u.test(one) && (lettersOf(one).length >= MIN_TYPED_TEAM_LENGTH || isExact(one)),
    );
    const accountName = hasTeamUploads ? uploader.name : '';
    const name = uploader ? accountName : (typedName ?? '');

    const teams = this.#teamsNamed(name);
    if (teams.length === 0) return undefined;

    // Beside a team's name, Canvas writes one member's number, which must be in that team. Moodle writes the team's own
    // number, which identifies no row.
    const member = onPlatform?.proven?.entries[0];
    const hasMemberNumber = onPlatform !== undefined && uploader?.platform === 'Canvas';
    let fitting = hasMemberNumber ? teams.filter(({ entries }) => member && entries.includes(member)) : teams;
    // "Team 1.1" and "Team 11" have the same letters and digits, so the exact spelling decides between them.
    if (fitting.length > 1 && uploader?.platform !== 'Canvas')
      fitting = fitting.filter(({ team = '' }) => keyOfName(team) === keyOfName(name));

    // A team may be named after a student, whose own upload looks the same.
    const team = onlyOne(fitting);
    const students = this.index.named(name);
    const isClear = students.every((student) => team?.entries.every((entry) => entry === student));
    return {
      proven: isClear ? team : undefined,
      by: onPlatform ? 'platform ID' : 'name',
      leads: [...teams, ...students.map(asRecipient), ...(team ? [] : (onPlatform?.leads ?? []))],
    };
  }

  /** Reads the names and IDs of the account, the folder and the files. They prove a row if they all agree on it. */
  #byNameOrId({ uploader, typed, folder }: Submitter): Claim {
    const ofAccount = uploader ? [this.index.readIds(uploader.ids), this.index.read(uploader.name)] : [];
    const ofFolder = folder === undefined ? undefined : this.index.readFolder(folder);
    const ofFiles = typed.map((text) => this.index.read(text));
    const all = [...ofAccount, ...(ofFolder ? [ofFolder] : []), ...ofFiles];

    const inFolder = folder === undefined ? [] : this.index.namedIn(folder);
    const betterFits = all.flatMap(({ name, byId }) =>
      byId.flatMap((one) => this.index.betterFits(name, one)),
    );
    const named = all.flatMap(({ byId, byName }) => [...byId, ...byName]);
    const leads = [...named, ...betterFits, ...inFolder].map(asRecipient);

    // Ann may upload the file that her teammate Bo made. His name in that file is no evidence against her row.
    const accountRows = ofAccount.flatMap(({ byId, byName }) => [...byId, ...byName]);
    const isOfTeammate = (reading: Reading): boolean =>
      ofFiles.includes(reading) &&
      [...reading.byId, ...reading.byName].some(
        (entry) => !accountRows.includes(entry) && accountRows.some((own) => areTeammates(own, entry)),
      );
    const readings = all.filter((reading) => !isOfTeammate(reading));

    // IDs count before names. Of the rows that they fit, keep those that no other reading contradicts.
    const byId = readings.flatMap((reading) => reading.byId);
    const by = byId.length > 0 ? 'ID' : 'name';
    const fitting = new Set(by === 'ID' ? byId : readings.flatMap(({ byName }) => byName));
    const allowed = [...fitting].filter((one) => readings.every((reading) => this.#allows(reading, one)));

    // If the account says "Wei Zhang" and the file says "Wei Lin Zhang", and the list has both, the longer name wins.
    const isShortened = (one: ListEntry): boolean =>
      by === 'name' && this.index.withLongerName(one).some((longer) => allowed.includes(longer));
    const entry = onlyOne(allowed.filter((one) => !isShortened(one)));
    if (!entry) return { by, leads };

    // If one ID fits the row, another typed ID is probably a typo. The account's IDs are always checked, because they
    // come from the school.
    const readingsToCheck = by === 'ID' ? ofAccount : readings;

    // If the account's email address fits the row, the account's name need not fit. It may be any nickname.
    const logins = uploader?.ids.filter((id) => id.includes('@')) ?? [];
    const hasLogin = this.index.withId(logins).includes(entry);

    const pointsElsewhere =
      readingsToCheck.some((reading) => this.#hasOtherId(entry, reading)) ||
      (!hasLogin && isUnrelatedName(uploader?.name ?? '', entry)) ||
      (inFolder.length > 0 && !inFolder.includes(entry));
    return { proven: pointsElsewhere ? undefined : asRecipient(entry), by, leads };
  }

  /** False if the reading names other rows instead. A nickname that fits nobody allows every row. */
  #allows({ name, byId, byName }: Reading, entry: ListEntry): boolean {
    if (byId.length > 0 && !byId.includes(entry)) return false;
    if (name === '') return byName.length === 0 || byName.includes(entry);
    if (byName.includes(entry) || fitsEntry(name, entry)) return true;
    if (byId.length > 0 && this.index.betterFits(name, entry).length > 0) return false;

    return byName.length === 0 && (sharesAWord(name, entry) || this.index.similarTo(name).length === 0);
  }

  /** Whether the reading's ID fits nobody, although this row has a similar ID in any column, even an unchosen one. */
  #hasOtherId(entry: ListEntry, { ids, byId }: Reading): boolean {
    if (ids.length === 0 || byId.length > 0) return false;

    const inCells = this.#classList.rows[entry.row]!.flatMap((cell) => idsInCell(cell)).filter((id) =>
      LONG_ID.test(id),
    );
    const own = schoolIdsOf({ ...entry, ids: [...entry.ids, ...inCells] }, this.#classList.platform);
    return (
      !ids.some((id) => own.includes(id)) && ids.some((id) => own.some((other) => areOfOneKind(id, other)))
    );
  }
}
