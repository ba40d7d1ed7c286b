/** Each client's last answer, what it waits for, and whether it has read an overwritten value. */
import type { ClientFacts, Missed, RequestRow } from '../../protocol/mechanisms';
import { CLIENT_BASE } from '../../protocol/protocol';
import type { EventOf } from '../events';
import { countBy, lastBy, type PlaybackIndex } from '../playback-index';
import { onStage, outcomeText, requestText } from '../words';

interface Operation {
  at: number;
  request: EventOf<'request'>;
  /** When it got an answer of any kind, and when that was ok. */
  ended: number;
  done: number;
}

interface Heard {
  at: number;
  row: RequestRow;
  from: number;
  /** The value that a get has read. */
  read: string;
  stale: Missed | undefined;
}

function rowOf(request: EventOf<'request'>, answer?: EventOf<'answer'>): RequestRow {
  return {
    op: requestText(request, onStage),
    outcome: !answer || answer.outcome === 'unknown' ? '' : answer.outcome,
    result: outcomeText(request, answer, onStage),
  };
}

/** The writes of one key. They are indexed, because a long history may have thousands on a single register. */
class Writes {
  /** In the order of their requests. */
  readonly #all: Operation[] = [];
  /** For each value, how many of its writes are not acknowledged, and when the last one was. */
  readonly #byValue = new Map<string, { unacknowledged: number; done: number }>();
  #areAllAppends = true;
  #areAllValues = true;

  add(write: Operation): void {
    const { op } = write.request;
    const value = write.request.value ?? '';
    this.#all.push(write);
    this.#areAllAppends &&= op === 'append';
    this.#areAllValues &&= op !== 'append' && value !== '';

    if (!this.#byValue.has(value)) this.#byValue.set(value, { unacknowledged: 0, done: -Infinity });
    this.#byValue.get(value)!.unacknowledged++;
  }

  acknowledge({ request, done }: Operation): void {
    const sources = this.#byValue.get(request.value ?? '')!;
    sources.unacknowledged--;
    sources.done = done;
  }

  /** The write that a get should have seen. It was acknowledged before the get began, and after all writes of the value read. */
  missedBy(get: Operation, read: string): Missed | undefined {
    let missed: Operation | undefined;
    if (this.#areAllAppends)
      missed = this.#all.findLast(
        ({ done, request }) => done < get.at && !read.includes(request.value ?? ''),
      );
    else if (this.#areAllValues) missed = this.#lastOverwriting(read, get.at);

    return missed && { key: onStage(get.request.key), value: onStage(missed.request.value ?? '') };
  }

  #lastOverwriting(value: string, before: number): Operation | undefined {
    const sources = this.#byValue.get(value);
    // A value that nobody has put is wrong in another way, unless it is the empty one of the start.
    if (sources === undefined && value !== '') return undefined;
    if (sources !== undefined && sources.unacknowledged > 0) return undefined;

    const writtenAt = sources?.done ?? -Infinity;
    const last = this.#all.findLast(({ at, done }) => done < before || at <= writtenAt);
    return last && last.at > writtenAt ? last : undefined;
  }
}

export class Clients {
  readonly #playbackIndex: PlaybackIndex;
  readonly #open = new Map<number, Operation>();
  readonly #writesByKey = new Map<string, Writes>();
  /** For each client, in the order of time. */
  readonly #clients: { asked: Operation[]; heard: Heard[] }[];

  constructor(playbackIndex: PlaybackIndex) {
    this.#playbackIndex = playbackIndex;
    this.#clients = (playbackIndex.header.clients ?? []).map(() => ({ asked: [], heard: [] }));
  }

  #of({ client }: EventOf<'request'>) {
    return this.#clients[this.#playbackIndex.addressOf(client) - CLIENT_BASE];
  }

  asks(request: EventOf<'request'>): void {
    const operation = { at: request.at, request, ended: Infinity, done: Infinity };
    this.#open.set(request.id, operation);
    if (!this.#writesByKey.has(request.key)) this.#writesByKey.set(request.key, new Writes());
    if (request.op !== 'get') this.#writesByKey.get(request.key)!.add(operation);
    this.#of(request)?.asked.push(operation);
  }

  hears(answer: EventOf<'answer'>): void {
    const { at, id, outcome, value } = answer;
    const operation = this.#open.get(id);
    if (operation === undefined) return;
    this.#open.delete(id);
    const { request } = operation;
    operation.ended = at;
    if (outcome === 'ok') operation.done = at;

    const writes = this.#writesByKey.get(request.key)!;
    if (outcome === 'ok' && request.op !== 'get') writes.acknowledge(operation);

    const isRead = outcome === 'ok' && request.op === 'get' && value !== undefined;
    const stale = isRead ? writes.missedBy(operation, value ?? '') : undefined;
    const from = this.#playbackIndex.addressOf(answer.from);
    this.#of(request)?.heard.push({
      at,
      row: { ...rowOf(request, answer), ...(stale && { stale }) },
      from,
      read: onStage(value ?? ''),
      stale,
    });
  }

  /** Also returns the members that gave a stale answer, as long as that is a client's last one. */
  at(now: number): { clients: ClientFacts[]; staleOf: Map<number, Heard> } {
    const staleOf = new Map<number, Heard>();
    const clients = this.#clients.flatMap(({ asked, heard }, client): ClientFacts[] => {
      if (countBy(asked, now) === 0) return [];
      const [{ request, ended }, last] = [lastBy(asked, now)!, lastBy(heard, now)];
      if (last?.stale) staleOf.set(last.from, last);

      const showsAnswer = last && (ended <= now || last.stale);
      return [{ client, current: showsAnswer ? last.row : rowOf(request) }];
    });
    return { clients, staleOf };
  }
}
