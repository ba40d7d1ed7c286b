/** A history of clients as a playback, with the faults that its nemesis or its annotations tell as bands. */
import type { History, HistoryOperation } from '../../engine/protocol/protocol';
import type { InitialValues } from '../../engine/pkg/raft_playground';
import type { EventOf, Playback, PlaybackEvent } from '../../engine/playback/events';
import { isObject } from '../../engine/playback/format';
import { Unreadable } from '../input';
import { untyped } from './edn';
import { readJepsen, type Entry } from './jepsen';
import { LENIENT, type ReadHistory } from './readings';

type Band = EventOf<'band'>;

export interface Annotated extends History {
  initial?: InitialValues;
  bands: Band[];
  /** False if the file only gives the order of its entries. */
  isTimed: boolean;
  /** Why it has no verdict, whatever the checker says about `operations`. */
  doubt?: string | undefined;
}

/** The core refuses keys that it does not know. A text that is no JSON stays, so that the core can say where. */
export function withoutAnnotations(text: string): string {
  if (!text.includes('"annotations"')) return text;
  try {
    return JSON.stringify({ ...(JSON.parse(text) as object), annotations: undefined });
  } catch {
    return text;
  }
}

/** Takes porcupine's spelling too: `Start`, `End`, `Description`, `Tag`. */
export function bandsOfAnnotations(list: unknown): Band[] {
  if (!Array.isArray(list)) throw new Unreadable('annotations must be a list');
  return list.map((item: unknown, i) => {
    const fields = Object.entries(isObject(item) ? item : {}).map(
      ([key, value]) => [key.toLowerCase(), value] as const,
    );
    const { start, end = start, description, tag } = Object.fromEntries(fields);
    if (!Number.isSafeInteger(start) || !Number.isSafeInteger(end) || typeof description !== 'string') {
      throw new Unreadable(
        `annotations[${i}] must look like {"start": 100, "end": 250, "description": "n1 is down"}`,
      );
    }
    const text = typeof tag === 'string' && tag !== '' ? `${tag}: ${description}` : description;
    return { type: 'band', at: Number(start), until: Math.max(Number(start), Number(end)), text };
  });
}

/** Entries without a time lie this many µs apart. */
const STEP = 1000;

/** The order of the file decides, as for `lin`: a time that contradicts it is moved. */
export function timedJepsen(file: string, text: string, reading = LENIENT): Annotated & ReadHistory {
  const times: number[] = [];
  const nemesis: Entry[] = [];
  let [now, isTimed] = [-1, false];
  const { operations, questions } = readJepsen(file, text, reading, (entry) => {
    const time = Math.round(entry.time ?? NaN);
    isTimed ||= Number.isSafeInteger(time);
    now = Number.isSafeInteger(time) ? Math.max(now + 1, time) : now < 0 ? 0 : now + STEP;
    times[entry.at] = now;
    if (entry.process === 'nemesis') nemesis.push({ ...entry, at: now });
  });
  for (const operation of operations) {
    operation.invoked = times[operation.invoked]!;
    if (operation.returned !== null) operation.returned = times[operation.returned]!;
  }
  return { operations, bands: bandsOfNemesis(nemesis), isTimed, questions };
}

/** Whether the function `f` ends the fault that `began`. By itself `start` begins a fault, but after `kill` it ends one. */
function ends(f: string, began: string): boolean {
  if (began.startsWith('start') && f.startsWith('stop')) return began.startsWith(f.replace('stop', 'start'));
  if (/^(?:kill|crash)/.test(began)) return /^(?:re)?start/.test(f) && !f.includes('partition');
  if (began.startsWith('pause')) return f.startsWith('resume');
  if (/^(?:bump|strobe)/.test(began)) return f.startsWith('reset');
  return /partition|isolate|^start$/.test(began) && /^(?:heal|stop-partition)/.test(f);
}

const LASTS = /^(?:start|kill|crash|pause|bump|strobe|partition|isolate)/;
const LONGEST_LABEL = 80;

/** A nemesis logs each step twice: when it begins, and with its result. */
function bandsOfNemesis(entries: readonly Entry[]): Band[] {
  const bands: Band[] = [];
  const open = new Map<string, Band>();
  for (let i = 0; i < entries.length; i++) {
    const { f, at } = entries[i]!;
    const result = entries[entries[i + 1]?.f === f ? ++i : i]!;
    const ended = [...open].filter(([began]) => began === f || ends(f, began));
    for (const [began, band] of ended) {
      band.until = began === f ? at : result.at;
      open.delete(began);
    }
    const isRepair =
      /^(?:stop|heal|resume|reset)/.test(f) || (f === 'start' && entries.some((one) => one.f === 'kill'));
    if (isRepair || ended.some(([began]) => began !== f)) continue;
    const band: Band = {
      type: 'band',
      at,
      text: `${f} ${inWords(result.value)}`.trim().slice(0, LONGEST_LABEL),
    };
    if (LASTS.test(f)) open.set(f, band);
    else band.until = result.at;
    bands.push(band);
  }
  return bands;
}

function inWords(typed: unknown): string {
  const value = untyped(typed);
  if (value instanceof Map) return [...value].map((pair) => pair.map(inWords).join(': ')).join(', ');
  if (value instanceof Set || Array.isArray(value))
    return Array.from(value as Iterable<unknown>, inWords).join(' ');
  return typeof value === 'number' || (typeof value === 'string' && value !== 'nil') ? String(value) : '';
}

export function* eventsOf(operations: readonly HistoryOperation[]): Generator<PlaybackEvent> {
  for (const [id, { invoked, returned, outcome, result, ...asked }] of operations.entries()) {
    yield { at: invoked, type: 'request', id, ...asked };
    if (typeof returned === 'number')
      yield { at: returned, type: 'answer', id, outcome, ...(result === undefined ? {} : { value: result }) };
  }
}

/** A history that begins later than this many µs has the times of a wall clock, and is moved to 0. */
const LATEST_START = 3_600_000_000;

export function playbackOfHistory(title: string, { operations, initial, bands, doubt }: Annotated): Playback {
  const events = [...eventsOf(operations), ...bands].sort((one, other) => one.at - other.at);
  const first = events[0]?.at ?? 0;
  if (first > LATEST_START || first < 0) {
    for (const event of events) event.at -= first;
    for (const band of bands) if (band.until !== undefined) band.until -= first;
  }
  const clients = [...new Set(operations.map(({ client }) => client))].sort(
    new Intl.Collator('en', { numeric: true }).compare,
  );
  const header: Playback['header'] = { title, members: [], clients };
  if (initial !== undefined) header.initial = initial;
  if (doubt !== undefined) header.doubt = doubt;
  return { header, events };
}
