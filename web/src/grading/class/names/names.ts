/** Compares people's names as students type them, and as platforms and class lists spell them. */

export const tidy = (name: string): string => name.normalize('NFC').trim().replace(/\s+/g, ' ');

/** Equal for two typed names that differ only in case and spacing. */
export const keyOfName = (name: string): string => tidy(name).toLowerCase();

/** The words of a name in lower case, without Latin accents and apostrophes. */
export function wordsOf(name: string): string[] {
  const bare = name.normalize('NFKD').replace(/[\u0300-\u036f'’]/g, '');
  return bare.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
}

/** A name without spaces and punctuation, which exports may drop. */
export const lettersOf = (name: string): string => wordsOf(name).join('');

/** Unicode does not split these into a letter and an accent. In Turkish, the lower case of "YILMAZ" is "yılmaz". */
const PLAIN_LETTERS: Record<string, string> = { ı: 'i', ł: 'l', ø: 'o', đ: 'd', ß: 'ss', æ: 'ae' };

export const plainWordsOf = (name: string): string[] =>
  wordsOf(name).map((word) => word.replace(/[ıłøđßæ]/g, (letter) => PLAIN_LETTERS[letter]!));

/** Equal for two spellings of a whole name that differ only in order, letter case and accents. */
export const wholeNameOf = (name: string): string => plainWordsOf(name).sort().join(' ');

/** More words than this are not a name, and rotating them would take quadratic time. */
const MAX_WORDS = 12;

/**
 * The whole name without spaces, starting at each of its words. "Ann Lee", "Lee, Ann" and Canvas's
 * "leeann" all have the form "leeann".
 */
export function formsOf(name: string): string[] {
  const words = plainWordsOf(name);
  if (words.length > MAX_WORDS) return [words.join('')];
  return words.map((_, first) => [...words.slice(first), ...words.slice(0, first)].join(''));
}

/** "Xiaoming Li" is "Xiao Ming Li", but "Lin An" is not "Li Nan". */
export function isSameName(one: string, other: string): boolean {
  const [words, otherWords] = [plainWordsOf(one), plainWordsOf(other)];
  if (words.length === otherWords.length) return words.length > 0 && wholeNameOf(one) === wholeNameOf(other);

  const forms = formsOf(one);
  return formsOf(other).some((form) => forms.includes(form));
}

/** Whether each word begins another word of the name, as in "Alex Kim" and "Kim, Alexander J.". */
export function isShortFor(typed: string, name: string): boolean {
  const left = plainWordsOf(name);
  const longestFirst = plainWordsOf(typed).sort((one, other) => other.length - one.length);
  for (const word of longestFirst) {
    const nth = left.includes(word) ? left.indexOf(word) : left.findIndex((own) => own.startsWith(word));
    if (nth < 0) return false;
    left.splice(nth, 1);
  }
  return longestFirst.length > 0;
}

const isInitial = (word: string): boolean => /^[\p{Ll}\p{N}]$/u.test(word);

/** A name's first and last words, apart from initials. Empty unless it has two. */
export function endsOf(name: string): string[] {
  const words = wordsOf(name).filter((word) => !isInitial(word));
  return words.length > 1 ? [words[0]!, words.at(-1)!] : [];
}

/** "Ann Lee" is similar to "Lee, Ann M.", but "Ann B. Lee" is not. */
export function isSimilarName(typed: string, name: string): boolean {
  const ends = endsOf(typed);
  const [typedRest, rest] = [wordsOf(typed), wordsOf(name)];
  for (const end of ends) {
    if (!rest.includes(end)) return false;
    rest.splice(rest.indexOf(end), 1);
    typedRest.splice(typedRest.indexOf(end), 1);
  }

  const areAmong = (some: readonly string[], all: readonly string[]): boolean =>
    some.every((word) => all.some((other) => other === word || other === word[0] || other[0] === word));
  return ends.length > 0 && (areAmong(typedRest, rest) || areAmong(rest, typedRest));
}

const ID = /[\d@]/;

export const piecesOf = (typed: string): string[] => keyOfName(typed).split(/[\s,;:()<>#/]+/);

/** Students often type an ID or an email address beside their name, or instead of it. */
export const idsIn = (typed: string): string[] => piecesOf(typed).filter((piece) => ID.test(piece));

export const withoutIds = (typed: string): string =>
  piecesOf(typed)
    .filter((piece) => !ID.test(piece))
    .join(' ');

/** Whether two IDs look as if one office had issued them. A typist may drop or add a digit. */
export function areOfOneKind(one: string, other: string): boolean {
  if (one.includes('@') || other.includes('@')) return one.includes('@') && other.includes('@');

  const countDigits = (id: string): number => id.replace(/\D/g, '').length;
  const hasLetters = (id: string): boolean => /\p{L}/u.test(id);
  return hasLetters(one) === hasLetters(other) && Math.abs(countDigits(one) - countDigits(other)) <= 1;
}

const MAX_JOINED_LENGTH = 100;

/** Each way to read a text such as "2041180张伟" or "Ann Lee_s123" as an ID that is joined to a name. */
export function splitsOf(typed: string): { id: string; name: string }[] {
  const text = keyOfName(typed);
  if (!/\d/.test(text) || text.length > MAX_JOINED_LENGTH) return [];

  const splits: { id: string; name: string }[] = [];
  for (let cut = 1; cut < text.length; cut++) {
    const left = text.slice(0, cut).replace(/[-_+\s]+$/, '');
    const right = text.slice(cut).replace(/^[-_+\s]+/, '');
    splits.push({ id: left, name: right }, { id: right, name: left });
  }
  return splits.filter(({ id, name }) => /^\S{3,}$/.test(id) && !ID.test(name) && lettersOf(name).length > 1);
}

/** Canvas writes "stonebob", and Chinese has no spaces. Of such a name, only the two ends are known. */
function fitsJoinedName(typedWords: readonly string[], joined: string): boolean {
  if (!typedWords.every((word) => joined.includes(word))) return false;
  if (typedWords.length === 1) return joined.startsWith(typedWords[0]!) || joined.endsWith(typedWords[0]!);
  // The student may have left out a second surname, or a middle name.
  if (joined.startsWith(typedWords.at(-1)!) && joined.endsWith(typedWords[0]!)) return true;
  return formsOf(typedWords.join(' ')).some((form) => joined.startsWith(form));
}

export const shareAWord = (one: string, other: string): boolean =>
  isSameName(one, other) || wordsOf(one).some((word) => wordsOf(other).includes(word));

/** Whether someone with this name might type that: "Ann" fits "Ann Lee", but not "Joanna Lee". */
export function fitsName(typed: string, name: string): boolean {
  if (isSameName(typed, name) || isSameName(withoutIds(typed), name)) return true;
  const typedWords = wordsOf(withoutIds(typed));
  const words = wordsOf(name);
  if (typedWords.length === 0 || words.length === 0) return false;
  const isWordOrInitial = (word: string): boolean => words.some((own) => own === word || own[0] === word);
  if (words.length === 1 ? fitsJoinedName(typedWords, words[0]!) : typedWords.every(isWordOrInitial))
    return true;
  // The student may have added a middle name.
  const firstAndLast = `${typedWords[0]} ${typedWords.at(-1)}`;
  return isSameName(firstAndLast, name) || words.every((word) => typedWords.includes(word));
}

export interface Person {
  name: string;
  /** Student numbers, logins and email addresses, in lower case. */
  ids: readonly string[];
}

export function fitsPerson(typed: string, { name, ids }: Person): boolean {
  const logins = ids.map((id) => id.split('@')[0]);
  const isOwnId = (id: string): boolean => ids.includes(id) || logins.includes(id);
  return fitsName(typed, name) || [keyOfName(typed), ...idsIn(typed)].some(isOwnId);
}
