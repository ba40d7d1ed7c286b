/** The site's header for the essay and the manual. The playground renders the same in `src/app/page/header.tsx`. */
import { SEARCH_HINT, SECTIONS, type Section } from '../../src/site/sections.ts';
import { CHINESE, type Language } from '../../src/state/browser/language.ts';

const LABELS = {
  en: {
    ...SECTIONS,
    site: 'Site',
    search: 'Search the site',
    hint: SEARCH_HINT,
    help: 'Help',
    about: 'About',
    more: 'More',
  },
  [CHINESE]: {
    learn: '学习',
    play: '演练',
    debug: '调试',
    teach: '教学',
    site: '网站导航',
    search: '搜索本站',
    hint: '搜索：脑裂、votedFor…',
    help: '手册',
    about: '关于',
    more: '更多',
  },
};

const MORE_ICON =
  '<svg width="16" height="16" aria-hidden="true"><path d="M3 8h.4M7.8 8h.4M12.6 8h.4" stroke="currentColor" stroke-width="1.6" stroke-linecap="round"/></svg>';

interface Header {
  /** The way from the page to the site's root. */
  root: '' | '../';
  language: Language;
  current?: Section;
  /** HTML: the link that skips the header, and the page's own links at its end. */
  skipLink: string;
  links: string;
}

export function headerHtml({ root, language, current, skipLink, links }: Header): string {
  const labels = LABELS[language];
  const manual = root === '' ? 'manual/' : '';
  const sections = (Object.keys(SECTIONS) as Section[]).map(
    (id) => `<a href="${root}index.html#${id}" aria-current="${id === current}">${labels[id]}</a>`,
  );

  return `<header class="site-header site-header-static">
${skipLink}
<a class="site-brand" href="${root}index.html"><img src="${root}favicon.svg" alt="" width="24" height="24"><b>Raft Playground</b></a>
<nav class="site-sections" aria-label="${labels.site}">${sections.join('')}</nav>
<div class="site-search" role="search" hidden>
<input type="search" aria-label="${labels.search}" placeholder="${labels.hint}" autocomplete="off" spellcheck="false">
</div>
<button class="site-more" popovertarget="site-tools" aria-label="${labels.more}">${MORE_ICON}</button>
<div class="site-tools" id="site-tools" popover>${links}<a href="${manual}index.html">${labels.help}</a><a href="${manual}versions.html#about-and-license">${labels.about}</a></div>
</header>`;
}
