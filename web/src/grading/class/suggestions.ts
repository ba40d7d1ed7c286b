/** Lists each piece of work with its row, or with the rows that the teacher can choose from. */
import { indexBy } from './index-by';
import type { Sheet, Student } from './sheet';
import type { Submitter } from './submitters';
import type { Recipient } from './teams';

export interface MatchedWork {
  submitter: Submitter;
  /** Null without a row. */
  recipient: Recipient | null;
  /** What the work earns in its row, or by itself. */
  earned: number;
  isByHand: boolean;
  hasClassmateName: boolean;
  /** Whether its total waits for the teacher. */
  waits: boolean;
  candidates: Recipient[];
}

export function matchedWorkIn({ students }: Sheet, hasRoster: boolean): MatchedWork[] {
  const bySubmitter = indexBy(students, ({ submitters }) => submitters);

  return Array.from(bySubmitter, ([submitter, own]) => {
    const recipient = recipientOf(own);
    const isByHand = own[0]!.matchedByHand.includes(submitter.key);
    const hasClassmateName = own.some(({ withClassmateName }) => withClassmateName.includes(submitter.key));

    const waits = hasClassmateName || (hasRoster && recipient === null && !isByHand);
    const candidates = recipient ? [recipient] : own[0]!.candidates;
    return { submitter, recipient, earned: own[0]!.earned, isByHand, hasClassmateName, waits, candidates };
  });
}

function recipientOf(students: readonly Student[]): Recipient | null {
  const entries = students.flatMap(({ entry }) => entry ?? []);
  if (entries.length === 0) return null;
  return entries.length === 1 ? { entries } : { entries, team: entries[0]!.team! };
}

/** The suggestions that one click confirms: each has a single candidate, whose row no other work has or wants. */
export function singleSuggestions(all: readonly MatchedWork[]): [Submitter, Recipient][] {
  const singles = all.filter(({ candidates }) => candidates.length === 1);
  const byEntry = indexBy(singles, ({ candidates }) => candidates[0]!.entries);

  return singles
    .filter(({ waits, hasClassmateName }) => waits && !hasClassmateName)
    .filter(({ candidates }) => candidates[0]!.entries.every((entry) => byEntry.get(entry)!.length === 1))
    .map(({ submitter, candidates }) => [submitter, candidates[0]!]);
}
