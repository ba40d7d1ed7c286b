/** Where a dropped submission and this browser disagree. Nothing changes until the student has chosen. */
import { signal } from '@preact/signals';
import { rereadWork } from '../../state/browser/saved-work';
import type { Owner } from './owner';

export type Side = 'browser' | 'file';

export interface Version {
  at: number | undefined;
  /** Only what the student may see, as in `score.ts`. */
  score: number;
}

export interface Difference extends Record<Side, Version> {
  owner: Owner;
  title: string;
  takeFile(): Promise<void> | void;
}

const open = signal<readonly Difference[]>([]);

export const differencesOf = (owner: Owner): Difference[] => open.value.filter((one) => one.owner === owner);

/** If several files differ in one task, the student compares the one that we would suggest. */
export function addDifference(added: Difference): void {
  const rival = differencesOf(added.owner).find(({ title }) => title === added.title);
  if (rival && suggestionFor({ browser: rival.file, file: added.file }).side === 'browser') return;
  open.value = [...open.peek().filter((one) => one !== rival), added];
}

interface Suggestion {
  side: Side;
  reason?: 'newer' | 'more complete';
}

/** A clock may be wrong, so a date only suggests. Work without a date is from an earlier release. */
export function suggestionFor({ browser, file }: Record<Side, Version>): Suggestion {
  if (browser.score !== file.score)
    return { side: file.score > browser.score ? 'file' : 'browser', reason: 'more complete' };

  const side = (file.at ?? 0) >= (browser.at ?? 0) ? 'file' : 'browser';
  const isKnown = file.at !== undefined && browser.at !== undefined && file.at !== browser.at;
  return isKnown ? { side, reason: 'newer' } : { side };
}

export async function settleDifferences(owner: Owner, sideOf: (one: Difference) => Side): Promise<void> {
  const settled = differencesOf(owner);
  for (const difference of settled) {
    if (sideOf(difference) === 'file') await difference.takeFile();
  }

  open.value = open.peek().filter((one) => !settled.includes(one));
  // The list must look up the code again, which the editor stores.
  rereadWork();
}
