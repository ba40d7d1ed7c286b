/** Each client's last answer, what it waits for, and whether it has read an overwritten value. */
import type { ClientFacts, Missed, RequestRow } from '../../protocol/mechanisms';
import { CLIENT_BASE } from '../../protocol/protocol';
import type { EventOf } from '../events';
import { countBy, lastBy, type Tape } from '../tape';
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

/** The write that a get should have seen. It was acknowledged before the get began, and after all writes of the value read. */
function missedBy(get: Operation, read: string, onKey: Operation[]): Missed | undefined {
  const writes = onKey.filter(({ request }) => request.op !== 'get');
  const finished = writes.filter(({ done }) => done < get.at);
  let missed: Operation | undefined;
  if (writes.every(({ request }) => request.op === 'append'))
    missed = finished.findLast(({ request }) => !read.includes(request.value ?? ''));
  else if (writes.every(({ request }) => request.op !== 'append' && request.value)) {
    const sources = writes.filter(({ request }) => request.value === read);
    // A value that nobody has put is wrong in another way, unless it is the empty one of the start.
    if (read !== '' && sources.length === 0) return undefined;
    missed = finished.findLast(({ at }) => sources.every(({ done }) => done < at));
  }
  return missed && { key: onStage(get.request.key), value: onStage(missed.request.value ?? '') };
}

export class Clients {
  readonly #tape: Tape;
  readonly #open = new Map<number, Operation>();
  readonly #byKey = new Map<string, Operation[]>();
  /** For each client, in the order of time. */
  readonly #clients: { asked: Operation[]; heard: Heard[] }[];

  constructor(tape: Tape) {
    this.#tape = tape;
    this.#clients = (tape.header.clients ?? []).map(() => ({ asked: [], heard: [] }));
  }

  #of({ client }: EventOf<'request'>) {
    return this.#clients[this.#tape.addressOf(client) - CLIENT_BASE];
  }

  asks(request: EventOf<'request'>): void {
    const operation = { at: request.at, request, ended: Infinity, done: Infinity };
    this.#open.set(request.id, operation);
    if (!this.#byKey.has(request.key)) this.#byKey.set(request.key, []);
    this.#byKey.get(request.key)!.push(operation);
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
    const isRead = outcome === 'ok' && request.op === 'get' && value !== undefined;
    const stale = isRead ? missedBy(operation, value ?? '', this.#byKey.get(request.key)!) : undefined;
    const from = this.#tape.addressOf(answer.from);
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
