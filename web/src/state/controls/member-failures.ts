/** Tells the user when a change of members that the leader had accepted does not happen. */
import { isMemberChange, replicaName, rowsOf } from '../../engine/protocol/packed';
import type { Frame, Stamped } from '../../engine/protocol/protocol';
import { actions, ask, frame, isReopening, notifyAboutRun, runsSeen } from '../run/run';
import { goalPartOf, hasReadyLeader, keyOf, waitingEdit, type MemberRole } from './member-goal';

interface Asked {
  /** The part that each replica is to have, by row. */
  parts: MemberRole[];
  firstEvent: number;
  /** False once it has happened, or the user knows that it has not. */
  isOpen: boolean;
}

/** The changes that were not refused at once, by their actions. So undo and other branches need no care. */
const asked = new Map<string, Asked>();

runsSeen.subscribe(() => {
  if (!isReopening.peek()) asked.clear();
});

/** Watches the change of an action that was taken in the frame `before`. */
export function watchChange(action: Stamped, parts: MemberRole[], before: Frame): void {
  asked.set(keyOf(action), { parts, firstEvent: before.events, isOpen: true });
}

/** On another branch, the same action may have been accepted. */
export function forgetChange(action: Stamped): void {
  asked.delete(keyOf(action));
}

/** The last change up to this moment, if it is still open. */
export function lastAsked({ now }: Frame): Asked | undefined {
  const isAsked = (one: Stamped): boolean =>
    one.at <= now && isMemberChange(one.action) && asked.has(keyOf(one));

  const last = actions.peek().findLast(isAsked);
  const change = last && asked.get(keyOf(last));
  return change?.isOpen ? change : undefined;
}

/** It no longer matters what becomes of a replica for which the user has since chosen another part. */
export function isHeadingFor({ parts }: Asked, now: Frame): boolean {
  const later = waitingEdit(now) ?? {};
  return rowsOf(now).every(
    (row) => replicaName(row) in later || goalPartOf(now, row) === (parts[row] ?? 'none'),
  );
}

/** `reason` is a sentence without its period. */
export function notifyFailure(reason: string | null): void {
  notifyAboutRun(`The members did not change as you asked. ${reason ?? 'The leader was replaced first'}.`);
}

export function report(change: Asked, reason: string | null): void {
  change.isOpen = false;
  notifyFailure(reason);
}

async function reportWithReason(change: Asked): Promise<void> {
  change.isOpen = false;
  const answer = await ask({ type: 'change-failure', from: change.firstEvent });
  if (answer?.type === 'change-failure') report(change, answer.text);
}

frame.subscribe((now) => {
  // Without a leader, nobody knows yet which configuration will last.
  if (!now?.memberGoal || !hasReadyLeader(now)) return;

  // At the time of a change, the frame may be from before it or after it.
  const change = lastAsked(now);
  if (!change || actions.peek().some(({ at, action }) => at === now.now && isMemberChange(action))) return;

  if (!isHeadingFor(change, now)) void reportWithReason(change);
  else if (now.memberGoal.isSettled) change.isOpen = false;
});
