/** Reads a message's fields, and chooses its sign. The stage labels it with the program's own name for it. */
import { KIND } from '../protocol/protocol';
import type { Rpc } from './events';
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

/** For a message between members. A request of an unknown kind gets the plain ring of a heartbeat. */
export function signOf({ kind, isResponse, term = 0, accepted = true, entries = 0 }: Rpc): Sign {
  const call = (request: number, response: number, carries = 0): Sign =>
    isResponse ? { kind: response, note: Number(accepted), term } : { kind: request, note: carries, term };
  if (kind === 'PreVote') return call(KIND.PRE_VOTE, KIND.PRE_VOTE_ANSWER);
  if (kind === 'RequestVote') return call(KIND.REQUEST_VOTE, KIND.VOTE);
  if (kind === 'InstallSnapshot') return call(KIND.INSTALL_SNAPSHOT, KIND.SNAPSHOT_ANSWER);
  if (kind === 'TimeoutNow') return { kind: KIND.TIMEOUT_NOW, note: 0, term };
  return call(entries > 0 ? KIND.APPEND : KIND.HEARTBEAT, KIND.APPEND_ANSWER, entries);
}
