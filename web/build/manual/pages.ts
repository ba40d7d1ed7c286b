/** The manual's files, from whatever Markdown files `web/docs` has. */
import { globSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { escaped } from '../../src/files/xml.ts';
import { CHINESE, type Language } from '../../src/state/browser/language.ts';
import { glossaryOf } from '../../src/ui/glossary-entries.ts';
import { linkIn, readText, TRANSLATED, translationNote, withTermsMarked } from '../../translations/pages.ts';
import chineseWords from '../../translations/zh/words.json' with { type: 'json' };
import { sourceAndLicense } from '../site/about.ts';
import { FLAKY_LAB, withoutLabLink } from './lab-link.ts';
import { documentOf, groupsOf, INDEXES } from './layout.ts';
import { pageOf, type Page } from './markdown.ts';
import { removedPages } from './moved.ts';
import type { Entry } from '../../src/site/search.ts';

const DOCS = new URL('../../docs/', import.meta.url);

/** The essay's build writes the glossary's page. The manual lists it in its navigation, and searches its entries. */
function glossary(language: Language = 'en'): Page {
  const entries = glossaryOf(readText('src/ui/glossary.md', language));
  const sections = [...entries.values()].map(({ id, term, definition }) => ({
    id,
    depth: 2,
    heading: term,
    text: definition,
    html: '',
    links: [],
  }));
  return { file: '../glossary.html', title: 'Glossary', sections };
}

/** Its `file` is still that of the English page. Reports name a rule in English, so a `###` shows both names. */
function chinesePage(name: string, text: string): Page {
  const original = pageOf(name, readText(`docs/${name}`, 'en'));
  const page = pageOf(name, text);
  for (const section of page.sections) {
    const english = original.sections.find(({ id }) => id === section.id)?.heading ?? '';
    section.html = withTermsMarked(section.html)
      .replace('</h1>', `</h1>${translationNote(page.file, CHINESE)}`)
      .replace('</h3>', ` <span lang="en">${escaped(english)}</span></h3>`)
      .replaceAll('<pre ', '<pre lang="en" ');
  }
  return page;
}

/** Stands at the address of a removed page. The script follows its link, unless the address names a section. */
function forwardingPage(file: string, target: string): Page {
  const title = 'This page has moved';
  const html = `<h1>${title}</h1>\n<p><a id="new-page" href="${target}">Go to the new page</a>.</p>\n`;
  return { file, title, sections: [{ id: '', depth: 1, heading: title, text: '', html, links: [] }] };
}

/** The HTML pages and the files that they link to, by name. `lab` is the Go tutorial's download. */
export function manualFiles(lab?: Uint8Array): Map<string, string | Uint8Array> {
  const read = (name: string, language: Language): string => {
    const text = readText(`docs/${name}`, language);
    if (name === 'versions.md') return `${text}\n${sourceAndLicense()}`;
    return lab ? text : withoutLabLink(text, language);
  };
  const names = globSync('*', { cwd: DOCS }).sort();
  const pages = names.filter((name) => name.endsWith('.md')).map((name) => pageOf(name, read(name, 'en')));
  const listed = [...pages, glossary()];
  const groups = groupsOf(listed);
  const chinese = names
    .filter((name) => TRANSLATED.has(`docs/${name}`))
    .map((name) => chinesePage(name, read(name, CHINESE)));
  // In the navigation, a later page replaces an earlier one with the same file.
  const chineseGroups = groupsOf([...listed, ...chinese, { ...glossary(), title: chineseWords.glossary }]);
  const linked = new Set(pages.flatMap(({ sections }) => sections.flatMap(({ links }) => links)));
  const attached = names.filter((name) => linked.has(name) && !name.endsWith('.md'));
  const forwarding = [...removedPages()].map(([file, target]) => forwardingPage(file, target));

  return new Map<string, string | Uint8Array>([
    ...[...pages, ...forwarding].map((page) => [page.file, documentOf(page, groups)] as const),
    ...chinese.map((page) => [linkIn(CHINESE, page.file), documentOf(page, chineseGroups, CHINESE)] as const),
    ...attached.map((name) => [name, readFileSync(new URL(name, DOCS))] as const),
    ...(lab ? [[FLAKY_LAB, lab] as const] : []),
  ]);
}

/** The sections of the manual and the glossary, for the site's search. */
export function manualEntries(): Entry[] {
  const names = globSync('*.md', { cwd: DOCS });
  const pages = names.sort().map((name) => pageOf(name, readText(`docs/${name}`, 'en')));
  return [...pages, glossary()].flatMap(entriesOf);
}

export function chineseManualEntries(): Entry[] {
  const names = globSync('*', { cwd: DOCS }).filter((name) => TRANSLATED.has(`docs/${name}`));
  const pages = names.sort().map((name) => pageOf(name, readText(`docs/${name}`, CHINESE)));
  pages.push({ ...glossary(CHINESE), title: chineseWords.glossary });

  // An anchor is the English name of its section, which readers search for too.
  return pages.flatMap(entriesOf).map((entry) => ({
    ...entry,
    id: linkIn(CHINESE, entry.id),
    keywords: entry.id.split('#')[1]!.replaceAll('-', ' '),
  }));
}

function entriesOf({ file, title, sections }: Page): Entry[] {
  // An index's lists only repeat the titles of other pages.
  return sections
    .filter(({ text, depth }) => text !== '' && !(INDEXES.includes(file) && depth === 3))
    .map(({ id, heading, text }) => ({ id: `${posix.join('manual', file)}#${id}`, title, heading, text }));
}
