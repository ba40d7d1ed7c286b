/**
 * Every control changes the members here.
 *
 * A leader works on one change, and forgets it when it accepts another. So while a change is pending, the next one names
 * all members, with the parts that the user has not touched. A leader refuses every change until its last configuration
 * is committed, so the next one waits on the page for that, and only then becomes an action.
 */
import { isFrozen, isLeader, leaderRow, replicaName, rowOf, rowsOf } from '../../engine/protocol/packed';
import type { Action, Frame } from '../../engine/protocol/protocol';
import { guard } from '../run/limits';
import { act, actions, actionsShown, frame, lastMove, playback } from '../run/run';
import { noteAccepted, noteRefused, notifyFailure } from './member-failures';
import {
  addToWaitingEdit,
  currentPartOf,
  endWaiting,
  goalPartOf,
  hasReadyLeader,
  waitingEdit,
  wantedPartOf,
  type Edit,
  type MemberRole,
} from './member-goal';
import { rulesOff } from './rules-off';

function editOf(action: Action): Edit {
  if (action.do === 'add') return { [action.replica]: action.as === 'learner' ? 'learner' : 'voter' };
  if (action.do === 'remove') return { [action.replica]: 'none' };
  return action.do === 'replace' ? { [action.replica]: 'none', [action.by]: 'voter' } : {};
}

/** Without these rules, the user wants to see two changes collide. */
const RULES_OF_CHANGES = ['ConfigInForceFromAppend', 'OneChangeAtATime', 'ChangeAfterOwnCommit'];

/** An exercise grades the very actions that the student has chosen. */
const keepsChangesApart = (): boolean =>
  guard.peek() !== null || rulesOff.peek().some((rule) => RULES_OF_CHANGES.includes(rule));

export interface MemberRequest {
  /** The action of a control for one replica. */
  action?: Action;
  edit?: Edit;
  /** The replica to ask instead of the leader. */
  ask?: string | undefined;
}

let lastRequest: Promise<unknown> = Promise.resolve();

/** Each request builds on the one before it. */
function inTurn<Answer>(request: () => Promise<Answer>): Promise<Answer> {
  const answer = lastRequest.then(actionsShown).then(request);
  lastRequest = answer.catch(() => null);
  return answer;
}

/** Returns why the change was refused, if it was. If it fails later, a notice says so. */
export const changeMembers = (request: MemberRequest): Promise<string | null> => inTurn(() => send(request));

async function send({ action, edit: chosen, ask: whom }: MemberRequest): Promise<string | null> {
  const now = frame.peek()!;
  const edit = { ...chosen, ...(action && editOf(action)) };
  const isApart = keepsChangesApart();

  const obstacle = isApart ? null : obstacleTo(now, whom);
  if (obstacle) return obstacle;

  if (!isApart && !whom) {
    // In the past, only an action can begin the new branch.
    if (now.now === now.end && shouldWait(now)) {
      addToWaitingEdit(now, edit);
      return null;
    }

    const holder = frozenHolderOf(now);
    if (holder !== undefined)
      return `${replicaName(holder)} is frozen, and may still hold the last change. Resume it, and try again.`;
  }

  const parts = rowsOf(now).map((row) => edit[replicaName(row)] ?? wantedPartOf(now, row));
  const isWaiting = waitingEdit(now) !== undefined;
  const isPending = isWaiting || rowsOf(now).some((row) => goalPartOf(now, row) !== currentPartOf(now, row));
  const isEnough = action !== undefined && !chosen && (!isPending || isApart);
  const change = { ...(isEnough ? action : configurationOf(parts)), ...(whom && { ask: whom }) };

  const why = await act(change);
  if (why) return why.message;

  const { memberGoal } = lastMove.peek()!.after;
  const taken = actions.peek().at(-1)!;
  if (memberGoal?.refusal) {
    noteRefused(taken);
    return `${memberGoal.refusal}.`;
  }

  if (memberGoal && !isApart) noteAccepted(taken, parts, now);
  if (isWaiting) endWaiting();
  return null;
}

function configurationOf(parts: readonly MemberRole[]): Action {
  const namesWith = (wanted: MemberRole): string[] =>
    parts.flatMap((part, row) => (part === wanted ? [replicaName(row)] : []));
  return { do: 'configure', voters: namesWith('voter'), learners: namesWith('learner') };
}

/** Why asking now would undo another change, if it would. */
function obstacleTo(now: Frame, whom: string | undefined): string | null {
  if (playback.peek()) return null;

  // It would read the change when it wakes up, perhaps after newer ones.
  const row = whom ? rowOf(whom) : leaderRow(now);
  if (row >= 0 && isFrozen(now, row))
    return `${replicaName(row)} is frozen, so it cannot change the members.`;

  // A change that no leader accepts also ends the pending one.
  if (now.memberGoal?.isPending && !hasReadyLeader(now) && !whom)
    return 'The last change of members is still waiting for a leader. Let the run go on, and try again.';
  return null;
}

/** Between two leaders, the pending change may have gone to a frozen earlier one, which would read it after newer ones. */
function frozenHolderOf(now: Frame): number | undefined {
  if (!now.memberGoal?.isPending) return undefined;
  return rowsOf(now).find((row) => isLeader(now, row) && isFrozen(now, row));
}

/** Whether the leader is at work on a change, and the next one has to wait for that. */
function shouldWait(now: Frame): boolean {
  if (now.memberGoal?.isLeaderBusy) return true;

  // If the change is no longer pending once its new voters have caught up, no frozen replica holds it.
  const isCatchingUp = (row: number): boolean =>
    currentPartOf(now, row) === 'learner' && goalPartOf(now, row) === 'voter';
  return frozenHolderOf(now) !== undefined && rowsOf(now).some(isCatchingUp);
}

function canSendWaiting(now: Frame): boolean {
  if (waitingEdit(now) === undefined || now.now !== now.end) return false;
  if (frozenHolderOf(now) !== undefined) return false;
  return hasReadyLeader(now) && !now.memberGoal!.isLeaderBusy && obstacleTo(now, undefined) === null;
}

async function sendWaiting(): Promise<void> {
  // An earlier request may have taken it along.
  const now = frame.peek()!;
  if (!canSendWaiting(now)) return;

  const changesGoal = rowsOf(now).some((row) => wantedPartOf(now, row) !== goalPartOf(now, row));
  const refusal = changesGoal ? await send({}) : null;
  endWaiting();
  if (refusal !== null) notifyFailure(refusal.replace(/\.$/, ''));
}

frame.subscribe((now) => {
  if (now && canSendWaiting(now)) void inTurn(sendWaiting);
});
