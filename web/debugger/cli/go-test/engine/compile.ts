/** `go test -c`, on Go's library with our patches. */
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { simulatedLibrary, type LibraryOverlay } from '../../../runtimes/go/sim/library';
import type { Toolchain } from '../../go/toolchain';

export interface Target {
  GOOS: string;
  GOARCH: string;
}

export interface Compilation {
  go: Toolchain;
  folder: string;
  /** A temporary folder, which must outlive the binary. */
  work: string;
  target: Target;
  race: boolean;
  /** The settings with which Go finds the packages. */
  env: NodeJS.ProcessEnv;
  /** Further arguments for Go, such as build tags. */
  flags: string[];
}

export type Compiled =
  | { kind: 'compiled'; path: string }
  /** Our patches do not fit this Go or this system. */
  | { kind: 'misfit'; output: string }
  | { kind: 'failed'; output: string };

/** Our patches of Go's library, by absolute paths. */
export function libraryFor(go: Toolchain, system: string): LibraryOverlay {
  const inLibrary = (path: string): string => join(go.root, 'src', path);
  const textOf = (path: string): string =>
    existsSync(inLibrary(path)) ? readFileSync(inLibrary(path), 'utf8') : '';
  const library = simulatedLibrary(system, textOf);
  if ('misfit' in library) return library;
  // Go compiles the full path of an overlaid file into its package, but leaves GOROOT out of the key in its build cache.
  // A Go in another folder would reuse the old paths, by which the simulation tells Go's library from the user's code.
  const cacheKey = `\n// GOROOT: ${JSON.stringify(go.root)}\n`;
  const files: Record<string, string> = {};
  for (const [path, text] of Object.entries(library.files)) files[inLibrary(path)] = text + cacheKey;
  return { files };
}

/** Returns the file for `-overlay`, and the copy that stands for each path. */
export function writeOverlay(
  folder: string,
  files: Record<string, string>,
): { overlay: string; copies: Record<string, string> } {
  const copies: Record<string, string> = {};
  for (const [nth, [path, text]] of Object.entries(files).entries()) {
    copies[path] = join(folder, `${nth}.go`);
    writeFileSync(copies[path], text);
  }
  const overlay = join(folder, 'overlay.json');
  writeFileSync(overlay, JSON.stringify({ Replace: copies }));
  return { overlay, copies };
}

/** `edited` has the user's files that have changed, by absolute paths. */
export async function compile(compilation: Compilation, edited: Record<string, string>): Promise<Compiled> {
  const { go, folder, work, target, race, env, flags } = compilation;
  const library = libraryFor(go, target.GOOS);
  if ('misfit' in library) return { kind: 'misfit', output: `${library.misfit} has changed` };

  const own = mkdtempSync(join(work, 'tests-'));
  const { overlay, copies } = writeOverlay(own, { ...library.files, ...edited });
  const path = join(own, target.GOOS === 'windows' ? 'tests.exe' : 'tests');
  const forRace = race ? ['-race'] : [];
  const args = [
    'test',
    '-c',
    '-vet=off',
    '-ldflags=-s -w',
    ...forRace,
    ...flags,
    '-overlay',
    overlay,
    '-o',
    path,
    '.',
  ];
  const { isOk, output } = await go.run(args, {
    cwd: folder,
    env: { ...env, ...target, CGO_ENABLED: race ? '1' : '0' },
  });
  if (isOk) return { kind: 'compiled', path };

  // Go's errors name our copies, by their full paths or from the working directory.
  let named = output;
  let isInLibrary = false;
  for (const [original, copy] of Object.entries(copies)) {
    for (const name of [relative(folder, copy), copy]) {
      isInLibrary ||= original in library.files && named.includes(`${name}:`);
      named = named.replaceAll(`${name}:`, () => `${relative(folder, original)}:`);
    }
  }
  return { kind: isInLibrary ? 'misfit' : 'failed', output: named };
}
