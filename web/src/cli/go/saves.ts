/**
 * Notices saves in a folder of Go by reading it again and again. `fs.watch` would miss some: it follows the folder's
 * inode and not its name, and it may hear nothing from a network folder, Docker's mounts or WSL2's `/mnt/c`.
 */
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { sourcesOf } from './sources';

/** Between two reads, in ms. */
const INTERVAL = 300;
/** Editors write a file in several steps, so a change has to last this long. In ms. */
const SETTLING_TIME = 100;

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
export async function nextSave(folders: string | string[], seen: string | null): Promise<string> {
  for (let before = seen; ;) {
    const now = (await Promise.all([folders].flat().map(stateOf))).join();
    if (now !== seen && now === before) return now;
    before = now;
    await pause(now === seen ? INTERVAL : SETTLING_TIME);
  }
}
