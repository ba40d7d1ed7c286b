/** Fatal lines and panics, which look alike in all programs that are written in Go. */
import { death } from '../facts/errors';
import { etcd } from './etcd';
import type { Dialect, Said } from '../facts/facts';
import { programOf } from './lines';
import { isOfClient, serverNamed, serverOf } from './servers';

type Reader = Dialect['messages'][string];

/** rke2 logs through logrus and klog; the JSON in its journal comes from an etcd that it runs while it starts. */
const fatal: Reader = (line, before): Said =>
  programOf(before) === 'rke2' || line.includes('lost for rke2')
    ? { ...death(line), kind: 'supervisor-dies' }
    : death(line);

/** Go's runtime begins a line with these words. Anywhere else they tell of a panic that was recovered. */
const ofRuntime: Reader = (line, before, after) =>
  /^$|(?:\]:?|\w:|\||\dZ|stderr F) +$/.test(before) && !/\[[A-Z]{3,5}\]|"|\b[A-Z] \| /.test(before)
    ? fatal(line, before, after)
    : undefined;

/** The lines that belong to no dialect. Each goes to the member whose other lines surround it. */
export const anyProgram: Dialect = {
  name: 'an unknown program',
  heartbeat: 100,
  timeout: 1000,
  longestSilence: 35_000,
  messages: {
    '"level":"fatal"': fatal,
    '"level":"panic"': fatal,
    '"level": "fatal"': fatal,
    '"level": "panic"': fatal,
    'level=fatal': fatal,
    'level=panic': fatal,
    '\tfatal\t': fatal,
    '\tpanic\t': fatal,
    '[fatal]': fatal,
    'fata[': fatal,
    ' c | ': (line, before, after) =>
      line.startsWith(' C', before.length) ? fatal(line, before, after) : undefined,
    'panic: ': ofRuntime,
    'fatal error: ': ofRuntime,
    'leaderelection lost': fatal,
    'no space left on device': (line) =>
      /inotify|watch/.test(line) ? undefined : { kind: 'disk-error', reason: 'full-disk' },
  },
};

/** klog marks a fatal line with an F before the date, so it has no fixed words. */
export const KLOG_FATAL = { pattern: String.raw`F[01]\d[0-3]\d \d\d:`, read: fatal };

/** Only etcd's server panics with these words. */
const OF_ETCD = /tocommit\(|state\.commit \d|backend from snapshot/;

/** Kubernetes logs through klog and logrus. etcd does not, but k3s and rke2 are both in one. */
const OF_KUBERNETES = /\bF[01]\d[0-3]\d \d\d:|level=(?:fatal|panic)|FATA\[/;

/**
 * The server that wrote a fatal line; "foreign" if another program did; undefined if only the lines around it can tell.
 * `program` is the journal's name for the writer, and `mentionsK3s` tells of the file.
 */
export function writerOfFatal(
  line: string,
  program: string | undefined,
  mentionsK3s: boolean,
): Dialect | 'foreign' | undefined {
  const server = (program === undefined ? undefined : serverNamed(program)) ?? serverOf(line);
  if (server) return server;
  if (OF_ETCD.test(line)) return etcd;
  if (OF_KUBERNETES.test(line)) return mentionsK3s && program === undefined ? etcd : 'foreign';
  return isOfClient(line) ? 'foreign' : undefined;
}
