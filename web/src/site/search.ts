/** Finds the course's paragraphs, and the activities, tools, terms and sections of the manual that match some words. */
import MiniSearch, { type SearchOptions } from 'minisearch';
import { correctorFor } from './search-spelling.ts';
import { synonymsOf } from './search-synonyms.ts';
import {
  findWords,
  indexedTerm,
  isChinese,
  intentOf,
  joinedTerm,
  partsOfName,
  termOf,
  withoutRaft,
  wordsOf,
} from './search-terms.ts';
import { isManual, usesCourseWords } from './search-vocabulary.ts';

export interface RunLink {
  address: string;
  label: string;
}

export interface Entry {
  /** Its address, from the site's root. Of several entries with one address, only the best is shown. */
  id: string;
  /** Its kind, or the title of its page. */
  title: string;
  heading: string;
  text: string;
  /** Other names for its subject. They are not shown. A passage has several subjects, with semicolons between them. */
  keywords?: string;
  /** Its further text, which is not shown either: it may give away an answer. */
  details?: string;
  /** How likely people are to want it, compared with an ordinary entry's 1. */
  weight?: number;
  /** Whether it is a paragraph of the course, which is the best answer to a question about Raft. */
  isPassage?: boolean;
  isDefinition?: boolean;
  /** The activities that show this answer. They do not affect its rank. */
  runs?: RunLink[];
}

export interface Hit extends Entry {
  /** A part of the text. The pieces at odd indexes are the words that matched. */
  excerpt: string[];
}

const MAX_HITS = 12;

const FIELD_WEIGHTS = { heading: 3, keywords: 2.5, title: 1.2, text: 1, details: 0.6 };

/** What a match is worth if it is not the typed word itself. */
const MATCH_WEIGHTS = { synonym: 0.7, synonymOfKeyword: 0.5, prefix: 0.5, joined: 0.6 };

/** An entry gains these factors if its heading is the query or a part of it, or if its text or keywords have the query as a phrase. */
const BONUS = { heading: 2, partOfQuery: 1.25, phrase: 1.4 };

const PASSAGE_WEIGHTS = { name: 0.5, tool: 0.6, situation: 1.2, question: 3 };

/** What a passage gains if the query's neighboring words are neighbors in it too, and if the query is one of its subjects. */
const PASSAGE_BONUS = { neighbors: 0.5, subject: 3 };

/** A definition may answer a question, but an activity's summary only poses a task. */
const WEIGHTS_FOR_QUESTION = { definition: 1.5, activity: 0.6 };

/** What the manual is worth for a question about Raft. */
const MANUAL_WEIGHT_FOR_RAFT = 0.3;

/** Among this many first results, a passage or a definition is shown whole: a cut could leave out the answer. */
const WHOLE_HITS = 5;

/** An excerpt's length, and how far before the first match it may begin, in characters. */
const EXCERPT = 170;
const LEAD = 50;

/** The score of each entry that has a word, and the terms that matched. By the entry's position. */
type Matches = Map<number, { score: number; terms: string[] }>;

const termsOfText = (text: string): string[] => wordsOf(text).flatMap((word) => indexedTerm(word) ?? []);

const pairsOf = (words: string[]): string[] =>
  words.slice(1).map((word, nth) => joinedTerm(words[nth]!, word));

/** Long texts get no pairs, which would double the index. */
function tokenize(text: string, field?: string): string[] {
  const isShort = field === 'heading' || field === 'keywords';
  return isShort ? [...termsOfText(text), ...pairsOf(wordsOf(text))] : termsOfText(text);
}

function indexOf(entries: Entry[]): MiniSearch {
  const index = new MiniSearch({
    fields: Object.keys(FIELD_WEIGHTS),
    tokenize,
    searchOptions: {
      boost: FIELD_WEIGHTS,
      tokenize: (term) => [term],
      // A long list of keywords, or a long section, should cost an entry little.
      bm25: { k: 1.2, b: 0.4, d: 0.5 },
    },
  });
  for (const [id, entry] of entries.entries()) {
    // A passage's heading only says where it is from.
    index.add(entry.isPassage ? { ...entry, id, title: '', heading: '' } : { ...entry, id });
  }
  return index;
}

/** Adds the entries that have `term`. Each entry keeps its best score. */
function addMatches(
  matches: Matches,
  index: MiniSearch,
  term: string,
  weight = 1,
  options?: SearchOptions,
): void {
  for (const { id, score, terms } of index.search(term, options)) {
    const before = matches.get(id as number) ?? { score: 0, terms: [] };
    matches.set(id as number, {
      score: Math.max(before.score, weight * score),
      terms: [...before.terms, ...terms],
    });
  }
}

function matchesOfWord(index: MiniSearch, term: string, isLast: boolean): Matches {
  const matches: Matches = new Map();
  addMatches(matches, index, term);
  const isKnown = matches.size > 0;

  // An entry that lists the word itself comes before one that only has a related word.
  const isKeyword = index.search(term, { fields: ['keywords'] }).length > 0;
  const synonymWeight = isKeyword ? MATCH_WEIGHTS.synonymOfKeyword : MATCH_WEIGHTS.synonym;
  for (const synonym of synonymsOf(term)) addMatches(matches, index, synonym, synonymWeight);

  // The last word may be half typed.
  if (isLast && (!isKnown || term.length > 3))
    addMatches(matches, index, term, MATCH_WEIGHTS.prefix, { prefix: true });

  const mayBeMisspelled = matches.size === 0 && !/\d/.test(term) && !isChinese(term);
  if (mayBeMisspelled) addMatches(matches, index, term, 1, { fuzzy: 0.25, maxFuzzy: 2 });
  return matches;
}

/** A name that the site does not have, such as that of a test, is looked up by its parts. */
function wordsOfQuery(index: MiniSearch, query: string): string[] {
  return wordsOf(query).flatMap((word) => {
    const isKnown = index.search(termOf(word) ?? '').length > 0;
    return isKnown ? [word] : partsOfName(word);
  });
}

/** The matches of each word that has any. Two words that an entry has as one name count for both. */
function matchesOfQuery(index: MiniSearch, query: string): Matches[] {
  const words = wordsOfQuery(index, query);
  const perWord = words.map((word, nth): Matches => {
    const term = termOf(word);
    return term === null ? new Map() : matchesOfWord(index, term, nth === words.length - 1);
  });

  for (const [nth, pair] of pairsOf(words).entries()) {
    // "voted for" is a name, but "a term" is not.
    if (termOf(words[nth]!) === null) continue;

    const neighbors = [nth, nth + 1].filter((at) => termOf(words[at]!) !== null).map((at) => perWord[at]!);
    for (const { id, score, terms } of index.search(pair)) {
      for (const matches of neighbors) {
        const before = matches.get(id as number) ?? { score: 0, terms: [] };
        matches.set(id as number, {
          score: before.score + (MATCH_WEIGHTS.joined * score) / neighbors.length,
          terms: [...before.terms, ...terms],
        });
      }
    }
  }

  // A long question repeats its most common words, which must not count twice.
  const terms = words.map(termOf);
  return perWord.filter((matches, nth) => matches.size > 0 && terms.indexOf(terms[nth]!) === nth);
}

function bonusOf(
  { heading, text, keywords = '', details = '' }: Entry,
  query: string,
  matched: string[],
): number {
  const name = termsOfText(heading).join('');
  const queryTerms = termsOfText(query);
  const isOneWord = queryTerms.length === 1;
  if (name === queryTerms.join('') || (isOneWord && matched.includes(name))) return BONUS.heading;

  const isPhrase =
    wordsOf(query).length > 1 && `${text} ${keywords} ${details}`.toLowerCase().includes(query.toLowerCase());
  if (isPhrase) return BONUS.phrase;

  return termsOfText(heading).every((term) => matched.includes(term)) ? BONUS.partOfQuery : 1;
}

interface Passage {
  pairs: Set<string>;
  /** The terms of each subject. */
  subjects: string[][];
}

const passageOf = ({ text, keywords = '' }: Entry): Passage => ({
  pairs: new Set(pairsOf(termsOfText(`${text} ${keywords}`))),
  subjects: keywords
    .split(';')
    .map(termsOfText)
    .filter((terms) => terms.length > 0),
});

/** A word of the query: the terms by which an entry matches it, and its share of the query's weight. */
interface FoundWord {
  terms: string[];
  share: number;
}

const shareOf = (words: FoundWord[]): number => words.reduce((total, { share }) => total + share, 0);

/** From 0 to 1: how much of the query is in the subject, and how much of the subject is in the query. */
function similarity(subject: string[], words: FoundWord[]): number {
  const inSubject = words.filter(({ terms }) => terms.some((term) => subject.includes(term)));
  const inQuery = subject.filter((term) => words.some(({ terms }) => terms.includes(term)));
  return (shareOf(inSubject) * inQuery.length) / subject.length;
}

/** Most passages have "leader", "log" and "term" somewhere, so what counts is which words come together. */
function bonusOfPassage({ pairs, subjects }: Passage, words: FoundWord[], queryPairs: string[]): number {
  const neighbors = queryPairs.filter((pair) => pairs.has(pair)).length / Math.max(queryPairs.length, 1);
  const subject = Math.max(0, ...subjects.map((terms) => similarity(terms, words)));
  return 1 + PASSAGE_BONUS.neighbors * neighbors + PASSAGE_BONUS.subject * subject;
}

/** Whether the site has the word, a synonym, or a word that starts with it. */
function isFound(index: MiniSearch, word: string): boolean {
  const term = termOf(word);
  return term === null || synonymsOf(term).length > 0 || index.search(term, { prefix: true }).length > 0;
}

export function searchIn(entries: Entry[]): (query: string) => Hit[] {
  const index = indexOf(entries);
  const correct = correctorFor(
    entries.map(({ heading, text, keywords = '' }) => `${heading} ${text} ${keywords}`).join(' '),
  );

  const passages = entries.map((entry) => (entry.isPassage ? passageOf(entry) : null));

  return (typed) => {
    const query = withoutRaft(typed).replace(/\b[a-z]+\b/gi, (word) =>
      isFound(index, word) ? word : correct(word),
    );
    const queryPairs = pairsOf(termsOfText(query));

    const perWord = matchesOfQuery(index, query);
    const positions = new Set(perWord.flatMap((matches) => [...matches.keys()]));

    const entriesPerWord = perWord.map((matches) =>
      [...matches.keys()].map((position) => entries[position]!),
    );
    const hasCourseWords = usesCourseWords(entriesPerWord, entries);
    const intent = intentOf(query, hasCourseWords);
    const isAboutRaft = intent === 'question' && hasCourseWords;

    // An entry need not have every word, since people add words of their own. But a missing rare word costs much.
    const rarityOf = (matches: Matches): number => Math.log(1 + entries.length / matches.size);
    const totalRarity = perWord.reduce((total, word) => total + rarityOf(word), 0);

    const ranked = [...positions].map((position) => {
      const entry = entries[position]!;
      const found = perWord
        .filter((matches) => matches.has(position))
        .map((matches) => ({ ...matches.get(position)!, share: rarityOf(matches) / totalRarity }));
      const terms = found.flatMap((match) => match.terms);
      const sum = found.reduce((total, { score }) => total + score, 0);

      const passage = passages[position];
      let score = sum * shareOf(found) ** 2 * (entry.weight ?? 1);
      if (passage) score *= PASSAGE_WEIGHTS[intent] * bonusOfPassage(passage, found, queryPairs);
      else score *= bonusOf(entry, query, terms);

      const isNamed = entry.heading.toLowerCase() === query.toLowerCase();
      if (intent === 'question' && entry.details && !isNamed) score *= WEIGHTS_FOR_QUESTION.activity;
      if (intent === 'question' && entry.isDefinition) score *= WEIGHTS_FOR_QUESTION.definition;
      if (isAboutRaft && isManual(entry) && !isNamed) score *= MANUAL_WEIGHT_FOR_RAFT;
      return { entry, score, terms };
    });
    ranked.sort((a, b) => b.score - a.score);

    const hits = new Map<string, Hit>();
    for (const { entry, terms } of ranked) {
      if (hits.size === MAX_HITS) break;
      if (hits.has(entry.id)) continue;

      const isWhole = hits.size < WHOLE_HITS && (entry.isPassage ?? entry.isDefinition);
      const part = isWhole ? entry.text : partAround(entry.text, rarestMatch(entry.text, terms));
      hits.set(entry.id, { ...entry, excerpt: withMatchesMarked(part, terms) });
    }
    return [...hits.values()];
  };
}

const matchesIn = (text: string, terms: string[]) =>
  findWords(text).filter(({ word }) => terms.includes(indexedTerm(word) ?? ''));

/** The position of the match that best shows why a text was found: the first of the term that it has least often. */
function rarestMatch(text: string, terms: string[]): number {
  const positions = new Map<string | null, number[]>();
  for (const { word, index } of matchesIn(text, terms)) {
    const term = indexedTerm(word);
    positions.set(term, [...(positions.get(term) ?? []), index]);
  }

  const [rarest] = [...positions.values()].sort((a, b) => a.length - b.length);
  return rarest?.[0] ?? 0;
}

function partAround(text: string, match: number): string {
  let start = match > LEAD && text.length > EXCERPT ? text.lastIndexOf(' ', match - LEAD) + 1 : 0;
  let end = text.indexOf(' ', start + EXCERPT);

  // Chinese characters are twice as wide, and a line may break after any of them.
  if (/[。，]/.test(text)) {
    start = Math.max(0, match - LEAD / 2);
    end = start + EXCERPT / 2;
  }

  const isCut = end >= 0 && end < text.length;
  return (start > 0 ? '… ' : '') + (isCut ? `${text.slice(start, end)} …` : text.slice(start));
}

function withMatchesMarked(part: string, terms: string[]): string[] {
  const pieces: string[] = [];
  let done = 0;
  for (const { word, index } of matchesIn(part, terms)) {
    // Pairs of Chinese characters overlap.
    const start = Math.max(done, index);
    pieces.push(part.slice(done, start), part.slice(start, index + word.length));
    done = index + word.length;
  }
  return [...pieces, part.slice(done)];
}
