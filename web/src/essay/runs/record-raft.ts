/** Runs a scenario on the playground's engine, one event at a time, and records it as a film. */
import type { Core, Instance } from '../../engine/core';
import { DROPPED_FLIGHT, OUTCOME } from '../../engine/outcomes';
import { FLIGHT, KIND, MEMBERSHIP, REPLICA, type AnswerView } from '../../engine/protocol';
import { Queue } from '../../engine/queue';
import type { SharedMoment } from '../../share/shared-run';
import { names, pairsOf, valuesIn } from './film';
import type { Entry, Film, Message, MessageKind, Moment, Replica, Request } from './film';

/** The engine counts in microseconds. */
const MICROS = 1000;

/** More than any figure makes. */
const MAX_REQUESTS = 50;

export function recordRaft(instance: Instance, scenario: string, end: number): Film {
  const core = instance.open(scenario, undefined);
  try {
    const queue = new Queue(core, instance.memory);
    const messages = new Map<number, Message>();
    const moments = [momentOf(core, 0)];
    while (queue.nextTime() <= end * MICROS) {
      queue.step();
      moments.push(momentOf(core, queue.now / MICROS, moments.at(-1)));
      noteSent(core, queue.flights(), messages);
      noteDropped(queue.takeDropped(), messages);
    }
    return { moments, messages: [...messages.values()], clients: names('C', core.settings().clients) };
  } finally {
    core.free();
  }
}

/** The position of a run at a time, as a link to the playground needs it. */
export function positionAt(
  instance: Instance,
  scenario: string,
  time: number,
): { seed: number; moment: SharedMoment } {
  const core = instance.open(scenario, undefined);
  try {
    const queue = new Queue(core, instance.memory);
    // The queue stops once, at the first broken invariant.
    if (!queue.runUntil(time * MICROS)) queue.runUntil(time * MICROS);
    const moment = { now: queue.now, processed: core.counters().processed, hash: core.hash() };
    return { seed: core.settings().seed, moment };
  } finally {
    core.free();
  }
}

function momentOf(core: Core, at: number, before?: Moment): Moment {
  const packed = core.replicas();
  const all = names('S', packed.length / REPLICA.STRIDE);
  const cuts = core.cuts();
  const isCut = ([a, b]: [string, string]) => (cuts[all.indexOf(a)]! & (1 << all.indexOf(b))) !== 0;
  return {
    at,
    replicas: all.map((name, i) =>
      replicaOf(core, name, packed.subarray(i * REPLICA.STRIDE), before?.replicas[i]),
    ),
    requests: core.answers(MAX_REQUESTS).map(requestOf),
    cuts: pairsOf(all).filter(isCut),
  };
}

function replicaOf(core: Core, name: string, packed: Float64Array, before: Replica | undefined): Replica {
  const view = core.replica(name);
  const snapshot = view.snapshot?.index ?? 0;
  const log: Entry[] = [];
  for (let index = snapshot + 1; index <= view.lastIndex; index++) {
    const { term, text } = core.entry(name, index)!;
    log.push({ index, term, text });
  }
  const membership = packed[REPLICA.MEMBERSHIP]!;
  const timer = { set: packed[REPLICA.TIMER_SET]! / MICROS, due: packed[REPLICA.TIMER_DUE]! / MICROS };
  return {
    name,
    up: view.up,
    role: view.role === 'pre-candidate' ? 'candidate' : view.role,
    member: membership === 0 ? 'outside' : membership === MEMBERSHIP.LEARNER ? 'learner' : 'voter',
    term: view.term,
    votes: view.votes.length,
    x: view.store.find(([key]) => key === 'x')?.[1] ?? null,
    applied: view.lastApplied,
    log,
    // A crash undoes no commit, so the entries of a replica that is down keep their look.
    commit: view.up ? view.commitIndex : (before?.commit ?? 0),
    durable: view.durable.lastIndex,
    snapshot,
    timer: view.up && view.role !== 'leader' ? timer : null,
  };
}

function requestOf({ client, op, outcome, value, asked, answered }: AnswerView): Request {
  const [written] = valuesIn(op);
  return {
    client,
    op: written === undefined ? 'get' : 'put',
    value: written ?? value,
    status: outcome === '' ? 'waiting' : outcome === 'ok' ? 'ok' : 'refused',
    asked: asked / MICROS,
    answered: answered === null ? null : answered / MICROS,
  };
}

function noteSent(core: Core, flights: Float64Array, messages: Map<number, Message>): void {
  for (let at = 0; at < flights.length; at += FLIGHT.STRIDE) {
    const id = flights[at + FLIGHT.ID]!;
    if (messages.has(id)) continue;
    const view = core.message(flights[at + FLIGHT.SLOT]!);
    const fields = new Map(view.fields);
    const note = flights[at + FLIGHT.NOTE]!;
    const message: Message = {
      from: view.from,
      to: view.to,
      kind: kindOf(flights[at + FLIGHT.KIND]!, note !== 0, fields),
      values: fields.has('value') ? [fields.get('value')!] : valuesIn(fields.get('operation') ?? ''),
      sent: flights[at + FLIGHT.SENT]! / MICROS,
      arrives: flights[at + FLIGHT.ARRIVES]! / MICROS,
    };
    if (message.kind === 'copy') {
      const first = flights[at + FLIGHT.INDEX]!;
      const valueAt = (index: number) => valuesIn(core.entry(view.from, index)?.text ?? '')[0] ?? '';
      message.values = Array.from({ length: note }, (_, i) => valueAt(first + i));
    }
    const compared = Number(fields.get('prevLogIndex'));
    // A message from an old term is rejected before any entries are compared.
    if (message.kind === 'rejected' && compared > 0 && core.replica(view.from).leader === view.to) {
      message.mismatch = compared;
    }
    messages.set(id, message);
  }
}

function kindOf(kind: number, isGood: boolean, fields: Map<string, string>): MessageKind {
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
      return fields.get('operation')?.startsWith('get') ? 'get' : 'put';
    case KIND.CLIENT_ANSWER:
      if (!isGood) return 'refusal';
      return fields.has('value') ? 'value' : 'ok';
    default:
      throw new Error(`the figures have no symbol for messages of kind ${kind}`);
  }
}

function noteDropped(dropped: Float64Array, messages: Map<number, Message>): void {
  for (let at = 0; at < dropped.length; at += DROPPED_FLIGHT.STRIDE) {
    const message = messages.get(dropped[at + FLIGHT.ID]!);
    if (message)
      message.lost = dropped[at + DROPPED_FLIGHT.OUTCOME] === OUTCOME.DOWN ? 'receiver-down' : 'on-the-way';
  }
}
