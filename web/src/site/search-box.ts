/** The search field in the site's header, with its list of results. */
import { CHINESE } from '../state/browser/language.ts';
import type { Entry, Hit } from './search.ts';
import { isInputMethodKey } from '../ui/input-method.ts';

type Search = (query: string) => Hit[];

/** The kind of page that has the search field. */
type Host = 'playground' | 'essay' | 'manual';

function linkFrom(host: Host, address: string): string {
  if (host === 'manual') return `../${address}`;
  // The playground may be open under its folder's address, and must not reload.
  return host === 'playground' ? address.replace(/^index\.html#/, '#') : address;
}

/** On a Chinese page, an English word finds this many translated sections before the English ones. */
const MAX_TRANSLATED_HITS = 4;

const isPageChinese = (): boolean => document.documentElement.lang === CHINESE;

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
    const [{ searchIn }, response] = await Promise.all([import('./search.ts'), fetch(linkFrom(host, file))]);
    return searchIn((await response.json()) as Entry[]);
  } catch {
    return null;
  }
}

function element<Tag extends keyof HTMLElementTagNameMap>(tag: Tag, ...children: (Node | string)[]) {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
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

function chineseSummary(count: number | undefined): string {
  if (count === undefined) return '无法加载搜索，请检查网络。';
  return count === 0 ? '没有找到结果。请换一个词，例如“选举”或“快照”。' : `最相关的 ${count} 条结果`;
}

function summary(count: number | undefined): string {
  if (isPageChinese()) return chineseSummary(count);
  if (count === undefined) return 'The search could not be loaded. Are you offline?';
  if (count === 0) return 'Nothing found. Try another word, such as election, snapshot or assignment.';
  return count === 1 ? '1 result' : `The ${count} best results`;
}

export function startSearch(box: HTMLElement, host: Host): void {
  const field = box.querySelector('input')!;
  const status = element('p');
  status.setAttribute('role', 'status');
  const list = element('ul');
  const results = element('div', status, list);
  Object.assign(results, { className: 'site-results', hidden: true });
  box.append(results);

  async function show(): Promise<void> {
    const query = field.value.trim();
    const hits = await find(host, query);
    if (field.value.trim() !== query) return;

    results.hidden = query === '';
    status.textContent = summary(hits?.length);
    list.replaceChildren(...(hits ?? []).map((hit) => itemOf(hit, host)));
  }

  /** The search covers the header for as long as it has the focus. */
  function leaveSearch(): void {
    const header = box.parentElement!;
    header.tabIndex = -1;
    header.focus();
  }

  function onKey(event: KeyboardEvent): void {
    // The playground's shortcuts must not act on keys that are meant for the search.
    if (event.key !== 'F6') event.stopPropagation();
    if (isInputMethodKey(event)) return;

    if (event.key === 'Escape') {
      if (field.value === '') leaveSearch();
      else field.focus();
      field.value = '';
      results.hidden = true;
    } else if (event.key === 'Enter' && event.target === field) {
      void show().then(() => list.querySelector('a')?.click());
    } else if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      event.preventDefault();
      const stops = [field, ...list.querySelectorAll('a')];
      const here = stops.findIndex((stop) => stop === document.activeElement);
      stops[here + (event.key === 'ArrowDown' ? 1 : -1)]?.focus();
    }
  }

  field.addEventListener('focus', () => void show());
  field.addEventListener('input', () => void show());
  box.addEventListener('keydown', onKey);
  // A result may be on this page, which then does not reload.
  list.addEventListener('click', () => {
    results.hidden = true;
    field.value = '';
    field.blur();
  });
  for (const type of ['pointerdown', 'focusin'])
    document.addEventListener(type, ({ target }) => {
      if (!box.contains(target as Node)) results.hidden = true;
    });
  box.hidden = false;
}
