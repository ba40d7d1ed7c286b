/** Picks the facts of a frame that are worth showing now, and has the words that the stage and the logs share. */

import type { Commit, Count, Denial, Mechanisms, Repair } from '../../engine/protocol/mechanisms';
import {
  isUp,
  lastIndexOf,
  replicaCount,
  replicaName,
  roleOf,
  termOf,
  voteOf,
} from '../../engine/protocol/packed';
import { ROLE, type Frame } from '../../engine/protocol/protocol';
import { NO_OP } from '../replicas/entries';
import { hasLayer, type Layer, type StageChoice } from './layers';

/** A follower checks, removes and appends within one event. Stepping through a repair shows these one at a time. */
export type RepairPart = 'match' | 'removed' | 'appended';

/** The replicas whose votes or copies have made a leader's majority. */
export interface FullSeats {
  row: number;
  names: string[];
  /** "3 of 5: a majority". */
  text: string;
  /** The entry that they have committed. */
  index?: number;
}

export interface FactOptions {
  choice?: StageChoice;
  /** The names of the rules that are switched off. Notes promise nothing that rests on them. */
  rulesOff?: readonly string[];
  /** The display name of "S1" or "C1". */
  nameOf?: (key: string) => string;
  /** How long removed entries stay visible, in µs of virtual time. */
  linger?: number;
  /** Shows this follower's repair, and nothing that distracts from it. */
  focus?: { follower: number; part: RepairPart } | null;
  /** Marks commitIndex, lastApplied, matchIndex and nextIndex in a table. */
  showsMarkers?: boolean;
  /** Each client's bubble has one row. */
  hidesEarlierRequests?: boolean;
  /** The numbers of the requests for which a link's program has stopped waiting. */
  timedOut?: readonly number[];
  /** What a test's own state machine has answered, by the number of the request. */
  answers?: ReadonlyMap<number, string> | undefined;
  fullSeats?: FullSeats | undefined;
}

/** In µs of real time. */
const TIME_TO_READ = 8e6;
const USUAL_SPEED = 1 / 20;

/** A finished repair stays long enough to read at the speed of the run. */
export const lingerAt = (speed: number): number => TIME_TO_READ * Math.max(speed, USUAL_SPEED);

export type FactFrame = Pick<Frame, 'mechanisms' | 'now' | 'cuts' | 'replicas'> &
  Partial<Pick<Frame, 'progress' | 'layout' | 'trays'>>;

export function factsOf(frame: FactFrame, options: FactOptions): Required<Mechanisms> {
  const { choice = {}, linger = lingerAt(USUAL_SPEED) } = options;
  const all = frame.mechanisms ?? {};
  const of = <Fact>(layer: Layer, facts: Fact[] = []): Fact[] =>
    hasLayer(choice, layer) && !options.focus ? facts : [];
  const matters = ({ step, leader, follower, at = frame.now, removed }: Repair): boolean => {
    if (step === 'check') return (((frame.cuts[leader] ?? 0) >>> follower) & 1) === 0;
    return step !== 'accepted' || frame.now - at <= (removed ? linger : linger / 2);
  };
  // While the candidate still waits, a voter can crash, get entries, vote in a later term or lose its disk.
  const stillHolds = ({ voter, candidate, reason, voterLast, votedFor }: Denial): boolean => {
    if (!isUp(frame, voter)) return false;

    const isAhead = termOf(frame, voter) > termOf(frame, candidate);
    if (reason === 'term') return isAhead;
    // A pre-candidate asks about the term after its own.
    if (isAhead && roleOf(frame, candidate) === ROLE.CANDIDATE) return false;

    if (voterLast) return voterLast[0] === lastIndexOf(frame, voter);
    return votedFor === undefined || votedFor === voteOf(frame, voter);
  };
  return {
    keys: all.keys ?? [],
    voters: all.voters ?? [],
    stores: of('store', all.stores),
    clients: of('answers', all.clients),
    leases: of('lease', all.leases),
    tallies: of('votes', all.tallies),
    denials: of('votes', all.denials).filter(stillHolds),
    repairs: of('repair', all.repairs).filter(matters),
    commits: of('commit', all.commits).filter(
      ({ leader, index }) => !isHiddenNoOp(frame, leader, index, options),
    ),
  };
}

export function isHiddenNoOp(
  { trays }: FactFrame,
  row: number,
  index: number,
  { choice }: FactOptions,
): boolean {
  return choice?.noOps === false && trays?.logs[row]?.entries[index - trays.first]?.[1] === NO_OP;
}

/** Gives the display name of a row. */
export type Namer = (row: number) => string;

export const namerOf =
  ({ nameOf = (key) => key }: FactOptions): Namer =>
  (row) =>
    nameOf(replicaName(row));

/** "entry 7", "entries 7–9". */
export const entriesText = ([first, last]: [number, number]): string =>
  first === last ? `entry ${first}` : `entries ${first}–${last}`;

/** The two counts of a joint configuration, in their order. */
export const SETS = ['new voters', 'old voters'];

export const copies = (count: number): string => `${count} ${count === 1 ? 'copy' : 'copies'}`;

/** In a joint configuration, each count says which voters it is about. */
export const setText = (counts: Count[], nth: number): string => (counts.length > 1 ? ` (${SETS[nth]})` : '');

/** The replicas whose copy the leader counts although they lack it, after a lost disk or with a rule off. */
export const miscounted = ({ holders, stored }: Commit): number[] =>
  holders.filter((row) => !stored.includes(row));

/** "3 of 5 replicas", "2 of 3 new and 1 of 3 old voters". */
export function shareText(counts: Pick<Count, 'has' | 'of'>[], frame: FactFrame): string {
  const [first, old] = counts.map(({ has, of }) => `${has} of ${of}`);
  if (old) return `${first} new and ${old} old voters`;
  return `${first} ${counts[0]?.of === replicaCount(frame) ? 'replicas' : 'voters'}`;
}

/** "Entry 4 is on 3 of 5 replicas". */
export function copiesText({ index, counts }: Commit, frame: FactFrame): string {
  const existing = counts.map(({ has, exist = has, of }) => ({ has: exist, of }));
  return `Entry ${index} is on ${shareText(existing, frame)}`;
}

/** "knows of 2 copies, and needs 3". Only an entry that counting can commit needs a number. */
export function knownText(commit: Commit): string {
  const { leader, holders, counts, state } = commit;
  const [own = 0, old] = counts.map(({ has }) => has);
  const [needs, oldNeeds] = counts.map((count) => count.needs);
  const has = old === undefined ? copies(own) : `copies on ${own} new and ${old} old voters`;
  const needed = old === undefined ? needs : `${needs} new and ${oldNeeds} old`;

  // A leader knows of its own copy before it may count it.
  const isKnowledge = holders.includes(leader) && miscounted(commit).length === 0;
  const known = `${isKnowledge ? 'knows of' : 'counts'} ${has}`;
  return state === 'counting' ? `${known}, and needs ${needed}` : known;
}

/** Why a voter denied its vote, in a few words. */
export function reasonText(denial: Denial, name: Namer): string {
  const { reason, voter, candidate, votedFor, candidateLast, voterLast } = denial;
  switch (reason) {
    case 'voted':
      if (votedFor === undefined) return 'already voted';
      return `already voted for ${votedFor === voter ? 'itself' : name(votedFor)}`;
    case 'log':
      if (!candidateLast || !voterLast) return `${name(candidate)}'s log is behind`;
      if (candidateLast[0] === 0) return `${name(candidate)}'s log is empty`;
      if (candidateLast[1] === voterLast[1]) return `${name(candidate)}'s log is shorter`;
      return `${name(candidate)}'s log ends in an older term`;
    case 'term':
      return `${name(candidate)}'s term is over`;
    case 'leader':
      return 'a leader may still be alive';
    case 'changed-rule':
      return 'the changed rule says no';
    case 'unknown':
      return '';
  }
}

/** The counts to draw as seats. No number of copies commits an entry of an earlier term, so it gets none. */
export const seatsOf = ({ counts, state }: Commit): Count[] => (state === 'earlier-term' ? [] : counts);
