/** Chooses between the English and the Chinese version of a page. The playground itself is only in English. */
import { writeStorage, readStorage, CODING_LANGUAGE_KEY } from './storage.ts';

export const CHINESE = 'zh-Hans';
export type Language = 'en' | typeof CHINESE;

/** With this query, a page stays in English. The switch needs it in a browser that stores nothing. */
export const IN_ENGLISH = '?lang=en';

const PAGE_LANGUAGE_KEY = 'raft-playground.page-language';

const isLanguage = (text: string | null): text is Language => text === 'en' || text === CHINESE;

/** The reader's choice, if there is one. Earlier versions stored it under the coding language's key. */
export function storedPageLanguage(): Language | undefined {
  return [readStorage(PAGE_LANGUAGE_KEY), readStorage(CODING_LANGUAGE_KEY)].find(isLanguage);
}

export const storePageLanguage = (language: Language): void => writeStorage(PAGE_LANGUAGE_KEY, language);

/** Saves a choice that is still under the old key, before a coding language replaces it. */
export function movePageLanguage(): void {
  const language = storedPageLanguage();
  if (language) storePageLanguage(language);
}

/** The first of the browser's languages that we have. Readers of Traditional Chinese get only the switch. */
export function preferredLanguage(tags: readonly string[]): Language {
  const first = tags.find((tag) => /^(en|zh)\b/i.test(tag)) ?? 'en';
  return /^zh($|-(Hans|CN|SG|MY)\b)/i.test(first) ? CHINESE : 'en';
}

/** Leaves an English page for its translation if the reader prefers that, and returns whether it does. */
export function redirectToTranslation(): boolean {
  const translation = document.querySelector<HTMLLinkElement>(`link[hreflang="${CHINESE}"]`);
  if (!translation || document.documentElement.lang === CHINESE || location.search === IN_ENGLISH)
    return false;
  if ((storedPageLanguage() ?? preferredLanguage(navigator.languages)) !== CHINESE) return false;
  location.replace(translation.href + location.hash);
  return true;
}

/** The anchor of the chapter or section in the middle of the screen. The address may still name an earlier one. */
function anchorInView(): string {
  const isInView = (element: Element | null): boolean => {
    const top = element?.getBoundingClientRect().top ?? -1;
    return top >= 0 && top < innerHeight;
  };
  if (isInView(document.getElementById(location.hash.slice(1)))) return location.hash;

  const parts = [...document.querySelectorAll('main > section[id], main h2[id]')];
  const begun = parts.findLast((part) => part.getBoundingClientRect().top < innerHeight / 2);
  return begun && scrollY > 0 ? `#${begun.id}` : '';
}

/** The switch remembers the choice and keeps the reader's place. Anchors are the same in both languages. */
export function startLanguageSwitch(): void {
  const link = document.querySelector<HTMLAnchorElement>('a.language');
  link?.addEventListener('click', () => {
    if (isLanguage(link.hreflang)) storePageLanguage(link.hreflang);
    link.hash = anchorInView();
  });
}
