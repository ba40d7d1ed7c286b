/** What one submitter's names and IDs prove about the class list's rows, before the other submitters are considered. */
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
  /** Undefined unless a proof fits exactly one student or team, and nothing points elsewhere. */
  proven?: Recipient | undefined;
  by: 'platform ID' | 'ID' | 'name';
  /** Everybody to whom an ID, a whole name or a folder points. */
  leads: Recipient[];
  /** Set if the work may be from a student on another sheet of the workbook. */
  caution?: string;
}

/** A shorter text is more likely a student's initials, unless it is spelled exactly as a team's name. */
const MIN_TYPED_TEAM_LENGTH = 3;

/** Unlike a grade or a date. */
const LONG_ID = /^[a-z]*\d{4,}[a-z]*$|@/;

const alone = (entry: ListEntry): Recipient => ({ entries: [entry] });

const onlyOne = <One>(all: readonly One[]): One | undefined => (all.length === 1 ? all[0] : undefined);

/** Canvas joins a name's words, so a word may be within another. */
function sharesAWord(name: string, { names }: ListEntry): boolean {
  const words = plainWordsOf(name);
  const isShared = (own: string): boolean =>
    words.length === 1 ? words[0]!.startsWith(own) || words[0]!.endsWith(own) : words.includes(own);
  return names.flatMap(plainWordsOf).some((own) => own.length > 1 && isShared(own));
}

const isLatin = (name: string): boolean => /\p{Script=Latin}/u.test(name);

/** A name in another script cannot be compared. */
function isStranger(name: string, entry: ListEntry): boolean {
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

  of(submitter: Submitter): Claim {
    const { uploader } = submitter;
    const personal = this.#withOtherSheets(this.#byWhatWasTyped(submitter), submitter);
    const onPlatform = uploader && this.#byPlatformId(uploader);
    const team = this.#byTeamName(submitter, onPlatform);

    const claim = team ?? onPlatform ?? personal;
    return { ...claim, leads: [...claim.leads, ...personal.leads] };
  }

  /** An ID is still proof, unless the name beside it is clearly that of a student on another sheet. */
  #withOtherSheets(claim: Claim, { uploader, typed }: Submitter): Claim {
    const entry = claim.proven?.entries[0];
    const texts = [...(uploader ? [uploader.name, ...uploader.ids] : []), ...typed];
    const rival =
      entry && claim.by === 'ID'
        ? this.#otherSheets.betterFit(typed.map(withoutIds), entry)
        : this.#otherSheets.whoMightType(texts, entry !== undefined);
    return rival ? { ...claim, proven: undefined, caution: `It may also be ${rival}.` } : claim;
  }

  /** Undefined unless the class list is this platform's own list. An uploader whom it lacks is somebody else. */
  #byPlatformId(uploader: Uploader): Claim | undefined {
    const { platform, platformId, ids, name } = uploader;
    const { matchBy } = PLATFORMS[platform];
    const hasId = matchBy === 'username' || (matchBy !== 'name' && /^\d+$/.test(platformId));
    if (platform !== this.#classList.platform || !hasId) return undefined;

    const rows = this.index.withPlatformId(matchBy === 'username' ? ids : [platformId]);
    const own = rows.filter((entry) => matchBy !== 'number and name' || this.#hasName(entry, name));
    const plausible = rows.filter((entry) => own.includes(entry) || sharesAWord(name, entry));
    return { proven: onlyOne(own.map(alone)), by: 'platform ID', leads: plausible.map(alone) };
  }

  /**
   * Moodle numbers teams and participants alike. It writes a student's name into both the download and the worksheet,
   * under a heading in any language. With anonymous marking, both have its word for "Participant" instead.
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
    const name = (uploader ? hasTeamUploads && uploader.name : typedName) || '';

    const teams = this.#teamsNamed(name);
    if (teams.length === 0) return undefined;

    // Canvas adds the number of one member, while Moodle adds the team's own.
    const member = onPlatform?.proven?.entries[0];
    const hasMemberNumber = onPlatform !== undefined && uploader?.platform === 'Canvas';
    let fitting = hasMemberNumber ? teams.filter(({ entries }) => member && entries.includes(member)) : teams;
    if (fitting.length > 1 && uploader?.platform !== 'Canvas')
      fitting = fitting.filter(({ team = '' }) => keyOfName(team) === keyOfName(name));

    // A team may be named after a student, whose own upload looks the same.
    const team = onlyOne(fitting);
    const students = this.index.named(name);
    const isClear = students.every((student) => team?.entries.every((entry) => entry === student));
    return {
      proven: isClear ? team : undefined,
      by: onPlatform ? 'platform ID' : 'name',
      leads: [...teams, ...students.map(alone), ...(team ? [] : (onPlatform?.leads ?? []))],
    };
  }

  #byWhatWasTyped({ uploader, typed, folder }: Submitter): Claim {
    const ofAccount = uploader ? [this.index.readIds(uploader.ids), this.index.read(uploader.name)] : [];
    const ofFolder = folder === undefined ? undefined : this.index.readFolder(folder);
    const ofFiles = typed.map((text) => this.index.read(text));
    const all = [...ofAccount, ...(ofFolder ? [ofFolder] : []), ...ofFiles];

    const inFolder = folder === undefined ? [] : this.index.namedIn(folder);
    const betterFits = all.flatMap(({ name, byId }) =>
      byId.flatMap((one) => this.index.betterFits(name, one)),
    );
    const named = all.flatMap(({ byId, byName }) => [...byId, ...byName]);
    const leads = [...named, ...betterFits, ...inFolder].map(alone);

    // The members of a team may each upload the file that one of them made.
    const accountRows = ofAccount.flatMap(({ byId, byName }) => [...byId, ...byName]);
    const isOfTeammate = (reading: Reading): boolean =>
      ofFiles.includes(reading) &&
      [...reading.byId, ...reading.byName].some(
        (entry) => !accountRows.includes(entry) && accountRows.some((own) => areTeammates(own, entry)),
      );
    const readings = all.filter((reading) => !isOfTeammate(reading));

    const byId = readings.flatMap((reading) => reading.byId);
    const by = byId.length > 0 ? 'ID' : 'name';
    const fitting = new Set(by === 'ID' ? byId : readings.flatMap(({ byName }) => byName));
    const allowed = [...fitting].filter((one) => readings.every((reading) => this.#allows(reading, one)));

    // A platform may leave out the middle name that the student has typed.
    const isShortened = (one: ListEntry): boolean =>
      by === 'name' && this.index.withLongerName(one).some((longer) => allowed.includes(longer));
    const entry = onlyOne(allowed.filter((one) => !isShortened(one)));
    if (!entry) return { by, leads };

    // An ID that fits outweighs a mistyped one, but not the one that the school gave the uploader.
    const withIds = by === 'ID' ? ofAccount : readings;

    // An account's email address comes from the school, so its name may be any nickname.
    const logins = uploader?.ids.filter((id) => id.includes('@')) ?? [];
    const hasLogin = this.index.withId(logins).includes(entry);

    const pointsElsewhere =
      withIds.some((reading) => this.#hasOtherId(entry, reading)) ||
      (!hasLogin && isStranger(uploader?.name ?? '', entry)) ||
      (inFolder.length > 0 && !inFolder.includes(entry));
    return { proven: pointsElsewhere ? undefined : alone(entry), by, leads };
  }

  /** False if the reading names other rows instead. A nickname that fits nobody allows every row. */
  #allows({ name, byId, byName }: Reading, entry: ListEntry): boolean {
    if (byId.length > 0 && !byId.includes(entry)) return false;
    if (name === '') return byName.length === 0 || byName.includes(entry);
    if (byName.includes(entry) || fitsEntry(name, entry)) return true;
    if (byId.length > 0 && this.index.betterFits(name, entry).length > 0) return false;

    return byName.length === 0 && (sharesAWord(name, entry) || this.index.similarTo(name).length === 0);
  }

  /** Also looks in the columns that were not chosen, because an ID column that fits nobody is not proposed. */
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
