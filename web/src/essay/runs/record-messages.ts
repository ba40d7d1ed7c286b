/** Records the engine's messages for a film: what each one carries, and what becomes of it. */
import type { Core } from '../../engine/core/core';
import { DROPPED_FLIGHT, OUTCOME } from '../../engine/protocol/outcomes';
import { replicaName } from '../../engine/protocol/packed';
import type { CommandView } from '../../engine/pkg/raft_playground';
import { FLIGHT, KIND } from '../../engine/protocol/protocol';
import { stubOf } from '../../stage/figure/refusal';
import { MICROS, type Message, type MessageKind } from './film';

export class MessageRecorder {
  readonly messages = new Map<number, Message>();
  readonly #core: Core;
  #inFlight: number[] = [];

  constructor(core: Core) {
    this.#core = core;
  }

  /** Call this after every event. */
  noteFlights(packed: Float64Array): void {
    const flights = new Map<number, Float64Array>();
    for (let at = 0; at < packed.length; at += FLIGHT.STRIDE) {
      flights.set(packed[at + FLIGHT.ID]!, packed.slice(at, at + FLIGHT.STRIDE));
    }

    // An event delivers at most one message, which has caused all the new ones.
    const delivered = this.#inFlight.find((id) => !flights.has(id));
    const cause = delivered === undefined ? undefined : this.messages.get(delivered);
    this.#inFlight = [...flights.keys()];

    for (const [id, flight] of flights) {
      const known = this.messages.get(id);
      if (known) {
        // The script may have delayed it.
        known.arrives = flight[FLIGHT.ARRIVES]! / MICROS;
        continue;
      }

      const message = messageOf(this.#core, flight);
      this.messages.set(id, message);
      if (cause?.kind === 'rejected') message.isRepair = true;
      if (cause && (message.kind === 'rejected' || message.kind === 'denied')) {
        cause.isRefused = true;
        Object.assign(message, refusalOf(this.#core, cause));
      }
    }
  }

  noteDropped(dropped: Float64Array): void {
    for (let at = 0; at < dropped.length; at += DROPPED_FLIGHT.STRIDE) {
      const message = this.messages.get(dropped[at + FLIGHT.ID]!);
      const isDown = dropped[at + DROPPED_FLIGHT.OUTCOME] === OUTCOME.DOWN;
      if (message) message.lost = isDown ? 'receiver-down' : 'on-the-way';
    }
  }
}

function messageOf(core: Core, flight: Float64Array): Message {
  const view = core.message(flight[FLIGHT.SLOT]!);
  const fields = new Map(view.fields);
  const number = (name: string) => Number(fields.get(name));
  const { entries, command } = core.message_commands(flight[FLIGHT.SLOT]!);
  const message: Message = {
    from: view.from,
    to: view.to,
    kind: kindOf(flight, command, fields.has('value')),
    value: fields.get('value') ?? command?.value,
    sent: flight[FLIGHT.SENT]! / MICROS,
    arrives: flight[FLIGHT.ARRIVES]! / MICROS,
  };

  if (fields.has('term')) message.term = number('term');
  if (command?.sequence !== undefined) message.sequence = command.sequence;
  if (message.kind === 'ask-vote') {
    message.named = { index: number('lastLogIndex'), term: number('lastLogTerm') };
    message.commit = core.replica(view.from).commitIndex;
  } else if (message.kind === 'copy' || message.kind === 'heartbeat') {
    message.named = { index: number('prevLogIndex'), term: number('prevLogTerm') };
    message.commit = number('leaderCommit');
    message.entries = entries;
  }
  return message;
}

/** Why the receiver has just refused this request. */
function refusalOf(core: Core, request: Message): Pick<Message, 'reason' | 'compared'> {
  const { kind, from, to, named, term = 0, commit = 0 } = request;
  if (!named) return {};

  const receiver = core.replica(to);
  const comparedWith = (index: number, ownTerm: number): Pick<Message, 'reason' | 'compared'> => ({
    reason: 'log',
    compared: { named: stubOf(named, commit), own: stubOf({ index, term: ownTerm }, receiver.commitIndex) },
  });

  if (term < receiver.term) return { reason: 'term' };
  if (kind !== 'ask-vote') {
    const ownTerm = core.entry(to, named.index)?.term ?? 0;
    return named.index > 0 && ownTerm !== named.term ? comparedWith(named.index, ownTerm) : {};
  }

  const { denials } = core.mechanisms();
  const denial = denials.find(
    ({ voter, candidate }) => replicaName(voter) === to && replicaName(candidate) === from,
  );
  if (denial?.reason === 'log') return comparedWith(receiver.lastIndex, receiver.lastTerm);
  return denial?.reason === 'voted' ? { reason: 'voted' } : {};
}

function kindOf(flight: Float64Array, command: CommandView | undefined, hasValue: boolean): MessageKind {
  const kind = flight[FLIGHT.KIND]!;
  const isGood = flight[FLIGHT.NOTE] !== 0;

  switch (kind) {
    case KIND.REQUEST_VOTE:
      return 'ask-vote';
    case KIND.VOTE:
      return isGood ? 'vote' : 'denied';
    case KIND.APPEND:
      return 'copy';
    case KIND.HEARTBEAT:
      return 'heartbeat';
    case KIND.INSTALL_SNAPSHOT:
      return 'snapshot';
    case KIND.APPEND_ANSWER:
    case KIND.SNAPSHOT_ANSWER:
      return isGood ? 'stored' : 'rejected';
    case KIND.CLIENT_REQUEST:
      return command?.kind === 'get' ? 'get' : 'put';
    case KIND.CLIENT_ANSWER:
      if (!isGood) return 'refusal';
      return hasValue ? 'value' : 'ok';
    default:
      throw new Error(`the figures have no symbol for messages of kind ${kind}`);
  }
}
