/** Text descriptions of arrows, spans and histogram cells. */
import {
  ARROW,
  OPERATION,
  SHADE,
  SPAN,
  STATE,
  WAIT,
  type Stretch,
} from '../engine/protocol/diagram-protocol';
import { addressName } from '../engine/protocol/packed';
import { FLIGHT, isClients, KIND } from '../engine/protocol/protocol';
import { FAMILIES, MESSAGE_KINDS } from '../stage/scene/message-kinds';
import { nameOf } from '../stage/messages/message-names';
import { count, duration, ms, plural, withFreezes } from '../ui/format';
import type { CellAt } from './lines';
import { OUTCOME } from '../engine/protocol/outcomes';
import { fieldsOf } from '../engine/playback/messages';
import { playback, shownName, wallClock } from '../state/run/run';

export interface Description {
  title: string;
  lines: string[];
}

/** The client operation that the message at offset `at` belongs to, if any. */
export function operationOf(
  { arrows, operations }: Stretch,
  at: number,
): { asked: number; text: string } | null {
  if (!isClients(arrows[at + ARROW.KIND]!)) return null;
  const { places, texts } = operations;
  for (let of = 0; of < texts.length; of++) {
    if (places[of * OPERATION.STRIDE] === arrows[at + ARROW.INDEX]) {
      return { asked: places[of * OPERATION.STRIDE + OPERATION.ASKED]!, text: texts[of]! };
    }
  }
  return null;
}

const NO_ONE: readonly string[] = [];

export function describeArrow(stretch: Stretch, at: number): Description {
  const { arrows } = stretch;
  const kind = arrows[at + ARROW.KIND]!;
  const term = arrows[at + ARROW.TERM]!;
  const index = arrows[at + ARROW.INDEX]!;
  // An arrow's record has the same layout as an in-flight message's.
  const { short } = nameOf(arrows, at, NO_ONE, stretch.names);
  const name = short.replace(/ t\d+$/, '');
  const about = operationOf(stretch, at)?.text;
  const ends = `${shownName(addressName(arrows[at + ARROW.FROM]!))} → ${shownName(addressName(arrows[at + ARROW.TO]!))}`;
  const lines = [times(arrows, at)];
  const fields = fieldsOfProgram(arrows[at + ARROW.ID]!, arrows[at + ARROW.SENT]!);
  if (fields) lines.push(fields);
  else if (term > 0)
    lines.push(`term ${term}${bytes(kind, arrows[at + FLIGHT.NOTE]!)}${agrees(kind, index)}`);
  const title = about === undefined ? name : kind === KIND.CLIENT_REQUEST ? about : `${about}: ${name}`;
  return { title: `${title}, ${ends}`, lines };
}

/** A long value is cut to this many characters. The message's details have all of it. */
const LONGEST_VALUE = 80;

function fieldsOfProgram(id: number, sent: number): string {
  const message = playback
    .peek()
    ?.playbackIndex.messagesIn(sent - 1, sent)
    .find(({ event }) => event.id === id);
  return Object.entries(fieldsOf(message?.event.body))
    .map(([name, value]) => {
      const text = JSON.stringify(value);
      return `${name}: ${text.length > LONGEST_VALUE ? `${text.slice(0, LONGEST_VALUE)}…` : text}`;
    })
    .join(', ');
}

function bytes(kind: number, note: number): string {
  return kind === KIND.INSTALL_SNAPSHOT ? `, ${plural(note, 'byte')}` : '';
}

function agrees(kind: number, index: number): string {
  if (index === 0) return '';
  if (kind === KIND.APPEND_ANSWER) return `, up to entry ${count(index)}`;
  return kind === KIND.INSTALL_SNAPSHOT || kind === KIND.SNAPSHOT_ANSWER
    ? `, for entries up to ${count(index)}`
    : '';
}

const ENDS: Record<number, string> = {
  [OUTCOME.LOST]: 'lost by the network',
  [OUTCOME.CUT]: 'dropped at a cut link',
  [OUTCOME.DOWN]: 'reached a crashed replica',
  [OUTCOME.DROPPED]: 'dropped manually',
};

function times(arrows: Float64Array, at: number): string {
  const [sent, ends, outcome] = [
    arrows[at + ARROW.SENT]!,
    arrows[at + ARROW.ENDS]!,
    arrows[at + ARROW.OUTCOME]!,
  ];
  const took = duration(ends - sent);
  if (outcome < 0) return `sent at ${ms(sent)} ms, due at ${ms(ends)} ms`;
  if (outcome === OUTCOME.DELIVERED)
    return `sent at ${ms(sent)} ms, arrived at ${ms(ends)} ms, after ${took}`;
  return `sent at ${ms(sent)} ms, ${ENDS[outcome]} at ${ms(ends)} ms, after ${took}`;
}

const STATES: Record<number, string> = {
  [STATE.FOLLOWER]: 'follower',
  [STATE.PRE_CANDIDATE]: 'pre-candidate',
  [STATE.CANDIDATE]: 'candidate',
  [STATE.LEADER]: 'leader',
  [STATE.DOWN]: 'down',
  [STATE.SEVERAL]: 'in several roles or terms',
};

const MAX_INCIDENTS = 4;

/** Describes the span at offset `at` and, if given, the hovered disk wait in it. */
export function describeSpan({ spans, waits, incidents, upTo }: Stretch, at: number, wait = -1): Description {
  const [from, to] = [spans[at + SPAN.FROM]!, spans[at + SPAN.TO]!];
  const lasts = Number.isFinite(to)
    ? `to ${wallClock(to) ?? `${ms(to)} ms, ${duration(to - from)}`}`
    : `on, ${duration(upTo - from)} so far`;
  const name = shownName(addressName(spans[at + SPAN.REPLICA]!));
  const lines = [`from ${wallClock(from) ?? `${ms(from)} ms`} ${lasts}`];
  if (wait >= 0) {
    const [since, until] = [waits[wait + WAIT.FROM]!, waits[wait + WAIT.TO]!];
    lines.push(`waits for its disk from ${ms(since)} to ${ms(until)} ms, ${duration(until - since)}`);
  }
  const own = incidents.filter(
    (one) => one.replica === spans[at + SPAN.REPLICA] && from <= one.from && one.from < to,
  );
  lines.push(...own.slice(-MAX_INCIDENTS).map((one) => `${ms(one.from)} ms: ${withFreezes(one.text)}`));
  return { title: `${name} ${STATES[spans[at + SPAN.STATE]!]}, term ${spans[at + SPAN.TERM]}`, lines };
}

export function describeCell({ from, to, counts }: CellAt, name: string): Description {
  const sent = counts.subarray(0, SHADE.LOST).reduce((sum, own) => sum + own, 0);
  const present = FAMILIES.flatMap(({ kinds }) => kinds).filter((kind) => counts[kind]! > 0);
  const lines = present.map((kind) => `${count(counts[kind]!)} ${MESSAGE_KINDS[kind].counted}`);
  const lost = counts[SHADE.LOST]!;
  return {
    title: `${name}: ${plural(sent, 'message')} sent, ${ms(from)} to ${ms(to)} ms`,
    lines: [...lines, ...(lost > 0 ? [`${count(lost)} lost on the way to it`] : [])],
  };
}

export const sentence = ({ title, lines }: Description): string => [title, ...lines].join('; ');
