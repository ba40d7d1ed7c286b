/**
 * The members that the user has asked for. Every control changes them here.
 *
 * A leader works on one change, and forgets it when it accepts another. So while a change is pending, the next one names
 * all members, with the parts that the user has not touched.
 */
import {
  fieldOf,
  isDeposed,
  isMemberChange,
  leaderRow,
  membershipOf,
  replicaName,
  rowOf,
  rowsOf,
} from '../../engine/protocol/packed';
import { NOTE, REPLICA, type Action, type Frame, type Stamped } from '../../engine/protocol/protocol';
import { guard } from '../run/limits';
import {
  act,
  actions,
  actionsShown,
  ask,
  frame,
  isReopening,
  lastMove,
  notifyAboutRun,
  playback,
  runsSeen,
} from '../run/run';
import { memberOf, type Member } from './roles';
import { rulesOff } from './rules-off';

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

/** A replica's part once the pending change has finished. */
export function wantedPartOf(now: Frame, row: number): MemberRole {
  if (!now.memberGoal) return currentPartOf(now, row);

  const { voters, learners } = now.memberGoal;
  if ((voters >>> row) & 1) return 'voter';
  return (learners >>> row) & 1 ? 'learner' : 'none';
}

/** The replicas that have this part after the edit. */
function namesWith(part: MemberRole, now: Frame, edit: Edit = {}): string[] {
  const rows = rowsOf(now).filter((row) => (edit[replicaName(row)] ?? wantedPartOf(now, row)) === part);
  return rows.map(replicaName);
}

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

/** Returns why the change was refused, if it was. If it fails later, a notice says so. */
export function changeMembers(request: MemberRequest): Promise<string | null> {
  // Each request builds on the one before it.
  const answer = lastRequest.then(actionsShown).then(() => send(request));
  lastRequest = answer.catch(() => null);
  return answer;
}

async function send({ action, edit: chosen, ask: whom }: MemberRequest): Promise<string | null> {
  const now = frame.peek()!;
  const edit = { ...chosen, ...(action && editOf(action)) };
  const isApart = keepsChangesApart();

  const obstacle = isApart ? null : obstacleTo(now, whom);
  if (obstacle) return obstacle;

  const isPending = rowsOf(now).some((row) => wantedPartOf(now, row) !== currentPartOf(now, row));
  const goal = { voters: namesWith('voter', now, edit), learners: namesWith('learner', now, edit) };
  const isEnough = action !== undefined && !chosen && (!isPending || isApart);
  const change = { ...(isEnough ? action : { do: 'configure', ...goal }), ...(whom && { ask: whom }) };

  const earlier = lastAsked(now);
  const why = await act(change as Action);
  if (why) return why.message;

  const { after } = lastMove.peek()!;
  const key = keyOf(actions.peek().at(-1)!);
  if (after.memberGoal?.refusal) {
    asked.delete(key);
    return `${after.memberGoal.refusal}.`;
  }

  if (earlier && !isHeadingFor(earlier, now)) report(earlier, null);
  if (after.memberGoal && !isApart) asked.set(key, { ...goal, firstEvent: now.events, isOpen: true });
  return null;
}

/** Why asking now would undo another change, if it would. */
function obstacleTo(now: Frame, whom: string | undefined): string | null {
  if (playback.peek()) return null;

  // It would read the change when it wakes up, perhaps after newer ones.
  const row = whom ? rowOf(whom) : leaderRow(now);
  if (row >= 0 && fieldOf(now, row, REPLICA.NOTE) === NOTE.PAUSED)
    return `${replicaName(row)} is frozen, so it cannot change the members.`;

  // A change that no leader accepts also ends the pending one.
  if (now.memberGoal?.isPending && !hasReadyLeader(now) && !whom)
    return 'The last change of members is still waiting for a leader. Let the run go on, and try again.';
  return null;
}

export const hasReadyLeader = (now: Frame): boolean =>
  now.memberGoal?.hasReadyLeader === true && !isDeposed(now, leaderRow(now));

interface Asked {
  voters: string[];
  learners: string[];
  firstEvent: number;
  /** False once it has happened, or the user knows that it has not. */
  isOpen: boolean;
}

/** The changes that were not refused at once, by their actions. So undo and other branches need no care. */
const asked = new Map<string, Asked>();

runsSeen.subscribe(() => {
  if (!isReopening.peek()) asked.clear();
});

const keyOf = ({ at, action }: Stamped): string => JSON.stringify([at, action]);

/** The last change up to this moment, if it is still open. */
function lastAsked({ now }: Frame): Asked | undefined {
  const isAsked = (one: Stamped): boolean =>
    one.at <= now && isMemberChange(one.action) && asked.has(keyOf(one));

  const last = actions.peek().findLast(isAsked);
  const change = last && asked.get(keyOf(last));
  return change?.isOpen ? change : undefined;
}

const isHeadingFor = ({ voters, learners }: Asked, now: Frame): boolean =>
  namesWith('voter', now).join() === voters.join() && namesWith('learner', now).join() === learners.join();

function report(change: Asked, reason: string | null): void {
  change.isOpen = false;
  notifyAboutRun(`The members did not change as you asked. ${reason ?? 'The leader was replaced first'}.`);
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
