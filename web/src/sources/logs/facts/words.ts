/** Times and lists in words. */
import { listed as listOfAll } from '../../../engine/words/words';
import type { Cluster } from './facts';

export function span(ms: number): string {
  if (ms < 999.5) return `${Math.round(ms)} ms`;
  if (ms < 120_000) return `${(ms / 1000).toFixed(1)} s`;
  const minutes = Math.round(ms / 60_000);
  if (minutes < 60) return `${minutes} min`;
  return `${Math.floor(minutes / 60)} h${minutes % 60 === 0 ? '' : ` ${minutes % 60} min`}`;
}

export const listed = (names: Iterable<string>): string => listOfAll([...new Set(names)]);

/** "m1 is", or "m1 and m2 are". */
export const agreeing = (names: readonly string[], one: string, several: string): string =>
  `${listed(names)} ${names.length === 1 ? one : several}`;

/** Each name once, m2 before m10. */
export const sorted = (names: Iterable<string>): string[] =>
  [...new Set(names)].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));

/** Stands for the writer of lines that any member may have written, also one that other lines name. */
export const UNKNOWN_WRITER = 'a member';

/** A writer without a name is "this member", "a client" or the like, also at the start of a sentence. */
export const capitalized = (text: string): string =>
  text.replace(
    /(?<=^|\. )(?:this member|a member|a client|a process|a peer)/g,
    (name) => name[0]!.toUpperCase() + name.slice(1),
  );

/** As the logs have it, not in the reader's zone: they will look for this time in them. */
export function wallTime(at: number, { zone, hasYear }: Cluster['clock']): string {
  const date = new Date(at + (zone ?? 0) * 60_000);
  const [day, time] = date.toISOString().slice(0, -5).split('T') as [string, string];
  const offset = zone
    ? (zone < 0 ? '-' : '+') + new Date(Math.abs(zone) * 60_000).toISOString().slice(11, 16)
    : '';
  return `${hasYear ? day : date.toUTCString().slice(5, 11)} ${time}${zone === undefined ? '' : ` UTC${offset}`}`;
}

/** Only the time of day, if it is on the same day as `other`. */
export function timeOfDay(at: number, other: number, clock: Cluster['clock']): string {
  const [own, its] = [at, other].map((ms) => wallTime(ms, clock).replace(/ UTC.*/, ''));
  return own!.slice(0, -8) === its!.slice(0, -8) ? own!.slice(-8) : own!;
}
