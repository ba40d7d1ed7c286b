/** What the label beside a replica says: its role, and whatever else sets it apart. */

import { capitalized } from '../../engine/words/grammar';
import {
  fieldOf,
  isDeposed,
  isUp,
  membershipOf,
  roleOf,
  rowsOf,
  termOf,
  type Packed,
} from '../../engine/protocol/packed';
import { MEMBERSHIP, NOTE, REPLICA, ROLE } from '../../engine/protocol/protocol';
import { memberOf, type Member } from '../../state/controls/roles';
import type { Box, Layout } from '../layout/geometry';

/** Indexed by `ROLE`. */
const ROLE_WORDS = ['follower', 'pre-candidate', 'candidate', 'leader'];

/** Indexed by `NOTE`. Where there is little room, only the first word is shown. */
export const NOTES = [
  '',
  'waiting for disk',
  'frozen',
  'fast clock',
  'slow clock',
  'jumped clock',
  'wiped disk',
  'truncated log',
  'restored disk',
  'slow disk',
  'empty disk',
  'damaged log',
];

export interface ReplicaState {
  up: number;
  role: number;
  term: number;
  downSince: number;
  /** In a joint configuration, `new` is a voter of only the new one. */
  member: Member | 'new';
  /** A `NOTE`. */
  host: number;
  deposed: boolean;
}

/** Which voters of a joint configuration a replica is among. */
const JOINT_NOTES: Record<string, string> = { old: 'old voter', new: 'new voter', both: 'old and new voter' };

/** The role, the note after it, and the mark of the reader's own replica. Each has its own color. */
export type RoleParts = [word: string, note: string, yours: string];

export interface RoleLabel {
  long: RoleParts;
  short: RoleParts;
}

/** The place that the layout of labels gave a role. */
export interface PlacedRole extends Box {
  isLong: boolean;
}

export const roleFontSize = ({ radius, trays }: Layout): number =>
  trays?.font ?? (radius < 20 ? 11 : radius < 36 ? 12.5 : 15);

export function statesOf(frame: Packed): ReplicaState[] {
  const rows = rowsOf(frame);
  const isJoint = rows.some((row) => membershipOf(frame, row) & MEMBERSHIP.OUTGOING);

  return rows.map((row) => {
    const member = memberOf(membershipOf(frame, row));
    return {
      up: Number(isUp(frame, row)),
      role: roleOf(frame, row),
      term: termOf(frame, row),
      downSince: fieldOf(frame, row, REPLICA.DOWN_SINCE),
      member: isJoint && member === 'voter' ? 'new' : member,
      host: fieldOf(frame, row, REPLICA.NOTE),
      deposed: isDeposed(frame, row),
    };
  });
}

/** A replica that does not vote is always a follower, so the label says what sets it apart. */
export function roleWord({ member, role }: ReplicaState): string {
  const isSilent = (member === 'learner' || member === 'outside') && role === ROLE.FOLLOWER;
  if (!isSilent) return ROLE_WORDS[role] ?? '';
  return member === 'outside' ? 'non-member' : member;
}

/** "since 268.7 ms". Seconds keep a later time short. */
export function sinceText({ downSince }: ReplicaState, wallClock?: string): string {
  const time = downSince < 1e6 ? `${(downSince / 1e3).toFixed(1)} ms` : `${(downSince / 1e6).toFixed(1)} s`;
  return `since ${wallClock ?? time}`;
}

export function roleLabel(state: ReplicaState, isYours = false): RoleLabel {
  const { up, member, host, deposed } = state;
  const word = up ? capitalized(roleWord(state)) : 'Down';
  const yours = isYours ? `${word && ' · '}yours` : '';

  const refusesToStart = host >= NOTE.EMPTY_DISK;
  if (!up && !refusesToStart) return { long: [word, '', yours], short: [word, '', yours] };

  const set = JOINT_NOTES[member] ?? '';
  const note = NOTES[host] || (deposed ? 'deposed' : set);
  const long: RoleParts = [word, note && ` · ${note}`, yours];
  const firstWord = note.split(' ')[0]!;

  // Where only one word fits, a fault of the host takes the place of the role, which the circle shows too.
  if (host >= NOTE.PAUSED) return { long, short: ['', capitalized(firstWord), yours] };
  // "Leader · old" would read as a deposed leader.
  if (set && note === set) return { long, short: [capitalized(set), '', yours] };
  // The hollow crown shows that a leader is deposed.
  return { long, short: [word, note && note !== 'deposed' ? ` · ${firstWord}` : '', yours] };
}
