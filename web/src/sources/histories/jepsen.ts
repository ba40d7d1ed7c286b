import type { HistoryOperation } from '../../engine/pkg/raft_playground.js';
import { stampOf } from '../logs/dialects/lines';
import { Edn, untyped } from './edn';
import { Unreadable } from '../input';
import { LENIENT, type Question, type ReadHistory, type Reading } from './readings';
import { shown, ValueTexts } from './value-texts';

// Histories as Jepsen writes them, in the order of time: each entry is an invocation, or its completion by the same
// process. `history.edn` has a map for each. `history.txt` and Jepsen's log have a line for each, with process, type,
// function and value, and an error behind them if there was one.

/** What is asked, by the words for it. */
const ops: Readonly<Record<string, HistoryOperation['op']>> = {
  read: 'get',
  r: 'get',
  get: 'get',
  write: 'put',
  w: 'put',
  put: 'put',
  cas: 'compare_and_set',
  'compare-and-set': 'compare_and_set',
  append: 'append',
  delete: 'delete',
};

/** A `:get` that returned nil has found nothing, but the meaning of such a `:read` depends on the model. */
const isEmptyRead = (f: string, value: unknown): boolean => value === null && (f === 'read' || f === 'r');

const types = ['invoke', 'ok', 'fail', 'info'] as const;

export interface Entry {
  /** When it was: the place of its map, or the number of its line. */
  at: number;
  /** In µs, if the file says. */
  time: number | undefined;
  /** Where it begins in the text. */
  offset: number;
  process: string;
  type: (typeof types)[number];
  f: string;
  /** Undefined, if it has none of its own. */
  key: unknown;
  value: unknown;
}

/** An invocation, and how it ended, if it did. */
type Pair = [invocation: Entry, completion?: Entry];

/**
 * A history of Jepsen. Times are the places of its maps, counted from 0, or the numbers of its lines. What failed is left
 * out, since Jepsen says of it that it did not happen; what nemeses do is too. `onEntry` sees every entry.
 */
export function readJepsen(
  file: string,
  text: string,
  reading: Reading = LENIENT,
  onEntry?: (entry: Entry) => void,
): ReadHistory {
  try {
    return historyOf(pairsOf(text, onEntry), text, reading);
  } catch (thrown) {
    if (thrown instanceof Unreadable) throw new Unreadable(`${file}: ${thrown.message}`);
    throw thrown;
  }
}

type Texts = Record<'key' | 'value', ValueTexts>;

function historyOf(pairs: Pair[], text: string, { nil, numbers }: Reading): ReadHistory {
  const isKeyed = pairs.every(([invocation]) => hasTuple(invocation));
  const convert = (texts: Texts) => pairs.map((pair) => operation(pair, isKeyed, text, texts));

  const texts = { key: new ValueTexts(), value: new ValueTexts() };
  let operations = convert(texts);
  const questions: Question[] = [];

  const [keys, values] = [texts.key.ambiguous(), texts.value.ambiguous()];
  if (keys.size + values.size > 0) {
    questions.push('numbers');
    if (numbers === 'distinct')
      operations = convert({ key: new ValueTexts(keys), value: new ValueTexts(values) });
  }

  const emptyReads = operations.filter(({ result }, nth) => isEmptyRead(pairs[nth]![0].f, result));
  if (emptyReads.length > 0) questions.push('nil');
  for (const read of nil === 'ignored' ? emptyReads : []) {
    read.outcome = 'unknown';
    delete read.result;
  }
  return { operations, questions };
}

/** The operations that did not fail, in the order in which they ended. */
function pairsOf(text: string, onEntry?: (entry: Entry) => void): Pair[] {
  const open = new Map<string, Entry>();
  const pairs: Pair[] = [];
  for (const entry of entries(text)) {
    onEntry?.(entry);
    const invocation = open.get(entry.process);
    if (entry.type === 'invoke') {
      if (invocation)
        throw wrong(text, entry, `process ${entry.process} has not completed its previous operation`);
      if (!Object.hasOwn(ops, entry.f))
        throw wrong(text, entry, `:f is ${shown(entry.f)}: expected ${KNOWN}`);
      open.set(entry.process, entry);
    } else if (invocation) {
      open.delete(entry.process);
      if (entry.type !== 'fail') pairs.push([invocation, entry]);
    } else if (entry.type !== 'info') {
      throw wrong(text, entry, `process ${entry.process} has not invoked an operation`);
    }
    // An :info without an invocation is what a nemesis does.
  }
  return [...pairs, ...[...open.values()].map((invocation): Pair => [invocation])];
}

const KNOWN = ':read, :write, :cas, :get, :put, :append or :delete';

/** How a line begins with which a list of maps does, or the first of them. */
const BEGINS_MAPS = /^[\s,]*(?:[[(][\s,]*)?(?:#[\w.]+[\s,]*)?\{|^[\s,]*[[(][\s,]*(?:$|[\])])/;

/** A line of Jepsen's own log, which prints the test's options as a map before the first operation. */
const LOGGED = /\b(?:INFO|WARN)\b.{0,80}[\s\]]jepsen\.[\w.-]+(?::| -) /;

/** The entries of a file, in either form. A title may stand above them. */
function entries(text: string): Iterable<Entry> {
  for (const { line, offset } of linesOf(text)) {
    if (LOGGED.test(line)) return lines(text, true);
    if (BEGINS_MAPS.test(line)) return maps(text, offset);
    if (entryOf(line)) return lines(text, false);
  }
  throw new Unreadable(
    'this is not a history: expected JSON, maps like {:process 0, :type :invoke, :f :read, :value nil}, or lines like 0 :invoke :read nil',
  );
}

/** Maps one after the other, or in one vector or list. */
function* maps(text: string, begin: number): Generator<Entry> {
  const edn = new Edn(text, begin);
  // A list is gone through as the file itself is, since it may be as long.
  const closing = edn.hasNext() && edn.pass('[') ? ']' : edn.pass('(') ? ')' : '';
  for (let at = 0; edn.hasNext(); at++) {
    const offset = edn.at;
    const fields = edn.next();
    if (!(fields instanceof Map)) {
      throw edn.wrong(offset, 'expected a map like {:process 0, :type :invoke, :f :read, :value nil}');
    }
    const map = new Map<unknown, unknown>();
    for (const [name, value] of fields) map.set(untyped(name), value);

    const [process, type, f] = [map.get('process'), map.get('type'), map.get('f')].map(untyped);
    if (typeof process !== 'number' && typeof process !== 'string') {
      throw edn.wrong(offset, ':process is missing: expected a number or a name');
    }
    const known = types.find((name) => name === type);
    if (!known) throw edn.wrong(offset, `:type is ${shown(type)}: expected :invoke, :ok, :fail or :info`);
    const [key, value] = [map.get('key'), map.get('value') ?? null];
    const nanoseconds = untyped(map.get('time'));
    yield {
      at,
      time:
        typeof nanoseconds === 'number' || typeof nanoseconds === 'bigint'
          ? Number(nanoseconds) / 1000
          : undefined,
      offset,
      process: String(process),
      type: known,
      f: typeof f === 'string' ? f : shown(f),
      key,
      value,
    };
  }
  const end = edn.at;
  if (closing !== '' && !edn.pass(closing))
    throw edn.wrong(end, `the list is not closed: ${closing} is missing`);
  if (edn.hasNext() || edn.at < text.length) throw edn.wrong(edn.at, 'unexpected text after the list');
}

/** Process, type and function, between tabs, spaces, or what a spreadsheet puts there. */
const ENTRY = /[\t ,;]:(invoke|ok|fail|info)[\t ,;]+:?([\w-]+)[\t ,;]*/;

/** The parts of a line, wherever in it they begin: a log has the time and more before them. */
function entryOf(line: string) {
  const found = ENTRY.exec(line);
  if (!found) return undefined;
  const before = line.slice(0, found.index).split(/[\s,;]+/);
  const process = before.findLast((word) => word !== '');
  if (process === undefined) return undefined;
  const isBare = before.every((word) => word === '' || word === process);
  const [all, type, f] = found as unknown as [string, Entry['type'], string];
  return { process: process.replace(/^:/, ''), type, f, rest: line.slice(found.index + all.length), isBare };
}

/**
 * A line for each. A log has others between them; a history of lines only has those of an error that was longer than
 * one.
 */
function* lines(text: string, isJepsensLog: boolean): Generator<Entry> {
  let last: Entry | undefined;
  let isLog = isJepsensLog;
  for (const { line, offset, number } of linesOf(text)) {
    const found = entryOf(line);
    // The options at the start of the log and the analysis at its end quote operations too.
    if (found && (!isJepsensLog || (!found.isBare && !/^[{[(]*:?type$/.test(found.process)))) {
      const { process, type, f, rest, isBare } = found;
      isLog ||= !isBare;
      const value = type === 'invoke' || type === 'ok' ? first(rest, text, offset) : rest.trim();
      const stamp = isBare ? undefined : stampOf('', line.slice(0, 60));
      last = { at: number, time: stamp && stamp.at * 1000, offset, process, type, f, key: undefined, value };
      yield last;
    } else if (last && !isLog && line.trim() !== '') {
      const isOfError = (last.type === 'fail' || last.type === 'info') && !/^\s*\d+[\t ,;]/.test(line);
      if (!isOfError) throw new Edn(text).wrong(offset, 'expected a line like 0 :invoke :read nil');
    }
  }
}

/** The value at the beginning of a text, behind which an error or a time may stand. */
function first(rest: string, text: string, offset: number): unknown {
  const edn = new Edn(rest);
  try {
    return edn.hasNext() ? edn.next() : null;
  } catch {
    throw new Edn(text).wrong(offset, `${shown(rest)} is not a value`);
  }
}

function* linesOf(text: string): Generator<{ line: string; offset: number; number: number }> {
  for (let offset = 0, number = 1; offset < text.length; number++) {
    const next = text.indexOf('\n', offset);
    const end = next < 0 ? text.length : next;
    yield { line: text.slice(offset, end), offset, number };
    offset = end + 1;
  }
}

/**
 * Whether a value is a tuple of a key and the value proper, as those of `jepsen.independent` are. Of a cas it may also have
 * three parts: key, expected and new.
 */
function hasTuple({ f, key, value }: Entry): boolean {
  if (key !== undefined || !Array.isArray(value)) return false;
  if (ops[f] !== 'compare_and_set') return value.length === 2;
  return value.length === 3 || (value.length === 2 && Array.isArray(value[1]));
}

function operation(
  [invocation, completion]: Pair,
  isKeyed: boolean,
  text: string,
  texts: Texts,
): HistoryOperation {
  const { f, at, process, value } = invocation;
  const [key, ...parts] = isKeyed ? (value as unknown[]) : [invocation.key, value];
  const asked = parts.length === 2 ? parts : parts[0];
  const op = ops[f]!;
  const of = { client: process, op, key: texts.key.of(key) ?? '', invoked: at };
  const returned = completion?.type === 'ok' ? completion.at : null;
  if (op === 'get' && returned !== null) {
    const found = answer(completion!, isKeyed, text);
    return { ...of, result: texts.value.of(found), returned, outcome: 'ok' };
  }
  const outcome = returned === null ? 'unknown' : 'ok';
  // To write nil is to leave no value.
  if (op === 'put' && asked === null) return { ...of, op: 'delete', returned, outcome };
  return {
    ...of,
    ...written(op, asked, texts.value, (message) => wrong(text, invocation, message)),
    returned,
    outcome,
  };
}

/** What a get has read. */
function answer(completion: Entry, isKeyed: boolean, text: string): unknown {
  const { value } = completion;
  if (!isKeyed || value === null) return value;
  if (!Array.isArray(value)) throw wrong(text, completion, `:value is ${shown(value)}: expected [key value]`);
  return value[1] ?? null;
}

function written(
  op: HistoryOperation['op'],
  value: unknown,
  texts: ValueTexts,
  errorFor: (message: string) => Unreadable,
): Pick<HistoryOperation, 'value' | 'expected'> {
  const needed = (one: unknown): string => {
    const found = texts.of(one);
    if (found === null) throw errorFor(':value is nil: expected a value');
    return found;
  };
  if (op === 'get' || op === 'delete') return {};
  // An appended number or keyword becomes part of a string.
  const piece = untyped(value);
  if (op === 'append' && (typeof piece === 'number' || typeof piece === 'string'))
    return { value: needed(String(piece)) };
  if (op !== 'compare_and_set') return { value: needed(value) };
  if (!Array.isArray(value) || value.length !== 2) {
    throw errorFor(`:value is ${shown(value)}: a cas needs [expected new]`);
  }
  const [expected, then] = value as unknown[];
  return { expected: texts.of(expected), value: needed(then) };
}

const wrong = (text: string, { offset }: Entry, message: string): Unreadable =>
  new Edn(text).wrong(offset, message);
