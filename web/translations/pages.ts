/**
 * What the builds of the essay and the manual share for their Chinese pages. `NAME-zh.html` is next to `NAME.html`,
 * so relative links are the same in both.
 */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { CHINESE, IN_ENGLISH, type Language } from '../src/state/browser/language.ts';

/** The English sources that have a translation of the same name in `zh`, each with its page. Paths are from `web`. */
export const TRANSLATED = new Map([
  ['src/essay/text/essay.md', 'raft.html'],
  ['src/ui/glossary.md', 'glossary.html'],
  ['docs/go-tutorial.md', 'go-tutorial.html'],
  ['docs/rules.md', 'rules.html'],
]);

export function readText(source: string, language: Language): string {
  const path = language === CHINESE ? `zh/${basename(source)}` : `../${source}`;
  return readFileSync(new URL(path, import.meta.url), 'utf8');
}

const isTranslated = (file: string): boolean => [...TRANSLATED.values()].includes(file);

/** A relative link to the same place in this language, or in English if that page has no translation. */
export function linkIn(language: Language, link: string): string {
  const file = /^(?:\.\.\/|manual\/)?([\w-]+\.html)/.exec(link)?.[1] ?? '';
  return language === CHINESE && isTranslated(file) ? link.replace('.html', '-zh.html') : link;
}

/** Keeps a reader in their language. A link that names its language before its address stays as it is. */
export const withLinksIn = (language: Language, html: string): string =>
  html.replace(/(?<=<a (?:class="[\w-]+" )?href=")[^"]+/g, (link) => linkIn(language, link));

/** Marks the English term after a Chinese one, as in 任期（term）, for screen readers and the style sheet. */
export const withTermsMarked = (html: string): string =>
  html.replace(/(?<=（)[A-Za-z][A-Za-z\d -]*(?=[，）])/g, '<span lang="en">$&</span>');

/** In the following functions, `file` is the name of the English page. */
export function alternateLinks(file: string): string {
  if (!isTranslated(file)) return '';
  return `<link rel="alternate" hreflang="en" href="${file}">
<link rel="alternate" hreflang="${CHINESE}" href="${linkIn(CHINESE, file)}">`;
}

const GLOBE =
  '<svg viewBox="0 0 16 16" width="15" height="15" fill="none" stroke="currentColor" stroke-width="1.2" aria-hidden="true"><circle cx="8" cy="8" r="6.5"/><ellipse cx="8" cy="8" rx="2.8" ry="6.5"/><path d="M1.5 8h13"/></svg>';

export function languageSwitch(file: string, language: Language): string {
  if (!isTranslated(file)) return '';
  const [other, link, name] =
    language === CHINESE ? ['en', file + IN_ENGLISH, 'English'] : [CHINESE, linkIn(CHINESE, file), '中文'];
  return `<a class="language" lang="${other}" hreflang="${other}" href="${link}">${GLOBE}${name}</a>`;
}

export function translationNote(file: string, language: Language): string {
  if (language !== CHINESE) return '';
  const original = `<a hreflang="en" href="${file}${IN_ENGLISH}">英文原文</a>`;
  return `<p class="translated">本页由 AI 模型翻译，未经人工审校，请以${original}为准。Playground 和命令行只有英文版。</p>`;
}
