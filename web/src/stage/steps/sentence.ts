/** The sentence below the stage. */

import type { AnswerView, EventView, Question } from '../../engine/protocol/protocol';
import { eventText } from '../../ui/format';
import { shortened } from '../draw/text';

export interface Sentence {
  /** What happens, in bold: `what`, then an entry's tile, then `rest`. */
  what: string;
  tile?: { command: string; term: number } | undefined;
  rest?: string;
  /** A fact of the frame that explains it. */
  why?: string;
  /** An explanation that rests on Raft's rules. It is left out if a rule is off, or has to be found. */
  claim?: string | undefined;
  /** A claim that holds for every step of its kind. A run gives it once, so it names no replica. */
  generalReason?: string | undefined;
  /** The event whose words these are. */
  event?: EventView;
  /** What "Why?" asks. By default, it asks who leads. Null if the core has nothing to add. */
  question?: Question | null | undefined;
}

export const headOf = ({ what, tile, rest = '' }: Sentence): string => what + (tile?.command ?? '') + rest;

export const reasonOf = ({ why, claim, generalReason }: Sentence): string =>
  [why, claim, generalReason].filter(Boolean).join(' ');

export const textOf = (sentence: Sentence): string => `${headOf(sentence)} ${reasonOf(sentence)}`.trim();

/** Splits "S2 rejects the vote request from S4: S4's last entry …" at the colon, into what happened and why. */
export function partsOf(text: string): { what: string; why: string } {
  const colon = text.indexOf(': ');
  return colon < 0
    ? { what: text, why: '' }
    : { what: `${text.slice(0, colon)}:`, why: text.slice(colon + 2) };
}

/** What ends a sentence after these words. A command that was cut short already has its dots. */
export const periodAfter = (text: string): string => (/[.!?…]$/.test(text) ? '' : '.');

export const withPeriod = (text: string): string => text + periodAfter(text);

export function eventSentence(event: EventView): Sentence {
  const text = eventText(event);
  return {
    // A playback's event may be a line that a program printed, which stays as it is.
    ...partsOf(event.kind === 'output' ? text : withPeriod(text)),
    event,
    question: questionAbout(event),
  };
}

function questionAbout({ explained, number, clientFault }: EventView): Sentence['question'] {
  if (!clientFault) return explained ? { about: 'event', event: number } : undefined;

  const { client, request } = clientFault;
  return request === undefined ? null : { about: 'request', client, number: request };
}

const NUMBERS = ['none', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

/** "three of five", "11 of 21". */
export const share = (part: number, whole: number): string =>
  whole < NUMBERS.length ? `${NUMBERS[part]} of ${NUMBERS[whole]}` : `${part} of ${whole}`;

/** The most characters of a command that a sentence has room for. */
const MAX_LETTERS = 24;

/** The condition of a cas has room of its own. Without it, the command would read as a put. */
export function fitted(command: string): string {
  const condition = command.search(/ if (?:not set$|it is )/);
  if (condition < 0) return shortened(command, MAX_LETTERS);
  return (
    shortened(command.slice(0, condition), MAX_LETTERS) + shortened(command.slice(condition), MAX_LETTERS)
  );
}

/** The one operation whose text cannot stand as a noun. */
const OPEN_SESSION = 'open a session';

/** What a client sends: "put x=1". */
export const requestText = ({ op }: AnswerView): string =>
  op === OPEN_SESSION ? 'a session request' : fitted(op);

/** "C1’s put x=1". */
export const requestName = ({ client, op }: AnswerView): string =>
  `${client}’s ${op === OPEN_SESSION ? 'session request' : fitted(op)}`;
