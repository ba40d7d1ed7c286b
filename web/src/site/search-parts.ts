/** What the search field and its results share. */
import { CHINESE } from '../state/browser/language.ts';

/** The kind of page that has the search field. */
export type Host = 'playground' | 'essay' | 'manual';

export const isPageChinese = (): boolean => document.documentElement.lang === CHINESE;

export function element<Tag extends keyof HTMLElementTagNameMap>(tag: Tag, ...children: (Node | string)[]) {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}
