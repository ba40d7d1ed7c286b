/** The HTML around a page of the manual: the header with the search, the list of pages, and the page's contents. */
import { POLICY } from '../content-security-policy.ts';
import { escaped, htmlName, type Page } from './markdown.ts';
import { movedFrom } from './moved.ts';

export const HOME = 'index.html';

export interface Group {
  name: string;
  pages: Page[];
}

/** Each `###` of the home page is a group of the pages that it links to. Any other page comes last. */
export function groupsOf(pages: Page[]): Group[] {
  const left = new Map(pages.map((page) => [page.file, page]));
  const take = (file: string): Page[] => {
    const page = left.get(file);
    left.delete(file);
    return page ? [page] : [];
  };
  const groups = take(HOME)
    .flatMap(({ sections }) => sections.filter(({ depth }) => depth === 3))
    .map(({ heading, links }) => ({ name: heading, pages: links.map(htmlName).flatMap(take) }));
  return [...groups, { name: 'More', pages: [...left.values()] }].filter(({ pages }) => pages.length > 0);
}

const item = (target: string, text: string, isCurrent = false): string =>
  `<li><a href="${escaped(target)}"${isCurrent ? ' aria-current="page"' : ''}>${escaped(text)}</a></li>`;

function pageList(groups: Group[], current: Page): string {
  const lists = groups.map(({ name, pages }) => {
    const items = pages.map((page) => item(page.file, page.title, page === current));
    return `<h2>${escaped(name)}</h2><ul>${items.join('')}</ul>`;
  });
  const home = item(HOME, 'Start here', current.file === HOME);
  return `<nav class="pages" id="pages-of-the-manual" aria-label="Pages"><ul>${home}</ul>${lists.join('\n')}</nav>`;
}

function contents({ file, sections }: Page): string {
  const items = sections.filter(({ depth }) => depth === 2).map(({ id, heading }) => item(`#${id}`, heading));
  if (items.length < 2 || file === HOME) return '';
  return `<nav class="contents" aria-label="On this page"><h2>On this page</h2><ul>${items.join('')}</ul></nav>`;
}

/** The style sheet shows only the notice that the address names, and the script follows its link. */
function movedNotices({ file }: Page): string {
  const notices = [...movedFrom(file)].map(
    ([id, target]) => `<p class="moved" id="${id}">This section <a href="${target}">has moved</a>.</p>\n`,
  );
  return notices.join('');
}

export function documentOf(page: Page, groups: Group[]): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escaped(page.title)} · Raft Playground</title>
<link rel="icon" href="../favicon.svg" type="image/svg+xml">
<link rel="stylesheet" href="manual.css">
<script src="manual.js"></script>
</head>
<body>
<header>
<a class="skip" href="#text-of-the-page">Skip to the text</a>
<a class="brand" href="${HOME}"><img src="../favicon.svg" alt="" width="24" height="24"><b>Raft Playground</b> Manual</a>
<div class="search" role="search" hidden>
<input type="search" aria-label="Search the manual" placeholder="Search the manual" autocomplete="off" spellcheck="false">
<div class="results" hidden><p role="status"></p><ul></ul></div>
</div>
<a class="to-pages" href="#pages-of-the-manual">Pages</a>
<a class="open" href="../index.html">Open the playground</a>
</header>
<main id="text-of-the-page"${page.file === HOME ? ' class="home"' : ''}>
${page.sections.map(({ html }) => html).join('')}${movedNotices(page)}</main>
${contents(page)}
${pageList(groups, page)}
</body>
</html>
`;
}
