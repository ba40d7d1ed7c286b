/** The sign and the label of a message between a client and a replica. */
import { KIND } from '../protocol/protocol';
import type { EventOf } from './events';
import { fieldsOf, type Fields, type Sign } from './messages';
import { guessReply } from './service-names';
import { onStage, readText, requestText, type Asked } from './words';

type Drawn = Sign & { label?: string };

const textIn = (value: unknown): string | undefined => (typeof value === 'string' ? value : undefined);

export class ClientMessages {
  /** The request that each client made last. A clerk has one at a time, and may send it to several servers. */
  readonly #latest = new Map<string, Asked>();
  /** The CS 3700 answers repeat the MID of their request. */
  readonly #byId = new Map<string, Asked>();

  asks(request: EventOf<'request'>): void {
    this.#latest.set(request.client, request);
  }

  request({ from, name, body }: EventOf<'send'>): Drawn {
    const fields = fieldsOf(body);
    const [id, key, value] = [textIn(fields['MID']), textIn(fields['key']), textIn(fields['value'])];
    let asked: Asked | undefined;
    if (key !== undefined && (name === 'get' || name === 'put')) {
      asked = { op: name, key, ...(value !== undefined && { value }) };
      if (id !== undefined) this.#byId.set(id, asked);
    } else {
      // Only a message that holds the request's key or command is certainly that request.
      const latest = this.#latest.get(from);
      if (latest && body?.includes(JSON.stringify(latest.value ?? latest.key))) asked = latest;
    }
    return {
      kind: KIND.CLIENT_REQUEST,
      note: 0,
      term: 0,
      ...(asked && { label: requestText(asked, onStage) }),
    };
  }

  answer({ to, name, body }: EventOf<'send'>): Drawn {
    const fields = fieldsOf(body);
    if (name.endsWith('Reply')) return this.#reply(to, fields);
    const isServed = name === 'ok' || name === 'ReadState';
    const asked = this.#byId.get(textIn(fields['MID']) ?? '');
    const value = textIn(fields['value']);
    const isRead = isServed && asked?.op === 'get' && value !== undefined;
    return {
      kind: KIND.CLIENT_ANSWER,
      note: Number(isServed),
      term: 0,
      ...(isRead && { label: readText(asked.key, value) }),
    };
  }

  #reply(clerk: string, fields: Fields): Drawn {
    const { isServed, error, value, version } = guessReply(fields);
    // The plain sign of a client's message says neither yes nor no.
    if (isServed === undefined) return { kind: KIND.CLIENT_REQUEST, note: 0, term: 0 };

    const asked = this.#latest.get(clerk);
    let label = isServed ? 'OK' : undefined;
    if (error !== undefined) label = error.slice(0, 24);
    else if (isServed && asked?.op === 'get' && value !== undefined)
      label = readText(asked.key, value, version);

    return {
      kind: KIND.CLIENT_ANSWER,
      note: Number(isServed),
      term: 0,
      ...(label !== undefined && { label }),
    };
  }
}
