/** Matches submissions to a roster's rows: by an ID, or by a name that only one row has. */
import { segmentsOf } from './gradescope-metadata';
import { indexBy, lookUp } from './index-by';
import { fitsName, idsIn, isSameName, shareAWord, splitsOf, withoutIds, wordsOf } from './names';
import { PLATFORMS } from './platforms';
import type { Roster, RosterEntry } from './roster';
import { RowIndex } from './row-index';
import { teamFinder } from './teams';
import type { Uploader } from './uploaders';

/** An uploader or, outside an export, everyone who typed one name. */
export interface Submitter {
  key: string;
  uploader: Uploader | undefined;
  /** The different names in the files. */
  typed: string[];
  /** Outside an export: the folder or file name that names other rows than the typed name does. */
  folder?: string | undefined;
}

export interface Match {
  /** One row, or all members of a team. Empty if the teacher has to decide. */
  entries: RosterEntry[];
  /** Without an entry, the likeliest rows. */
  candidates: RosterEntry[];
  /** The other rows that the name fits, or that the folder names. */
  rivals: RosterEntry[];
}

/** Strongest first. Anyone can type any name, so a typed name never takes an uploader's row. */
const EVIDENCE = ['uploader ID', 'uploader name', 'typed name', 'similar name'] as const;

interface Claim {
  entries: RosterEntry[];
  by: (typeof EVIDENCE)[number];
}

const MAX_CANDIDATES = 5;

const hasEmail = (ids: readonly string[]): boolean => ids.some((id) => id.includes('@'));

/** Without a name to check it, a shorter number within a text may be part of something else. */
const MIN_JOINED_ID_LENGTH = 5;

/** A word in a file's name that is shorter than this counts weeks or versions, and is no ID. */
const MIN_FOLDER_ID_LENGTH = 4;

const MAX_FOLDER_NAME_WORDS = 5;

const fitsEntry = (name: string, { names }: RosterEntry): boolean => names.some((own) => fitsName(name, own));

export class RosterIndex extends RowIndex<RosterEntry> {
  readonly #platform: Roster['platform'];
  readonly #byPlatformId: Map<string, RosterEntry[]>;
  readonly #bySegment = new Map<string, RosterEntry[]>();

  constructor({ entries, platform }: Roster) {
    super(entries);
    this.#platform = platform;
    this.#byPlatformId = indexBy(entries, ({ platformId }) => [platformId]);
  }

  claimOf(submitter: Submitter): Claim {
    const { uploader, typed } = submitter;
    const byId = uploader ? this.#withIdOf(uploader) : [];
    if (byId.length > 0) return { entries: byId, by: 'uploader ID' };

    // The platform's own gradebook has every student's username, so this uploader is someone else.
    if (uploader?.platform === this.#platform && PLATFORMS[uploader.platform].matchBy === 'username') {
      return { entries: [], by: 'uploader ID' };
    }

    const exact = uploader?.name ? this.named(uploader.name) : typed.flatMap((name) => this.#typedAs(name));
    const entries = [...new Set(exact)].filter((entry) => !this.#hasOtherId(entry, uploader));
    if (exact.length > 0) return { entries, by: uploader?.name ? 'uploader name' : 'typed name' };

    return { entries: this.#similarFor(submitter), by: 'similar name' };
  }

  /** The rows that make a match by name doubtful. */
  rivalsOf(submitter: Submitter, entry: RosterEntry): RosterEntry[] {
    const hasId = !submitter.uploader?.name && this.withId(textsOf(submitter)).includes(entry);
    const similar = hasId ? [] : this.#similarFor(submitter);
    const inFolder = this.#namedIn(submitter.folder ?? '');
    return [...new Set([...inFolder, ...similar])].filter((other) => other !== entry);
  }

  candidatesFor(submitter: Submitter): RosterEntry[] {
    const { uploader, typed, folder = '' } = submitter;
    const names = [uploader?.name ?? '', ...typed];
    const likely = [
      ...this.#namedIn(folder),
      ...names.flatMap((name) => this.#typedAs(name)),
      ...this.#similarFor(submitter),
    ];
    const all = likely.length > 0 ? [...new Set(likely)] : this.withRarestOf(names.flatMap(wordsOf));
    return all.slice(0, MAX_CANDIDATES);
  }

  /** The outermost name in a path that names students, unless it only confirms the typed name. */
  folderOf(path: string, typed: string): string | undefined {
    const folder = segmentsOf(path).find((segment) => this.#namedIn(segment).length > 0);
    if (folder === undefined) return undefined;

    const { entries } = this.claimOf({ key: '', uploader: undefined, typed: [typed] });
    return entries.length === 1 && this.#namedIn(folder).includes(entries[0]!) ? undefined : folder;
  }

  /** Sakai, ILIAS and Teams put a student's name or login into a folder's name, among other words. */
  #namedIn(segment: string): RosterEntry[] {
    const known = this.#bySegment.get(segment);
    if (known) return known;

    const words = wordsOf(segment);
    const phrases = words.flatMap((_, first) =>
      words
        .slice(first, first + MAX_FOLDER_NAME_WORDS)
        .map((__, last) => words.slice(first, first + last + 1).join(' ')),
    );
    const byId = this.withId([...words, ...idsIn(segment)].filter((id) => id.length >= MIN_FOLDER_ID_LENGTH));
    const byName = phrases.flatMap((phrase) => this.named(phrase));
    const bySimilarName = phrases.flatMap((phrase) => this.similarTo(phrase));

    const entries = [...new Set([byId, byName, bySimilarName].find(({ length }) => length > 0))];
    this.#bySegment.set(segment, entries);
    return entries;
  }

  /** The same name with another ID may be another person. */
  #hasOtherId({ ids, platformId }: RosterEntry, uploader: Uploader | undefined): boolean {
    if (!uploader?.name) return false;

    const hasOtherNumber = uploader.platform === this.#platform && !uploader.hasSchoolId && platformId !== '';
    return hasOtherNumber || (hasEmail(ids) && hasEmail(uploader.ids));
  }

  #similarFor({ uploader, typed }: Submitter): RosterEntry[] {
    // A platform spells a name alike in its export and its gradebook.
    if (uploader && uploader.platform === this.#platform) return [];

    const similar = namesOf({ uploader, typed }).flatMap((name) => {
      const ids = uploader?.name ? [] : idsIn(name);
      if (ids.length === 0) return this.similarTo(name);

      // An ID beside the name only matters if the roster has that kind of ID.
      const isComparable = (id: string): boolean => hasEmail([id]) === hasEmail(ids);
      const bare = withoutIds(name);
      return [...this.named(bare), ...this.similarTo(bare)].filter((entry) => !entry.ids.some(isComparable));
    });
    return [...new Set(similar)].filter((entry) => !this.#hasOtherId(entry, uploader));
  }

  #withIdOf(uploader: Uploader): RosterEntry[] {
    const { platform, id, ids, name } = uploader;
    const agrees = (entry: RosterEntry): boolean =>
      name === '' || entry.name === '' || entry.names.some((own) => shareAWord(own, name));
    const { matchBy } = PLATFORMS[platform];

    if (matchBy === 'username') {
      if (platform === this.#platform) return lookUp(this.#byPlatformId, ids);

      const spelledAs = (login: string) => this.named(login).filter(({ names }) => names.includes(login));
      return [...new Set([...this.withId(ids), ...ids.flatMap(spelledAs)])];
    }

    if (matchBy === 'email') {
      const emails = ids.filter((one) => one.includes('@'));
      const byEmail = this.withId(emails);
      if (byEmail.length > 0) return byEmail;
      // A student ID may be mistyped, or equal someone's number on the roster's platform.
      const byNumber = this.withId(ids);
      const named = this.named(name);
      return byNumber.filter((entry) => (named.length > 0 ? named.includes(entry) : agrees(entry)));
    }

    // Another system's numbers can equal the platform's by chance.
    if (platform !== this.#platform || matchBy === 'name' || uploader.hasSchoolId)
      return this.withId(ids).filter(({ names }) => names.some((own) => fitsName(own, name)));
    const entries = this.#byPlatformId.get(id) ?? [];
    return matchBy === 'number' ? entries : entries.filter(agrees);
  }

  #typedAs(typed: string): RosterEntry[] {
    const whole = this.exactly(typed);
    if (whole.length > 0) return whole;

    const name = withoutIds(typed).trim();
    const agrees = (entry: RosterEntry): boolean =>
      name === '' || entry.name === '' || fitsEntry(name, entry);
    const byId = this.withId(idsIn(typed));
    if (byId.length > 0) return byId.filter(agrees);

    const joined = splitsOf(typed).flatMap(({ id, name: rest }) =>
      this.withId([id]).filter((entry) =>
        entry.name === '' ? id.length >= MIN_JOINED_ID_LENGTH : fitsEntry(rest, entry),
      ),
    );
    return [...new Set(joined)];
  }
}

/** Anyone can type any name, so beside an uploader's it only shows where the words of Canvas's "leeann" end. */
function namesOf({ uploader, typed }: Pick<Submitter, 'uploader' | 'typed'>): string[] {
  if (!uploader?.name) return typed;
  return [uploader.name, ...typed.filter((name) => isSameName(name, uploader.name))];
}

/** The names and IDs by which this submitter may be found in a column. */
export function textsOf(submitter: Submitter): string[] {
  const { uploader } = submitter;
  const names = namesOf(submitter);
  const splits = uploader?.name ? [] : names.flatMap(splitsOf);
  const parts = [...names.flatMap(idsIn), ...splits.flatMap(({ id, name }) => [id, name])];
  const bare = names.filter((name) => idsIn(name).length > 0).map(withoutIds);

  // A platform's small numbers would fit any column that counts the rows.
  const ids = uploader?.ids.filter((id) => !/^\d{1,3}$/.test(id)) ?? [];
  return [...new Set([...names, ...bare, ...parts, ...ids])].filter((text) => text.trim() !== '');
}

/** The members behind each team's upload, by the submitter's key. */
function teamsOf(submitters: readonly Submitter[], roster: Roster): Map<string, RosterEntry[]> {
  const membersOf = teamFinder(roster);
  const teams = submitters.map(({ key, uploader }) => ({
    key,
    members: uploader ? membersOf(uploader) : [],
  }));

  // Two uploads under one name are from two teams, which the roster does not tell apart.
  const rivals = indexBy(teams, ({ members }) => members.slice(0, 1));
  const clear = [...rivals.values()].filter(({ length }) => length === 1).flat();
  return new Map(clear.map(({ key, members }) => [key, members]));
}

/** A match for each submitter, by key. `chosen` has the teacher's own matches. */
export function matchesOf(
  submitters: readonly Submitter[],
  roster: Roster,
  index: RosterIndex,
  chosen: ReadonlyMap<string, RosterEntry>,
): Map<string, Match> {
  const matched = teamsOf(submitters, roster);
  const inTeams = new Set([...matched.values()].flat());
  const claims: (Submitter & Claim)[] = [];
  for (const submitter of submitters) {
    const entry = chosen.get(submitter.key);
    if (!matched.has(submitter.key)) claims.push({ ...submitter, ...index.claimOf(submitter) });
    if (entry) matched.set(submitter.key, [entry]);
  }

  const doubts = new Map<string, RosterEntry[]>();
  for (const [entry, rivals] of indexBy(claims, ({ entries }) => (entries.length === 1 ? entries : []))) {
    const evidence = EVIDENCE.find((one) => rivals.some(({ by }) => by === one));
    if ((evidence === 'typed name' || evidence === 'similar name') && inTeams.has(entry)) continue;
    const strongest = rivals.filter(({ by }) => by === evidence);
    // Two uploaders are two people, whatever their names.
    if (new Set(strongest.map(({ uploader }) => uploader?.id)).size > 1) continue;
    // "Ann B. Lee" and "Ann C. Lee" are two people too.
    if (evidence === 'similar name' && new Set(strongest.map(({ typed }) => typed[0])).size > 1) continue;

    for (const claim of strongest.filter(({ key }) => !matched.has(key))) {
      matched.set(claim.key, [entry]);
      if (evidence !== 'uploader ID') doubts.set(claim.key, index.rivalsOf(claim, entry));
    }
  }

  return new Map(
    submitters.map((submitter) => {
      const entries = matched.get(submitter.key) ?? [];
      const candidates = entries.length > 0 ? [] : index.candidatesFor(submitter);
      return [submitter.key, { entries, candidates, rivals: doubts.get(submitter.key) ?? [] }];
    }),
  );
}
