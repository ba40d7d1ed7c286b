/** A step's RPC and the held messages as the scene's flights. The model has no clock, so a step lasts from 0 to 1. */
import { KIND } from '../../engine/protocol/protocol';
import type { WhatIfMessage, WhatIfState } from '../../engine/pkg/raft_playground';
import { stubOf } from '../../stage/figure/refusal';
import { WAITS_AT, type FigureFlight } from '../../stage/figure/waiting';
import type { MessageContent, Flight, Stub, Tile } from '../../stage/scene/scene';
import { filled } from '../../ui/filled';
import type { WhatIfMoment } from './moment';
import type { Words } from './words';

type Held = WhatIfState['held'][number];

/** The share of a step after which the request arrives, and the reply leaves. */
const TURN = 0.6;

/** A dropped message stays in the picture, faded by this much. */
const DROPPED_LOSS = 0.3;

export const isReply = ({ accepted }: WhatIfMessage): boolean => accepted !== undefined;

/** Whether anything travels in the step that led to this moment. */
export const hasMotion = ({ step }: WhatIfMoment): boolean =>
  step?.message !== undefined && !step.skipped && 'fate' in step.move;

/** The held message that this step delivers or drops. */
function releasedBy({ step, before }: WhatIfMoment): Held | undefined {
  const move = step?.move;
  if (move?.type !== 'deliver' && move?.type !== 'drop') return undefined;
  return before.held.find(({ slot }) => slot === move.slot);
}

/** When the request's part of a step ends. A step may have only a request, or only a reply. */
export function turnOf(moment: WhatIfMoment): number {
  const released = releasedBy(moment);
  if (released && isReply(released.message)) return 0;
  return moment.step?.message && isReply(moment.step.message) ? TURN : 1;
}

/** The candidate's last entry, or the entry before a leader's new ones. */
export function namedEntry(
  { name, from, logIndex, logTerm, leaderCommit }: WhatIfMessage,
  state: WhatIfState,
): Stub {
  const named = { index: logIndex, term: logTerm };
  if (name === 'AppendEntries') return stubOf(named, leaderCommit);

  // The entry may have been replaced while the network held the request.
  const { log, commitIndex } = state.replicas[from]!;
  return stubOf(named, log[logIndex - 1]?.term === logTerm ? commitIndex : 0);
}

export function flightsOf(
  moment: WhatIfMoment,
  clock: number,
  hasLogs: boolean,
  words: Words,
): FigureFlight[] {
  const { step, before, state } = moment;
  const isMoving = clock < 1 && hasMotion(moment);
  const released = releasedBy(moment);

  const request = (message: WhatIfMessage) => {
    const stub = hasLogs ? namedEntry(message, before) : undefined;
    return { from: message.from, to: message.to, content: requestContent(message, stub) };
  };
  const latest = (message: WhatIfMessage) => {
    if (!isReply(message)) return request(message);
    return { from: message.to, to: message.from, content: replyContent(message, words) };
  };

  const held = ({ slot, message }: Held): Flight => {
    const title = filled(words.picture.held, { number: slot + 1 });
    return shortened({ ...latest(message), progress: WAITS_AT, title });
  };
  const resting = (flight: Flight): FigureFlight => ({ ...flight, atRest: flight });

  const waiting = isMoving ? before.held.filter((one) => one !== released) : state.held;
  const flights = waiting.map(held).map(resting);
  if (!step?.message || step.skipped) return flights;

  const { message, move } = step;
  const isDropped = !('fate' in move) || move.fate.startsWith('drop');
  const dropped = isDropped
    ? shortened({ ...latest(message), progress: WAITS_AT, loss: DROPPED_LOSS })
    : undefined;
  if (!isMoving) return dropped ? [...flights, resting(dropped)] : flights;

  // Where the step's first message has waited, and where its last one will.
  const caught = caughtBy(moment);
  const origin = released && held(released);
  const destination = caught ? held(caught) : dropped;
  const travel = (from: Flight | undefined, to: Flight | undefined, share: number) => {
    const [start, end] = [from?.progress ?? 0, to?.progress ?? 1];
    return { progress: start + (end - start) * share, atRest: from ?? to };
  };

  const turn = turnOf(moment);
  if (clock < turn) {
    flights.push({
      ...request(message),
      ...travel(origin, turn === 1 ? destination : undefined, clock / turn),
    });
  } else {
    const share = (clock - turn) / (1 - turn);
    if (step.refusal && message.entries.length > 0)
      flights.push({ ...request(message), progress: 1, bounce: share });
    flights.push({ ...latest(message), ...travel(turn === 0 ? origin : undefined, destination, share) });
  }
  return flights.sort(bySlot);
}

/** Earlier flights choose their places first, so a moving one keeps the turn that it has at rest. */
function bySlot({ atRest: one }: FigureFlight, { atRest: other }: FigureFlight): number {
  if (one?.title && other?.title) return one.title.localeCompare(other.title);
  return Number(!one?.title) - Number(!other?.title);
}

/** A message that stays in the picture takes its shortest form, so that it leaves the replicas in view. */
function shortened(flight: Flight): Flight {
  const { content } = flight;
  if (content.kind === 'reply') return { ...flight, content: { ...content, word: '' } };
  if (content.kind !== 'entries') return { ...flight, isBrief: true };
  return {
    ...flight,
    content: { kind: 'entries', tiles: content.tiles.slice(0, 1), count: content.tiles.length },
  };
}

/** The message that the network holds from this step on. */
function caughtBy(moment: WhatIfMoment): Held | undefined {
  const stillHeld = moment.before.held.filter((held) => held !== releasedBy(moment));
  return moment.state.held.find(({ slot }) => !stillHeld.some((held) => held.slot === slot));
}

function requestContent(
  { name, entries, logIndex, leaderCommit }: WhatIfMessage,
  stub: Stub | undefined,
): MessageContent {
  if (name === 'RequestVote') return { kind: 'vote-request', last: stub };
  if (entries.length === 0) return { kind: 'heartbeat' };

  const first = logIndex + 1;
  const tiles = entries.map(({ term, text }, nth): Tile => {
    return { term, command: text, state: first + nth <= leaderCommit ? 'committed' : 'pending' };
  });
  return { kind: 'entries', tiles, first, previous: logIndex > 0 ? stub : undefined };
}

/** Under changed rules a follower may accept entries without storing them, so the reply never says "stored". */
function replyContent({ name, accepted = false }: WhatIfMessage, { scene }: Words): MessageContent {
  const [yes, no] = name === 'RequestVote' ? [scene.granted, scene.denied] : [scene.accepted, scene.rejected];
  const messageKind = name === 'RequestVote' ? KIND.VOTE : KIND.APPEND_ANSWER;
  return { kind: 'reply', isYes: accepted, word: accepted ? yes : no, messageKind };
}
