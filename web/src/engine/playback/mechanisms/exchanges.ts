/** Pairs the RPCs between members with their replies, and reads what an AppendEntries asks the follower to check. */
import { KIND } from '../../protocol/protocol';
import type { Message } from '../playback-index';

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
export const isBetweenMembers = ({ rpc }: Message): boolean => rpc !== undefined && rpc.kind !== 'Heartbeat';

export const isAppend = ({ kind }: Message): boolean => kind === KIND.APPEND || kind === KIND.HEARTBEAT;

export class Exchanges {
  /** 1 if the program counts entries from 0. The request that carries the first entry shows it. */
  #offset: number | undefined;
  /** The requests that have arrived and have no reply yet, by sender, receiver, kind and call. */
  readonly #open = new Map<string, { request: Message; received: number }[]>();

  get offset(): number | undefined {
    return this.#offset;
  }

  arrives(request: Message, received: number): void {
    if (request.rpc?.isResponse) return;
    const key = [
      request.from,
      request.to,
      isAppend(request) ? KIND.APPEND : request.kind,
      request.rpc?.call,
    ].join();
    // Two are enough to tell that there are several.
    this.#open.set(key, [...(this.#open.get(key) ?? []).slice(-1), { request, received }]);
  }

  /** Undefined if the message is no reply, or if it may answer several requests. */
  answeredBy(reply: Message): Exchange | undefined {
    const key = [reply.to, reply.from, REQUEST_OF[reply.kind], reply.rpc?.call].join();
    const open = this.#open.get(key) ?? [];
    this.#open.delete(key);
    const last = open.at(-1);
    if (last === undefined || (open.length > 1 && last.received !== reply.at)) return undefined;
    return { ...last, reply, verdict: reply.rpc?.accepted };
  }

  /** Undefined unless the request names the entry before its own, and we know how the program counts. */
  read({ rpc }: Message): Append | undefined {
    if (rpc?.previous === undefined) return undefined;
    const { previous, firstIndex, entries = 0 } = rpc;
    const [index, term] = previous;
    if (firstIndex !== undefined) this.#offset = 1 - firstIndex;
    else if (index === -1) this.#offset ??= 1;
    else if (index === 0 && term <= 0) this.#offset ??= 0;
    return this.#offset === undefined
      ? undefined
      : { index: index + this.#offset, term: Math.max(0, term), entries };
  }
}
