/** What a search for bugs finds, and its sentences. */
import type {
  ActionLine,
  FindingReport,
  InTests,
  ObstacleReport,
  SearchVerdict,
  Trigger,
} from '../engine/pkg/raft_playground.js';
import type { SourceLocation } from '../engine/playback/events';
import type { Stamped } from '../engine/protocol';

/** A small schedule, what it breaks first, and the consequence that follows. */
export interface Report {
  replicas: number;
  actions: Stamped[];
  /** The finding and its consequence, under the keys that kept tests and files have. */
  fault: FindingReport;
  harm?: FindingReport;
  /** How the tests of the program's course would show it. */
  inTests?: InTests;
  /** What the run has shown about the bug, for `fullReportOf`. Only the core and replays read this text. */
  evidence?: string;
}

/** One of the bugs that a search lists. */
export interface Bug<Found> {
  found: Found;
  /** The other findings that came after it in any schedule, without their lines. */
  later: FindingReport[];
  isShrunk: boolean;
  /** What it takes to happen. A bug from a link or a file has none. */
  trigger?: Trigger;
  /** Other lines with the same mistake. */
  otherPlaces?: SourceLocation[];
}

export interface SearchResult<Found> {
  result: SearchVerdict;
  /** Why the program does not compile, or was not tried. */
  obstacle?: ObstacleReport;
  /** The top bug. */
  found: Found | null;
  /** All bugs, the most likely first. The search on our replicas ends at its first, and has no list. */
  bugs?: Bug<Found>[];
  /** Whether a stored schedule still fails, but no longer with its own bug. */
  isAnotherBug?: boolean;
  /** What the result rests on, and what it does not cover. */
  notes: string[];
  /** False if a schedule was cut short or missed its case, so that a pass says little. */
  isComplete: boolean;
}

/** "Not tried" */
export const headingOf = (result: SearchVerdict): string =>
  result.replace(/^./, (first) => first.toUpperCase());

/** Hears how many schedules have been tried, and then the name of the finding whose schedule is being shrunk. */
export type OnProgress = (progress: { tried: number } | { shrinking: string }) => void;

/** A finding's name is its stored identity, and all that a saved schedule has of its kind. */
export const isStall = ({ name }: Pick<FindingReport, 'name'>): boolean => name === 'Agreement';

export interface Line extends ActionLine {
  finding?: FindingReport;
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

export const NO_CONSEQUENCE = 'This run lost no committed entry, but another run could.';

/** The sentences after these words are about that run. */
export const FAILS_WITHOUT_FAULTS = 'fails even in a run without faults.';

export const ALSO_AT = 'Another run shows the same bug at';

export const MAY_FOLLOW =
  'These findings came after this bug, in this schedule or another. They may just be its consequences, so fix the bug first:';

/** A finding of one of these is a consequence itself. */
const OF_CONSEQUENCES: readonly Report['fault']['rule'][] = [
  ...(['ReadFresh', 'Progress', 'Linearizable', 'WriteOnce', 'ReplyToOwnCommand', 'StateTrimmed'] as const),
  ...(['HandlerAnswers', 'RetryIsSame', 'MaybeAfterRetry', 'FindsLeader', 'ReadIndexFresh'] as const),
];

/** Whether its finding is a rule of one step, without any consequence after it. */
export const lacksConsequence = ({ fault: { rule }, harm }: Report): boolean =>
  rule !== undefined && !OF_CONSEQUENCES.includes(rule) && harm === undefined;

/** "replica.py:239 in commit, from replica.py:213 in advance_commit" */
export const placeWithCallers = (place: SourceLocation): string =>
  // The call that starts the program tells nothing.
  [place, ...(place.callers ?? []).filter((caller) => caller.function !== '<module>')]
    .map(({ file, line, function: name }) => `${file}:${line}${name === undefined ? '' : ` in ${name}`}`)
    .join(', from ');

/** How far a search got before a person stopped it. A search that repeats one schedule has no total. */
export function stoppedAfter(tried: number, total: number): string {
  if (total === 0) return 'Stopped before the end.';
  return `Stopped after ${tried.toLocaleString('en')} of ${total.toLocaleString('en')} schedule${total === 1 ? '' : 's'}.`;
}

/** The line to look at first: the one with the mistake, if the bug only surfaced at the finding's own line. */
export const blamedPlace = ({ place, also, blamesAlso }: FindingReport): SourceLocation | undefined =>
  blamesAlso === true && also ? also[1] : place;
