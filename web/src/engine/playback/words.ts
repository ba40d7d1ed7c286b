/** How the stage and the lists word the requests, answers and log entries of a playback. */
import { casFailureText, casText, labelOf, NOT_SET, type Shorten } from '../words/request-words';
import type { EventOf } from './events';

/** The CS 3700 keys and values have 32 characters, of which a few tell them apart. Appends differ at their end. */
export function brief(text: string, max = 24): string {
  if (text.length <= max) return text;
  const lastAppends = /(?<=;)[^;]*;[^;]*;$/.exec(text.slice(-16))?.[0];
  return lastAppends === undefined ? `${text.slice(0, Math.min(8, max - 4))}…` : `…${lastAppends}`;
}

/** The stage has little room, so it also leaves out the semicolon that ends each value of a service's clerks. */
export const onStage = (text: string): string => brief(text, 9).replace(/(?<=v\d+);$/, '');

/** The values of a service's clerks end in a semicolon, which can stand in for the comma. */
const followedBy = (value: string, more: string): string =>
  `${value}${value.endsWith(';') ? '' : ','} ${more}`;

export const withVersion = (value: string, version: number | undefined): string =>
  version === undefined ? value : followedBy(value, `version ${version}`);

export type Asked = Pick<EventOf<'request'>, 'op' | 'key' | 'value' | 'expected' | 'version' | 'call'>;

const comparesValues = ({ op, version, call }: Asked): boolean =>
  op === 'compare_and_set' && version === undefined && call === undefined;

/** "put x=1", "get x", "put x=v3; if version 2", "Start v1". */
export function requestText(request: Asked, shorten: Shorten = brief): string {
  const { op, value, version, call } = request;
  if (call !== undefined) return `${call} ${shorten(value ?? request.key)}`;

  // A history of one register has no keys.
  const key = request.key || 'register';
  if (comparesValues(request)) return casText({ ...request, key }, shorten);

  const name = labelOf(key, shorten);
  const subject = value === undefined ? name : `${name}=${labelOf(value, shorten)}`;
  // For the checker, a Put with a version is a compare-and-set.
  if (version !== undefined) return followedBy(`put ${subject}`, `if version ${version}`);
  return `${op} ${subject}`;
}

/** "x is 1". */
export function readText(key: string, value: string | null, version?: number): string {
  return `${onStage(key)} is ${value ? withVersion(onStage(value), version) : 'not set'}`;
}

/** "waiting", "ok", the value of a get, or a program's own word, such as "ErrNoKey". */
export function outcomeText(request: Asked, answer: EventOf<'answer'> | undefined, shorten: Shorten): string {
  if (!answer) return 'waiting';

  const { outcome, value, version, error } = answer;
  if (error !== undefined) return error;
  if (outcome === 'unknown') return 'no answer';
  if (outcome === 'fail') return comparesValues(request) ? casFailureText(request, shorten) : 'failed';

  if (request.op !== 'get') return 'ok';
  if (value) return withVersion(labelOf(value, shorten), version);
  return request.call === undefined ? NOT_SET : 'ok';
}

/** Without the ellipsis, a cut value would read as another value. */
const cutForCell = (text: string): string => (text.length > 6 ? `${text.slice(0, 4)}…` : text);

/** An entry of a student's program is a record in its language. Returns "x=1", "get x" or "no-op" if the record tells. */
export function entryText(record: string): string {
  if (!/^\w*[({]/.test(record)) return record;
  const field = (name: string): string | undefined =>
    new RegExp(`\\b(?:${name})['"]?(?:: |=)(?:['"]([^'"]*)|None|null)`).exec(record)?.slice(1).join('');
  const [op, key, value] = [field('op|operation|type|kind'), field('key'), field('val|value')];
  if (/^no.?op$/i.test(op ?? '') || (key === '' && !op && !value)) return 'no-op';
  if (!key) return op || record;
  if (/^get$/i.test(op ?? '') || value === undefined) return `${op ?? ''} ${cutForCell(key)}`.trim();
  return `${cutForCell(key)}=${cutForCell(value)}`;
}
