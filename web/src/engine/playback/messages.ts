/** Chooses the sign of a message from its type and fields. The stage labels it with the type itself. */
import { KIND } from '../protocol';
import { isObject } from './format';

export type Fields = Record<string, unknown>;

/** The length of a list in a message, or 0. An item such as "… 40 more" stands for that many. */
export function lengthOf(list: unknown): number {
  if (!Array.isArray(list)) return 0;
  let length = 0;
  for (const item of list as unknown[])
    length += typeof item === 'string' ? Number(/^… (\d{1,6}) more$/.exec(item)?.[1] ?? 1) : 1;
  return length;
}

export function fieldsOf(body: string | undefined): Fields {
  try {
    const value: unknown = JSON.parse(body ?? '{}');
    return isObject(value) ? value : {};
  } catch {
    return {};
  }
}

/** The first field whose name fits, in lower case and without underscores. */
export const fieldLike = (fields: Fields, name: RegExp): unknown =>
  Object.entries(fields).find(([key]) => name.test(key.toLowerCase().replaceAll('_', '')))?.[1];

/** As in `FLIGHT`. */
export interface Sign {
  kind: number;
  note: number;
  term: number;
}

const RESPONSE = /res(p|ult|$)|reply|ack|answer|ok|success|accept|confirm|grant|fail|reject|den[yi]|refus/;
const REFUSAL = /fail|reject|den[yi]|refus|nack|^no/;
const VERDICT = /grant|success|accept|^(vote|ok|ack|result|status|value|response)$/i;

const plainName = (type: string): string => type.toLowerCase().replace(/[^a-z]|rpc/g, '');

const flagIn = (fields: Fields): boolean | undefined =>
  Object.entries(fields).find(([key, value]) => typeof value === 'boolean' && VERDICT.test(key))?.[1] as
    | boolean
    | undefined;

/** Whether a response says yes. Undefined if neither its fields nor its type tell. */
export function verdictOf(type: string, fields: Fields): boolean | undefined {
  const flag = flagIn(fields);
  if (flag !== undefined) return flag;
  if (REFUSAL.test(plainName(type)) || fields['Reject'] === true) return false;
  // The libraries with a RawNode leave out a Reject that is false.
  return /^Msg\w+Resp/.test(type) && 'To' in fields ? true : undefined;
}

/** For a message between members. A type that says nothing gets the plain ring of a heartbeat. */
export function signOf(type: string, fields: Fields): Sign {
  const name = plainName(type);
  // Go's fields begin with a capital.
  const [given, carried] = [fields['term'] ?? fields['Term'], fields['entries'] ?? fields['Entries']];
  const term = Number.isSafeInteger(given) ? (given as number) : 0;
  const responds =
    RESPONSE.test(name) || flagIn(fields) !== undefined || /^(yes|no|give|cast|send)?voted?$/.test(name);
  const note = Number(verdictOf(type, fields) ?? true);
  const call = (request: number, response: number, carries = 0): Sign =>
    responds ? { kind: response, note, term } : { kind: request, note: carries, term };
  if (name.includes('prevote')) return call(KIND.PRE_VOTE, KIND.PRE_VOTE_ANSWER);
  if (/vote|elect/.test(name)) return call(KIND.REQUEST_VOTE, KIND.VOTE);
  if (/snap(shot|$)/.test(name)) return call(KIND.INSTALL_SNAPSHOT, KIND.SNAPSHOT_ANSWER);
  if (/^(msg)?timeoutnow$/.test(name)) return { kind: KIND.TIMEOUT_NOW, note: 0, term };
  const entries = lengthOf(carried);
  return call(entries > 0 ? KIND.APPEND : KIND.HEARTBEAT, KIND.APPEND_ANSWER, entries);
}

/** Whether only a leader sends such a message. */
export function isLeaders(type: string, { kind }: Sign): boolean {
  return (kind === KIND.APPEND || kind === KIND.HEARTBEAT) && /append|heartbeat/i.test(type);
}
