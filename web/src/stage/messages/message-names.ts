/** The names of messages: on the stage, in lists, and for screen readers. */

import { addressName } from '../../engine/protocol/packed';
import { CLIENT_BASE, FLIGHT, KIND, type Frame } from '../../engine/protocol/protocol';
import { kindOf, lookOf, type Colour } from '../scene/message-kinds';
import { askedIn } from './picture';

interface Named {
  /** The name beside its sign. */
  short: string;
  colour: Colour;
}

/** A program may give its messages names of any length. */
const LONGEST_NAME = 40;

/** The name of the message whose record begins at `at`. `asked` has the operation that each client waits for. */
export function nameOf(
  flights: Float64Array,
  at: number,
  asked: readonly string[],
  names?: Frame['names'],
): Named {
  const { name, colour } = lookOf(flights[at + FLIGHT.KIND]!, flights[at + FLIGHT.NOTE]);
  const own = names?.[at / FLIGHT.STRIDE]?.slice(0, LONGEST_NAME);
  return { short: own ?? withDetail(name, flights, at, asked), colour };
}

function withDetail(name: string, flights: Float64Array, at: number, asked: readonly string[]): string {
  const field = (offset: number) => flights[at + offset]!;
  const kind = field(FLIGHT.KIND);

  if (kind === KIND.APPEND) return `${name} ${range(field(FLIGHT.INDEX), field(FLIGHT.NOTE))}`;
  if (kind === KIND.CLIENT_REQUEST) return asked[field(FLIGHT.FROM) - CLIENT_BASE] || name;
  return kindOf(kind).showsTerm ? `${name} t${field(FLIGHT.TERM)}` : name;
}

/** The name with its term written out: "RequestVote of term 2". */
export function spokenName(frame: Frame, at: number): string {
  return nameOf(frame.flights, at, askedIn(frame), frame.names).short.replace(/ t(\d+)$/, ' of term $1');
}

/** "AppendEntries 7–8, S1 to S3, due in 4.2 ms". */
export function sentenceOf(frame: Frame, at: number): string {
  const { flights } = frame;
  const from = addressName(flights[at + FLIGHT.FROM]!);
  const to = addressName(flights[at + FLIGHT.TO]!);
  const left = Math.max(0, flights[at + FLIGHT.ARRIVES]! - frame.now);
  return `${spokenName(frame, at)}, ${from} to ${to}, due in ${milliseconds(left)}`;
}

/** A range of indexes: "7", "7–8". */
const range = (first: number, count: number): string =>
  count > 1 ? `${first}–${first + count - 1}` : String(first);

/** "12.3 ms". */
const milliseconds = (us: number): string => `${(us / 1000).toFixed(1)} ms`;

/** "+12.3 ms", "−3.1 ms", with a minus sign that is as wide as the plus. */
export const signedMilliseconds = (us: number): string =>
  `${us < 0 ? '−' : '+'}${milliseconds(Math.abs(us))}`;
