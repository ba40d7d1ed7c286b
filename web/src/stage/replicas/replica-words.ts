/** A replica's region, links and timer in words. The stage only draws them. */
import { fieldOf, isUp, replicaName, roleOf } from '../../engine/protocol/packed';
import { REPLICA, ROLE, type Frame } from '../../engine/protocol/protocol';
import { shownName } from '../../state/run/run';

/** The region of "S1" or "C1", if the run has regions. */
export const regionOf = (run: Pick<Frame, 'layout'> | null, member: string): string | undefined =>
  run?.layout?.regions.find(({ members }) => members.includes(member))?.name;

/** "cut off from S2, S3"; empty if all of its links work. */
export function linksText(cuts: Frame['cuts'], row: number): string {
  const isCut = (from: number, to: number) => ((cuts[from]! >>> to) & 1) === 1;
  const others = [...cuts.keys()].filter((other) => other !== row);

  const describe = (words: string, cannotSend: boolean, cannotReceive: boolean): string[] => {
    const peers = others.filter(
      (peer) => isCut(row, peer) === cannotSend && isCut(peer, row) === cannotReceive,
    );
    if (peers.length === 0) return [];
    const names = peers.map((peer) => shownName(replicaName(peer))).join(', ');
    return [`${words} ${peers.length === others.length ? 'all other replicas' : names}`];
  };

  return [
    ...describe('cut off from', true, true),
    ...describe('cannot send to', true, false),
    ...describe('cannot receive from', false, true),
  ].join(', ');
}

/** While the run plays, the time is left out: a screen reader would repeat the text at each change. */
export function timerText(frame: Frame, row: number, isPlaying: boolean): string {
  const { now } = frame;
  const due = fieldOf(frame, row, REPLICA.TIMER_DUE);
  const isRunning = due > fieldOf(frame, row, REPLICA.TIMER_SET) && Number.isFinite(due);
  if (!isUp(frame, row) || !isRunning) return '';

  const timer = roleOf(frame, row) === ROLE.LEADER ? 'Heartbeat timer' : 'Election timer';
  if (isPlaying) return `${timer} is running`;
  return due < now ? `${timer} is overdue` : `${timer} fires in ${((due - now) / 1000).toFixed(1)} ms`;
}
