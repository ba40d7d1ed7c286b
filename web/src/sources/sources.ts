/** Opens what happened elsewhere: finds out what each file is, and makes one playback of them. */
import { plural } from '../engine/words/grammar';
import { isBadInput } from '../engine/core/core';
import { tooLarge } from '../files/decoded';
import type { LinearizabilityOptions, LinearizabilityReport } from '../engine/pkg/raft_playground.js';
import type { History } from '../engine/protocol/protocol';
import type { EventOf, Playback } from '../engine/playback/events';
import { isPlayback, LARGEST_PLAYBACK, notesOnSkipped, readPlayback } from '../engine/playback/format';
import {
  bandsOfAnnotations,
  playbackOfHistory,
  timedJepsen,
  withoutAnnotations,
  type Annotated,
} from './histories/history';
import { readJepsen } from './histories/jepsen';
import { MAX_HISTORY_BYTES } from './histories/limits';
import { doubtAboutAnswers, judgeReadings, LENIENT } from './histories/readings';
import { textOf, Unreadable, type Input } from './input';
import { clusterOf } from './logs/cluster/cluster';
import { playbackOfLogs } from './logs/playback';
import { Scan, TooMany } from './logs/cluster/scan';
import { reportOn, type Report } from './logs/answer/why';

export interface Opened {
  playback: Playback;
  /** Only for server logs. */
  report?: Report;
  /** What was left out, assumed or corrected. */
  notes: string[];
}

/** The core's checker. It throws an error if a text is no history in `lin`'s JSON. */
export type Check = (
  history: History | string,
  options?: LinearizabilityOptions,
) => Promise<LinearizabilityReport>;

type Content = { playback: Playback } | { history: Annotated } | { bands: EventOf<'band'>[] };

/** A kind of file that is read as a whole. Whatever is none of these is scanned as a server log. */
interface Source {
  recognises(start: string): boolean;
  /** The most characters. */
  largest: number;
  read(name: string, text: string, check: Check): Content | Promise<Content>;
}

const SOURCES: readonly Source[] = [
  {
    recognises: isPlayback,
    largest: LARGEST_PLAYBACK,
    read(_, text) {
      const playback = readPlayback(text);
      if ('place' in playback) throw new Unreadable(`${playback.place}: ${playback.message}`);
      return { playback };
    },
  },
  {
    recognises: (start) => /^\s*\{\s*"(?:operations|initial|annotations)"/.test(start),
    largest: MAX_HISTORY_BYTES,
    async read(_, text, check) {
      await check(withoutAnnotations(text), { budget: 1 });
      const { annotations = [], ...history } = JSON.parse(text) as History & { annotations?: unknown };
      const doubt = doubtAboutAnswers(history.operations);
      return { history: { ...history, bands: bandsOfAnnotations(annotations), isTimed: true, doubt } };
    },
  },
  {
    recognises: (start) => /^\s*\[\s*\{[^}]*"description"/i.test(start),
    largest: MAX_HISTORY_BYTES,
    read: (_, text) => ({ bands: bandsOfAnnotations(JSON.parse(text)) }),
  },
  {
    recognises: (start) => /[\s,;]:invoke\b| jepsen\.(?:core|cli)\b/.test(start),
    largest: MAX_HISTORY_BYTES,
    async read(name, text, check) {
      let history = timedJepsen(name, text);
      if (history.questions.length === 0)
        return { history: { ...history, doubt: doubtAboutAnswers(history.operations) } };

      const { report, doubt } = await judgeReadings(
        (reading) => readJepsen(name, text, reading),
        (operations) => check({ operations }),
      );

      // An ignored read looks as if it had no answer. That is only needed to keep it from being blamed.
      if (history.questions.includes('nil') && report.verdict !== 'not linearizable')
        history = timedJepsen(name, text, { ...LENIENT, nil: 'empty' });

      return { history: { ...history, doubt } };
    },
  },
];

/** Characters by which a file is recognised. */
const START = 65_536;
const MAX_NAMED = 5;

/** Calls `read` for each file. Returns what was wrong with some, since one stray file must not spoil a folder. */
async function readEach(inputs: readonly Input[], read: (input: Input) => Promise<void>): Promise<string[]> {
  const wrong: string[] = [];
  for (const input of inputs) {
    try {
      await read(input);
    } catch (thrown) {
      if (isBadInput(thrown)) wrong.push(`${input.name}: ${thrown.place}: ${thrown.message}`);
      else if (thrown instanceof TooMany || !(thrown instanceof Unreadable || thrown instanceof SyntaxError))
        throw thrown;
      else
        wrong.push(
          thrown.message.startsWith(`${input.name}: `) ? thrown.message : `${input.name}: ${thrown.message}`,
        );
    }
  }
  return wrong.length > MAX_NAMED
    ? [...wrong.slice(0, MAX_NAMED), plural(wrong.length - MAX_NAMED, 'more file')]
    : wrong;
}

async function scanLog(scan: Scan, name: string, text: AsyncIterable<string>): Promise<void> {
  if (await scan.read(name, text)) return;
  throw new Unreadable(
    'we found no line about Raft in etcd, Consul, Nomad or Vault. Servers log their elections at info level',
  );
}

function noteDamage({ name }: Input, scan: Scan, notes: string[]): void {
  scan.hasDamage = true;
  notes.push(`${name} is damaged or truncated, so some of its lines may be wrong or missing.`);
}

const leftOut = (wrong: string[]) => wrong.map((reason) => `Left out: ${reason}.`);

function diagnosed(scan: Scan, wrong: string[], notes: string[]) {
  if (scan.streams.length + scan.quiet.length + scan.strays.length === 0)
    throw new Unreadable([...wrong, ...notes].join('; ') || 'there is no log or history in it');
  const cluster = clusterOf(scan, notes);
  if (scan.untimed > 0)
    notes.push(
      `Left out: ${plural(scan.untimed, 'line')} without a date and time. Print them with journalctl -o short-iso-precise, or kubectl logs --timestamps.`,
    );
  if (scan.repeats > 0)
    notes.push(`Left out: ${plural(scan.repeats, 'line')} in the middle of long runs of the same message.`);
  return { cluster, report: reportOn(cluster, scan), notes: [...notes, ...leftOut(wrong)] };
}

/** Reads all files as server logs. */
export async function readLogs(inputs: readonly Input[]): Promise<{ report: Report; notes: string[] }> {
  const scan = new Scan();
  const notes: string[] = [];
  return diagnosed(
    scan,
    await readEach(inputs, (input) =>
      scanLog(
        scan,
        input.name,
        textOf(input, () => noteDamage(input, scan, notes)),
      ),
    ),
    notes,
  );
}

/** Reads the start of a text ahead. */
async function peeked(
  text: AsyncGenerator<string, void>,
): Promise<[start: string, all: AsyncIterable<string>]> {
  let start = '';
  for (let next; start.length < START && !(next = await text.next()).done;) start += next.value;
  async function* all() {
    yield start;
    yield* text;
  }
  return [start.slice(0, START), all()];
}

export async function openSources(inputs: readonly Input[], check: Check): Promise<Opened> {
  const scan = new Scan();
  const notes: string[] = [];
  const contents: (Content & { name: string })[] = [];
  const wrong = await readEach(inputs, async (input) => {
    const file = { isDamaged: false };
    const [start, pieces] = await peeked(textOf(input, () => (file.isDamaged = true)));
    const source = SOURCES.find(({ recognises }) => recognises(start));
    if (!source)
      return scanLog(scan, input.name, pieces).finally(
        () => file.isDamaged && noteDamage(input, scan, notes),
      );

    let text = '';
    for await (const piece of pieces)
      if ((text += piece).length > source.largest) throw new Unreadable(tooLarge(source.largest));
    if (file.isDamaged) throw new Unreadable('it is damaged or truncated');
    contents.push({ name: input.name, ...(await source.read(input.name, text, check)) });
  });
  const bands = contents.flatMap((content) => ('bands' in content ? content.bands : []));
  const [first, ...others] = contents.filter((content) => 'history' in content || 'playback' in content);
  if (!first) {
    if (bands.length > 0) wrong.push('annotations need their history: open both together');
    const { cluster, ...rest } = diagnosed(scan, wrong, notes);
    return { ...rest, playback: playbackOfLogs(cluster, rest.report, rest.notes) };
  }
  notes.push(
    ...leftOut([...others.slice(0, MAX_NAMED).map(({ name }) => `${name}: open it separately`), ...wrong]),
  );
  if (scan.streams.length > 0)
    notes.push('There are server logs too: open them separately to see why a leader was lost.');
  if ('playback' in first)
    return { playback: first.playback, notes: [...notesOnSkipped(first.playback), ...notes] };
  if (!first.history.isTimed) notes.push('This history has no times: its entries are shown 1 ms apart.');
  return {
    playback: playbackOfHistory(first.name, { ...first.history, bands: [...first.history.bands, ...bands] }),
    notes,
  };
}
