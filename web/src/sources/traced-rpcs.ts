/** The `rpc` of each message in a run of our own replicas. */
import type { Rpc } from '../engine/playback/events';

/** The message in a line of `trace --format ndjson`. */
export interface TracedMessage {
  id: number;
  from: string;
  to: string;
  type: string;
  term: number;
  /** prevLogIndex. A response that accepts entries has the index of the last one. */
  index: number;
  log_term: number;
  entries: number;
  commit: number;
  reject: boolean;
}

const KINDS: Record<string, Rpc['kind']> = {
  PreVote: 'PreVote',
  RequestVote: 'RequestVote',
  AppendEntries: 'AppendEntries',
  // Our heartbeats check the log, as in the paper.
  Heartbeat: 'AppendEntries',
  Snapshot: 'InstallSnapshot',
  TimeoutNow: 'TimeoutNow',
};

const kindOf = ({ type }: TracedMessage) => KINDS[type.replace(/Request$|Response$/, '')] ?? 'Other';
const isResponse = ({ type }: TracedMessage) => type.endsWith('Response');

export class TracedRpcs {
  /** The AppendEntries that wait for their response, by leader and follower. A slow disk leaves several open. */
  readonly #open = new Map<string, TracedMessage[]>();

  received(message: TracedMessage): void {
    if (kindOf(message) !== 'AppendEntries' || isResponse(message)) return;
    const link = `${message.from} ${message.to}`;
    if (!this.#open.has(link)) this.#open.set(link, []);
    this.#open.get(link)!.push(message);
  }

  sent(message: TracedMessage): Rpc {
    const { id, term, index, log_term, entries, commit, reject } = message;
    const rpc: Rpc = { kind: kindOf(message), isResponse: isResponse(message), term };
    if (rpc.isResponse) rpc.accepted = !reject;
    if (rpc.kind !== 'AppendEntries') return rpc;
    if (!rpc.isResponse)
      return { ...rpc, call: String(id), previous: [index, log_term], firstIndex: 1, entries, commit };
    const request = this.#takeRequest(message);
    return request ? { ...rpc, call: String(request.id) } : rpc;
  }

  #takeRequest({ from, to, term, index, reject }: TracedMessage): TracedMessage | undefined {
    const open = this.#open.get(`${to} ${from}`) ?? [];
    const position = open.findIndex((request) =>
      reject ? request.index === index : request.term === term && request.index + request.entries === index,
    );
    // Responses leave in order, so earlier requests will get none.
    return open.splice(0, position + 1).at(-1);
  }
}
