/** What surrounds a message: its time, and whatever journalctl, kubectl or Docker have put around it. */
import type { Stamp } from '../facts/facts';

/** Stands in for the year that syslog leaves out. A leap year, so that every day exists. */
const NO_YEAR = 2000;

const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');
const DATED = /(2\d{3})[-/](\d\d)[-/](\d\d)[T ](\d\d):(\d\d):(\d\d)(?:[.,](\d+))?(Z| UTC| ?[+-]\d\d:?\d\d)?/g;
const SYSLOG = new RegExp(`\\b(${MONTHS.join('|')}) +(\\d\\d?) (\\d\\d):(\\d\\d):(\\d\\d)(\\.\\d+)?`);
const TIME_FIELD = /"(?:ts|@?timestamp|time|@t|t|date|datetime|time_?stamp|event_?time)": ?"?([^",}]+)/gi;
const LOGFMT_TIME = /(?:^| )(?:ts|time|timestamp|t)="?(\d[^"]{9,40})/;

/** The time of a line. `before` is the part before its message, since a message may quote other times. */
export function stampOf(line: string, before: string): Stamp | undefined {
  let whole: Stamp | undefined;
  TIME_FIELD.lastIndex = 0;
  for (let found; (found = TIME_FIELD.exec(line));) {
    const value = found[1]!;
    const stamp = dated(value) ?? (value.includes('.') ? epoch(value) : undefined);
    if (stamp) return stamp;
    // A whole number may be a duration in ns, so any other time counts for more.
    whole ??= epoch(value);
  }
  const stamp = dated(before) ?? syslog(before) ?? klog(before) ?? whole;
  if (stamp) return stamp;
  const own = LOGFMT_TIME.exec(line)?.[1];
  return own === undefined ? undefined : (epoch(own.split(' ')[0]!) ?? dated(own));
}

/** Seconds, ms, µs or ns since 1970. */
function epoch(text: string): Stamp | undefined {
  const found = /^(1[4-9]\d{8}|2[01]\d{8})(?:\.(\d+)|((?:\d{3}){0,3}))$/.exec(text);
  if (!found) return undefined;
  const fraction = found[2] ?? found[3]!;
  return {
    at: Number(`${found[1]!}.${fraction}0`) * 1000,
    zone: 0,
    hasYear: true,
    isCoarse: fraction === '',
  };
}

/** The first time with a fraction of a second, or else the first. */
function dated(text: string): Stamp | undefined {
  let first: Stamp | undefined;
  DATED.lastIndex = 0;
  for (let found; (found = DATED.exec(text));) {
    const [, year, month, day, hour, minute, second, fraction, offset] = found;
    const zone = offset === undefined ? undefined : minutesOf(offset);
    const whole = Date.UTC(
      Number(year),
      Number(month) - 1,
      Number(day),
      Number(hour),
      Number(minute) - (zone ?? 0),
      Number(second),
    );
    const stamp = {
      at: whole + Number(`0.${fraction ?? 0}`) * 1000,
      zone,
      hasYear: true,
      isCoarse: fraction === undefined,
    };
    if (!stamp.isCoarse) return stamp;
    first ??= stamp;
  }
  return first;
}

function minutesOf(offset: string): number {
  const found = /([+-])(\d\d):?(\d\d)/.exec(offset);
  return found ? (found[1] === '-' ? -1 : 1) * (Number(found[2]) * 60 + Number(found[3])) : 0;
}

export function syslog(text: string): Stamp | undefined {
  const found = SYSLOG.exec(text);
  if (!found) return undefined;
  const [, month, day, hour, minute, second, fraction] = found;
  const whole = Date.UTC(
    NO_YEAR,
    MONTHS.indexOf(month!),
    Number(day),
    Number(hour),
    Number(minute),
    Number(second),
  );
  return {
    at: whole + Number(fraction ?? 0) * 1000,
    zone: undefined,
    hasYear: false,
    isCoarse: fraction === undefined,
  };
}

/** k3s writes some lines through klog, which begins them with the level, the month and the day. */
function klog(text: string): Stamp | undefined {
  const [, month, rest] = /^[IWEF](0[1-9]|1[0-2])([0-3]\d \d\d:\d\d:\d\d\.\d+) /.exec(text) ?? [];
  return rest === undefined ? undefined : syslog(`${MONTHS[Number(month) - 1]!} ${rest}`);
}

const LABELS = [
  // kubectl logs --prefix
  /^\[pod\/([^/\]]+)/,
  // journalctl and syslog: time, host, program[pid]:
  /^.{0,24}\d\d:\d\d:\d\d\S* (?:[A-Z]{3,5} )?([\w.-]{2,}) [\w./@-]+(?:\[\d+\])?: /,
  // docker compose and goreman
  /^(?:\d\d:\d\d:\d\d +)?([\w.-]+) +\| /,
  // grep over several files, stern, log collectors
  /^\[?([a-zA-Z.][\w./-]*)\]?(?::\d+:|: ?| +(?:[a-z][\w-]* )?)(?:\{"|(?:raft)?\d{4}[-/]\d\d)/,
];

/** Where a server's own line begins: at its JSON, or at its time and level. */
const OWN_START =
  /\{"|(?:(?:raft)?\d{4}[-/]\d\d[-/]\d\d[T ][\d:.,]+(?:Z|[+-][\d:]+)?\s+)?(?:\[(?:TRACE|DEBUG|INFO|WARN|ERR|ERROR)\]|\b[DINWEC] \| |(?<=\d )(?:INFO|WARN|ERROR): )/;

/** Words in a prefix that name no writer: times, numbers, levels, output streams and source files. */
const NO_NAME = new RegExp(
  `^(?:[\\d:.,/+TZ-]*|${MONTHS.join('|')}|Mon|Tue|Wed|Thu|Fri|Sat|Sun|UTC|GMT|[AP]M|[FP]|info|warn|warning|err|error|debug|std(?:out|err)|.*\\.go:\\d+)$`,
  'i',
);
const IP_ADDRESS = /^\d+\.\d+\.\d+\.\d+$/;

/** A prefix with more words is a sentence of the person who pasted the line. */
const MAX_WORDS = 4;

/** What comes before a server's own line. */
export const prefixOf = (line: string): string =>
  line.slice(0, Math.max(0, line.slice(0, 300).search(OWN_START)));

/** Any log collector may put its own words before a line. Lines with different words there may have different writers. */
function labelInPrefix(line: string): string {
  const prefix = prefixOf(line);
  if (prefix === '') return '';
  const words = prefix.split(/[\s|,;"'`()[\]]+/);
  const names = words
    .map((word) => word.replace(/:$/, ''))
    .filter((word) => IP_ADDRESS.test(word) || (/[a-z]/i.test(word) && !NO_NAME.test(word)));
  return names.length > MAX_WORDS ? '' : names.join(' ');
}

/** The host, pod or file that a line comes from, where one text has the lines of several. `before` ends at its message. */
export function labelOf(line: string, before = line): string {
  if (before.startsWith('{')) return '';
  for (const pattern of LABELS) {
    const label = pattern.exec(before)?.[1];
    if (label !== undefined && !/^(?:info|warn|warning|error|debug|stdout|stderr)$/i.test(label))
      return label;
  }
  return labelInPrefix(line);
}

/** The program that wrote a line, if journalctl or syslog names it. */
export const programOf = (before: string): string | undefined =>
  /^.{0,24}\d\d:\d\d:\d\d\S* (?:[A-Z]{3,5} )?[\w.-]{2,} ([\w./@-]+)(?:\[\d+\])?: /.exec(before)?.[1];

// oxlint-disable-next-line no-control-regex
const COLOUR = /\x1b\[[\d;]*m/g;

/** A line without colours and quotation marks, and out of the JSON of Docker or `journalctl -o json`. */
export function unwrapped(raw: string): string {
  const line = (raw.includes('\x1b') ? raw.replace(COLOUR, '') : raw).replace(/^[\s>]+/, '').trimEnd();
  if (!line.startsWith('{"log":') && !line.includes('"__REALTIME_TIMESTAMP"')) return line;
  try {
    const { log, time, MESSAGE, _HOSTNAME, __REALTIME_TIMESTAMP } = JSON.parse(line) as Record<
      string,
      string | undefined
    >;
    if (log !== undefined) return `${time ?? ''} ${log.trimEnd()}`;
    return `${new Date(Number(__REALTIME_TIMESTAMP) / 1000).toISOString()} ${_HOSTNAME ?? ''} journal: ${MESSAGE ?? ''}`;
  } catch {
    // Cut short: the message may still be readable.
    return line;
  }
}
