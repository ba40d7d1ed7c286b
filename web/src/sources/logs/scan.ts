/** Goes through a log once and keeps the few lines that tell of Raft. */
import { Unreadable } from '../input';
import { etcd } from './etcd';
import type { Dialect, Fact, Kind, Said, Stamp } from './facts';
import { hashicorp } from './hashicorp';
import { labelOf, stampOf, unwrapped } from './lines';

/** To read another program's logs, write its `Dialect` and add it here. */
const DIALECTS: readonly Dialect[] = [etcd, hashicorp];

const READERS = new Map(
  DIALECTS.flatMap((dialect) =>
    Object.entries(dialect.messages).map(([cue, read]) => [cue, { dialect, read }] as const),
  ),
);

/** The longest first, because one cue may begin with another. */
const CUE = new RegExp(
  [...READERS.keys()]
    .sort((one, other) => other.length - one.length)
    .map((cue) => cue.replace(/[.{]/g, '\\$&'))
    .join('|'),
  'i',
);

/** Characters of a line that are read. */
const LONGEST = 4000;

const MOST_FACTS = 600_000;

/**
 * A sick cluster repeats its warnings and failed elections for days. Between two turning points of a member, only this
 * many of each kind are kept at each end.
 */
const keptOf = (kind: Kind): number => (kind === 'slow-read' || kind === 'slow-write' ? 10 : 100);
const TURNING_POINTS = new Set<Kind>(['leader', 'follows', 'lost', 'starts', 'stops', 'no-quorum']);

/** The lines of one program on one host in one file. */
export class Stream {
  facts: Fact[] = [];
  readonly file: string;
  readonly label: string;
  readonly dialect: Dialect;
  readonly #repeats = new Map<Kind, { count: number; last: Fact[] }>();

  constructor(file: string, label: string, dialect: Dialect) {
    this.file = file;
    this.label = label;
    this.dialect = dialect;
  }

  /** Returns false if the fact took the place of an earlier one. */
  add(fact: Fact): boolean {
    if (TURNING_POINTS.has(fact.kind)) this.flush();
    let repeats = this.#repeats.get(fact.kind);
    if (!repeats) this.#repeats.set(fact.kind, (repeats = { count: 0, last: [] }));
    const kept = keptOf(fact.kind);
    if (repeats.count < kept) this.facts.push(fact);
    else repeats.last[repeats.count % kept] = fact;
    return ++repeats.count <= 2 * kept;
  }

  flush(): void {
    for (const { last } of this.#repeats.values()) this.facts.push(...last);
    this.#repeats.clear();
  }
}

export class Scan {
  readonly streams: Stream[] = [];
  lines = 0;
  /** Known lines that have no time, and those left out as repeats. */
  untimed = 0;
  repeats = 0;
  #kept = 0;
  readonly #ids = new Map<string, string>();

  /** Returns whether the file had any known line. */
  async read(file: string, text: AsyncIterable<string>): Promise<boolean> {
    const streams = new Map<string, Stream>();
    let [rest, last, number, lastNumber] = ['', '', 0, 0];
    const take = (line: string): void => {
      number++;
      if (line.length < 20) return;
      last = line;
      lastNumber = number;
      if (!CUE.test(line)) return;
      // Pasting sometimes loses the break between two lines of JSON.
      if (!line.includes('}{"')) this.#take(line, file, number, streams);
      else for (const part of line.split(/(?<=\})(?=\{")/)) this.#take(part, file, number, streams);
    };
    for await (const piece of text) {
      // Text that is copied from a web page may have no-break spaces.
      const lines = piece.replaceAll('\u00a0', ' ').split(piece.includes('\n') ? '\n' : '\r');
      lines[0] = rest + lines[0]!;
      rest = lines.pop()!.slice(0, LONGEST);
      lines.forEach(take);
    }
    if (rest !== '') take(rest);
    this.lines += number;
    last = unwrapped(last.slice(0, LONGEST));
    const end = stampOf(last, last.slice(0, 100));
    for (const stream of streams.values()) {
      if (end && labelOf(last) === stream.label)
        stream.add(factOf({ kind: 'ends' }, end, file, lastNumber, last));
      stream.flush();
      stream.facts.sort((one, other) => one.line - other.line);
      this.streams.push(stream);
    }
    return streams.size > 0;
  }

  /** One string for each member, instead of one for each line. */
  #shared(id: string): string {
    if (!this.#ids.has(id)) this.#ids.set(id, id);
    return this.#ids.get(id)!;
  }

  #take(raw: string, file: string, number: number, streams: Map<string, Stream>): void {
    // The space forces a copy. A mere slice would keep the whole piece of the file in memory.
    const line = unwrapped(` ${raw.slice(0, LONGEST)}`);
    const cue = CUE.exec(line);
    if (!cue) return;
    const { dialect, read } = READERS.get(cue[0].toLowerCase())!;
    const before = line.slice(0, cue.index);
    const said = read(line, before, line.slice(cue.index + cue[0].length));
    if (!said) return;
    const stamp = stampOf(line, before);
    if (!stamp) {
      this.untimed++;
      return;
    }
    const label = labelOf(before);
    let stream = streams.get(dialect.name + label);
    if (!stream) streams.set(dialect.name + label, (stream = new Stream(file, label, dialect)));
    for (const one of Array.isArray(said) ? said : [said]) {
      one.self &&= this.#shared(one.self);
      one.peer &&= this.#shared(one.peer);
      if (!stream.add(factOf(one, stamp, file, number, line))) this.repeats++;
      else if (++this.#kept > MOST_FACTS)
        throw new TooMany('these logs have more than 600,000 lines about elections: open a shorter stretch');
    }
  }
}

/** Ends the reading of all files, not only of this one. */
export class TooMany extends Unreadable {}

/** Every fact has all fields in the same order, which keeps them small and the loops over them fast. */
function factOf(
  said: Said,
  { at, zone, hasYear, isCoarse }: Stamp,
  file: string,
  line: number,
  text: string,
): Fact {
  const { kind, self = '', peer, alias, term, ms, detail } = said;
  return { kind, self, peer, alias, term, ms, detail, at, zone, hasYear, isCoarse, file, line, text };
}
