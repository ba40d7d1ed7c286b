/** Turns one Markdown file of `web/docs` into HTML, and into plain sections for the search. */
import { posix } from 'node:path';
import { javascriptLanguage } from '@codemirror/lang-javascript';
import { jsonLanguage } from '@codemirror/lang-json';
import { pythonLanguage } from '@codemirror/lang-python';
import { classHighlighter, highlightCode } from '@lezer/highlight';
import Slugger from 'github-slugger';
import { Marked, Renderer, type MarkedToken, type Token } from 'marked';
import { escaped } from '../../src/files/xml.ts';

export interface Section {
  /** The same anchor as on GitHub, so that links work in both places. */
  id: string;
  depth: number;
  heading: string;
  text: string;
  html: string;
  /** The targets of its links, as the Markdown has them. */
  links: string[];
}

export interface Page {
  /** The name of the HTML file. */
  file: string;
  title: string;
  sections: Section[];
}

const LANGUAGES = new Map([
  ['js', javascriptLanguage],
  ['json', jsonLanguage],
  ['python', pythonLanguage],
]);

export const htmlName = (target: string): string => target.replace(/^([^:#]+)\.md(?=#|$)/, '$1.html');

/** Whether a link leaves `web/docs` for a source file. The site has none of those, only pages. */
export const isSource = (target: string): boolean => /^\.\.\/(?![\w-]+\.html)/.test(target);

const marked = new Marked({
  renderer: {
    // Text such as `<name>` stays text. Comments and line breaks are the only HTML that the docs may use.
    html: ({ text }) => (/^\s*<!--/.test(text) ? '' : /^<br ?\/?>$/.test(text) ? text : escaped(text)),
    link({ href, text, tokens }) {
      const label = this.parser.parseInline(tokens);
      if (!isSource(href)) return `<a href="${escaped(htmlName(href))}">${label}</a>`;
      const path = posix.join('web/docs', href);
      const code = `<code>${escaped(path)}</code>`;
      return path.endsWith(`/${text}`) || path === text ? code : `${label} (${code})`;
    },
    image: ({ href, text }) => `<img src="${escaped(href)}" alt="${escaped(text)}" loading="lazy">`,
    // Code and tables may scroll sideways, and the keyboard can only scroll what takes the focus.
    code: ({ text, lang = '' }) => `<pre tabindex="0"><code>${highlighted(text, lang)}</code></pre>\n`,
    table(table) {
      const html = (Renderer.prototype as Renderer).table
        .call(this, table)
        .replaceAll('<th></th>', '<td></td>');
      return `<div class="table" tabindex="0">${html}</div>\n`;
    },
  },
});

function highlighted(code: string, name: string): string {
  const language = LANGUAGES.get(name);
  if (!language) return escaped(code);
  let html = '';
  const put = (text: string, classes = ''): void => {
    html += classes ? `<span class="${classes}">${escaped(text)}</span>` : escaped(text);
  };
  highlightCode(code, language.parser.parse(code), classHighlighter, put, () => put('\n'));
  return html;
}

function plain(tokens: Token[]): string {
  const textOf = (token: MarkedToken): string => {
    if (token.type === 'table')
      return token.rows.map((row) => `${row.map((cell) => plain(cell.tokens)).join(': ')}. `).join('');
    if (token.type === 'list') return token.items.map((item) => `${plain(item.tokens)} `).join('');
    if (token.type === 'html' && token.text.trimStart().startsWith('<!--')) return '';
    if ('tokens' in token) return plain(token.tokens);
    return 'text' in token ? token.text : ' ';
  };
  return (tokens as MarkedToken[]).map(textOf).join('');
}

/** `name` is that of the Markdown file. */
export function pageOf(name: string, markdown: string): Page {
  const parts: { depth: number; heading: Token[]; body: Token[] }[] = [];
  for (const token of marked.lexer(markdown) as MarkedToken[]) {
    if (token.type === 'heading') parts.push({ depth: token.depth, heading: token.tokens, body: [] });
    else if (parts.length > 0) parts.at(-1)!.body.push(token);
    else if (token.type !== 'space') parts.push({ depth: 1, heading: marked.lexer(name), body: [token] });
  }
  const slugger = new Slugger();
  const sections = parts.map(({ depth, heading: tokens, body }): Section => {
    // A translation gives each heading its English anchor: `## 任期 {#terms}`.
    const [, heading = '', anchor] = /^(.*?)(?: \{#([\w-]+)\})?$/s.exec(plain(tokens))!;
    const id = anchor ?? slugger.slug(heading);
    const links: string[] = [];
    void marked.walkTokens(body, (any) => {
      const token = any as MarkedToken;
      if (token.type === 'link' || token.type === 'image') links.push(token.href);
    });
    const head = `<h${depth} id="${id}"><a href="#${id}">${escaped(heading)}</a></h${depth}>`;
    const html = `<section>${head}\n${marked.parser(body)}</section>\n`;
    return { id, depth, heading, text: plain(body).replace(/\s+/g, ' ').trim(), html, links };
  });
  return { file: htmlName(name), title: sections[0]?.heading ?? name, sections };
}
