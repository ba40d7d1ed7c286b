/** What the cards beside replicas and clients say at one moment. `stage-labels.ts` draws and places them. */

import type { ClientFacts, Commit, Mechanisms, Tally } from '../../engine/protocol/mechanisms';
import {
  clientName,
  durableIndexOf,
  isUp,
  lastIndexOf,
  leaderRow,
  replicaCount,
  roleOf,
  termOf,
  voteOf,
} from '../../engine/protocol/packed';
import { ROLE } from '../../engine/protocol/protocol';
import { bubbleLook, spokenRow, withAnswers, withTimeouts, type BubbleLook } from './bubble';
import { type NoteLook, type StoreLook } from './cards';
import {
  copies,
  copiesText,
  entriesText,
  SETS,
  seatsOf,
  factsOf,
  isHiddenNoOp,
  knownText,
  namerOf,
  reasonText,
  setText,
} from './facts';
import type { FactFrame, FactOptions, Namer } from './facts';
import { sideLabels } from './side-labels';
import { storeCards } from './store-cards';

/** `tight`: a phone or small circles. `crowded`: a large cluster, in which only what stands out is shown. */
export type Room = 'roomy' | 'tight' | 'crowded';

export type CardContent = {
  /** The row of a replica, or the number of a client. */
  owner: number;
  /** The same facts for screen readers, which have room for all of them. */
  sentence: string;
  /** It shows a stale or lost value, so nothing may hide it. */
  isWrong: boolean;
  /** It shows a request without an answer, which matters more than any store. */
  isWaiting?: boolean;
  /** It shows the last request for which a link's program stopped waiting. */
  hasTimedOutLast?: boolean;
  /** Only screen readers get it. */
  isUnseen?: boolean;
} & (
  | { kind: 'store'; look: StoreLook }
  | { kind: 'note'; look: NoteLook }
  | { kind: 'client'; look: BubbleLook }
  | { kind: 'side'; look: NoteLook; members: number[]; up: number[]; verdictOnly: NoteLook | undefined }
);

type Facts = Required<Mechanisms>;

/** The label of a larger side counts its replicas. */
const MAX_NAMED_MEMBERS = 5;

export function cardContents(
  frame: FactFrame,
  room: Room,
  options: FactOptions,
  hasWalls = true,
): CardContent[] {
  const facts = factsOf(frame, options);
  const name = namerOf(options);
  // Around more than five replicas, stores fit only on a large stage, and make way for an election.
  const isFull = replicaCount(frame) > 5 && (room === 'tight' || facts.tallies.length > 0);
  const hidesStores = isFull || room === 'crowded';
  const stores = storeCards(facts, frame, room === 'roomy' && !isFull, name);
  const cards: CardContent[] = stores.map((card) => ({ ...card, isUnseen: hidesStores && !card.isWrong }));
  for (let row = 0; row < replicaCount(frame); row++) {
    const noteFor = (room: Room) =>
      fullSeatsNote(frame, row, options) ??
      leaderNote(facts, frame, row, room, name) ??
      electionNote(facts, frame, row, room, options);
    const full = noteFor('roomy');
    if (!full) continue;
    const look = room === 'roomy' ? full : noteFor(room);
    const sentence = `${name(row)}: ${full.lines.join('; ')}.`;
    cards.push({ kind: 'note', owner: row, look: look ?? full, sentence, isWrong: false, isUnseen: !look });
  }
  for (const client of facts.clients)
    cards.push(
      clientCard(withTimeouts(withAnswers(client, options.answers), options.timedOut), room, options),
    );
  // Last, since a side's label has the most places to choose from.
  for (const { members, up, counted, verdict, share, source, tone } of sideLabels(frame, options)) {
    const count = source ? [share, source] : [share];

    // Among regions, and in a table whose sides are mixed, no wall shows who is on a side.
    const named = hasWalls && counted.length > 0 ? counted : up;
    const who = hasWalls && named.length > MAX_NAMED_MEMBERS ? share : named.map(name).join(', ');

    // The verdict alone would read as the state of the replica beside it.
    const look = { lines: [`${verdict}: ${who}`], tone };
    if (hasWalls && room === 'roomy' && source) look.lines.push(source);
    const isCutOff = !hasWalls && members.length === 1 && tone === 'bad';
    if (!isCutOff && options.choice?.majorities === false) continue;

    if (isCutOff) look.lines = [`${name(members[0]!)} is cut off`];
    const sentence = `The side of ${members.map(name).join(', ')}: ${verdict}; ${count.join(' ')}.`;
    const verdictOnly = hasWalls ? { lines: [verdict], tone } : undefined;
    cards.push({
      kind: 'side',
      owner: members[0]!,
      members,
      up,
      look,
      verdictOnly,
      sentence,
      isWrong: false,
    });
  }
  return cards;
}

function electionNote(facts: Facts, frame: FactFrame, row: number, room: Room, options: FactOptions) {
  const name = namerOf(options);
  const tally = facts.tallies.find(({ candidate }) => candidate === row);
  const look: NoteLook = { lines: [], tone: 'vote' };
  if (tally) {
    const votes = roleOf(frame, row) === ROLE.PRE_CANDIDATE ? 'pre-votes' : 'votes';
    look.counts = tally.counts;
    look.lines = tally.counts.map(({ has, needs, of }, nth) => {
      const text = room === 'roomy' ? `${has} of ${of} ${votes}, needs ${needs}` : `needs ${needs} ${votes}`;
      return text + setText(tally.counts, nth);
    });
    if (room !== 'roomy') return look;
    // With a rule off, a voter may vote again or be counted twice.
    if (!options.rulesOff?.length && hasLost(tally, facts, frame))
      look.lines.push('cannot reach a majority in this term');
  } else if (room === 'crowded') {
    return null;
  } else {
    const chosen = voteOf(frame, row);
    const isRunning = facts.tallies.some(({ candidate }) => candidate === chosen);
    const isCurrent =
      isRunning && roleOf(frame, chosen) === ROLE.CANDIDATE && termOf(frame, chosen) === termOf(frame, row);
    if (isCurrent && isUp(frame, row)) {
      look.icon = 'check';
      look.lines.push(`Voted for ${name(chosen)}`);
      if (room !== 'roomy') return look;
    }
  }
  const byReason = new Map<string, string[]>();
  for (const denial of facts.denials) {
    if (denial.voter !== row) continue;
    // Beside a win, a red card at each of the winner's voters would stand out more than the win.
    if (denial.reason === 'voted' && options.fullSeats?.row === voteOf(frame, row)) continue;

    const reason = room !== 'roomy' && denial.reason === 'log' ? 'log is behind' : reasonText(denial, name);
    byReason.set(reason, [...(byReason.get(reason) ?? []), name(denial.candidate)]);
  }
  for (const [reason, candidates] of byReason) {
    const denied = candidates.join(', ');
    if (look.lines.length > 0) {
      const vote = tally ? 'itself' : name(voteOf(frame, row));
      if (reason !== `already voted for ${vote}`)
        look.lines.push(`denied ${denied}${reason && `: ${reason}`}`);
      else look.lines.push(`${tally ? 'voted for itself, so' : 'so it'} denied ${denied}`);
      continue;
    }
    look.tone = 'bad';
    look.icon = 'cross';
    look.lines.push(room === 'roomy' ? `Denied its vote to ${denied}` : `denied ${denied}`);
    if (reason) look.lines.push(reason);
  }
  return look.lines.length > 0 ? look : null;
}

/** Whether too many voters have given their vote for this term to others. Other reasons for a denial may pass. */
function hasLost({ candidate, counts }: Tally, { denials }: Facts, frame: FactFrame): boolean {
  const taken = denials.filter((denial) => denial.candidate === candidate && denial.reason === 'voted');
  const role = roleOf(frame, candidate);
  const [count, joint] = counts;
  return role === ROLE.CANDIDATE && !!count && !joint && count.of - taken.length < count.needs;
}

function fullSeatsNote(frame: FactFrame, row: number, options: FactOptions): NoteLook | undefined {
  const { fullSeats, focus } = options;
  if (fullSeats?.row !== row || focus) return undefined;

  const { names, text, index } = fullSeats;
  const counts = [{ has: names.length, needs: names.length, of: names.length }];
  if (index && isHiddenNoOp(frame, row, index, options)) return undefined;

  // Beside a newer entry, the names would seem to hold that one.
  if (index && index < lastIndexOf(frame, row))
    return { lines: [`entry ${index} is committed`], tone: 'ok', counts, entry: index };
  return { lines: [text], tone: 'ok', names, counts };
}

function leaderNote({ commits, leases }: Facts, frame: FactFrame, row: number, room: Room, name: Namer) {
  const commit = commits.find(
    ({ leader, state }) =>
      leader === row && (state === 'earlier-term' || (state === 'counting' && room !== 'crowded')),
  );
  const look: NoteLook = commit ? commitNote(commit, frame, room, name) : { lines: [], icon: 'clock' };
  const lease = leases.find(({ replica }) => replica === row);
  if (lease) look.lines.push(leaseText(lease.until - frame.now));
  return look.lines.length > 0 ? look : null;
}

function commitNote(commit: Commit, frame: FactFrame, room: Room, name: Namer): NoteLook {
  const { leader, index, term, state } = commit;
  const counts = seatsOf(commit);
  if (state === 'earlier-term') {
    if (room !== 'roomy')
      return { lines: [`entry ${index} is too old to count`], tone: 'warn', entry: index };
    return {
      lines: [`Entry ${index} is from term ${term}`, 'Copies alone cannot commit it'],
      tone: 'warn',
      entry: index,
    };
  }
  if (counts.length > 1 || room !== 'roomy') {
    const needed = counts.map(({ needs }, nth) =>
      counts.length > 1 ? `${needs} ${SETS[nth]}` : copies(needs),
    );
    if (index === lastIndexOf(frame, leader)) return { lines: needed.map((what) => `needs ${what}`), counts };

    // Without its index, the count would seem to be about the newest entry.
    const last = lastCountedWith(commit, frame);
    const subject = `${entriesText([index, last])} ${last > index ? 'need' : 'needs'}`;
    const lines = needed.map((what) => `${subject} ${what}`);
    return { lines, counts, entry: index, lastEntry: last > index ? last : undefined };
  }
  return { lines: [copiesText(commit, frame), `${name(leader)} ${knownText(commit)}`], entry: index };
}

/** If the counted entry has scrolled out of view, the note also names the later ones that have the same count. */
function lastCountedWith({ leader, index, holders }: Commit, frame: FactFrame): number {
  const firstInView = frame.trays?.first ?? index;
  if (index >= firstInView || leader !== leaderRow(frame)) return index;

  const confirmed = holders.map((row) =>
    row === leader ? durableIndexOf(frame, row) : (frame.progress?.[2 * row + 1] ?? index),
  );
  const last = Math.min(lastIndexOf(frame, leader), ...confirmed);
  return last >= firstInView ? last : index;
}

function leaseText(left: number): string {
  if (left <= 0) return 'Lease expired';
  return `Lease: ${left < 1e6 ? `${Math.ceil(left / 1e3)} ms` : `${(left / 1e6).toFixed(1)} s`} left`;
}

function clientCard(facts: ClientFacts, room: Room, options: FactOptions): CardContent {
  const { client, current, recent = [], program } = facts;
  const { hidesEarlierRequests = false } = options;
  const key = clientName(client);
  const hasTimedOutLast = current.number !== undefined && current.number === options.timedOut?.at(-1);

  const spoken = hidesEarlierRequests || recent.length === 0 || current.stale ? [current] : recent;
  return {
    kind: 'client',
    owner: client,
    look: bubbleLook(facts, room !== 'roomy' || hidesEarlierRequests, namerOf(options)),
    sentence: `${options.nameOf?.(key) ?? key}${program ? ` is ${program}` : ''}: ${spoken.map(spokenRow).join('; ')}.`,
    isWrong: current.stale !== undefined,
    isWaiting: current.outcome === '',
    hasTimedOutLast,
    isUnseen: room === 'crowded' && !current.stale && !hasTimedOutLast && !program,
  };
}
