/** The replicas of a frame and their logs, as a scene. `frame-flights.ts` adds the messages. */

import { durableIndexOf, firstIndexOf } from '../../engine/protocol/packed';
import { ROLE, type Frame } from '../../engine/protocol/protocol';
import { statesOf, type ReplicaState } from './role-label';
import { commandOf, isCommitted } from './entries';
import type { Scene, SceneLog, SceneReplica, Tile } from '../scene/scene';

type Moment = Pick<Frame, 'replicas' | 'trays'>;

export function sceneOf(frame: Moment, nameOf: (row: number) => string): Scene {
  const replicas = statesOf(frame).map((state, row): SceneReplica => ({
    name: nameOf(row),
    role: sceneRole(state),
    term: state.term < 0 ? undefined : state.term,
    log: logOf(frame, row),
  }));
  return { replicas, clients: [], first: frame.trays?.first ?? 1, flights: [] };
}

function sceneRole({ up, role, deposed, member }: ReplicaState): SceneReplica['role'] {
  if (!up) return 'down';
  if (role === ROLE.LEADER) return deposed ? 'deposed' : 'leader';
  if (role === ROLE.CANDIDATE || role === ROLE.PRE_CANDIDATE) return 'candidate';
  return member === 'learner' || member === 'outside' ? 'outsider' : 'follower';
}

function logOf(frame: Moment, row: number): SceneLog | undefined {
  const { trays } = frame;
  const log = trays?.logs[row];
  if (!trays || !log) return undefined;

  const tileAt = (index: number, term: number, text: string): Tile | null => {
    if (index > log.index) return null;
    if (index < firstIndexOf(frame, row)) return { state: 'snapshot' };

    const entry = {
      term: Math.max(0, term),
      command: commandOf(text) || undefined,
      ...(log.retries?.includes(index) && { isRetry: true }),
    };
    if (isCommitted(frame, row, index)) return { ...entry, state: 'committed' };
    return { ...entry, state: index <= durableIndexOf(frame, row) ? 'pending' : 'unsynced' };
  };
  const tiles = log.entries.map(([term, text], column) => tileAt(trays.first + column, term, text));
  const lastTile = log.lastCommand === undefined ? null : tileAt(log.index, log.term, log.lastCommand);

  const last = { index: log.index, term: log.term, isPending: !isCommitted(frame, row, log.index) };
  return { tiles, lastTile, last: log.index > 0 ? last : null };
}
