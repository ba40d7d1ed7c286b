/** What a search for bugs finds, and its sentences. */
import { plural } from '../engine/words/grammar';
import type { ActionLine } from '../engine/pkg/raft_playground.js';
import type { SourceLocation } from '../engine/playback/events';
import type { Stamped } from '../engine/protocol/protocol';

/** Something that went wrong in a run. */
export interface Finding {
  name: string;
  /** In µs. */
  at: number;
  text: string;
}

/** A small schedule, what it breaks first, and the consequence that follows. */
export interface Report {
  replicas: number;
  actions: Stamped[];
  /** The finding and its consequence, under the keys that kept tests and files have. */
  fault: Finding;
  harm?: Finding;
}

export interface SearchResult<Found> {
  result: 'broken' | 'nothing broke' | 'does not compile' | 'not tried';
  /** Why the program does not compile, or was not tried. */
  obstacle?: { text: string; place?: SourceLocation };
  /** The top bug. */
  found: Found | null;
  /** What the result rests on, and what it does not cover. */
  notes: string[];
  /** False if a schedule was cut short or missed its case, so that a pass says little. */
  isComplete: boolean;
}

/** "Not tried" */
export const headingOf = (result: SearchResult<unknown>['result']): string =>
  result.replace(/^./, (first) => first.toUpperCase());

/** Hears how many schedules have been tried, and then the name of the finding whose schedule is being shrunk. */
export type OnProgress = (progress: { tried: number } | { shrinking: string }) => void;

/** A finding's name is its stored identity, and all that a saved schedule has of its kind. */
export const isStall = ({ name }: Pick<Finding, 'name'>): boolean => name === 'Agreement';

export interface Line extends ActionLine {
  finding?: Finding;
}

/**
 * The core's lines for the actions, with the finding and its consequence, in the order of time. A lack of progress only
 * shows after the last action, so there the finding `isLast`.
 */
export function linesOf({ fault, harm }: Report, actions: ActionLine[], isLast = isStall(fault)): Line[] {
  const findings = [fault, harm ?? []]
    .flat()
    .map((finding) => ({ at: finding.at, text: finding.text, finding }));
  const inOrder = (lines: Line[]) => lines.toSorted((one, other) => one.at - other.at);
  if (isLast) return [...inOrder(actions), ...findings];
  return inOrder([...actions.filter(({ at }) => at <= (harm ?? fault).at), ...findings]);
}

/** A targeted schedule makes sure that its case is reached. A random one cannot. */
export const MAY_BE_HIDDEN = 'A timing change alone can hide a bug from a schedule, so search again.';

/** How far a search got before a person stopped it. A search that repeats one schedule has no total. */
export function stoppedAfter(tried: number, total: number): string {
  if (total === 0) return 'Stopped before the end.';
  return `Stopped after ${tried.toLocaleString('en')} of ${plural(total, 'schedule')}.`;
}
