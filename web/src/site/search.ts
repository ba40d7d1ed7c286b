/** Finds the activities, tools, terms and sections of the manual that match some words. */
import MiniSearch from 'minisearch';

export interface Entry {
  /** Its address, from the site's root. */
  id: string;
  /** Its kind, or the title of its page. */
  title: string;
  heading: string;
  text: string;
  /** Words that find it, but are not shown. */
  keywords?: string;
}

export interface Hit extends Entry {
  /** A part of the text. The pieces at odd indexes are the words that matched. */
  excerpt: string[];
}

/** People type whole questions, such as "what is a salt". */
const IGNORED = new Set('a an are can do does how i in is it my of the to what where which why'.split(' '));

/** "6.824" is one word. So is a figure of the paper, or "figure 8" would find every page that has figures and an 8. */
const WORD = /\b[Ff]ig(?:ure|\.)? ?\d+|\d+(?:\.\d+)+|[\p{L}\p{N}]+/gu;

/** Words that people search for, and the words of the manual that they stand for. "Go" is not the verb "go". */
const SYNONYMS = new Map([
  ['golang', ['Go']],
  ['grading', ['grade', 'Grade', 'grader', 'Gradescope']],
  ['autograder', ['Gradescope', 'grader']],
  ['homework', ['assignment', 'exercise', 'exercises', 'Exercise']],
  ['6.824', ['6.5840']],
  ['netsplit', ['partition', 'Partition']],
  ['reconfiguration', ['membership', 'Membership']],
  ['compaction', ['Snapshot', 'Snapshots']],
  ['persistence', ['Durable', 'persist']],
  ['js', ['JavaScript']],
]);

function termOf(word: string): string | null {
  const term = word.toLowerCase().replace(/^fig\D*(?=\d)/, 'figure');
  return IGNORED.has(term) ? null : term;
}

const synonymsOf = (word: string): string[] =>
  [...SYNONYMS].filter(([, words]) => words.includes(word)).map(([synonym]) => synonym);

/** An excerpt's length, and how far before the first match it may begin, in characters. */
const EXCERPT = 170;
const LEAD = 50;

/** The measurements of a subject come after its explanation. */
const boostDocument = (id: string): number => (id.startsWith('manual/figures.html') ? 0.6 : 1);

export function searchIn(entries: Entry[]): (query: string) => Hit[] {
  const byId = new Map(entries.map((entry) => [entry.id, entry]));
  const index = new MiniSearch<Entry>({
    fields: ['title', 'heading', 'text', 'keywords'],
    tokenize: (text) => text.match(WORD) ?? [],
    processTerm: (word) => [termOf(word) ?? [], synonymsOf(word)].flat(),
    searchOptions: {
      boost: { heading: 4, keywords: 2, title: 1.5 },
      prefix: true,
      processTerm: termOf,
      boostDocument,
    },
  });
  index.addAll(entries);
  return (query) => {
    const exact = index.search(query, { combineWith: 'AND' });
    const found = exact.length > 0 ? exact : index.search(query, { fuzzy: 0.2 });
    return found.map(({ id, terms }) => {
      const entry = byId.get(id as string)!;
      return { ...entry, excerpt: excerptOf(entry.text, terms) };
    });
  };
}

/** `terms` are words of the index, so they have only letters, digits and dots. */
function excerptOf(text: string, terms: string[]): string[] {
  const words = terms.flatMap((term) => [
    term.replace(/^figure(?=\d)/, 'figure ?'),
    ...(SYNONYMS.get(term) ?? []),
  ]);
  const match = new RegExp(`(?<![\\p{L}\\p{N}])(${words.join('|')})(?![\\p{L}\\p{N}])`, 'iu');
  const first = text.search(match);
  const start = first > LEAD ? text.lastIndexOf(' ', first - LEAD) + 1 : 0;
  const end = text.indexOf(' ', start + EXCERPT);
  const part = end < 0 ? text.slice(start) : `${text.slice(start, end)} …`;
  return (start > 0 ? `… ${part}` : part).split(match);
}
