/** Reads one of the user's Go files. */
import { readFileSync, statSync } from 'node:fs';
import { tooLarge } from '../../../src/files/decoded';
import { why } from '../../../cli/files';
import { Failure } from '../../../cli/status';

/** Leaves room for generated code, which can have several megabytes. */
const MAX_SOURCE_BYTES = 50_000_000;

export function readSource(path: string): string {
  try {
    const stats = statSync(path);
    // Reading a pipe would never end.
    if (!stats.isFile()) throw new Error('it is not a file');
    if (stats.size > MAX_SOURCE_BYTES) throw new Error(`it ${tooLarge(MAX_SOURCE_BYTES)}`);

    return readFileSync(path, 'utf8');
  } catch (failure) {
    throw new Failure(`cannot read ${path}: ${why(failure)}`);
  }
}
