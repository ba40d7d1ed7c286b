/** The manual names source files of both halves. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { isSource, pageOf } from '../../../build/manual/markdown';

const DOCS = new URL('../../../docs/', import.meta.url);
const sources = readdirSync(DOCS).filter((name) => name.endsWith('.md'));

test('the source files that the manual names exist', () => {
  const paths = sources
    .flatMap((name) => pageOf(name, readFileSync(new URL(name, DOCS), 'utf8')).sections)
    .flatMap(({ links }) => links.filter(isSource));
  expect(paths.filter((path) => !existsSync(new URL(path, DOCS)))).toEqual([]);
});
