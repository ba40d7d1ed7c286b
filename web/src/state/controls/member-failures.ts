/**
 * A leader can accept a change of members, and then fail to finish it. This module compares each frame with the last
 * accepted change, and tells the user once if that change is lost. Only `members.ts` calls it.
 */
import { isMemberChange, replicaName, rowsOf } from '../../engine/protocol/packed';
import type { Frame, Stamped } from '../../engine/protocol/protocol';
import { actions, ask, frame, isReopening, notifyAboutRun, runsSeen } from '../run/run';
import { goalPartOf, hasReadyLeader, keyOf, waitingEdit, type MemberRole } from './member-goal';

interface PendingChange {
  key: string;
  /** The part that each replica is to have, by row. */
  parts: MemberRole[];
  /** The number of the first event that can say why the change failed. */
  firstEvent: number;
}

/**
 * The accepted changes, by their actions' keys, so that undo and other branches need no care. A change has ended once
 * it has happened, or the user knows that it has not.
 */
const accepted = new Map<string, PendingChange | 'ended'>();

/** Notes that the leader has accepted `action`, which the user took in the frame `before`. */
export function noteAccepted(action: Stamped, parts: MemberRole[], before: Frame): void {
  // From now on, only the new change is compared, so this is the last chance to report the one before it.
  const earlier = pendingChange(before, action);
  if (earlier && isLost(earlier, before)) {
    accepted.set(earlier.key, 'ended');
    notifyFailure(null);
  }

  const key = keyOf(action);
  accepted.set(key, { key, parts, firstEvent: before.events });
}

/** On another branch, the same action may have been accepted. */
export function noteRefused(action: Stamped): void {
  accepted.delete(keyOf(action));
}

/** `reason` is a sentence without its period. */
export function notifyFailure(reason: string | null): void {
  notifyAboutRun(`The members did not change as you asked. ${reason ?? 'The leader was replaced first'}.`);
}

/** The last accepted change up to this frame, unless it has ended. */
function pendingChange({ now }: Frame, except?: Stamped): PendingChange | undefined {
  const isAccepted = (one: Stamped): boolean =>
    one !== except && one.at <= now && isMemberChange(one.action) && accepted.has(keyOf(one));

  const last = actions.peek().findLast(isAccepted);
  const change = last && accepted.get(keyOf(last));
  return change === 'ended' ? undefined : change;
}

/** Whether the cluster is heading for other members than this change asks for. */
function isLost({ parts }: PendingChange, now: Frame): boolean {
  // It no longer matters what becomes of a replica for which the user has since chosen another part.
  const chosenSince = waitingEdit(now) ?? {};
  const rows = rowsOf(now).filter((row) => !(replicaName(row) in chosenSince));

  return rows.some((row) => goalPartOf(now, row) !== (parts[row] ?? 'none'));
}

async function notifyWithReason({ firstEvent }: PendingChange): Promise<void> {
  const answer = await ask({ type: 'change-failure', from: firstEvent });
  if (answer?.type === 'change-failure') notifyFailure(answer.text);
}

function compareWithLastChange(now: Frame | null): void {
  // Without a leader, nobody knows yet which configuration will last.
  if (!now?.memberGoal || !hasReadyLeader(now)) return;

  // At the time of a change, the frame may be from before it or after it.
  const isAtChange = actions.peek().some(({ at, action }) => at === now.now && isMemberChange(action));
  const change = pendingChange(now);
  if (!change || isAtChange) return;

  const hasFailed = isLost(change, now);
  if (hasFailed || now.memberGoal.isSettled) accepted.set(change.key, 'ended');
  if (hasFailed) void notifyWithReason(change);
}

frame.subscribe(compareWithLastChange);

// Another run has other changes. But the same run is also opened again, such as to give it one more replica.
runsSeen.subscribe(() => {
  if (!isReopening.peek()) accepted.clear();
});
