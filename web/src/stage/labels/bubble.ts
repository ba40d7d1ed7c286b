/** A client's bubble: its last requests, each with its outcome. */

import { isError } from '../../engine/protocol/machine';
import type { ClientFacts, RequestRow } from '../../engine/protocol/mechanisms';
import { clientName } from '../../engine/protocol/packed';
import { framed, ICONS, middleOf, PAD, pairText } from './cards';
import type { Namer } from './facts';
import type { Drawing, Ink, Shape, Type } from '../draw/shapes';
import { fitted, shortened, textWidth, wrapped } from '../draw/text';

export interface BubbleRow {
  /** "to S1: ". It is left out before the request is cut. */
  prefix: string;
  request: string;
  result: string;
  state: keyof typeof STATES;
}

export interface BubbleLook {
  /** The last requests in the order sent, or none if the bubble has only one row. */
  recent: BubbleRow[];
  /** The row that stays where room is short. */
  current: BubbleRow;
}

/** Each state has its own sign, so that no reader depends on the colors. */
const STATES = {
  waiting: { icon: 'clock', signInk: 'ink-2', ink: 'ink-2' },
  ok: { icon: 'check', signInk: 'ok', ink: 'ink' },
  late: { icon: 'clock', signInk: 'warn', ink: 'warn' },
  'given up': { icon: 'cross', signInk: 'warn', ink: 'warn' },
  paused: { icon: 'pause', signInk: 'warn', ink: 'warn' },
  'cut off': { icon: 'cross', signInk: 'warn', ink: 'warn' },
  dead: { icon: 'cross', signInk: 'bad', ink: 'bad' },
  redirect: { icon: 'arrow', signInk: 'warn', ink: 'warn' },
  fail: { icon: 'cross', signInk: 'bad', ink: 'bad' },
  expired: { icon: 'cross', signInk: 'bad', ink: 'bad' },
  stale: { icon: 'cross', signInk: 'bad', ink: 'bad' },
} as const;

const REQUEST = { size: 11.5 };
const RESULT = { size: 11.5, bold: true };
const SIGN = 14;
const COLUMN_GAP = 10;

/** No bubble has room for more, and a value may have thousands of characters. */
const MAX_LETTERS = { seen: 48, spoken: 100, late: 10 };

const SHORT_OUTCOMES = { fail: 'failed', redirect: 'redirected', expired: 'expired' };

type Row = RequestRow & { hasTimedOut?: boolean };

/** The core knows only that a call was answered. */
export function withAnswers(facts: ClientFacts, answers?: ReadonlyMap<number, string>): ClientFacts {
  if (!answers) return facts;

  const answered = (row: RequestRow): RequestRow => {
    const result = row.outcome === 'ok' ? answers.get(row.number ?? -1) : undefined;
    return result === undefined ? row : { ...row, result, outcome: isError(result) ? 'fail' : 'ok' };
  };
  return { ...facts, current: answered(facts.current), recent: facts.recent?.map(answered) ?? [] };
}

/** Marks the requests for which a link's program has stopped waiting. */
export function withTimeouts(facts: ClientFacts, timedOut: readonly number[] = []): ClientFacts {
  if (timedOut.length === 0) return facts;

  function marked(row: RequestRow): Row {
    const { number = -1, outcome, result } = row;
    if (!timedOut.includes(number) || outcome === 'given up') return row;
    if (outcome === '') return { ...row, result: 'timed out', hasTimedOut: true };

    // The mark comes last, so a long value or a failure's reason must not push it out.
    const answer = outcome === 'ok' ? shortened(result, MAX_LETTERS.late) : SHORT_OUTCOMES[outcome];
    return { ...row, result: `${answer}, too late`, hasTimedOut: true };
  }
  return { ...facts, current: marked(facts.current), recent: facts.recent?.map(marked) ?? [] };
}

export function bubbleLook(
  { client, current, recent = [], program }: ClientFacts,
  hasOneRow: boolean,
  name: Namer,
): BubbleLook {
  // A stale answer always shows, even if three newer requests wait.
  const lacksStale = current.stale && !recent.some(({ stale }) => stale);
  const rows = hasOneRow || lacksStale ? [] : recent;
  const look = { recent: rows.map((row) => rowOf(row, name)), current: rowOf(current, name) };
  if (!program || current.stale) return look;

  // The client's state takes the oldest request's place, and stays where room is short.
  const state: BubbleRow = { prefix: '', request: clientName(client), result: program, state: program };
  return { recent: [...look.recent.slice(-2), state], current: state };
}

function rowOf({ op, outcome, result, to, stale, hasTimedOut }: Row, name: Namer): BubbleRow {
  const asked = {
    prefix: to === undefined ? '' : `to ${name(to)}: `,
    request: shortened(op, MAX_LETTERS.seen),
  };
  const state = hasTimedOut ? 'late' : outcome || 'waiting';
  if (!stale) return { ...asked, result: shortened(result, MAX_LETTERS.seen), state };

  const correction = `stale: should be ${pairText(stale.key, stale.value)}`;
  return { ...asked, result: `${shortened(result, 10)} (${correction})`, state: 'stale' };
}

/** A row for screen readers. */
export function spokenRow({ op, result, stale }: RequestRow): string {
  const text = `${shortened(op, MAX_LETTERS.spoken)}: ${shortened(result, MAX_LETTERS.spoken)}`;
  if (!stale) return text;
  return `${text}, which is stale, because ${pairText(stale.key, stale.value)} was already committed`;
}

/** The most width of a request and of a result, side by side. */
const COLUMNS = [
  { request: 240, result: 240 },
  { request: 165, result: 205 },
];

/** These cut the condition of most compare-and-sets. */
const NARROW_COLUMNS = { request: 125, result: 170 };

/** The most width of a request above its result, and the most lines of each. */
const STACKS = [
  { width: 170, request: 2, result: 2 },
  { width: 110, request: 2, result: 3 },
  { width: 90, request: 2, result: 3 },
  { width: 90, request: 1, result: 2 },
  { width: 90, request: 1, result: 1 },
  { width: 56, request: 2, result: 4 },
  { width: 56, request: 1, result: 1 },
];

/** The room at the left of a table is narrow, but has the height for several requests. */
const TALL_STACK = { width: 150, request: 2, result: 2 };

/** A client in the corner of a phone has only its own width for its bubble. */
const NARROW_WIDTH = 33;

/** From the most detail to the least. A form is drawn only if those before it have found no place. */
export function* drawBubbles({ recent, current }: BubbleLook, mayBeTall: boolean): Generator<Drawing> {
  if (recent.length > 1) {
    for (const widest of COLUMNS) yield sideBySide(recent, widest);
    if (mayBeTall) yield stacked(recent, TALL_STACK);
    yield sideBySide(recent, NARROW_COLUMNS);
  }
  yield sideBySide([current], COLUMNS[0]!);

  // A short row looks the same in several of these, and its places need only one try.
  let last: Drawing | undefined;
  for (const max of STACKS) {
    const next = stacked([current], max);
    if (next.width !== last?.width || next.height !== last.height) yield next;
    last = next;
  }

  const lines = wrapped(current.result, RESULT, NARROW_WIDTH);
  const isShort = lines.length <= 2 && lines.join(' ') === current.result;
  if (isShort && widthOf(lines, RESULT) <= NARROW_WIDTH) yield narrow(current, lines);
  yield narrow(current, []);
}

/** The operation's name above its sign, and these lines of its result. */
function narrow(row: BubbleRow, result: string[]): Drawing {
  const [name = ''] = row.request.split(/[ (]/);
  const shapes = [
    textAt(0, 0, name, REQUEST, 'ink'),
    ...resultShapes(row, [], 0, 1),
    ...result.map((text, nth) => textAt(0, 2 + nth, text, RESULT, STATES[row.state].ink)),
  ];
  const width = Math.max(textWidth(name, REQUEST), SIGN, widthOf(result, RESULT));
  return framed(width, 2 + result.length, toneOf([row]), shapes);
}

function sideBySide(rows: BubbleRow[], widest: (typeof COLUMNS)[number]): Drawing {
  const requests = rows.map((row) => requestLines(row, widest.request, 1)[0]!);
  const results = rows.map(({ result }) => fitted(result, RESULT, widest.result));
  const indent = widthOf(requests, REQUEST) + COLUMN_GAP;

  const shapes = rows.flatMap((row, line) => [
    textAt(0, line, requests[line]!, REQUEST, 'ink'),
    ...resultShapes(row, [results[line]!], indent, line),
  ]);
  return framed(indent + SIGN + widthOf(results, RESULT), rows.length, toneOf(rows), shapes);
}

function stacked(rows: BubbleRow[], max: (typeof STACKS)[number]): Drawing {
  const shapes: Shape[] = [];
  let width = 0;
  let lines = 0;

  for (const row of rows) {
    const request = requestLines(row, max.width, max.request);
    const result = linesOf(row.result, RESULT, max.width - SIGN, max.result);

    for (const [nth, text] of request.entries()) shapes.push(textAt(0, lines + nth, text, REQUEST, 'ink'));
    shapes.push(...resultShapes(row, result, 0, lines + request.length));

    width = Math.max(width, widthOf(request, REQUEST), SIGN + widthOf(result, RESULT));
    lines += request.length + result.length;
  }
  return framed(width, lines, toneOf(rows), shapes);
}

function requestLines({ prefix, request }: BubbleRow, width: number, count: number): string[] {
  const hasRoom = wrapped(prefix + request, REQUEST, width).length <= count;
  return linesOf(hasRoom ? prefix + request : request, REQUEST, width, count);
}

/** Wraps a text, and cuts what does not fit into `count` lines. */
function linesOf(text: string, type: Type, width: number, count: number): string[] {
  const lines = wrapped(text, type, width);
  if (lines.length > count) lines.push(lines.splice(count - 1).join(' '));
  return lines.map((line) => fitted(line, type, width));
}

function resultShapes({ state }: BubbleRow, lines: string[], indent: number, first: number): Shape[] {
  const { icon, signInk, ink } = STATES[state];
  return [
    { kind: 'path', d: ICONS[icon](PAD + indent + 4.5, middleOf(first)), stroke: signInk, line: 1.5 },
    ...lines.map((text, nth) => textAt(indent + SIGN, first + nth, text, RESULT, ink)),
  ];
}

function textAt(indent: number, line: number, text: string, type: Type, fill: Ink): Shape {
  return { kind: 'text', x: PAD + indent, y: middleOf(line), text, ...type, fill };
}

const widthOf = (texts: string[], type: Type): number =>
  Math.max(...texts.map((text) => textWidth(text, type)));

const toneOf = (rows: BubbleRow[]) => (rows.some(({ state }) => state === 'stale') ? 'bad' : 'client');
