/**
 * Each kind of message, once: its name, its color and its sign, for the stage, the lists and the diagram.
 *
 * Entries, snapshots and the crown keep their own colors in flight, so that the reader recognizes them when they land.
 */

import { KIND } from '../../engine/protocol/protocol';
import type { Ink } from '../draw/shapes';

type Kind = (typeof KIND)[keyof typeof KIND];

/** A color of the palette. */
export type Colour = 'vote' | 'append' | 'beat' | 'client' | 'ok' | 'bad';

export const INKS: Record<Colour, Ink> = {
  vote: 'k-vote',
  append: 'k-append',
  beat: 'k-beat',
  client: 'k-client',
  ok: 'ok',
  bad: 'bad',
};

/** `signs.ts` draws these. Tiles show how many entries there are, and arrows point along their way. */
export type Sign =
  | ('ring' | 'diamond' | 'hollow-diamond' | 'crown' | 'hexagon' | 'dot' | 'cross')
  | `${'vote' | 'pre-vote'}-${'check' | 'cross'}`
  | 'tiles'
  | ('arrow' | 'hollow-arrow' | 'struck-arrow');

export interface Look {
  name: string;
  colour: Colour;
  sign: Sign;
  /** What a reply says when it is drawn whole. Its link and its color tell the rest. */
  word?: string;
}

interface MessageKind extends Look {
  /** After a number: "3 heartbeats". */
  counted: string;
  /** The color under which the diagram counts it. */
  family: Colour;
  /** Whether its name ends with its term. */
  showsTerm?: true;
  /** Only a reply has this: its look when it says no. */
  refusal?: Look;
}

const REJECTED: Look = { name: 'rejected', colour: 'bad', sign: 'cross', word: 'rejected' };

export const MESSAGE_KINDS: Record<Kind, MessageKind> = {
  [KIND.REQUEST_VOTE]: {
    name: 'RequestVote',
    counted: 'RequestVote',
    colour: 'vote',
    family: 'vote',
    sign: 'diamond',
    showsTerm: true,
  },
  [KIND.VOTE]: {
    name: 'vote granted',
    counted: 'votes',
    colour: 'ok',
    family: 'vote',
    sign: 'vote-check',
    word: 'granted',
    refusal: { name: 'vote denied', colour: 'bad', sign: 'vote-cross', word: 'denied' },
  },
  [KIND.APPEND]: {
    name: 'AppendEntries',
    counted: 'AppendEntries',
    colour: 'append',
    family: 'append',
    sign: 'tiles',
  },
  [KIND.HEARTBEAT]: {
    name: 'heartbeat',
    counted: 'heartbeats',
    colour: 'beat',
    family: 'beat',
    sign: 'ring',
    showsTerm: true,
  },
  // The reply to a heartbeat is "accepted" too. Only one that confirms new entries is drawn whole, as "stored".
  [KIND.APPEND_ANSWER]: {
    name: 'accepted',
    counted: 'AppendEntries replies',
    colour: 'ok',
    family: 'ok',
    sign: 'dot',
    word: 'stored',
    refusal: REJECTED,
  },
  [KIND.CLIENT_REQUEST]: {
    name: 'request',
    counted: 'requests',
    colour: 'client',
    family: 'client',
    sign: 'arrow',
  },
  [KIND.CLIENT_ANSWER]: {
    name: 'ok',
    counted: 'replies to clients',
    colour: 'client',
    family: 'client',
    sign: 'hollow-arrow',
    refusal: { name: 'not done', colour: 'bad', sign: 'struck-arrow' },
  },
  [KIND.PRE_VOTE]: {
    name: 'PreVote',
    counted: 'PreVote',
    colour: 'vote',
    family: 'vote',
    sign: 'hollow-diamond',
    showsTerm: true,
  },
  [KIND.PRE_VOTE_ANSWER]: {
    name: 'pre-vote granted',
    counted: 'pre-votes',
    colour: 'ok',
    family: 'vote',
    sign: 'pre-vote-check',
    word: 'granted',
    refusal: { name: 'pre-vote denied', colour: 'bad', sign: 'pre-vote-cross', word: 'denied' },
  },
  [KIND.TIMEOUT_NOW]: {
    name: 'TimeoutNow',
    counted: 'TimeoutNow',
    colour: 'vote',
    family: 'vote',
    sign: 'crown',
  },
  [KIND.INSTALL_SNAPSHOT]: {
    name: 'InstallSnapshot',
    counted: 'InstallSnapshot',
    colour: 'append',
    family: 'append',
    sign: 'hexagon',
  },
  [KIND.SNAPSHOT_ANSWER]: {
    name: 'accepted',
    counted: 'snapshot replies',
    colour: 'ok',
    family: 'ok',
    sign: 'dot',
    word: 'received',
    refusal: REJECTED,
  },
};

/** A packed record is only numbers, so it may hold a kind that the table lacks. */
const UNKNOWN: MessageKind = {
  name: 'message',
  counted: 'other messages',
  colour: 'beat',
  family: 'beat',
  sign: 'ring',
};

export const kindOf = (kind: number): MessageKind =>
  kind in MESSAGE_KINDS ? MESSAGE_KINDS[kind as Kind] : UNKNOWN;

export const isReply = (kind: number): boolean => kindOf(kind).refusal !== undefined;

/** A reply's `note` is 1 if it says yes. */
export function lookOf(kind: number, note = 1): Look {
  const own = kindOf(kind);
  return own.refusal && !note ? own.refusal : own;
}

export const inkOf = (kind: number, isYes = true): Ink => INKS[lookOf(kind, Number(isYes)).colour];

export const LOOKS: Look[] = [...Object.values(MESSAGE_KINDS), UNKNOWN].flatMap((kind) =>
  kind.refusal ? [kind, kind.refusal] : [kind],
);

const FAMILY_ORDER: Colour[] = ['append', 'ok', 'beat', 'vote', 'client'];

/** The kinds that the diagram counts together, in the order in which it stacks and lists them. */
export const FAMILIES = FAMILY_ORDER.map((colour) => ({
  colour,
  kinds: Object.values(KIND).filter((kind) => MESSAGE_KINDS[kind].family === colour),
}));
