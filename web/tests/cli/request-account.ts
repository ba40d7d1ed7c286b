/** Where the one open request of a run spends its time. It reads only messages and replicas, and shares no code with the core's account. */
import { DROPPED_FLIGHT } from '../../src/engine/protocol/outcomes';
import {
  durableIndexOf,
  isDeposed,
  isFrozen,
  isLeader,
  isUp,
  lastIndexOf,
  leaderRow,
  rowsOf,
} from '../../src/engine/protocol/packed';
import { FLIGHT, KIND, type Frame } from '../../src/engine/protocol/protocol';

export type Place = 'link' | 'frozen' | 'no leader' | 'disk' | 'majority' | 'lost';

interface Message {
  id: number;
  kind: number;
  from: number;
  to: number;
  isOk: boolean;
  arrives: number;
  /** Whether the network has decided that it will not arrive. */
  isDoomed: boolean;
}

interface Attempt {
  replica: number;
  /** The request or the answer that is in flight. */
  message: Message | undefined;
  isLost: boolean;
  /** Its index, if a leader has appended it. */
  index?: number;
}

function messagesIn({ flights }: Frame): Message[] {
  const messages: Message[] = [];
  for (let at = 0; at < flights.length; at += FLIGHT.STRIDE) {
    const field = (offset: number) => flights[at + offset]!;
    messages.push({
      id: field(FLIGHT.ID),
      kind: field(FLIGHT.KIND),
      from: field(FLIGHT.FROM),
      to: field(FLIGHT.TO),
      isOk: field(FLIGHT.NOTE) === 1,
      arrives: field(FLIGHT.ARRIVES),
      isDoomed: field(FLIGHT.DUE) < field(FLIGHT.ARRIVES),
    });
  }
  return messages;
}

const wasDropped = ({ dropped }: Frame, id: number): boolean =>
  dropped.some((value, at) => at % DROPPED_FLIGHT.STRIDE === FLIGHT.ID && value === id);

export class RequestAccount {
  /** In µs. */
  readonly times = new Map<Place, number>();
  readonly #seen = new Set<number>();
  #attempts: Attempt[] = [];

  /** Takes the frame after each event, and the time until the next. */
  add(frame: Frame, lasts: number): void {
    const messages = messagesIn(frame);
    this.#followArrivals(frame, messages);

    for (const message of messages.filter(({ id }) => !this.#seen.has(id))) {
      this.#seen.add(message.id);
      if (message.kind === KIND.CLIENT_REQUEST)
        this.#attempts.push({ replica: message.to, message, isLost: false });
      if (message.kind !== KIND.CLIENT_ANSWER) continue;

      const held = this.#attempts.filter(
        (one) => one.replica === message.from && !one.message && !one.isLost,
      );
      const answered = held.find(({ index }) => (index !== undefined) === message.isOk) ?? held[0];
      if (answered) answered.message = message;
    }

    const place = this.#place(frame);
    this.times.set(place, (this.times.get(place) ?? 0) + lasts);
  }

  #followArrivals(frame: Frame, messages: Message[]): void {
    for (const attempt of this.#attempts) {
      const { message, replica } = attempt;
      if (message && !messages.some(({ id }) => id === message.id)) {
        attempt.message = undefined;
        attempt.isLost = wasDropped(frame, message.id);
        if (!attempt.isLost && message.kind === KIND.CLIENT_ANSWER) {
          this.#attempts = this.#attempts.filter((other) => other !== attempt);
        }
      }

      if (attempt.message) continue;
      if (!isUp(frame, replica)) attempt.isLost = true;
      else if (isLeader(frame, replica)) attempt.index ??= lastIndexOf(frame, replica);
    }
  }

  #place(frame: Frame): Place {
    // Only the client's region is ever cut off, which also stops the messages that are on their way.
    const isCutOff = frame.layout?.regions.some(({ isolated }) => isolated) === true;
    const travels = ({ message, replica }: Attempt): boolean => {
      if (!message || message.isDoomed) return false;
      if (message.arrives <= frame.now) return true;
      return !isCutOff && (message.kind === KIND.CLIENT_ANSWER || isUp(frame, replica));
    };
    if (this.#attempts.some((one) => travels(one) && one.message!.isOk)) return 'link';

    const leader = leaderRow(frame);
    const atLeader = this.#attempts.filter(
      (one) => one.replica === leader && !isDeposed(frame, leader) && !one.isLost,
    );
    const attempt =
      atLeader.find(({ message }) => !message) ??
      atLeader.find((one) => travels(one) && one.message!.kind === KIND.CLIENT_REQUEST) ??
      this.#attempts.at(-1);

    if (!attempt || attempt.isLost || (attempt.message && !travels(attempt))) return 'lost';
    if (attempt.message && attempt.message.arrives > frame.now) return 'link';
    if (isFrozen(frame, attempt.replica)) return 'frozen';

    const { index } = attempt;
    if (index === undefined) return 'no leader';

    const running = rowsOf(frame).filter((row) => isUp(frame, row) && !isFrozen(frame, row));
    const isMajority = (last: typeof lastIndexOf) =>
      2 * running.filter((row) => last(frame, row) >= index).length > rowsOf(frame).length;
    const isConnected = frame.cuts[attempt.replica] === 0;
    return isConnected && isMajority(lastIndexOf) && !isMajority(durableIndexOf) ? 'disk' : 'majority';
  }
}
