/** Finds the rows ("entries") of a class list that a typed name, an ID or a folder's name fits. */
import { indexBy, lookUp } from '../names/index-by';
import {
  fitsName,
  idsIn,
  isShortFor,
  keyOfName,
  lettersOf,
  piecesOf,
  plainWordsOf,
  splitsOf,
  withoutIds,
  wordsOf,
} from '../names/names';
import { schoolIdsOf, type ClassList, type ListEntry } from './class-list';
import { RowIndex } from './row-index';

/** A text such as "Ann Lee 2026100", split into a name and IDs, with the rows that each part fits. */
export interface Reading {
  /** Without the IDs. */
  name: string;
  ids: readonly string[];
  /** The rows with one of these IDs. */
  byId: ListEntry[];
  /** The rows with this whole name. */
  byName: ListEntry[];
}

/** Without a name to check it, a shorter number within a text may be part of something else. */
const MIN_JOINED_ID_LENGTH = 5;

/** A word in a file's name that is shorter than this counts weeks or versions, and is no ID. */
const MIN_FOLDER_ID_LENGTH = 4;

const MAX_FOLDER_NAME_WORDS = 5;

/** A short name and the full one share at least this many letters. */
const STEM_LENGTH = 3;

/** A word that more students share suggests nobody, and comparing them all would take quadratic time. */
const MAX_WITH_STEM = 100;

const stemsOf = (name: string): string[] => plainWordsOf(name).map((word) => word.slice(0, STEM_LENGTH));

/** Whether this student might call herself that. */
export const fitsEntry = (name: string, { names }: ListEntry): boolean =>
  names.some((own) => fitsName(name, own) || isShortFor(name, own) || fitsName(own, name));

/** A shorter word begins too many names by chance. */
const MIN_SHORT_NAME_LENGTH = 3;

function countSharedWords(name: string, { names }: ListEntry): number {
  const own = names.flatMap(plainWordsOf);
  const isShared = (word: string): boolean =>
    own.some((one) => (word.length < MIN_SHORT_NAME_LENGTH ? one === word : one.startsWith(word)));
  return plainWordsOf(name).filter((word) => word.length > 1 && isShared(word)).length;
}

export class ListIndex extends RowIndex<ListEntry> {
  readonly #byPlatformId: Map<string, ListEntry[]>;
  readonly #byStem: Map<string, ListEntry[]>;
  readonly #bySegment = new Map<string, ListEntry[]>();

  constructor({ entries, platform }: Pick<ClassList, 'entries' | 'platform'>) {
    super(entries, (entry) => schoolIdsOf(entry, platform));
    this.#byPlatformId = indexBy(entries, ({ platformId }) => [platformId]);
    this.#byStem = indexBy(entries, ({ names }) => names.flatMap(stemsOf));
  }

  withPlatformId(ids: readonly string[]): ListEntry[] {
    return lookUp(this.#byPlatformId, ids);
  }

  /** Tries several ways to split the text into a name and IDs, and returns the first that finds a row. */
  read(text: string): Reading {
    const reading = (name: string, ids: readonly string[]): Reading => ({
      name: name.trim(),
      ids,
      byId: this.withId(ids),
      byName: this.named(name),
    });

    // First try the whole text as an ID and as a name. A name may have a digit, and a login may have none.
    const asId = reading('', [keyOfName(text)]);
    const asName = reading(text, []);
    if (asId.byId.length > 0) return { ...asId, byName: asName.byName };
    if (asName.byName.length > 0) return asName;

    // "Ann Lee 2026100": the words with a digit or an "@" are IDs.
    const apart = reading(withoutIds(text), idsIn(text));
    if (apart.byId.length > 0) return apart;

    // "Ann Lee_s123" or "Ann Lee (alee)": the ID is joined to the name, or has no digit.
    const joined = splitsOf(text).filter(({ id }) => this.withId([id]).length > 0);
    const split = [...joined, ...loginSplitsOf(text)].find(({ id, name }) => {
      const isLongNumber = id.length >= MIN_JOINED_ID_LENGTH && /\d/.test(id);
      return this.withId([id]).some((entry) => isLongNumber || fitsEntry(name, entry));
    });
    if (split) return reading(split.name, [split.id]);
    if (apart.byName.length > 0) return apart;

    // "Ann Lee123": the name is on the list, but the number is not.
    const withNumber = splitsOf(text).find(({ id, name }) => /^\d+$/.test(id) && this.named(name).length > 0);
    return withNumber ? reading(withNumber.name, [withNumber.id]) : apart;
  }

  /** Looks up an account's IDs. A login such as "alee" has no digit, so the list may have stored it as a name. */
  readIds(ids: readonly string[]): Reading {
    const spelledAs = (login: string) => this.named(login).filter(({ names }) => names.includes(login));
    const byId = [...new Set([...this.withId(ids), ...ids.flatMap(spelledAs)])];
    return { name: '', ids, byId, byName: [] };
  }

  /** The other rows whose students may type this row's whole name, if they leave out a middle name. */
  withLongerName(entry: ListEntry): ListEntry[] {
    const isLonger = (name: string, other: string): boolean =>
      lettersOf(other).length > lettersOf(name).length && isShortFor(name, other);

    const longer = entry.names.flatMap((name) =>
      this.similarTo(name).filter(({ names }) => names.some((other) => isLonger(name, other))),
    );
    return [...new Set(longer)].filter((other) => other !== entry);
  }

  /** The other rows whose students may type this row's whole name, if they shorten a word, as in "Sam" for "Samantha". */
  withLongerWords(entry: ListEntry): ListEntry[] {
    const longer = entry.names.flatMap((name) =>
      this.resembling(name).filter(({ names }) => names.some((other) => isShortFor(name, other))),
    );
    return [...new Set(longer)].filter((other) => other !== entry);
  }

  /** The rows that share a word or its beginning with this name, the likeliest first. */
  resembling(name: string): ListEntry[] {
    const words = plainWordsOf(name).filter((word) => word.length > 1);
    const stems = stemsOf(name).filter((stem) => (this.#byStem.get(stem)?.length ?? 0) <= MAX_WITH_STEM);

    const countShared = ({ names }: ListEntry): number => {
      const own = names.flatMap(plainWordsOf);
      return words.filter((word) => own.some((one) => one.startsWith(word))).length;
    };
    const counted = lookUp(this.#byStem, stems).map((entry) => ({ entry, shared: countShared(entry) }));
    const sharing = counted.filter(({ shared }) => shared > 0);
    return sharing.sort((one, other) => other.shared - one.shared).map(({ entry }) => entry);
  }

  /** The rows that have more of this name's words than `entry` has, such as its surname. */
  betterFits(name: string, entry: ListEntry): ListEntry[] {
    if (entry.names.length === 0 || fitsEntry(name, entry)) return [];

    const shared = countSharedWords(name, entry);
    return this.resembling(name).filter((other) => countSharedWords(name, other) > shared);
  }

  /** Whether two students on the class list might type this. */
  fitsSeveral(typed: string): boolean {
    const { name, byId, byName } = this.read(typed);
    const resembling = this.resembling(name).filter((entry) => fitsEntry(name, entry));
    return byId.length !== 1 && new Set([...byName, ...resembling]).size > 1;
  }

  /** The outermost name in a path that names students. A name that only repeats the typed one says nothing new. */
  folderIn(segments: readonly string[], typed: string): string | undefined {
    return segments.find((segment) => this.namedIn(segment).length > 0 && !this.#repeats(segment, typed));
  }

  #repeats(segment: string, typed: string): boolean {
    const phraseOf = (text: string): string => ` ${wordsOf(text).join(' ')} `;
    if (!phraseOf(segment).includes(phraseOf(typed)) || this.readFolder(segment)) return false;

    return this.namedIn(phraseOf(segment).replace(phraseOf(typed), ' ')).length === 0;
  }

  /** Sakai, ILIAS and Teams put a student's name or login into a folder's name, among other words. */
  namedIn(segment: string): ListEntry[] {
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

    const strongest = [byId, byName, bySimilarName].find(({ length }) => length > 0);
    const entries = [...new Set(strongest)];
    this.#bySegment.set(segment, entries);
    return entries;
  }

  /** Reads a folder's name like a typed text. Undefined unless it has only a student's name or ID, or both. */
  readFolder(segment: string): Reading | undefined {
    const reading = this.read(withoutExtension(segment));
    const { name, ids, byId, byName } = reading;

    const hasOnlyLongIds = ids.every((id) => id.length >= MIN_FOLDER_ID_LENGTH);
    const agrees = byId.some((entry) => name === '' || fitsEntry(name, entry));
    if (byId.length > 0) return hasOnlyLongIds && agrees ? reading : undefined;
    return byName.length > 0 ? { ...reading, ids: hasOnlyLongIds ? ids : [] } : undefined;
  }
}

const withoutExtension = (segment: string): string => segment.replace(/\.(zip|json)$/i, '');

/** Each way to read a text such as "Ann Lee (alee)" as a name beside a login. */
function loginSplitsOf(text: string): { id: string; name: string }[] {
  const pieces = piecesOf(text).filter((piece) => piece !== '');
  if (pieces.length < 3) return [];

  return [0, pieces.length - 1].map((nth) => ({
    id: pieces[nth]!,
    name: pieces.toSpliced(nth, 1).join(' '),
  }));
}
