/** Runs a scenario on the playground's engine, one event at a time, and records it as a film. */
import type { Core, Instance } from '../../engine/core/core';
import { mechanismsOf } from '../../engine/run/counted-entry';
import {
  fieldOf,
  membershipOf,
  replicaCount,
  replicaNames,
  rowOf,
  type Packed,
} from '../../engine/protocol/packed';
import { MEMBERSHIP, REPLICA, type AnswerView } from '../../engine/protocol/protocol';
import { Queue } from '../../engine/run/queue';
import type { SharedMoment } from '../../share/shared-run';
import { MICROS, names, pairsOf } from './film';
import type { Film, FilmMoment, Replica, Request } from './film';
import { MessageRecorder } from './record-messages';

/** More than any figure makes. */
const MAX_REQUESTS = 50;

export function recordRaft(instance: Instance, scenario: string, end: number): Film {
  const core = instance.open(scenario, undefined);
  try {
    const queue = new Queue(core, instance.memory);
    const recorder = new MessageRecorder(core);
    const moments = [momentOf(core, 0)];
    while (queue.nextTime() <= end * MICROS) {
      queue.step();
      moments.push(momentOf(core, queue.now / MICROS, moments.at(-1)));
      recorder.noteFlights(queue.flights());
      recorder.noteDropped(queue.takeDropped());
    }
    return {
      moments,
      messages: [...recorder.messages.values()],
      clients: names('C', core.settings().clients),
    };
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

function momentOf(core: Core, at: number, before?: FilmMoment): FilmMoment {
  const packed = { replicas: core.replicas() };
  const all = replicaNames(replicaCount(packed));
  const cuts = core.cuts();
  const isCut = ([a, b]: [string, string]) => (cuts[all.indexOf(a)]! & (1 << all.indexOf(b))) !== 0;

  const replicas = all.map((name, i) => replicaOf(core, name, packed, before?.replicas[i]));
  const { tallies = [], commits = [] } = mechanismsOf(core);
  for (const { candidate, counts } of tallies) replicas[candidate]!.counts = counts;
  for (const { leader, index, counts, state } of commits) {
    const hasMajority = counts.every(({ has, needs }) => has >= needs);
    if (state === 'earlier-term' && hasMajority) replicas[leader]!.heldBack = index;
    if (state === 'counting') replicas[leader]!.counts = counts;
  }

  return {
    at,
    replicas,
    requests: core.answers(MAX_REQUESTS).map((answer) => requestOf(core, answer)),
    cuts: pairsOf(all).filter(isCut),
  };
}

function replicaOf(core: Core, name: string, packed: Packed, before: Replica | undefined): Replica {
  const view = core.replica(name);
  const snapshot = view.snapshot?.index ?? 0;
  const row = rowOf(name);
  const membership = membershipOf(packed, row);
  const timer = {
    set: fieldOf(packed, row, REPLICA.TIMER_SET) / MICROS,
    due: fieldOf(packed, row, REPLICA.TIMER_DUE) / MICROS,
  };
  return {
    name,
    up: view.up,
    role: view.role === 'pre-candidate' ? 'candidate' : view.role,
    member: membership === 0 ? 'outside' : membership === MEMBERSHIP.LEARNER ? 'learner' : 'voter',
    term: view.term,
    votes: view.votes.length,
    votedFor: view.votedFor,
    progress: view.progress,
    configuration: view.configuration,
    x: view.store.find(([key]) => key === 'x')?.[1] ?? null,
    applied: view.lastApplied,
    log: core.log_commands(name),
    sessions: view.sessions,
    // A crash undoes no commit, so the entries of a replica that is down keep their look.
    commit: view.up ? view.commitIndex : (before?.commit ?? 0),
    durable: view.durable.lastIndex,
    snapshot,
    timer: view.up && view.role !== 'leader' ? timer : null,
  };
}

function requestOf(core: Core, { number, client, outcome, value, asked, answered }: AnswerView): Request {
  const written = core.request_command(number)?.value;
  return {
    client,
    op: written === undefined ? 'get' : 'put',
    value: written ?? value,
    status: outcome === '' ? 'waiting' : outcome === 'ok' ? 'ok' : 'refused',
    asked: asked / MICROS,
    answered: answered === null ? null : answered / MICROS,
  };
}
