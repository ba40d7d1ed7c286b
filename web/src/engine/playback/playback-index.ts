/**
 * The events of a playback, folded into lists in the order of time. Any moment is then a binary search away, so
 * going back costs as little as going on.
 */
import { OUTCOME } from '../protocol/outcomes';
import { addressName } from '../protocol/packed';
import {
  CLIENT_BASE,
  type EventKind,
  type EventView,
  type Fault,
  type Violation,
} from '../protocol/protocol';
import { ClientMessages } from './client-messages';
import {
  continuesLog,
  isSameEntry,
  type EventOf,
  type Header,
  type LogEntry,
  type MemberState,
  type SourceLocation,
  type PlaybackEvent,
} from './events';
import { rpcOf } from './guessed-rpc';
import { signOf, type Sign } from './messages';
import { Interpreter, type Meanings } from './variables';
import { brief, requestText, withVersion } from './words';

interface Timed {
  at: number;
}

/** How many items have a time up to `now`. */
export function countBy(items: readonly Timed[], now: number): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (items[middle]!.at <= now) low = middle + 1;
    else high = middle;
  }
  return low;
}

export const lastBy = <T extends Timed>(items: readonly T[], now: number): T | undefined =>
  items[countBy(items, now) - 1];

export interface ReplicaState extends Timed, MemberState {
  downSince?: number;
  isPaused?: boolean;
  /** Later states append to the same array, so only `length` of its entries count. Compacted ones may be missing. */
  log: (LogEntry | undefined)[];
  length: number;
  /** The last entry that its snapshot has replaced. */
  snapshot: number;
  /** When it took its role in its term. */
  since: number;
}

export interface Message extends Timed, Sign {
  event: EventOf<'send'>;
  /** Undefined for a message to or from a client. */
  rpc: EventOf<'send'>['rpc'];
  from: number;
  to: number;
  arrives: number;
  ends: number;
  outcome: number;
  /** What the stage writes beside it, if not its name. */
  label?: string;
}

export interface Operation extends Timed {
  request: EventOf<'request'>;
  answer?: EventOf<'answer'>;
  /** The answer that left its outcome unknown, such as ErrMaybe. */
  doubt?: EventOf<'answer'>;
}

interface EventDetails {
  at: number;
  text?: string;
  inferred?: boolean;
  place?: SourceLocation;
}

const LOSSES = { lost: OUTCOME.LOST, cut: OUTCOME.CUT, down: OUTCOME.DOWN, dropped: OUTCOME.DROPPED };

export class PlaybackIndex {
  readonly header: Header;
  readonly events: PlaybackEvent[] = [];
  /** For each member. */
  readonly replicaStates: ReplicaState[][];
  readonly variables: EventOf<'variables' | 'restart'>[][];
  readonly interpreters: Interpreter[];
  readonly messages: Message[] = [];
  /** How long any message was in flight, which bounds the search for those of a moment. */
  longestFlight = 0;
  readonly operations: Operation[] = [];
  /** When each client sent its first request. */
  readonly firstRequests = new Map<string, number>();
  readonly tallies = [{ at: -1, ok: 0, failed: 0, redirected: 0 }];
  readonly links: (Timed & { cuts: number[] })[];
  readonly faults: Fault[] = [];
  readonly bands: EventOf<'band'>[] = [];
  /** Each ends at infinity while it lasts. */
  readonly pauses: (Timed & { row: number; until: number })[] = [];
  /** The list of events as people read it, and those of them that are worth a caption. */
  readonly lines: EventView[] = [];
  readonly captions: EventView[] = [];
  readonly elections: (Timed & { term: number | undefined })[] = [];
  readonly commits = [{ at: -1, index: 0 }];
  readonly violations: Violation[] = [];
  readonly #chosen: Meanings;
  readonly #addresses = new Map<string, number>();
  readonly #flying = new Map<number, Message>();
  readonly #open = new Map<number, Operation>();
  readonly #clientMessages = new ClientMessages();
  /** The changes of the step that is being added. */
  readonly #step: EventOf<'variables'>[] = [];

  constructor(header: Header, events: readonly PlaybackEvent[] = [], chosen: Meanings = {}) {
    const { members, clients = [] } = header;
    this.header = header;
    this.#chosen = chosen;
    clients.forEach((name, nth) => this.#addresses.set(name, CLIENT_BASE + nth));
    members.forEach((name, nth) => this.#addresses.set(name, nth));
    this.replicaStates = members.map(() => [{ at: -1, log: [], length: 0, snapshot: 0, since: -1 }]);
    this.variables = members.map(() => []);
    this.interpreters = members.map((name) => new Interpreter(name, members, chosen));
    this.links = [{ at: -1, cuts: members.map(() => 0) }];
    this.append(events);
  }

  /** The number of a member or client in packed records; −1 for nobody. */
  addressOf(name: string | null | undefined): number {
    return this.#addresses.get(name ?? '') ?? -1;
  }

  /** "S1" or "C1": selections and actions go by these, whatever the source calls its members. */
  keyOf(name: string | undefined): string {
    const address = this.addressOf(name);
    return address < 0 ? '' : addressName(address);
  }

  replicaStatesAt(now: number): ReplicaState[] {
    return this.replicaStates.map((replicaStates) => lastBy(replicaStates, now)!);
  }

  /** The messages that were sent by `to` and had not ended by `from`. */
  messagesIn(from: number, to: number): Message[] {
    const { messages } = this;
    const first = countBy(messages, from - this.longestFlight - 1);
    return messages.slice(first, countBy(messages, to)).filter(({ ends }) => ends > from);
  }

  /** The events of one step must come in one call. */
  append(events: readonly PlaybackEvent[]): void {
    for (const event of events) this.#add(event);
    this.#interpret();
  }

  /** A traced step reports line by line, and a role between two lines means nothing: only its end counts. */
  #interpret(): void {
    const [first] = this.#step;
    if (first === undefined) return;
    const { at, member } = first;
    const changes = this.#step.splice(0).flatMap((event) => event.changes);
    const { state, log } = this.interpreters[this.addressOf(member)]!.take(changes);
    if (log !== undefined) this.#write(at, member, log);
    this.#change(member, state, { at });
  }

  #add(event: PlaybackEvent): void {
    const [first] = this.#step;
    if (first !== undefined && !isOfStep(event, first)) this.#interpret();
    this.events.push(event);
    const { at } = event;
    switch (event.type) {
      case 'state': {
        const { role, term, votedFor, leader, commitIndex, membership, voters } = event;
        const known = Object.entries({ role, term, votedFor, leader, commitIndex, membership, voters });
        // An older file may use this name for a field of its own.
        if (Number.isSafeInteger(event.durableIndex)) known.push(['durableIndex', event.durableIndex]);
        this.#change(
          event.member,
          Object.fromEntries(known.filter(([, value]) => value !== undefined)),
          event,
        );
        break;
      }
      case 'log':
        this.#write(at, event.member, event);
        break;
      case 'store':
      case 'quorums':
        break;
      case 'variables':
        this.variables[this.addressOf(event.member)]!.push(event);
        this.#step.push(event);
        if (event.place === undefined) this.#interpret();
        break;
      case 'crash':
      case 'restart':
        this.#power(event);
        break;
      case 'pause':
      case 'resume':
        this.#pause(event);
        break;
      case 'links':
        this.#cut(event);
        break;
      case 'band':
        if (event.inferred !== true)
          this.faults.push({ what: 'band', at, until: event.until ?? Infinity, text: event.text });
        this.bands.push(event);
        this.#addLine('fault', event.member, event.text, event);
        break;
      case 'send':
        this.#send(event);
        break;
      case 'receive':
      case 'lose':
      case 'delay':
        this.#move(event);
        break;
      case 'request':
        this.operations.push({ at, request: event });
        this.#clientMessages.asks(event);
        if (!this.firstRequests.has(event.client)) this.firstRequests.set(event.client, at);
        this.#open.set(event.id, this.operations.at(-1)!);
        this.#addLine('client', event.client, `Client ${event.client} asks: ${requestText(event)}`, { at });
        break;
      case 'answer':
        this.#answer(event);
        break;
      case 'note': {
        const { member, kind = 'output', text } = event;
        const said = kind === 'output' && member !== undefined ? `${member}: ${text}` : text;
        this.#addLine(kind, member, said, { ...event, text: said });
        break;
      }
      case 'violation': {
        const { members = [], text, place } = event;
        const replicas = members.map((name) => this.keyOf(name));
        this.violations.push({ invariant: event.name, at, text: text + placeText(place), replicas });
        this.#addLine('violation', members[0], text, event);
      }
    }
  }

  #addLine(
    kind: EventKind,
    who: string | undefined,
    usual: string,
    { at, text = usual, inferred, place }: EventDetails,
  ): void {
    if (text === '') return;
    const said = `${text}${inferred === true ? ' (inferred)' : ''}${placeText(place)}`;
    const line = { number: this.lines.length, at, kind, subject: this.keyOf(who), text: said };
    this.lines.push(line);
    if (!['output', 'commit', 'network'].includes(kind)) this.captions.push(line);
  }

  #change(member: string, state: MemberState, details: EventDetails): void {
    const { at } = details;
    const replicaStates = this.replicaStates[this.addressOf(member)]!;
    const before = replicaStates.at(-1)!;
    const now = { ...before, ...state, at };
    const changed = (Object.keys(state) as (keyof MemberState)[]).filter((key) => now[key] !== before[key]);
    if (changed.length > 0) replicaStates.push(now);
    const { role, term, votedFor, commitIndex = 0 } = now;
    const inTerm = term === undefined ? '' : ` in term ${term}`;
    const isNewTerm = changed.includes('term');
    const takesRole = changed.includes('role') || isNewTerm;
    if (takesRole) now.since = at;
    const commits = commitIndex > this.commits.at(-1)!.index;
    if (commits) this.commits.push({ at, index: commitIndex });
    if (takesRole && role === 'leader') this.elections.push({ at, term });
    if (takesRole && role !== undefined && role !== 'follower') {
      this.#addLine('election', member, `${member} becomes ${role}${inTerm}`, details);
    } else if (votedFor && votedFor !== member && (isNewTerm || changed.includes('votedFor'))) {
      this.#addLine('vote', member, `${member} votes for ${votedFor}${inTerm}`, details);
    } else if (changed.includes('role') && before.role !== undefined) {
      this.#addLine('election', member, `${member} becomes follower${inTerm}`, details);
    } else if (commits)
      this.#addLine('commit', member, `${member} commits up to entry ${commitIndex}`, details);
    else this.#addLine('election', member, '', details);
  }

  #write(
    at: number,
    member: string,
    { from, entries, snapshot }: Pick<EventOf<'log'>, 'from' | 'entries' | 'snapshot'>,
  ): void {
    const replicaStates = this.replicaStates[this.addressOf(member)]!;
    const before = replicaStates.at(-1)!;
    // The stage cannot show a log with a gap. `readPlayback` refuses a file that has one.
    const compacted = snapshot ?? before.snapshot;
    if (!continuesLog(from, before.length, compacted)) return;

    // Earlier states share the array, so only an entry that really changes needs a copy.
    let { log } = before;

    // A snapshot from the leader replaces the whole log. Its entries are unknown, and the array has holes for them.
    if (from > before.length + 1) log = Object.assign([], { length: from - 1 });

    for (const [nth, entry] of entries.entries()) {
      const position = from - 1 + nth;
      const known = log[position];
      if (position < log.length && !(known && isSameEntry(known, entry))) log = log.slice(0, position);
      if (position === log.length) log.push(entry);
    }

    const length = from - 1 + entries.length;
    replicaStates.push({ ...before, at, log, length, snapshot: Math.min(compacted, length) });
  }

  #power(event: EventOf<'crash' | 'restart'>): void {
    const { at, type, member } = event;
    const row = this.addressOf(member);
    const replicaState: ReplicaState = { ...this.replicaStates[row]!.at(-1)!, at, downSince: at };
    delete replicaState.isPaused;
    this.#endPause(row, at);
    if (type === 'restart') {
      delete replicaState.downSince;
      delete replicaState.role;
      delete replicaState.leader;
      this.variables[row]!.push({ at, type, member });
      this.interpreters[row] = new Interpreter(member, this.header.members, this.#chosen);
    }
    this.replicaStates[row]!.push(replicaState);
    this.faults.push({ what: type, at, replica: this.keyOf(member) });
    this.#addLine('fault', member, `${member} ${type === 'crash' ? 'crashes' : 'restarts'}`, event);
  }

  #pause({ at, type, member }: EventOf<'pause' | 'resume'>): void {
    const [row, isPaused] = [this.addressOf(member), type === 'pause'];
    this.#endPause(row, at);
    if (isPaused) this.pauses.push({ row, at, until: Infinity });
    this.replicaStates[row]!.push({ ...this.replicaStates[row]!.at(-1)!, at, isPaused });
    this.#addLine('fault', member, `${member} ${isPaused ? 'is paused' : 'resumes'}`, { at });
  }

  #endPause(row: number, at: number): void {
    const pause = this.pauses.findLast((one) => one.row === row);
    if (pause?.until === Infinity) pause.until = at;
  }

  #cut(event: EventOf<'links'>): void {
    const { at, cut } = event;
    const cuts = this.header.members.map(() => 0);
    for (const [from, to] of cut) cuts[this.addressOf(from)]! |= 1 << this.addressOf(to);
    this.links.push({ at, cuts });
    this.faults.push({ what: 'links', at, cuts });
    const sides = new Map<number, string[]>();
    this.header.members.forEach((name, row) =>
      sides.set(cuts[row]!, [...(sides.get(cuts[row]!) ?? []), name]),
    );
    const [one = [], other = []] = [...sides.values()].sort((a, b) => a.length - b.length);
    const text =
      cut.length === 0
        ? 'All links are healed'
        : sides.size === 2 && cut.length === 2 * one.length * other.length
          ? `The network splits: ${one.join(', ')} cannot reach ${other.join(', ')}`
          : `Links are cut: ${cut.map((link) => link.join(' → ')).join(', ')}`;
    this.#addLine('fault', undefined, text, event);
  }

  #send(event: EventOf<'send'>): void {
    const { at, name } = event;
    const [from, to] = [this.addressOf(event.from), this.addressOf(event.to)];
    const arrives = Math.max(at, event.arrives ?? at);
    const rpc = from < CLIENT_BASE && to < CLIENT_BASE ? rpcOf(event) : undefined;
    let sign: Sign;
    if (rpc) sign = signOf(rpc);
    else if (from >= CLIENT_BASE) sign = this.#clientMessages.request(event);
    else sign = this.#clientMessages.answer(event);
    const message = { at, event, rpc, from, to, arrives, ends: arrives, outcome: OUTCOME.DELIVERED, ...sign };
    this.messages.push(message);
    this.#flying.set(event.id, message);
    this.longestFlight = Math.max(this.longestFlight, arrives - at);
    if (name === 'redirect') this.#count(at, 'redirected');
  }

  #move(event: EventOf<'receive' | 'lose' | 'delay'>): void {
    const message = this.#flying.get(event.id);
    if (message === undefined) return;
    message.ends = event.type === 'delay' ? event.arrives : event.at;
    message.arrives = event.type === 'lose' ? Math.max(message.arrives, event.at) : message.ends;
    this.longestFlight = Math.max(this.longestFlight, message.ends - message.at);
    if (event.type !== 'delay') this.#flying.delete(event.id);
    if (event.type !== 'lose') return;
    message.outcome = LOSSES[event.why];
    const { name, from, to } = message.event;
    if (event.why === 'lost' || event.why === 'dropped') {
      this.#addLine('network', from, `${name} from ${from} to ${to} is ${event.why}`, { at: event.at });
    }
  }

  #answer(event: EventOf<'answer'>): void {
    const { at, id, outcome } = event;
    const operation = this.#open.get(id);
    if (operation === undefined) return;
    this.#open.delete(id);
    if (outcome !== 'unknown') {
      operation.answer = event;
      this.#count(at, outcome === 'ok' ? 'ok' : 'failed');
    } else if (event.error !== undefined) operation.doubt = event;
    const { request } = operation;
    this.#addLine(
      'client',
      request.client,
      `Client ${request.client} hears ${heardIn(event)} for ${requestText(request)}`,
      { at },
    );
  }

  #count(at: number, what: 'ok' | 'failed' | 'redirected'): void {
    const before = this.tallies.at(-1)!;
    this.tallies.push({ ...before, at, [what]: before[what] + 1 });
  }
}

/** Whether an event may come between two lines of the step that made a change. */
function isOfStep(event: PlaybackEvent, { at, member }: EventOf<'variables'>): boolean {
  if (event.at !== at) return false;
  if (event.type === 'variables') return event.member === member;
  if (event.type === 'note') return event.kind === 'output' && event.member === member;
  return !['receive', 'crash', 'restart', 'pause', 'resume', 'state', 'log', 'violation'].includes(
    event.type,
  );
}

function heardIn({ outcome, value, version, error }: EventOf<'answer'>): string {
  if (error !== undefined) return error;
  if (outcome === 'unknown') return 'nothing';
  if (value === undefined) return outcome;
  return value === '' ? 'an empty value' : withVersion(JSON.stringify(value && brief(value)), version);
}

export const placeText = (place: SourceLocation | undefined): string =>
  place ? ` (${place.file}:${place.line})` : '';
