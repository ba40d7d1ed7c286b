/** Pairs the RPCs between members with their replies, and reads what an AppendEntries asks the follower to check. */
import { CLIENT_BASE, KIND } from '../../protocol';
import { fieldLike, fieldsOf, lengthOf, verdictOf, type Fields } from '../messages';
import type { Message } from '../tape';

export interface Exchange {
  request: Message;
  /** When the request arrived. */
  received: number;
  reply: Message;
  /** Undefined if the reply does not say yes or no in a way that we can read. */
  verdict: boolean | undefined;
}

/** prevLogIndex, counted from 1, prevLogTerm, and the number of entries. */
export interface Append {
  index: number;
  term: number;
  entries: number;
}

const REQUEST_OF: Record<number, number> = {
  [KIND.VOTE]: KIND.REQUEST_VOTE,
  [KIND.PRE_VOTE_ANSWER]: KIND.PRE_VOTE,
  [KIND.APPEND_ANSWER]: KIND.APPEND,
};

/** The libraries with a RawNode have heartbeats of their own, which check nothing. */
export const isBetweenMembers = ({ from, to, event }: Message): boolean =>
  from < CLIENT_BASE && to < CLIENT_BASE && !event.name.startsWith('MsgHeartbeat');

export const isAppend = ({ kind }: Message): boolean => kind === KIND.APPEND || kind === KIND.HEARTBEAT;

const wholeIn = (fields: Fields, name: RegExp): number | undefined => {
  const value = fieldLike(fields, name);
  return Number.isSafeInteger(value) ? (value as number) : undefined;
};

export class Exchanges {
  /** 1 if the program counts entries from 0. The request that carries the first entry shows it. */
  #offset: number | undefined;
  /** The requests that have arrived and have no reply yet, by sender, receiver and kind. */
  readonly #open = new Map<string, { request: Message; received: number }[]>();

  arrives(request: Message, received: number): void {
    const key = [request.from, request.to, isAppend(request) ? KIND.APPEND : request.kind].join();
    // Two are enough to tell that there are several.
    this.#open.set(key, [...(this.#open.get(key) ?? []).slice(-1), { request, received }]);
  }

  /** Undefined if the message is no reply, or if it may answer several requests. */
  answeredBy(reply: Message): Exchange | undefined {
    const key = [reply.to, reply.from, REQUEST_OF[reply.kind]].join();
    const open = this.#open.get(key) ?? [];
    this.#open.delete(key);
    const last = open.at(-1);
    if (last === undefined || (open.length > 1 && last.received !== reply.at)) return undefined;
    return { ...last, reply, verdict: verdictOf(reply.event.name, fieldsOf(reply.event.body)) };
  }

  /** Undefined unless the request names the entry before its own, and we know how the program counts. */
  read(request: Message): Append | undefined {
    const { name, body } = request.event;
    const fields = fieldsOf(body);
    // The libraries with a RawNode leave out the fields that are zero.
    const missing = /^MsgApp(end)?$/.test(name) && body !== undefined ? 0 : undefined;
    const index = wholeIn(fields, /^(prev(ious)?(log|entry)?(index|idx|ind)?|index)$/) ?? missing;
    const term = wholeIn(fields, /^(prev(ious)?(log|entry)?|log)term$/) ?? missing;
    if (index === undefined || term === undefined) return undefined;
    if (missing !== undefined) this.#offset = 0;
    else if (index === -1) this.#offset ??= 1;
    else if (index === 0 && term <= 0) this.#offset ??= 0;
    const list = fieldLike(fields, /^(log)?entries$|^logs?$/);
    const entries = lengthOf(list);
    return this.#offset === undefined
      ? undefined
      : { index: index + this.#offset, term: Math.max(0, term), entries };
  }
}
