/** Turns text into the terms of the search's index, so that different spellings of a word meet. */

/** "6.824", "no-op", "next_index" and "timed out" are one word each. So is a figure of the paper, or "figure 8" would find every page that has figures and an 8. */
const WORD =
  /\b[Tt]im(?:e[sd]?|ing)[ -]outs?\b|\b[Nn]o-[Oo]ps?\b|\b[Ff]ig(?:ure|\.)? ?\d+|\b[a-z]+(?:_log)?_(?:index|term|applied|for|entries|vote)\b|\d+(?:\.\d+)+|[A-Za-z]*[a-z](?=RPC)|\p{sc=Han}+|(?:(?!\p{sc=Han})[\p{L}\p{N}])+/gu;

export const isChinese = (text: string): boolean => /\p{sc=Han}/u.test(text);

/** Chinese question words and particles. Like `IGNORED`, they say nothing about the subject. */
const CHINESE_IGNORED = /为什么|什么|怎么办|怎么样|怎么|怎样|如何|[的了吗呢是]/g;

/** People type whole questions, such as "what is a salt". */
const IGNORED = new Set(
  `a about an and are as at be by can could do does for from happen happens how i if in into is it its me mean means
  my need of on or please s should show t than that the there this to use using versus vs want we what when where which why with
  work works you your
  actually also am any anything been being but cause considered d deal deals did didn doesn don ensure ensures ever explain had
  handle handles has have having instead isn just ll may might must necessary needed needs purpose re really refer so some
  something still such suppose their them then these they those used ve was were whether while will would wouldn
  between bother except got like possible situation case special way
  actual according circumstances given require requires say says think thinks under`.split(/\s+/),
);

/** Where the words of a name meet: "commitIndex", "TestFigure8Unreliable". */
const INSIDE_NAME = /(?<=[a-z\d])(?=[A-Z][a-z])/;

/** Removes the common English endings: "votes", "voted" and "voting" all become "vot". */
function stemOf(word: string): string {
  if (word.length <= 3 || /\d/.test(word)) return word;

  const singular = word.replace(/ie[sd]$/, 'y').replace(/(?<![su])s$/, '');
  const base = singular.replace(/(?<=.{3})(?:ing|ed|(?<=t)ion)$/, '');
  return base.replace(/(?<=.{3})e$/, '').replace(/([glmnpt])\1$/, '$1');
}

/** Irregular forms, and names for the very same thing. Words that are only related are in `search-synonyms.ts`. */
const SAME_WORDS = {
  replica: 'node server peer',
  副本: '节点',
  two: '2',
  three: '3',
  four: '4',
  five: '5',
  lose: 'lost loss',
  send: 'sent',
  write: 'written wrote',
  overwrite: 'overwritten',
  choose: 'chosen',
  know: 'known',
  grow: 'growth',
  fail: 'failure',
  commit: 'commitment',
  random: 'randomize randomization randomness',
  differ: 'difference different',
  persist: 'persistent persistence',
  available: 'availability unavailable',
  tolerate: 'tolerance tolerant',
  recover: 'recovery',
  reply: 'response respond',
  old: 'older',
  votedfor: 'votefor',
  high: 'higher highest',
};

const MAIN_STEMS = new Map(
  Object.entries(SAME_WORDS).flatMap(([main, others]) =>
    others.split(' ').map((other) => [stemOf(other), stemOf(main)] as const),
  ),
);

/** Null for a word that says nothing about the subject. */
export function termOf(word: string): string | null {
  const lowerCase = word
    .toLowerCase()
    .replace(/^fig\D*(?=\d)/, 'figure')
    .replace(/^tim.*[ -]out/, 'timeout')
    .replace(/[-_]/g, '');
  if (IGNORED.has(lowerCase)) return null;

  const stem = stemOf(lowerCase);
  return MAIN_STEMS.get(stem) ?? stem;
}

/** Each word with its position. Chinese has no spaces, so every two neighboring characters count as a word. */
export function findWords(text: string): { word: string; index: number }[] {
  const spaced = text.replace(CHINESE_IGNORED, (ignored) => ' '.repeat(ignored.length));

  return [...spaced.matchAll(WORD)].flatMap(({ 0: word, index }) => {
    if (word.length <= 2 || !isChinese(word)) return [{ word, index }];
    return Array.from({ length: word.length - 1 }, (_, nth) => ({
      word: word.slice(nth, nth + 2),
      index: index + nth,
    }));
  });
}

export const wordsOf = (text: string): string[] => findWords(text).map(({ word }) => word);

/**
 * A query names something, asks how to use a tool, asks how Raft works, or describes a situation.
 * "My" usually points to a tool, unless the rest is a question in the course's words.
 */
export function intentOf(query: string, hasCourseWords: boolean): 'name' | 'tool' | 'question' | 'situation' {
  if (/^what is (an? |the )?\S+( \S+)?$|^how (does )?raft works?\W*$|^什么是/i.test(query)) return 'name';
  if (/^((how|where) )?(do|can) i\b/i.test(query)) return 'tool';

  const isAboutOwn = /\bmy\b(?! (own )?(log|term|vote|snapshot)\b)/i.test(query);
  if (isQuestion(query)) return isAboutOwn && !hasCourseWords ? 'tool' : 'question';
  if (isAboutOwn) return 'tool';
  return wordsOf(query).length < 3 ? 'name' : 'situation';
}

const QUESTION =
  /\b(why|what|when|how|vs)\b|^(who|which|can|could|does|do|is|are|will|should)\b|[?？]|什么|怎|如何|吗/i;

/** A whole sentence is a question without its question mark. */
const isQuestion = (query: string): boolean => QUESTION.test(query) || wordsOf(query).length > 6;

/** Everything here is about Raft, so its name says nothing in a longer query. */
export function withoutRaft(query: string): string {
  const rest = query.replace(
    /\b(in )?(the )?raft(?![-.]\w)\b( distributed)?( consensus)?( algorithm| protocol| paper)?:?/gi,
    '',
  );
  const hasSubject = wordsOf(rest).some((word) => termOf(word) !== null);
  return hasSubject && wordsOf(query).length > 3 ? rest.replace(/\s+/g, ' ').trim() : query;
}

export const partsOfName = (word: string): string[] => word.split(INSIDE_NAME);

/** The term under which the index has a word of the site. Only the language is "Go", not the verb. */
export const indexedTerm = (word: string): string | null => (word === 'go' ? null : termOf(word));

/** The term of two words written as one. It lets "commit index" find "commitIndex", and "prevote" find "pre-vote". */
export const joinedTerm = (first: string, second: string): string => stemOf((first + second).toLowerCase());
