/** What the page's panels ask of a run, answered from a playback index. A number that the source does not tell is −1. */
import { firstInTrays } from '../run/followed-index';
import { OUTCOME } from '../protocol/outcomes';
import { CELLS, SHADE, STATE, type Stretch, type StretchInquiry } from '../protocol/diagram-protocol';
import { replicaName, rowOf } from '../protocol/packed';
import {
  CLIENT_BASE,
  KIND,
  MEMBERSHIP,
  NOTE,
  REPLICA,
  type EntryView,
  type EventView,
  type Frame,
  type Glance,
  type HistoryOperation,
  type MessageView,
  type Watch,
} from '../protocol/protocol';
import { MARKED } from '../protocol/marks';
import { clientsOnStage, type EventOf, type Role, type VariableChange } from './events';
import { messageContentsAt, mechanismsAt } from './mechanisms/mechanisms';
import { fieldsOf } from './messages';
import { countBy, lastBy, type Message, type ReplicaState, type PlaybackIndex } from './playback-index';
import { apply, type Variables } from './variables';
import { entryText, outcomeText, requestText, withVersion } from './words';

/** In the order of `ROLE` and `STATE`. */
const ROLES: readonly (Role | undefined)[] = ['follower', 'pre-candidate', 'candidate', 'leader'];

const MEMBERSHIPS = { voter: MEMBERSHIP.VOTER, learner: MEMBERSHIP.LEARNER, none: 0 };

const MAX_PER_FRAME = { events: 500, answers: 20, dropped: 200, labels: 500 };

const NOTHING = new Float64Array(0);

/** Its trays tell only where each log ends. */
export function glanceAt(playbackIndex: PlaybackIndex, now: number): Glance {
  const cluster = clusterAt(playbackIndex, now);
  return {
    ...cluster,
    trays: traysOf(playbackIndex.replicaStatesAt(now), cluster.replicas, { first: 1, count: 0 }),
  };
}

function clusterAt(playbackIndex: PlaybackIndex, now: number): Glance {
  const replicas = new Float64Array(playbackIndex.replicaStates.length * REPLICA.STRIDE);
  playbackIndex
    .replicaStatesAt(now)
    .forEach(
      (
        {
          role,
          term,
          votedFor,
          leader,
          commitIndex,
          length,
          snapshot,
          downSince,
          membership,
          isPaused,
          since,
        },
        row,
      ) => {
        const record = replicas.subarray(row * REPLICA.STRIDE);
        record[REPLICA.UP] = Number(downSince === undefined);
        record[REPLICA.ROLE] = ROLES.indexOf(role);
        record[REPLICA.TERM] = term ?? -1;
        record[REPLICA.VOTED_FOR] = playbackIndex.addressOf(votedFor);
        record[REPLICA.LEADER] = playbackIndex.addressOf(leader);
        record[REPLICA.COMMIT] = record[REPLICA.COMMIT_AT_CRASH] = Math.min(commitIndex ?? 0, length);
        record[REPLICA.FIRST] = snapshot + 1;
        record[REPLICA.LAST] = record[REPLICA.DURABLE] = length;
        record[REPLICA.DOWN_SINCE] = downSince ?? -1;
        record[REPLICA.MEMBERSHIP] = MEMBERSHIPS[membership ?? 'voter'];
        record[REPLICA.NOTE] = isPaused ? NOTE.PAUSED : 0;
        record[REPLICA.REPLACED] = Number(
          role === 'leader' && hasLaterLeader(playbackIndex, term, since, now),
        );
      },
    );
  return { now, hash: '', replicas, cuts: Uint32Array.from(lastBy(playbackIndex.links, now)!.cuts) };
}

/** Whether a later term than `term` was won between two times. */
function hasLaterLeader(
  { elections }: PlaybackIndex,
  term: number | undefined,
  from: number,
  to: number,
): boolean {
  if (term === undefined) return false;
  const between = elections.slice(countBy(elections, from - 1), countBy(elections, to));
  return between.some((election) => election.term !== undefined && election.term > term);
}

/** A message as `FLIGHT` and `ARROW` lay it out. */
const recordOf = (
  { event, from, to, kind, note, term, at, ends, arrives }: Message,
  second: number,
  firstEntry = 0,
): number[] => [...[event.id, second, from, to, kind, note, term], ...[at, ends, arrives, firstEntry]];

/** The frame at `now`, with the messages dropped after `since`. `kept` has just arrived, but is still drawn. */
export function frameAt(
  playbackIndex: PlaybackIndex,
  now: number,
  since: number,
  watch: Watch,
  kept?: Message,
): Omit<Frame, 'end' | 'branch' | 'next' | 'over'> {
  const flying = playbackIndex.messagesIn(now, now);
  if (kept) flying.unshift(kept);

  const dropped = playbackIndex
    .messagesIn(since, now)
    .filter(({ ends, outcome }) => ends <= now && outcome !== OUTCOME.DELIVERED);
  const { ok, failed, redirected } = lastBy(playbackIndex.tallies, now)!;
  const [violation] = playbackIndex.violations;
  const glance = clusterAt(playbackIndex, now);

  const messageContents = messageContentsAt(playbackIndex, now, flying);
  const flights = flying.flatMap((message, slot) => {
    const carried = message.kind === KIND.APPEND ? messageContents[message.event.id] : undefined;
    return recordOf(message, slot, carried && carried.index + 1);
  });

  return {
    ...glance,
    clients: clientsOnStage(playbackIndex.header),
    flights: Float64Array.from(flights),
    names: flying.map(({ event, label }) => label ?? event.name),
    mechanisms: mechanismsAt(playbackIndex, now),
    dropped: Float64Array.from(
      dropped.slice(-MAX_PER_FRAME.dropped).flatMap((one) => [...recordOf(one, 0), one.ends, one.outcome]),
    ),
    progress: NOTHING,
    events: countBy(playbackIndex.lines, now),
    counters: {
      processed: countBy(playbackIndex.events, now),
      messages: countBy(playbackIndex.messages, now),
      requests: countBy(playbackIndex.operations, now),
      committed: lastBy(playbackIndex.commits, now)!.index,
      ...{ ok, failed, redirected },
    },
    violation: violation !== undefined && violation.at <= now ? violation : null,
    answers: answersAt(playbackIndex, now),
    caption: lastBy(playbackIndex.captions, now) ?? null,
    ...(watch.message !== undefined && {
      message: messageView(
        playbackIndex,
        flying.find(({ event }) => event.id === watch.message),
      ),
    }),
    messageContents,
    followed: flying.find(({ kind }) => kind === KIND.APPEND)?.event.id ?? -1,
    ...(watch.trays && { trays: traysOf(playbackIndex.replicaStatesAt(now), glance.replicas, watch.trays) }),
    hasNoLogs: !playbackIndex.replicaStates.some((own) => own.findLast(({ length }) => length > 0)),
    ...(watch.events && { eventList: linesAt(playbackIndex, now, watch.events) }),
  };
}

function answersAt(playbackIndex: PlaybackIndex, now: number): Frame['answers'] {
  const count = countBy(playbackIndex.operations, now);
  const first = Math.max(0, count - MAX_PER_FRAME.answers);
  return playbackIndex.operations.slice(first, count).map(({ request, doubt, answer = doubt }, nth) => {
    const heard = answer !== undefined && answer.at <= now ? answer : undefined;
    return {
      number: first + nth,
      client: playbackIndex.keyOf(request.client),
      op: requestText(request),
      outcome: heard === undefined || heard.outcome === 'unknown' ? '' : heard.outcome,
      value:
        heard?.error === undefined && typeof heard?.value === 'string'
          ? withVersion(heard.value, heard.version)
          : null,
      result: outcomeText(request, heard, (value) => value),
      from: playbackIndex.keyOf(heard?.from) || null,
      asked: request.at,
      answered: heard?.at ?? null,
    };
  });
}

function messageView(playbackIndex: PlaybackIndex, message: Message | undefined): MessageView | null {
  if (message === undefined) return null;
  const { id, from, to, name, at, body } = message.event;
  const fields = Object.entries(fieldsOf(body)).map(([key, value]): [string, string] => [
    key,
    JSON.stringify(value),
  ]);
  return {
    id,
    from: playbackIndex.keyOf(from),
    to: playbackIndex.keyOf(to),
    name,
    sent: at,
    due: message.ends,
    fields,
  };
}

function traysOf(
  replicaStates: ReplicaState[],
  replicas: Float64Array,
  wanted: NonNullable<Watch['trays']>,
): NonNullable<Frame['trays']> {
  const first = wanted.first ?? firstInTrays({ replicas }, wanted.count);
  const logs = replicaStates.map(({ log, length }) => {
    const entries = Array.from({ length: wanted.count }, (_, column): [number, string] => {
      const entry = first + column <= length ? log[first + column - 1] : undefined;
      return entry ? [entry.term, entryText(entry.text)] : [0, ''];
    });
    const last = log[length - 1];
    const lastCommand = last && length < first ? entryText(last.text) : undefined;
    return { index: length, term: last?.term || -1, commit: 0, entries, lastCommand };
  });
  return { first, logs };
}

export function linesAt(
  { lines }: PlaybackIndex,
  now: number,
  filter: NonNullable<Watch['events']>,
): EventView[] {
  const { count, before = Infinity, replica, kinds } = filter;
  const found: EventView[] = [];
  for (
    let at = Math.min(before, countBy(lines, now)) - 1;
    at >= 0 && found.length < Math.min(count, MAX_PER_FRAME.events);
    at--
  ) {
    const line = lines[at]!;
    if ((replica ?? line.subject) === line.subject && (kinds?.includes(line.kind) ?? true)) found.push(line);
  }
  return found.reverse();
}

export function entryAt(
  playbackIndex: PlaybackIndex,
  now: number,
  replica: string,
  index: number,
): EntryView | null {
  const entries = playbackIndex
    .replicaStatesAt(now)
    .map(({ log, length, snapshot }) => (index > snapshot && index <= length ? log[index - 1] : undefined));
  const entry = entries[rowOf(replica)];
  if (entry === undefined) return null;
  return {
    index,
    ...entry,
    short: entryText(entry.text),
    on: entries.flatMap((other, row) => (other?.term === entry.term ? replicaName(row) : [])),
  };
}

/** A member's variables, and the last step that changed any of those that count. */
export function variablesAt(
  playbackIndex: PlaybackIndex,
  row: number,
  now: number,
  counts: (change: VariableChange) => boolean = () => true,
) {
  const steps = playbackIndex.variables[row] ?? [];
  const variables: Variables = new Map();
  /** The last change of each variable. */
  const changedBy = new Map<string, EventOf<'variables'>>();
  let last = { at: -1, changes: [] as VariableChange[] };
  for (const step of steps.slice(0, countBy(steps, now))) {
    if (step.type === 'restart') variables.clear();
    else {
      // The first step only declares them.
      const isFirst = variables.size === 0;
      for (const change of step.changes) {
        apply(variables, change);
        changedBy.set(change.name, step);
      }
      const changes = step.changes.filter(counts);
      if (isFirst) last = { at: step.at, changes: [] };
      else if (changes.length > 0)
        last = { at: step.at, changes: step.at === last.at ? [...last.changes, ...changes] : changes };
    }
  }
  return { variables, changedBy, last };
}

export function operationsOf(playbackIndex: PlaybackIndex): HistoryOperation[] {
  return playbackIndex.operations.map(({ request: { client, op, key, value, expected, at }, answer }) => ({
    client: playbackIndex.keyOf(client),
    op,
    key,
    ...(value !== undefined && { value }),
    ...(expected !== undefined && { expected }),
    invoked: at,
    returned: answer?.at ?? null,
    outcome: answer?.outcome ?? 'unknown',
    ...(op === 'get' && answer?.outcome === 'ok' && { result: answer.value ?? null }),
  }));
}

/**
 * A clerk starts its next operation in the very microsecond in which the last one returns, and the checker takes equal
 * times for an overlap. No request reaches a server that quickly, so it may count as starting a microsecond later.
 */
export function clerkOperationsOf(playbackIndex: PlaybackIndex): HistoryOperation[] {
  const operations = operationsOf(playbackIndex);
  const returnTimes = new Set(operations.map(({ returned }) => returned));
  for (const operation of operations) {
    const takesTime = operation.returned !== operation.invoked;
    if (takesTime && returnTimes.has(operation.invoked)) operation.invoked += 1;
  }
  return operations;
}

/** As `MARK` lays them out. */
export function marksOf({ elections, faults, pauses, violations }: PlaybackIndex): Float64Array {
  const marks: { at: number; what: number; term?: number | undefined }[] = [
    ...elections.map(({ at, term }) => ({ at, term, what: MARKED.ELECTION })),
    ...violations.map(({ at }) => ({ at, what: MARKED.VIOLATION })),
    ...pauses.flatMap(({ at, until }) => [
      { at, what: MARKED.PAUSE },
      ...(until < Infinity ? [{ at: until, what: MARKED.RESUME }] : []),
    ]),
    ...faults.map((fault) => {
      const { at } = fault;
      if (fault.what === 'band' || fault.what === 'program') return { at, what: MARKED.CUT };
      if (fault.what === 'links') return { at, what: fault.cuts.some(Boolean) ? MARKED.CUT : MARKED.HEAL };
      return { at, what: fault.what === 'crash' ? MARKED.CRASH : MARKED.RESTART };
    }),
  ];
  return Float64Array.from(
    marks.sort((one, other) => one.at - other.at).flatMap(({ at, what, term = 0 }) => [what, at, at, term]),
  );
}

/** As `LEADERSHIP` lays them out. A source may not tell when a leader steps down, so each lasts until the next. */
export function leadershipsOf({ elections }: Pick<PlaybackIndex, 'elections'>): Float64Array {
  const wins: { at: number; term: number }[] = [];
  for (const { at, term = 0 } of elections) {
    // Delayed votes can still elect the leader of an earlier term.
    if (term > (wins.at(-1)?.term ?? 0)) wins.push({ at, term });
  }
  return Float64Array.from(wins.flatMap(({ at, term }, nth) => [term, at, wins[nth + 1]?.at ?? Infinity]));
}

export function stretchOf(playbackIndex: PlaybackIndex, upTo: number, inquiry: StretchInquiry): Stretch {
  const { from, to, maxArrows } = inquiry;
  const messages = playbackIndex.messagesIn(from - 1, to);
  const arrows = messages.length > maxArrows ? [] : messages;
  const bands = playbackIndex.links.flatMap(({ at, cuts }, nth) => {
    const until = playbackIndex.links[nth + 1]?.at ?? upTo;
    return cuts.some(Boolean) && at <= to && until >= from ? [at, until, ...cuts] : [];
  });
  return {
    ...{ ask: 'stretch', from, to, upTo, done: true },
    arrows: Float64Array.from(arrows.flatMap((one) => recordOf(one, one.ends > upTo ? -1 : one.outcome))),
    names: arrows.map(({ event }) => event.name),
    cells: arrows === messages ? NOTHING : cellsOf(playbackIndex, messages, inquiry),
    spans: Float64Array.from(
      playbackIndex.replicaStates.flatMap((own, row) => spansOf(own, row, from, Math.min(to, upTo), upTo)),
    ),
    waits: NOTHING,
    incidents: playbackIndex.pauses
      .filter(({ at, until }) => at <= to && until >= from)
      .map(({ row, at, until }) => {
        return {
          replica: row,
          from: at,
          to: until,
          label: 'frozen',
          text: `${playbackIndex.header.members[row]} is paused`,
        };
      }),
    bands: Float64Array.from(bands),
    labels: playbackIndex.bands
      .filter(({ at, until = upTo }) => at <= to && until >= from)
      .slice(-MAX_PER_FRAME.labels)
      .map(({ at, until = upTo, text, member }) => ({
        from: at,
        to: until,
        text,
        row: playbackIndex.header.members.indexOf(member ?? ''),
      })),
    operations: { places: NOTHING, texts: [] },
  };
}

function cellsOf(
  { header }: PlaybackIndex,
  messages: Message[],
  { from, to, parts }: StretchInquiry,
): Float64Array {
  const members = header.members.length;
  const rows = members + (header.clients?.length ?? 0);
  const width = Math.ceil((to - from + 1) / parts);
  const cells = new Float64Array(CELLS.COUNTS + parts * rows * SHADE.STRIDE);
  cells.set([from, width]);
  const count = (at: number, address: number, what: number): void => {
    const row = address < CLIENT_BASE ? address : members + address - CLIENT_BASE;
    const cell = Math.floor(Math.max(0, at - from) / width);
    cells[CELLS.COUNTS + (cell * rows + row) * SHADE.STRIDE + what]! += 1;
  };
  for (const message of messages) {
    count(message.at, message.from, message.kind);
    if (message.outcome !== OUTCOME.DELIVERED) count(message.at, message.to, SHADE.LOST);
  }
  return cells;
}

/** As `SPAN` lays them out. There is none while the role is unknown. */
function spansOf(
  replicaStates: ReplicaState[],
  row: number,
  from: number,
  to: number,
  upTo: number,
): number[] {
  const starts: { at: number; state: number; term: number }[] = [];
  for (const { at, role, term = 0, downSince } of replicaStates) {
    const state = downSince === undefined ? ROLES.indexOf(role) : STATE.DOWN;
    const last = starts.at(-1);
    if (last?.state !== state || last.term !== term) starts.push({ at, state, term });
  }
  return starts.flatMap(({ at, state, term }, nth) => {
    const until = starts[nth + 1]?.at ?? upTo;
    return state >= 0 && at <= to && until >= from ? [row, at, until, state, term] : [];
  });
}
