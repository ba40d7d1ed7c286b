/** The messages of a frame as a scene's flights. A tile shows only what its message carries. */

import {
  commitIndexOf,
  flightOf,
  isDown,
  isLeader,
  leaderRow,
  replicaCount,
  termOf,
} from '../../engine/protocol/packed';
import { FLIGHT, isClients, KIND, MAX_NAMED, MAX_WHOLE } from '../../engine/protocol/protocol';
import { shortened } from '../draw/text';
import { commandOf, stubIn } from '../replicas/entries';
import type { Layout } from '../layout/geometry';
import { fractionGone, slotOf } from '../layout/lane-position';
import { INKS, lookOf } from '../scene/message-kinds';
import { nameOf } from './message-names';
import { isBlocked } from '../layout/partition';
import type { Traffic } from './picture';
import type { MessageContent, Flight, Tile } from '../scene/scene';
import { sizesOf } from '../layout/trays';

export type FrameFlight = Flight & { id: number; at: number };

/** The offset of each message's record. */
export const offsetsIn = ({ length }: Float64Array): number[] =>
  Array.from({ length: length / FLIGHT.STRIDE }, (_, nth) => nth * FLIGHT.STRIDE);

/** Up to five replicas leave room for this many whole messages, besides the routine ones. */
export const MAX_BURST = 24;

/** Whether there are too many messages to draw them all whole. */
export function isCrowded(traffic: Traffic, layout?: Layout): boolean {
  if (traffic.flights.length > MAX_WHOLE * FLIGHT.STRIDE) return true;

  const limit = replicaCount(traffic) <= 5 ? MAX_BURST : MAX_NAMED;
  const notable = offsetsIn(traffic.flights).filter((at) => !isRoutine(traffic, at));
  if (notable.length > limit) return true;

  // Votes spread over all links, but entries and their replies pile up at the leader.
  const kinds = notable.map((at) => traffic.flights[at + FLIGHT.KIND]!);
  const replication = kinds.filter((kind) => kind === KIND.APPEND || kind === KIND.APPEND_ANSWER);

  const extraOfClients = Math.max(0, kinds.filter(isClients).length - ROOM_FOR_CLIENTS);
  return layout !== undefined && replication.length + extraOfClients > roomForEntries(layout);
}

/** A request and an answer fit beside the entries. More of the clients' messages take room from those. */
const ROOM_FOR_CLIENTS = 2;

/** A message stays readable with this many times its own area. */
const ROOM_PER_TILE = 4;

/** How many messages fit between the circles. Two for each follower always do. */
function roomForEntries(layout: Layout): number {
  const extent = (axis: 'x' | 'y') => {
    const places = layout.replicas.map((spot) => spot[axis]);
    return Math.max(...places) - Math.min(...places);
  };
  const { width, height } = sizesOf(layout).tile;
  const fitting = (extent('x') * extent('y')) / (ROOM_PER_TILE * width * height);
  return Math.max(2 * (layout.replicas.length - 1), Math.min(fitting, MAX_NAMED));
}

function isOnCutLink({ flights, cuts, kept }: Traffic, at: number): boolean {
  // A message that was held back can arrive although its link is cut by now.
  if (flights[at + FLIGHT.ID] === kept) return false;

  const to = flights[at + FLIGHT.TO]!;
  return cuts !== undefined && to < cuts.length && isBlocked(cuts, flights[at + FLIGHT.FROM]!, to);
}

/** The message that stands for a crowd. One whose link is cut would only hide what matters. */
export function followedIn(traffic: Traffic): number[] {
  const { flights, followed = -1 } = traffic;
  const at = flightOf(flights, followed);
  return at < 0 || isOnCutLink(traffic, at) ? [] : [followed];
}

/** The IDs of all messages, except those between replicas whose link is cut or whose receiver is down. */
export function arrivingIn(traffic: Traffic): number[] {
  const { flights } = traffic;
  const canArrive = (at: number): boolean => {
    if (isClients(flights[at + FLIGHT.KIND]!)) return true;
    return !isDown(traffic, flights[at + FLIGHT.TO]!) && !isOnCutLink(traffic, at);
  };
  return offsetsIn(flights)
    .filter(canArrive)
    .map((at) => flights[at + FLIGHT.ID]!);
}

/** A heartbeat, or a reply that tells the leader nothing new. */
function isRoutine(traffic: Traffic, at: number): boolean {
  const { flights, progress } = traffic;
  const kind = flights[at + FLIGHT.KIND];
  if (kind !== KIND.APPEND_ANSWER || !flights[at + FLIGHT.NOTE]) return kind === KIND.HEARTBEAT;

  const to = flights[at + FLIGHT.TO]!;
  const matched = to === leaderRow(traffic) ? progress[2 * flights[at + FLIGHT.FROM]! + 1] : undefined;
  return flights[at + FLIGHT.INDEX]! <= (matched ?? commitIndexOf(traffic, to));
}

/** The messages that are drawn whole: all, or `only` some. A single `marked` one shows its name. */
export function flightsOf(
  traffic: Traffic,
  marked: readonly number[] = [],
  only = isCrowded(traffic) ? followedIn(traffic) : null,
): FrameFlight[] {
  const { flights, now } = traffic;
  const count = replicaCount(traffic);
  const whole: FrameFlight[] = [];

  for (let at = 0; at < flights.length; at += FLIGHT.STRIDE) {
    const id = flights[at + FLIGHT.ID]!;
    if (only && !only.includes(id)) continue;

    const from = slotOf(flights[at + FLIGHT.FROM]!, count);
    const to = slotOf(flights[at + FLIGHT.TO]!, count);
    const progress = fractionGone(flights[at + FLIGHT.SENT]!, flights[at + FLIGHT.ARRIVES]!, now);

    whole.push({
      id,
      at,
      from,
      to,
      progress,
      isBlocked: isOnCutLink(traffic, at),
      fansOut: true,
      content: contentOf(traffic, at, marked.includes(id)),
    });
  }

  // Of a sender's messages of one kind, the one with the longest way carries the title, unless it is cut off.
  const way = ({ from, to, isBlocked }: Flight) =>
    isBlocked ? 0 : Math.min(Math.abs(from - to), count - Math.abs(from - to));
  // In a burst, a full ballot for each candidate would cover the others.
  const isBurst = whole.filter(({ at }) => !isRoutine(traffic, at)).length > MAX_NAMED;
  const titles = new Set<string>();
  for (const flight of whole.sort((a, b) => way(b) - way(a) || a.id - b.id)) {
    const isMarked = marked.length === 1 && marked[0] === flight.id;
    const title = titleOf(traffic, flight, isMarked);
    const key = `${flight.content.kind === 'vote-request' && !isBurst && flight.from} ${title ?? wordOf(flight.content)}`;

    flight.isPointedAt = isMarked;
    flight.isBrief = titles.has(key) && !isMarked;
    if (!flight.isBrief) flight.title = title;
    titles.add(key);
  }
  return whole;
}

const wordOf = (content: MessageContent): string => (content.kind === 'reply' ? content.word : '');

/** A playback's messages have the names that its program gave them. */
function titleOf(
  { flights, names }: Traffic,
  { at, content }: FrameFlight,
  isMarked: boolean,
): string | undefined {
  if (content.kind === 'pill') return undefined;
  if ((isMarked && content.kind !== 'reply') || names?.[at / FLIGHT.STRIDE])
    return nameOf(flights, at, [], names).short;

  if (content.kind === 'entries') return 'AppendEntries';
  if (content.kind === 'snapshot') return 'InstallSnapshot';
  if (content.kind !== 'vote-request') return undefined;
  return content.isPreVote ? 'PreVote' : `RequestVote for term ${flights[at + FLIGHT.TERM]!}`;
}

/** In characters. "not the leader: put color=green" fits. */
const LONGEST_PILL = 32;

function contentOf(traffic: Traffic, at: number, isMarked: boolean): MessageContent {
  const { flights, names } = traffic;
  const kind = flights[at + FLIGHT.KIND]!;
  const isYes = flights[at + FLIGHT.NOTE] !== 0;
  const known = traffic.messageContents?.[flights[at + FLIGHT.ID]!];
  const { name, word = '' } = lookOf(kind, Number(isYes));

  switch (kind) {
    case KIND.APPEND:
      return entriesOf(traffic, at);
    case KIND.HEARTBEAT: {
      // During a repair, even an AppendEntries without entries asks for a consistency check.
      const probe = entriesOf(traffic, at);
      return probe.previous ? probe : { kind: 'heartbeat' };
    }
    case KIND.INSTALL_SNAPSHOT:
      return { kind: 'snapshot' };
    case KIND.REQUEST_VOTE:
    case KIND.PRE_VOTE:
      return {
        kind: 'vote-request',
        last: known && stubIn(traffic, flights[at + FLIGHT.FROM]!, known.index, known.term),
        isPreVote: kind === KIND.PRE_VOTE,
      };
    case KIND.APPEND_ANSWER:
      // A playback does not tell what a reply confirms.
      if (isYes && names?.[at / FLIGHT.STRIDE]) return { kind: 'reply', isYes, word: '' };
      if (isRoutine(traffic, at))
        return isMarked ? { kind: 'reply', isYes, word: name } : { kind: 'heartbeat-reply' };
      return {
        kind: 'reply',
        isYes,
        word: (isYes ? undefined : endedTermWord(traffic, at)) ?? word,
      };
    default: {
      if (word) return { kind: 'reply', isYes, word, messageKind: kind };

      const { short, colour } = nameOf(flights, at, [], names);
      return { kind: 'pill', text: shortened(short, LONGEST_PILL), ink: INKS[colour] };
    }
  }
}

/** No entries are compared for a leader whose term is over, so the reply gives that reason. */
function endedTermWord(traffic: Traffic, at: number): string | undefined {
  const { flights } = traffic;
  const receiver = flights[at + FLIGHT.TO]!;
  const older = termOf(traffic, receiver);
  const newer = flights[at + FLIGHT.TERM]!;
  return isLeader(traffic, receiver) && older > 0 && older < newer ? `term ${older} is over` : undefined;
}

function entriesOf(
  { flights, messageContents, repairs }: Traffic,
  at: number,
): MessageContent & { kind: 'entries' } {
  const count = flights[at + FLIGHT.NOTE]!;
  const known = messageContents?.[flights[at + FLIGHT.ID]!];
  if (!known) return { kind: 'entries', tiles: [], count };

  const { index, term, commit } = known;
  const tiles = known.entries.slice(0, count).map(([own, text], nth): Tile => ({
    term: own,
    command: commandOf(text) || undefined,
    state: index + nth < commit ? 'committed' : 'pending',
  }));
  const isRepaired = repairs?.some(
    ({ follower, step }) => follower === flights[at + FLIGHT.TO] && step !== 'accepted',
  );
  const isChecked = index > 0 && isRepaired;
  const previous = isChecked ? { index, term, isPending: index > commit } : undefined;
  return { kind: 'entries', tiles, first: count > 0 ? index + 1 : index, count, previous };
}
