/** Lists each submitter (one person's uploads) with its row of the class list, or the rows to choose from. */
import { indexBy } from '../names/index-by';
import type { ClassTable, Student } from './class-table';
import type { Chosen } from '../students/hand-matches';
import { areTwoAccounts, type Submitter } from '../students/submitters';
import type { Recipient } from '../students/teams';

export interface MatchedWork {
  submitter: Submitter;
  /** Null without a row. */
  recipient: Recipient | null;
  /** What the work earns in its row, or by itself. */
  earned: number;
  isByHand: boolean;
  /** A classmate's name that is in the files, or was before the student corrected it. */
  classmateName: string | undefined;
  /** Whether its total waits for the teacher. */
  waits: boolean;
  candidates: Recipient[];
  /** Why even a single candidate may be the wrong one. */
  caution: string | undefined;
  /** The student's, as in the class table. */
  label: string;
}

export function matchedWorkIn({ students }: ClassTable, hasList: boolean): MatchedWork[] {
  const bySubmitter = indexBy(students, ({ submitters }) => submitters);

  return Array.from(bySubmitter, ([submitter, own]) => {
    const recipient = recipientOf(own);
    const isByHand = own[0]!.matchedByHand.includes(submitter.key);
    const borrowed = own.flatMap(({ withClassmateName }) => withClassmateName);
    const classmateName = borrowed.find(({ key }) => key === submitter.key)?.name;

    const lacksRow = hasList && recipient === null && !isByHand;
    const waits = classmateName !== undefined || lacksRow || submitter.namesakes.length > 0;
    const candidates = recipient ? [recipient] : own[0]!.candidates;
    const { earned, caution, label } = own[0]!;
    return { submitter, recipient, earned, isByHand, classmateName, waits, candidates, caution, label };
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
    .filter(
      ({ waits, classmateName, caution }) => waits && classmateName === undefined && caution === undefined,
    )
    .filter(({ candidates }) => candidates[0]!.entries.every((entry) => byEntry.get(entry)!.length === 1))
    .map(({ submitter, candidates }) => [submitter, candidates[0]!]);
}

/** Each group of uploads with one name that may be one student's or several students'. */
export function namesakesIn(all: readonly MatchedWork[]): Submitter[][] {
  const groups = new Set(all.map(({ submitter }) => submitter.namesakes));
  return [...groups].filter(({ length }) => length > 0);
}

/** The other account that has this row. It has to leave if the work moves there. */
export function occupantOf(
  { entries }: Recipient,
  { submitter }: MatchedWork,
  all: readonly MatchedWork[],
): MatchedWork | undefined {
  const hasRow = ({ recipient }: MatchedWork): boolean =>
    entries.length === 1 && recipient?.entries.length === 1 && recipient.entries[0] === entries[0];
  return all.find((other) => hasRow(other) && areTwoAccounts(submitter, other.submitter));
}

/** Moves the work to a row. Another account there gets the work's former row, or else waits. */
export function movedTo(recipient: Recipient, work: MatchedWork, all: readonly MatchedWork[]): Chosen[] {
  const occupant = occupantOf(recipient, work, all);
  const moved: Chosen = [work.submitter, recipient];
  return occupant ? [[occupant.submitter, work.recipient], moved] : [moved];
}
