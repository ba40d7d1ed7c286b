/**
 * Goes through a log once and keeps the few lines that tell of Raft.
 *
 * Long runs of one message keep their first and last 100 lines, or 10 for slow requests and most symptoms.
 */
import { Unreadable } from '../../input';
import { saidIn, startOfCue } from '../dialects/cues';
import { errorIn, hasNetworkError, reasonIn } from '../facts/errors';
import { etcd } from '../dialects/etcd';
import { NEAR, type Dialect, type Fact, type Kind, type Said, type Stamp } from '../facts/facts';
import { anyProgram, writerOfFatal } from '../dialects/fatal';
import { labelOf, prefixOf, programOf, stampOf, unwrapped } from '../dialects/lines';
import { joinWrappedLists } from './member-lists';
import { withoutOtherUnits } from './other-units';
import { otherSystemIn, USES_ETCD_RAFT } from '../dialects/other-systems';
import { isOtherLine } from '../dialects/other-lines';
import { LONGEST_LINE, RecentLines, type TimedLine } from '../dialects/recent-lines';
import {
  hasInfoLine,
  isOfClient,
  isOfEtcdClient,
  isWarning,
  serverInFrame,
  serverNamed,
  serverOf,
} from '../dialects/servers';
import { withoutUntimedRepeats } from '../facts/stops';
import { Stream } from '../facts/stream';
import { Warnings } from '../dialects/warnings';

const MAX_FACTS = 600_000;

/** Characters at the start of a file by which another system is recognised. */
const START = 65_536;

/** These lines answer the question even without a time. Panics and the lines of a long error have none. */
const DECISIVE =
  /^(?:stops|dies|supervisor-dies|wrong-cluster|bad-certificate|rejects-certificate|cannot-join|no-peers|non-voter|not-established|quota|clock-drift|expects|removed|not-listed|two-bootstraps|other-expect)$/;
const isDecisive = ({ kind, reason }: Said) =>
  DECISIVE.test(kind) || reason === 'full-disk' || reason === 'unresolved';

/** `cluster.ts` gives these facts a time. */
const NO_TIME: Stamp = { at: NaN, zone: undefined, hasYear: true, isCoarse: true };

/** A line that only a running Raft node writes. */
const ROLE = / became | elected leader |entering \w+ state/i;

/** What people write in place of the lines that they leave out. */
const OMISSION = /^\W*(?:(?:\.\s?){3,}|…|(?:snip(?:ped)?|omitted|truncated)\b)\W*$/i;

/** More labels than a cluster has members are no names of writers, but perhaps the IDs of requests. */
const MAX_LABELS = 32;

/** What is known of the file that is being read. */
interface File {
  name: string;
  /** Its first characters. */
  start: string;
  mentionsK3s?: boolean;
  streams: Map<string, Stream>;
  recent: RecentLines;
  hasTimes: boolean;
  /** A line says that others were left out. */
  hasOmission: boolean;
  hasOtherLine: boolean;
  /** Fatal lines that nothing has tied to a member so far. */
  loose: Fatal[];
  /** The first line of a server, known or not. */
  serverLine?: { dialect: Dialect; text: string; number: number };
}

interface Fatal {
  fact: Fact;
  label: string;
  program: string | undefined;
  /** By its own words or its stack trace. */
  writer: Dialect | 'foreign' | undefined;
  /** The server that wrote the lines before it. */
  neighbour: Dialect | undefined;
}

const MAX_LOOSE = 100;

/** The stack of the goroutine that panics comes first, within this many lines. */
const TRACE = 60;

/** In a log without times, each search for one goes through all recent lines in vain. */
const MAX_LOOKUPS = 1000;

export class Scan {
  readonly streams: Stream[] = [];
  /** Fatal lines that nothing ties to a member. */
  readonly strays: Stream[] = [];
  /** The lines of servers in files that have no known line. These make a cluster only if no other file does. */
  readonly quiet: Stream[] = [];
  readonly warnings = new Warnings();
  lines = 0;
  /** Known lines that have no time, and those left out as repeats. */
  untimed = 0;
  repeats = 0;
  /** Whether a file of a server marks a place where lines were left out. */
  hasOmission = false;
  /** The files of one server that were not filtered by level. */
  readonly filesAtInfo = new Set<string>();
  /** The files that also have lines which are not about Raft. */
  readonly filesWithOtherLines = new Set<string>();
  /** Whether a packed file is damaged or truncated. */
  hasDamage = false;
  #factCount = 0;
  #lookups = 0;
  readonly #ids = new Map<string, string>();

  /** Returns whether the file had any line of a server, or a fatal line. */
  async read(name: string, text: AsyncIterable<string>): Promise<boolean> {
    const file: File = {
      name,
      start: '',
      streams: new Map(),
      recent: new RecentLines(),
      hasTimes: false,
      hasOmission: false,
      hasOtherLine: false,
      loose: [],
    };
    let [rest, number] = ['', 0];
    const take = (line: string): void => {
      number++;
      if (line.length < 40 && OMISSION.test(line)) file.hasOmission = true;
      if (line.length < 12) return;
      file.hasOtherLine ||= isOtherLine(line);
      file.recent.add(line, number);
      const from = startOfCue(line);
      // Pasting sometimes loses the break between two lines of JSON.
      if (line.includes('}{"')) {
        for (const part of line.split(/(?<=\})(?=\{")/))
          if (!this.#take(part, file, number)) this.#takeUnknown(part, file, number);
      } else if (from < 0 || !this.#take(line, file, number, from)) this.#takeUnknown(line, file, number);
    };
    for await (const piece of text) {
      if (file.start.length < START) file.start += piece.slice(0, START);
      // Text that is copied from a web page may have no-break spaces.
      const lines = piece.replaceAll('\u00a0', ' ').split(piece.includes('\n') ? '\n' : '\r');
      lines[0] = rest + lines[0]!;
      if (piece.includes('{Suffrage:')) joinWrappedLists(lines);
      rest = lines.pop()!.slice(0, LONGEST_LINE);
      lines.forEach(take);
    }
    if (rest !== '') take(rest);
    refuseOtherSystem(file);
    this.lines += number;
    return this.#finish(file) || this.#takeClient(file);
  }

  /** People often paste the lines of the program that fails, and that is the client. Returns whether it is etcd's. */
  #takeClient({ name, start }: File): boolean {
    const lines = start.split('\n').map((line) => unwrapped(line.slice(0, LONGEST_LINE)));
    const index = lines.findLastIndex((line) => isOfClient(line) && hasNetworkError(line));
    const text = lines[index];
    if (text === undefined) return false;
    if (!lines.some(isOfEtcdClient))
      throw new Unreadable(
        `we found no line about Raft, but a client’s request fails with ${errorIn(text)}. Check that its server is running, and open the server’s own log`,
      );
    const stream = new Stream(name, '', etcd);
    const stamp = stampOf(text, text) ?? NO_TIME;
    stream.add(factOf({ kind: 'request-fails' }, stamp, name, index + 1, text, stamp === NO_TIME));
    this.quiet.push(stream);
    return true;
  }

  #finish(file: File): boolean {
    const strays = new Stream(file.name, '', anyProgram);
    for (const fatal of file.loose) {
      const stream = streamOfFatal(file, fatal);
      if (stream) stream.add(fatal.fact);
      else if (fatal.fact.kind !== 'disk-error') strays.facts.push(fatal.fact);
    }
    if (strays.facts.length > 0) this.strays.push(strays);
    joinFirstLine(file);
    if (file.streams.size > 0 && file.hasOmission) this.hasOmission = true;
    if (file.streams.size === 1 && hasInfoLine(file.start)) this.filesAtInfo.add(file.name);
    if (file.hasOtherLine) this.filesWithOtherLines.add(file.name);
    // These lines came before the first time of their file, so nothing tells when they were written.
    const isUnplaced = (fact: Fact) => file.hasTimes && Number.isNaN(fact.at) && !isDecisive(fact);
    for (const [key, stream] of file.streams) {
      stream.flush();
      this.untimed += stream.facts.filter(isUnplaced).length;
      stream.facts = stream.facts.filter((fact) => !isUnplaced(fact));
      if (stream.facts.length === 0) {
        file.streams.delete(key);
        continue;
      }
      const last = file.recent.last(stream.label);
      if (last) stream.facts.push(endOf(last, file));
      stream.facts.sort((one, other) => one.line - other.line);
      stream.facts = withoutOtherUnits(withoutUntimedRepeats(stream.facts));
      this.streams.push(stream);
    }
    if (file.streams.size === 0 && file.serverLine) {
      const { dialect, text, number } = file.serverLine;
      const stream = new Stream(file.name, labelOf(text), dialect);
      stream.add(endOf(file.recent.last(stream.label) ?? { stamp: NO_TIME, number, text }, file));
      this.quiet.push(stream);
    }
    return file.streams.size > 0 || strays.facts.length > 0 || file.serverLine !== undefined;
  }

  /** A line that gave no fact may still be a server's warning, or a frame of a server's panic. */
  #takeUnknown(raw: string, file: File, number: number): void {
    const fatal = file.loose.at(-1);
    if (fatal && number - fatal.fact.line < TRACE) fatal.writer = serverInFrame(raw) ?? fatal.writer;
    const isWrapped = raw.includes('\x1b') || raw.includes('{"log":') || raw.includes('"__REALTIME');
    if (file.serverLine && !isWrapped && !isWarning(raw)) return;
    const text = unwrapped(` ${raw.slice(0, LONGEST_LINE)}`);
    const dialect = serverOf(text);
    if (!dialect) return;
    file.serverLine ??= { dialect, text, number };
    if (isWarning(text)) this.warnings.add({ file: file.name, line: number, text });
  }

  /** One string for each member, instead of one for each line. */
  #shared(id: string): string {
    if (!this.#ids.has(id)) this.#ids.set(id, id);
    return this.#ids.get(id)!;
  }

  /** The time for a line that has none, or undefined if the line is of no use without one. */
  #lentStamp(said: readonly Said[], file: File, label: string): Stamp | undefined {
    if (isDecisive(said[0]!))
      return (
        (this.#lookups++ < MAX_LOOKUPS || file.hasTimes ? file.recent.last(label)?.stamp : undefined) ??
        NO_TIME
      );
    if (!file.hasTimes) return NO_TIME;
    this.untimed++;
    return undefined;
  }

  /** Returns whether the line gave a fact. */
  #take(raw: string, file: File, number: number, from?: number): boolean {
    // The space forces a copy. A mere slice would keep the whole piece of the file in memory.
    const line = unwrapped(` ${raw.slice(0, LONGEST_LINE)}`);
    const known = saidIn(line, line.length === raw.length ? from : undefined);
    if (!known || known.said.length === 0) return false;
    const { dialect, before, said } = known;
    // A level comes before the time in some formats.
    const head = dialect === anyProgram ? line.slice(0, before.length + 60) : before;
    const own = stampOf(line, head);
    let label = labelOf(line, before);
    if (file.streams.size >= MAX_LABELS && !file.streams.has(dialect.name + label)) label = '';
    const stamp = own ?? this.#lentStamp(said, file, label);
    if (dialect !== anyProgram && !file.serverLine && !isOfClient(line))
      file.serverLine = { dialect, text: line, number };
    if (!stamp) return false;
    file.hasTimes ||= own !== undefined;
    if (dialect === anyProgram) {
      this.#takeFatal(factOf(said[0]!, stamp, file.name, number, line, !own), file, label, programOf(before));
      return true;
    }
    let stream = file.streams.get(dialect.name + label);
    if (!stream) stream = streamOf(file, label, dialect, programOf(before));
    else if (said[0]!.kind === 'starts') {
      const last = file.recent.beforeRestart(label, (text) => ROLE.test(text));
      if (last) stream.add(endOf(last, file));
    }
    stream.isOfServer ||= !isOfClient(line);
    if (said[0]!.kind === 'dies' && line.includes('code=exited')) noteLastWords(file, stream, stamp);
    for (const one of said) {
      one.self &&= this.#shared(one.self);
      one.peer &&= this.#shared(one.peer);
      this.#store(factOf(one, stamp, file.name, number, line, !own), stream);
    }
    return true;
  }

  #takeFatal(fact: Fact, file: File, label: string, program: string | undefined): void {
    file.mentionsK3s ??= /\b(?:k3s|rke2)\b/i.test(file.start);
    const writer = writerOfFatal(fact.text, program, file.mentionsK3s);
    const fatal: Fatal = { fact, label, program, writer, neighbour: undefined };
    const stream = streamOfFatal(file, fatal);
    if (stream) {
      this.#store(fact, stream);
      return;
    }
    if (this.#lookups++ < MAX_LOOKUPS)
      fatal.neighbour = file.recent.find(label, (text) =>
        programOf(text) === program ? serverOf(text) : undefined,
      );
    if (file.loose.push(fatal) > MAX_LOOSE) file.loose.shift();
  }

  #store(fact: Fact, stream: Stream): void {
    if (!stream.add(fact)) this.repeats++;
    else if (++this.#factCount > MAX_FACTS)
      throw new TooMany('these logs have more than 600,000 lines about elections: open a shorter time range');
  }
}

/** A paste often begins with a few words of its author, or in the middle of a prefix. Neither is another writer. */
function joinFirstLine({ streams }: File): void {
  const [first, rest, third] = streams.values();
  if (!first || !rest || third || first.dialect !== rest.dialect) return;
  const { line, text } = first.facts[0]!;
  if (first.facts.some((fact) => fact.line !== line)) return;
  const [own, usual] = [prefixOf(text), prefixOf(rest.facts[0]!.text)];
  const isCut = line === 1 && own.length < usual.length && usual.endsWith(own);
  if (rest.label !== '' && !isCut) return;
  rest.facts.unshift(...first.facts);
  streams.delete(first.dialect.name + first.label);
}

/** The journal drops the level of a line, so a fatal one shows only by the exit that follows it. */
function noteLastWords({ name, recent }: File, stream: Stream, exit: Stamp): void {
  const last = recent.last(stream.label, (text) => serverNamed(programOf(text) ?? '') === stream.dialect);
  if (!last || exit.at - last.stamp.at > NEAR) return;
  const said: Said = { kind: 'last-words', reason: reasonIn(last.text) };
  stream.add(factOf(said, last.stamp, name, last.number, last.text, false));
}

function streamOf(file: File, label: string, dialect: Dialect, program?: string): Stream {
  let stream = file.streams.get(dialect.name + label);
  stream ??= new Stream(file.name, label, dialect, program === 'systemd' ? undefined : program);
  file.streams.set(dialect.name + label, stream);
  return stream;
}

/** The member that wrote a fatal line, if anything shows that one did. Its clients die of its errors too. */
function streamOfFatal(file: File, { label, program, writer, neighbour }: Fatal): Stream | undefined {
  if (writer === 'foreign') return undefined;
  if (writer) return streamOf(file, label, writer, program);
  const known = [...file.streams.values()].find(
    (one) => one.label === label && one.isOfServer && (program === undefined || program === one.program),
  );
  return known ?? (neighbour && streamOf(file, label, neighbour, program));
}

function refuseOtherSystem({ start, streams }: File): void {
  const system = otherSystemIn(start);
  if (system === undefined) return;
  const isOurs = [...streams.values()].some(({ facts }) => facts.some(({ self }) => self !== ''));
  if (isOurs && system !== USES_ETCD_RAFT) return;
  throw new Unreadable(
    `this looks like a log from ${system}, but we only support etcd, Consul, Nomad and Vault. To watch another system on the page, write its events in the playback format (docs/playback.md)`,
  );
}

/** Ends the reading of all files, not only of this one. */
export class TooMany extends Unreadable {}

const ENDS: { kind: Kind } = { kind: 'ends' };
const endOf = ({ stamp, number, text }: TimedLine, { name }: File) =>
  factOf(ENDS, stamp, name, number, text, false);

/** Every fact has all fields in the same order, which keeps them small and the loops over them fast. */
function factOf(
  said: Said,
  { at, zone, hasYear, isCoarse }: Stamp,
  file: string,
  line: number,
  text: string,
  isUntimed: boolean,
): Fact {
  const { kind, self = '', peer, alias, term, ms, detail, reason } = said;
  return {
    kind,
    self,
    peer,
    alias,
    term,
    ms,
    detail,
    reason,
    at,
    zone,
    hasYear,
    isCoarse,
    file,
    line,
    text,
    isUntimed,
    followsRepeats: false,
  };
}
