/** The HTML around a page of the manual: the header with the search, the list of pages, and the page's contents. */
import { escaped } from '../../src/files/xml.ts';
import { POLICY } from '../config/content-security-policy.ts';
import { previewTags } from '../site/about.ts';
import { headerHtml } from '../site/header.ts';
import { CHINESE, type Language } from '../../src/state/browser/language.ts';
import { withNamesUntranslated } from '../../translations/names.ts';
import { alternateLinks, languageSwitch, linkIn, withLinksIn } from '../../translations/pages.ts';
import { htmlName, type Page } from './markdown.ts';
import { movedFrom } from './moved.ts';

export const HOME = 'index.html';

const LABELS = {
  en: {
    skip: 'Skip to the text',
    pages: 'Pages',
    contents: 'On this page',
  },
  [CHINESE]: {
    skip: '跳到正文',
    pages: '目录',
    contents: '本页内容',
  },
};

export interface Group {
  name: string;
  pages: Page[];
}

/** The pages that list other pages. */
export const INDEXES = [HOME, 'debugger.html'];

/** Each `###` of an index is a group of the pages that it links to. Any other page comes last. */
export function groupsOf(pages: Page[]): Group[] {
  const left = new Map(pages.map((page) => [page.file, page]));
  const take = (file: string): Page[] => {
    const page = left.get(file);
    left.delete(file);
    return page ? [page] : [];
  };

  const groups: Group[] = [];
  for (const index of INDEXES.flatMap(take)) {
    const lists = index.sections.filter(({ depth }) => depth === 3);
    const own = lists.map(({ heading, links }) => ({
      name: heading,
      pages: links.map(htmlName).flatMap(take),
    }));

    // The home page has its own place, above all groups.
    if (index.file !== HOME) own[0]?.pages.unshift(index);
    groups.push(...own);
  }
  return [...groups, { name: 'More', pages: [...left.values()] }].filter(({ pages }) => pages.length > 0);
}

const item = (target: string, text: string, isCurrent = false, language?: Language): string =>
  `<li${language ? ` lang="${language}"` : ''}><a href="${escaped(target)}"${isCurrent ? ' aria-current="page"' : ''}>${escaped(text)}</a></li>`;

function pageList(groups: Group[], current: Page, language: Language): string {
  const lists = groups.map(({ name, pages }) => {
    const items = pages.map(({ file, title }) => {
      const isTranslation = linkIn(language, file) !== file;
      return item(file, title, file === current.file, isTranslation ? language : undefined);
    });
    return `<h2>${escaped(name)}</h2><ul>${items.join('')}</ul>`;
  });
  const home = item(HOME, 'Start here', current.file === HOME);
  return `<nav class="pages" id="pages-of-the-manual" lang="en" aria-label="Pages"><ul>${home}</ul>${lists.join('\n')}</nav>`;
}

function contents({ file, sections }: Page, label: string): string {
  const items = sections.filter(({ depth }) => depth === 2).map(({ id, heading }) => item(`#${id}`, heading));
  if (items.length < 2 || file === HOME) return '';
  return `<nav class="contents" aria-label="${label}"><h2>${label}</h2><ul>${items.join('')}</ul></nav>`;
}

/** The style sheet shows only the notice that the address names, and the script follows its link. */
function movedNotices({ file }: Page): string {
  const notices = [...movedFrom(file)].map(
    ([id, target]) => `<p class="moved" id="${id}">This section <a href="${target}">has moved</a>.</p>\n`,
  );
  return notices.join('');
}

/** The page's first two sentences. */
function summaryOf({ sections }: Page): string {
  const sentences = (sections[0]?.text ?? '').split(/(?<=\. |。)/);
  return sentences.slice(0, 2).join('').trim();
}

export function documentOf(page: Page, groups: Group[], language: Language = 'en'): string {
  const labels = LABELS[language];
  const header = headerHtml({
    root: '../',
    language,
    skipLink: `<a class="skip" href="#text-of-the-page">${labels.skip}</a>`,
    links: `<a class="to-pages" href="#pages-of-the-manual">${labels.pages}</a>${languageSwitch(page.file, language)}`,
  });
  const html = `<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
${previewTags(`${page.title} · Raft Playground`, summaryOf(page), '../')}
<title>${escaped(page.title)} · Raft Playground</title>
<link rel="icon" href="../favicon.svg" type="image/svg+xml">
${alternateLinks(page.file)}
<link rel="stylesheet" href="manual.css">
<script src="manual.js"></script>
</head>
<body>
${header}
<main id="text-of-the-page"${page.file === HOME ? ' class="home"' : ''}>
${page.sections.map(({ html }) => withNamesUntranslated(html)).join('')}${movedNotices(page)}</main>
${contents(page, labels.contents)}
${pageList(groups, page, language)}
</body>
</html>
`;
  return withLinksIn(language, html);
}
