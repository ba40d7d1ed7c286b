/** The Go files that a test binary was built from, as they are on disk. */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { relative } from 'node:path';
import { readSource } from '../go/read-source';

const slashed = (path: string): string => path.replaceAll('\\', '/');

function hashOf(files: readonly { name: string; text: string }[]): string {
  const hash = createHash('sha256');
  for (const { name, text } of files) hash.update(JSON.stringify([name, text.replaceAll('\r\n', '\n')]));
  return hash.digest('hex').slice(0, 16);
}

export class Code {
  readonly #paths: Set<string>;
  /** By absolute paths. */
  readonly texts: Record<string, string>;
  /** The same on every machine, wherever the folder lies and whichever line ends Git has given it. */
  readonly hash: string;
  /** The same for the `_test.go` files alone. */
  readonly testsHash: string;

  constructor(folder: string, texts: Record<string, string>) {
    const files = Object.entries(texts)
      .map(([path, text]) => ({ path, name: slashed(relative(folder, path)), text }))
      .sort((one, other) => (one.name < other.name ? -1 : 1));
    this.texts = texts;
    this.hash = hashOf(files);
    this.testsHash = hashOf(files.filter(({ name }) => name.endsWith('_test.go')));
    this.#paths = new Set(files.map(({ path }) => slashed(path)));
  }

  static read(folder: string, files: readonly string[]): Code {
    const onDisk = files.filter((file) => existsSync(file));
    return new Code(folder, Object.fromEntries(onDisk.map((file) => [file, readSource(file)])));
  }

  /** Whether a path in a stack trace is one of these files, and not part of Go or of a downloaded module. */
  has(path: string): boolean {
    return this.#paths.has(slashed(path));
  }
}
