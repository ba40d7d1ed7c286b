/** A `Change` is the end of one member's leadership. `causes.ts` uses these helpers to search the lines around it. */
import type { Advice, Cause } from '../advice/advice';
import { NEAR, type Cluster, type Fact, type Kind } from '../facts/facts';
import type { Leadership } from '../facts/leaders';
import type { LineIndex } from '../facts/line-index';
import { listed } from '../facts/words';

/** Why a leader was lost, with the lines that show it. */
export interface Finding {
  cause: Cause;
  /** One sentence. */
  why: string;
  evidence: (Fact | undefined)[];
  missing?: string | undefined;
  /** In place of the cause's usual advice. */
  help?: Advice | undefined;
  /** The fault began at `fault.from` or at any time after it. */
  isStartUnknown?: boolean;
  /** Who had the fault, and when, as far as the lines show. */
  fault?: { members: string[]; from: number; to?: number | undefined };
  /** The members that were down before this fault, and since when. */
  earlier?: { member: string; at: number }[];
}

/** The end of a leadership. */
export interface Change extends Leadership, LineIndex {
  next: Leadership | undefined;
  /** The first line that shows the cluster without this leader. */
  noticed: Fact;
}

/** How long before an election its cause may lie: Consul and Vault wait for up to 15 s. */
export const BEFORE = 20_000;

/** Two lines that one member writes for one event lie at most this many ms apart. */
export const SAME_MOMENT = 100;

/** The lines of a kind from `before` ms before the loss was noticed until `after` ms after it. */
export const around = (change: Change, kind: Kind, before = NEAR, after = NEAR) =>
  change.lines(kind, change.noticed.at - before, change.noticed.at + after);
export const by = (member: string | undefined) => (fact: Fact) => fact.self === member;
export const about = (member: string) => (fact: Fact) => fact.peer === member;
export const othersOf = ({ cluster, leader }: Change) =>
  cluster.members.filter((member) => member !== leader);

/** The leader's own lines at the moment at which it stepped down. */
export const atEnd = ({ ended, leader, lines }: Change, kind: Kind) =>
  ended ? lines(kind, ended.at - NEAR, ended.at + NEAR).filter(by(leader)) : [];

/** Whether the leader gave up before another was elected. */
export const endedFirst = ({ ended, next }: Change) =>
  ended !== undefined && ended.at <= (next?.began?.at ?? Infinity);

/** Names those of `members` whose log is not here, as the end of a sentence: "the logs of m2 and m3." */
export function missingLogs({ logged }: Cluster, members: string[]): string | undefined {
  const absent = members.filter((member) => !logged.includes(member));
  if (absent.length === 0) return undefined;
  return `the ${absent.length === 1 ? 'log' : 'logs'} of ${listed(absent)}.`;
}

/** Members are down until the first of them starts again. */
export function outage({ first }: Change, members: string[], from: number): NonNullable<Finding['fault']> {
  const starts = members.flatMap((member) => first('starts', member, from)?.at ?? []);
  return { members, from, to: starts.length > 0 ? Math.min(...starts) : undefined };
}

/** The first of the lines that show a member's connections closed, unless they worked again before the loss. */
export function closed(change: Change, member: string, since = BEFORE): Fact | undefined {
  const back = around(change, 'peer-back', since, 0).findLast(about(member))?.at ?? -Infinity;
  return around(change, 'peer-closed', since).find((fact) => fact.peer === member && fact.at > back);
}

/** Whether a member's log goes on after a time, without a new start. */
export function outlived({ first }: LineIndex, member: string, at: number): boolean {
  const start = first('starts', member, at - NEAR)?.at ?? Infinity;
  return (['ends', 'follower', 'candidate', 'pre-candidate'] as const).some(
    (kind) => (first(kind, member, at + NEAR)?.at ?? Infinity) < start - NEAR,
  );
}

/** Whether a member runs again between its last words and `to`. If its log ends with them, the others' logs show that. */
export function isBack({ lines, first }: LineIndex, { self, at }: Fact, to: number): boolean {
  if ((first('starts', self, at)?.at ?? Infinity) <= to) return true;

  const logEnd = first('ends', self, at)?.at ?? at;
  return (['peer-back', 'counts'] as const).some((kind) => lines(kind, logEnd + NEAR, to).some(about(self)));
}
