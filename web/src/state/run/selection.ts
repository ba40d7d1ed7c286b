/** What the user has selected, points at or asks about, and which details the worker must send for that. */
import { computed, signal } from '@preact/signals';
import type { EventKind, Question, Watch } from '../../engine/protocol/protocol';
import { room } from '../browser/screen-size';
import { closeSettings } from '../places/settings-sheet';
import { readOnly } from '../read-only';

/** A selected or hovered item. Replicas and clients by name, messages by id. */
export type Pick =
  | { kind: 'replica'; name: string }
  | { kind: 'client'; name: string }
  /** `name`: the replica or client to highlight along with it. */
  | { kind: 'message'; id: number; name?: string }
  | { kind: 'entry'; replica: string; index: number }
  | null;

/** Entries in the logs of some replicas, by their indexes. */
export interface Entries {
  logs: string[];
  first: number;
  last: number;
}

/**
 * A hovered item. This may also be a client's operation, identified by the time of its first request. `entries` are
 * highlighted along with it.
 */
export type Hover =
  | ((NonNullable<Pick> | { kind: 'operation'; name: string; asked: number }) & { entries?: Entries })
  | null;

export interface EventFilter {
  /** How many of the newest events to fetch. 0 asks for none. */
  count: number;
  /** Only events with a smaller number, to read further back. */
  before?: number;
  replica?: string;
  kinds?: EventKind[];
}

const NO_EVENTS: EventFilter = { count: 0 };

const state = {
  /** What the inspector shows. */
  selected: signal<Pick>(null),
  /** The user's "why?" question. The inspector shows the answer. */
  question: signal<Question | null>(null),
  /** What the pointer is on. Every view highlights its own part of it. */
  hovered: signal<Hover>(null),
  /** The log indexes on the stage; null without a stage. */
  trayWindow: signal<NonNullable<Watch['trays']> | null>(null),
  eventFilter: signal(NO_EVENTS),
};

export const { selected, question, hovered } = readOnly(state);

/** Whether the inspector must be on screen: it shows an answer, or a log entry. */
export const needsDetails = computed(() => question.value !== null || selected.value?.kind === 'entry');

/** The details that the page needs, which the worker adds to each frame. */
export const watched = computed<Watch>(() => {
  const watch: Watch = {};
  const pick = selected.value;
  if (pick?.kind === 'replica') watch.replica = pick.name;
  if (pick?.kind === 'message') watch.message = pick.id;
  if (state.trayWindow.value) watch.trays = state.trayWindow.value;
  if (state.eventFilter.value.count > 0) watch.events = state.eventFilter.value;
  return watch;
});

/** Selects an item. Null selects the whole cluster. */
export function inspect(pick: Pick): void {
  state.selected.value = pick;
}

export const inspectReplica = (name: string): void => inspect({ kind: 'replica', name });

export const clearSelection = (): void => inspect(null);

export function askWhy(asked: Question): void {
  state.question.value = asked;
  // On a smaller page, the settings and the answer share one place.
  if (room.peek() !== 'wide') closeSettings();
}

export function closeAnswer(): void {
  state.question.value = null;
}

/** Ends whatever keeps the inspector on screen. A selected replica stays selected. */
export function dismissDetails(): void {
  closeAnswer();
  if (selected.peek()?.kind === 'entry') clearSelection();
}

export function hover(item: Hover): void {
  state.hovered.value = item;
}

export const endHover = (): void => hover(null);

/** Asks the worker for the entries that the stage has room for. */
export function watchEntries(first: number | undefined, count: number): void {
  const before = state.trayWindow.peek();
  if (count !== before?.count || first !== before.first) state.trayWindow.value = { count, first };
}

/** Asks the worker to send these events with each frame. */
export function watchEvents(filter: EventFilter): void {
  state.eventFilter.value = filter;
}

export const stopWatchingEvents = (): void => watchEvents(NO_EVENTS);

/** Whether two picks mean the same thing, so that a second click can undo the first. */
export function samePick(a: Pick, b: Pick): boolean {
  if (a === null || b === null) return a === b;
  switch (a.kind) {
    case 'replica':
    case 'client':
      return a.kind === b.kind && a.name === b.name;
    case 'message':
      return b.kind === 'message' && a.id === b.id;
    case 'entry':
      return b.kind === 'entry' && a.replica === b.replica && a.index === b.index;
  }
}
