/** The manual and the README name files of both halves. */
import { existsSync, globSync, readFileSync, statSync } from 'node:fs';
import { expect, test } from 'vitest';
import { isSource, pageOf } from '../../../build/manual/markdown';

const ROOT = new URL('../../../../', import.meta.url);
const DOCS = new URL('web/docs/', ROOT);
const sources = globSync('*.md', { cwd: DOCS });

test('the source files that the manual names exist', () => {
  const paths = sources
    .flatMap((name) => pageOf(name, readFileSync(new URL(name, DOCS), 'utf8')).sections)
    .flatMap(({ links }) => links.filter(isSource));
  expect(paths.filter((path) => !existsSync(new URL(path, DOCS)))).toEqual([]);
});

test("the README's links work on a repository's page, and its animation is under 1 MB", () => {
  const readme = new URL('README.md', ROOT);
  const links = readFileSync(readme, 'utf8').match(/(?<=\]\()[^)]+/g) ?? [];
  expect(links).toContain('web/docs/stage.webp');
  expect(statSync(new URL('stage.webp', DOCS)).size).toBeLessThan(1_000_000);
  const local = links.filter((link) => !link.startsWith('https://'));
  expect(local.filter((link) => !existsSync(new URL(link, readme)))).toEqual([]);
});
