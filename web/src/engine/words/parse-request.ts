/** Reads a typed request: "put color dark red", "put x=1", `cas lock "" me`, "C2 to S1: get color by lease". */
import type { Action, Op, ReadWay } from '../protocol/protocol';
import { habitHint } from './request-habits';

type Request = Extract<Action, { do: 'request' }>;

/** The core's limit on a key or a value. */
const MAX_BYTES = 10_000;

/** An input method for Chinese types the wide forms of ":" and "=". */
const PREFIX = /^(C\d+)?\s*(?:(?:to\s*)?(S\d+|leader))?(?:\s*[:：]\s*|\s+|$)/i;
const EQUALS = /^[=＝]\s*/;

const OPENING_QUOTE = /^["“”„]/;

/** What ends a word, as a character class. */
const SPACE = '\\s';
const SPACE_OR_EQUALS = '\\s=＝';

const READ_WAYS = new Map<string, ReadWay>([
  ['log', 'log'],
  ['read_index', 'read_index'],
  ['readindex', 'read_index'],
  ['lease', 'lease'],
]);

/** A sentence for the person who typed the line. */
class Mistake extends Error {}

/** Splits a line into the part that names a client or a replica, and the command. */
export function splitPrefix(line: string) {
  const text = line.trim();
  const [prefix = '', client, to] = PREFIX.exec(text) ?? [];
  return { prefix, client, to, command: text.slice(prefix.length) };
}

/** The request, or one sentence that says what is wrong. The caller checks that its client and its replica exist. */
export function parseRequest(line: string): Request | string {
  if (/\p{Surrogate}/u.test(line)) return 'The text contains half of a character, so type that part again.';

  const { client = 'C1', to = 'leader', command } = splitPrefix(line);
  const hint = habitHint(command);
  if (hint) return hint;

  const receiver = to.toLowerCase() === 'leader' ? 'leader' : to.toUpperCase();
  try {
    return { do: 'request', client: client.toUpperCase(), to: receiver, ...operationOf(command) };
  } catch (thrown) {
    if (thrown instanceof Mistake) return thrown.message;
    throw thrown;
  }
}

/** Writes a key or a value so that `parseRequest` reads it back, and does not take it for a flag. */
export const typed = (text: string): string =>
  /^(?![-–—]\D)[^\s"“”„'‘’‚=＝]+$/.test(text) ? text : `"${text.replaceAll('"', '""')}"`;

function operationOf(command: string): Op {
  const verb = /^\S*/.exec(command)![0];
  const rest = command.slice(verb.length).trimStart();

  switch (verb.toLowerCase()) {
    case 'put':
    case 'set':
      return putOf(rest);
    case 'get':
      return getOf(rest);
    case 'delete':
    case 'del':
      return deleteOf(rest);
    case 'cas':
      return casOf(rest);
    default:
      throw new Mistake('Start with put, get, delete or cas, as in: put color red');
  }
}

function putOf(text: string): Op {
  const [key, rest] = keyOf(text, 'put color red', SPACE_OR_EQUALS);
  const value = lastValueOf(rest.replace(EQUALS, ''));
  if (value === '') throw new Mistake('Add a value after the key, or use delete to remove the key.');

  return { op: 'put', key, value };
}

function getOf(text: string): Op {
  const [key, rest] = keyOf(text, 'get color');
  if (rest === '') return { op: 'get', key };
  if (!/^by\b/i.test(rest)) throw new Mistake('Name only one key, in quotes if it has spaces: get "my key"');

  const read = READ_WAYS.get(rest.slice('by'.length).trim().toLowerCase());
  if (!read) throw new Mistake('A get can read by log, by read_index or by lease.');
  return { op: 'get', key, read };
}

function deleteOf(text: string): Op {
  const [key, rest] = keyOf(text, 'delete color');
  if (rest !== '') throw new Mistake('Name only one key, in quotes if it has spaces: delete "my key"');

  return { op: 'delete', key };
}

function casOf(text: string): Op {
  const [key, values] = keyOf(text, 'cas lock "" me');
  const [expect, rest] = firstWordOf(values);
  if (rest === '') throw new Mistake('Give the old value ("" if not set) and the new one: cas lock "" me');

  // An empty new value releases a lock.
  return { op: 'compare_and_set', key, expect, value: lastValueOf(rest) };
}

function keyOf(text: string, example: string, ends = SPACE): [key: string, rest: string] {
  const [key, rest] = firstWordOf(text, ends);
  if (key === '') throw new Mistake(`Name a key, as in: ${example}`);
  return [key, rest];
}

function firstWordOf(text: string, ends = SPACE): [word: string, rest: string] {
  const quoted = quotedAtStart(text, `(?=[${ends}]|$)`);
  const source = quoted?.source ?? new RegExp(`^[^${ends}]*`).exec(text)![0];
  return [withinLimit(quoted?.content ?? source), text.slice(source.length).trimStart()];
}

/** The last value is the rest of the line, so it needs no quotes for its spaces. */
const lastValueOf = (text: string): string => withinLimit(quotedAtStart(text, '$')?.content ?? text);

/** The quoted text at the start, which `end` must follow. */
function quotedAtStart(text: string, end: string): { source: string; content: string } | undefined {
  // Between straight quotes, a doubled quote stands for one, and curly quotes are ordinary text.
  const straight = new RegExp(`^"([^"]*(?:""[^"]*)*)"${end}`).exec(text);
  if (straight) return { source: straight[0], content: straight[1]!.replaceAll('""', '"') };

  // Phones and input methods curl quotes, and not always in pairs. German and Polish open them below the line.
  const curly = new RegExp(`^(?:["“”„](.*?)["“”„]|['‘’‚](.*?)['‘’‚])${end}`, 's').exec(text);
  if (curly) return { source: curly[0], content: curly[1] ?? curly[2]! };

  if (OPENING_QUOTE.test(text)) throw new Mistake('Put the closing quote at the end of the key or value.');
  return undefined;
}

function withinLimit(text: string): string {
  if (new TextEncoder().encode(text).length <= MAX_BYTES) return text;
  throw new Mistake('A key or a value can have at most 10,000 bytes.');
}
