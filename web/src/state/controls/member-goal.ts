/** Which part each replica has in the cluster, and which it will have once the user's changes have happened. */
import { signal } from '@preact/signals';
import { isDeposed, leaderRow, membershipOf, replicaName } from '../../engine/protocol/packed';
import type { Frame, Stamped } from '../../engine/protocol/protocol';
import { actions, isReopening, runsSeen } from '../run/run';
import { memberOf, type Member } from './roles';

export type MemberRole = 'voter' | 'learner' | 'none';

/** The new parts of some replicas, by name. */
export type Edit = Record<string, MemberRole>;

/** A replica's part once a joint configuration has ended. */
const PARTS: Record<Member, MemberRole> = {
  voter: 'voter',
  both: 'voter',
  learner: 'learner',
  old: 'none',
  outside: 'none',
};

export const currentPartOf = (now: Frame, row: number): MemberRole => PARTS[memberOf(membershipOf(now, row))];

/** A replica's part once the change that the cluster knows of has finished. */
export function goalPartOf(now: Frame, row: number): MemberRole {
  if (!now.memberGoal) return currentPartOf(now, row);

  const { voters, learners } = now.memberGoal;
  if ((voters >>> row) & 1) return 'voter';
  return (learners >>> row) & 1 ? 'learner' : 'none';
}

/** A replica's part once the waiting edit has happened too. */
export const wantedPartOf = (now: Frame, row: number): MemberRole =>
  waitingEdit(now)?.[replicaName(row)] ?? goalPartOf(now, row);

export const hasReadyLeader = (now: Frame): boolean =>
  now.memberGoal?.hasReadyLeader === true && !isDeposed(now, leaderRow(now));

/** Tells the actions of a run apart, also after it was replayed. */
export const keyOf = ({ at, action }: Stamped): string => JSON.stringify([at, action]);

/** An edit that the leader could not take yet: when it was asked for, and after which actions. */
const waiting = signal<{ edit: Edit; at: number; after: string[] } | null>(null);

/** Undefined before its click, and on a branch that does not have that click. */
export function waitingEdit({ now }: Frame): Edit | undefined {
  if (waiting.value === null) return undefined;

  const { edit, at, after } = waiting.value;
  const taken = actions.value;
  const hasSamePast = after.every((key, nth) => taken[nth] && keyOf(taken[nth]) === key);
  const nextAt = taken[after.length]?.at ?? Infinity;
  return now >= at && hasSamePast && nextAt >= at ? edit : undefined;
}

export function addToWaitingEdit(now: Frame, edit: Edit): void {
  waiting.value = { edit: { ...waitingEdit(now), ...edit }, at: now.now, after: actions.peek().map(keyOf) };
}

export function endWaiting(): void {
  waiting.value = null;
}

runsSeen.subscribe(() => {
  if (!isReopening.peek()) endWaiting();
});
