import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { groupsOf } from '../../../build/manual/layout';
import { pageOf } from '../../../build/manual/markdown';
import { movedFrom, removedPages } from '../../../build/manual/moved';
import { manualEntries, manualFiles } from '../../../build/manual/pages';
import { searchIn } from '../../../src/site/search';
import { OLDEST_BROWSERS } from '../../../build/config/oldest-browsers';
import { OLDEST_NODE } from '../../../cli/node-version';
import outputSchema from '../../../docs/output.schema.json';
import { PACKAGE_FILE, packageAddress } from '../../../src/share/npm-package';
import { MANUAL_TOPICS } from '../../../src/ui/manual-topics';

const DOCS = new URL('../../../docs/', import.meta.url);
const sources = globSync('*.md', { cwd: DOCS });

const files = manualFiles(new Uint8Array());
const textOf = (name: string): string => files.get(name) as string;
const pages = [...files.keys()].filter((name) => name.endsWith('.html'));

/** The site's other files, and the parts of the playground that an address can open. */
const ELSEWHERE =
  /^(https?:|manual\.(css|js)$|\.\.\/favicon\.svg$|\.\.\/((raft|glossary)(-zh)?|lecture|lecture-notes)\.html(#[\w-]+)?$|\.\.\/index\.html(#(learn|rules|play|challenges|debug|write|teach(\.[\w-]+)?|logs|puzzles|practice|replica|what-if(\.rules)?|repair\.figure-7|scenario\.[\w-]+))?$)/;

function resolves(target: string, from = ''): boolean {
  const [name, anchor] = target.replace('?lang=en', '').split('#') as [string, string?];
  const file = name || from;
  if (!files.has(file) || removedPages().has(name)) return false;
  if (anchor === undefined) return true;
  // Our own links must name the current place, because the Markdown files have no redirects.
  return textOf(file).includes(` id="${anchor}"`) && !movedFrom(file).has(anchor);
}

test('every Markdown file is a page that the home page links to', () => {
  const english = pages.filter((page) => !page.endsWith('-zh.html') && !removedPages().has(page));
  expect(english.toSorted()).toEqual(sources.map((name) => name.replace(/md$/, 'html')).sort());
  for (const page of english) expect(textOf('index.html')).toContain(`href="${page}"`);
});

test('every link and anchor in the manual resolves', () => {
  const links = pages.flatMap((page) =>
    [...textOf(page).matchAll(/ (?:href|src)="([^"]*)"/g)].map(([, target]) => ({ page, target: target! })),
  );
  expect(links.length).toBeGreaterThan(pages.length ** 2);
  expect(links.filter(({ page, target }) => !ELSEWHERE.test(target) && !resolves(target, page))).toEqual([]);
});

function stillOpens(address: string): boolean {
  const [file, anchor] = address.split('#') as [string, string?];
  if (!files.has(file)) return false;
  if (!file.endsWith('.html')) return true;

  const forwardingLink =
    anchor === undefined
      ? /<a id="new-page" href="([^"]+)"/
      : new RegExp(`<p class="moved" id="${anchor}">This section <a href="([^"]+)"`);
  const target = forwardingLink.exec(textOf(file))?.[1];
  return resolves(target ?? address, file);
}

test('every address that a release has had is still there, or leads to its new place', () => {
  const released = readFileSync(new URL('../../stored/manual-addresses.txt', import.meta.url), 'utf8');
  const addresses = released.trim().split(/\s+/);
  expect(addresses.length).toBeGreaterThan(700);
  expect(addresses.filter((address) => !stillOpens(address))).toEqual([]);
});

test('the page on JSON output names every top-level key of the schema', () => {
  const sharedParts = ['problem', 'finding', 'labRun', 'failureGroup', 'explanation'];
  const keys = Object.entries(outputSchema.$defs)
    .filter(([name]) => !sharedParts.includes(name))
    .flatMap(([, { properties }]) => Object.keys(properties));
  expect(keys).toContain('findings');

  const page = readFileSync(new URL('json.md', DOCS), 'utf8');
  expect(keys.filter((key) => !page.includes(`\`${key}\``))).toEqual([]);
});

test('no page has an anchor twice', () => {
  for (const page of pages) {
    const ids = textOf(page).match(/ id="[^"]*"/g) ?? [];
    expect(ids, page).toEqual([...new Set(ids)]);
  }
});

test('every page calls the command by its installed name, and has no placeholder for the site', () => {
  expect(pages.filter((page) => /cli\.mjs|SITE\//.test(textOf(page)))).toEqual([]);
});

test('the links of the panels and the README into the manual resolve', () => {
  const readme = readFileSync(new URL('../../README.md', DOCS), 'utf8');
  const fromReadme = [...readme.matchAll(/\(web\/docs\/([\w-]+)\.md([^)]*)\)/g)].map(
    ([, name, anchor]) => `${name!}.html${anchor!}`,
  );
  expect([...Object.values(MANUAL_TOPICS), ...fromReadme].filter((target) => !resolves(target))).toEqual([]);
});

test('a manual without the lab says so in both languages, and lacks nothing else', () => {
  const without = manualFiles();
  expect([...files.keys()].filter((name) => !without.has(name))).toEqual(['flaky-lab.zip']);
  for (const page of pages) expect(without.get(page), page).not.toContain('href="flaky-lab.zip"');
  expect(without.get('go-tutorial.html')).toContain('<strong>not on this site</strong>');
  expect(without.get('go-tutorial-zh.html')).toContain('<strong>本站不提供</strong>');
});

test('a page that the home page does not list comes last in the navigation', () => {
  const groups = groupsOf([
    pageOf('a.md', '# Added'),
    pageOf('b.md', '# Listed'),
    pageOf('index.md', '# Home\n\n### First\n\n- [B](b.md)\n- [Gone](gone.md)'),
  ]);
  expect(groups.map(({ name, pages }) => [name, ...pages.map(({ title }) => title)])).toEqual([
    ['First', 'Listed'],
    ['More', 'Added'],
  ]);
});

test('anchors are those of GitHub, HTML stays text, and a source file is named by its path', () => {
  const text =
    "# It's `x`\n\n## Twice\n\n## Twice\n\nA <b>tag</b> and [rules](../../crate/raft/src/raft/rule.rs).";
  const { sections } = pageOf('a.md', text);
  expect(sections.map(({ id }) => id)).toEqual(['its-x', 'twice', 'twice-1']);
  expect(sections[2]!.html).toContain(
    '<p>A &lt;b&gt;tag&lt;/b&gt; and rules (<code>crate/raft/src/raft/rule.rs</code>).</p>',
  );
});

const search = searchIn(manualEntries());

test.for(['salt', 'SALT', 'What is a salt?', 'sallt'])('a search for "%s" leads with the salt', (query) => {
  const [first] = search(query);
  expect(first!.heading).toBe('The salt');
  expect(first!.excerpt[1]).toBe('salt');
  expect(first!.excerpt.join('')).toContain('secret');
});

test('a search for "consensus" leads with its definition in the glossary', () => {
  expect(search('consensus')[0]!.id).toBe('glossary.html#consensus');
  expect(textOf('debugger.html')).toContain('<a href="../glossary.html">Glossary</a>');
});

test.for([
  ['grading', /^((teaching|exercises|course-tests|steps)\.html|commands\.html#grade$)/, /grad/i],
  ['golang', /^(go(-reference)?\.html|debug\.html#with-go)/, /Go/],
  ['figure 8', /^(rules|checks)\.html/, /Figure 8/],
  ['Fig. 8', /^(rules|checks)\.html/, /Figure 8/],
] as const)('a search for "%s" leads to its subject', ([query, page, words]) => {
  const [first] = search(query);
  expect(first!.id.replace('manual/', '')).toMatch(page);
  expect(`${first!.heading} ${first!.excerpt[1] ?? ''}`).toMatch(words);
});

test('the manual names the package without a version, and its address is safe in a shell', () => {
  const named = pages.flatMap((page) => textOf(page).match(/raft-playground[-\d.]+tgz/g) ?? []);
  expect(new Set(named)).toEqual(new Set([PACKAGE_FILE]));
  expect(packageAddress('https://example.org/~a b/$(x);/index.html?y#z')).toBe(
    `https://example.org/%7Ea%20b/%24%28x%29%3B/${PACKAGE_FILE}`,
  );
});

test('a search for punctuation or an unknown word finds nothing', () => {
  for (const query of ['', ' ', '(.*[', 'qqqqzzzz']) expect(search(query), query).toEqual([]);
});

test('the table of versions agrees with the build', () => {
  const { chrome, firefox, safari } = OLDEST_BROWSERS;
  expect(textOf('versions.html')).toContain(
    `Chrome and Edge ${chrome}, Firefox ${firefox}, Safari ${safari}`,
  );
  expect(textOf('versions.html')).toContain(`Node ${OLDEST_NODE}`);
});

test('the manual and the README name one version of Node', () => {
  const texts = [...pages.map(textOf), readFileSync(new URL('../../README.md', DOCS), 'utf8')];
  const named = texts.flatMap((text) => text.match(/(?<=Node )\d+(\.\d+)?/g) ?? []);
  expect(new Set(named)).toEqual(new Set([String(OLDEST_NODE)]));
});
