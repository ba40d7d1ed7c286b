/** Which line of a program made what the stage shows, and when its processes took steps. */
import { OUTCOME } from '../protocol/outcomes';
import type { EventOf, LogEntry, SourceLocation } from './events';
import { countBy, type PlaybackIndex } from './playback-index';
import { apply, isPlaceholder, termOf, type Variables } from './variables';

/** A line that ran in a step, with what it did there: the datagram that it sent, or the variable that it changed. */
export interface Origin {
  place: SourceLocation;
  step: { member: string; at: number; sends?: string; changes?: string };
}

export function originOfSend({ place, from, at, body }: EventOf<'send'>): Origin | undefined {
  return place && { place, step: { member: from, at, ...(body !== undefined && { sends: body }) } };
}

export function originOfChange(event: EventOf<'variables'> | undefined, name: string): Origin | undefined {
  return event?.place && { place: event.place, step: { member: event.member, at: event.at, changes: name } };
}

/** A member's changes from its last start up to `now`. */
function changesOfLife(playbackIndex: PlaybackIndex, row: number, now: number): EventOf<'variables'>[] {
  const all = playbackIndex.variables[row] ?? [];
  const past = all.slice(0, countBy(all, now));
  return past.slice(past.findLastIndex(({ type }) => type === 'restart') + 1) as EventOf<'variables'>[];
}

/** The last change of each item of a collection. */
export function originsOfItems(playbackIndex: PlaybackIndex, row: number, now: number, name: string) {
  const origins = new Map<number | string, Origin | undefined>();
  for (const event of changesOfLife(playbackIndex, row, now))
    for (const change of event.changes)
      if (change.name === name)
        for (const [key] of change.items ?? []) origins.set(key, originOfChange(event, name));
  return origins;
}

export interface CellChange {
  /** An entry is `changed` if it keeps its term, and `replaced` otherwise. */
  what: 'written' | 'changed' | 'replaced' | 'removed';
  at: number;
  origin: Origin | undefined;
}

/** What has happened at one index of a member's log since its last start. */
export function historyOfCell(
  playbackIndex: PlaybackIndex,
  row: number,
  now: number,
  index: number,
): CellChange[] {
  const name = playbackIndex.interpreters[row]?.meanings.log ?? '';
  if (name === '') return historyInLogEvents(playbackIndex, row, now, index);
  const variables: Variables = new Map();
  const history: CellChange[] = [];
  let before: string | undefined;
  for (const event of changesOfLife(playbackIndex, row, now)) {
    const changes = event.changes.filter((change) => change.name === name);
    if (changes.length === 0) continue;
    for (const change of changes) apply(variables, change);
    const items = variables.get(name)?.items ?? new Map<number, string>();
    const nth = index - 1 + Number(isPlaceholder(items.values().next().value ?? ''));
    const text = items.has(0) ? items.get(nth) : [...items.values()][nth];
    if (text !== before)
      history.push({ what: kindOf(before, text), at: event.at, origin: originOfChange(event, name) });
    before = text;
  }
  return history;
}

/** The entry that a member's log had and no longer has, just after its end. */
export function lostEntry(
  playbackIndex: PlaybackIndex,
  row: number,
  now: number,
): (CellChange & { index: number }) | undefined {
  const index = (playbackIndex.replicaStatesAt(now)[row]?.length ?? 0) + 1;
  const last = historyOfCell(playbackIndex, row, now, index).at(-1);
  return last?.what === 'removed' ? { ...last, index } : undefined;
}

/** A Raft in Go reports its log as a whole, with the real index of each entry. */
function historyInLogEvents(
  playbackIndex: PlaybackIndex,
  row: number,
  now: number,
  index: number,
): CellChange[] {
  const member = playbackIndex.header.members[row]!;
  let history: CellChange[] = [];
  let before: LogEntry | undefined;
  for (const event of playbackIndex.events.slice(0, countBy(playbackIndex.events, now))) {
    if (event.type === 'restart' && event.member === member) [history, before] = [[], undefined];
    if (event.type !== 'log' || event.member !== member || event.from > index) continue;
    const { at, place } = event;
    const entry = event.entries[index - event.from];
    const what = !before ? 'written' : entry ? 'replaced' : 'removed';
    if (place && JSON.stringify(entry) !== JSON.stringify(before))
      history.push({ what, at, origin: { place, step: { member, at } } });
    before = entry;
  }
  return history;
}

function kindOf(before: string | undefined, after: string | undefined): CellChange['what'] {
  if (before === undefined) return 'written';
  if (after === undefined) return 'removed';
  return termOf(before) === termOf(after) ? 'changed' : 'replaced';
}

/** The times up to `end` at which a member received or sent something, or changed a variable; in order. */
export function timesOfSteps(playbackIndex: PlaybackIndex, row: number, end: number): number[] {
  const times = new Set(
    playbackIndex.variables[row]?.flatMap(({ type, at }) => (type === 'variables' ? at : [])),
  );
  for (const { from, to, at, ends, outcome } of playbackIndex.messages) {
    if (from === row) times.add(at);
    if (to === row && outcome === OUTCOME.DELIVERED) times.add(ends);
  }
  return [...times].filter((at) => at <= end).sort((one, other) => one - other);
}
