/** Notices saves in a folder of Go. */
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { nextChange } from '../changes';
import { sourcesOf } from './sources';

/**
 * The texts count, because some file systems keep times only to two seconds. The times count too, so that a save
 * without an edit repeats a build that has failed.
 */
export async function stateOf(folder: string): Promise<string> {
  try {
    const sources = await sourcesOf(folder);
    const stats = await Promise.all(Object.keys(sources).map((file) => stat(join(folder, file))));
    return JSON.stringify([sources, stats.map(({ mtimeMs }) => mtimeMs)]);
  } catch (failure) {
    return String(failure);
  }
}

/** Waits until the folders have settled in another state than `seen`, and returns that state. */
export function nextSave(folders: string | string[], seen: string | null): Promise<string> {
  return nextChange(async () => (await Promise.all([folders].flat().map(stateOf))).join(), seen);
}
