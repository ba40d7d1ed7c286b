/**
 * A difference is an answer or a draft that exists in two versions: one in this browser, and one in a file that the
 * student has dropped. The page suggests one version, but nothing changes until the student has chosen.
 */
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

const unsettled = signal<readonly Difference[]>([]);

export const differencesOf = (owner: Owner): Difference[] =>
  unsettled.value.filter((one) => one.owner === owner);

/** Each title has at most one difference. If several files differ from the browser, the best version is offered. */
export function addDifference(added: Difference): void {
  const existing = differencesOf(added.owner).find(({ title }) => title === added.title);
  // Compare the two files, with the earlier one in the browser's place.
  if (existing && suggestionFor({ browser: existing.file, file: added.file }).side === 'browser') return;
  unsettled.value = [...unsettled.peek().filter((one) => one !== existing), added];
}

interface Suggestion {
  side: Side;
  reason?: 'newer' | 'more complete';
}

/** Suggests the higher score, or else the later date. Undated work is from an earlier release, so it is older. */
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

  unsettled.value = unsettled.peek().filter((one) => !settled.includes(one));
  // The editor stores code outside `localStorage`, so the task list would not notice a change to it.
  rereadWork();
}
