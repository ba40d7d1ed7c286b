/** Finds the results for the search field, which loads this when it gets the focus. */
import { CHINESE } from '../state/browser/language.ts';
import { element, isPageChinese, type Host } from './search-parts.ts';
import { searchIn, type Entry, type Hit } from './search.ts';

type Search = (query: string) => Hit[];

function linkFrom(host: Host, address: string): string {
  if (host === 'manual') return `../${address}`;
  // The playground may be open under its folder's address, and must not reload.
  return host === 'playground' ? address.replace(/^index\.html#/, '#') : address;
}

/** On a Chinese page, an English word finds this many translated sections before the English ones. */
const MAX_TRANSLATED_HITS = 4;

const searches = new Map<string, Promise<Search | null>>();

/** Null if the index could not be loaded. The next key tries again. */
async function hitsIn(file: string, host: Host, query: string): Promise<Hit[] | null> {
  if (!searches.has(file)) searches.set(file, load(host, file));

  const search = await searches.get(file);
  if (!search) searches.delete(file);
  return search?.(query) ?? null;
}

async function find(host: Host, query: string): Promise<Hit[] | null> {
  const hasChinese = /\p{sc=Han}/u.test(query);
  if (!hasChinese && !isPageChinese()) return hitsIn('search.json', host, query);

  const translated = (await hitsIn('search-zh.json', host, query)) ?? [];
  if (hasChinese && translated.length > 0) return translated;

  const english = await hitsIn('search.json', host, query);
  return english && [...translated.slice(0, MAX_TRANSLATED_HITS), ...english];
}

async function load(host: Host, file: string): Promise<Search | null> {
  try {
    const response = await fetch(linkFrom(host, file));
    return searchIn((await response.json()) as Entry[]);
  } catch {
    return null;
  }
}

function itemOf({ id, title, heading, excerpt, runs = [] }: Hit, host: Host): HTMLElement {
  const pieces = excerpt.map((piece, nth) => (nth % 2 === 1 ? element('mark', piece) : piece));
  const page = element('small', title === heading ? '' : title);
  const link = element('a', element('b', heading), ' ', page, element('p', ...pieces));
  link.href = linkFrom(host, id);
  link.lang = /\p{sc=Han}/u.test(title + heading) ? CHINESE : 'en';

  const runLinks = runs.map(({ address, label }) =>
    Object.assign(element('a', label), { href: linkFrom(host, address), className: 'site-run', lang: 'en' }),
  );
  return element('li', link, ...runLinks);
}

/** The list's items, or null if the index could not be loaded. */
export async function resultsFor(host: Host, query: string): Promise<HTMLElement[] | null> {
  const hits = await find(host, query);
  return hits && hits.map((hit) => itemOf(hit, host));
}
