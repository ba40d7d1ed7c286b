/** The entries that a follower has just rejected or deleted. */

import type { Repair } from '../../engine/protocol/mechanisms';
import { FLIGHT, KIND } from '../../engine/protocol/protocol';
import { commandOf, stubIn } from '../replicas/entries';
import { offsetsIn } from './frame-flights';
import type { Layout } from '../layout/geometry';
import type { Traffic } from './picture';
import type { RemovedTile } from '../scene/removed';
import type { Flight, Scene } from '../scene/scene';

/** The offset of the reply that a repair's latest step has sent, while it travels. */
export function replyOf({ flights }: Traffic, { leader, follower, at: sent }: Repair): number | undefined {
  return offsetsIn(flights).find(
    (at) =>
      flights[at + FLIGHT.KIND] === KIND.APPEND_ANSWER &&
      flights[at + FLIGHT.FROM] === follower &&
      flights[at + FLIGHT.TO] === leader &&
      flights[at + FLIGHT.SENT] === sent,
  );
}

export function discardedBy(repairs: Repair[], traffic: Traffic, scene: Scene, layout: Layout) {
  return {
    rejected: repairs.flatMap((repair) => rejectedStub(repair, traffic) ?? []),
    removed: repairs.flatMap((repair) => removedTiles(repair, scene, layout)),
  };
}

/** A rejection does not repeat the entries, so the stub that was compared stands for them. */
function rejectedStub(
  { step, leader, follower, index, leaderTerm }: Repair,
  traffic: Traffic,
): Flight | undefined {
  if (step !== 'rejected' || index === 0) return undefined;

  const previous = stubIn(traffic, leader, index, leaderTerm);
  const content: Flight['content'] = { kind: 'entries', tiles: [], count: 0, first: index, previous };
  return { from: leader, to: follower, content, fansOut: true, progress: 1, bounce: 0 };
}

/** Only those in view. */
function removedTiles(repair: Repair, scene: Scene, { trays }: Layout): RemovedTile[] {
  const { step, follower, removed, removedEntries = [] } = repair;
  if (!trays || trays.hasStubs || step !== 'accepted' || !removed) return [];

  const [first, last] = removed;
  return removedEntries.flatMap(({ term, text }, nth) => {
    const index = first + nth;
    if (index < scene.first || index >= scene.first + trays.columns) return [];

    const tile = { term, command: commandOf(text), state: 'removed' } as const;
    return { replica: follower, index, tile, count: last - first + 1, progress: 0 };
  });
}
