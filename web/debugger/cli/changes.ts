/**
 * Notices saves by reading files again and again. `fs.watch` would miss some: it follows a folder's inode and not its
 * name, and it may hear nothing from a network folder, Docker's mounts or WSL2's `/mnt/c`.
 */
import { setTimeout as pause } from 'node:timers/promises';

/** Between two reads, in ms. */
const INTERVAL = 300;
/** Editors write a file in several steps, so a change has to last this long. In ms. */
const SETTLING_TIME = 100;

/** Waits until `read` has settled on another state than `seen`, and returns that state. */
export async function nextChange(read: () => Promise<string>, seen: string | null): Promise<string> {
  for (let before = seen; ;) {
    const now = await read();
    if (now !== seen && now === before) return now;
    before = now;
    await pause(now === seen ? INTERVAL : SETTLING_TIME);
  }
}
