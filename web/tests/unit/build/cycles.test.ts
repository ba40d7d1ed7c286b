/** Files of one folder may import each other, but a cycle across folders hides which part builds on which. */
import { globSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';

const SOURCE = new URL('../../../src/', import.meta.url);

type Imports = Map<string, string[]>;

/** Imports of types and imports on demand count too, since a reader must follow them as well. */
function importsOfSource(): Imports {
  const found = globSync('**/*.{ts,tsx}', { cwd: SOURCE, exclude: ['engine/*pkg/**'] });
  const files = new Set(found.map((file) => file.replaceAll('\\', '/')));
  const imports: Imports = new Map();

  for (const file of files) {
    const text = readFileSync(new URL(file, SOURCE), 'utf8');
    const paths = text.match(/(?<=\b(?:from |import |import\()\s*')\.[^']+/g) ?? [];
    const candidates = paths
      .map((path) => posix.join(posix.dirname(file), path))
      .flatMap((path) => [path, `${path}.ts`, `${path}.tsx`, `${path}/index.ts`]);
    imports.set(
      file,
      candidates.filter((candidate) => files.has(candidate)),
    );
  }
  return imports;
}

/** The files along the shortest chain of imports from `start` to `goal`. */
function shortestChain(imports: Imports, start: string, goal: string): string[] | undefined {
  // A map's iterator also visits what is added meanwhile.
  const chains = new Map([[start, [start]]]);
  for (const [file, chain] of chains) {
    if (file === goal) return chain;

    for (const next of imports.get(file) ?? []) {
      if (!chains.has(next)) chains.set(next, [...chain, next]);
    }
  }
  return undefined;
}

function cyclesAcrossFolders(imports: Imports): string[] {
  const cycles: string[] = [];
  for (const [file, imported] of imports) {
    for (const other of imported) {
      const wayBack = posix.dirname(other) !== posix.dirname(file) && shortestChain(imports, other, file);
      if (wayBack) cycles.push([file, ...wayBack].join(' → '));
    }
  }
  return cycles;
}

test('no files of the page import each other in a cycle across folders', () => {
  const imports = importsOfSource();

  expect(imports.get('engine/simulator.ts')).toContain('engine/run/timeline.ts');
  expect(cyclesAcrossFolders(imports)).toEqual([]);
});

test('a cycle is reported only if it leaves its folder', () => {
  const imports: Imports = new Map([
    ['a/one.ts', ['a/two.ts']],
    ['a/two.ts', ['a/one.ts', 'b/three.ts']],
  ]);
  expect(cyclesAcrossFolders(imports)).toEqual([]);

  imports.set('b/three.ts', ['a/one.ts']);
  expect(cyclesAcrossFolders(imports)).toContain('b/three.ts → a/one.ts → a/two.ts → b/three.ts');
});
