/** A step's RPC and the held messages as the scene's flights. The model has no clock, so a step lasts from 0 to 1. */
import type { WhatIfMessage, WhatIfState } from '../../engine/pkg/raft_playground';
import { stubOf } from '../../stage/figure/refusal';
import type { Cargo, Flight, Stub, Tile } from '../../stage/scene/scene';
import { filled } from '../../ui/filled';
import type { Moment } from './moment';
import type { Words } from './words';

/** The share of a step after which the request arrives, and the reply leaves. */
const TURN = 0.6;

/** A dropped message stays in the picture, faded by this much. */
const DROPPED = { progress: 0.3, loss: 0.3 };

/** Each slot has its own place on a link. */
const heldAt = (slot: number): number => 0.42 + 0.13 * slot;

export const isReply = ({ accepted }: WhatIfMessage): boolean => accepted !== undefined;

/** Whether anything travels in the step that led to this moment. */
export const hasMotion = ({ step }: Moment): boolean =>
  step?.message !== undefined && !step.skipped && 'fate' in step.move;

/** The held message that this step delivers or drops. */
function releasedBy({ step, before }: Moment): WhatIfState['held'][number] | undefined {
  const move = step?.move;
  if (move?.type !== 'deliver' && move?.type !== 'drop') return undefined;
  return before.held.find(({ slot }) => slot === move.slot);
}

/** When the request's part of a step ends. A step may have only a request, or only a reply. */
export function turnOf(moment: Moment): number {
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

export function flightsOf(moment: Moment, clock: number, hasLogs: boolean, words: Words): Flight[] {
  const { step, before, state } = moment;
  const isMoving = clock < 1 && hasMotion(moment);
  const released = releasedBy(moment);

  const request = (message: WhatIfMessage) => {
    const stub = hasLogs ? namedEntry(message, before) : undefined;
    return { from: message.from, to: message.to, cargo: requestCargo(message, stub) };
  };
  const latest = (message: WhatIfMessage) => {
    if (!isReply(message)) return request(message);
    return { from: message.to, to: message.from, cargo: replyCargo(message, words) };
  };

  const waiting = isMoving ? before.held.filter((held) => held !== released) : state.held;
  const flights = waiting.map(({ slot, message }): Flight => {
    const title = filled(words.picture.held, { number: slot + 1 });
    return atRest({ ...latest(message), progress: heldAt(slot), title });
  });
  if (!step?.message || step.skipped) return flights;

  const { message, move } = step;
  const turn = turnOf(moment);
  const start = released ? heldAt(released.slot) : 0;
  const end = endOf(moment);
  const between = (from: number, to: number, share: number) => from + (to - from) * share;

  if (!isMoving) {
    const isDropped = !('fate' in move) || move.fate.startsWith('drop');
    if (isDropped) flights.push(atRest({ ...latest(message), ...DROPPED }));
  } else if (clock < turn) {
    flights.push({ ...request(message), progress: between(start, turn === 1 ? end : 1, clock / turn) });
  } else {
    const share = (clock - turn) / (1 - turn);
    if (step.refusal && message.entries.length > 0)
      flights.push({ ...request(message), progress: 1, bounce: share });
    flights.push({ ...latest(message), progress: between(turn === 0 ? start : 0, end, share) });
  }
  return flights;
}

/** A message that stays in the picture takes its shortest form, so that it leaves the replicas in view. */
function atRest(flight: Flight): Flight {
  const { cargo } = flight;
  if (cargo.kind === 'reply') return { ...flight, cargo: { ...cargo, word: '' } };
  if (cargo.kind !== 'entries') return { ...flight, isBrief: true };
  return { ...flight, cargo: { kind: 'entries', tiles: cargo.tiles.slice(0, 1), count: cargo.tiles.length } };
}

/** How far the step's last message gets. */
function endOf({ step, state }: Moment): number {
  if (!step || !('fate' in step.move) || step.move.fate === 'deliver') return 1;
  if (step.move.fate.startsWith('drop')) return DROPPED.progress;

  const held = state.held.findLast(({ message }) => message.text === step.message?.text);
  return heldAt(step.move.slot ?? held?.slot ?? 0);
}

function requestCargo(
  { name, entries, logIndex, leaderCommit }: WhatIfMessage,
  stub: Stub | undefined,
): Cargo {
  if (name === 'RequestVote') return { kind: 'vote-request', last: stub };
  if (entries.length === 0) return { kind: 'heartbeat' };

  const first = logIndex + 1;
  const tiles = entries.map(({ term, text }, nth): Tile => {
    return { term, command: text, state: first + nth <= leaderCommit ? 'committed' : 'pending' };
  });
  return { kind: 'entries', tiles, first, previous: logIndex > 0 ? stub : undefined };
}

/** Under changed rules a follower may accept entries without storing them, so the reply never says "stored". */
function replyCargo({ name, accepted = false }: WhatIfMessage, { scene }: Words): Cargo {
  const [yes, no] = name === 'RequestVote' ? [scene.granted, scene.denied] : [scene.accepted, scene.rejected];
  return { kind: 'reply', isYes: accepted, word: accepted ? yes : no };
}
