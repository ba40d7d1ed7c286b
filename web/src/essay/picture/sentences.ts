/** While a figure plays, one sentence says what is moving. Each follows one message until that arrives. */
import type { Figure } from '../figures/figure';
import type { Take } from '../figures/take';
import { LATENCY, type Message, type MessageKind } from '../runs/film';
import { filled, WORDS } from '../words';
import { commandsOf } from './labels';

export interface Sentence {
  start: number;
  end: number;
  text: string;
  message: Message;
}

/** Of messages that leave together, these matter most, in this order. */
const URGENT: MessageKind[] = ['denied', 'rejected', 'snapshot', 'copy', 'ok', 'value'];

function rankOf({ kind, lost }: Message): number {
  if (lost) return URGENT.length + 1;
  return URGENT.includes(kind) ? URGENT.indexOf(kind) : URGENT.length;
}

/** Leaders keep sending heartbeats, and keep trying replicas that they cannot reach. */
function isRoutine({ kind, lost, isRefused }: Message): boolean {
  if (kind === 'heartbeat') return !isRefused;
  return lost !== undefined && (kind === 'copy' || kind === 'snapshot');
}

export function sentencesOf({ layers }: Figure, { messages, stops }: Take): Sentence[] {
  const news = messages.filter((message) => !isRoutine(message));
  const isRefusal = (message: Message) => Number(message.reason !== undefined);
  // A refusal is what a figure is about, so it gets its turn first.
  news.sort((a, b) => isRefusal(b) - isRefusal(a) || a.sent - b.sent || rankOf(a) - rankOf(b));

  const sentences: Sentence[] = [];
  for (const message of news) {
    let start = Math.max(message.sent, stops[0]!);
    let end = message.arrives;
    for (const other of sentences) {
      if (other.start <= start) start = Math.max(start, other.end);
      else end = Math.min(end, other.start);
    }

    // The figure would have to crawl for a shorter one to be read.
    if (end - start < LATENCY / 2) continue;
    sentences.push({ start, end, message, text: textOf(message, messages, layers.includes('logs')) });
    sentences.sort((a, b) => a.start - b.start);
  }
  return sentences;
}

function textOf(message: Message, all: Message[], hasLogs: boolean): string {
  const { from, to, kind, sent, value = '', term = 0, compared } = message;
  const commandsIn = (one: Message) => commandsOf(one).join(WORDS.comma);
  const alike = all.filter(
    (other) =>
      other.from === from &&
      other.kind === kind &&
      other.sent === sent &&
      other.lost === message.lost &&
      commandsIn(other) === commandsIn(message),
  );

  const receivers = [...new Set(alike.map((other) => other.to))].sort();
  const last = receivers.pop()!;
  const everyone = receivers.length > 0 ? receivers.join(WORDS.comma) + WORDS.and + last : last;

  const facts = {
    from,
    to,
    everyone,
    value,
    term,
    commands: commandsIn(message),
    index: compared?.own.index ?? 0,
  };
  return filled(WORDS.sentence[kind] + reasonOf(message, hasLogs), facts);
}

function reasonOf({ kind, reason, compared }: Message, hasLogs: boolean): string {
  const { because } = WORDS;
  if (reason === 'term' || reason === 'voted') return because[reason];
  if (!compared || !hasLogs) return '';

  const { named, own } = compared;
  if (kind === 'rejected') return own.term === 0 ? because.missing : because.differs;
  return named.term === own.term || named.index === 0 ? because.longer : because.later;
}
