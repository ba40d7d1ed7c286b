/** Questions about the members at one moment. */
import type { Count } from '../../protocol/mechanisms';
import type { ReplicaState, PlaybackIndex } from '../playback-index';

/** 0 if the log has no such entry. */
export const termAt = ({ log, length }: ReplicaState, index: number): number =>
  index <= length ? (log[index - 1]?.term ?? 0) : 0;

export const isUp = ({ downSince }: ReplicaState): boolean => downSince === undefined;

/** Each set of voters that a member goes by. Undefined if members change, and it has not told its own. */
export function quorumsOf(playbackIndex: PlaybackIndex, all: ReplicaState[], own: ReplicaState) {
  const hasOtherMembers = all.some(({ membership = 'voter' }) => membership !== 'voter');
  const sets = own.voters ?? (hasOtherMembers ? [] : [playbackIndex.header.members]);
  if (sets.length === 0) return undefined;
  return sets.map((names) => ({
    voters: names.reduce((bits, name) => bits | (1 << playbackIndex.addressOf(name)), 0),
    needs: Math.floor(names.length / 2) + 1,
    of: names.length,
  }));
}

/** Counts `rows` in each of those sets. */
export function countsOf(
  playbackIndex: PlaybackIndex,
  all: ReplicaState[],
  own: ReplicaState,
  rows: number[],
): Count[] | undefined {
  return quorumsOf(playbackIndex, all, own)?.map(({ voters, needs, of }) => {
    const has = new Set(rows.filter((row) => (voters >> row) & 1)).size;
    return { has, needs, of };
  });
}
