/** The links in `tests/stored/links.txt`, by name. */
import { readFileSync } from 'node:fs';
import { fragmentOf, readLink } from '../src/share/link';
import type { SharedRun } from '../src/share/shared-run';

const LINKS = readFileSync(new URL('./stored/links.txt', import.meta.url), 'utf8').split('\n');

export const storedLink = (name: string): string =>
  LINKS.find((line) => line.startsWith(`${name} `))!.split(' ')[2]!;

export async function changedLink(name: string, change: (run: SharedRun) => SharedRun): Promise<string> {
  const run = await readLink(storedLink(name));
  if ('place' in run) throw new Error(run.message);
  return fragmentOf(change(run));
}
