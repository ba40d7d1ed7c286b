/** The names that learning platforms give to uploads, as `crate/uploads` reads them. The core must be loaded. */
import { read_uploads, type Upload } from '../../../engine/pkg/raft_playground.js';
import { segmentsOf } from './gradescope-metadata';

/** Reads all names in one folder, because they explain each other. Undefined for a name that is no upload. */
export function uploadsIn(folder: string, names: readonly string[]): (Upload | undefined)[] {
  return read_uploads(folder, [...names]);
}

/** Blackboard adds a text file about each attempt. */
export function isReceipt(path: string): boolean {
  const [upload] = uploadsIn('', segmentsOf(path).slice(-1));
  return upload?.platform === 'Blackboard' && upload.ownName === '.txt';
}
