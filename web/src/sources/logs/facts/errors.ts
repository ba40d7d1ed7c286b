/** The errors that log lines quote: what kind they are, and their own words. */
import { field, type Dialect, type Kind, type Reason, type Said } from './facts';

const REASONS: [Reason, RegExp][] = [
  ['full-disk', /no space left on device|not enough space on the disk|disk quota exceeded/],
  ['lost-data', /is out of range \[lastIndex|already been bootstrapped/],
  [
    'damaged',
    /snapshot file doesn't exist|failed to find database snapshot file|wal(?:pb)?: (?:crc mismatch|file not found|max entry size)|cannot be repaired|state\.commit \d+ is out of range|freepages: failed|page \d+ already freed|invalid (?:freelist page|page type|database)|Page expected to be|failed to (?:load any existing|restore any of the available) snapshots|panic: log not found/,
  ],
  [
    'member-list',
    /member count is unequal|unmatched member while checking|PeerURLs: no match found|couldn't find local name|but missing from --initial/,
  ],
  ['node-id', /conflicting node ID/],
  ['quota', /database space exceeded/],
  ['cluster-id', /cluster ID mismatch/],
  ['certificate', /x509: |tls: |HTTP response to HTTPS client|HTTP request to an HTTPS server/],
  ['unresolved', /no such host|lookup [\w.-]+(?: on \S+)?: /],
  ['refused', /connection refused|actively refused/],
  ['sealed', /Vault is sealed/],
  ['lease', /leader ?election lost/],
];

/** One pass over the text, since a sick cluster logs millions of errors. */
const ANY_REASON = new RegExp(REASONS.map(([, pattern]) => `(${pattern.source})`).join('|'));

export function reasonIn(text: string): Reason | undefined {
  const found = ANY_REASON.exec(text);
  return found ? REASONS.find((_, i) => found[i + 1] !== undefined)![0] : undefined;
}

/** A closed or refused connection shows that the machine answers and the process is gone; a timeout shows neither. */
export function failureIn(error: string): Said {
  const reason = reasonIn(error);
  if (reason === 'cluster-id') return { kind: 'wrong-cluster' };
  if (reason === 'certificate') return { kind: 'bad-certificate' };
  const isClosed = reason === 'refused' || (!reason && /\bEOF\b|reset by peer|broken pipe/.test(error));
  return { kind: isClosed ? 'peer-closed' : 'peer-silent', reason };
}

export const hasNetworkError = (text: string): boolean =>
  /dial tcp|timeout|timed out|deadline|no route to host|unreachable|refused|\bEOF\b|reset by peer|broken pipe/.test(
    text,
  );

/** Whether a line about a connection quotes an error. etcd logs the end of a stream without one. */
export const hasError = (text: string): boolean => hasNetworkError(text) || /\berror"?[=:]/.test(text);

/** A line with which a process ends. */
export const death = (line: string): Said => ({ kind: 'dies', detail: 'error', reason: reasonIn(line) });

/** systemd's line on the end of a process. */
export const exit =
  (kind: Kind): Dialect['messages'][string] =>
  (line, before) => {
    // The name of another unit may end with the server's, as in backup-etcd.service.
    if (/[\w-]$/.test(before)) return undefined;

    if (!line.includes('status=0/')) return { kind };
    return kind === 'dies' ? { kind: 'stops' } : undefined;
  };

/** `after` follows a server's name. vault-unseal.service is another unit, but etcd-member.service is not. */
function isOtherUnit(after: string): boolean {
  const unit = /^([\w@.-]*?)\.(service|timer|socket|path|mount|target|slice)\b/.exec(after);
  const hasOtherName = unit && (unit[2] !== 'service' || !/^(?:\d?|-member|-server|@.*)$/.test(unit[1]!));
  return hasOtherName === true || /template|exporter|backup|snapshot|proxy|connect/i.test(after);
}

/** systemd's lines on a service whose description begins with one of these names. */
export function serviceMessages(...names: string[]): Dialect['messages'] {
  const read =
    (said: Said): Dialect['messages'][string] =>
    (_, before, after) =>
      /systemd(?:\[\d+\])?: $/.test(before) && !isOtherUnit(after) ? { ...said } : undefined;
  return Object.fromEntries(
    names.flatMap((name) => [
      [`stopping ${name}`, read({ kind: 'stops', detail: 'service' })],
      [`started ${name}`, read({ kind: 'service-starts' })],
    ]),
  );
}

/** A terminal may have cut the line before the closing quotation mark. */
const QUOTED = String.raw`"((?:[^"\\]|\\.)*)(?:"|\\?$)`;
const MESSAGE = new RegExp(`(?:"(?:msg|@?message)": ?|\\bmsg=)${QUOTED}`);
const ERROR = new RegExp(`(?:"(?:error|err)": ?|\\b(?:error|err)=)${QUOTED}(?=$|[,}]| [\\w-]+=)`);
/** Older versions of HashiCorp's logger do not escape the quotation marks within an error. */
const LOOSE_ERROR = /\berror="(.*)"/;
const PREFIX =
  /\b[A-Z] \| |\[[A-Z]{3,5}\] +|\.go:\d+(?:\] |\t)|\[\d+\]: |:\d\d (?:INFO|WARN|ERROR): |^==> |(?=\bpanic: |\bfatal error: )|^[|*] /;
const LEADING_TIME = /^\d{4}[-/]\d\d[-/]\d\d[T ][\d:.]+Z? /;

/** Characters that are quoted of each end of a long error. Go puts the root of an error at its end. */
const HALF = 150;

const unescaped = (text: string) =>
  text.replace(/\\(["\\])|\\[nt]/g, (_, escaped = ' ') => escaped as string);

function shortened(raw: string): string {
  const text = raw.replace(/\s+/g, ' ').trim();
  return text.length > 2 * HALF + 3 ? `${text.slice(0, HALF)} … ${text.slice(-HALF)}` : text;
}

/** A line of plain text without its time and level. The journal and the logger may each have added them. */
function withoutPrefix(line: string): string {
  let text = line;
  for (let found, i = 0; i < 2 && (found = PREFIX.exec(text)); i++)
    text = text.slice(found.index + found[0].length);
  // The last line of an error of several lines has only its closing quotation mark.
  if (text.indexOf('"') === text.length - 1) text = text.slice(0, -1);
  return text.replace(LEADING_TIME, '').replace(/,? ?"stacktrace":.*/, '');
}

function wordsOf(line: string, withMessage: boolean): string {
  const error = (ERROR.exec(line) ?? LOOSE_ERROR.exec(line))?.[1];
  if (error && !withMessage) return shortened(unescaped(error));
  const message = MESSAGE.exec(line)?.[1];
  return shortened(message ? unescaped(error ? `${message}: ${error}` : message) : withoutPrefix(line));
}

/** The error in a line, or else its message, in quotation marks. `withMessage` puts the message before the error. */
export const errorIn = (line: string, withMessage = false): string => `“${wordsOf(line, withMessage)}”`;

/** The fields of a line in JSON that say who is meant, and how long something took. */
const DETAILS = [
  [
    'remote-peer-id',
    'remote-member-id',
    'peer-id',
    'remote-addr',
    'server-id',
    'Address',
    'peer',
    'from',
    'candidate',
  ],
  ['took', 'exceeded-duration', 'clock-drift'],
].map((names) => field(...names));

export const isJson = (line: string): boolean => /"(?:msg|@?message)": ?"/.test(line);

/** The message of a line and its error, without time, level and source file. */
export function messageIn(line: string): string {
  const details = isJson(line)
    ? DETAILS.flatMap((read) => read(line) ?? []).filter((value) => !value.startsWith('{'))
    : [];
  return wordsOf(line, true) + (details.length > 0 ? ` (${details.join(', ')})` : '');
}

/** A message without what changes from one time to the next. */
export const shapeOf = (message: string): string =>
  message.replace(/\b[0-9a-f]{4,}\b|\d[\d.]*(?:[mµn]?s\b)?/g, '0');
