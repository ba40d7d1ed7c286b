/** What a search finds in a student's program, beyond what every search finds. */
import type { FindingReport, InTests, ObstacleReport, Trigger } from '../core/pkg/raft_debugger.js';
import type { SourceLocation } from '../../src/engine/playback/events';
import type * as common from '../../src/grading/report';

export interface Report extends common.Report {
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

export interface SearchResult<Found> extends common.SearchResult<Found> {
  obstacle?: ObstacleReport;
  /** All bugs, the most likely first. */
  bugs?: Bug<Found>[];
  /** Whether a stored schedule still fails, but no longer with its own bug. */
  isAnotherBug?: boolean;
}

export const NO_CONSEQUENCE = 'This run lost no committed entry, but another run could.';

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

/** The line to look at first: the one with the mistake, if the bug only surfaced at the finding's own line. */
export const blamedPlace = ({ place, also, blamesAlso }: FindingReport): SourceLocation | undefined =>
  blamesAlso === true && also ? also[1] : place;
