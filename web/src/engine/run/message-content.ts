/** Reads what the messages in flight carry, for those that the stage can draw whole. */
import type { Core } from '../core/core';
import { flightOf } from '../protocol/packed';
import { FLIGHT, KIND, MAX_WHOLE, type Frame } from '../protocol/protocol';

export class MessageContentReader {
  #followed = -1;

  read(
    core: Core,
    flights: Float64Array,
    replicas: number,
    selected?: number,
  ): Pick<Frame, 'messageContents' | 'followed' | 'entryTerms'> {
    if (flightOf(flights, this.#followed) < 0) this.#followed = newestAcross(flights, replicas);

    const isFew = flights.length <= MAX_WHOLE * FLIGHT.STRIDE;
    const messageContents: NonNullable<Frame['messageContents']> = {};
    for (let at = 0; at < flights.length; at += FLIGHT.STRIDE) {
      const id = flights[at + FLIGHT.ID]!;
      if (!isFew && id !== this.#followed && id !== selected) continue;

      const tiles = core.message_tiles(flights[at + FLIGHT.SLOT]!);
      if (tiles) messageContents[id] = tiles;
    }
    return { messageContents, followed: this.#followed, entryTerms: entryTermsOf(core, flights, replicas) };
  }
}

/** After an entry of a leader's own term, its log has no other term. So few of thousands of messages are read. */
function entryTermsOf(core: Core, flights: Float64Array, replicas: number): number[] {
  const ownTermFrom = new Map<number, number>();
  const terms: number[] = [];

  for (let at = 0; at < flights.length; at += FLIGHT.STRIDE) {
    const term = flights[at + FLIGHT.TERM]!;
    const index = flights[at + FLIGHT.INDEX]!;
    const leadership = term * replicas + flights[at + FLIGHT.FROM]!;

    if (flights[at + FLIGHT.KIND] !== KIND.APPEND) terms.push(0);
    else if (index >= (ownTermFrom.get(leadership) ?? Infinity)) terms.push(term);
    else {
      const carried = core.message_tiles(flights[at + FLIGHT.SLOT]!)?.entries[0]?.[0] ?? 0;
      if (carried === term) ownTermFrom.set(leadership, index);
      terms.push(carried);
    }
  }
  return terms;
}

/** The newest AppendEntries or RequestVote among those with the longest way across the ring. */
function newestAcross(flights: Float64Array, replicas: number): number {
  let best = { id: -1, way: 0 };
  for (let at = 0; at < flights.length; at += FLIGHT.STRIDE) {
    const kind = flights[at + FLIGHT.KIND];
    if (kind !== KIND.APPEND && kind !== KIND.REQUEST_VOTE) continue;

    const id = flights[at + FLIGHT.ID]!;
    const apart = Math.abs(flights[at + FLIGHT.FROM]! - flights[at + FLIGHT.TO]!);
    const way = Math.min(apart, replicas - apart);
    if (way > best.way || (way === best.way && id > best.id)) best = { id, way };
  }
  return best.id;
}
