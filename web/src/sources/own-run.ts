/** A run of our own replicas as a playback, for `trace --format playback`. */
import type { Core } from '../engine/core/core';
import type { EventOf, Header, LogEntry, MemberState, PlaybackEvent, Role } from '../engine/playback/events';
import { isSameEntry } from '../engine/playback/events';
import { eventsOf } from './histories/history';
import { TracedRpcs, type TracedMessage } from './traced-rpcs';

/** A line of `trace --format ndjson`. */
export interface Traced {
  at: number;
  event: string;
  node: string | null;
  role?: Role | 'down';
  term: number;
  vote: string | null;
  commit: number;
  last_index: number;
  last_term: number;
  durable_index: number;
  voters?: string[];
  outgoing?: string[];
  entries?: [number, number];
  message?: TracedMessage;
  text?: string;
}

const numbered = (letter: string, length: number) => Array.from({ length }, (_, i) => `${letter}${i + 1}`);

/** An event waits until this many later ones exist, so that a message's `send` can still get its time of arrival. */
const WAITING_EVENTS = 5000;

/** A playback whose events are made while they are read, because a run may be longer than memory. */
export interface WrittenPlayback {
  header: Header;
  /** They can be read once. Cuts, requests and answers come last, so they are not all in the order of time. */
  events: Iterable<PlaybackEvent>;
}

/**
 * The core must keep an ndjson journal. `step` runs one event and returns true at the end: the journal lacks the commands
 * of entries, so they are read before a later event can replace them.
 */
export function playbackOfRun(core: Core, step: () => boolean, end: number): WrittenPlayback {
  const { title, replicas, clients, seed } = core.settings();
  const members = numbered('S', replicas);

  function* events(): Generator<PlaybackEvent> {
    yield* journalEvents(core, step, members);
    yield* closingEvents(core, members);
  }
  return { header: { title, members, clients: numbered('C', clients), seed, end }, events: events() };
}

function* journalEvents(core: Core, step: () => boolean, members: string[]): Generator<PlaybackEvent> {
  const events: PlaybackEvent[] = [];
  const sent = new Map<number, EventOf<'send'>>();
  const rpcs = new TracedRpcs();
  const states = new Map<string, string>();
  const logs = new Map(members.map((member): [string, LogEntry[]] => [member, []]));
  /** The entries that a snapshot may stand for. */
  const committed: LogEntry[] = [];
  let changesMembers = false;

  function takeMessage({ at, event }: Traced, message: TracedMessage): void {
    const { id, from, to, type, ...body } = message;
    if (event === 'Send' || event === 'Duplicate') {
      sent.set(id, {
        at,
        type: 'send',
        id,
        from,
        to,
        name: type,
        body: JSON.stringify(body),
        rpc: rpcs.sent(message),
      });
      events.push(sent.get(id)!);
      return;
    }
    const send = sent.get(id);
    if (send && event === 'Receive') send.arrives = at;
    if (event === 'Receive') rpcs.received(message);
    sent.delete(id);
    events.push(event === 'Receive' ? { at, type: 'receive', id } : { at, type: 'lose', id, why: 'lost' });
  }

  function takeState(line: Traced, member: string, role: Role): void {
    const { at, term, vote, commit, voters = members, outgoing } = line;
    const state: MemberState = { role, term, votedFor: vote, commitIndex: commit };
    changesMembers ||= outgoing !== undefined || voters.length < members.length;
    if (changesMembers) state.voters = outgoing ? [voters, outgoing] : [voters];
    if (role === 'leader') state.durableIndex = line.durable_index;
    const text = JSON.stringify(state);
    if (text !== states.get(member)) events.push({ at, type: 'state', member, ...state });
    states.set(member, text);
  }

  function takeLog({ at, commit, entries, last_index: length, last_term }: Traced, member: string): void {
    const log = logs.get(member)!;
    const entryAt = (index: number): LogEntry => {
      const entry = core.entry(member, index) ?? committed[index - 1];
      return { term: entry?.term ?? last_term, text: entry?.text ?? 'in a snapshot' };
    };
    if (entries || length !== log.length || last_term !== (log.at(-1)?.term ?? 0)) {
      let from = Math.min(entries?.[0] ?? Infinity, log.length + 1, length + 1);
      // A snapshot or a restored disk replaces entries without naming them.
      while (from > 1 && log[from - 2]!.term !== entryAt(from - 1).term) from--;

      // Many events name entries that the log already has.
      const common = Math.min(log.length, length);
      while (from <= common && isSameEntry(log[from - 1]!, entryAt(from))) from++;

      if (from <= Math.max(log.length, length)) {
        log.length = from - 1;
        while (log.length < length) log.push(entryAt(log.length + 1));
        events.push({ at, type: 'log', member, from, entries: log.slice(from - 1) });
      }
    }
    for (const entry of log.slice(committed.length, commit)) committed.push(entry);
  }

  for (let done = false; !done;) {
    done = step();
    for (const text of core.take_journal().split('\n').slice(0, -1)) {
      const line = JSON.parse(text) as Traced;
      const { at, event, node, role } = line;
      if (line.message) takeMessage(line, line.message);
      if (node === null) continue;
      if (event === 'Crash' || event === 'Restart') {
        events.push({ at, type: event === 'Crash' ? 'crash' : 'restart', member: node });
        states.delete(node);
      }
      if (role !== undefined && role !== 'down') takeState(line, node, role);
      if (role !== undefined) takeLog(line, node);
      if (line.text !== undefined) events.push({ at, type: 'note', member: node, text: line.text });
    }
    if (events.length >= 2 * WAITING_EVENTS) yield* events.splice(0, WAITING_EVENTS);
  }
  yield* events;
}

/** What the journal lacks. */
function* closingEvents(core: Core, members: string[]): Generator<PlaybackEvent> {
  for (const fault of core.faults()) {
    if (fault.what !== 'links') continue;
    const cut = members.flatMap((from, i) =>
      members.filter((_, k) => fault.cuts[i]! & (1 << k)).map((to): [string, string] => [from, to]),
    );
    yield { at: fault.at, type: 'links', cut };
  }

  const broken = core.violation();
  if (broken) {
    const { at, invariant, text, replicas } = broken;
    yield { at, type: 'violation', name: invariant, text, members: replicas };
  }
  yield* eventsOf(core.history().operations);
}
