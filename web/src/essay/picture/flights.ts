/** A film's messages as the scene's flights. */
import { KIND } from '../../engine/protocol/protocol';
import { inkOf } from '../../stage/scene/message-kinds';
import { stubOf } from '../../stage/figure/refusal';
import type { MessageContent, Flight, Tile } from '../../stage/scene/scene';
import { watchedIn, type Figure } from '../figures/figure';
import type { Take } from '../figures/take';
import { isCut, isInFlight, momentAt, type Entry, type Film, type Message } from '../runs/film';
import { filled, WORDS } from '../words';
import { entryLabel } from './labels';

/** The share of its way after which a lost message stops and fades. */
const LOST_AT = { 'on-the-way': 0.3, 'receiver-down': 0.55 };

/** How long rejected tiles take to jump out of their slots, in ms of the run. */
const BOUNCE = 8;

/** `slots` has the names of the scene's replicas and clients. Of equal messages, the watched replica's is drawn in full. */
export function flightsAt(
  { film, messages, stops, pause }: Take,
  time: number,
  slots: string[],
  figure: Figure,
): Flight[] {
  const hasLogs = figure.layers.includes('logs');
  const watched = watchedIn(figure);
  const flights: Flight[] = [];
  const losses = new Set<string>();
  const isWatched = ({ kind, to }: Message) => Number(kind === 'ask-vote' && to === watched);
  for (const message of [...messages].sort((a, b) => isWatched(b) - isWatched(a))) {
    const position = positionOf(message, time, endOf(message, film, hasLogs));
    if (!position || (position.bounce !== undefined && stops.includes(time))) continue;
    if (!slots.includes(message.from) || !slots.includes(message.to)) continue;

    const content = contentOf(message, hasLogs);
    // While the reader predicts, an outline around the entry's slot would cross the tag "nextIndex".
    if (content.kind === 'entries' && message.to === figure.nextIndexOf && time === pause)
      delete content.first;

    if (hasLogs && message.lost === 'on-the-way') {
      // In a table, equal messages would pile up at the same point of the wall, so one stands for them all.
      const isDownward = slots.indexOf(message.from) < slots.indexOf(message.to);
      const loss = JSON.stringify([message.from, message.sent, isDownward, content]);
      if (losses.has(loss)) continue;
      losses.add(loss);
    }

    const isRepeated = flights.some((other) => other.content.kind === content.kind && !other.isBrief);
    flights.push({
      from: slots.indexOf(message.from),
      to: slots.indexOf(message.to),
      content,
      isBrief: isRepeated || message.lost !== undefined,
      ...position,
      ...(figure.showsCommitIndexes && leaderCommitTitle(message)),
    });
  }
  return flights;
}

function leaderCommitTitle({ kind, lost, commit = 0 }: Message): Pick<Flight, 'title' | 'isPointedAt'> {
  if (lost || (kind !== 'copy' && kind !== 'heartbeat')) return {};
  return { title: filled(WORDS.message.leaderCommit, { index: commit }), isPointedAt: true };
}

/** How far a message gets. In a table, the wall may be at any row between its sender and its receiver. */
function endOf({ from, to, arrives, lost }: Message, film: Film, isTable: boolean): number {
  if (!lost) return 1;
  if (!isTable) return LOST_AT[lost];

  const moment = momentAt(film, arrives);
  if (!isCut(moment, from, to)) return LOST_AT[lost];

  const names = moment.replicas.map(({ name }) => name);
  if (names.indexOf(from) > names.indexOf(to)) names.reverse();
  const passed = names.slice(names.indexOf(from) + 1, names.indexOf(to) + 1);
  const reached = passed.findIndex((name) => isCut(moment, from, name));
  // An arc gains height fastest in its middle, and the message must stay clear of the wall.
  return (0.7 * reached + LOST_AT[lost]) / passed.length;
}

function positionOf(
  message: Message,
  time: number,
  end: number,
): Pick<Flight, 'progress' | 'loss' | 'bounce'> | undefined {
  const { kind, sent, arrives, isRefused } = message;
  if (!isInFlight(message, time)) {
    const bounce = (time - arrives) / BOUNCE;
    const bounces = kind === 'copy' && isRefused && bounce >= 0 && bounce < 1;
    return bounces ? { progress: 1, bounce } : undefined;
  }

  const progress = (time - sent) / (arrives - sent);
  return progress <= end ? { progress } : { progress: end, loss: (progress - end) / (1 - end) };
}

function contentOf(message: Message, hasLogs: boolean): MessageContent {
  const { kind, value = '', named, commit = 0, entries } = message;
  const stub = hasLogs && named ? stubOf(named, commit) : undefined;

  switch (kind) {
    case 'copy':
      // The designs before Raft have no log, so they copy a bare value.
      if (!entries) return { kind: 'pill', text: `x=${value}`, ink: 'accent' };
      return {
        kind: 'entries',
        tiles: entries.map((entry) => tileOf(entry, commit)),
        first: entries[0]?.index,
        count: entries.length,
        previous: message.isRepair && stub?.index !== 0 ? stub : undefined,
      };
    case 'ask-vote':
      return { kind: 'vote-request', last: stub };
    case 'heartbeat':
    case 'snapshot':
      return { kind };
    case 'vote':
      return { kind: 'reply', isYes: true, word: WORDS.scene.granted, messageKind: KIND.VOTE };
    case 'denied':
      return { kind: 'reply', isYes: false, word: WORDS.scene.denied, messageKind: KIND.VOTE };
    case 'stored':
    case 'rejected':
      return { kind: 'reply', isYes: kind === 'stored', word: WORDS.scene[kind] };
    case 'put':
    case 'get':
      return { kind: 'pill', text: filled(WORDS.message[kind], { value }), ink: inkOf(KIND.CLIENT_REQUEST) };
    case 'ok':
    case 'value':
    case 'refusal':
      return { kind: 'pill', text: filled(WORDS.message[kind], { value }), ink: inkOf(KIND.CLIENT_ANSWER) };
  }
}

/** An entry whose holder has this commitIndex. */
export function tileOf(entry: Entry, commit: number): Tile {
  return {
    term: entry.term,
    command: entryLabel(entry),
    state: entry.index <= commit ? 'committed' : 'pending',
  };
}
