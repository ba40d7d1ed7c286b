/** A step is one thing that is worth a sentence. Every step of a frame is true of that frame. */

import { capitalized } from '../../engine/words/grammar';
import { FLIGHT, type Frame } from '../../engine/protocol/protocol';
import { majority } from '../../state/controls/roles';
import { namerOf, type FactOptions, type FullSeats } from '../labels/facts';
import { voterSets } from '../labels/side-labels';
import { share, type Sentence } from './sentence';
import type { Told } from '../view/shown-facts';

export interface NarrationStep extends Sentence, Partial<Told> {
  /** The same in all frames of the step. A step is told once. */
  id: string;
  /** When it happened, or when its latest message left, in µs. `LONG_AGO` if the frame does not tell. */
  at: number;
  /** Time holds on it until it can be read. */
  isDecisive?: boolean;
  /** It is told only in a paused frame. */
  isQuiet?: boolean;
  /** What follows from it has happened already. It may stay on screen, but it is too late to begin telling it. */
  isOvertaken?: boolean;
  /** The frame does not show it begin. So this takes its place, unless it has gone on without a break since then. */
  later?: (Pick<NarrationStep, 'id'> & Partial<Omit<NarrationStep, 'later'>>) | undefined;
  /** It is shown with its time, and so stays true. */
  isDated?: boolean;
  /** It is not over yet, so its sentence stays even after it has been read. */
  goesOn?: boolean;
  /** How long its messages travel, in µs. */
  hop?: number;
  /** No replies belong to it. */
  isOneWay?: boolean;
  /** How long a hop takes on screen, in ms of real time. By default, the reading time decides. */
  crossing?: number;
  seats?: FullSeats;
  story?: Story | undefined;
}

export const SUMMARY = 'summary';

/** The one step for the election that a run opens with. */
export const OPENING = 'opening';

export const isSummary = (step: NarrationStep | undefined): boolean => step?.id === SUMMARY;

/** The steps of one put, one election or one repair. */
export interface Story {
  kind: string;
  id: string;
  /** One sentence for all of its steps, when the reader has seen its kind before. Without one, they are quiet. */
  brief?: Sentence | undefined;
}

export const LONG_AGO = -Infinity;

export interface Message {
  id: number;
  kind: number;
  from: number;
  to: number;
  note: number;
  index: number;
  sent: number;
  arrives: number;
}

/** What steps are read from. */
export interface NarrationInput {
  frame: Frame;
  /** The frame before it, if nothing was skipped in between. */
  before: Frame | undefined;
  messages: Message[];
  options: FactOptions;
}

export function messagesOf({ flights }: Frame): Message[] {
  return Array.from({ length: flights.length / FLIGHT.STRIDE }, (_, nth) => {
    const read = (field: number): number => flights[nth * FLIGHT.STRIDE + field]!;
    return {
      id: read(FLIGHT.ID),
      kind: read(FLIGHT.KIND),
      from: read(FLIGHT.FROM),
      to: read(FLIGHT.TO),
      note: read(FLIGHT.NOTE),
      index: read(FLIGHT.INDEX),
      sent: read(FLIGHT.SENT),
      arrives: read(FLIGHT.ARRIVES),
    };
  });
}

/** The timing of a step that lasts while these messages travel. */
export function travelOf(messages: Message[]): Pick<NarrationStep, 'at' | 'hop' | 'goesOn' | 'messages'> {
  // The median, so that one slow link does not hurry all other messages.
  const hops = messages.map(({ sent, arrives }) => arrives - sent).sort((a, b) => a - b);
  return {
    at: Math.max(LONG_AGO, ...messages.map(({ sent }) => sent)),
    hop: hops[Math.floor((hops.length - 1) / 2)] ?? 0,
    goesOn: messages.length > 0,
    messages: messages.map(({ id }) => id),
  };
}

/** "3 of 5", for the voters that a replica needs. */
export function neededText(frame: Frame, row: number, { rulesOff }: FactOptions): string {
  const [voters = [], outgoing] = voterSets(frame, row);
  if (outgoing) return 'a majority of both the old and the new voters';
  return `${majority(voters.length, rulesOff)} of ${voters.length}`;
}

export const MAJORITY_ELECTS = 'A majority elects the leader.';

/** The seats that these replicas have filled for a leader, a sentence's subject ("Three of five"), and the rule. */
export function filledBy(
  rows: number[],
  leader: number,
  { frame, before, options }: NarrationInput,
  by: 'copies' | 'votes' = 'copies',
) {
  // Committing a joint configuration replaces it, so the voters that decided are those of the frame before.
  const sets = voterSets(before?.mechanisms?.voters?.[2 * leader] ? before : frame, leader);
  const counted = (voters: number[]): number => voters.filter((row) => rows.includes(row)).length;
  if (sets.some((voters) => counted(voters) < majority(voters.length, options.rulesOff))) return undefined;

  const names = rows
    .filter((row) => sets.flat().includes(row))
    .sort((a, b) => Number(b === leader) - Number(a === leader))
    .map(namerOf(options));
  const isMajority = sets.every((voters) => counted(voters) >= majority(voters.length));
  if (sets.length > 1) {
    const text = isMajority ? 'both majorities' : 'old and new voters';
    const rule = isMajority ? 'It needed both majorities.' : undefined;
    return { seats: { row: leader, names, text }, who: 'Enough old and new voters', rule };
  }

  const of = sets[0]!.length;
  let text = `${names.length} of ${of}`;
  // The seats stand beside the leader's log, where votes would seem to count an entry's copies.
  if (by === 'votes') text += of === 1 ? ' vote' : ' votes';
  else if (isMajority) text += ': a majority';

  const majorityRule = by === 'votes' ? MAJORITY_ELECTS : 'A majority is enough.';
  const rule = isMajority && frame.cuts.length > 1 ? majorityRule : undefined;
  return { seats: { row: leader, names, text }, who: capitalized(share(names.length, of)), rule };
}
