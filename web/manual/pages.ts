/** The manual's files, from whatever Markdown files `web/docs` has. */
import { readdirSync, readFileSync } from 'node:fs';
import { glossaryOf } from '../src/ui/glossary-entries.ts';
import { documentOf, groupsOf, HOME } from './layout.ts';
import { pageOf, type Page } from './markdown.ts';
import type { Entry } from './search.ts';

const DOCS = new URL('../docs/', import.meta.url);

/** The essay's build writes the glossary's page. The manual lists it in its navigation, and searches its entries. */
function glossary(): Page {
  const entries = glossaryOf(readFileSync(new URL('../src/ui/glossary.md', import.meta.url), 'utf8'));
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

/** The HTML pages, the files that they link to, and the text for the search, by name. */
export function manualFiles(): Map<string, string | Uint8Array> {
  const names = readdirSync(DOCS).sort();
  const pages = names
    .filter((name) => name.endsWith('.md'))
    .map((name) => pageOf(name, readFileSync(new URL(name, DOCS), 'utf8')));
  const listed = [...pages, glossary()];
  const groups = groupsOf(listed);
  const linked = new Set(pages.flatMap(({ sections }) => sections.flatMap(({ links }) => links)));
  const attached = names.filter((name) => linked.has(name) && !name.endsWith('.md'));
  return new Map<string, string | Uint8Array>([
    ...pages.map((page) => [page.file, documentOf(page, groups)] as const),
    ...attached.map((name) => [name, readFileSync(new URL(name, DOCS))] as const),
    ['search.json', JSON.stringify(listed.flatMap(entriesOf))],
  ]);
}

function entriesOf({ file, title, sections }: Page): Entry[] {
  // The home page's lists only repeat the titles of other pages.
  return sections
    .filter(({ text, depth }) => text !== '' && !(file === HOME && depth === 3))
    .map(({ id, heading, text }) => ({ id: `${file}#${id}`, title, heading, text }));
}
